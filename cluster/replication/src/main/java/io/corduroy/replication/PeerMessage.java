package io.corduroy.replication;

import io.corduroy.log.CopiedFile;
import io.corduroy.log.RecordBatch;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * What replicas of a partition say to each other. Any of them may be lost, late, doubled or out of order; a link that keeps order only makes it faster.
 *
 * <p>Positions are those of batches' ends; the epoch at a position is that of the batch which ends there, 0 at the beginning of the log.
 */
public sealed interface PeerMessage {

    /** The sender's epoch: that of a leader, or the one a candidate asks for; in answers the highest that the sender has promised. */
    long epoch();

    /**
     * Asks for a promise (Raft's <em>RequestVote</em>).
     *
     * @param preVote whether it only asks if it would get one; nobody's promise changes by that (dissertation, section 9.6)
     * @param lastEpoch epoch at the end of the candidate's log
     * @param endPosition end of the candidate's log
     * @param released epoch of a leader that has stopped so that this candidate can lead; 0 if none has
     * @param disk the candidate's
     */
    record VoteRequest(long epoch, boolean preVote, long lastEpoch, long endPosition, long released, long disk)
            implements PeerMessage {}

    /**
     * Answers a {@link VoteRequest}.
     *
     * @param asked the epoch that was asked for
     * @param lastEpoch epoch at the end of the voter's own log, and {@code endPosition} that end: if they are better than the candidate's, the voter should rather lead
     * @param disk the voter's
     * @param candidate disk of the candidate that was answered; one that its node has now must not count this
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
     * Answers the probe of a replica that has truncated its tail. Older releases send a {@link VoteAnswer} instead.
     *
     * @param probe the {@code disk} field of the probe
     * @param lastEpoch epoch at the end of the sender's log, and {@code endPosition} that end
     * @param complete whether the sender has led {@code lastEpoch} since its start, so that no log has more of that epoch
     * @param voters according to the sender's log
     */
    record TailReport(long epoch, long probe, long lastEpoch, long endPosition, boolean complete, List<Integer> voters)
            implements PeerMessage {
        /** Copies the list. */
        public TailReport {
            voters = List.copyOf(voters);
        }
    }

    /**
     * Brings what comes behind a position (Raft's <em>AppendEntries</em>); without batches it says that the leader is there.
     *
     * @param position where the batches begin in the leader's log
     * @param previousEpoch epoch at that position
     * @param batches neighbours, perhaps none
     * @param commitPosition up to where the leader knows its log as committed
     * @param forcedPosition up to where every replica has forced its log
     * @param sentNs the leader's clock, to be sent back
     */
    record AppendRequest(
            long epoch,
            long position,
            long previousEpoch,
            List<RecordBatch> batches,
            long commitPosition,
            long forcedPosition,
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
     * Answers {@link AppendRequest}s.
     *
     * @param matches whether the follower's log has the leader's bytes up to the request's position; if not, the next two say where to try next
     * @param matchPosition up to where this leader's requests have shown the logs to be equal, and the follower holds them as durably as it should; never merely the end of its log
     * @param forcedPosition up to where it has them on the device: no more than that, and less if it vouches for what is only written
     * @param tryEpoch the highest epoch in the follower's log that is not above the request's {@code previousEpoch}
     * @param tryPosition where that epoch ends in the follower's log
     * @param sentNs of the newest request that this answers
     * @param disk the follower's
     */
    record AppendAnswer(
            long epoch,
            boolean matches,
            long matchPosition,
            long forcedPosition,
            long tryEpoch,
            long tryPosition,
            long sentNs,
            long disk)
            implements PeerMessage {}

    /**
     * Some of what the receiver lacks is deleted at the leader: it can copy the whole log instead.
     *
     * @param copy its number in this epoch
     * @param endPosition where the log will end; all of it is committed
     */
    record CopyOffer(long epoch, long copy, long endPosition, List<CopiedFile> files) implements PeerMessage {
        public CopyOffer {
            files = List.copyOf(files);
        }
    }

    /** Asks for a piece of a copy: of the file with this index, and not longer than the leader likes. */
    record CopyRequest(long epoch, long copy, int file, long offset, int lengthBytes) implements PeerMessage {}

    /** The piece. */
    record CopyPiece(long epoch, long copy, int file, long offset, ByteBuffer bytes) implements PeerMessage {}

    /** The leader of an epoch has stopped and will not go on: the receiver, whose log is as long, should lead. */
    record TakeOver(long epoch) implements PeerMessage {}
}
