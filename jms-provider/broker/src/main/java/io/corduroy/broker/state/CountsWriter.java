package io.corduroy.broker.state;

import io.corduroy.broker.collection.CountMap;
import io.corduroy.broker.collection.MessageKey;
import io.corduroy.broker.record.Varints;
import io.corduroy.broker.state.checkpoint.ItemType;
import io.corduroy.broker.state.checkpoint.ItemWriter;
import io.corduroy.broker.state.checkpoint.SnapshotPart;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.protocol.value.LaneRange;
import java.util.Arrays;

/** Writes a subscription's delivery counts, in the order of their keys, as items of a {@link StateWriter}. */
final class CountsWriter extends ItemWriter {

    private CountsWriter(int version, Tuning tuning) {
        super(version, tuning);
    }

    /** Leaves the sorting and encoding to the checkpoint thread. The counts must not change any more. */
    static SnapshotPart frozen(long subscription, CountMap counts, int version, Tuning tuning) {
        return (sink, emptied) -> {
            CountsWriter writer = new CountsWriter(version, tuning);
            writeMore(writer, subscription, counts, durableKeys(counts), 0);
            write(writer.takeEntries(), sink);
        };
    }

    static long[] durableKeys(CountMap counts) {
        return Arrays.stream(counts.sortedKeys())
                .filter(key -> MessageKey.laneOf(key) < LaneRange.FIRST_TRANSIENT)
                .toArray();
    }

    /** Writes the keys from an index on as MORE_COUNTS items, then the releasers of all keys. */
    static void writeMore(ItemWriter to, long subscription, CountMap counts, long[] keys, int first) {
        for (int from = first; from < keys.length; from += to.elementsPerItem()) {
            to.begin(ItemType.MORE_COUNTS, 2 * Varints.MAX_BYTES * to.elementsPerItem());
            Varints.put(to.out, subscription);
            write(to, counts, keys, from, Math.min(keys.length, from + to.elementsPerItem()));
        }
        writeReleasers(to, subscription, counts, keys);
    }

    private static void writeReleasers(ItemWriter to, long subscription, CountMap counts, long[] all) {
        long[] keys = Arrays.stream(all).filter(key -> counts.tag(key) != 0).toArray();
        for (int from = 0; from < keys.length; from += to.elementsPerItem()) {
            int count = Math.min(to.elementsPerItem(), keys.length - from);
            to.begin(ItemType.RELEASERS, (Varints.MAX_BYTES + Long.BYTES) * count);
            Varints.put(to.out, subscription);
            Varints.put(to.out, count);
            for (int i = from; i < from + count; i++) {
                Varints.put(to.out, keys[i]);
                to.out.putLong(counts.tag(keys[i]));
            }
        }
    }

    static void write(ItemWriter to, CountMap counts, long[] keys, int from, int end) {
        Varints.put(to.out, end - from);
        for (int i = from; i < end; i++) {
            Varints.put(to.out, keys[i]);
            Varints.put(to.out, counts.get(keys[i]));
        }
    }
}
