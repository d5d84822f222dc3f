package io.corduroy.metadata;

import io.corduroy.metadata.ClusterImage.Node;
import io.corduroy.metadata.ClusterImage.Partition;
import io.corduroy.metadata.MetadataRecord.NodeCame;
import io.corduroy.metadata.MetadataRecord.NodeLeft;
import io.corduroy.metadata.MetadataRecord.NodeWent;
import io.corduroy.metadata.MetadataRecord.Nominated;
import io.corduroy.metadata.MetadataRecord.Nomination;
import io.corduroy.metadata.MetadataRecord.Placed;
import io.corduroy.metadata.MetadataRecord.Rebalancing;
import io.corduroy.metadata.MetadataRecord.Upgraded;
import io.corduroy.metadata.Report.OfReplica;
import io.corduroy.replication.Release;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/**
 * Assigns leaders and replicas while this node leads partition 0. It compares the image with the nodes' reports and the
 * membership view, and returns the metadata records to append.
 *
 * <p>A nomination is only a proposal that a quorum of replicas may reject (decisions/0001 of
 * {@code cluster/replication}). Wrong views, late reports and lost nominations therefore cost only time, and each epoch
 * starts with a new controller.
 */
public final class Controller {
    /** After this long without a sign of life, a node counts as failed. */
    public static final int FAILURE_TIMEOUT_MS = 5_000;

    private static final long MS = 1_000_000L;
    /** Time for a nominee to start serving. */
    private static final long NOMINEE_NS = 500 * MS;
    /** Extra time for an elected nominee to load its log. */
    private static final long ELECTED_NS = 1_500 * MS;
    /** Time for a leadership transfer, in which the successor must first catch up. */
    private static final long MOVE_NS = 3_000 * MS;
    /** Wait after a leader resigns, because its successor will report shortly. */
    private static final long VACANT_NS = 300 * MS;
    /** A node that sends no report for two leases no longer counts as a leader. */
    private static final long SILENT_NS = 1_600 * MS;
    /** A node that is in the view but sends no reports has gone: another process, which its peers reject, may have its ID. */
    private static final long GONE_NS = FAILURE_TIMEOUT_MS * MS;

    /** Its own node reports more often, so the controller was not running for the rest of a longer gap between events. */
    private static final long LONGEST_GAP_NS = 300 * MS;
    /** Limits what one late write adds to a turn. */
    private static final long LONGEST_WRITE_NS = 10_000 * MS;

    private final long beganNs;
    private final Map<Integer, NodeReport> heard = new TreeMap<>();
    private final Map<Integer, NodeUptime> steadiness = new TreeMap<>();
    private final Map<Integer, NominationAttempt> turns = new TreeMap<>();
    private final Map<Integer, Long> vacantSinceNs = new TreeMap<>();
    private List<Integer> view = List.of();
    private List<Integer> votersOfZero = List.of();
    private long nowNs;
    private long lastEventNs;

    /** The total time in which this node was paused or short of CPU. It does not count as silence of the others. */
    private long pausedNs;

    /** Whether the records of the last decision are on their way through the log. */
    private boolean awaitsRecords;

    /** How long the latest records took. An election needs several such writes, so slow disks lengthen a nominee's turn. */
    private long writeNs;

    /** @param atNs without {@link #pausedNs} */
    record NodeReport(Report report, Map<Integer, OfReplica> replicas, long atNs) {}

    /**
     * A nomination, and how many directly before it failed to give the partition a leader.
     *
     * @param mayBeTransfer whether a leader may be handing over, which first brings the nominee up to date
     */
    private record NominationAttempt(long epoch, long untilNs, int failures, boolean mayBeTransfer) {}

    /** Creates a controller with no view and no reports. */
    public Controller(long beganNs) {
        this.beganNs = beganNs;
        nowNs = beganNs;
        lastEventNs = beganNs;
    }

    /** Sets the live nodes. */
    public void onView(List<Integer> nodes) {
        view = List.copyOf(nodes);
    }

    /** Sets the voters of partition 0. */
    void onVoters(List<Integer> nodes) {
        votersOfZero = List.copyOf(nodes);
    }

    /** Stores a node's report and returns whether it changed. */
    public boolean onReport(Report report, long atNs) {
        onEvent(atNs);
        Map<Integer, OfReplica> replicas = new TreeMap<>();
        report.replicas().forEach(replica -> replicas.put(replica.partition(), replica));
        NodeReport before = heard.put(report.node(), new NodeReport(report, replicas, atNs - pausedNs));
        return before == null || !before.report().equals(report);
    }

    private void onEvent(long atNs) {
        pausedNs += Math.max(0, atNs - lastEventNs - LONGEST_GAP_NS);
        lastEventNs = atNs;
    }

    /**
     * Returns the records to append. Call it again only once they are applied or lost.
     *
     * @param image the current image, including this epoch's records
     */
    public List<MetadataRecord> decide(ClusterImage image, long atNs) {
        onEvent(atNs);
        nowNs = atNs;
        List<MetadataRecord> records = new ArrayList<>();
        if (image.releases().isBelowFloor()) {
            records.add(new Upgraded(Release.LEVEL_FLOOR)); // an offline node is refused until it is upgraded, too
        }
        comparePresence(image.with(records, image.position()), records);
        new ReportedChanges(heard.values()).addTo(records, image);
        records.addAll(NewPartitionPlacement.place(image.with(records, image.position())));
        relocate(image.with(records, image.position()), records);
        List<Nomination> nominations = haveAllReported() ? nominate(image.with(records, image.position())) : List.of();
        if (!nominations.isEmpty()) {
            records.add(new Nominated(nominations));
        }
        awaitsRecords = !records.isEmpty();
        return records;
    }

    /** All records of the last decision are applied. */
    void onApplied(long atNs) {
        if (awaitsRecords) {
            awaitsRecords = false;
            writeNs = Math.min(atNs - nowNs, LONGEST_WRITE_NS);
        }
    }

    /** A new controller briefly waits for all reports, so that a slightly slower node is still considered. */
    private boolean haveAllReported() {
        return nowNs - beganNs >= VACANT_NS || heard.keySet().containsAll(view);
    }

    // Nodes

    private void comparePresence(ClusterImage image, List<MetadataRecord> records) {
        for (int number : view) {
            NodeReport from = heard.get(number);
            Node known = image.node(number);
            if (from != null
                    && !ReportedChanges.isAsReported(known, from.report())
                    && !hasLeft(image, from.report())
                    && image.releases().areReadBy(from.report().release())) {
                Report report = from.report();
                records.add(new NodeCame(number, report.incarnation(), report.clientAddress(), report.peerAddress()));
                steadinessOf(number).onUnavailable(nowNs);
            }
        }
        for (Node node : image.nodes().values()) {
            if (node.draining() || !isReady(node.number())) {
                steadinessOf(node.number()).onUnavailable(nowNs);
            }
            if (node.present() && !isHeard(node.number())) {
                onFault(image, node.number());
            }
            if (node.present() && (!view.contains(node.number()) || silentNs(node.number()) >= GONE_NS)) {
                records.add(new NodeWent(node.number()));
                heard.remove(node.number());
            }
        }
    }

    private NodeUptime steadinessOf(int node) {
        return steadiness.computeIfAbsent(node, key -> new NodeUptime(beganNs));
    }

    private boolean isReady(int node) {
        NodeReport from = heard.get(node);
        return from == null || (from.report().ready() && !lacksClientPort(from.report()));
    }

    /** A starting node opens its client port last. Embedded nodes may all do without one. */
    private boolean lacksClientPort(Report report) {
        return report.clientAddress().isEmpty()
                && heard.values().stream()
                        .anyMatch(other -> !other.report().clientAddress().isEmpty());
    }

    /** A drain or an announced stop is no fault. */
    private void onFault(ClusterImage image, int number) {
        Node node = image.node(number);
        NodeReport from = heard.get(number);
        if (node != null && !node.draining() && (from == null || !from.report().leaving())) {
            steadinessOf(number).onFault(nowNs);
        }
    }

    /** Whether the reporting process was decommissioned and is still running. */
    private static boolean hasLeft(ClusterImage image, Report report) {
        return Objects.equals(image.left().get(report.node()), report.incarnation());
    }

    // Replica assignment

    private void relocate(ClusterImage image, List<MetadataRecord> records) {
        List<Placed> moves = ReassignmentPlanner.next(image);
        records.addAll(moves);
        if (image.rebalancing()
                && moves.isEmpty()
                && image.awaitingReplicationFactor().isEmpty()
                && image.partitions().values().stream().noneMatch(Partition::isMoving)) {
            records.add(new Rebalancing(false));
        }
        for (Node node : image.nodes().values()) {
            if (node.leaving()
                    && !votersOfZero.contains(node.number())
                    && !image.isNeeded(node.number())
                    && image.partitions().values().stream()
                            .allMatch(partition -> leaderConfirmsRemoval(partition, node.number()))) {
                records.add(new NodeLeft(node.number()));
            }
        }
    }

    /**
     * Whether the partition's leader currently reports no replica on the node. The image alone is not enough: it may
     * predate the node's promotion to voter.
     */
    private boolean leaderConfirmsRemoval(Partition partition, int node) {
        if (partition.logId() == 0) {
            return true; // it has never had a leader
        }
        NodeReport leader = heard.get(partition.leader());
        OfReplica reported = leader == null ? null : leader.replicas().get(partition.number());
        return reported != null
                && reported.leadingEpoch() == partition.epoch()
                && reported.copies().position() > 0
                && !reported.copies().include(node);
    }

    // Disks

    private DiskCondition diskOf(int node) {
        NodeReport from = heard.get(node);
        return from == null ? DiskCondition.HEALTHY : from.report().disk();
    }

    /** Whether a node should not lead, because a majority of the voters reports far better disks. */
    boolean isUnfit(int node, List<Integer> voters, long atNs) {
        DiskCondition own = diskOf(node);
        return own.isImpaired()
                && voters.stream()
                                .map(heard::get)
                                .filter(from -> from != null
                                        && atNs - pausedNs - from.atNs() < SILENT_NS
                                        && from.report().disk().isFarBetterThan(own))
                                .count()
                        > voters.size() / 2;
    }

    private boolean isUnfit(int node, Partition partition) {
        return diskOf(node).isImpaired() && isUnfit(node, partition.candidates(), nowNs);
    }

    // Leader assignment

    private List<Nomination> nominate(ClusterImage image) {
        List<Nomination> nominations = new ArrayList<>();
        boolean settled = true;
        for (Partition partition : image.partitions().values()) {
            if (partition.nominatedEpoch() > partition.epoch()) { // the previous controller's nominee keeps its turn
                turns.putIfAbsent(
                        partition.number(),
                        new NominationAttempt(partition.nominatedEpoch(), beganNs + NOMINEE_NS, 0, true));
            }
            boolean led = isLed(partition);
            if (led) {
                vacantSinceNs.remove(partition.number());
            }
            settled &= led && !isNominationPending(partition);
            int node = isNominationPending(partition)
                    ? ClusterImage.NOBODY
                    : led ? transferSuccessor(image, partition) : successor(image, partition);
            if (node >= 0) {
                nominations.add(nomination(partition, node, led ? MOVE_NS : NOMINEE_NS));
            }
        }
        if (settled && nominations.isEmpty()) {
            balance(image, nominations);
        }
        return nominations;
    }

    private Nomination nomination(Partition partition, int node, long timeoutNs) {
        long epoch = Math.max(partition.nominatedEpoch(), partition.epoch());
        for (NodeReport from : heard.values()) {
            OfReplica replica = from.replicas().get(partition.number());
            epoch = replica == null ? epoch : Math.max(epoch, replica.votedEpoch());
        }
        NominationAttempt last = turns.get(partition.number());
        int failures = last != null && last.epoch() > partition.epoch() && !isLed(partition) ? last.failures() + 1 : 0;
        turns.put(partition.number(), new NominationAttempt(epoch + 1, nowNs + timeoutNs, failures, isLed(partition)));
        vacantSinceNs.remove(partition.number());
        return new Nomination(partition.number(), epoch + 1, node);
    }

    /**
     * Whether the partition's leader reports that it leads. A new controller trusts the image until a report arrives.
     */
    private boolean isLed(Partition partition) {
        if (!isHeard(partition.leader())) {
            return false;
        }
        NodeReport from = heard.get(partition.leader());
        OfReplica replica = from == null ? null : from.replicas().get(partition.number());
        return from == null || (replica != null && replica.leadingEpoch() >= partition.epoch());
    }

    /**
     * Whether a nominee still has its turn. In a partition without a leader, the turn ends early when the nominee reports a
     * better candidate. That shortcut is taken once per replica: the better one may be offline, or may point back.
     */
    private boolean isNominationPending(Partition partition) {
        NominationAttempt turn = turns.get(partition.number());
        return turn != null
                && turn.epoch() > partition.epoch()
                && nowNs < turn.untilNs() + 2 * writeNs + (isElected(partition, turn) ? ELECTED_NS + 4 * writeNs : 0)
                && view.contains(partition.nominee())
                && (better(partition) < 0
                        || isLed(partition)
                        || (turn.mayBeTransfer() && isHeard(partition.leader()))
                        || turn.failures() >= partition.candidates().size());
    }

    /** Whether the nominee has won the pre-vote, which its raised epoch shows. */
    private boolean isElected(Partition partition, NominationAttempt turn) {
        NodeReport from = heard.get(partition.nominee());
        OfReplica replica = from == null ? null : from.replicas().get(partition.number());
        return replica != null && isHeard(partition.nominee()) && replica.votedEpoch() >= turn.epoch();
    }

    /** The node that the nominee reports as a better candidate, if any. */
    private int better(Partition partition) {
        NodeReport from = heard.get(partition.nominee());
        OfReplica replica = from == null ? null : from.replicas().get(partition.number());
        return replica == null
                        || replica.leadingEpoch() > 0
                        || partition.nominatedEpoch() <= partition.epoch()
                        || isUnfit(replica.better(), partition) // the others can elect one of them
                        || isDispensable(replica.better(), partition)
                ? ClusterImage.NOBODY
                : replica.better();
    }

    /** Whether a node is on probation, and a majority of the voters is online and is not. */
    private boolean isDispensable(int node, Partition partition) {
        List<Integer> voters = partition.candidates();
        return isOnProbation(node)
                && voters.stream()
                                .filter(each -> isHeard(each) && !isOnProbation(each))
                                .count()
                        > voters.size() / 2;
    }

    private boolean isOnProbation(int node) {
        NodeUptime known = steadiness.get(node);
        return known != null && known.isOnProbation(nowNs);
    }

    /** The nominee for a partition without a leader; none while the partition may still recover by itself. */
    private int successor(ClusterImage image, Partition partition) {
        if (isAwaitingFounders(image, partition)) {
            return ClusterImage.NOBODY;
        }
        long sinceNs = vacantSinceNs.computeIfAbsent(partition.number(), key -> nowNs);
        if (partition.leader() >= 0 && isHeard(partition.leader()) && nowNs - sinceNs < VACANT_NS) {
            return ClusterImage.NOBODY;
        }
        if (partition.leader() >= 0 && partition.nominatedEpoch() <= partition.epoch()) {
            onFault(image, partition.leader()); // its pause may have ended before this controller began
        }
        int better = better(partition);
        if (better >= 0 && image.isPresent(better) && isHeard(better)) {
            return better; // even if it is draining: no other node can lead without its data
        }
        return nextOnline(image, partition);
    }

    private int nextOnline(ClusterImage image, Partition partition) {
        int next = next(image, partition, ClusterImage.NOBODY, node -> mayLead(image, node));
        // If only draining or leaving nodes are online, one must lead, or no other could take over from them.
        return next >= 0 ? next : next(image, partition, ClusterImage.NOBODY, node -> isThere(image, node));
    }

    /** Whether the first election must wait. It needs all initial voters and a cluster level. */
    private boolean isAwaitingFounders(ClusterImage image, Partition partition) {
        boolean isThere = image.releases().level() > 0;
        for (int founder : partition.founders()) {
            NodeReport from = heard.get(founder);
            OfReplica replica = from == null ? null : from.replicas().get(partition.number());
            if (replica != null && replica.votedEpoch() > 0) {
                return false; // an election has already begun
            }
            isThere &= replica != null;
        }
        return partition.epoch() == 0 && !isThere;
    }

    /** Whether a node is in the view and reports. For a new controller the view is enough. */
    private boolean isHeard(int node) {
        return view.contains(node) && silentNs(node) < SILENT_NS;
    }

    private long silentNs(int node) {
        NodeReport from = heard.get(node);
        return nowNs - pausedNs - (from == null ? beganNs : from.atNs());
    }

    /** The successor of a leader that is unfit, draining, leaving or stopping; otherwise none. */
    private int transferSuccessor(ClusterImage image, Partition partition) {
        if (isUnfit(partition.leader(), partition)) {
            return nextOnline(image, partition);
        }
        return mayLead(image, partition.leader())
                ? ClusterImage.NOBODY
                : next(image, partition, partition.leader(), node -> mayLead(image, node));
    }

    /**
     * The next eligible candidate in order, starting after a failed nominee. Those that are on probation or not ready come last,
     * and otherwise those outside the leader zone.
     */
    private int next(ClusterImage image, Partition partition, int except, IntPredicate mayLead) {
        List<Integer> candidates = partition.candidates().stream()
                .sorted(Comparator.comparing(
                                (Integer node) -> partition.epoch() > 0 && (isOnProbation(node) || !isReady(node)))
                        .thenComparing(node -> !image.zones().isInLeaderZone(node)))
                .toList();
        boolean hadItsTurn = partition.nominatedEpoch() > partition.epoch();
        int after = hadItsTurn ? candidates.indexOf(partition.nominee()) : -1;
        for (int i = 1; i <= candidates.size(); i++) {
            int candidate = candidates.get((after + i) % candidates.size());
            if (candidate != except && mayLead.test(candidate) && !isUnfit(candidate, partition)) {
                return candidate;
            }
        }
        return ClusterImage.NOBODY;
    }

    private boolean mayLead(ClusterImage image, int number) {
        Node node = image.node(number);
        return node != null && !node.draining() && !node.leaving() && isThere(image, number);
    }

    private boolean isThere(ClusterImage image, int number) {
        NodeReport from = heard.get(number);
        return image.isPresent(number)
                && isHeard(number)
                && (from == null || !from.report().leaving());
    }

    /**
     * Moves one partition back to its preferred leader. All its replicas must be online, because the old leader is
     * briefly busy and another node has to vote.
     */
    private void balance(ClusterImage image, List<Nomination> nominations) {
        for (Partition partition : image.partitions().values()) {
            int home = partition.replicas().get(0);

            if (partition.leader() != home
                    && !partition.isMoving()
                    && mayLead(image, home)
                    && diskOf(home).state() == DiskCondition.State.OK
                    && partition.copies().behind().isEmpty() // a new leader would restart their full copy
                    && partition.replicas().stream().allMatch(this::isHeard)
                    && steadinessOf(home).isSettled(nowNs)
                    && !transferFailedRecently(partition)) {
                nominations.add(nomination(partition, home, MOVE_NS));
                steadinessOf(home).onLeadershipReturned();
                return;
            }
        }
    }

    /** Whether a recent transfer failed, for example because the successor's disk is full. */
    private boolean transferFailedRecently(Partition partition) {
        NominationAttempt turn = turns.get(partition.number());
        return turn != null
                && turn.epoch() > partition.epoch()
                && nowNs - turn.untilNs() < NodeUptime.FIRST_PROBATION_NS;
    }
}
