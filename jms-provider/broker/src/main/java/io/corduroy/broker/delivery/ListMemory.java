package io.corduroy.broker.delivery;

import io.corduroy.broker.tuning.Threshold;
import io.corduroy.broker.tuning.Tuning;

/** The heap for one kind of a partition's dispatch caches. */
final class ListMemory {
    final Tuning tuning;
    private long limitBytes;
    private long usedBytes;

    /** @param memoryBytes the partition's heap budget */
    ListMemory(long memoryBytes, Tuning tuning) {
        this.tuning = tuning;
        resize(memoryBytes);
    }

    void resize(long memoryBytes) {
        limitBytes = (long) (memoryBytes / 1_048_576.0 * tuning.get(Threshold.LIST_BYTES_PER_MIB));
    }

    /** A negative amount releases. */
    void use(long bytes) {
        usedBytes += bytes;
    }

    boolean isFull() {
        return usedBytes >= limitBytes;
    }

    long usedBytes() {
        return usedBytes;
    }
}
