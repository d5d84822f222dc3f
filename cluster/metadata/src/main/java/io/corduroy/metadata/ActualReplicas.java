package io.corduroy.metadata;

import io.corduroy.replication.Membership;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;

/**
 * The actual replicas of a partition according to its log. They converge step by step on the assignment in
 * {@link ClusterImage.Partition#replicas()}.
 *
 * @param position end of the membership record; higher is newer, and 0 means that there has been no leader
 * @param voters the voting replicas, a quorum of which has every confirmed record
 * @param learners the replicas that are catching up before they vote
 * @param percent progress of the slowest learner; 100 if there is none
 * @param behind online voters that lag far behind or have a new disk
 */
public record ActualReplicas(
        long position, List<Integer> voters, List<Integer> learners, int percent, List<Integer> behind) {
    /** No leader has reported yet. */
    public static final ActualReplicas UNKNOWN = new ActualReplicas(0, List.of(), List.of(), 100);

    public ActualReplicas {
        voters = List.copyOf(voters);
        learners = List.copyOf(learners);
        behind = List.copyOf(behind);
    }

    /** Replicas with no lagging voter. */
    public ActualReplicas(long position, List<Integer> voters, List<Integer> learners, int percent) {
        this(position, voters, learners, percent, List.of());
    }

    /** Combines a membership at a position with the progress that the leader reports. */
    public static ActualReplicas of(Membership membership, long position, int percent, List<Integer> behind) {
        return new ActualReplicas(position, membership.voters(), membership.learners(), percent, behind);
    }

    /** Whether a node is a learner or a lagging voter. */
    public boolean isCatchingUp(int node) {
        return learners.contains(node) || behind.contains(node);
    }

    /** Whether a node is a voter or a learner. */
    public boolean include(int node) {
        return voters.contains(node) || learners.contains(node);
    }

    /** Whether exactly these nodes are the voters and there are no learners. */
    boolean areOn(List<Integer> nodes) {
        return position > 0 && learners.isEmpty() && new HashSet<>(voters).equals(new HashSet<>(nodes));
    }

    void write(DataOutputStream out) throws IOException {
        out.writeLong(position);
        FieldCodec.writeNumbers(out, voters);
        FieldCodec.writeNumbers(out, learners);
        out.writeByte(percent);
        FieldCodec.writeNumbers(out, behind);
    }

    static ActualReplicas read(ByteBuffer in) {
        return new ActualReplicas(
                in.getLong(),
                FieldCodec.readNumbers(in),
                FieldCodec.readNumbers(in),
                in.get(),
                FieldCodec.readNumbers(in));
    }

    /** Reads the older layout. */
    static ActualReplicas readWithoutBehind(ByteBuffer in) {
        return new ActualReplicas(in.getLong(), FieldCodec.readNumbers(in), FieldCodec.readNumbers(in), in.get());
    }
}
