package io.corduroy.broker.delivery;

/** The heap for one kind of a partition's dispatch caches. */
final class ListMemory {
    private long limitBytes;
    private long usedBytes;

    /** @param memoryBytes the partition's heap budget */
    ListMemory(long memoryBytes) {
        resize(memoryBytes);
    }

    void resize(long memoryBytes) {
        limitBytes = memoryBytes / 32;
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
