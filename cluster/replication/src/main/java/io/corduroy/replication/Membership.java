package io.corduroy.replication;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;
import java.util.stream.Stream;

/**
 * The nodes that have a replica of the partition. Voters elect leaders and form quorums; learners only replicate.
 *
 * <p>A vote belongs to a node <em>and its disk ID</em>, because a node with a new disk has lost its vote record and the
 * batches it acknowledged. The first leader needs every vote and records the disk IDs, which makes the partition
 * {@linkplain #isFounded founded}.
 *
 * <p>The membership is a record in the partition's log, and the first record of each epoch:
 *
 * <pre>
 * offset  bytes
 *      0      1  {@value #RECORD_TYPE}
 *      1      1  number of voters v
 *      2      1  number of learners
 *      3    4·v  voters, then learners, ascending
 *      .    8·v  the voters' disks, once the partition is founded
 * </pre>
 *
 * @param voters in ascending order, 1 to 127
 * @param learners in ascending order, none of them a voter
 * @param disks the voters' disk IDs in the same order, 0 for a suspended vote; empty until the partition is founded
 */
public record Membership(List<Integer> voters, List<Integer> learners, List<Long> disks) {
    /** First byte of the record. All other records begin with a byte below 128. */
    public static final int RECORD_TYPE = 128;

    private static final int HEAD_BYTES = 3;

    public Membership {
        voters = List.copyOf(new TreeSet<>(voters));
        learners = List.copyOf(new TreeSet<>(learners));
        disks = List.copyOf(disks);
        if (!disks.isEmpty() && disks.size() != voters.size()) {
            throw new IllegalArgumentException(disks.size() + " disks of " + voters.size() + " voters");
        }
        if (voters.isEmpty() || voters.size() > 127 || learners.size() > 127) {
            throw new IllegalArgumentException(
                    "1 to 127 voters and up to 127 learners, not " + voters + " and " + learners);
        }
        if (learners.stream().anyMatch(voters::contains)) {
            throw new IllegalArgumentException(
                    "a node cannot be both voter and learner: " + voters + " and " + learners);
        }
    }

    /** A membership without disk IDs. */
    public Membership(List<Integer> voters, List<Integer> learners) {
        this(voters, learners, List.of());
    }

    /** Voters and no learners. */
    public static Membership of(Integer... voters) {
        return new Membership(List.of(voters), List.of());
    }

    /** The quorum size. Suspended votes do not count. */
    public int majority() {
        int votes = voters.size();
        for (long disk : disks) {
            votes -= disk == 0 ? 1 : 0;
        }
        return votes / 2 + 1;
    }

    public boolean isVoter(int node) {
        return voters.contains(node);
    }

    // Disks

    /** Whether the voters' disk IDs are recorded. */
    boolean isFounded() {
        return !disks.isEmpty();
    }

    /** A voter's disk ID; 0 if its vote is suspended or the ID is unknown. */
    long diskOf(int node) {
        int index = isFounded() ? voters.indexOf(node) : -1;
        return index < 0 ? 0 : disks.get(index);
    }

    /** Whether a node can vote with this disk. Until the partition is founded, any disk is accepted. */
    boolean isVoter(int node, long disk) {
        return isVoter(node) && (!isFounded() || (disk != 0 && disk == diskOf(node)));
    }

    /** The same nodes with these disk IDs. */
    Membership with(IntToLongFunction diskOfVoter) {
        return new Membership(
                voters, learners, voters.stream().map(diskOfVoter::applyAsLong).toList());
    }

    Membership withoutDisks() {
        return new Membership(voters, learners);
    }

    /** All voters and learners except one node. */
    public List<Integer> others(int self) {
        List<Integer> others = new ArrayList<>(voters);
        others.addAll(learners);
        others.remove((Integer) self);
        return others;
    }

    /**
     * Whether at most one vote differs, so that the quorums of both memberships overlap (dissertation, section 4.1).
     */
    public boolean isOneStepFrom(Membership other) {
        return votesBesides(other) + other.votesBesides(this) <= 1;
    }

    private long votesBesides(Membership other) {
        return voters.stream()
                .filter(node -> !other.isVoter(node) || diskOf(node) != other.diskOf(node))
                .filter(node -> !isFounded() || diskOf(node) != 0)
                .count();
    }

    // Reassignment

    /**
     * The next step of a reassignment. A new replica is a learner before it votes, and voters change one at a time, so
     * their number is never off by more than one.
     *
     * @param wished the target membership
     * @param isAtWork whether a node is reachable and has caught up
     * @param leader the current leader, which is never removed here
     * @return a membership without disk IDs; empty if a learner must catch up first or only the leader is left to
     *     remove
     */
    public Optional<Membership> towards(Membership wished, IntPredicate isAtWork, int leader) {
        TreeSet<Integer> learning = new TreeSet<>(wished.voters);
        learning.addAll(wished.learners);
        voters.forEach(learning::remove);
        if (!learning.equals(new TreeSet<>(learners))) {
            return Optional.of(new Membership(voters, List.copyOf(learning)));
        }
        boolean isComplete = voters.containsAll(wished.voters);
        Optional<Integer> next = isComplete || voters.size() > wished.voters.size()
                ? voterToRemove(wished, isAtWork, leader)
                : wished.voters.stream()
                        .filter(node -> !isVoter(node) && isAtWork.test(node))
                        .findFirst();
        return next.map(node -> withOther(node, wished));
    }

    /** The voter to remove next: an unhealthy one first, and never one that the quorum needs. */
    private Optional<Integer> voterToRemove(Membership wished, IntPredicate isAtWork, int leader) {
        List<Integer> going = voters.stream()
                .filter(node -> !wished.isVoter(node) && node != leader)
                .toList();
        return Stream.concat(
                        going.stream().filter(node -> !isAtWork.test(node)),
                        going.stream().filter(isAtWork::test))
                .filter(node -> {
                    Membership rest = withOther(node, wished);
                    return rest.voters.stream().filter(isAtWork::test).count() >= rest.majority();
                })
                .findFirst();
    }

    /** This membership with the node's vote added or removed. */
    private Membership withOther(int node, Membership wished) {
        TreeSet<Integer> voting = new TreeSet<>(voters);
        TreeSet<Integer> learning = new TreeSet<>(learners);
        if (voting.remove(node)) {
            if (wished.learners.contains(node)) {
                learning.add(node);
            }
        } else {
            voting.add(node);
            learning.remove(node);
        }
        return new Membership(List.copyOf(voting), List.copyOf(learning));
    }

    /** Whether removing this voter is the only step left. */
    boolean differsOnlyBy(int voter, Membership wished) {
        return !wished.isVoter(voter) && voters.size() == wished.voters.size() + 1 && voters.containsAll(wished.voters);
    }

    /** Encodes the log record. */
    public ByteBuffer encode() {
        ByteBuffer record = ByteBuffer.allocate(HEAD_BYTES + 4 * (voters.size() + learners.size()) + 8 * disks.size());
        record.put((byte) RECORD_TYPE).put((byte) voters.size()).put((byte) learners.size());
        voters.forEach(record::putInt);
        learners.forEach(record::putInt);
        disks.forEach(record::putLong);
        return record.flip();
    }

    /**
     * Decodes a log record.
     *
     * @param record its position is unchanged
     * @return empty if it is another type of record
     * @throws IllegalArgumentException if it is a malformed membership record
     */
    public static Optional<Membership> decode(ByteBuffer record) {
        if (!record.hasRemaining() || (record.get(record.position()) & 0xFF) != RECORD_TYPE) {
            return Optional.empty();
        }
        ByteBuffer in = record.duplicate();
        try {
            in.get();
            int voterCount = in.get();
            int learnerCount = in.get();
            List<Integer> voters = nodes(in, voterCount);
            List<Integer> learners = nodes(in, learnerCount);
            List<Long> disks = new ArrayList<>();
            while (in.hasRemaining() && disks.size() < voterCount) {
                disks.add(in.getLong());
            }
            Membership membership = new Membership(voters, learners, disks);
            if (in.hasRemaining()) {
                throw new IllegalArgumentException("unexpected bytes after membership record " + membership);
            }
            return Optional.of(membership);
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("truncated membership record", e);
        }
    }

    private static List<Integer> nodes(ByteBuffer in, int count) {
        List<Integer> nodes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            nodes.add(in.getInt());
        }
        return nodes;
    }
}
