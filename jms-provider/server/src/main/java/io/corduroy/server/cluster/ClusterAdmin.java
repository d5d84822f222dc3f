package io.corduroy.server.cluster;

import io.corduroy.metadata.ClusterImage;
import io.corduroy.metadata.ClusterImage.Node;
import io.corduroy.metadata.ClusterImage.Partition;
import io.corduroy.metadata.MetadataRecord;
import io.corduroy.metadata.MetadataRecord.Draining;
import io.corduroy.metadata.MetadataRecord.Leaving;
import io.corduroy.metadata.MetadataRecord.Placed;
import io.corduroy.metadata.MetadataRecord.Rebalancing;
import io.corduroy.metadata.MetadataRecord.Upgraded;
import io.corduroy.metadata.PartitionCounts;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.replication.Release;
import io.corduroy.server.link.LinkContext.ClusterAcceptor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Executes cluster administration commands. Queries read this node's metadata image; changes are proposed to the
 * controller. Thread-safe.
 */
final class ClusterAdmin implements ClusterAcceptor {
    /** How long a command waits for its change to be committed. */
    static final int DECISION_TIMEOUT_S = 5;

    private final Supplier<ClusterImage> image;
    private final Supplier<ClusterHealth> health;
    private final Consumer<MetadataRecord> propose;
    private final Executor timeoutScheduler;
    private final Queue<Waiting> waiting = new ConcurrentLinkedQueue<>();

    private record Waiting(Predicate<ClusterImage> isDone, CompletableFuture<List<Map<String, String>>> response) {}

    /**
     * @param timeout runs a task after {@link #DECISION_TIMEOUT_S}
     */
    ClusterAdmin(
            Supplier<ClusterImage> image,
            Supplier<ClusterHealth> health,
            Consumer<MetadataRecord> propose,
            Executor timeout) {
        this.image = image;
        this.health = health;
        this.propose = propose;
        this.timeoutScheduler = timeout;
    }

    @Override
    public int level() {
        return image.get().releases().level();
    }

    @Override
    public CompletableFuture<List<Map<String, String>>> administer(AdminRequest request)
            throws InvalidArgumentException {
        return administer(request, image.get());
    }

    CompletableFuture<List<Map<String, String>>> administer(AdminRequest request, ClusterImage known)
            throws InvalidArgumentException {
        return switch (request.verb()) {
            case CLUSTER_STATUS -> CompletableFuture.completedFuture(ClusterTables.nodes(known, health.get()));
            case CLUSTER_PARTITIONS -> CompletableFuture.completedFuture(ClusterTables.partitions(known, health.get()));
            case CLUSTER_MOVES -> CompletableFuture.completedFuture(ClusterTables.moves(known));
            case CLUSTER_DRAIN -> drain(node(request, known), !request.flag(AdminArgument.UNDO), known);
            case CLUSTER_MOVE -> move(request, known);
            case CLUSTER_REBALANCE -> rebalance();
            case CLUSTER_JOIN -> join(request, known);
            case CLUSTER_LEAVE -> leave(request, known);
            case CLUSTER_UPGRADE -> upgrade(known);
            case CLUSTER_SETTINGS ->
                CompletableFuture.completedFuture(GrowthRequests.settings(
                        GrowthRequests.counts(known),
                        known.replicationFactor(),
                        known.zones().leaderZone()));
            case CLUSTER_GROW -> grow(GrowthRequests.grown(request, known));
            case CLUSTER_REPLICATION_FACTOR -> setReplicationFactor(GrowthRequests.factor(request, known));
            case CLUSTER_LEADER_ZONE -> setLeaderZone(ZoneRequests.leaderZone(request, known));
            default ->
                throw new InvalidArgumentException(
                        "not a cluster command: " + request.verb().key());
        };
    }

    private static Node node(AdminRequest request, ClusterImage known) throws InvalidArgumentException {
        return node(Integer.parseInt(request.required(AdminArgument.NODE)), known);
    }

    private static Node node(int number, ClusterImage known) throws InvalidArgumentException {
        Node node = known.nodes().get(number);
        if (node == null) {
            throw new InvalidArgumentException(
                    (known.left().containsKey(number) ? "node " + number + " has left" : "there is no node " + number)
                            + "; there are " + known.nodes().keySet());
        }
        return node;
    }

    /** Whether a node can take over leadership or replicas. */
    private static boolean isAvailable(ClusterImage known, int number) {
        return is(known, number, node -> node.present() && !node.draining() && !node.leaving());
    }

    // Commands

    private CompletableFuture<List<Map<String, String>>> drain(Node node, boolean draining, ClusterImage known)
            throws InvalidArgumentException {
        for (Partition partition : known.partitions().values()) {
            boolean isLast = partition.candidates().contains(node.number())
                    && partition.candidates().stream()
                            .noneMatch(other -> other != node.number() && isAvailable(known, other));
            if (draining && isLast) {
                throw new InvalidArgumentException(
                        "no other node can lead partition " + partition.number() + ": of nodes "
                                + partition.candidates()
                                + ", which hold its replicas, the others are offline, drained or leaving. Restore one"
                                + " first (\"corduroy cluster drain NODE --undo\"), or stop node " + node.number()
                                + " without draining: clients wait until it is back");
            }
        }
        return proposeAndAwait(
                new Draining(node.number(), draining),
                newer -> is(newer, node.number(), each -> each.draining() == draining));
    }

    private static boolean is(ClusterImage image, int number, Predicate<Node> so) {
        Node node = image.nodes().get(number);
        return node != null && so.test(node);
    }

    private CompletableFuture<List<Map<String, String>>> move(AdminRequest request, ClusterImage known)
            throws InvalidArgumentException {
        int number = Integer.parseInt(request.required(AdminArgument.PARTITION));
        Partition partition = known.partitions().get(number);
        Optional<String> to = request.text(AdminArgument.NODES);
        if (partition == null || to.isEmpty()) {
            throw new InvalidArgumentException(
                    to.isEmpty()
                            ? "specify the nodes for the replicas, such as --to 4,2,3"
                            : "there is no partition " + number + "; there are "
                                    + known.partitions().keySet());
        }
        List<Integer> nodes =
                Arrays.stream(to.get().split(",", -1)).map(Integer::valueOf).toList();
        for (int each : nodes) {
            Node node = node(each, known);
            if (node.leaving() || (!node.present() && !partition.copies().include(each))) {
                throw new InvalidArgumentException("node " + each + " is offline or leaving");
            }
        }
        if (new HashSet<>(nodes).size() < nodes.size()) {
            throw new InvalidArgumentException("a node is named twice in " + to.get());
        }
        if (nodes.size() < partition.replicas().size() && !request.flag(AdminArgument.FEWER)) {
            throw new InvalidArgumentException("partition " + number + " would have " + nodes.size()
                    + " replicas instead of " + partition.replicas().size() + ": list more nodes, or use --force");
        }
        ZoneRequests.checkMove(request, known, partition, nodes);
        return proposeAndAwait(new Placed(number, nodes), newer -> {
            Partition placed = newer.partitions().get(number);
            return placed != null && placed.replicas().equals(nodes);
        });
    }

    private CompletableFuture<List<Map<String, String>>> grow(PartitionCounts wanted) {
        return proposeAndAwait(
                new MetadataRecord.Grown(wanted),
                newer -> newer.counts().map(PartitionCounts::created).orElse(0) >= wanted.created());
    }

    private CompletableFuture<List<Map<String, String>>> setReplicationFactor(int factor) {
        return proposeAndAwait(
                new MetadataRecord.ReplicationFactor(factor),
                newer -> newer.settings().replicationFactor().orElse(0) == factor
                        && (newer.rebalancing()
                                || newer.awaitingReplicationFactor().isEmpty()));
    }

    private CompletableFuture<List<Map<String, String>>> setLeaderZone(String zone) {
        return proposeAndAwait(
                new MetadataRecord.LeaderZone(zone),
                newer -> newer.zones().leaderZone().equals(zone) && (newer.rebalancing() || newer.isBalanced()));
    }

    private CompletableFuture<List<Map<String, String>>> rebalance() {
        return proposeAndAwait(new Rebalancing(true), newer -> newer.rebalancing() || newer.isBalanced());
    }

    private CompletableFuture<List<Map<String, String>>> join(AdminRequest request, ClusterImage known)
            throws InvalidArgumentException {
        int number = Integer.parseInt(request.required(AdminArgument.NODE));
        if (!known.isPresent(number)) {
            throw new InvalidArgumentException("node " + number + " has not connected: start it with node.id=" + number
                    + " and cluster.nodes that name it and some of these: " + ClusterTables.addresses(known)
                    + ". If it is running, its log says which node rejects it");
        }
        return rebalance();
    }

    private CompletableFuture<List<Map<String, String>>> leave(AdminRequest request, ClusterImage known)
            throws InvalidArgumentException {
        int number = node(request, known).number();
        if (request.flag(AdminArgument.UNDO)) {
            return proposeAndAwait(new Leaving(number, false), newer -> is(newer, number, node -> !node.leaving()));
        }
        List<Placed> fewer = new ArrayList<>();
        for (Partition partition : known.partitions().values()) {
            requireMajority(partition, known);
            List<Integer> replicas = partition.replicas();
            long holders = known.nodes().values().stream()
                    .filter(node -> node.number() != number && !node.leaving())
                    .filter(node -> replicas.contains(node.number()) || (node.present() && !node.draining()))
                    .count();
            if (holders == 0) {
                throw new InvalidArgumentException("node " + number + " has the only replica of partition "
                        + partition.number() + ", and no other node is available to take it: start one first");
            }
            if (holders < replicas.size() && !request.flag(AdminArgument.FEWER)) {
                throw new InvalidArgumentException("partition " + partition.number() + " would have " + holders
                        + " replicas instead of " + replicas.size()
                        + ", because no other node is available: start another one first, or use --force");
            }
            if (holders < replicas.size() && partition.copies().position() > 0) {
                fewer.add(withFewerReplicas(
                        partition, (int) holders, node -> node == number || is(known, node, Node::leaving)));
            }
        }
        ZoneRequests.checkLeave(request, known, number);
        fewer.forEach(propose);
        return proposeAndAwait(
                new Leaving(number, true),
                newer -> newer.left().containsKey(number) || is(newer, number, Node::leaving));
    }

    /** Shrinks an assignment explicitly, because the controller never removes a replica without a replacement. */
    private static Placed withFewerReplicas(Partition partition, int count, IntPredicate isLeaving) {
        List<Integer> nodes = new ArrayList<>(partition.replicas());
        for (int node : partition.replicas()) {
            if (nodes.size() > count && isLeaving.test(node)) {
                nodes.remove((Integer) node);
            }
        }
        return new Placed(partition.number(), nodes);
    }

    private CompletableFuture<List<Map<String, String>>> upgrade(ClusterImage known) throws InvalidArgumentException {
        int newest = known.releases().byNode().values().stream()
                .mapToInt(release -> release.levels().newest())
                .max()
                .orElse(0);
        for (Node node : known.nodes().values()) {
            Release release = known.releases().byNode().get(node.number());
            if (!node.present() || release == null) {
                throw new InvalidArgumentException("node " + node.number()
                        + " is offline and may return with an older release: start it first, or remove it with"
                        + " \"corduroy cluster leave\"");
            }
            if (release.levels().newest() < newest) {
                throw new InvalidArgumentException("node " + node.number() + " runs " + release.product()
                        + ", which reads level " + release.levels() + " and not " + newest + ": upgrade it first");
            }
        }
        return proposeAndAwait(new Upgraded(newest), newer -> newer.releases().level() >= newest)
                .thenApply(done -> List.of(Map.of(AdminColumn.LEVEL.key(), Integer.toString(newest))));
    }

    /** A reassignment needs a majority of the current voters. */
    private static void requireMajority(Partition partition, ClusterImage known) throws InvalidArgumentException {
        List<Integer> voters = partition.copies().voters();
        List<Integer> away =
                voters.stream().filter(node -> !known.isPresent(node)).toList();
        if (!voters.isEmpty() && 2 * away.size() >= voters.size()) {
            throw new InvalidArgumentException("partition " + partition.number() + " has replicas on nodes " + voters
                    + ", and of these " + away
                    + " are offline, so there is no quorum to move it: start them. If their disks are"
                    + " permanently lost, see \"corduroy cluster recover --help\"");
        }
    }

    // Waiting for the commit

    private CompletableFuture<List<Map<String, String>>> proposeAndAwait(
            MetadataRecord wanted, Predicate<ClusterImage> isSo) {
        Waiting one = new Waiting(isSo, new CompletableFuture<>());
        waiting.add(one);
        propose.accept(wanted);
        onImage(image.get()); // the condition may already hold
        timeoutScheduler.execute(() -> {
            waiting.remove(one);
            one.response()
                    .completeExceptionally(
                            new TimeoutException("the change was not committed within " + DECISION_TIMEOUT_S
                                    + " s; check with \"corduroy cluster status\" that a majority of the nodes is running."
                                    + " If they are permanently lost, see \"corduroy cluster recover --help\""));
        });
        return one.response();
    }

    /** Completes the commands whose change is in the image. */
    void onImage(ClusterImage newer) {
        waiting.removeIf(each -> each.isDone().test(newer) && each.response().complete(List.of()));
    }
}
