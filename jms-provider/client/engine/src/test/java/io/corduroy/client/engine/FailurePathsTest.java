package io.corduroy.client.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.LaneRange;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What the engine does when a part of an operation fails. */
class FailurePathsTest extends EngineFixture {
    private static final List<LaneRange> FIRST = List.of(new LaneRange(4, 0, 0));

    private void deliver() {
        connect();
        send("a");
        openConsumer(1, 10);
        broker.run();
    }

    @Test
    void aGroupCallWithAnUnexpectedResponseFails() {

        open();
        Outcome<ByteBuffer> outcome = new Outcome<>();

        engine.groupCall(1, ByteBuffer.allocate(1), outcome);
        broker.run();

        assertThat(outcome.failure().code()).isEqualTo(ErrorCode.PROTOCOL);
    }

    @Test
    void anAcknowledgmentIsUnsentUntilTheLinkIsBack() {
        deliver();
        broker.cut();

        engine.acknowledge(1, false, FIRST, Completion.ignored());
        engine.onTurnEnd();
        assertThat(engine.hasUnsentRequests(1)).isTrue();
        broker.run();

        assertThat(engine.hasUnsentRequests(1)).isFalse();
        assertThat(broker.unacknowledged()).isEmpty();
    }

    @Test
    void aTransactionThatCannotAcknowledgeDoesNotCommitItsSends() {
        deliver();
        transactedSend("b");
        engine.onFrame(1, new ServerFrame.ConsumerClosed(1, 1, ErrorCode.IN_USE, "taken over"), broker.nowMs);
        Outcome<Nothing> committed = new Outcome<>();

        engine.acknowledgeThrough(1, 1, true, FIRST, Completion.ignored());
        engine.commit(1, committed);
        broker.run();

        assertThat(committed.failure().code()).isEqualTo(ErrorCode.TRANSACTION_ROLLED_BACK);
        assertThat(broker.sent(ClientFrame.Commit.class)).isZero();
    }

    @Test
    void temporaryQueuesOfOtherConnectionsAreNotRememberedForEver() {
        ResourceRegistry registry = new ResourceRegistry();
        DestinationState own =
                new DestinationState(new DestinationName(DestinationName.Kind.TEMPORARY_QUEUE, "own"), 1, true);
        registry.add(own);

        for (int i = 0; i < 2_000; i++) {
            DestinationState foreign = new DestinationState(
                    new DestinationName(DestinationName.Kind.TEMPORARY_QUEUE, "reply-" + i), 1, false);
            registry.add(foreign);
            if (i % 2 == 0) {
                foreign.onOpened(i, Map.of());
            }
        }

        assertThat(registry.destinationsOn(1)).hasSize(257).contains(own);
    }
}
