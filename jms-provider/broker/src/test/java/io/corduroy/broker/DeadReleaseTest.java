package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A consumer declares deliveries dead. */
class DeadReleaseTest {
    private final TestPartition partition = new TestPartition();
    private final TestClient client = TestClient.attached(partition);
    private final int queue = client.open(TestClient.ORDERS);
    private final int dead = client.open(new DestinationName(DestinationName.Kind.QUEUE, "DLQ"));
    private final long producer = client.producer(1);

    private ClientFrame.Release deadRelease(List<ServerFrame.Deliver> deliveries) {
        return new ClientFrame.Release(
                1, client.nextRequest(), 1, 1, true, TestClient.rangesOf(deliveries), false, true);
    }

    @ParameterizedTest
    @CsvSource({"true, ''", "true, g", "false, ''", "false, g"})
    void movesThemWithoutALimitAndLeavesTheOthersAlone(boolean persistent, String group) {
        client.done(client.admin(
                "queue.alter",
                Map.of(
                        "name",
                        "orders",
                        "max-deliveries",
                        "unlimited",
                        "redelivery-delay",
                        "1h",
                        "redelivery-blocking",
                        "true")));
        for (String text : List.of("bad", "held", "later")) {
            client.tell(TestFrames.send(
                    1,
                    producer,
                    client.nextSequence(producer),
                    queue,
                    0,
                    persistent,
                    false,
                    4,
                    partition.nowMs,
                    0,
                    0,
                    group,
                    0,
                    TestClient.text(text)));
        }
        client.consume(1, queue, 2);

        client.tell(deadRelease(client.takeDeliveries().subList(0, 1)));
        client.credit(1, 5);

        assertThat(client.all(ServerFrame.Recall.class)).isEmpty();
        assertThat(client.takeTexts()).containsExactly("later");
        client.consume(2, dead, 5);
        assertThat(client.deliveries())
                .extracting(each -> each.origin().reason())
                .containsExactly("DELIVERIES_USED_UP");
        assertThat(client.takeTexts()).containsExactly("bad");
    }

    @Test
    void nonPersistentMessagesCanBeLeftOut() {
        client.done(client.admin("queue.alter", Map.of("name", "orders", "dead-letter-non-persistent", "false")));
        for (boolean persistent : List.of(false, true)) {
            client.tell(TestFrames.send(
                    1,
                    producer,
                    client.nextSequence(producer),
                    queue,
                    0,
                    persistent,
                    false,
                    4,
                    partition.nowMs,
                    0,
                    0,
                    "",
                    0,
                    TestClient.text("persistent " + persistent)));
        }
        client.consume(1, queue, 5);

        client.done(deadRelease(client.takeDeliveries()));

        client.consume(2, dead, 5);
        assertThat(client.takeTexts()).containsExactly("persistent true");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRepetitionAtTheNextLeaderLeavesOneDeadLetter(boolean committed) {
        client.send(producer, queue, "bad", "good");
        client.consume(1, queue, 2);
        List<ServerFrame.Deliver> held = client.takeDeliveries();
        client.tell(deadRelease(held.subList(0, 1)));
        if (committed) {
            partition.settle();
        }

        partition.crash();
        client.attach();
        client.done(client.consumer(1, 1, queue, SubscriptionSpec.OF_QUEUE, "", 5, TestClient.rangesOf(held)));
        client.done(deadRelease(held.subList(0, 1)));
        client.resumed();

        assertThat(client.takeTexts()).isEmpty();
        assertThat(partition.depth(dead)).isEqualTo(1);
        assertThat(partition.depth(queue)).isEqualTo(1);
    }

    @Test
    void aDeadLetterStaysInItsQueueAndComesBackAfterAMinute() {
        client.send(producer, dead, "bad");
        client.consume(1, dead, 5);

        client.done(deadRelease(client.takeDeliveries()));

        assertThat(client.takeTexts()).isEmpty();
        partition.advance(60_000);
        assertThat(client.takeTexts()).containsExactly("bad");
    }
}
