package io.corduroy.broker.group;

import io.corduroy.protocol.group.ConsumerHeartbeat;
import io.corduroy.protocol.group.ConsumerMember;
import io.corduroy.protocol.group.GroupMember;
import io.corduroy.protocol.group.GroupWriter;
import io.corduroy.protocol.group.MemberAssignment;
import io.corduroy.protocol.group.MemberPartition;
import io.corduroy.protocol.group.MemberSubscription;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;

/**
 * A member of Kafka's consumer protocol on its way to its target. It first gives up what it loses, and keeps its epoch until it
 * confirms that. It gains a partition only when no other member holds it.
 */
final class ReconcilingMember {
    /** For its objects, and for those of each topic's name. */
    private static final int FIXED_BYTES = 64;

    private static final int TOPIC_BYTES = 4;

    /** As recorded; it contains the next two. */
    GroupMember info = GroupMember.NONE;

    MemberSubscription subscription = MemberSubscription.NONE;
    MemberAssignment assignment = MemberAssignment.NONE;

    /** Without its partitions, for which {@link GroupTopics} reserves room. */
    long bytes;

    long sessionEndMs;
    long revocationEndMs = Long.MAX_VALUE;

    /** When its pattern was last looked up; 0 if that is due. */
    long matchedMs;

    private List<MemberPartition> target = List.of();
    private boolean settled;

    /** Held partitions that it has not reported yet. A new leader knows of none. */
    private final Set<MemberPartition> untaken = new TreeSet<>();

    static long bytesOf(GroupMember identity, MemberSubscription subscription) {
        return FIXED_BYTES
                + (long) TOPIC_BYTES * subscription.topics().size()
                + GroupWriter.sizeOf(new ConsumerMember(subscription, MemberAssignment.NONE, List.of()).into(identity));
    }

    void set(GroupMember identity, MemberSubscription newSubscription, MemberAssignment newAssignment, long nowMs) {
        if (newAssignment.revoking().isEmpty()) {
            revocationEndMs = Long.MAX_VALUE;
        } else if (!newAssignment.equals(assignment)) {
            revocationEndMs = nowMs + identity.rebalanceTimeoutMs();
        }
        // A target that was computed for another subscription would move partitions in vain.
        List<MemberPartition> aim = newSubscription.equals(subscription) ? target : newAssignment.assigned();
        subscription = newSubscription;
        assignment = newAssignment;
        untaken.retainAll(assignment.held().keySet());
        info = new ConsumerMember(subscription, assignment, List.of()).into(identity);
        bytes = bytesOf(identity, subscription);
        aimAt(aim.stream().filter(each -> subscription.covers(each.topic())).toList());
    }

    void aimAt(List<MemberPartition> newTarget) {
        target = newTarget;
        settled = assignment.revoking().isEmpty() && assignment.assigned().equals(target);
    }

    boolean isSettled() {
        return settled && !isAway();
    }

    boolean isAway() {
        return assignment.epoch() == ConsumerHeartbeat.AWAY;
    }

    long dueMs() {
        return Math.min(sessionEndMs, revocationEndMs);
    }

    /** The topics that it subscribes to or still holds. */
    Set<String> usedTopics() {
        Set<String> used = new TreeSet<>(subscription.topics());
        assignment.held().keySet().forEach(each -> used.add(each.topic()));
        return used;
    }

    GroupMember withTarget() {
        return new ConsumerMember(subscription, assignment, target).into(info);
    }

    /** A member that has missed a response has its previous epoch, and nothing but what it holds here. */
    boolean accepts(int epoch, ConsumerHeartbeat heartbeat) {
        return epoch == assignment.epoch()
                || (epoch == assignment.previousEpoch()
                        && unnamed(assignment.held().keySet())
                                .containsAll(heartbeat.owned().orElse(List.of())));
    }

    void onReported(List<MemberPartition> owned) {
        Set<MemberPartition> reported = unnamed(owned);
        untaken.clear();
        assignment.held().keySet().stream()
                .filter(each -> !reported.contains(each.withoutName()))
                .forEach(untaken::add);
    }

    /** Its assignment after a heartbeat that joins, or has the current epoch. */
    MemberAssignment next(ConsumerHeartbeat heartbeat, boolean joins, GroupTopics topics, IntSupplier newEpoch) {
        boolean released = disowns(heartbeat, assignment.revoking(), topics);
        if (!joins && !released && (settled || !assignment.revoking().isEmpty())) {
            return assignment;
        }
        Set<MemberPartition> wanted = new TreeSet<>(target);
        NavigableMap<MemberPartition, Integer> held = joins ? new TreeMap<>() : assignment.withoutRevoking();
        if (!isStarting(heartbeat) && disowns(heartbeat, outside(wanted, held.keySet()), topics)) {
            // It never took them, so it would see no change to confirm.
            held.keySet().retainAll(wanted);
            released = true;
        }
        List<MemberPartition> lost = outside(wanted, held.keySet());
        List<MemberPartition> gained = target.stream()
                .filter(each -> lost.isEmpty()
                        && !held.containsKey(each)
                        && (!topics.isHeld(each) || assignment.held().containsKey(each)))
                .toList();
        if (!joins && !released && gained.isEmpty()) {
            return new MemberAssignment(assignment.epoch(), assignment.previousEpoch(), held, lost);
        }
        int epoch = newEpoch.getAsInt();
        gained.forEach(each -> held.put(each, epoch));
        untaken.addAll(gained);
        return new MemberAssignment(epoch, joins ? ConsumerHeartbeat.JOIN : assignment.epoch(), held, lost);
    }

    /**
     * Whether there are such partitions, and the member has none of them. Without a report it may be about to take them, unless it
     * cannot resolve their topic IDs; then no report would ever come.
     */
    private boolean disowns(ConsumerHeartbeat heartbeat, Collection<MemberPartition> partitions, GroupTopics topics) {
        return !partitions.isEmpty()
                && untaken.containsAll(partitions)
                && (heartbeat.owned().isPresent()
                        || partitions.stream().noneMatch(each -> topics.isResolvable(each) && !isLostMatch(each)));
    }

    /** A client that repeats its subscription and has nothing may be taking its first assignment right now. It will report again. */
    private static boolean isStarting(ConsumerHeartbeat heartbeat) {
        return (heartbeat.names().isPresent() || heartbeat.pattern().isPresent())
                && heartbeat.owned().filter(List::isEmpty).isPresent();
    }

    /** A pattern's look-up omits a deleted topic. */
    private boolean isLostMatch(MemberPartition partition) {
        return !subscription.pattern().isEmpty() && !subscription.covers(partition.topic());
    }

    private static List<MemberPartition> outside(Set<MemberPartition> wanted, Set<MemberPartition> held) {
        return held.stream().filter(each -> !wanted.contains(each)).toList();
    }

    private static Set<MemberPartition> unnamed(Collection<MemberPartition> partitions) {
        return partitions.stream().map(MemberPartition::withoutName).collect(Collectors.toCollection(TreeSet::new));
    }
}
