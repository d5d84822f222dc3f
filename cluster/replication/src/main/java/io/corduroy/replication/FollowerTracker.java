package io.corduroy.replication;

import io.corduroy.log.ReadTask;
import org.jspecify.annotations.Nullable;

/** The leader's state for one follower. */
final class FollowerTracker {

    final int node;
    /** The disk ID from its responses; initially the recorded one, or 0. A new ID means that it has lost its data. */
    final long disk;
    /** Start of the next batches to send. */
    long nextPosition;
    /** Position up to which its log matches and is acknowledged. */
    long matchPosition;
    /** Position up to which it has fsynced. */
    long fsyncedPosition;
    /** Where its reserve ends; {@link Long#MAX_VALUE} unless its disk is full. */
    long roomEndPosition = Long.MAX_VALUE;
    /** Send time of the newest request that it has responded to. */
    long respondedSentNs;
    /** Whether its match point is still unknown. Until then it is sent one empty request at a time. */
    boolean probing = true;
    /** Start of the current probe. Rejections of older requests are ignored. */
    long probedNs;
    /** The read in flight for its next batches, or null. */
    @Nullable
    ReadTask reading;
    /** The position to which its last rejection moved it back. */
    long resumedPosition = -1;
    /** Whether it rejected that position too, because its disk is full or many messages are lost. */
    boolean backingOff;
    /**
     * Limit on its unacknowledged bytes. A follower drops everything after a batch that it has no room for, so a window
     * that is much larger than its room would fill the link with batches that must be sent again.
     */
    long windowBytes;

    private final int maxWindowBytes;
    private final int minWindowBytes;
    /** The end of the leader's log at the last heartbeat. */
    private long roundEndPosition = Long.MAX_VALUE;
    /** Whether by the last heartbeat it had acknowledged the log as it was at the one before. */
    private boolean keepsUp;

    FollowerTracker(int node, long disk, long nextPosition, long nowNs, ReplicaConfig config) {
        this.node = node;
        this.disk = disk;
        this.nextPosition = nextPosition;
        respondedSentNs = nowNs - config.leaseNs(); // initially unreachable
        probedNs = nowNs;
        maxWindowBytes = config.windowBytes();
        this.minWindowBytes = Math.min(config.tuning().minWindowBytes(), config.windowBytes());
        windowBytes = maxWindowBytes;
    }

    /** Advances the match position. The window grows by a quarter for each window that is acknowledged. */
    void onAcknowledged(long position) {
        if (position > matchPosition) {
            windowBytes = Math.min(maxWindowBytes, windowBytes + (position - matchPosition) / 4);
            matchPosition = position;
        }
    }

    void halveWindow() {
        windowBytes = Math.max(windowBytes / 2, minWindowBytes);
    }

    /** Ends a round of replication and begins the next (dissertation, section 4.2.1). */
    void onHeartbeat(long leadersEndPosition) {
        keepsUp = matchPosition >= roundEndPosition;
        roundEndPosition = leadersEndPosition;
    }

    /** Under steady load, a follower that is more distant than the quorum never reaches the commit position. */
    boolean hasCaughtUp(long commitPosition) {
        return matchPosition >= commitPosition || keepsUp;
    }
}
