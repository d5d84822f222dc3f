package io.corduroy.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.model.History.Kind;
import io.corduroy.model.History.Layout;
import io.corduroy.model.History.Redelivery;
import io.corduroy.model.History.Selector;
import io.corduroy.model.History.Source;
import io.corduroy.model.Model.Consumer;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Each rule of the model rejects the smallest history that breaks it. */
class ModelTest {
    private static final Source QUEUE = new Source(0, Kind.QUEUE, "q", List.of("q"), Selector.NONE);

    private long elections = 4;
    private Model model = modelWith(Redelivery.IMMEDIATE);

    private Model modelWith(Redelivery redelivery) {
        return new Model(
                new History(
                        0,
                        Layout.QUEUE,
                        false,
                        redelivery,
                        0,
                        List.of(),
                        List.of(),
                        List.of(QUEUE),
                        List.of(),
                        List.of(),
                        List.of()),
                1,
                Set.of(),
                () -> elections);
    }

    @Test
    void anOnlyConsumerGetsARolledBackMessageFirst() {
        Consumer only = open();
        send(0, 1);
        deliver(only, 0, 1);
        model.rollBack(only.session, 0);

        assertRejected("order", only, 1, 1);
    }

    @Test
    void aRedeliveryIsCountedAndAnAcknowledgedMessageIsGone() {
        Consumer only = open();
        send(0, 1);
        deliver(only, 0, 1);
        assertRejected("duplicate", only, 0, 2);
        model.rollBack(only.session, 0);

        assertRejected("count", only, 0, 1);
        assertRejected("count", only, 0, 3);
        deliver(only, 0, 2);
        model.acknowledge(only.session);
        assertRejected("unexpected", only, 0, 3);
        assertRejected("count", only, 1, 2);
    }

    @Test
    void anIndividualAcknowledgmentSettlesOnlyItsMessage() {
        Consumer only = open();
        send(0, 1);
        deliver(only, 0, 1);
        deliver(only, 1, 1);
        model.acknowledge(only, 1);
        model.rollBack(only.session, 0);

        assertRejected("unexpected", only, 1, 2);
        assertThat(model.due(null)).isPresent();
        deliver(only, 0, 2);
    }

    @Test
    void aMessageArrivesLateOnlyAfterACompetitorHasClosed() {
        Consumer first = open();
        Consumer second = open();
        send(0, 1);
        deliver(second, 1, 1);

        assertRejected("order", second, 0, 1);
        close(first);
        deliver(second, 0, 1);
    }

    @Test
    void aRecoveryMayRepeatALateArrivalWhetherOrNotTheCloseHadReturned() {
        for (boolean returned : List.of(true, false)) {
            model = modelWith(Redelivery.IMMEDIATE);
            Consumer first = open();
            Consumer second = open();
            send(0, 1);
            deliver(second, 1, 1);
            if (returned) {
                close(first);
                deliver(second, 0, 1);
            } else {
                model.closing(first.session, List.of(first), true);
                deliver(second, 0, 1);
                close(first);
            }

            model.rollBack(second.session, 0);

            deliver(second, 1, 2);
            deliver(second, 0, 2);
            assertThat(model.due(null)).isEmpty();
        }
    }

    @Test
    void aGroupStaysWithItsConsumerUntilItsEndIsAcknowledged() {
        Consumer first = open();
        Consumer second = open();
        send(0, 4, "g", false, 0);
        send(1, 4, "g", true, 0);
        send(2, 4, "g", false, 0);

        assertRejected("group order", first, 1, 1);
        deliver(first, 0, 1);
        model.acknowledge(first.session);
        assertRejected("group", second, 1, 1);
        deliver(first, 1, 1);
        assertRejected("group", second, 2, 1);
        model.acknowledge(first.session);
        deliver(second, 2, 1);
    }

    @Test
    void anEndedGroupBringsAlongOnlyWhatWasSentBeforeItsRedeliveryDelayEnded() {
        model = modelWith(Redelivery.BLOCKING);
        Consumer first = open();
        Consumer second = open();
        send(0, 4, "g", true, 0);
        deliver(first, 0, 1);
        model.rollBack(first.session, -History.REDELIVERY_DELAY_MS);
        send(1, 4, "g", false, 0);
        send(2);
        deliver(second, 2, 1);

        deliver(second, 0, 2);
        send(3, 4, "g", false, 0);
        send(4);
        deliver(second, 1, 1);
        deliver(second, 4, 1);

        assertRejected("order", second, 3, 1);
    }

    @Test
    void anEndedGroupBringsAlongWhatWasSentWhileItsEndWasBeingSettled() {
        for (boolean rollsBack : List.of(true, false)) {
            model = modelWith(Redelivery.IMMEDIATE);
            Consumer first = open();
            Consumer second = open();
            send(0, 4, "g", true, 0);
            deliver(first, 0, 1);
            if (rollsBack) {
                model.rollBack(first.session, 0);
            } else {
                model.acknowledge(first.session);
            }
            send(1, 4, "g", false, 0);
            send(2);
            deliver(second, 2, 1);
            if (rollsBack) {
                deliver(second, 0, 2);
            }
            deliver(second, 1, 1);

            send(3, 4, "g", false, 0);
            send(4);
            deliver(second, 4, 1);
            assertRejected("order", second, 3, 1);
        }
    }

    @Test
    void anEndedGroupThatStaysWithItsConsumerIsNotLateThere() {
        Consumer first = open();
        open();
        send(0, 4, "g", true, 0);
        deliver(first, 0, 1);
        model.acknowledge(first.session);
        send(1, 4, "g", false, 0);
        send(2);
        deliver(first, 2, 1);
        assertRejected("order", first, 1, 1);
    }

    @Test
    void aBacklogIsDeliveredByPriorityAndNotBeforeItsDelay() {
        send(0, 4, null, false, 0);
        send(1, 9, null, false, 0);
        send(2, 9, null, false, 20);
        Consumer only = open();

        assertRejected("priority", only, 0, 1);
        assertRejected("early", only, 2, 1);
    }

    @Test
    void aStoppedConsumerGetsNothingAndKeepsOnlyWhatItMayHavePrefetched() {
        Consumer stopped = open();
        Consumer running = open();
        send(0);
        model.stopped(stopped.session);

        assertRejected("stopped", stopped, 0, 1);
        assertThat(model.due(null)).isEmpty();
        send(1);
        assertThat(model.due(null)).get().asString().startsWith("#1(");
        close(running);
        assertThat(model.due(null)).isEmpty();
    }

    @Test
    void aRestartMovesAGroupOnlyUntilTheNewBrokerHasAssignedIt() {
        Consumer first = open();
        Consumer second = open();
        send(0, 4, "g", false, 0);
        deliver(first, 0, 1);
        model.acknowledge(first.session);
        restart();
        send(1, 4, "g", false, 0);
        send(2, 4, "g", false, 0);

        deliver(second, 1, 1);
        model.acknowledge(second.session);

        assertRejected("group", first, 2, 1);
    }

    @Test
    void aRestartReservesNoLaterMessageForAStoppedConsumer() {
        model.stopped(open().session);
        open();
        send(0);
        restart();

        assertThat(model.due(null)).isEmpty();
        send(1);
        assertThat(model.due(null)).get().asString().startsWith("#1(");
    }

    @Test
    void aRestartReservesNothingForALaterConsumer() {
        open();
        send(0);
        restart();

        model.open(model.connect("never started"), QUEUE, Selector.NONE);

        assertThat(model.due(null)).get().asString().startsWith("#0(");
    }

    @Test
    void eachElectionMovesAGroupOnlyUntilTheNewLeaderHasAssignedIt() {
        List<Consumer> consumers = List.of(open(), open());
        for (int id = 0; id < 3; id++) {
            elections++;
            send(id, 4, "g", false, 0);
            deliver(consumers.get(id % 2), id, 1);
            model.acknowledge(consumers.get(id % 2).session);
        }
        send(3, 4, "g", false, 0);

        assertRejected("group", consumers.get(1), 3, 1);
    }

    @Test
    void aClusterOwesANonPersistentMessageUntilAnElection() {
        open();
        model.send(new Sent(0, 0, List.of("q"), 4, false, 0, null, false, 0, 0), 0, false);
        assertThat(model.due(null)).isPresent();

        elections++;

        assertThat(model.due(null)).isEmpty();
    }

    @Test
    void aSubscriberThatWouldBeToldIsOwedItsBacklogUntilItIsDisconnected() {
        Model.Session session = model.connect("c");
        session.learnsOfGaps = true;
        model.start(session);
        Consumer subscriber =
                model.open(session, new Source(1, Kind.NON_DURABLE, "q", List.of("q"), Selector.NONE), Selector.NONE);
        send(0, 1);
        assertThatThrownBy(() -> model.disconnected(session)).hasMessageStartingWith("disconnected:");
        elections++;

        assertRejected("order", subscriber, 1, 1);
        assertThat(model.due(null)).isPresent();
        model.disconnected(session);
        close(subscriber);
        assertThat(model.due(null)).isEmpty();
    }

    @Test
    void aDisconnectionRepeatsOnlyWhatWasUnconfirmedAndLosesNothing() {
        Consumer first = open();
        first.session.learnsOfGaps = true;
        send(0, 1, 2);
        deliver(first, 0, 1);
        model.acknowledge(first.session);
        model.committed(first.session);
        deliver(first, 1, 1);
        model.acknowledge(first.session);
        deliver(first, 2, 1);
        elections++;
        model.disconnected(first.session);
        close(first);
        Consumer second = open();

        assertRejected("unexpected", second, 0, 2);
        assertRejected("count", second, 1, 1);
        assertThat(model.due(null)).get().asString().startsWith("#2");
        deliver(second, 1, 2);
        deliver(second, 2, 2);
    }

    private void restart() {
        model.fault(true);
        model.faultEnded();
    }

    private Consumer open() {
        Model.Session session = model.connect("c");
        model.start(session);
        return model.open(session, QUEUE, Selector.NONE);
    }

    private void close(Consumer consumer) {
        model.closing(consumer.session, List.of(consumer), true);
        model.closed(consumer.session, List.of(consumer));
    }

    private void send(int... ids) {
        for (int id : ids) {
            send(id, 4, null, false, 0);
        }
    }

    private void send(int id, int priority, @Nullable String group, boolean closesGroup, int delayMs) {
        model.send(new Sent(id, 0, List.of("q"), priority, true, 0, group, closesGroup, delayMs, 0), 0, false);
    }

    private void deliver(Consumer consumer, int id, int count) {
        model.deliver(consumer, id, count > 1, count, 0);
    }

    private void assertRejected(String rule, Consumer consumer, int id, int count) {
        assertThatThrownBy(() -> deliver(consumer, id, count)).hasMessageStartingWith(rule + ":");
    }
}
