package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.frame.ClientFrame.Send;
import io.corduroy.protocol.value.MessageIdentity;
import org.junit.jupiter.api.Test;

/** A client may give a new message the JMSMessageID of another, but cannot pass it off as moved. */
class SharedMessageIdTest {
    private static final Origin COPY = Origin.copyOf(new MessageIdentity(2, 3, 4));

    private static Send send(long producer, int queue, Origin origin) {
        return new Send(1, producer, 1, queue, 0, true, false, 4, 5, 0, 0, "", 0, origin, TestClient.text("x"), false);
    }

    private static TestClient sendAndConsume(Origin origin) {
        TestPartition partition = new TestPartition();
        TestClient client = TestClient.attached(partition);
        int queue = client.open(TestClient.ORDERS);
        client.tell(send(client.producer(1), queue, origin));
        partition.settle();
        client.consume(1, queue, 10);
        partition.assertRebuilt();
        return client;
    }

    @Test
    void aCopyIsDeliveredWithTheSharedId() {
        assertThat(sendAndConsume(COPY).deliveries())
                .singleElement()
                .satisfies(delivery -> assertThat(delivery.origin()).isEqualTo(COPY));
    }

    @Test
    void aClientCannotForward() {
        Origin moved = new Origin("queue://a", "EXPIRED", COPY.identity());

        assertThat(sendAndConsume(moved).deliveries()).isEmpty();
    }
}
