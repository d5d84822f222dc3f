package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.record.CompactionMark;
import io.corduroy.log.LogConfig;
import io.corduroy.log.sim.DiskFault;
import io.corduroy.log.storage.DiskFullException;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.protocol.message.MessageKey;
import io.corduroy.protocol.message.ValueWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What compaction removes from one stream partition, and when. */
@Tag("slow")
class CompactionTest {
    /** Long enough for a new message to become eligible and for a pass to follow. */
    private static final int PASS_S = 12;

    private static final LogConfig TINY = LogConfig.durable()
            .withMaxBatchBytes(8 << 10, 16 << 10)
            .withSegmentBytes(64 << 10, 64 << 10)
            .withSpares(1, 2, 32 << 10);

    private final TestPartition partition = new TestPartition();

    private KeyedStream compacted(String... settings) {
        KeyedStream stream = new KeyedStream(partition, "compact", "true");
        stream.alter(settings);
        return stream;
    }

    private static void subscribe(KeyedStream stream) {
        stream.client.done(stream.client.admin(
                "subscription.create", Map.of("topic", "news", "subscription", "s", "shared", "true")));
    }

    private static void consume(KeyedStream stream) {
        stream.client.subscribe(
                1, stream.id, new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", "s", false), "");
    }

    @Test
    void theLagCountsFromTheArrivalAlsoBehindASlowFsync() {
        KeyedStream stream = compacted();
        stream.client.tell(stream.batch("flushing=1"));
        partition.turn();
        stream.client.tell(stream.batch("waiting=1"));
        partition.nowMs += 3_000;

        stream.append("a=1", "a=2");
        stream.run(4);

        assertThat(stream.read()).containsValues("a=1", "a=2");
    }

    @Test
    void theNewestValueOfEachKeyStaysAtItsOffset() {
        KeyedStream stream = compacted();
        stream.append("a=1", "b=1", "a=2", "c=1", "a=3", "b=2");

        stream.run(4);
        assertThat(stream.read()).as("a reader at the end sees every value").hasSize(6);
        stream.run(PASS_S);

        assertThat(stream.read()).isEqualTo(Map.of(3L, "c=1", 4L, "a=3", 5L, "b=2"));
        assertThat(stream.client.rows("stream.describe", Map.of("name", "news")).get(0))
                .containsAllEntriesOf(Map.of("start-offset", "0", "stored", "3", "compacted-to", "6"));
        assertThat(stream.destination().traffic().compacted()).isEqualTo(3);
        partition.assertRebuilt();
    }

    @Test
    void aKafkaKeyEqualsTheGroupIdOfTheSameBytesAndOldMessagesWithoutAKeyStay() {
        KeyedStream stream = new KeyedStream(partition);
        stream.append("=old", "", "=old", "a=1");
        stream.alter("compact", "true", "tombstone-retention", "0");
        stream.client.ask(
                stream.batch(List.of(withKafkaKey("a", "2"), withKafkaKey("", "3"), withKafkaKey("", "4"))),
                ServerFrame.Appended.class);

        stream.run(2 * PASS_S);

        assertThat(stream.messages()).containsExactly("=old", "", "=old", "=2", "=4");
    }

    private static MessageFields withKafkaKey(String key, String text) {
        return KeyedStream.fields("=" + text)
                .opaque(new ValueWriter()
                        .writeValue(MessageKey.KAFKA)
                        .writeValue(key.getBytes(StandardCharsets.UTF_8))
                        .toBuffer());
    }

    @Test
    void aTombstoneStaysForItsRetentionAfterThePassAlsoAcrossARestart() {
        KeyedStream stream = compacted("tombstone-retention", "1h");
        stream.append("a=1", "a", "b=1");
        partition.advance(7_200_000); // the time before the pass does not count
        stream.run(1);
        assertThat(stream.messages()).containsExactly("a", "b=1");

        partition.crash();
        stream = new KeyedStream(partition);
        partition.advance(3_500_000);
        stream.append("b");
        stream.run(PASS_S);
        assertThat(stream.messages()).containsExactly("a", "b");

        partition.advance(100_000);
        assertThat(stream.messages()).containsExactly("b");
        partition.advance(3_600_000);
        assertThat(stream.messages()).as("the last message stays").containsExactly("b");

        long end = partition.log.endPosition();
        partition.advance(7_200_000);
        stream.run(PASS_S);
        assertThat(partition.log.endPosition())
                .as("an idle stream logs nothing")
                .isEqualTo(end);

        stream.append("c=1");
        stream.run(PASS_S);
        partition.advance(3_600_000);
        assertThat(stream.messages()).containsExactly("c=1");
        partition.assertRebuilt();
    }

    @Test
    void messagesWithinTheLagNeitherSupersedeNorGo() {
        KeyedStream stream = compacted("compaction-lag", "1h");
        stream.append("a=1", "a=2");
        partition.advance(1_800_000);
        stream.append("a=3", "a=4");

        partition.advance(1_790_000);
        assertThat(stream.messages()).hasSize(4);
        stream.run(PASS_S);
        assertThat(stream.messages()).containsExactly("a=2", "a=3", "a=4");
        partition.advance(1_800_000);
        assertThat(stream.messages()).containsExactly("a=4");
    }

    @ParameterizedTest
    @CsvSource({"8000, false", "60000, true", "9223372036854775807, true"})
    void oneMessageBeyondKafkasMaximumLagStartsAPassOverALargeStream(long maxLagMs, boolean oldValueStays) {
        KeyedStream stream = compacted("kafka-configs", "max.compaction.lag.ms=" + maxLagMs);
        stream.append("a=1");
        for (int key = 0; key < 1_000; key++) {
            stream.append(key + "=" + "x".repeat(10_000));
        }
        stream.run(PASS_S);

        stream.append("a=2");
        stream.run(7);
        assertThat(stream.destination().traffic().compacted()).isZero();
        stream.run(5);

        assertThat(stream.destination().traffic().compacted()).isEqualTo(oldValueStays ? 0 : 1);
    }

    @Test
    void theLongestTimesNeverEnd() {
        String longest = Long.MAX_VALUE + "ms";
        KeyedStream stream = compacted("tombstone-retention", longest);
        stream.append("a=1", "a");
        stream.run(PASS_S);
        stream.alter("compaction-lag", longest);
        stream.append("b=1", "b=2");

        partition.advance(1_000L * 86_400_000);

        assertThat(stream.messages()).containsExactly("a", "b=1", "b=2");
        partition.assertRebuilt();
    }

    @Test
    void aSubscriptionGetsEveryValueAndHoldsCompactionBack() {
        KeyedStream stream = compacted("tombstone-retention", "0");
        stream.append("a=1", "a=2");
        subscribe(stream);
        stream.append("a=3", "a=4", "a=5");

        stream.run(2 * PASS_S);
        assertThat(stream.messages()).containsExactly("a=2", "a=3", "a=4", "a=5");

        consume(stream);
        List<ServerFrame.Deliver> deliveries = stream.client.takeDeliveries();
        assertThat(deliveries).map(TestClient::textOf).containsExactly("3", "4", "5");
        stream.client.acknowledge(1, deliveries);
        stream.run(PASS_S);
        assertThat(stream.messages()).containsExactly("a=5");
    }

    @Test
    void aRewindDuringAPassKeepsWhatItHasRestored() {
        partition.messagesPerSlice = 1;
        partition.crash();
        KeyedStream stream = compacted();
        String[] messages = IntStream.range(0, 200).mapToObj(i -> "a=" + i).toArray(String[]::new);
        stream.append(messages);
        subscribe(stream);
        partition.nowMs += 10_000;
        for (int i = 0; i < 190; i++) {
            partition.engine.onTurnEnd(partition.nowMs); // the scan is almost done
        }

        stream.client.rows(
                "subscription.rewind",
                Map.of("topic", "news", "subscription", "s", "shared", "true", "to", "earliest"));
        long restored = partition.depth(stream.id);
        stream.run(PASS_S);

        assertThat(restored).isGreaterThan(100);
        assertThat(partition.depth(stream.id)).isEqualTo(restored);
    }

    @Test
    void turningCompactionOffEndsARunningPass() {
        partition.messagesPerSlice = 1;
        partition.crash();
        KeyedStream stream = compacted();
        stream.append("a=1", "a=2", "a=3", "a=4");
        partition.nowMs += 10_000;
        partition.engine.onTurnEnd(partition.nowMs);
        partition.engine.onTurnEnd(partition.nowMs);

        stream.alter("compact", "false");
        stream.run(PASS_S);

        assertThat(stream.messages()).hasSize(4);
        assertThat(stream.destination().compactionMark()).isEqualTo(CompactionMark.NONE);
    }

    @Test
    void aJmsTransactionCountsFromItsCommit() {
        KeyedStream stream = compacted();
        long producer = stream.client.producer(1);
        stream.client.tell(SendDraft.like(stream.client.message(
                        producer, stream.client.nextSequence(producer), stream.id, 1, true, 4, TestClient.text("")))
                .groupId("a")
                .message(KeyedStream.fields("a=late"))
                .frame());
        stream.append("a=1");
        stream.run(PASS_S);
        assertThat(stream.messages()).containsExactly("a=1");

        stream.client.tell(stream.client.commit(1, 1, 0));
        stream.run(PASS_S);

        assertThat(stream.messages()).containsExactly("a=late");
    }

    /** Appends messages with random keys, and returns the newest of each key by offset. */
    private static Map<Long, String> fill(KeyedStream stream, int messages, int keys) {
        Random random = new Random(1);
        Map<Integer, Long> newest = new TreeMap<>();
        Map<Long, String> expected = new TreeMap<>();
        List<String> batch = new ArrayList<>();
        for (long offset = 0; offset < messages; offset++) {
            int key = random.nextInt(keys);
            batch.add(key + "=" + offset);
            expected.put(offset, key + "=" + offset);
            Long older = newest.put(key, offset);
            if (older != null) {
                expected.remove(older);
            }
            if (batch.size() == 100) {
                stream.append(batch.toArray(String[]::new));
                batch.clear();
            }
        }
        return expected;
    }

    private static KeyedStream withLittleMemory(LogConfig log) {
        TestPartition small = new TestPartition(
                BrokerConfig.builder()
                        .memoryBytes(1 << 20)
                        .checkpointBytes(64 << 10)
                        .build(),
                log,
                1);
        small.checking = false;
        return new KeyedStream(small);
    }

    @Test
    void moreKeysThanFitInMemoryTakeOnePass() {
        KeyedStream stream = withLittleMemory(TestPartition.SMALL);
        Map<Long, String> expected = fill(stream, 60_000, 20_000); // memory holds 1,024
        stream.partition.advance(10_000);
        stream.alter("compact", "true");

        for (int i = 0; i < 200 && stream.destination().uncompactedCount() > 0; i++) {
            stream.partition.advance(20);
        }

        assertThat(stream.destination().uncompactedCount()).isZero();
        assertThat(stream.read()).isEqualTo(expected);
        assertThat(stream.partition.liveRecords()).isEqualTo(expected.size());
        assertThat(stream.partition.transientLog.segments()).allMatch(each -> each.liveRecords() == 0);
    }

    @Test
    void theWorkOfAPassGrowsAboutLinearlyWithKeysFarBeyondMemory() {
        assertThat(turnsOfAPass(96_000)).isLessThan(16 * turnsOfAPass(12_000));
    }

    /** Each turn does a bounded step, so their number measures the work. */
    private static long turnsOfAPass(int messages) {
        KeyedStream stream = withLittleMemory(TestPartition.SMALL);
        TestPartition small = stream.partition;
        Map<Long, String> expected = fill(stream, messages, messages);
        stream.alter("compact", "true");
        small.nowMs += 10_000;
        long turns = 0;
        for (; stream.destination().uncompactedCount() > 0; turns++) {
            small.engine.onTurnEnd(++small.nowMs);
            while (small.waitingTasks() > 0) {
                small.runOneTask();
            }
        }
        assertThat(stream.read()).isEqualTo(expected);
        assertThat(small.transientLog.segments()).allMatch(each -> each.liveRecords() == 0);
        return turns;
    }

    @Test
    void withoutRoomToSpillAPassRemovesNoTombstoneAndIsRepeated() {
        KeyedStream stream = withLittleMemory(TINY);
        Map<Long, String> expected = fill(stream, 120_000, 60_000);
        stream.append("1", "last=1");
        expected.put(120_001L, "last=1");
        stream.partition.advance(10_000);
        stream.partition.disk.setFault((operation, path) -> {
            if (operation == DiskFault.Operation.WRITE && path.contains("transient")) {
                throw new DiskFullException("no space left for " + path);
            }
        });
        TestClient filler = TestClient.attached(stream.partition);
        int queue = filler.open(TestClient.ORDERS);
        long producer = filler.producer(1);
        while (!stream.partition.transientLog.space().isOutOfSpace()) {
            filler.sendAt(4, false, producer, queue, "x".repeat(4_000));
        }
        stream.alter("compact", "true", "tombstone-retention", "0");

        stream.run(PASS_S);
        assertThat(stream.destination().compactionMark()).isEqualTo(CompactionMark.NONE);
        assertThat(stream.read()).containsEntry(120_000L, "1");

        stream.partition.disk.setFault(DiskFault.NONE);
        stream.run(5 * PASS_S);
        expected.values().removeIf(message -> message.startsWith("1="));
        assertThat(stream.read()).isEqualTo(expected);
    }

    @Test
    void compactionFreesAFullDisk() {
        KeyedStream stream = withLittleMemory(TINY);
        TestPartition full = stream.partition;
        full.disk.setCapacityBytes(full.disk.usedBytes() + (1 << 20));
        while (stream.client.all(ServerFrame.Failed.class).isEmpty()) {
            stream.client.tell(stream.batch("a=" + "x".repeat(4_000)));
            full.advance(100);
        }

        stream.alter("compact", "true");
        stream.run(3 * PASS_S);

        stream.append("b=1");
        assertThat(stream.messages()).hasSize(2);
    }
}
