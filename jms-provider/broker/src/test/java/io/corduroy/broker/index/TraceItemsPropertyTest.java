package io.corduroy.broker.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.tuning.Tuning;
import io.corduroy.protocol.value.LaneRange;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The indexes of traces find the same after they were written in items of any size, whether or not they were full. */
class TraceItemsPropertyTest {
    private static final int CAPACITY = 64;

    private record Mention(int key, long low, long high, long position) {}

    static LongStream seeds() {
        return LongStream.rangeClosed(1, 20L * Integer.getInteger("test.scale", 1));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void zonesNameTheSameBatches(long seed) {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        int[] keys = random.ints(1 << random.nextInt(10)).toArray();
        List<Mention> mentions = new ArrayList<>();
        ZoneMap written = new ZoneMap(CAPACITY, Tuning.DEFAULTS);
        long position = random.nextInt(1 << 30);
        written.startAt(position);
        for (int left = random.nextInt(1, 5 * CAPACITY); left > 0; left--) {
            long low = random.nextLong() >>> random.nextInt(2, 64);
            Mention next = new Mention(keys[random.nextInt(keys.length)], low, low + random.nextInt(3), position);
            written.add(next.key, next.low, next.high, position);
            mentions.add(next);
            position += random.nextInt(1 << random.nextInt(25));
        }

        ZoneMap read = new ZoneMap(CAPACITY, Tuning.DEFAULTS);
        int perItem = random.nextInt(1, CAPACITY + 2);
        for (int from = 0; from < written.size(); from += perItem) {
            ByteBuffer item = ByteBuffer.allocate((perItem + 1) * ZoneMap.ZONE_BYTES);
            written.write(item, from, Math.min(written.size(), from + perItem));
            read.read(item.flip());
        }

        assertThat(read.indexedFrom()).isEqualTo(written.indexedFrom());
        for (Mention each : mentions) {
            for (long number : List.of(each.low - 1, each.low, each.high, each.high + 1)) {
                assertThat(read.find(each.key, number)).isEqualTo(written.find(each.key, number));
            }
            if (each.position >= read.indexedFrom()) {
                assertThat(read.find(each.key, each.high))
                        .anyMatch(
                                span -> span.firstPosition() <= each.position && each.position <= span.lastPosition());
            }
        }
    }

    /** The copy goes on, so that it shows which entries it takes for the oldest. */
    @ParameterizedTest
    @MethodSource("seeds")
    void theLatestRemovedEntriesStay(long seed) {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        List<LaneEntry> model = new ArrayList<>();
        RemovedEntries written = new RemovedEntries(CAPACITY);
        remove(random.nextInt(3 * CAPACITY), random, written, model);

        RemovedEntries read = new RemovedEntries(CAPACITY);
        int perItem = random.nextInt(1, CAPACITY + 2);
        for (int from = 0; from < written.size(); from += perItem) {
            ByteBuffer item = ByteBuffer.allocate((perItem + 1) * RemovedEntries.ENTRY_BYTES);
            written.write(item, from, Math.min(written.size(), from + perItem));
            read.read(item.flip());
        }
        remove(random.nextInt(1, CAPACITY), random, read, model);

        for (int i = 0; i < model.size(); i++) {
            assertThat(read.find(addressOf(i)))
                    .isEqualTo(i < model.size() - CAPACITY ? List.of() : List.of(model.get(i)));
        }
    }

    private static void remove(int count, Random random, RemovedEntries to, List<LaneEntry> model) {
        for (int i = 0; i < count; i++) {
            int destination = random.nextInt(Integer.MAX_VALUE);
            int lane = random.nextInt(LaneRange.LANES);
            long sequence = random.nextLong() >>> random.nextInt(1, 64);
            to.add(addressOf(model.size()), destination, lane, sequence);
            model.add(new LaneEntry(destination, lane, sequence));
        }
    }

    private static long addressOf(int number) {
        return (number * 0x9E3779B97F4A7C15L) >>> 1;
    }
}
