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
 * Which nodes have a replica of the partition. Voters elect leaders, and a majority of them commits; learners only copy.
 *
 * <p>A vote belongs to a node <em>with its disk</em>: who comes back with another one has forgotten whom it elected and what it vouched for. The first leader, whom everybody has to
 * elect, writes down the disks; until then the partition is not {@linkplain #isFounded founded}.
 *
 * <p>It is a record in the partition's own log, and the first of each reign:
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
 * @param disks of the voters, in their order, 0 for one that has no vote at the moment; empty before the foundation
 */
public record Membership(List<Integer> voters, List<Integer> learners, List<Long> disks) {
    /** First byte of the record. Records of the log's other writers begin with bytes below 128. */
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

    /** Nodes, whatever disks they have. */
    public Membership(List<Integer> voters, List<Integer> learners) {
        this(voters, learners, List.of());
    }

    /** Voters and no learners. */
    public static Membership of(Integer... voters) {
        return new Membership(List.of(voters), List.of());
    }

    /** How many voters make a majority. */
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

    /** Whether it is known by which disks the voters are recognised. */
    boolean isFounded() {
        return !disks.isEmpty();
    }

    /** The disk with which a node votes; 0 if it has no vote, or none that is known. */
    long diskOf(int node) {
        int index = isFounded() ? voters.indexOf(node) : -1;
        return index < 0 ? 0 : disks.get(index);
    }

    /** Whether a node has a vote that comes with such a disk; before the foundation any disk will do. */
    boolean isVoter(int node, long disk) {
        return isVoter(node) && (!isFounded() || (disk != 0 && disk == diskOf(node)));
    }

    /** The same nodes, recognised by these disks. */
    Membership with(IntToLongFunction diskOfVoter) {
        return new Membership(
                voters, learners, voters.stream().map(diskOfVoter::applyAsLong).toList());
    }

    /** The nodes only. */
    Membership withoutDisks() {
        return new Membership(voters, learners);
    }

    /** Everybody but one. */
    public List<Integer> others(int self) {
        List<Integer> others = new ArrayList<>(voters);
        others.addAll(learners);
        others.remove((Integer) self);
        return others;
    }

    /** Whether a majority of one always has somebody in common with a majority of the other (dissertation, section 4.1): at most one node votes in only one of them. */
    public boolean isOneStepFrom(Membership other) {
        return votesBesides(other) + other.votesBesides(this) <= 1;
    }

    private long votesBesides(Membership other) {
        return voters.stream()
                .filter(node -> !other.isVoter(node) || diskOf(node) != other.diskOf(node))
                .filter(node -> !isFounded() || diskOf(node) != 0)
                .count();
    }

    // Moving

    /**
     * The next step to a partition whose replicas are elsewhere. A new replica learns before it votes, and votes come and go one at a time, so there is never more than one too many or one too few.
     *
     * @param wished who is to have replicas in the end
     * @param isAtWork whether a node is heard and has everything that is committed
     * @param leader who makes the step; it stays until another one leads
     * @return nodes without disks; nothing if somebody has to learn more first, or only the leader is left to go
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
                ? firstToGo(wished, isAtWork, leader)
                : wished.voters.stream()
                        .filter(node -> !isVoter(node) && isAtWork.test(node))
                        .findFirst();
        return next.map(node -> withOther(node, wished));
    }

    /** A voter that is of no use goes first, and none goes whom a majority would miss. */
    private Optional<Integer> firstToGo(Membership wished, IntPredicate isAtWork, int leader) {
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

    /** The nodes with one more vote, or one less. */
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

    /** Whether everything is as wished but for one voter, who is to go. */
    boolean isAsWishedBut(int voter, Membership wished) {
        return !wished.isVoter(voter) && voters.size() == wished.voters.size() + 1 && voters.containsAll(wished.voters);
    }

    /** The record. */
    public ByteBuffer encode() {
        ByteBuffer record = ByteBuffer.allocate(HEAD_BYTES + 4 * (voters.size() + learners.size()) + 8 * disks.size());
        record.put((byte) RECORD_TYPE).put((byte) voters.size()).put((byte) learners.size());
        voters.forEach(record::putInt);
        learners.forEach(record::putInt);
        disks.forEach(record::putLong);
        return record.flip();
    }

    /**
     * Reads a record of the log.
     *
     * @param record its position is left alone
     * @return nothing if it is one of somebody else's
     * @throws IllegalArgumentException if it says that it is a membership and is none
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
