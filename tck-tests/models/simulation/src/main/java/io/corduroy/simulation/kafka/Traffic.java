package io.corduroy.simulation.kafka;

import io.corduroy.simulation.records.Unit;
import io.corduroy.simulation.records.Write;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.Sizes;
import java.util.List;
import java.util.stream.Stream;

/** Where, what and how often the producers of a run write. */
final class Traffic {

    /** A chunk of a lane, and the records of an outcome that one log batch settles. */
    private static final List<Integer> LARGE = List.of(Sizes.CHUNK, Sizes.CHUNK, 8_192);

    /** Only batches of so few records are padded. */
    static final int MAX_PADDED_RECORDS = 6;

    /** So that a burst still leaves compaction most of its records to remove. */
    private static final int MOST_COLD_KEYS = 200;

    final List<Topic> topics;
    private final KafkaStage stage;
    private final int keys;
    private final int tombstoneOneIn;
    private final long longestPauseUs;
    private final boolean burstIsTransaction;
    private final Chance padding;
    private final boolean pads;
    private final Chance coldness;
    private final int coldOneIn;
    private int coldKeys;
    private int burst;

    Traffic(KafkaStage stage, List<Topic> topics, Chance chance) {
        this.stage = stage;
        this.topics = topics;
        padding = stage.world.chance("padding");
        pads = !padding.oneIn(3);
        coldness = stage.world.chance("cold keys");
        coldOneIn = coldness.pick(List.of(2, 4, Integer.MAX_VALUE));
        int threshold = Sizes.thresholdOf(stage.world.seed());
        threshold = threshold == 0 && chance.oneIn(50) ? chance.pick(LARGE) : threshold;
        burst = threshold == 0 ? 0 : Sizes.around(threshold, chance);
        burstIsTransaction = burst > 0 && !chance.oneIn(4);
        // The smallest heap of a run has a key map for fewer than 1,000 keys.
        keys = chance.pick(threshold >= Sizes.CHUNK ? List.of(10, 1_500) : List.of(2, 5, 20));
        tombstoneOneIn = chance.pick(List.of(2, 5, 20));
        longestPauseUs = chance.pick(List.of(400_000L, 1_000_000L, 2_000_000L)) * (stage.addresses.size() == 1 ? 1 : 2);
    }

    long pauseUs(Chance chance) {
        return chance.oneIn(2) ? 0 : chance.between(0L, longestPauseUs);
    }

    Topic.Partition anyPartition(Chance chance) {
        return chance.pick(chance.pick(topics).partitions);
    }

    boolean hasLargeTransaction() {
        return burstIsTransaction && burst >= Sizes.PREFETCH - 1;
    }

    /** The size of the run's one burst, for the first producer of the right kind that asks; otherwise 0. */
    int takeBurst(boolean transactional) {
        if (transactional != burstIsTransaction) {
            return 0;
        }
        int size = burst;
        burst = 0;
        return size;
    }

    /** How many small batches a producer sends without a pause: in a run with large values, often enough to fill segments. */
    int seriesLength() {
        return pads && !stage.isCalm() && padding.oneIn(2) ? padding.between(5, 40) : 1;
    }

    /** A cold key is written once, so compaction leaves its batch with holes instead of removing all of it. */
    Write write(Unit unit, Topic.Partition partition, Chance chance) {
        String key = "key " + chance.between(1, keys);
        boolean cold = coldKeys < MOST_COLD_KEYS && coldness.oneIn(coldOneIn);
        return stage.model.write(
                unit, partition.model(), cold ? "cold " + ++coldKeys : key, chance.oneIn(tombstoneOneIn));
    }

    List<Write> batch(Unit unit, Topic.Partition partition, int size, Chance chance) {
        List<Write> writes = Stream.generate(() -> write(unit, partition, chance))
                .limit(size)
                .toList();
        if (pads && size <= MAX_PADDED_RECORDS && !padding.oneIn(3)) {
            pad(writes);
        }
        return writes;
    }

    /** The batch then either takes most of the longest log record, or is small and expands to up to four times that. */
    private void pad(List<Write> writes) {
        boolean compressible = padding.oneIn(3);
        int bytes = padding.between(5 << 10, 8 << 10) / (compressible ? 1 : writes.size());
        writes.forEach(write -> write.padding = new Write.Padding(bytes, compressible));
    }
}
