package io.corduroy.scale;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.AdminConnection;
import io.corduroy.harness.Delay;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.message.BodyType;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.protocol.stream.Streams;
import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A compacted stream with ten records per key in a 256 MiB heap, at a tenth of its length and at all of it. Keys are drawn at
 * random, so that survivors are scattered over the whole log.
 */
@Tag("full")
class CompactedStreamTest {
    private static final int RECORDS = Stage.size("compacted.records", 2_000_000);
    private static final int RECORDS_PER_KEY = 10;
    private static final int KEY_BYTES = 10;
    private static final long FIRST_KEY = 1_000_000_000;

    /** Small runs get smaller segments, and a floor for the space that any log takes. The full size has the defaults. */
    private static final int MIN_SEGMENT_MIB = 8;

    private static final int DEFAULT_SEGMENT_MIB = 64;
    private static final int SEGMENTS_OF_ANY_LOG = 16;

    @Test
    @Timeout(value = 120, unit = TimeUnit.MINUTES)
    void keepsTheNewestValuesInThreeTimesTheirSpaceAndInLinearTime() throws Exception {
        long tenthMs = compact(RECORDS / 10);
        long allMs = compact(RECORDS);

        assertThat(allMs).as("CPU milliseconds of the server").isLessThan(15 * tenthMs);
    }

    /** Returns the CPU time that the server has taken to store and compact the records. */
    private static long compact(int records) throws Exception {
        int[] newest = new int[records / RECORDS_PER_KEY];
        Arrays.fill(newest, -1);
        for (int offset = 0; offset < records; offset++) {
            newest[keyOf(offset, newest.length)] = offset;
        }
        long keys = Arrays.stream(newest).filter(offset -> offset >= 0).count();
        long liveBytes = keys * (KEY_BYTES + BatchSender.BODY_BYTES);
        long segmentMib =
                Math.max(MIN_SEGMENT_MIB, Math.min(DEFAULT_SEGMENT_MIB, Stage.mib(liveBytes) / SEGMENTS_OF_ANY_LOG));
        long limitBytes = Math.max(3 * liveBytes, (SEGMENTS_OF_ANY_LOG * segmentMib) << 20);
        try (Stage stage = new Stage(
                        "compacted",
                        List.of("-Xmx256m"),
                        "log.segment-size=" + segmentMib + "MiB",
                        "log.checkpoint-bytes=" + segmentMib + "MiB");
                DiskUse disk = DiskUse.watching(stage.data)) {
            stage.server.start();
            long startNs = System.nanoTime();
            try (Connection connection = stage.factory().createConnection()) {
                AdminConnection admin = (AdminConnection) connection;
                admin.administer(AdminVerb.TOPIC_CREATE, Map.of("name", "s", "stream", "true", "compact", "true"));
                try (BatchSender sender = new BatchSender(stage.server.url(), "s")) {
                    sender.send(0, records, offset -> message(keyOf(offset, newest.length)));
                }
                report(stage, startNs, "%,d records sent".formatted(records));
                await(
                        stage,
                        startNs,
                        records,
                        () -> retained(admin) <= 2 * keys); // a short tail need not be compacted soon
                report(
                        stage,
                        startNs,
                        "compacted to %,d records for %,d keys of %d MiB"
                                .formatted(retained(admin), keys, Stage.mib(liveBytes)));
                await(stage, startNs, records, () -> DiskUse.bytes(stage.data) <= limitBytes);
            }
            long cpuMs = cpuMs(stage);
            report(stage, startNs, "relocated");
            Stage.say(
                    "disk: %.2f times the live data, %d MiB at the peak; heap: %d MiB",
                    (double) DiskUse.bytes(stage.data) / (double) liveBytes,
                    Stage.mib(disk.mostBytes()),
                    Stage.mib(stage.heapBytes()));
            stage.server.kill();
            Stage.say("ready %d ms after a kill", stage.server.start());
            verify(stage, newest, keys);
            report(stage, startNs, "read");
            stage.passed();
            return cpuMs;
        }
    }

    private static int keyOf(long offset, int keys) {
        return new SplittableRandom(offset).nextInt(keys);
    }

    private static ByteBuffer message(int key) {
        return MessageEncoder.encode(new MessageFields()
                .groupId(Long.toString(FIRST_KEY + key))
                .body(BodyType.BYTES, ByteBuffer.allocate(BatchSender.BODY_BYTES)));
    }

    private static long retained(AdminConnection admin) throws JMSException {
        return admin.administer(AdminVerb.TOPIC_STAT, Map.of("name", "s")).stream()
                .mapToLong(row -> Long.parseLong(row.getOrDefault("retained", "")))
                .sum();
    }

    private static void await(Stage stage, long startNs, int records, Callable<Boolean> condition) throws Exception {
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(300 + records / 30_000);
        for (int seconds = 1; !condition.call(); seconds++) {
            assertThat(System.nanoTime() - deadlineNs)
                    .as("time past the deadline")
                    .isNegative();
            if (seconds % 30 == 0) {
                report(stage, startNs, "waiting");
            }
            Delay.forNs(TimeUnit.SECONDS.toNanos(1));
        }
    }

    /** Offsets rise, so counting the newest records shows that no key has lost its own. */
    private static void verify(Stage stage, int[] newest, long keys) throws JMSException {
        try (Connection connection = stage.factory().createConnection();
                Session session = connection.createSession();
                MessageConsumer consumer = session.createConsumer(session.createTopic("s?stream.start=earliest"))) {
            connection.start();
            long previous = -1;
            for (long found = 0; found < keys; ) {
                BytesMessage message = (BytesMessage) consumer.receive(60_000);
                assertThat(message).as("the message after offset %d", previous).isNotNull();
                long offset = message.getLongProperty(Streams.OFFSET_PROPERTY);
                int key = (int) (Long.parseLong(message.getStringProperty("JMSXGroupID")) - FIRST_KEY);
                if (offset <= previous || key != keyOf(offset, newest.length) || message.readLong() != offset) {
                    throw new AssertionError("offset " + offset + " follows " + previous + ": " + message);
                }
                previous = offset;
                found += offset == newest[key] ? 1 : 0;
            }
            assertThat(consumer.receiveNoWait()).isNull();
        }
    }

    private static long cpuMs(Stage stage) {
        return ProcessHandle.of(stage.server.pid())
                .flatMap(process -> process.info().totalCpuDuration())
                .map(Duration::toMillis)
                .orElseThrow();
    }

    private static void report(Stage stage, long startNs, String what) {
        Stage.say(
                "%d s, server CPU %d s, %d MiB on disk: %s",
                TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs),
                cpuMs(stage) / 1_000,
                Stage.mib(DiskUse.bytes(stage.data)),
                what);
    }
}
