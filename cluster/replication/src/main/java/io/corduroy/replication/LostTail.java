package io.corduroy.replication;

import io.corduroy.log.CutMarker;
import io.corduroy.replication.PeerMessage.TailReport;
import io.corduroy.replication.PeerMessage.VoteRequest;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Batches that recovery truncated. They were torn, or damaged after this replica acknowledged them, so it votes as if it
 * still had them. That ends when it has them again, or when all other voters report that they have nothing more.
 *
 * <p>The batches may have added voters. Those are asked as well: the voters that a longer log names, and the nodes that the
 * partition is moving to. Where a promotion can have escaped both, so are the learners.
 */
final class LostTail {
    private static final Logger LOG = LoggerFactory.getLogger(LostTail.class);
    /** A pre-vote for this epoch is a probe, to which a replica responds with the end of its log. */
    private static final long PROBE_EPOCH = 0;

    /** A probe claims one of these log ends. No log ends there, so no voter takes it for a rival in the first election. */
    private static final long OF_VOTER = 1;

    /** A replica that is not a voter by its own log responds as if empty: it was in no quorum, and cannot lead. */
    private static final long IF_VOTER = 2;

    /** With fewer voters, this replica and a new voter are a quorum, so the others may not have heard of the promotion. */
    private static final int FEWEST_WITNESSING_VOTERS = 3;

    private static final Comparator<End> ORDER =
            Comparator.comparingLong(End::epoch).thenComparingLong(End::position);

    private final int self;
    private final CutMarker marker;
    private final ReplicaLog copy;
    private final ReplicaOutbox outbox;
    /** Sent in place of the disk ID and echoed, which exposes responses from before the restart. */
    private final long nonce;

    /** This replica has acknowledged nothing of a later epoch. */
    private final long savedEpoch;

    private final Map<Integer, TailReport> reported = new TreeMap<>();
    /** A log that reaches this has every committed batch that was truncated here. */
    private End required;

    private long probeDueNs;
    private OptionalInt promoted = OptionalInt.empty();

    private record End(long epoch, long position) {
        static End of(TailReport report) {
            return new End(report.lastEpoch(), report.endPosition());
        }
    }

    LostTail(int self, CutMarker marker, long savedEpoch, ReplicaLog copy, ReplicaOutbox outbox, long nowNs) {
        this.self = self;
        this.marker = marker;
        this.savedEpoch = savedEpoch;
        this.copy = copy;
        this.outbox = outbox;
        nonce = nowNs;
        probeDueNs = nowNs;
        required = new End(savedEpoch, marker.lastPosition() + 1);
        LOG.warn(
                "truncated batches may have been acknowledged; voting only for a replica that has them until all voters"
                        + " respond: partition={} node={} position={}",
                outbox.partitionNumber(),
                self,
                copy.endPosition());
    }

    /** Whether a replica whose log ends there may lead. */
    boolean isCoveredBy(long lastEpoch, long endPosition) {
        return ORDER.compare(new End(lastEpoch, endPosition), required) >= 0;
    }

    static boolean isProbe(VoteRequest request) {
        return request.epoch() == PROBE_EPOCH;
    }

    /** A replica's response to a probe. */
    static TailReport report(int self, VoteRequest probe, long epoch, long ledEpoch, ReplicaLog copy) {
        Membership membership = copy.history().membership();
        if (probe.endPosition() == IF_VOTER && !membership.isVoter(self)) {
            return new TailReport(epoch, probe.disk(), 0, 0, false, List.of());
        }
        long lastEpoch = copy.history().lastEpoch();
        return new TailReport(
                epoch, probe.disk(), lastEpoch, copy.endPosition(), lastEpoch == ledEpoch, membership.voters());
    }

    /** A node that became a voter in the truncated batches and may lead. Possibly no other replica knows of it. */
    OptionalInt promoted() {
        return promoted;
    }

    void onReport(int from, TailReport report) {
        if (report.probe() == nonce) {
            reported.put(from, report);
            if (report.complete() && report.lastEpoch() >= savedEpoch) {
                requireAtMost(End.of(report));
            }
        }
    }

    /** Polls the other voters; returns true, and deletes the marker, once this replica lacks nothing. */
    boolean tryResolve(long intervalNs, long nowNs) {
        List<Integer> voters = copy.history().membership().voters();
        Optional<List<Integer>> assigned = outbox.assignedReplicas();
        List<Integer> others = nodesToAsk(assigned.orElse(List.of()));
        if (assigned.isPresent() && reported.keySet().containsAll(others)) {
            requireAtMost(
                    others.stream().map(reported::get).map(End::of).max(ORDER).orElse(new End(0, 0)));
        }
        promoted = reported.entrySet().stream()
                .filter(each ->
                        !voters.contains(each.getKey()) && ORDER.compare(End.of(each.getValue()), required) >= 0)
                .mapToInt(Map.Entry::getKey)
                .findFirst();
        long fsynced = Math.min(copy.fsyncedPosition(), copy.endPosition());
        if (fsynced >= copy.history().knownFrom() && isCoveredBy(copy.history().epochAt(fsynced), fsynced)) {
            LOG.info("truncation resolved, voting normally: partition={} node={}", outbox.partitionNumber(), self);
            outbox.run(() -> {
                marker.delete();
                return () -> {};
            });
            return true;
        }
        if (nowNs - probeDueNs >= 0) {
            probeDueNs = nowNs + intervalNs;
            others.forEach(node -> outbox.send(
                    node,
                    new VoteRequest(PROBE_EPOCH, true, 0, voters.contains(node) ? OF_VOTER : IF_VOTER, 0, nonce)));
        }
        return false;
    }

    private List<Integer> nodesToAsk(List<Integer> assigned) {
        Membership own = copy.history().membership();
        End ownEnd = new End(copy.history().lastEpoch(), copy.endPosition());
        Set<Integer> nodes = new TreeSet<>(own.voters());
        nodes.addAll(assigned);
        int fewestVoters = own.voters().size();
        for (TailReport report : reported.values()) {
            if (ORDER.compare(End.of(report), ownEnd) > 0) {
                nodes.addAll(report.voters());
                fewestVoters = Math.min(fewestVoters, report.voters().size());
            }
        }
        if (fewestVoters < FEWEST_WITNESSING_VOTERS) {
            nodes.addAll(own.learners());
        }
        nodes.remove(self);
        return List.copyOf(nodes);
    }

    private void requireAtMost(End end) {
        required = ORDER.compare(end, required) < 0 ? end : required;
    }
}
