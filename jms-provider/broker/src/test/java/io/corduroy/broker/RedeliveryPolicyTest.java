package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.BranchState;
import io.corduroy.protocol.value.ErrorCode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What a consumer says of deliveries that come back from it holds over the settings of its destination. */
class RedeliveryPolicyTest {
    private static final Map<String, String> ONCE = Map.of("max-deliveries", "1", "dead-letter-queue", "failed");

    private final TestPartition partition = new TestPartition();
    private final TestClient client = TestClient.attached(partition);
    private final TestClient observer = TestClient.attached(partition);
    private final int queue = client.open(TestClient.ORDERS);
    private final long producer = client.producer(1);

    private OpenConsumer consumer(Map<String, String> redelivery) {
        return new OpenConsumer(
                partition.number,
                client.nextRequest(),
                1,
                1,
                queue,
                SubscriptionSpec.OF_QUEUE,
                "",
                10,
                OpenConsumer.Mode.SHARED,
                List.of(),
                redelivery);
    }

    private List<String> textsIn(String name) {
        int dead = observer.open(new DestinationName(DestinationName.Kind.QUEUE, name));
        observer.consume(1, dead, 10);
        return observer.takeTexts();
    }

    @Test
    void aMessageDiesAfterAsManyDeliveriesAsItsConsumerAllowsAndGoesWhereThatSays() {
        client.done(consumer(ONCE));
        client.send(producer, queue, "bad");
        client.sendAt(4, false, producer, queue, "bad too");

        client.release(1, true, client.takeDeliveries());

        assertThat(client.takeTexts()).isEmpty();
        assertThat(partition.depth(queue)).isZero();
        assertThat(textsIn("failed")).containsExactlyInAnyOrder("bad", "bad too");
        partition.assertRebuilt();
    }

    @Test
    void aMessageIsDelayedAsLongAsItsConsumerSays() {
        client.done(
                consumer(Map.of("redelivery-delay", "1s", "redelivery-backoff", "3", "redelivery-max-delay", "2s")));
        client.send(producer, queue, "bad");

        for (long delayMs : new long[] {1_000, 2_000, 2_000}) {
            client.release(1, true, client.takeDeliveries());
            partition.advance(delayMs - 1);
            assertThat(client.deliveries()).isEmpty();
            partition.advance(1);
            assertThat(client.deliveries()).hasSize(1);
        }
        partition.assertRebuilt();
    }

    @Test
    void whatTheConsumerDoesNotSayIsAsTheDestinationSaysAtTheTime() {
        client.done(consumer(Map.of("dead-letter-queue", "failed")));
        client.send(producer, queue, "bad");
        client.done(client.admin("queue.alter", Map.of("name", "orders", "max-deliveries", "1")));

        client.release(1, true, client.takeDeliveries());

        assertThat(textsIn("failed")).containsExactly("bad");
    }

    @Test
    void holdsWhenTheClientIsLostWithAMessageInItsTransaction() {
        client.done(consumer(ONCE));
        client.send(producer, queue, "in work", "acknowledged");
        List<ServerFrame.Deliver> held = client.takeDeliveries();
        client.done(client.acknowledgment(1, 1, held.subList(1, 2)));

        partition.disconnect(client, true);
        partition.settle();

        assertThat(textsIn("failed")).containsExactly("in work", "acknowledged");
    }

    @Test
    void holdsForABranchThatIsRolledBackWhenItsConsumerIsGone() {
        BranchId branch = new BranchId(7, new byte[] {1}, new byte[] {1});
        client.done(consumer(ONCE));
        client.send(producer, queue, "bad");
        client.done(client.acknowledgment(1, 2, client.takeDeliveries()));
        client.done(client.prepare(branch, 1, 2, 0, 1, partition.number));
        partition.disconnect(client, true);

        assertThat(observer.decide(branch, false)).isEqualTo(BranchState.ROLLED_BACK);

        partition.settle();
        assertThat(textsIn("failed")).containsExactly("bad");
    }

    @Test
    void theDestinationsHoldForABranchThatAnEarlierLeaderHasLeft() {
        BranchId branch = new BranchId(7, new byte[] {1}, new byte[] {1});
        client.done(consumer(ONCE));
        client.send(producer, queue, "bad");
        client.done(client.acknowledgment(1, 2, client.takeDeliveries()));
        client.done(client.prepare(branch, 1, 2, 0, 1, partition.number));
        partition.crash();

        TestClient recovering = TestClient.attached(partition);
        assertThat(recovering.decide(branch, false)).isEqualTo(BranchState.ROLLED_BACK);

        partition.settle();
        assertThat(partition.depth(queue)).isEqualTo(1);
    }

    @Test
    void aConsumerSpeaksForItselfOnly() {
        client.done(consumer(ONCE));
        client.closeConsumer(1, List.of());
        client.consume(2, queue, 1);
        client.send(producer, queue, "bad");

        client.release(2, true, client.takeDeliveries());
        client.credit(2, 1);

        assertThat(client.deliveries())
                .extracting(ServerFrame.Deliver::deliveryCount)
                .containsExactly(2);
    }

    @Test
    void refusesWhatIsNotAConsumersToSay() {
        ServerFrame.Failed other = client.failed(consumer(Map.of("max-messages", "1")));
        ServerFrame.Failed unknown = client.failed(consumer(Map.of("max-delivery", "1")));
        ServerFrame.Failed wrong = client.failed(consumer(Map.of("redelivery-delay", "8d")));

        assertThat(List.of(other, unknown, wrong))
                .extracting(ServerFrame.Failed::code)
                .containsOnly(ErrorCode.INVALID_ARGUMENT);
        assertThat(other.text()).isEqualTo("setting \"max-messages\" is the destination's, not a consumer's");
        assertThat(unknown.text()).contains("max-deliveries");
        assertThat(wrong.text()).contains("redelivery-delay", "0 to 7d");
    }
}
