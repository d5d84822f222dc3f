package io.corduroy.replication;

import io.corduroy.log.CutMarker;
import io.corduroy.replication.PeerMessage.VoteAnswer;
import io.corduroy.replication.PeerMessage.VoteRequest;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Batches that recovery truncated. They were torn, or damaged after this replica acknowledged them, so it votes as if it
 * still had them. That ends when it has them again, or when all other voters report that they have nothing more. The
 * batches may have added voters, so the nodes that the partition is moving to are asked as well.
 */
final class LostTail {
    private static final Logger LOG = LoggerFactory.getLogger(LostTail.class);
    /** A pre-vote for this epoch changes nothing, and every release responds with the end of its log. */
    private static final long PROBE_EPOCH = 0;

    /** A probe claims one of these log ends. No log ends there, so no voter takes it for a rival in the first election. */
    private static final long OF_VOTER = 1;

    /** A replica that is not a voter by its own log responds as if empty: it was in no quorum, and cannot lead. */
    private static final long IF_VOTER = 2;

    private static final Comparator<End> ORDER =
            Comparator.comparingLong(End::epoch).thenComparingLong(End::position);

    private final int self;
    private final CutMarker marker;
    private final LocalCopy copy;
    private final ReplicaOutbox outbox;
    /** Sent in place of the disk ID and echoed, which exposes responses from before the restart. */
    private final long nonce;

    private final Map<Integer, End> reported = new TreeMap<>();
    /** A log that reaches this has every committed batch that was truncated here. */
    private End required;

    private long probeDueNs;
    private OptionalInt promoted = OptionalInt.empty();

    private record End(long epoch, long position) {}

    /** @param savedEpoch the replica has acknowledged nothing of a later one */
    LostTail(int self, CutMarker marker, long savedEpoch, LocalCopy copy, ReplicaOutbox outbox, long nowNs) {
        this.self = self;
        this.marker = marker;
        this.copy = copy;
        this.outbox = outbox;
        nonce = nowNs;
        probeDueNs = nowNs;
        required = new End(savedEpoch, marker.lastBatchPosition() + 1);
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

    static boolean asksOnlyVoters(VoteRequest request) {
        return request.epoch() == PROBE_EPOCH && request.endPosition() == IF_VOTER;
    }

    /** A node that became a voter in the truncated batches and may lead. Possibly no other replica knows of it. */
    OptionalInt promoted() {
        return promoted;
    }

    void onVoteAnswer(int from, VoteAnswer answer) {
        if (answer.asked() == PROBE_EPOCH && answer.candidate() == nonce) {
            reported.put(from, new End(answer.lastEpoch(), answer.endPosition()));
        }
    }

    /** Polls the other voters; returns true, and deletes the marker, once this replica lacks nothing. */
    boolean tryResolve(long intervalNs, long nowNs) {
        List<Integer> voters = copy.history().membership().voters();
        Optional<List<Integer>> assigned = outbox.assignedReplicas();
        List<Integer> others = Stream.concat(voters.stream(), assigned.orElse(List.of()).stream())
                .distinct()
                .filter(node -> node != self)
                .toList();
        if (assigned.isPresent() && reported.keySet().containsAll(others)) {
            End best = others.stream().map(reported::get).max(ORDER).orElse(new End(0, 0));
            required = ORDER.compare(best, required) < 0 ? best : required;
        }
        promoted = reported.entrySet().stream()
                .filter(each -> !voters.contains(each.getKey()) && ORDER.compare(each.getValue(), required) >= 0)
                .mapToInt(Map.Entry::getKey)
                .findFirst();
        long forced = Math.min(copy.forcedPosition(), copy.endPosition());
        if (forced >= copy.history().knownFrom() && isCoveredBy(copy.history().epochAt(forced), forced)) {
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
}
