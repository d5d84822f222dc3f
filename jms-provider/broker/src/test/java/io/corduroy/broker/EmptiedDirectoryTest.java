package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.protocol.ErrorCode;
import io.corduroy.protocol.LaneRange;
import io.corduroy.protocol.ProtocolVersion;
import io.corduroy.protocol.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server starts with an empty directory while a released client, which does not notice that, holds a delivery. */
class EmptiedDirectoryTest {
    private final TestPartition partition = new TestPartition();
    private final TestClient sender = TestClient.attached(partition);
    private final int queue = sender.open(TestClient.ORDERS);

    private TestClient fromEarlierLog(int protocolVersion) {
        TestClient client = new TestClient(partition);
        client.protocolVersion = protocolVersion;
        client.attachedAs(
                TestClient.attached(TestPartition.atLevel(ClusterLevel.L2)).attachedAs());
        client.attach();
        return client;
    }

    @ParameterizedTest
    @ValueSource(ints = {ProtocolVersion.OLDEST, ProtocolVersion.V2})
    void itCannotClaimTheNewMessageWithTheSameSequence(int protocolVersion) {
        sender.send(sender.producer(1), queue, "new");
        TestClient released = fromEarlierLog(protocolVersion);
        List<LaneRange> held = List.of(new LaneRange(4, 0, 0));

        ServerFrame.Refused refusal = released.ask(
                released.consumer(1, 1, queue, SubscriptionSpec.OF_QUEUE, "", 0, held), ServerFrame.Refused.class);

        assertThat(refusal.code()).isEqualTo(ErrorCode.RESTORED);
        sender.consume(1, queue, 10);
        assertThat(sender.takeTexts()).containsExactly("new");
    }

    @ParameterizedTest
    @ValueSource(ints = {ProtocolVersion.OLDEST, ProtocolVersion.V2})
    void itGoesOnIfItHoldsNothingAndCanClaimLaterDeliveries(int protocolVersion) {
        sender.send(sender.producer(1), queue, "new");
        TestClient released = fromEarlierLog(protocolVersion);
        released.consume(1, queue, 10);
        released.done(new ClientFrame.Resumed(1, released.nextRequest()));
        List<ServerFrame.Deliver> held = released.takeDeliveries();
        assertThat(held).hasSize(1);

        partition.disconnect(released, false);
        released.attach();
        released.done(released.consumer(1, 1, queue, SubscriptionSpec.OF_QUEUE, "", 0, TestClient.rangesOf(held)));
        released.done(released.acknowledgment(1, 0, held));

        sender.consume(1, queue, 10);
        assertThat(sender.takeTexts()).isEmpty();
    }
}
