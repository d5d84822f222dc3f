package io.corduroy.scale;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.AdminConnection;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.VerbSpec;
import io.corduroy.protocol.stream.Streams;
import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A long stream in a 256 MiB heap. Seeks, traces and replays are timed after a restart, at a tenth of its length and at all of it. */
@Tag("full")
class StreamSeekTest {
    private static final int MESSAGES = Stage.size("stream.messages", 1_000_000);
    private static final int SEEKS = 21;
    private static final int MAX_REPLAYED = 10_000_000;
    private static final long MAX_READ_PER_SEEK_BYTES = 8 << 20;

    private final Random random = new Random(1);

    @Test
    @Timeout(value = 60, unit = TimeUnit.MINUTES)
    void seeksReadLittleHoweverLongTheStreamIs() throws Exception {
        try (Stage stage = new Stage("stream", List.of("-Xmx256m"))) {
            stage.server.start();
            try (Connection connection = stage.factory().createConnection()) {
                ((AdminConnection) connection)
                        .administer(AdminVerb.TOPIC_CREATE, Map.of("name", "s", "stream", "true"));
            }
            fill(stage, 0, MESSAGES / 10);
            measure(stage, MESSAGES / 10);
            fill(stage, MESSAGES / 10, MESSAGES);
            measure(stage, MESSAGES);
            stage.passed();
        }
    }

    private static void fill(Stage stage, int first, int end) throws Exception {
        long startNs = System.nanoTime();
        try (BatchSender sender = new BatchSender(stage.server.url(), "s")) {
            sender.send(first, end);
        }
        Stage.say(
                "filled to %,d messages at %,.0f/s: %d MiB on disk, %d MiB of heap",
                end,
                (end - first) * 1e3 / msSince(startNs),
                Stage.mib(DiskUse.bytes(stage.data)),
                Stage.mib(stage.heapBytes()));
    }

    private void measure(Stage stage, int count) throws Exception {
        stage.server.kill();
        Stage.say("ready %d ms after a kill", stage.server.start());
        try (Connection connection = stage.factory().createConnection();
                Session session = connection.createSession()) {
            connection.start();
            replay(session, 0, 1); // loads the classes
            String cache = InterleavedDrainTest.dropPageCache(stage.data) ? "cold" : "warm";
            long readBefore = stage.readBytes();
            List<String> ids = seek(session, count, false);
            seek(session, count, true);
            assertThat((stage.readBytes() - readBefore) / (2 * SEEKS)).isLessThan(MAX_READ_PER_SEEK_BYTES);
            InterleavedDrainTest.dropPageCache(stage.data);
            trace((AdminConnection) connection, ids);
            for (String state : List.of(cache, "warm")) {
                int replayed = Math.min(count, MAX_REPLAYED);
                long startNs = System.nanoTime();
                replay(session, count - replayed, count);
                Stage.say("replay through JMS, %s: %,.0f messages/s", state, replayed * 1e3 / msSince(startNs));
            }
        }
    }

    /** Times from creating a consumer to its first message, and returns the IDs of those messages. */
    private List<String> seek(Session session, int count, boolean byTime) throws JMSException {
        List<String> ids = new ArrayList<>();
        double[] ms = new double[SEEKS];
        for (int i = 0; i < SEEKS; i++) {
            int offset = random.nextInt(count);
            String start = byTime
                    ? Instant.ofEpochMilli(BatchSender.FIRST_TIMESTAMP_MS + offset)
                            .toString()
                    : String.valueOf(offset);
            long startNs = System.nanoTime();
            try (MessageConsumer consumer = session.createConsumer(session.createTopic("s?stream.start=" + start))) {
                ids.add(receive(consumer, offset).getJMSMessageID());
            }
            ms[i] = msSince(startNs);
        }
        report(byTime ? "seek by time" : "seek by offset", ms);
        return ids;
    }

    private static void trace(AdminConnection connection, List<String> ids) throws JMSException {
        double[] ms = new double[ids.size()];
        for (int i = 0; i < ms.length; i++) {
            long startNs = System.nanoTime();
            assertThat(connection.administer(
                            AdminVerb.MESSAGE_TRACE,
                            Map.of(
                                    VerbSpec.of(AdminVerb.MESSAGE_TRACE)
                                            .required()
                                            .get(0)
                                            .key(),
                                    ids.get(i))))
                    .anyMatch(row -> row.containsValue("sent"));
            ms[i] = msSince(startNs);
        }
        report("trace", ms);
    }

    private static void replay(Session session, int first, int end) throws JMSException {
        try (MessageConsumer consumer = session.createConsumer(session.createTopic("s?stream.start=" + first))) {
            for (int offset = first; offset < end; offset++) {
                receive(consumer, offset);
            }
        }
    }

    private static BytesMessage receive(MessageConsumer consumer, long offset) throws JMSException {
        BytesMessage message = (BytesMessage) consumer.receive(60_000);
        if (message == null
                || message.readLong() != offset
                || message.getLongProperty(Streams.OFFSET_PROPERTY) != offset) {
            throw new AssertionError("expected offset " + offset + ", got " + message);
        }
        return message;
    }

    private static void report(String what, double[] ms) {
        Arrays.sort(ms);
        Stage.say("%s: median %.1f ms, maximum %.1f ms", what, ms[ms.length / 2], ms[ms.length - 1]);
    }

    private static double msSince(long startNs) {
        return (System.nanoTime() - startNs) / 1e6;
    }
}
