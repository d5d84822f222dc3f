package io.corduroy.server.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.server.heap.Heap;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DiskThreadsTest {
    private static final int PARTITIONS = 6;

    @Test
    void partitionsFlushAtTheSameTimeAndWhenDoneWaitsForAll() throws InterruptedException {
        CountDownLatch flushing = new CountDownLatch(PARTITIONS);
        CountDownLatch done = new CountDownLatch(1);
        Semaphore disk = new Semaphore(0);
        List<String> events = new CopyOnWriteArrayList<>();
        try (DiskThreads threads = DiskThreads.start("test")) {
            for (int partition = 1; partition <= PARTITIONS; partition++) {
                threads.flush().forPartition(partition).submit(() -> {
                    flushing.countDown();
                    disk.acquireUninterruptibly();
                    events.add("flushed");
                });
            }
            threads.whenDone(() -> {
                events.add("done");
                done.countDown();
            });

            boolean overlapped = flushing.await(20, TimeUnit.SECONDS);
            disk.release(PARTITIONS);

            assertThat(overlapped).isTrue();
            assertThat(done.await(20, TimeUnit.SECONDS)).isTrue();
            assertThat(events).hasSize(PARTITIONS + 1).endsWith("done");
        }
    }

    @Test
    void aPartitionWaitsOnlyForItsOwnBackgroundWork() throws InterruptedException {
        Semaphore disk = new Semaphore(0);
        CountDownLatch first = new CountDownLatch(1);
        CountDownLatch second = new CountDownLatch(1);
        try (DiskThreads threads = DiskThreads.start("test", Heap.ofProcess(), 8)) {
            threads.background().forPartition(1).submit(disk::acquireUninterruptibly);

            threads.whenDone(1, first::countDown);
            threads.whenDone(2, second::countDown);

            assertThat(second.await(20, TimeUnit.SECONDS)).isTrue();
            assertThat(first.getCount()).isOne();
            disk.release();
            assertThat(first.await(20, TimeUnit.SECONDS)).isTrue();
        }
    }
}
