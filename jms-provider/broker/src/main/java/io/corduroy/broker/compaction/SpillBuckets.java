package io.corduroy.broker.compaction;

import io.corduroy.broker.record.RecordType;
import io.corduroy.log.Admission;
import io.corduroy.log.Durability;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.RecordBatch;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Buckets of blocks that do not fit in memory. They are records of the transient log, which is neither replicated nor
 * recovered. If the disk fills up, all blocks are given up, and so are later ones.
 */
final class SpillBuckets {
    private final PartitionLog log;
    private final BatchSource source;
    private final CompactionWorkspace workspace;
    private final long[][] positions;
    private final int[] counts;
    private final long[] bytes;
    private boolean used;
    private boolean lost;

    SpillBuckets(CompactionWorkspace workspace, int buckets) {
        this.workspace = workspace;
        log = workspace.logs().transientLog();
        source = workspace.transientSource();
        positions = new long[buckets][0];
        counts = new int[buckets];
        bytes = new long[buckets];
    }

    /** Whether a block can be written now. */
    boolean isReady() {
        return lost || log.admission() != Admission.BUSY;
    }

    /** Adds a block to a bucket; call {@link #isReady} before each. */
    void write(int bucket, ByteBuffer block) {
        used = true;
        if (lost || log.admission() != Admission.OPEN) {
            lost = true;
            release();
            return;
        }
        log.sealForRead(); // a batch of its own makes the position the whole address
        log.append(
                workspace.wallClockMs(), ByteBuffer.wrap(new byte[] {RecordType.SPILLED}), block, Durability.WRITTEN);
        long position = log.appendPosition();
        log.sealForRead();
        log.live().add(position);
        if (counts[bucket] == positions[bucket].length) {
            positions[bucket] = Arrays.copyOf(positions[bucket], 2 * counts[bucket] + 1);
        }
        positions[bucket][counts[bucket]++] = position;
        bytes[bucket] += block.remaining();
        workspace.throttle().charge(block.remaining());
    }

    /** A block; null while it is being read. */
    @Nullable
    ByteBuffer read(int bucket, int index) {
        RecordBatch batch = source.get(positions[bucket][index]);
        return batch == null ? null : batch.record(0).position(1);
    }

    int blocks(int bucket) {
        return counts[bucket];
    }

    long bytes(int bucket) {
        return bytes[bucket];
    }

    boolean isUsed() {
        return used;
    }

    /** Whether blocks were given up for lack of disk space. */
    boolean isLost() {
        return lost;
    }

    void release(int bucket) {
        while (counts[bucket] > 0) {
            log.live().remove(positions[bucket][--counts[bucket]]);
        }
    }

    void release() {
        for (int bucket = 0; bucket < counts.length; bucket++) {
            release(bucket);
        }
    }
}
