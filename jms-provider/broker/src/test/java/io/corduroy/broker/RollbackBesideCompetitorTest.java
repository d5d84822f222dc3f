package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame.Deliver;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A rolled-back message does not go to a competitor out of order while its own consumer prefetches. */
class RollbackBesideCompetitorTest {
    private final TestPartition partition = new TestPartition();
    private final TestClient sender = TestClient.attached(partition);
    private final int queue = sender.open(TestClient.ORDERS);
    private final long producer = sender.producer(1);

    private TestClient consuming(int credit) {
        TestClient client = TestClient.attached(partition);
        client.consume(1, queue, credit);
        return client;
    }

    private static String[] numbers(int count) {
        return IntStream.range(0, count).mapToObj(String::valueOf).toArray(String[]::new);
    }

    private void resume(TestClient client, List<Deliver> held) {
        client.attach();
        client.done(client.consumer(1, 1, queue, SubscriptionSpec.OF_QUEUE, "", 0, TestClient.rangesOf(held)));
        client.resumed();
    }

    /** Rolls back all deliveries but the last, which it returns unseen in response to the recall. */
    private static void rollBack(TestClient client) {
        List<Deliver> held = client.takeDeliveries();
        client.release(1, true, held.subList(0, held.size() - 1));
        client.release(1, false, held.subList(held.size() - 1, held.size()));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 300, 9_000})
    void theConsumerGetsItsMessagesAgainInOrder(int count) {
        sender.send(producer, queue, numbers(count + 2));
        TestClient failing = consuming(count + 1);
        TestClient competitor = consuming(10);
        assertThat(competitor.takeTexts()).containsExactly(String.valueOf(count + 1));

        rollBack(failing);
        failing.credit(1, count + 1);

        assertThat(competitor.takeTexts()).isEmpty();
        assertThat(failing.takeTexts()).isEqualTo(List.of(numbers(count + 1)));
    }

    @Test
    void aCrashDoesNotReturnItBehindLaterMessages() {
        sender.send(producer, queue, numbers(3));
        TestClient failing = consuming(2);
        TestClient competitor = consuming(10);
        List<Deliver> later = competitor.takeDeliveries();
        rollBack(failing);
        failing.credit(1, 10);
        List<Deliver> held = List.copyOf(failing.deliveries());
        List<String> seen = new ArrayList<>(failing.takeTexts());

        partition.crash();
        resume(competitor, later);
        resume(failing, held);
        failing.credit(1, 10);
        seen.addAll(failing.takeTexts());

        assertThat(seen).containsExactly("0", "1");
    }

    @Test
    void aCompetitorThatHasSeenNothingLaterTakesIt() {
        sender.send(producer, queue, numbers(2));
        TestClient failing = consuming(2);
        TestClient competitor = consuming(10);

        rollBack(failing);

        assertThat(competitor.takeTexts()).containsExactly("0", "1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itDoesNotWaitForAConsumerThatIsStoppedOrDoesNotPrefetch(boolean stopped) {
        sender.send(producer, queue, numbers(2));
        TestClient failing = consuming(1);
        TestClient competitor = consuming(10);
        if (stopped) {
            failing.credit(1, 10);
            failing.tell(new ClientFrame.Suspend(1, 1));
            failing.release(1, false, List.of());
        }

        failing.release(1, true, failing.takeDeliveries());

        assertThat(competitor.takeTexts()).containsExactly("1", "0");
    }
}
