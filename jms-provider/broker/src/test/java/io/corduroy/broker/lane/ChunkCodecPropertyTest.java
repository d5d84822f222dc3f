package io.corduroy.broker.lane;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A lane that is read back from chunks and pages has what was appended to it, for any number of slots and for extreme values. */
class ChunkCodecPropertyTest {
    private final Random random = new Random(0);
    private final List<Entry> model = new ArrayList<>();

    private record Entry(long sequence, long position, int index, long expirationMs, int moveReason, BitSet pending) {}

    static LongStream seeds() {
        return LongStream.rangeClosed(1, 40L * Integer.getInteger("test.scale", 1));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everySlotKeepsItsPendingEntries(long seed) {
        random.setSeed(seed * 0x9E3779B97F4A7C15L);
        int slots = around(1, 2, 64, 128, 256);
        int entriesPerChunk = slots > 3 ? 1 << random.nextInt(1, 8) : 1 << random.nextInt(10, 13);
        KeptChunks kept = new KeptChunks();
        Lane lane = new Lane(kept.memory(0, entriesPerChunk));
        List<LaneProgress> progress = progressIn(lane, slots);
        append(lane, progress, around(entriesPerChunk, 2 * entriesPerChunk));
        acknowledge(progress);

        LaneImage image = lane.image(List.of());
        kept.write(image, Set.of());
        LaneMemory memory = kept.memory(0, entriesPerChunk);
        Lane restored = kept.restored(image, memory);

        for (LaneProgress each : progressIn(restored, slots)) {
            memory.trim();
            assertThat(LongStream.iterate(each.nextPending(0), s -> s >= 0, s -> each.nextPending(s + 1))
                            .toArray())
                    .isEqualTo(model.stream()
                            .filter(entry -> entry.pending.get(each.slot()))
                            .mapToLong(Entry::sequence)
                            .toArray());
        }
        model.removeIf(entry -> entry.pending.isEmpty());
        assertThat(restored.liveCount()).isEqualTo(model.size());
        assertThat(model.stream().map(entry -> read(restored, entry)).toList()).isEqualTo(model);
        assertThat(model).allMatch(entry -> restored.needersOf(entry.sequence) == entry.pending.cardinality());
    }

    /** Chunks that were read back know different numbers of slots, and a merge must not extend the exclusions of either. */
    @ParameterizedTest
    @MethodSource("seeds")
    void mergedMarksKeepEverySlot(long seed) {
        random.setSeed(seed * 0x9E3779B97F4A7C15L);
        int slots = around(4, 64, 128);
        ChunkMarks merged = new ChunkMarks();
        List<BitSet> acknowledged = new ArrayList<>();
        while (acknowledged.size() < 4) {
            ChunkMarks from = new ChunkMarks();
            BitSet expected = new BitSet();
            if (random.nextBoolean()) {
                expected.set(0, random.nextInt(1, slots + 1));
                from.exclude(0, expected.length());
            }
            for (int slot : random.ints(random.nextInt(3), 0, slots).toArray()) {
                expected.flip(slot);
                from.setAcknowledged(slot, 0, expected.get(slot));
            }
            merged.copy(acknowledged.size(), from, 0);
            acknowledged.add(expected);
        }

        for (int i = 0; i < acknowledged.size(); i++) {
            for (int slot = 0; slot <= slots; slot++) {
                assertThat(merged.isAcknowledged(slot, i))
                        .isEqualTo(acknowledged.get(i).get(slot));
            }
        }
    }

    private int around(int... thresholds) {
        return Math.max(1, thresholds[random.nextInt(thresholds.length)] + random.nextInt(-1, 4));
    }

    private static List<LaneProgress> progressIn(Lane lane, int slots) {
        List<LaneProgress> all = new ArrayList<>();
        while (all.size() < slots) {
            all.add(new LaneProgress(lane, all.size(), 0));
        }
        return all;
    }

    /** Each feature is absent, rare or frequent. Without any, the entries of a batch form runs. */
    private void append(Lane lane, List<LaneProgress> progress, int count) {
        int leaps = frequency();
        int expirations = frequency();
        int moves = frequency();
        int selections = frequency();
        long position = 0;
        int index = 0;
        for (int i = 0; i < count; i++) {
            if (happens(leaps)) {
                position = random.nextLong() >>> random.nextInt(2, 60);
                index = random.nextInt(50_000);
            }
            BitSet wanted = new BitSet();
            boolean selected = happens(selections);
            progress.forEach(each -> wanted.set(each.slot(), !selected || each.slot() == 0 || happens(3)));
            long expirationMs = happens(expirations) ? random.nextLong() >>> random.nextInt(2, 60) : 0;
            long sequence = lane.append(position, ++index, wanted.cardinality(), expirationMs);
            int moveReason = happens(moves) ? random.nextInt(1, 6) : 0;
            if (moveReason != 0) {
                lane.setMoveReasonOfLast(moveReason);
            }
            if (selected) {
                lane.exclude(sequence, progress.size());
            }
            wanted.stream().forEach(slot -> progress.get(slot).onWanted(sequence, selected));
            model.add(new Entry(sequence, position, index, expirationMs, moveReason, wanted));
        }
    }

    /** A range of slots is active, and the others have acknowledged nothing. */
    private void acknowledge(List<LaneProgress> progress) {
        int from = random.nextBoolean() ? 0 : random.nextInt(progress.size());
        int end = Math.max(from, progress.size() - random.nextInt(random.nextBoolean() ? 3 : progress.size()));
        int skips = frequency();
        for (LaneProgress each : progress.subList(from, end)) {
            for (Entry entry : model) {
                if (entry.pending.get(each.slot()) && !happens(skips)) {
                    each.acknowledge(entry.sequence);
                    entry.pending.clear(each.slot());
                }
            }
        }
    }

    private static Entry read(Lane lane, Entry expected) {
        long s = expected.sequence;
        return new Entry(
                s,
                lane.positionOf(s),
                lane.recordIndexOf(s),
                lane.expirationOf(s),
                lane.moveReasonOf(s),
                expected.pending);
    }

    private int frequency() {
        return List.of(0, 0, 2, 40).get(random.nextInt(4));
    }

    private boolean happens(int oneIn) {
        return oneIn > 0 && random.nextInt(oneIn) == 0;
    }
}
