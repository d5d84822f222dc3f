package io.corduroy.client.receive;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.TestMessages;
import io.corduroy.protocol.destination.Origin;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What was taken and is not wanted now is the next one again, unless it comes from the broker once more. */
class ConsumerQueueTest {

    private final ConsumerQueue queue = new ConsumerQueue(this, () -> {}, () -> {});

    private static Delivery delivery(long sequence) {
        return TestMessages.delivery(1, 1, 4, sequence, 1, 1, 1, 1, 0, 0, 0, 0, 0, Origin.HERE, ByteBuffer.allocate(0));
    }

    private synchronized void takeAndPutBack(Runnable between) {
        Delivery taken = Objects.requireNonNull(queue.poll());
        between.run();
        queue.putBack(taken);
    }

    private synchronized long next() {
        return Optional.ofNullable(queue.poll()).map(Delivery::sequence).orElse(-1L);
    }

    @Test
    void whatIsPutBackComesBeforeWhatWaits() {
        queue.offer(delivery(1));
        queue.offer(delivery(2));

        takeAndPutBack(() -> queue.offer(delivery(3)));

        assertThat(new long[] {next(), next(), next()}).containsExactly(1, 2, 3);
    }

    @Test
    void whatWasRevokedMeanwhileIsNotPutBack() {
        queue.offer(delivery(1));

        takeAndPutBack(() -> queue.revoke(any -> true));
        queue.offer(delivery(1));

        assertThat(new long[] {next(), next()}).containsExactly(1, -1);
    }

    @Test
    void whatWasNotRevokedMeanwhileStaysAndIsPutBack() {
        queue.offer(delivery(1));
        queue.offer(delivery(2));
        queue.offer(delivery(3));

        takeAndPutBack(() -> queue.revoke(each -> each.sequence() == 2));

        assertThat(new long[] {next(), next(), next()}).containsExactly(1, 3, -1);
    }

    @Test
    void tellsItsSessionWhenThereIsSomethingToDo() {
        int[] told = {0};
        ConsumerQueue watched = new ConsumerQueue(this, () -> told[0]++, () -> {});

        watched.offer(delivery(1));
        assertThat(told[0]).isEqualTo(1);
        synchronized (this) {
            watched.putBack(Objects.requireNonNull(watched.poll()));
        }
        assertThat(told[0]).isEqualTo(2);
        watched.recall(any -> true);
        assertThat(told[0]).isEqualTo(3);
    }

    @Test
    void whatIsTakenAfterwardsIsPutBackAgain() {
        queue.revoke(any -> true);
        queue.offer(delivery(1));

        takeAndPutBack(() -> {});

        assertThat(next()).isEqualTo(1);
    }
}
