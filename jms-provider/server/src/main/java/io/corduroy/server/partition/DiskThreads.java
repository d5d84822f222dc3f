package io.corduroy.server.partition;

/**
 * The threads of one data directory: one flushes (writes and forces, for all partitions, in order of arrival: they share the
 * disk anyway), some read backlogs (a disk serves many small reads at once faster than one after the other), one does what can
 * wait (checkpoints, deletion, files prepared ahead of use).
 *
 * @param readMemory limits the heap of the partitions' reads
 */
public record DiskThreads(DiskTasks flush, DiskTasks read, DiskTasks background, ReadMemory readMemory)
        implements AutoCloseable {
    private static final int READERS = 32;
    private static final int READ_HEAP_PART = 16;

    /** Without a limit for reads, for tasks that run on the caller's thread and so must not wait. */
    public DiskThreads(DiskTasks flush, DiskTasks read, DiskTasks background) {
        this(flush, read, background, new ReadMemory(Long.MAX_VALUE));
    }

    /** Starts them. */
    public static DiskThreads start(String node) {
        return new DiskThreads(
                DiskQueue.start(node + "-flush"),
                DiskQueue.start(node + "-read", READERS),
                DiskQueue.start(node + "-background"),
                new ReadMemory(Runtime.getRuntime().maxMemory() / READ_HEAP_PART));
    }

    /**
     * Does something when all is done that was asked for before, but for reads. It may take long, such as opening a log, or deleting one: only what can wait has to wait for it, and no flush of
     * another partition.
     */
    public void whenDone(Runnable task) {
        background.submit(() -> flush.submit(() -> background.submit(task)));
    }

    /** Does what is queued, then ends. */
    @Override
    public void close() {
        readMemory.close();
        flush.close();
        read.close();
        background.close();
    }
}
