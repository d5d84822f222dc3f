package io.corduroy.broker.waiting;

import io.corduroy.broker.tuning.Threshold;
import io.corduroy.broker.tuning.Tuning;

/** The heap for one kind of a partition's dispatch caches. */
public final class ListMemory {
    final Tuning tuning;
    private long limitBytes;
    private long usedBytes;

    /** @param memoryBytes the partition's heap budget */
    public ListMemory(long memoryBytes, Tuning tuning) {
        this.tuning = tuning;
        resize(memoryBytes);
    }

    public void resize(long memoryBytes) {
        limitBytes = (long) (memoryBytes / 1_048_576.0 * tuning.get(Threshold.LIST_BYTES_PER_MIB));
    }

    /** A negative amount releases. */
    void use(long bytes) {
        usedBytes += bytes;
    }

    boolean isFull() {
        return usedBytes >= limitBytes;
    }

    public long usedBytes() {
        return usedBytes;
    }
}
