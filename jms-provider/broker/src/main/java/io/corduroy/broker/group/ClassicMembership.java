package io.corduroy.broker.group;

import io.corduroy.broker.record.GroupRecord;
import io.corduroy.protocol.group.ConsumerProtocol;
import io.corduroy.protocol.group.GroupError;
import io.corduroy.protocol.group.GroupMember;
import io.corduroy.protocol.group.GroupRequest;
import io.corduroy.protocol.group.GroupResponse;
import io.corduroy.protocol.group.GroupState;
import io.corduroy.protocol.group.GroupView;
import io.corduroy.protocol.group.NamedBytes;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The members of a group that uses Kafka's classic protocol, and their rebalances.
 *
 * <pre>
 * any                  to PREPARING_REBALANCE   a member joins, changes its metadata, leaves or times out
 * PREPARING_REBALANCE  to COMPLETING_REBALANCE  all have joined and any initial delay is over, or the rebalance timeout has passed; recorded
 * PREPARING_REBALANCE  to EMPTY                 no member is left; recorded
 * COMPLETING_REBALANCE to STABLE                the leader has sent the assignment; recorded
 * </pre>
 */
final class ClassicMembership implements GroupMembership {
    private static final Logger LOG = LoggerFactory.getLogger(ClassicMembership.class);

    private static final int MIN_SESSION_TIMEOUT_MS = 6_000;
    private static final int MAX_SESSION_TIMEOUT_MS = 1_800_000;
    private static final int MAX_PROTOCOLS = 32;
    private static final int MAX_PROTOCOL_NAME_LENGTH = 255;
    private static final int RESERVED_ID_BYTES = 200;

    private final String name;
    private final GroupContext context;
    private final LongPredicate mayGrowBy;
    private final Map<String, MemberState> members = new LinkedHashMap<>();

    /** IDs that were assigned but have not joined yet, with the time at which they lapse. */
    private final Map<String, Long> reservedIds = new LinkedHashMap<>();

    private GroupState state;
    private int generation;
    private long changedMs;
    private String protocolType;
    private String protocol;
    private String leader;

    /** When the members that have not joined, or not synced, are removed. */
    private long phaseEndMs = Long.MAX_VALUE;

    /** The end of the wait for more members, during the first rebalance of a group that was empty. */
    private long delayEndMs = Long.MAX_VALUE;

    /** Continues from a recorded generation. Every member gets a whole session timeout to find this coordinator. */
    ClassicMembership(GroupView recorded, GroupContext context, LongPredicate mayGrowBy) {
        this.mayGrowBy = mayGrowBy;
        this.context = context;
        name = recorded.name();
        state = recorded.state();
        generation = recorded.generation();
        changedMs = recorded.changedMs();
        protocolType = recorded.protocolType();
        protocol = recorded.protocol();
        leader = recorded.usesConsumerProtocol() ? "" : recorded.leader();
        recorded.members()
                .forEach(each -> members.put(each.id(), new MemberState(protocolType, each, context.nowMs())));
        if (state == GroupState.COMPLETING_REBALANCE) {
            rebalance("the coordinator changed");
        }
    }

    // Requests

    void join(GroupRequest request, String user, Consumer<GroupResponse> reply) {
        GroupMember requested = request.member();
        MemberState old = find(requested);
        GroupError error = checkJoin(request);
        if (error != GroupError.NONE) {
            reply.accept(GroupResponse.of(error));
            return;
        }
        boolean isNew = requested.id().isEmpty();
        String id = isNew
                ? context.newMemberId(requested.isStatic() ? requested.instanceId() : requested.clientId())
                : requested.id();
        GroupMember info = old == null
                ? requested.withIdentity(id, requested.instanceId(), user).withAssignment(GroupMember.NO_BYTES)
                : requested
                        .withIdentity(id, old.info().instanceId(), user)
                        .withAssignment(old.info().assignment());
        MemberState member = new MemberState(request.protocolType(), info, context.nowMs());
        reservedIds.remove(id);
        if (!admits(member.bytes() - (old == null ? 0 : old.bytes()))) {
            reply.accept(GroupResponse.of(GroupError.GROUP_MAX_SIZE_REACHED));
        } else if (isNew && !requested.isStatic() && request.operation() == GroupRequest.Operation.JOIN_IN_TWO_STEPS) {
            reservedIds.put(id, member.sessionEndMs());
            reply.accept(new GroupResponse(GroupError.MEMBER_ID_REQUIRED, id, List.of()));
        } else if (old != null && !isNew && isRepeatedJoin(old, requested)) {
            old.touch(context.nowMs());
            reply.accept(joined(old));
        } else {
            protocolType = request.protocolType();
            enter(member, old, request.initialDelayMs(), reply);
        }
    }

    private GroupError checkJoin(GroupRequest request) {
        GroupMember requested = request.member();
        if (requested.sessionTimeoutMs() < MIN_SESSION_TIMEOUT_MS
                || requested.sessionTimeoutMs() > MAX_SESSION_TIMEOUT_MS) {
            return GroupError.INVALID_SESSION_TIMEOUT;
        }
        String type = request.protocolType();
        boolean wellFormed = !type.isEmpty()
                && type.length() <= MAX_PROTOCOL_NAME_LENGTH
                && requested.protocols().size() <= MAX_PROTOCOLS
                && requested.protocols().stream().allMatch(each -> each.name().length() <= MAX_PROTOCOL_NAME_LENGTH);
        if (!wellFormed
                || (!members.isEmpty() && !type.equals(protocolType))
                || commonProtocols(requested).isEmpty()) {
            return GroupError.INCONSISTENT_GROUP_PROTOCOL;
        }
        boolean reserved = !requested.isStatic() && reservedIds.containsKey(requested.id());
        return requested.id().isEmpty() || reserved ? GroupError.NONE : checkMember(requested);
    }

    /** The member has missed its response. The leader of a stable group, though, joins to ask for a rebalance. */
    private boolean isRepeatedJoin(MemberState old, GroupMember requested) {
        return old.info().protocols().equals(requested.protocols())
                && (state == GroupState.COMPLETING_REBALANCE
                        || (state == GroupState.STABLE && !old.id().equals(leader)));
    }

    private void enter(MemberState member, @Nullable MemberState old, int delayMs, Consumer<GroupResponse> reply) {
        boolean delays = old == null && delayMs > 0 && (state == GroupState.EMPTY || delayEndMs != Long.MAX_VALUE);
        members.put(member.id(), member);
        if (old != null && !old.id().equals(member.id())) {
            remove(old, GroupError.FENCED_INSTANCE_ID);
            // The response names the former leader: a stable group would not pass on a new assignment (KIP-345).
            // With the members, the leader can watch their topics for added partitions (KIP-814).
            GroupResponse unchanged = GroupResponse.of(member.id(), leader.equals(old.id()) ? view() : view(List.of()));
            leader = leader.equals(old.id()) ? member.id() : leader;
            if (state == GroupState.STABLE
                    && selectProtocol().equals(protocol)
                    && member.topics().equals(old.topics())) {
                record();
                reply.accept(unchanged);
                return;
            }
        } else if (old != null) {
            old.respond(GroupResponse.of(GroupError.REBALANCE_IN_PROGRESS), context.nowMs());
        }
        prepare("a member joined");
        if (delays) {
            delayEndMs = context.nowMs() + delayMs;
        }
        member.hold(reply, context.nowMs());
        completeIfAllJoined();
    }

    void sync(GroupRequest request, Consumer<GroupResponse> reply) {
        GroupError error = heartbeat(request);
        if (error != GroupError.NONE) {
            reply.accept(GroupResponse.of(error));
            return;
        }
        MemberState member = Objects.requireNonNull(find(request.member()));
        member.synced = true;
        member.hold(reply, context.nowMs());
        if (state == GroupState.STABLE) {
            sendAssignment(member);
        } else if (member.id().equals(leader)) {
            assign(member, request.assignments());
        }
    }

    private void assign(MemberState sender, List<NamedBytes> assignments) {
        Map<String, ByteBuffer> byId = new HashMap<>();
        assignments.forEach(each -> byId.put(each.name(), each.bytes()));
        Function<MemberState, ByteBuffer> assigned = member -> byId.getOrDefault(member.id(), GroupMember.NO_BYTES);
        long growth = members.values().stream()
                .mapToLong(each -> assigned.apply(each).remaining()
                        - each.info().assignment().remaining())
                .sum();
        if (!admits(growth)) {
            sender.respond(GroupResponse.of(GroupError.GROUP_MAX_SIZE_REACHED), context.nowMs());
            rebalance("the assignment is too large");
            return;
        }
        members.values().forEach(member -> member.assign(assigned.apply(member)));
        transition(GroupState.STABLE, "the leader sent the assignment");
        record();
        members.values().forEach(this::sendAssignment);
    }

    GroupError heartbeat(GroupRequest request) {
        return renewSession(request, GroupState.PREPARING_REBALANCE);
    }

    /** Members commit until they rejoin. Other clients may commit only while there are no members. */
    @Override
    public GroupError checkCommit(GroupRequest request) {
        return request.generation() < 0 && isEmpty()
                ? GroupError.NONE
                : renewSession(request, GroupState.COMPLETING_REBALANCE);
    }

    @Override
    public GroupError checkTransactionalCommit(GroupRequest request) {
        boolean anonymous = request.member().id().isEmpty() && !request.member().isStatic();
        if (request.generation() < 0 && (anonymous || isEmpty())) {
            return GroupError.NONE;
        }
        GroupError error = checkMember(request.member());
        return error == GroupError.NONE && request.generation() != generation ? GroupError.ILLEGAL_GENERATION : error;
    }

    private GroupError renewSession(GroupRequest request, GroupState rejectedIn) {
        GroupError error = checkMember(request.member());
        if (error != GroupError.NONE) {
            return error;
        }
        if (request.generation() != generation) {
            return GroupError.ILLEGAL_GENERATION;
        }
        Objects.requireNonNull(find(request.member())).touch(context.nowMs());
        return state == rejectedIn ? GroupError.REBALANCE_IN_PROGRESS : GroupError.NONE;
    }

    @Override
    public GroupError leave(GroupMember requested) {
        if (reservedIds.remove(requested.id()) != null) {
            return GroupError.NONE;
        }
        MemberState member = find(requested);
        if (member == null || !(requested.id().isEmpty() || requested.id().equals(member.id()))) {
            return checkMember(requested);
        }
        remove(member, GroupError.UNKNOWN_MEMBER_ID);
        rebalance("a member left");
        return GroupError.NONE;
    }

    private GroupError checkMember(GroupMember requested) {
        MemberState member = find(requested);
        if (member == null) {
            return GroupError.UNKNOWN_MEMBER_ID;
        }
        return member.id().equals(requested.id()) ? GroupError.NONE : GroupError.FENCED_INSTANCE_ID;
    }

    private @Nullable MemberState find(GroupMember requested) {
        return requested.isStatic()
                ? members.values().stream()
                        .filter(each -> each.info().instanceId().equals(requested.instanceId()))
                        .findFirst()
                        .orElse(null)
                : members.get(requested.id());
    }

    // Timeouts

    @Override
    public void onTimer() {
        long nowMs = context.nowMs();
        reservedIds.values().removeIf(endMs -> endMs <= nowMs);
        if (removeAll(member -> member.sessionEndMs() <= nowMs)) {
            rebalance("a member's session timed out");
        }
        if (delayEndMs <= nowMs) {
            delayEndMs = Long.MAX_VALUE;
            completeIfAllJoined();
        }
        if (phaseEndMs > nowMs) {
            return;
        }
        phaseEndMs = Long.MAX_VALUE;
        if (state == GroupState.PREPARING_REBALANCE) {
            removeAll(member -> !member.isWaiting() && !member.info().isStatic());
            completeJoin();
        } else if (removeAll(member -> !member.synced)) {
            rebalance("a member did not sync in time");
        }
    }

    @Override
    public long nextDueMs() {
        return LongStream.concat(
                        members.values().stream().mapToLong(MemberState::sessionEndMs),
                        reservedIds.values().stream().mapToLong(Long::longValue))
                .reduce(Math.min(phaseEndMs, delayEndMs), Math::min);
    }

    // Rebalancing

    private void rebalance(String why) {
        prepare(why);
        completeIfAllJoined();
    }

    private void prepare(String why) {
        if (state != GroupState.PREPARING_REBALANCE) {
            members.values()
                    .forEach(each -> each.respond(GroupResponse.of(GroupError.REBALANCE_IN_PROGRESS), context.nowMs()));
            transition(GroupState.PREPARING_REBALANCE, why);
            startPhase();
        }
    }

    private void completeIfAllJoined() {
        if (isEmpty()
                || (delayEndMs == Long.MAX_VALUE && members.values().stream().allMatch(MemberState::isWaiting))) {
            completeJoin();
        }
    }

    private void completeJoin() {
        List<String> joined = members.values().stream()
                .filter(MemberState::isWaiting)
                .map(MemberState::id)
                .toList();
        delayEndMs = Long.MAX_VALUE;
        startPhase();
        if (joined.isEmpty() && !isEmpty()) {
            return; // only static members are left, until one of them joins or their sessions time out
        }
        generation++;
        changedMs = context.wallClockMs();
        if (isEmpty()) {
            protocol = "";
            leader = "";
            transition(GroupState.EMPTY, "no member is left");
        } else {
            protocol = selectProtocol();
            leader = joined.contains(leader) ? leader : joined.get(0);
            transition(GroupState.COMPLETING_REBALANCE, "the members joined");
        }
        record(); // before any member learns the number, so that no later coordinator uses it again
        for (MemberState member : members.values()) {
            member.synced = false;
            member.respond(joined(member), context.nowMs());
        }
    }

    private void startPhase() {
        phaseEndMs = members.values().stream()
                .mapToLong(each -> context.nowMs() + each.info().rebalanceTimeoutMs())
                .max()
                .orElse(Long.MAX_VALUE);
    }

    /** Each member votes for the first of its protocols that all support. */
    private String selectProtocol() {
        List<String> candidates =
                commonProtocols(members.values().iterator().next().info());
        Map<String, Integer> votes = new TreeMap<>();
        for (MemberState member : members.values()) {
            member.info().protocols().stream()
                    .map(NamedBytes::name)
                    .filter(candidates::contains)
                    .findFirst()
                    .ifPresent(choice -> votes.merge(choice, 1, Integer::sum));
        }
        return Collections.max(votes.entrySet(), Map.Entry.comparingByValue()).getKey();
    }

    private List<String> commonProtocols(GroupMember member) {
        return member.protocols().stream()
                .map(NamedBytes::name)
                .filter(each -> members.values().stream()
                        .allMatch(other -> other.info().metadata(each).isPresent()))
                .toList();
    }

    private boolean removeAll(Predicate<MemberState> condition) {
        List<MemberState> found = members.values().stream().filter(condition).toList();
        found.forEach(member -> remove(member, GroupError.UNKNOWN_MEMBER_ID));
        return !found.isEmpty();
    }

    private void remove(MemberState member, GroupError error) {
        members.remove(member.id());
        member.respond(GroupResponse.of(error), context.nowMs());
    }

    private void transition(GroupState next, String why) {
        LOG.info(
                "consumer group changed state: group={} from={} to={} generation={} members={} reason={}",
                name,
                state.label(),
                next.label(),
                generation,
                members.size(),
                why);
        state = next;
    }

    private void record() {
        context.append(GroupRecord.generation(view()));
    }

    private boolean admits(long growthBytes) {
        return growthBytes <= 0 || mayGrowBy.test(growthBytes);
    }

    private GroupResponse joined(MemberState member) {
        return GroupResponse.of(member.id(), member.id().equals(leader) ? view() : view(List.of()));
    }

    private void sendAssignment(MemberState member) {
        member.respond(GroupResponse.of(member.id(), view(List.of(member.info()))), context.nowMs());
    }

    // Queries

    @Override
    public boolean isEmpty() {
        return members.isEmpty();
    }

    @Override
    public boolean isOpaque() {
        return !isEmpty() && !protocolType.equals(ConsumerProtocol.TYPE);
    }

    @Override
    public long changedMs() {
        return changedMs;
    }

    @Override
    public Set<String> topics() {
        Set<String> topics = new TreeSet<>();
        members.values().forEach(member -> topics.addAll(member.topics()));
        return topics;
    }

    @Override
    public boolean isSubscribedTo(String topic) {
        return members.values().stream().anyMatch(member -> member.topics().contains(topic));
    }

    @Override
    public long bytes() {
        return members.values().stream().mapToLong(MemberState::bytes).sum()
                + (long) RESERVED_ID_BYTES * reservedIds.size();
    }

    @Override
    public GroupView view() {
        return view(members.values().stream().map(MemberState::info).toList());
    }

    private GroupView view(List<GroupMember> shown) {
        return new GroupView(name, state, generation, changedMs, protocolType, protocol, leader, shown, List.of());
    }
}
