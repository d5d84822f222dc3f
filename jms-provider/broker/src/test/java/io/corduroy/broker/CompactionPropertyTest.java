package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.lane.Lane;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.stream.Streams;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compaction against a map of the newest values. The test runs single turns and disk tasks, so that sends, trims, crashes
 * and failovers fall into every phase of a pass. The keys do not fit in memory.
 */
@Tag("slow")
class CompactionPropertyTest {
    private static final long LAG_MS = 8_000;
    private static final long TOMBSTONE_MS = 20_000;

    private static final BrokerConfig CONFIG =
            BrokerConfig.builder().memoryBytes(640 << 10).build();

    private record Sent(String key, String message, long timeMs) {
        boolean isTombstone() {
            return key.equals(message);
        }
    }

    private final List<Sent> history = new ArrayList<>();
    private final Map<String, Integer> newest = new HashMap<>();
    private Random random = new Random(0);
    private KeyedStream stream = new KeyedStream(new TestPartition(CONFIG));
    private long trimmedTo;

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("seeds", 6));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void readingFromTheStartAlwaysGivesTheNewestValues(int seed) {
        random = new Random(seed);
        int keys = 1 + random.nextInt(seed % 2 == 0 ? 6_000 : 200);
        stream.partition.checking = false;
        stream.alter("compact", "with-retention", "compaction-lag", LAG_MS + "ms");
        stream.alter("tombstone-retention", TOMBSTONE_MS + "ms");
        for (int round = 0; round < 150; round++) {
            switch (random.nextInt(20)) {
                case 0 -> restart();
                case 1 -> failOver();
                case 2 -> trim();
                case 3 -> stream.partition.engine.checkpoint();
                case 4, 5, 6, 7, 8, 9 -> append(keys);
                default -> {
                    stream.partition.nowMs += random.nextInt(4_000);
                    IntStream.range(0, random.nextInt(150)).forEach(i -> tick());
                }
            }
            check();
        }

        stream.run(90);

        Map<Long, String> expected = new TreeMap<>();
        for (int offset : newest.values()) {
            if (offset >= stream.destination().startOffset()
                    && (!history.get(offset).isTombstone() || offset == history.size() - 1)) {
                expected.put((long) offset, history.get(offset).message);
            }
        }
        assertThat(stream.read()).isEqualTo(expected);
        stream.partition.engine.assertInvariants();
        stream.partition.assertRebuilt();
    }

    @Test
    void aSupersededTombstoneIsRemovedAfterTheValuesThatItDeletes() {
        stream.partition.checking = false;
        stream.alter("compact", "true", "compaction-lag", LAG_MS + "ms");
        List<String> keys = IntStream.range(0, 2_000).mapToObj(i -> "k" + i).toList();
        append(keys.stream().map(key -> key + "=old").toList());
        append(keys.stream().flatMap(key -> Stream.of(key, key + "=new")).toList());
        append(keys);
        append(keys.stream().map(key -> key + "=newest").toList());

        for (int turn = 0; turn < 2_000; turn++) {
            stream.partition.nowMs += 30;
            tick();
            check();
        }

        assertThat(stream.read().values()).hasSameSizeAs(keys).allMatch(message -> message.endsWith("=newest"));
    }

    private void tick() {
        if (stream.partition.waitingTasks() > 0 && random.nextBoolean()) {
            stream.partition.runOneTask();
        }
        stream.partition.engine.onTurnEnd(++stream.partition.nowMs);
    }

    private void append(int keys) {
        List<String> batch = new ArrayList<>();
        for (int left = 1 + random.nextInt(120); left > 0; left--) {
            String key = "k" + random.nextInt(keys);
            batch.add(random.nextInt(6) == 0 ? key : key + "=" + (history.size() + batch.size()));
        }
        append(batch);
    }

    private void append(List<String> batch) {
        for (String message : batch) {
            String key = message.split("=", 2)[0];
            newest.put(key, history.size());
            history.add(new Sent(key, message, stream.partition.nowMs));
        }
        stream.client.tell(stream.batch(batch.toArray(String[]::new)));
        while (stream.client.all(ServerFrame.Appended.class).isEmpty()) {
            assertThat(stream.client.all(ServerFrame.Failed.class)).isEmpty();
            tick();
        }
        assertThat(stream.client.take(ServerFrame.Appended.class).baseOffset())
                .isEqualTo(history.size() - batch.size());
    }

    private void trim() {
        trimmedTo = Math.min(history.size(), trimmedTo + random.nextInt(100));
        ClientFrame.Admin trim =
                stream.client.admin("stream.trim", Map.of("name", "news", "before", String.valueOf(trimmedTo)));
        stream.client.tell(trim);
    }

    private void restart() {
        stream.partition.messagesPerSlice = 1 + random.nextInt(200);
        stream.partition.crash(this::check);
        stream = new KeyedStream(stream.partition);
    }

    private void failOver() {
        TestPartition next = Failover.from(stream.partition, random);
        next.engine.resizeMemory(CONFIG);
        stream = new KeyedStream(next);
    }

    private void check() {
        Lane lane = stream.destination().laneIfPresent(Streams.LANE);
        if (lane == null) {
            assertThat(history).isEmpty();
            return;
        }
        assertThat(lane.retainedFrom()).isLessThanOrEqualTo(trimmedTo);
        Set<String> readableValues = new HashSet<>();
        for (int offset = (int) lane.retainedFrom(); offset < history.size(); offset++) {
            Sent sent = history.get(offset);
            long ageMs = stream.partition.nowMs - sent.timeMs;
            if (lane.isRetained(offset)) {
                if (!sent.isTombstone()) {
                    readableValues.add(sent.key);
                }
                continue;
            }
            boolean superseded = newest.getOrDefault(sent.key, 0) > offset;
            boolean deleted = sent.isTombstone() && ageMs >= LAG_MS + TOMBSTONE_MS;
            boolean uncovers = sent.isTombstone() && readableValues.contains(sent.key);
            if (ageMs < LAG_MS || uncovers || !(superseded || deleted)) {
                throw new AssertionError("offset " + offset + " was removed after " + ageMs + " ms: " + sent);
            }
        }
    }
}
