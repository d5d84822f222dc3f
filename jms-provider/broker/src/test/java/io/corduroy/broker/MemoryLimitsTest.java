package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ErrorCode;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each memory limit refuses before the append, leaves room for other clients, and admits again once memory is free. */
@Tag("slow")
class MemoryLimitsTest {
    private final TestPartition partition = new TestPartition(BrokerConfig.builder()
            .memoryBytes(1 << 20)
            .laneMemoryBytes(128 << 10)
            .build());
    private final TestClient client = TestClient.attached(partition);
    private final int queue = client.open(TestClient.ORDERS);
    private final int otherQueue = client.open(queue("other"));
    private final long producer = client.producer(1);

    @BeforeEach
    void skipInvariantsOfLargeStates() {
        partition.checking = false;
    }

    @Test
    void limitsOpenTransactions() {
        int admitted = fill("open transactions", i -> send(1, true));

        client.done(client.commit(1, admitted, 0));
        client.sendIn(3, producer, queue, "next");
        client.done(client.commit(3, 1, 0));
        assertThat(partition.depth(queue)).isEqualTo(admitted + 1);
    }

    @Test
    void aSmallerShareOfTheHeapLowersTheLimitsAtOnce() {
        client.sendIn(1, producer, queue, "measured with the former limit");
        partition.engine.resizeMemory(BrokerConfig.builder()
                .memoryBytes(1 << 19)
                .laneMemoryBytes(64 << 10)
                .build());

        assertThat(fill("open transactions", i -> send(1, true))).isBetween(400, 550);
        assertThat(partition.engine.state().laneMemory().allowedBytes()).isEqualTo(64 << 10);
    }

    @Test
    void countsWhatIsAppendedAndNotAppliedYet() {
        for (int i = 0; i < 3_000; i++) {
            client.tell(send(1, true));
            partition.turn();
        }

        assertThat(3_000 - client.all(ServerFrame.SendRejected.class).size()).isBetween(900, 1_100);
    }

    @Test
    void limitsDestinationsAlsoAfterARestart() {
        int admitted = fill("destinations", i -> create("q" + i));
        partition.crash();
        client.attach();
        client.resumed();

        assertThat(client.failed(create("more")).code()).isEqualTo(ErrorCode.RESOURCE_EXHAUSTED);
        assertThat(client.open(TestClient.ORDERS)).isEqualTo(queue);
        assertThat(client.open(new DestinationName(DestinationName.Kind.TEMPORARY_QUEUE, "reply")))
                .isPositive();
        for (int i = 0; i < admitted / 10; i++) {
            client.done(client.admin("queue.delete", Map.of("name", "q" + i)));
        }
        partition.advance(100);
        assertThat(client.open(queue("more"))).isPositive();
    }

    @Test
    void limitsWhatAnOperatorCreates() {
        int admitted = fill("destinations", i -> client.admin("topic.create", Map.of("name", "t" + i)));

        assertThat(partition.engine.state().destinations().size()).isEqualTo(admitted + 2);
    }

    @Test
    void limitsDurableSubscriptions() {
        int topic = client.open(TestClient.NEWS);

        int admitted = fill("subscriptions", i -> {
            client.tell(new ClientFrame.CloseConsumer(1, client.nextRequest(), i, List.of()));
            SubscriptionSpec spec =
                    new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", "s".repeat(500) + i, false);
            return client.consumer(i + 1, 1, topic, spec, "", 1, List.of());
        });

        assertThat(partition.engine.state().subscriptions().size()).isEqualTo(admitted + 2);
    }

    @Test
    void limitsProducers() {
        fill("sessions", i -> new ClientFrame.OpenProducer(1, client.nextRequest(), i + 2, 0));

        assertThat(client.producer(1)).isEqualTo(producer);
    }

    @Test
    void limitsConsumersButLetsAResumingClientReopenAll() {
        String selector = "k = '" + "x".repeat(300) + "'";
        int admitted = fill("consumers", i -> client.consumer(i + 1, 1, queue, selector, 1));
        partition.crash();
        TestClient earlier = TestClient.attached(partition);
        for (int i = 1; i <= 50; i++) {
            earlier.done(earlier.consumer(i, 1, queue, selector, 1));
        }

        client.attach();
        for (int i = 1; i <= admitted; i++) {
            client.done(client.consumer(i, 1, queue, selector, 1));
        }
        client.resumed();

        assertThat(client.failed(client.consumer(admitted + 1, 1, queue, selector, 1))
                        .code())
                .isEqualTo(ErrorCode.RESOURCE_EXHAUSTED);
    }

    @Test
    void limitsANonPersistentBacklog() {
        int admitted = fill("non-persistent and non-durable backlogs", i -> send(0, false));

        assertThat(partition.depth(queue)).isEqualTo(admitted);
    }

    @Test
    void limitsNonPersistentDelayedMessages() {
        int admitted = fill(
                "delayed messages",
                i -> SendDraft.like(send(0, false)).deliveryDelayMs(3_600_000).frame());

        partition.advance(3_600_000);
        assertThat(partition.depth(queue)).isEqualTo(admitted);
    }

    @Test
    void limitsChunksOfLargeMessages() {
        int admitted = fill(
                "the message index",
                i -> new ClientFrame.SendChunk(1, client.producer(i + 1), 1, 0, true, ByteBuffer.allocate(1)));

        assertThat(admitted).isBetween(150, 250);
    }

    /** Repeats a command until it is refused, checks the refusal and that others are served, and returns how many were admitted. */
    private int fill(String subject, IntFunction<ClientFrame.Command> command) {
        for (int i = 0; i < 50_000; i++) {
            ClientFrame.Command next = command.apply(i);
            client.received.clear();
            long end = partition.log.endPosition();
            client.tell(next);
            String refusals = client.all(ServerFrame.Failed.class) + " " + client.all(ServerFrame.SendRejected.class);
            if (refusals.contains("RESOURCE_EXHAUSTED")) {
                assertThat(refusals).contains("memory limit", subject, "-Xmx");
                assertThat(partition.log.endPosition()).isEqualTo(end);
                assertThat(i).isGreaterThan(100);
                assertOthersAreServed();
                return i;
            }
            partition.settle();
        }
        throw new AssertionError("nothing limits " + subject);
    }

    private void assertOthersAreServed() {
        TestClient other = TestClient.attached(partition);
        other.sendIn(1, other.producer(1), otherQueue, "served");
        other.done(other.commit(1, 1, 0));
        other.consume(1, otherQueue, 1);
        assertThat(other.takeTexts()).containsExactly("served");
        partition.disconnect(other, true);
    }

    private ClientFrame.Send send(long transaction, boolean persistent) {
        return client.message(
                producer, client.nextSequence(producer), queue, transaction, persistent, 4, TestClient.text("m"));
    }

    private ClientFrame.OpenDestination create(String name) {
        return new ClientFrame.OpenDestination(1, client.nextRequest(), queue(name), true);
    }

    private static DestinationName queue(String name) {
        return new DestinationName(DestinationName.Kind.QUEUE, name);
    }
}
