package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame.Deliver;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Slow workers have returned interleaved prefetches, which stay reserved for them. Many other workers have received later messages. */
class ManyReservationsTest {
    private static final int SLOW = 10;
    private static final int PREFETCH = 100;
    private static final int FAST = 200;

    private final TestPartition partition = new TestPartition();
    private final TestClient slow = TestClient.attached(partition);
    private final TestClient fast = TestClient.attached(partition);
    private List<Deliver> returned = List.of();
    private int turns;

    /** So many of the first messages have a group, each its own. */
    private void returnThePrefetches(int grouped, String selector) {
        partition.checking = false;
        int queue = slow.open(TestClient.ORDERS);
        IntStream.rangeClosed(1, SLOW).forEach(id -> slow.done(slow.consumer(id, 1, queue, selector, PREFETCH)));
        long producer = slow.producer(1);
        for (String number : numbers(0, grouped)) {
            slow.tell(slow.draft(producer, queue, number).groupId(number).frame());
        }
        slow.send(producer, queue, numbers(grouped, SLOW * PREFETCH + 2 * FAST - grouped));
        IntStream.rangeClosed(1, FAST).forEach(id -> fast.done(fast.consumer(id, 1, queue, selector, 1)));
        fast.takeDeliveries();
        returned = slow.takeDeliveries();
        IntStream.rangeClosed(1, SLOW).forEach(id -> slow.release(id, false, returnedBy(id)));
        partition.afterTurn = () -> turns++;
    }

    @ParameterizedTest
    @CsvSource({"0,''", "1,''", "1000,''", "0,JMSPriority > 0"})
    void theOthersPassThemInFewTurns(int grouped, String selector) {
        returnThePrefetches(grouped, selector);

        IntStream.rangeClosed(1, FAST).forEach(id -> fast.tell(new ClientFrame.Credit(1, id, 1)));
        partition.settle();

        assertThat(fast.takeTexts()).containsExactly(numbers(SLOW * PREFETCH + FAST, FAST));
        assertThat(turns).isLessThan(grouped == 0 ? 20 : 100);
    }

    @ParameterizedTest
    @CsvSource({"0,''", "1,''", "1000,''", "0,JMSPriority > 0"})
    void aWorkerGetsItsOwnBackAndTheOthersGetThoseOfOneThatCloses(int grouped, String selector) {
        returnThePrefetches(grouped, selector);

        fast.credit(1, FAST + PREFETCH + 1);
        assertThat(fast.takeDeliveries()).hasSize(FAST);

        slow.closeConsumer(3, List.of());
        assertThat(TestClient.rangesOf(fast.takeDeliveries())).isEqualTo(TestClient.rangesOf(returnedBy(3)));

        slow.credit(1, SLOW * PREFETCH);
        assertThat(slow.takeTexts())
                .containsAll(returnedBy(1).stream().map(TestClient::textOf).toList());
    }

    private List<Deliver> returnedBy(int consumer) {
        return returned.stream().filter(each -> each.consumerId() == consumer).toList();
    }

    private static String[] numbers(int first, int count) {
        return IntStream.range(first, first + count).mapToObj(String::valueOf).toArray(String[]::new);
    }
}
