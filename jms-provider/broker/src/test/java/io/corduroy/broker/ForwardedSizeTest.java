package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.MessageIdentity;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Size limits do not block an outbox. */
class ForwardedSizeTest {
    @Test
    void aMessageOfTheMaximumSizeIsAcceptedWithItsOrigin() {
        ByteBuffer message = TestClient.text("x".repeat(2_000));
        TestPartition partition = new TestPartition(
                BrokerConfig.builder().maxMessageBytes(message.remaining()).build());
        TestClient forwarder = new TestClient(partition, ClientInstanceId.internal(1), "", false);
        forwarder.attach();
        int queue = forwarder.open(TestClient.ORDERS);
        Origin origin = new Origin("queue://a", "EXPIRED", Optional.of(new MessageIdentity(2, 3, 4)));

        forwarder.tell(new ClientFrame.Send(
                1, forwarder.producer(1), 1, queue, 0, true, false, 4, 5, 0, 0, "", 0, origin, message, false));
        partition.settle();

        assertThat(partition.depth(queue)).isOne();
    }
}
