package io.corduroy.client.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.LaneRange;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The disconnect exceeded the grace period, so other consumers may get the held messages. */
class ForgottenTest extends EngineFixture {

    @BeforeEach
    void consumesFromTwoConsumers() {
        connect();
        send("m1");
        send("m2");
        openConsumer(1, 1);
        openConsumer(2, 1);
        broker.run();
        assertThat(broker.delivered).hasSize(2);
    }

    private void forgetAndCut() {
        broker.forget();
        broker.cut();
        broker.received.clear();
    }

    @Test
    void claimsForAllConsumersBeforeAnyTakesMore() {
        forgetAndCut();

        broker.run();

        List<ClientFrame> opened = broker.received.stream()
                .filter(ClientFrame.OpenConsumer.class::isInstance)
                .toList();
        assertThat(opened)
                .hasSize(2)
                .extracting(frame -> ((ClientFrame.OpenConsumer) frame).credit())
                .containsOnly(0);
        assertThat(broker.received.indexOf(opened.get(1)))
                .isLessThan(broker.received.indexOf(broker.received.stream()
                        .filter(ClientFrame.Credit.class::isInstance)
                        .findFirst()
                        .orElseThrow()));
    }

    @Test
    void doesNotRepeatTheAcknowledgmentsOfATransactionThatIsGone() {
        Delivery first = broker.unseen.remove();
        engine.acknowledge(first.consumerId(), true, List.of(rangeOf(first)), Completion.ignored());
        broker.cutAfter = frame -> {
            boolean commit = frame instanceof ClientFrame.Commit;
            if (commit) {
                broker.cutAfter = any -> false;
                broker.forget();
                broker.received.clear();
            }
            return commit;
        };
        broker.cutBefore = frame -> false;
        Outcome<Nothing> committed = new Outcome<>();
        engine.commit(1, committed);

        broker.run();

        assertThat(committed.failure().kind()).isEqualTo(Failure.Kind.OUTCOME_UNKNOWN);
        assertThat(broker.sent(ClientFrame.Acknowledge.class)).isZero();
    }

    @Test
    void anAcknowledgmentThatIsRefusedAfterwardsFails() {
        Delivery first = broker.unseen.remove();
        Outcome<Nothing> acknowledged = new Outcome<>();
        engine.acknowledge(first.consumerId(), false, List.of(rangeOf(first)), acknowledged);
        broker.refusesAcknowledgments = true;
        forgetAndCut();

        broker.run();

        assertThat(acknowledged.failure().code()).isEqualTo(ErrorCode.DELIVERY_UNKNOWN);
    }

    /** A message out of the memory of a broker with other consumers of the subscription. */
    private Delivery sharesWithOthers() {
        SubscriptionSpec shared = new SubscriptionSpec(SubscriptionSpec.Kind.SHARED, "", "orders", false);
        engine.openConsumer(
                new ConsumerSpec(3, 1, ORDERS, shared, "", ClientFrame.OpenConsumer.Mode.SHARED, 10, 1_000_000),
                Completion.ignored());
        broker.unseen.clear();
        send("m3");
        broker.run();
        return broker.unseen.remove();
    }

    /** The broker that could say who has got the message since has died. */
    @Test
    void anAcknowledgmentInFlightFailsWhenAnotherConsumerMayHaveTheMessage() {
        Delivery delivery = sharesWithOthers();
        Outcome<Nothing> acknowledged = new Outcome<>();
        Predicate<ClientFrame> first = once(frame -> frame instanceof ClientFrame.Acknowledge);
        broker.cutAfter = frame -> {
            if (first.test(frame)) {
                broker.forget();
                broker.restart();
            }
            return false;
        };

        engine.acknowledge(3, false, List.of(rangeOf(delivery)), acknowledged);
        broker.run();

        assertThat(acknowledged.failure().code()).isEqualTo(ErrorCode.DELIVERY_UNKNOWN);
    }

    @Test
    void aLaterAcknowledgmentFailsOnce() {
        Delivery delivery = sharesWithOthers();
        broker.forget();
        broker.cut();
        broker.run();
        broker.restart();
        broker.run();
        Outcome<Nothing> acknowledged = new Outcome<>();
        Outcome<Nothing> again = new Outcome<>();

        engine.acknowledge(3, false, List.of(rangeOf(delivery)), acknowledged);
        broker.run();
        engine.acknowledge(3, false, List.of(rangeOf(delivery)), again);
        broker.run();

        assertThat(acknowledged.failure().code()).isEqualTo(ErrorCode.DELIVERY_UNKNOWN);
        assertThat(again.isDone()).isTrue();
    }

    @Test
    void anAcknowledgmentIsDoneIfTheBrokerDiedWithoutHavingGivenTheClientUp() {
        Delivery delivery = sharesWithOthers();
        broker.restart();
        broker.run();
        Outcome<Nothing> acknowledged = new Outcome<>();

        engine.acknowledge(3, false, List.of(rangeOf(delivery)), acknowledged);
        broker.run();

        assertThat(acknowledged.isDone()).isTrue();
    }

    private static LaneRange rangeOf(Delivery delivery) {
        return new LaneRange(delivery.lane(), delivery.sequence(), delivery.sequence());
    }
}
