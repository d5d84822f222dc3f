package io.corduroy.server.partition;

import io.corduroy.server.heap.Heap;
import io.corduroy.server.heap.HeapLimit;
import java.util.stream.IntStream;

/**
 * The I/O threads of one data directory. Several write and fsync, each for its own partitions, and several read
 * backlogs, since a disk serves requests faster in parallel. One for every two cores does background work, also for its own partitions:
 * checkpoints, deletion and preallocation.
 *
 * @param readMemory limits the heap of the partitions' reads
 */
public record DiskThreads(DiskTasks flush, DiskTasks read, DiskTasks background, ReadMemory readMemory)
        implements AutoCloseable {
    private static final int FLUSHERS = 8;
    private static final int MIN_READERS = 8;
    private static final int MAX_READERS = 32;

    /** Creates the thread pools of a node that may use only this heap. */
    public static DiskThreads start(String node, Heap heap) {
        return start(node, heap, Runtime.getRuntime().availableProcessors());
    }

    static DiskThreads start(String node, Heap heap, int cores) {
        int backgroundCount = Math.max(1, Math.min(FLUSHERS, cores / 2));
        return new DiskThreads(
                new StripedDiskTasks(IntStream.range(0, FLUSHERS)
                        .<DiskTasks>mapToObj(i -> DiskQueue.start(node + "-flush-" + i))
                        .toList()),
                DiskQueue.start(node + "-read", Math.min(MAX_READERS, heap.count(HeapLimit.DISK_READERS, MIN_READERS))),
                new BackgroundTasks(IntStream.range(0, backgroundCount)
                        .<DiskTasks>mapToObj(i -> DiskQueue.start(node + "-background" + (i == 0 ? "" : "-" + i)))
                        .toList()),
                new ReadMemory(heap.bytes(HeapLimit.LOG_READS)));
    }

    /**
     * Runs a task after all earlier flushes and the partition's earlier background tasks. It runs on their thread, so a slow task
     * such as opening or deleting a log delays no flush.
     */
    public void whenDone(int partition, Runnable task) {
        DiskTasks thread = background.forPartition(partition);
        thread.submit(() -> flush.submit(() -> thread.submit(task)));
    }

    /** Whether the running task of a background thread should end as soon as it can, because others wait. */
    static boolean isWanted(DiskTasks thread) {
        return !(thread instanceof DiskQueue queue) || queue.waiting() > 0;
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
