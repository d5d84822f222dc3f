package io.corduroy.server.partition;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ReadMemoryTest {
    private final ReadMemory memory = new ReadMemory(100);

    /** Returns the reader once it waits or has its memory. */
    private static Thread reserve(ReadMemory.Lease lease, long bytes) {
        Thread reader = new Thread(() -> lease.reserve(bytes));
        reader.setDaemon(true);
        reader.start();
        while (reader.isAlive() && reader.getState() != Thread.State.WAITING) {
            Thread.onSpinWait();
        }
        return reader;
    }

    @Test
    void aReadBeyondTheLimitWaitsUntilAResultIsHandled() throws InterruptedException {
        memory.lease().reserve(50);
        ReadMemory.Lease second = memory.lease();
        second.reserve(50);

        Thread third = reserve(memory.lease(), 50);

        assertThat(third.getState()).isEqualTo(Thread.State.WAITING);
        second.release();
        third.join();
    }

    @Test
    void onlyTheOldestReadExceedsTheLimit() throws InterruptedException {
        ReadMemory.Lease first = memory.lease();
        ReadMemory.Lease second = memory.lease();
        first.reserve(50);
        second.reserve(50);

        Thread waiting = reserve(second, 1_000);
        first.reserve(1_000);

        assertThat(waiting.isAlive()).isTrue();
        first.release();
        waiting.join();
    }

    @Test
    void oneReadForAFollowerNeverWaitsForThoseOfConsumers() throws InterruptedException {
        memory.lease().reserve(100);
        ReadMemory.Lease first = memory.leaseForReplication();

        assertThat(reserve(first, 10).isAlive()).isFalse();
        Thread second = reserve(memory.leaseForReplication(), 10);
        assertThat(second.getState()).isEqualTo(Thread.State.WAITING);

        first.release();
        second.join();
    }

    @Test
    void closingEndsTheWait() throws InterruptedException {
        memory.lease().reserve(100);
        Thread waiting = reserve(memory.lease(), 1);
        assertThat(waiting.getState()).isEqualTo(Thread.State.WAITING);

        memory.close();

        waiting.join();
    }
}
