package io.corduroy.simulation.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.BrokerConfig;
import io.corduroy.broker.state.transaction.TransactionName;
import io.corduroy.log.LogConfig;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer.Mode;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.simulation.history.Ledger;
import io.corduroy.simulation.history.Totals;
import io.corduroy.simulation.network.SimulatedNetwork;
import io.corduroy.simulation.world.World;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Partition 2 has a part of a transaction that partition 1 decides, and an exclusive consumer waits for it. */
class DispatchCheckerTest {
    private static final ClientInstanceId FIRST = new ClientInstanceId(0, 1);
    private static final ClientInstanceId NEXT = new ClientInstanceId(0, 2);
    private static final long OF_BRANCH = 4;
    private static final long OWN = 5;

    private final World world = new World(1, false);
    private final DispatchChecker watch = watch();

    private DispatchChecker watch() {
        Ledger ledger = new Ledger(world, new Totals());
        NodeSettings settings = new NodeSettings(
                2, BrokerConfig.builder().build(), LogConfig.durable(), LogConfig.transientLog(), 5, 50);
        SimulatedNode node =
                new SimulatedNode(world, new SimulatedNetwork(world, 20, true), settings, ledger, Mutant.NONE);
        return new DispatchChecker(world, node, 2, new DispatchChecker.Acknowledged(), ledger);
    }

    private void open(ClientInstanceId client, Mode mode) {
        watch.onCommand(
                client,
                new ClientFrame.OpenConsumer(
                        2, 1, 1, 1, 1, SubscriptionSpec.OF_QUEUE, "", 10, mode, List.of(), Map.of()));
        done(client, 1);
    }

    private void deliver(ClientInstanceId client, long sequence) {
        watch.onSend(
                client,
                new ServerFrame.Deliver(
                        2,
                        1,
                        4,
                        sequence,
                        1,
                        1,
                        sequence,
                        0,
                        0,
                        0,
                        0,
                        0,
                        Origin.HERE,
                        MessageEncoder.encode(new MessageFields()),
                        ServerFrame.Deliver.SAME_LANE,
                        false,
                        false));
    }

    private void done(ClientInstanceId client, long request) {
        watch.onSend(client, new ServerFrame.Done(2, request));
    }

    /** The first consumer acknowledges message 0 in a transaction. */
    private void acknowledge(long transaction) {
        open(FIRST, Mode.SHARED);
        deliver(FIRST, 0);
        watch.onCommand(
                FIRST, new ClientFrame.Acknowledge(2, 2, 1, 1, transaction, List.of(new LaneRange(4, 0, 0)), false));
        done(FIRST, 2);
    }

    private void prepare(long transaction) {
        watch.onCommand(FIRST, new ClientFrame.Prepare(2, 3, 1, transaction, 0, 1, 1, List.of(1, 2)));
    }

    private void tellOutcome(long transaction) {
        watch.onOutcome(new TransactionName(FIRST, 1, transaction));
    }

    private void redeliverAfterALostLink(boolean resumable) {
        watch.onConnected(FIRST, resumable);
        open(FIRST, Mode.SHARED);
        deliver(FIRST, 0);
        watch.onDisconnected(FIRST, false);
        open(NEXT, Mode.SHARED);
        deliver(NEXT, 0);
    }

    @Test
    void findsARedeliveryWithinTheGracePeriod() {
        redeliverAfterALostLink(true);

        assertThat(world.violations()).anyMatch(rule -> rule.startsWith("in flight twice"));
    }

    @Test
    void aClientThatCannotResumeHasNoGracePeriod() {
        redeliverAfterALostLink(false);

        assertThat(world.violations()).isEmpty();
    }

    @Test
    void findsAnExclusiveConsumerThatIsServedWhileAPartIsInDoubt() {
        acknowledge(OF_BRANCH);
        prepare(OF_BRANCH);
        done(FIRST, 3);

        open(NEXT, Mode.EXCLUSIVE);
        deliver(NEXT, 1);

        assertThat(world.violations()).anyMatch(rule -> rule.endsWith("which is in doubt"));
    }

    @Test
    void isContentWhenTheOutcomeIsToldBeforeThePreparationGetsAResponse() {
        acknowledge(OF_BRANCH);
        prepare(OF_BRANCH);
        tellOutcome(OF_BRANCH);
        done(FIRST, 3);

        open(NEXT, Mode.EXCLUSIVE);
        deliver(NEXT, 1);
        deliver(NEXT, 0);

        assertThat(world.violations()).isEmpty();
    }

    @Test
    void isContentWhenThatIsATransactionWhichItsClientHasGivenUp() {
        acknowledge(OWN);
        prepare(OWN);
        watch.onCommand(FIRST, new ClientFrame.Rollback(2, 4, 1, OWN));
        tellOutcome(OWN);
        done(FIRST, 3);
        done(FIRST, 4);

        open(NEXT, Mode.EXCLUSIVE);
        deliver(NEXT, 1);
        deliver(NEXT, 0);

        assertThat(world.violations()).isEmpty();
    }

    @Test
    void takesAPartForInDoubtThatIsPreparedAfterTheOutcomeWasTold() {
        acknowledge(OF_BRANCH);
        tellOutcome(OF_BRANCH);
        prepare(OF_BRANCH);
        done(FIRST, 3);

        open(NEXT, Mode.EXCLUSIVE);
        deliver(NEXT, 1);

        assertThat(world.violations()).anyMatch(rule -> rule.endsWith("which is in doubt"));
    }
}
