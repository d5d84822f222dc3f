package io.corduroy.broker.split;

import io.corduroy.broker.state.OriginResolver;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.kafka.JoinedProducer;
import io.corduroy.protocol.destination.SubscriptionAddress;
import io.corduroy.protocol.value.BranchId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Finds the unfinished work that ties destinations to one log. */
final class SplitObstacles {
    private static final String LET_FINISH = "; start the server and let it finish";

    private SplitObstacles() {}

    /** One sentence for each, with its remedy. The restore has already rolled back what was not prepared. */
    static List<String> in(PartitionState state) {
        Set<String> found = new LinkedHashSet<>();
        if (state.logId() == 0) {
            found.add("the log is empty; start a new server with node.partitions instead");
        }
        if (state.mirrors().isFenced()) {
            found.add("the site is fenced; split the site that has taken over");
        }
        state.transactions().forEach(each -> {
            BranchId branch = Objects.requireNonNull(each.prepared()).branch();
            found.add((branch == null ? "transaction " + each.id() : "XA branch " + branch)
                    + " is prepared; let its transaction manager decide it, or see \"corduroy transaction --help\"");
        });
        state.preparations()
                .branches()
                .forEachHeuristic(
                        each -> found.add(
                                "XA branch " + each.branch()
                                        + " has a heuristic outcome; let its transaction manager recover, or see \"corduroy transaction --help\""));
        state.transactionalIds()
                .unfinished()
                .forEach(each ->
                        found.add("the Kafka transaction of \"" + each.transactionalId() + "\" is open" + LET_FINISH));
        for (JoinedProducer each : state.joinedProducers().open()) {
            if (state.transactionalIds().unfinished(each.producerId()) == null) {
                found.add("the Kafka transaction of producer " + each.producerId() + " is open" + LET_FINISH);
            }
        }
        if (state.joinedProducers().hasUnsettled()) {
            found.add("the outcome of a Kafka transaction is being applied" + LET_FINISH);
        }
        state.operations().decided().forEach(each -> found.add("operation " + each.id() + " is running" + LET_FINISH));
        state.operations()
                .prepared()
                .forEach(each -> found.add(each.queuePartition() + " is being changed" + LET_FINISH));
        state.replays()
                .running()
                .forEach(each -> found.add(
                        each.subscription().destination().name() + " is being rewound or forked" + LET_FINISH));
        state.destinations().forEach(each -> {
            Subscription recipient = each.recipient();
            if (recipient != null && (each.settings().paused() || each.delayedCount() > 0)) {
                found.add(SubscriptionAddress.of(recipient.destination().name(), recipient.spec())
                        + " is paused or has delayed messages of its own; resume it, and deliver or move them");
            } else if (each.name().isOutbox() && each.waitingCount() > 0) {
                found.add("messages are being forwarded to " + OriginResolver.targetOfOutbox(each) + LET_FINISH);
            } else if (state.replays().awaitsDelayed(each)) {
                found.add(each.name() + " is a fork that awaits delayed messages of its source; let the server"
                        + " run until they are due, or delete the fork");
            }
        });
        return List.copyOf(found);
    }
}
