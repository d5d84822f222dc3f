package io.corduroy.server.cluster;

import io.corduroy.replication.FollowerProgress;
import io.corduroy.server.cluster.ClusterHealth.ReplicaState;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * What a node tells the others about one of its replicas. A note holds a count (4 bytes) and then for each replica:
 *
 * <pre>
 * partition (4), state (1), leading epoch (8), follower count (4),
 * for each follower: node (4), match position (8), lag (8), flags (1: 1 reachable, 2 caught up)
 * </pre>
 *
 * @param state IN_SYNC unless the replica knows of a fault; only the leader can judge its progress
 * @param leadingEpoch the epoch in which it serves as leader, otherwise 0
 */
record ReplicaStatus(int partition, ReplicaState state, long leadingEpoch, List<FollowerProgress> followers) {
    /** Subject of the note. Releases that do not know it ignore it. */
    static final int SUBJECT = 16;

    /** By their codes. */
    private static final List<ReplicaState> STATES =
            List.of(ReplicaState.IN_SYNC, ReplicaState.DAMAGED, ReplicaState.REPAIRING, ReplicaState.STOPPED);

    private static final int REPLICA_BYTES = 17;
    private static final int FOLLOWER_BYTES = 21;

    static ByteBuffer encode(List<ReplicaStatus> statuses) {
        int bytes = statuses.stream()
                .mapToInt(status -> REPLICA_BYTES + FOLLOWER_BYTES * status.followers.size())
                .sum();
        ByteBuffer out = ByteBuffer.allocate(Integer.BYTES + bytes).putInt(statuses.size());
        for (ReplicaStatus status : statuses) {
            out.putInt(status.partition).put((byte) STATES.indexOf(status.state));
            out.putLong(status.leadingEpoch).putInt(status.followers.size());
            for (FollowerProgress follower : status.followers) {
                out.putInt(follower.node()).putLong(follower.matchPosition()).putLong(follower.lagBytes());
                out.put((byte) ((follower.reachable() ? 1 : 0) | (follower.caughtUp() ? 2 : 0)));
            }
        }
        return out.flip();
    }

    /** Reads a note; throws {@link IllegalArgumentException} if it is malformed. Later releases may append fields. */
    static List<ReplicaStatus> decode(ByteBuffer note) {
        ByteBuffer in = note.duplicate();
        List<ReplicaStatus> statuses = new ArrayList<>();
        try {
            for (int left = in.getInt(); left > 0; left--) {
                statuses.add(new ReplicaStatus(in.getInt(), STATES.get(in.get()), in.getLong(), readFollowers(in)));
            }
        } catch (BufferUnderflowException | IndexOutOfBoundsException e) {
            throw new IllegalArgumentException("malformed replica status", e);
        }
        return statuses;
    }

    private static List<FollowerProgress> readFollowers(ByteBuffer in) {
        List<FollowerProgress> followers = new ArrayList<>();
        for (int left = in.getInt(); left > 0; left--) {
            int node = in.getInt();
            long matchPosition = in.getLong();
            long lagBytes = in.getLong();
            int flags = in.get();
            followers.add(new FollowerProgress(node, matchPosition, lagBytes, (flags & 1) != 0, (flags & 2) != 0));
        }
        return followers;
    }
}
