package io.corduroy.metadata;

import io.corduroy.metadata.MetadataRecord.Draining;
import io.corduroy.metadata.MetadataRecord.Founded;
import io.corduroy.metadata.MetadataRecord.Held;
import io.corduroy.metadata.MetadataRecord.Leads;
import io.corduroy.metadata.MetadataRecord.Leaving;
import io.corduroy.metadata.MetadataRecord.NodeCame;
import io.corduroy.metadata.MetadataRecord.NodeLeft;
import io.corduroy.metadata.MetadataRecord.NodeWent;
import io.corduroy.metadata.MetadataRecord.Nominated;
import io.corduroy.metadata.MetadataRecord.Nomination;
import io.corduroy.metadata.MetadataRecord.Placed;
import io.corduroy.metadata.MetadataRecord.Rebalancing;
import io.corduroy.metadata.MetadataRecord.Recovered;
import io.corduroy.metadata.MetadataRecord.Runs;
import io.corduroy.metadata.MetadataRecord.Upgraded;
import io.corduroy.replication.Release;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The cluster's metadata as of a position in partition 0's log. Nodes at the same position have equal images.
 * Immutable.
 *
 * @param position end of the applied records; a higher one means a newer image
 * @param id distinguishes clusters of the same name; 0 until the cluster has formed
 * @param nodes the members that have joined at least once, by ID
 * @param left the decommissioned nodes, each with its last incarnation
 * @param partitions all but partition 0, by number
 * @param rebalancing whether replicas and leaders are being rebalanced
 * @param releases the nodes' releases and the cluster level
 * @param settings added partitions, the replication factor and listener addresses
 * @param zones the nodes' zones and the leader zone
 */
public record ClusterImage(
        long position,
        long id,
        NavigableMap<Integer, Node> nodes,
        NavigableMap<Integer, Long> left,
        NavigableMap<Integer, Partition> partitions,
        boolean rebalancing,
        NodeReleases releases,
        ClusterSettings settings,
        Zones zones) {
    /** The node ID that means no node. */
    public static final int NOBODY = -1;

    /** The image of an empty log. */
    public static final ClusterImage EMPTY = new ClusterImage(
            0,
            0,
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeMap<>(),
            false,
            NodeReleases.UNKNOWN,
            ClusterSettings.NONE,
            Zones.NONE);

    /**
     * A member of the cluster.
     *
     * @param incarnation identifies its latest process
     * @param clientAddress {@code host:port} for clients; empty if it has none
     * @param peerAddress {@code host:port} for other nodes; empty if only their configuration has it
     * @param present whether it is believed to be online
     * @param draining whether it must lead no partition
     * @param leaving whether it is being decommissioned
     */
    public record Node(
            int number,
            long incarnation,
            String clientAddress,
            String peerAddress,
            boolean present,
            boolean draining,
            boolean leaving) {}

    /**
     * The metadata of a log partition.
     *
     * @param founders the initial voters; the first leader needs all their votes, so the log is never initialized twice
     * @param replicas the assigned nodes, preferred leader first
     * @param copies the actual replicas
     * @param nominatedEpoch epoch of the latest nomination, whose node is {@code nominee}
     * @param epoch epoch of the latest known leader
     * @param leader the serving node; {@link #NOBODY} if it is offline and no successor is known
     * @param logId random identity of the log; 0 before the first leader
     */
    public record Partition(
            int number,
            List<Integer> founders,
            List<Integer> replicas,
            ActualReplicas copies,
            long nominatedEpoch,
            int nominee,
            long epoch,
            int leader,
            long logId) {
        public Partition {
            founders = List.copyOf(founders);
            replicas = List.copyOf(replicas);
        }

        /** Whether the actual replicas differ from the assigned ones. */
        public boolean isMoving() {
            return copies.position() > 0 && !copies.areOn(replicas);
        }

        /** The nodes that could lead, preferred leader first. */
        public List<Integer> candidates() {
            if (copies.position() == 0 && logId != 0) {
                return replicas;
            }
            List<Integer> voters = copies.position() == 0 ? founders : copies.voters();
            Set<Integer> candidates = new LinkedHashSet<>(replicas);
            candidates.addAll(voters);
            candidates.retainAll(voters);
            return List.copyOf(candidates);
        }

        /** Whether a node has or is assigned a replica, or is an initial voter that the first election still needs. */
        public boolean isNeededOn(int node) {
            return replicas.contains(node) || copies.include(node) || (logId == 0 && founders.contains(node));
        }

        private static Partition founded(Placed placed) {
            return new Partition(
                    placed.partition(),
                    placed.replicas(),
                    placed.replicas(),
                    ActualReplicas.UNKNOWN,
                    0,
                    NOBODY,
                    0,
                    NOBODY,
                    0);
        }

        private Partition placedOn(List<Integer> nodes) {
            return new Partition(number, founders, nodes, copies, nominatedEpoch, nominee, epoch, leader, logId);
        }

        private Partition heldBy(ActualReplicas newer) {
            return newer.position() < copies.position()
                    ? this
                    : new Partition(number, founders, replicas, newer, nominatedEpoch, nominee, epoch, leader, logId);
        }

        private Partition withNominee(long newEpoch, int node) {
            return newEpoch <= nominatedEpoch
                    ? this
                    : new Partition(number, founders, replicas, copies, newEpoch, node, epoch, leader, logId);
        }

        private Partition ledBy(Leads leads) {
            return leads.epoch() < epoch
                    ? this
                    : new Partition(
                            number,
                            founders,
                            replicas,
                            copies,
                            nominatedEpoch,
                            nominee,
                            leads.epoch(),
                            leads.node(),
                            leads.logId());
        }

        private Partition without(int node) {
            return leader != node
                    ? this
                    : new Partition(number, founders, replicas, copies, nominatedEpoch, nominee, epoch, NOBODY, logId);
        }
    }

    public ClusterImage {
        nodes = Collections.unmodifiableNavigableMap(new TreeMap<>(nodes));
        left = Collections.unmodifiableNavigableMap(new TreeMap<>(left));
        partitions = Collections.unmodifiableNavigableMap(new TreeMap<>(partitions));
    }

    /** This image with more records applied. */
    ClusterImage with(List<MetadataRecord> records, long newPosition) {
        if (records.isEmpty() && newPosition == position) {
            return this; // hot path: called for every node report
        }
        Builder applier = new Builder(this);
        records.forEach(applier::add);
        return new ClusterImage(
                newPosition,
                applier.id,
                applier.nodes,
                applier.left,
                applier.partitions,
                applier.rebalancing,
                applier.releases,
                applier.settings,
                applier.zones);
    }

    /** A mutable image to which records are applied. */
    private static final class Builder {
        private long id;
        private final TreeMap<Integer, Node> nodes;
        private final TreeMap<Integer, Long> left;
        private final TreeMap<Integer, Partition> partitions;
        private boolean rebalancing;
        private NodeReleases releases;
        private ClusterSettings settings;
        private Zones zones;

        Builder(ClusterImage from) {
            id = from.id;
            nodes = new TreeMap<>(from.nodes);
            left = new TreeMap<>(from.left);
            partitions = new TreeMap<>(from.partitions);
            rebalancing = from.rebalancing;
            releases = from.releases;
            settings = from.settings;
            zones = from.zones;
        }

        void add(MetadataRecord record) {
            settings = settings.with(record);
            zones = zones.with(record);
            if (record instanceof Founded founded) {
                id = id == 0 ? founded.id() : id;
            } else if (record instanceof NodeCame came) {
                come(came);
            } else if (record instanceof NodeWent went) {
                nodes.computeIfPresent(went.node(), (number, node) -> with(node, false, node.draining, node.leaving));
                partitions.replaceAll((number, partition) -> partition.without(went.node()));
            } else if (record instanceof Draining drained) {
                nodes.computeIfPresent(
                        drained.node(), (number, node) -> with(node, node.present, drained.draining(), node.leaving));
            } else if (record instanceof Leaving leaver) {
                nodes.computeIfPresent(
                        leaver.node(), (number, node) -> with(node, node.present, node.draining, leaver.leaving()));
            } else if (record instanceof NodeLeft gone) {
                Node node = nodes.remove(gone.node());
                left.put(gone.node(), node == null ? 0 : node.incarnation);
                releases = releases.without(gone.node());
            } else if (record instanceof Rebalancing wanted) {
                rebalancing = wanted.rebalancing();
            } else if (record instanceof Runs runs) {
                releases = releases.with(runs.node(), runs.release());
            } else if (record instanceof Upgraded upgraded) {
                releases = releases.at(upgraded.level());
            } else if (record instanceof Recovered recovered) {
                id = recovered.id();
                List.copyOf(nodes.keySet()).forEach(node -> add(new NodeLeft(node)));
                partitions.clear();
                rebalancing = false;
            } else {
                addOfPartition(record);
            }
        }

        private static Node with(Node node, boolean present, boolean draining, boolean leaving) {
            return new Node(
                    node.number, node.incarnation, node.clientAddress, node.peerAddress, present, draining, leaving);
        }

        private void come(NodeCame came) {
            Node before = nodes.get(came.node());
            boolean draining = before != null && before.draining;
            boolean leaving = before != null && before.leaving;
            nodes.put(
                    came.node(),
                    new Node(
                            came.node(),
                            came.incarnation(),
                            came.clientAddress(),
                            came.peerAddress(),
                            true,
                            draining,
                            leaving));
            left.remove(came.node());
            if (before != null && before.incarnation != came.incarnation()) {
                partitions.replaceAll((number, partition) -> partition.without(came.node()));
            }
        }

        private void addOfPartition(MetadataRecord record) {
            if (record instanceof Placed placed) {
                partitions.merge(
                        placed.partition(),
                        Partition.founded(placed),
                        (known, founded) -> known.placedOn(placed.replicas()));
            } else if (record instanceof Held held) {
                partitions.computeIfPresent(held.partition(), (number, partition) -> partition.heldBy(held.copies()));
            } else if (record instanceof Nominated nominated) {
                for (Nomination one : nominated.nominations()) {
                    partitions.computeIfPresent(
                            one.partition(), (number, partition) -> partition.withNominee(one.epoch(), one.node()));
                }
            } else if (record instanceof Leads leads) {
                partitions.computeIfPresent(leads.partition(), (number, partition) -> partition.ledBy(leads));
            }
        }
    }

    /** This image with leaders that its log does not record yet. */
    public ClusterImage withLeaders(Collection<Leads> leaders) {
        return with(List.copyOf(leaders), position);
    }

    /**
     * This image as a node sees the cluster itself, while no controller records who is online and who leads.
     *
     * @param serving the leader of a partition, if it has one
     */
    public ClusterImage asObserved(IntPredicate isOnline, Function<Partition, Optional<Leads>> serving) {
        TreeMap<Integer, Node> seen = new TreeMap<>(nodes);
        seen.replaceAll((number, node) -> Builder.with(node, isOnline.test(number), node.draining, node.leaving));
        TreeMap<Integer, Partition> led = new TreeMap<>(partitions);
        led.replaceAll(
                (number, each) -> serving.apply(each).map(each::ledBy).orElseGet(() -> each.without(each.leader)));
        return new ClusterImage(position, id, seen, left, led, rebalancing, releases, settings, zones);
    }

    /** This image with the removal of a node, whose own log ends before that record. */
    public ClusterImage withRemoved(int node) {
        return with(List.of(new NodeLeft(node)), position);
    }

    /** The records that rebuild this image from an empty one, for a checkpoint. */
    List<MetadataRecord> records() {
        List<MetadataRecord> records = new ArrayList<>();
        if (releases.level() > 0) {
            records.add(new Upgraded(releases.level()));
        }
        if (id != 0) {
            records.add(new Founded(id));
        }
        for (Map.Entry<Integer, Long> leaver : left.entrySet()) {
            records.add(new NodeCame(leaver.getKey(), leaver.getValue(), "", ""));
            records.add(new NodeLeft(leaver.getKey()));
        }
        for (Node node : nodes.values()) {
            records.add(new NodeCame(node.number, node.incarnation, node.clientAddress, node.peerAddress));
            if (node.draining) {
                records.add(new Draining(node.number, true));
            }
            if (node.leaving) {
                records.add(new Leaving(node.number, true));
            }
        }
        partitions.values().forEach(partition -> addRecords(partition, records));
        for (Node node : nodes.values()) {
            if (!node.present) {
                records.add(new NodeWent(node.number));
            }
        }
        if (rebalancing) {
            records.add(new Rebalancing(true));
        }
        releases.byNode().forEach((node, release) -> records.add(new Runs(node, release)));
        records.addAll(settings.records());
        records.addAll(zones.records());
        return records;
    }

    private static void addRecords(Partition partition, List<MetadataRecord> records) {
        records.add(new Placed(partition.number, partition.founders));
        records.add(new Placed(partition.number, partition.replicas));
        records.add(new Held(partition.number, partition.copies));
        if (partition.nominatedEpoch > 0) {
            records.add(new Nominated(
                    List.of(new Nomination(partition.number, partition.nominatedEpoch, partition.nominee))));
        }
        if (partition.epoch > 0) {
            records.add(new Leads(partition.number, partition.epoch, partition.leader, partition.logId));
        }
    }

    /** Number of {@code cluster recover} runs after which an excluded node no longer recognizes the cluster. */
    private static final long MOST_RECOVERIES = 1 << 16;

    /**
     * Whether a cluster descends from another through {@code cluster recover}.
     *
     * @param id the cluster's ID, 0 if it has none
     * @param former the other cluster's ID
     */
    public static boolean isSuccessor(long id, long former) {
        return former > 0 && id > former && id - former < MOST_RECOVERIES;
    }

    /**
     * The ID for a new cluster that takes the place of another, after a split or a restore. Its upper half is derived from the
     * former ID. The rest is random, so that two attempts are different clusters.
     */
    public static long replacementOf(long former, long random) {
        return (fingerprint(former) << Integer.SIZE) | (random & Integer.MAX_VALUE) | 1;
    }

    /** Whether a cluster has taken the place of another; see {@link #replacementOf}. */
    public static boolean hasReplaced(long id, long former) {
        return former > 0 && id >>> Integer.SIZE == fingerprint(former) && !areRelated(id, former);
    }

    private static long fingerprint(long id) {
        return ((id * 0x9E3779B97F4A7C15L) >>> 33) | 1;
    }

    /** Whether two IDs denote one cluster, possibly before and after {@code cluster recover}. 0 matches any ID. */
    public static boolean areRelated(long id, long other) {
        return id == 0 || other == 0 || id == other || isSuccessor(id, other) || isSuccessor(other, id);
    }

    /** Whether replicas and leaders are balanced and no reassignment is in progress. */
    public boolean isBalanced() {
        return partitions.values().stream().noneMatch(Partition::isMoving)
                && ReassignmentPlanner.next(with(List.of(new Rebalancing(true)), position))
                        .isEmpty();
    }

    /** How many replicas a partition should have, if there are enough nodes. */
    public int replicationFactor() {
        return settings.replicationFactor().orElse(ReplicaPlacement.COPIES);
    }

    /** The partitions that do not have the replication factor that an administrator set, although there are enough nodes. */
    public List<Integer> awaitingReplicationFactor() {
        if (settings.replicationFactor().isEmpty()) {
            return List.of();
        }
        long least = Math.min(
                replicationFactor(),
                nodes.values().stream().filter(node -> !node.leaving()).count());
        return partitions.values().stream()
                .filter(each ->
                        each.replicas().size() < least || each.replicas().size() > replicationFactor())
                .map(Partition::number)
                .toList();
    }

    /** The partition counts; empty before the cluster has formed. */
    public Optional<PartitionCounts> counts() {
        return settings.counts()
                .or(() -> partitions.isEmpty() ? Optional.empty() : Optional.of(PartitionCounts.of(partitions.size())));
    }

    /** Whether a node is needed for any partition. */
    boolean isNeeded(int node) {
        return partitions.values().stream().anyMatch(partition -> partition.isNeededOn(node));
    }

    /**
     * The partitions whose replica on this node no other node can take now. Every other online node already has one, is
     * draining or is leaving.
     */
    public List<Integer> withoutTaker(int node) {
        return ReassignmentPlanner.withoutTaker(this, node);
    }

    /**
     * The highest cluster level that all nodes support. It is the current level while a node is offline, because that
     * node may return with an older release.
     */
    public int possibleLevel() {
        int possible = Integer.MAX_VALUE;
        for (Node node : nodes.values()) {
            Release release = releases.byNode().get(node.number());
            if (!node.present() || release == null) {
                return releases.level();
            }
            possible = Math.min(possible, release.levels().newest());
        }
        return nodes.isEmpty() ? releases.level() : Math.max(possible, releases.level());
    }

    /** The node with this ID; null if it is not a member. */
    @Nullable
    Node node(int number) {
        return nodes.get(number);
    }

    /** Whether a node is believed to be online. */
    public boolean isPresent(int node) {
        Node known = nodes.get(node);
        return known != null && known.present();
    }
}
