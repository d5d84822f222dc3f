package io.corduroy.client.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer.Mode;
import io.corduroy.protocol.value.LaneRange;
import java.util.List;
import org.junit.jupiter.api.Test;

/** One thread closes a session while another uses it (6.2.15): no call hangs, and nothing stays open. */
class ClosedSessionTest extends EngineFixture {

    private static ConsumerSpec browser() {
        return new ConsumerSpec(1, 1, ORDERS, SubscriptionSpec.OF_QUEUE, "", Mode.BROWSE, 10, 1_000_000);
    }

    private static void assertClosed(Outcome<?> outcome) {
        assertThat(outcome.failure().kind()).isEqualTo(Failure.Kind.CLOSED);
    }

    @Test
    void refusesWhateverComesBehindTheClose() {
        connect();
        engine.closeSession(1, Completion.ignored());
        Outcome<ProducerIdentity> producer = new Outcome<>();
        Outcome<Nothing> committed = new Outcome<>();
        Outcome<Nothing> rolledBack = new Outcome<>();
        Outcome<Nothing> consumer = new Outcome<>();

        engine.openProducer(1, 1, producer);
        engine.commit(1, committed);
        engine.rollback(1, rolledBack);
        engine.openConsumer(browser(), consumer);
        Outcome<Nothing> sent = send("a");
        broker.run();

        assertClosed(producer);
        assertClosed(committed);
        assertClosed(rolledBack);
        assertClosed(consumer);
        assertClosed(sent);
        assertThat(broker.texts()).isEmpty();
    }

    @Test
    void opensNoConsumerWhoseDestinationIsFoundAfterTheClose() {
        connect();
        Outcome<Nothing> consumer = new Outcome<>();
        Outcome<Nothing> closed = new Outcome<>();

        engine.openConsumer(browser(), consumer);
        engine.closeSession(1, closed);
        broker.run();

        assertThat(closed.isDone()).isTrue();
        assertClosed(consumer);
        assertThat(broker.sent(ClientFrame.OpenConsumer.class)).isZero();
    }

    @Test
    void opensNoConsumerAgainWhileTheCloseWaitsForAnotherPartition() {
        broker.partitions = 2;
        connect();
        openConsumer(1, 10);
        engine.openProducer(1, 1, Completion.ignored());
        engine.openProducer(1, 2, Completion.ignored());
        broker.run();
        int own = broker.received.stream()
                .filter(ClientFrame.OpenConsumer.class::isInstance)
                .map(ClientFrame.OpenConsumer.class::cast)
                .findFirst()
                .orElseThrow()
                .partition();
        broker.ignores = frame -> frame instanceof ClientFrame.CloseSession close && close.partition() != own;
        Outcome<Nothing> closed = new Outcome<>();
        engine.closeSession(1, closed);
        broker.run();

        broker.ignores = frame -> false;
        broker.cut();
        broker.run();

        assertThat(closed.isDone()).isTrue();
        assertThat(broker.sent(ClientFrame.OpenConsumer.class)).isOne();
    }

    @Test
    void endsABrowserWithItsSession() {
        connect();
        engine.openConsumer(browser(), Completion.ignored());
        broker.run();

        engine.closeSession(1, Completion.ignored());
        broker.run();

        assertThat(broker.events).last().asString().contains("closed");
    }

    @Test
    void failsAnAcknowledgmentThroughASessionThatIsGone() {
        connect();
        send("a");
        openConsumer(1, 10);
        engine.openSession(2);
        broker.run();
        engine.closeSession(2, Completion.ignored());
        broker.run();
        Outcome<Nothing> acknowledged = new Outcome<>();

        engine.acknowledgeThrough(2, 1, false, List.of(new LaneRange(4, 0, 0)), acknowledged);
        broker.run();

        assertClosed(acknowledged);
    }
}
