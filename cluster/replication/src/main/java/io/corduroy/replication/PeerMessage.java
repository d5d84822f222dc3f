package io.corduroy.replication;

import io.corduroy.log.CopiedFile;
import io.corduroy.log.RecordBatch;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A message between the replicas of a partition. Messages may be lost, delayed, duplicated or reordered; an ordered
 * link only improves speed.
 *
 * <p>Positions are batch boundaries. The epoch at a position is that of the batch that ends there, or 0 at the start of
 * the log.
 */
public sealed interface PeerMessage {

    /** The leader's epoch, the epoch that a candidate requests or, in a response, the sender's current epoch. */
    long epoch();

    /**
     * Requests a vote (Raft's <em>RequestVote</em>).
     *
     * @param preVote whether this is a pre-vote, which changes no voter's state (dissertation, section 9.6)
     * @param lastEpoch epoch at the end of the candidate's log
     * @param endPosition end of the candidate's log
     * @param released epoch of a leader that has stepped down for this candidate, or 0
     * @param disk the candidate's disk ID
     */
    record VoteRequest(long epoch, boolean preVote, long lastEpoch, long endPosition, long released, long disk)
            implements PeerMessage {}

    /**
     * The response to a {@link VoteRequest}.
     *
     * @param asked the requested epoch
     * @param lastEpoch with {@code endPosition}, the end of the voter's log; if it is ahead of the candidate's, the
     *     voter should lead instead
     * @param disk the voter's disk ID
     * @param candidate the disk ID in the request; a candidate with another disk must ignore this response
     */
    record VoteAnswer(
            long epoch,
            long asked,
            boolean preVote,
            boolean granted,
            long lastEpoch,
            long endPosition,
            long disk,
            long candidate)
            implements PeerMessage {}

    /**
     * The response to the probe of a replica that has truncated its tail.
     *
     * @param probe the {@code disk} field of the probe
     * @param lastEpoch epoch at the end of the sender's log, and {@code endPosition} that end
     * @param complete whether the sender has led {@code lastEpoch} since its start, so that no log has more of that
     *     epoch
     * @param voters according to the sender's log
     */
    record TailReport(long epoch, long probe, long lastEpoch, long endPosition, boolean complete, List<Integer> voters)
            implements PeerMessage {
        public TailReport {
            voters = List.copyOf(voters);
        }
    }

    /**
     * Replicates batches (Raft's <em>AppendEntries</em>). Without batches it is a heartbeat.
     *
     * @param position where the batches begin in the leader's log
     * @param previousEpoch epoch at that position
     * @param batches consecutive batches, possibly none
     * @param commitPosition the leader's commit position
     * @param fsyncedPosition position up to which every replica has fsynced
     * @param sentNs the leader's clock, echoed in the response
     */
    record AppendRequest(
            long epoch,
            long position,
            long previousEpoch,
            List<RecordBatch> batches,
            long commitPosition,
            long fsyncedPosition,
            long sentNs)
            implements PeerMessage {
        public AppendRequest {
            batches = List.copyOf(batches);
        }

        /** End of the last batch. */
        public long endPosition() {
            return batches.isEmpty()
                    ? position
                    : batches.get(batches.size() - 1).endPosition();
        }
    }

    /**
     * The response to one or more {@link AppendRequest}s.
     *
     * @param matches whether the logs match up to the request's position, and the follower has room; if not, {@code tryEpoch} and
     *     {@code tryPosition} say where to retry
     * @param matchPosition position up to which this leader's requests have proven the logs equal and the follower
     *     acknowledges them; never just the end of its log
     * @param fsyncedPosition the fsynced part of that; lower if the follower acknowledges before fsync
     * @param tryEpoch the highest epoch in the follower's log that is not above the request's {@code previousEpoch}
     * @param tryPosition where that epoch ends in the follower's log. If the logs match: where its reserve ends if its disk
     *     is full, else 0
     * @param sentNs send time of the newest request that this responds to
     * @param disk the follower's disk ID
     */
    record AppendAnswer(
            long epoch,
            boolean matches,
            long matchPosition,
            long fsyncedPosition,
            long tryEpoch,
            long tryPosition,
            long sentNs,
            long disk)
            implements PeerMessage {}

    /**
     * Offers a full copy of the log to a follower that needs deleted batches.
     *
     * @param copy the copy's number in this epoch
     * @param endPosition end of the copied log, all of which is committed
     */
    record CopyOffer(long epoch, long copy, long endPosition, List<CopiedFile> files) implements PeerMessage {
        public CopyOffer {
            files = List.copyOf(files);
        }
    }

    /** Requests a chunk of a copy by file index. The leader may limit its length. */
    record CopyRequest(long epoch, long copy, int file, long offset, int lengthBytes) implements PeerMessage {}

    /** The response to a {@link CopyRequest}. */
    record CopyPart(long epoch, long copy, int file, long offset, ByteBuffer bytes) implements PeerMessage {}

    /** Transfers leadership: the leader has stepped down, and the receiver has its whole log and should lead. */
    record TakeOver(long epoch) implements PeerMessage {}
}
