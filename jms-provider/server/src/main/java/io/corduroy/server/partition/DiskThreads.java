package io.corduroy.server.partition;

import io.corduroy.server.heap.Heap;
import io.corduroy.server.heap.Share;
import java.util.stream.IntStream;

/**
 * The I/O threads of one data directory. Several write and fsync, each for its own partitions, and several read
 * backlogs, since a disk serves requests faster in parallel. One does background work:
 * checkpoints, deletion and preallocation.
 *
 * @param readMemory limits the heap of the partitions' reads
 */
public record DiskThreads(DiskTasks flush, DiskTasks read, DiskTasks background, ReadMemory readMemory)
        implements AutoCloseable {
    private static final int FLUSHERS = 8;
    private static final int READERS = 32;

    /** Sets no read memory limit, for tasks that run on the caller's thread and so must not wait. */
    public DiskThreads(DiskTasks flush, DiskTasks read, DiskTasks background) {
        this(flush, read, background, new ReadMemory(Long.MAX_VALUE));
    }

    /** Creates the thread pools. */
    public static DiskThreads start(String node) {
        return start(node, Heap.ofProcess());
    }

    /** The same for a node that may use only this heap. */
    public static DiskThreads start(String node, Heap heap) {
        return new DiskThreads(
                new StripedDiskTasks(IntStream.range(0, FLUSHERS)
                        .<DiskTasks>mapToObj(i -> DiskQueue.start(node + "-flush-" + i))
                        .toList()),
                DiskQueue.start(node + "-read", READERS),
                DiskQueue.start(node + "-background"),
                new ReadMemory(heap.bytes(Share.LOG_READS)));
    }

    /**
     * Runs a task after all earlier flush and background tasks. It runs on the background thread, so a slow task such
     * as opening or deleting a log delays no flush.
     */
    public void whenDone(Runnable task) {
        background.submit(() -> flush.submit(() -> background.submit(task)));
    }

    /** Whether the running background task should end as soon as it can, because others wait. */
    boolean isBackgroundWanted() {
        return !(background instanceof DiskQueue queue) || queue.waiting() > 0;
    }

    /** Runs the queued tasks and stops. */
    @Override
    public void close() {
        readMemory.close();
        flush.close();
        read.close();
        background.close();
    }
}
