package io.corduroy.server.partition;

import java.util.List;

/** Single-threaded executors for background work. Partitions take them in turn, and the node's own tasks run with partition 0. */
record BackgroundTasks(List<DiskTasks> threads) implements DiskTasks {

    @Override
    public DiskTasks forPartition(int partition) {
        return threads.get(partition % threads.size());
    }

    @Override
    public void submit(Runnable task) {
        forPartition(0).submit(task);
    }

    @Override
    public void close() {
        DiskQueue.closeAll(threads);
    }
}
