package io.corduroy.server.admin;

import io.corduroy.broker.access.AccessPolicy;
import io.corduroy.broker.access.Subject;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.access.NodeAccess;
import io.corduroy.server.partition.PartitionRunner;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Finds the current access policy. A change is confirmed only when every partition has it, so any leader can supply it, but a
 * follower or a node that is starting cannot. Any thread.
 *
 * @param authenticates whether the node verifies user names
 */
public record PolicySource(
        NodeAccess node,
        List<PartitionRunner> partitions,
        Supplier<MetadataImage> image,
        InternalClients clients,
        boolean authenticates) {
    private static final int READ_REPEATS = 3;
    private static final int RETRY_MS = 50;
    private static final int START_TIMEOUT_MS = 15_000;

    Subject subjectOf(AdminAuthorizer.Caller caller) {
        return caller.source() == AdminAuthorizer.Source.JMX || caller.source() == AdminAuthorizer.Source.STARTUP
                ? new Subject(caller.user(), Set.of(), true)
                : node.subjectOf(caller.identity());
    }

    /** A cluster without users has no superuser either, and must stay repairable while all its partitions are offline. */
    boolean isOfflineWithoutUsers() {
        return !authenticates
                && clients.hasCaughtUp()
                && !node.policy().enforced()
                && partitionWithLeader().isEmpty();
    }

    void current(Completion<AccessPolicy> completion) {
        askLocal(0, completion.after(policy -> {
            node.onConfirmed(policy);
            completion.onDone(policy);
        }));
    }

    /** The policy for a request: the current one, or the last known one if the request needs no quorum and there is none. */
    void find(boolean needsNoQuorum, Completion<AccessPolicy> completion) {
        if (needsNoQuorum) {
            new IsolationWatch<>(clients, node::lastKnown, completion).run(this::current);
        } else {
            current(completion);
        }
    }

    private void askLocal(int index, Completion<AccessPolicy> completion) {
        if (index < partitions.size()) {
            partitions
                    .get(index)
                    .currentPolicy(policy ->
                            policy.ifPresentOrElse(completion::onDone, () -> askLocal(index + 1, completion)));
        } else {
            askCluster(0, completion);
        }
    }

    private void askCluster(int waitedMs, Completion<AccessPolicy> completion) {
        boolean caughtUp = clients.hasCaughtUp(); // before the level is read
        if (clients.isAvailable()) {
            askLeader(READ_REPEATS, completion);
        } else if (caughtUp) {
            completion.onDone(node.policy()); // the cluster has not formed, so it has stored no policy
        } else if (waitedMs < START_TIMEOUT_MS) {
            clients.schedule(RETRY_MS, () -> askCluster(waitedMs + RETRY_MS, completion), completion);
        } else {
            completion.onFailed(Failure.refused(
                    ErrorCode.RESOURCE_EXHAUSTED, "this node has not joined its cluster yet; try again later"));
        }
    }

    private void askLeader(int repeats, Completion<AccessPolicy> completion) {
        clients.readPolicy(
                partitionWithLeader().orElse(1),
                Completion.of(
                        rows -> {
                            node.offer(AccessPolicy.ofRow(rows.get(0)));
                            completion.onDone(node.policy());
                        },
                        failure -> {
                            if (failure.kind() == Failure.Kind.OUTCOME_UNKNOWN && repeats > 0) { // the leader was lost
                                askLeader(repeats - 1, completion);
                                return;
                            }
                            completion.onFailed(Failure.refused(
                                    ErrorCode.RESOURCE_EXHAUSTED,
                                    "no partition leader is available to authorize the request; only a user in login.superusers can change the cluster now: "
                                            + failure.text()));
                        }));
    }

    private Optional<Integer> partitionWithLeader() {
        return image.get().partitions().stream()
                .filter(partition -> partition.leaderNode() >= 0)
                .map(MetadataImage.PartitionInfo::partition)
                .findFirst();
    }
}
