package io.corduroy.replication;

import io.corduroy.replication.PeerMessage.AppendAnswer;
import io.corduroy.replication.PeerMessage.AppendRequest;
import org.jspecify.annotations.Nullable;

/** A follower's state for one epoch: it appends the leader's batches and acknowledges them. */
final class FollowerState {
    private final ReplicaLog copy;
    private final SafetyRules rules;
    private final long epoch;
    private final int leader;
    private final long disk;
    /** Position up to which the leader's requests have proven both logs equal. */
    private long provenPosition;

    private long acknowledgedPosition = -1;
    /** Send time of the latest request, by the leader's clock, which may be negative. */
    private long sentNs = Long.MIN_VALUE;

    /** Whether it has dropped batches because its log accepted none, and has not asked for them again. */
    private boolean awaitsRoom;

    /** @param disk this replica's disk ID */
    FollowerState(ReplicaLog copy, SafetyRules rules, long epoch, int leader, long disk) {
        this.copy = copy;
        this.rules = rules;
        this.epoch = epoch;
        this.leader = leader;
        this.disk = disk;
    }

    long epoch() {
        return epoch;
    }

    int leader() {
        return leader;
    }

    /**
     * Appends the request's batches.
     *
     * @param committed this replica's commit position
     * @return the response to send now, or null to respond after the next flush: the leader counts nothing earlier, and
     *     heartbeats show that this replica is alive
     */
    @Nullable
    AppendAnswer onAppend(AppendRequest request, long committed) {
        sentNs = Math.max(sentNs, request.sentNs());
        LogHistory history = copy.history();
        long position = request.position();
        boolean held = position <= history.endPosition();
        long there = held ? history.epochAt(position) : -1;
        if (position > history.knownFrom() && !(held && rules.isEqualUpTo(there, request.previousEpoch()))) {
            long last = Math.min(request.previousEpoch(), history.lastEpoch());
            return rejection(request, Math.min(history.endOf(last), position));
        }
        long equal = copy.take(request.batches(), position, committed);
        provenPosition = Math.max(provenPosition, equal);
        copy.onFsyncedEverywhere(request.fsyncedPosition(), Long.MAX_VALUE);
        awaitsRoom = (awaitsRoom || equal < request.endPosition()) && !copy.isOpen();
        if (awaitsRoom) {
            return rejection(request, equal); // also of a probe, which would bring another window to drop
        }
        boolean isAllTaken = !request.batches().isEmpty() && equal == request.endPosition();
        return isAllTaken && match() < provenPosition ? null : response();
    }

    private AppendAnswer rejection(AppendRequest request, long tryPosition) {
        long tryEpoch = copy.history().epochAt(tryPosition);
        return new AppendAnswer(epoch, false, match(), fsynced(), tryEpoch, tryPosition, request.sentNs(), disk);
    }

    /**
     * The response that makes the leader continue once there is room for dropped batches; null if none is due. Without
     * it, a follower would get one segment per heartbeat, which may be less than the leader appends.
     */
    @Nullable
    AppendAnswer takeRoomNotice() {
        if (!awaitsRoom || !copy.isOpen()) {
            return null;
        }
        awaitsRoom = false;
        return response();
    }

    /** The acknowledgment to send after a flush; null if the match position has not advanced. */
    @Nullable
    AppendAnswer onFlushed() {
        return match() > acknowledgedPosition ? response() : null;
    }

    /** Acknowledges the match position and echoes the send time of the latest request. */
    AppendAnswer response() {
        acknowledgedPosition = match();
        return new AppendAnswer(epoch, true, acknowledgedPosition, fsynced(), 0, copy.roomEndPosition(), sentNs, disk);
    }

    /** The position that this follower acknowledges. */
    long match() {
        return rules.matchPosition(provenPosition, copy.durablePosition());
    }

    private long fsynced() {
        return Math.min(provenPosition, copy.fsyncedPosition());
    }

    long commitPosition(long leadersCommitPosition) {
        return rules.followersCommitPosition(leadersCommitPosition, provenPosition);
    }
}
