package io.corduroy.broker.journal;

import io.corduroy.broker.port.ReplicaView;
import io.corduroy.log.Admission;
import io.corduroy.log.PartitionLog;

/**
 * Decides what the durable log's remaining room is used for while the disk is full, here or on a follower that commits
 * need (decisions/0009). The log renews its reserve, so the room falls only while live records pin it or checkpoints
 * fail. Each step then keeps the rest for more important work.
 */
public final class DiskReserve {
    /** Below this part of the reserve, requests that free no space are rejected. */
    private static final int LOW_PART = 2;
    /** Relocation and compaction leave this part to consumers and deletions. */
    private static final int CONSUMERS_PART = 8;
    /** Every record leaves this part to the replicas, which need it to elect a leader. */
    private static final int ELECTIONS_PART = 16;

    private final PartitionLog log;
    private final ReplicaView replication;
    private final long reserveBytes;
    private long claimedBytes;

    DiskReserve(PartitionLog log, ReplicaView replication) {
        this.log = log;
        this.replication = replication;
        this.reserveBytes = log.config().reserveBytes();
    }

    /** Whether messages are rejected. */
    public boolean isInUse() {
        return log.admission() == Admission.RESERVE_ONLY || areFollowersFull();
    }

    private boolean areFollowersFull() {
        return replication.roomEndPosition() != Long.MAX_VALUE;
    }

    /** Whether freeing a segment would help this partition or another. It would not after other I/O errors. */
    public boolean needsSpaceFreed() {
        return log.space().isShort() || areFollowersFull();
    }

    private long followersRoomBytes() {
        return replication.roomEndPosition() - log.endPosition();
    }

    private long roomBytes() {
        return Math.min(log.roomBytes(), followersRoomBytes());
    }

    boolean isLow() {
        return isInUse() && roomBytes() - claimedBytes < reserveBytes / LOW_PART;
    }

    /** Whether a record that frees space, or that no holder keeps live, may be appended. */
    public boolean admits(long recordBytes) {
        return !isInUse() || roomBytes() - recordBytes >= reserveBytes / ELECTIONS_PART;
    }

    /** Whether a message stays clear of the reserve segments, which it would pin. */
    boolean admitsMessage(int bytes) {
        long segmentsBytes = log.config().reserveSegments() * log.config().reserveSegmentBytes();
        return !isInUse() || roomBytes() - bytes > segmentsBytes + reserveBytes;
    }

    /**
     * How much relocation or compaction may append. A follower's segments can have other boundaries, so that it takes
     * two relocations to free one of them.
     */
    public long budgetBytes() {
        return Math.min(roomBytes() - reserveBytes / CONSUMERS_PART, followersRoomBytes() / 2) - claimedBytes;
    }

    /** Sets room aside for a relocation, which frees nothing unless it completes; 0 releases it. */
    public void claim(long bytes) {
        claimedBytes = bytes;
    }

    /** The relocation has appended so much. */
    public void useClaim(long bytes) {
        claimedBytes = Math.max(0, claimedBytes - bytes);
    }

    /** Whether commands have to wait, because a relocation needs the remaining room. */
    public boolean isClaimed() {
        return claimedBytes > 0 && isInUse() && roomBytes() - claimedBytes < reserveBytes / CONSUMERS_PART;
    }
}
