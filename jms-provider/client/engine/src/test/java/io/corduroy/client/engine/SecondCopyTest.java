package io.corduroy.client.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.value.LaneRange;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** After an expiry and another restart, the broker delivers a message again that the application still has. */
class SecondCopyTest extends EngineFixture {
    private List<LaneRange> first = List.of();

    @BeforeEach
    void theSecondCopyIsOnItsWay() {
        connect();
        send("m1");
        openConsumer(1, 10);
        broker.run();
        first = List.of(broker.unseen.remove().range());
        broker.forget();
        broker.cut();
        broker.run();
        broker.ignores = ClientFrame.Credit.class::isInstance; // holds the second copy back
        broker.restart();
        broker.run();
        assertThat(broker.delivered).hasSize(1);
        broker.handle(new ClientFrame.Credit(1, 1, 2, 0, 0));
    }

    @Test
    void aCopyThatCrossesTheAcknowledgmentIsDropped() {
        engine.acknowledge(1, false, first, Completion.ignored());
        broker.run();

        assertThat(broker.delivered).hasSize(2);
        assertThat(broker.unseen).isEmpty();
        assertThat(broker.unacknowledged()).isEmpty();
    }

    @Test
    void aCopyStaysIfTheAcknowledgmentIsRefused() {
        broker.refusesAcknowledgments = true;

        engine.acknowledge(1, false, first, Completion.ignored());
        broker.run();

        assertThat(broker.unseen).extracting(Delivery::deliveryCount).containsExactly(2);
    }

    @Test
    void aRollbackTakesTheBufferedCopyBackToo() {
        broker.run();

        engine.release(1, true, first, Completion.ignored());
        broker.run();

        assertThat(broker.unseen).extracting(Delivery::deliveryCount).containsExactly(3);
    }
}
