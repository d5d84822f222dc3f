package io.corduroy.simulation.node;

import io.corduroy.broker.PartitionEngine;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.client.ClientState;
import io.corduroy.broker.state.client.ProducerSequences;
import io.corduroy.log.Admission;
import io.corduroy.log.PartitionLog;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.simulation.history.RetentionCheck;
import io.corduroy.simulation.history.Totals;
import io.corduroy.simulation.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The checks of a partition at the end of a run, when all messages are consumed. */
public final class PartitionFinalCheck {

    private final World world;
    private final Totals totals;
    private final int number;
    private final PartitionEngine engine;
    private final PartitionState state;
    private final PartitionLog log;
    private final Predicate<ClientInstanceId> isHere;

    /** @param isHere whether a client has a link to the partition */
    public PartitionFinalCheck(
            World world,
            Totals totals,
            int number,
            PartitionEngine engine,
            PartitionLog log,
            Predicate<ClientInstanceId> isHere) {
        this.world = world;
        this.totals = totals;
        this.number = number;
        this.engine = engine;
        this.state = engine.state();
        this.log = log;
        this.isHere = isHere;
    }

    public PartitionState state() {
        return state;
    }

    public PartitionLog log() {
        return log;
    }

    /** Checks that the partition accepts messages again and keeps no unneeded data. */
    public void requireInOrder() {
        if (engine.isFailed() || log.admission() != Admission.OPEN) {
            world.violated("partition " + number + " takes no messages: failed " + engine.isFailed() + ", admission "
                    + log.admission());
        }
        requireNoBodiesKept();
        requireOwnersOfTemporaryQueues();
    }

    /** Checks that the temporary queues of expired clients are deleted. */
    private void requireOwnersOfTemporaryQueues() {
        state.destinations().forEach(destination -> {
            if (destination.name().kind().isTemporary()) {
                totals.count("temporary queues in the end");
                ClientState owner = state.clients().get(destination.owner());
                if (owner == null || !isHere.test(owner.instance())) {
                    world.violated(destination.name() + " is there, and its owner is not");
                }
            }
        });
    }

    /** Checks that no large body remains without a message, except those that a connected producer is still sending. */
    private void requireNoBodiesKept() {
        long[] waiting = new long[1];
        state.subscriptions().forEach(subscription -> waiting[0] += subscription.depth());
        state.retention().destinations().forEach(destination -> waiting[0] += destination.retainedCount());
        for (boolean transientLog : new boolean[] {false, true}) {
            state.largeMessages(transientLog).forEach(body -> {
                ProducerSequences producer = state.producer(body.producer());
                boolean mayGoOn = body.isOpen()
                        && producer != null
                        && isHere.test(producer.client().instance());
                if (!mayGoOn && (body.isOpen() || waiting[0] == 0)) {
                    world.violated("partition " + number + " keeps " + body.chunks()
                            + " pieces of a body that nobody needs: send " + body.sequence() + " of producer "
                            + body.producer());
                }
            });
        }
    }

    /** Checks that no transaction, XA branch or operation is left undecided or unfinished. */
    public void requireNothingInDoubt() {
        state.transactions().forEach(transaction -> {
            if (transaction.prepared() != null) {
                world.violated("prepared on partition " + number + ", and nobody decides: " + transaction.name());
            }
        });
        state.preparations()
                .branches()
                .forEachHeuristic(outcome ->
                        world.violated("decided by hand on partition " + number + ", and not forgotten: " + outcome));
        state.preparations()
                .decisions()
                .forEach(decision ->
                        world.violated("committed by partition " + number + ", and not confirmed by all: " + decision));
        state.operations()
                .decided()
                .forEach(each -> world.violated("decided by partition " + number + ", and not finished: " + each));
        state.operations()
                .prepared()
                .forEach(each -> world.violated("prepared on partition " + number + ", and not released: " + each));
    }

    /** The retained messages of each retaining destination on the given partitions. */
    public static List<RetentionCheck.Retained> retainedOn(List<PartitionFinalCheck> partitions) {
        return partitions.stream()
                .flatMap(partition -> partition.retained().stream())
                .toList();
    }

    private List<RetentionCheck.Retained> retained() {
        List<RetentionCheck.Retained> retained = new ArrayList<>();
        RetainedMessages messages = new RetainedMessages(log);
        state.retention().destinations().forEach(each -> retained.add(messages.of(each)));
        return retained;
    }
}
