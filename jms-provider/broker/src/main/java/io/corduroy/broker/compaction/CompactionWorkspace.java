package io.corduroy.broker.compaction;

import io.corduroy.broker.delivery.Dispatcher;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.port.PartitionLogs;
import io.corduroy.protocol.stream.Streams;
import io.corduroy.protocol.value.LaneRange;

/**
 * What the parts of a pass share, and the sizes that follow from the partition's heap budget M: M/32 for keys, and M/64
 * each for sorting superseded offsets and for spilling them.
 *
 * @param perStep about how many messages a step handles
 */
record CompactionWorkspace(
        PartitionLogs logs,
        Journal journal,
        Dispatcher dispatcher,
        CompactionRate throttle,
        int readAheadBytes,
        long memoryBytes,
        int perStep) {

    private static final long MAX_KEY_BYTES = 32 << 20;
    private static final int MIN_BUCKETS = 4;
    private static final int MAX_BUCKETS = 1_024;
    private static final int KEYS_PER_BUCKET = 512;
    private static final int OFFSETS_PER_BUCKET = 512;

    /** Sorting more would pause the partition for over a few milliseconds. */
    private static final int MAX_SORTED = 65_536;

    /** Offsets that differ above these bits may be on different index pages, which are read on access. */
    private static final int PAGE_BITS = 12;

    /** A step counts an index page as this many messages. */
    private static final int PAGE_WORK = 64;

    /** The work of visiting a message after another one, in messages. */
    static int workOf(long offset, long previous) {
        return offset >> PAGE_BITS == previous >> PAGE_BITS ? 1 : PAGE_WORK;
    }

    CompactionWorkspace withMemory(long bytes) {
        return new CompactionWorkspace(logs, journal, dispatcher, throttle, readAheadBytes, bytes, perStep);
    }

    long wallClockMs() {
        return journal.wallClockMs();
    }

    BatchSource durableSource() {
        return new BatchSource(logs.durable(), Streams.LANE, readAheadBytes, dispatcher, throttle);
    }

    BatchSource transientSource() {
        return new BatchSource(logs.transientLog(), LaneRange.FIRST_TRANSIENT, 0, dispatcher, throttle);
    }

    /** How many keys may be in memory. */
    int maxKeys() {
        return (int) Math.max(2 * MIN_BUCKETS, Math.min(MAX_KEY_BYTES, memoryBytes / 32) / KeyTable.KEY_BYTES);
    }

    int keyBuckets() {
        return buckets(maxKeys() / KEYS_PER_BUCKET);
    }

    int keysPerBlock() {
        return Math.min(maxKeys() / keyBuckets(), maxBlockBytes() / KeyTable.ENTRY_BYTES);
    }

    /** How many superseded offsets are sorted and discarded together. */
    int maxSorted() {
        return (int) Math.min(MAX_SORTED, maxOffsets());
    }

    int offsetBuckets() {
        return buckets(maxOffsets() / OFFSETS_PER_BUCKET);
    }

    /** Values and tombstones each have a block per bucket. */
    int offsetsPerBlock() {
        return (int) Math.min(
                Math.min(maxOffsets() / offsetBuckets() / 2, 4 * OFFSETS_PER_BUCKET), maxBlockBytes() / Long.BYTES);
    }

    private long maxOffsets() {
        return Math.max(2 * MIN_BUCKETS, memoryBytes / 64 / Long.BYTES);
    }

    private int maxBlockBytes() {
        return logs.transientLog().config().maxRecordBytes() - 1;
    }

    private static int buckets(long fitting) {
        return (int) Math.max(MIN_BUCKETS, Math.min(MAX_BUCKETS, fitting));
    }
}
