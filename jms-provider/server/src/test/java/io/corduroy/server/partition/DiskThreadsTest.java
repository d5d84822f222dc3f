package io.corduroy.server.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.server.heap.Heap;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskThreadsTest {
    private static final int PARTITIONS = 6;

    @Test
    void partitionsFlushAtTheSameTimeAndWhenDoneWaitsForAll() throws InterruptedException {
        CountDownLatch flushing = new CountDownLatch(PARTITIONS);
        CountDownLatch done = new CountDownLatch(1);
        Semaphore disk = new Semaphore(0);
        List<String> events = new CopyOnWriteArrayList<>();
        try (DiskThreads threads = DiskThreads.start("test", Heap.ofProcess())) {
            for (int partition = 1; partition <= PARTITIONS; partition++) {
                threads.flush().forPartition(partition).submit(() -> {
                    flushing.countDown();
                    disk.acquireUninterruptibly();
                    events.add("flushed");
                });
            }
            threads.whenDone(0, () -> {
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

    @ParameterizedTest
    @CsvSource({"64, 8", "256, 8", "512, 16", "1024, 32", "8192, 32"})
    void aBurstOfReadsStartsThreadsInProportionToTheHeap(long heapMib, int expected) {
        String node = "burst-" + heapMib;
        Semaphore disk = new Semaphore(0);
        try (DiskThreads threads = DiskThreads.start(node, new Heap(heapMib << 20))) {
            for (int i = 0; i < 100; i++) {
                threads.read().submit(disk::acquireUninterruptibly);
            }
            disk.release(100);

            assertThat(Thread.getAllStackTraces().keySet())
                    .filteredOn(thread -> thread.getName().startsWith(node + "-read"))
                    .hasSize(expected);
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
