package io.corduroy.broker.group;

import io.corduroy.broker.record.GroupRecord;
import io.corduroy.protocol.group.ConsumerHeartbeat;
import io.corduroy.protocol.group.ConsumerHeartbeat.TopicSize;
import io.corduroy.protocol.group.ConsumerMember;
import io.corduroy.protocol.group.ConsumerProtocol;
import io.corduroy.protocol.group.GroupError;
import io.corduroy.protocol.group.GroupMember;
import io.corduroy.protocol.group.GroupRequest;
import io.corduroy.protocol.group.GroupResponse;
import io.corduroy.protocol.group.GroupState;
import io.corduroy.protocol.group.GroupView;
import io.corduroy.protocol.group.MemberAssignment;
import io.corduroy.protocol.group.MemberPartition;
import io.corduroy.protocol.group.MemberSubscription;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The members of a group that uses Kafka's consumer protocol (KIP-848), in which the coordinator assigns. Each change of a member is
 * one record. The target assignment follows from the recorded members and the topics, so a new leader computes it again.
 *
 * <p>Unlike in Kafka, a member's epoch rises only with its own assignment, so a change records nothing for the other members.
 */
final class ConsumerMembership implements GroupMembership {
    private static final Logger LOG = LoggerFactory.getLogger(ConsumerMembership.class);
    private static final int ASSIGNMENT_INTERVAL_MS = 1_000;

    /** A pattern's look-up lists all topics, so the members of a large group take turns. */
    private static final int MATCH_INTERVAL_MS_PER_MEMBER = 500;

    private final String name;
    private final GroupContext context;
    private final LongPredicate mayGrowBy;
    private final Map<String, ReconcilingMember> members = new TreeMap<>();
    private final GroupTopics topics = new GroupTopics();

    /** The highest that any member has had. */
    private int epoch;

    private long changedMs;

    private boolean targetOutdated = true;
    private long assignedMs = Long.MIN_VALUE / 2;

    /** Continues from the log. Every member gets a whole session timeout to find this coordinator. */
    ConsumerMembership(GroupView recorded, GroupContext context, LongPredicate mayGrowBy) {
        this.context = context;
        this.mayGrowBy = mayGrowBy;
        name = recorded.name();
        epoch = recorded.generation();
        changedMs = recorded.changedMs();
        for (GroupMember info : recorded.members()) {
            ConsumerMember stored = ConsumerMember.of(info);
            ReconcilingMember member = new ReconcilingMember();
            update(member, info, stored.subscription(), stored.assignment());
            member.sessionEndMs = context.nowMs() + info.sessionTimeoutMs();
            stored.assignment()
                    .held()
                    .keySet()
                    .forEach(each -> topics.learn(new TopicSize(each.topic(), each.topicId(), each.index() + 1)));
        }
    }

    // Heartbeats

    /**
     * Responds with the member. The group's state in the response is {@code STABLE} unless that member awaits a change.
     *
     * @param mayConsume the user's right on a topic
     */
    GroupResponse heartbeat(
            GroupRequest request, ConsumerHeartbeat heartbeat, String user, Predicate<String> mayConsume) {
        ReconcilingMember known = find(request.member());
        GroupError error = check(known, request, heartbeat, user);
        if (error != GroupError.NONE) {
            return GroupResponse.of(error);
        }
        ReconcilingMember member = known != null ? known : new ReconcilingMember();
        member.sessionEndMs = context.nowMs() + request.member().sessionTimeoutMs();
        if (request.generation() < 0) {
            stop(member, request.generation());
            return GroupResponse.of(GroupError.NONE);
        }
        boolean joins = request.generation() == ConsumerHeartbeat.JOIN;
        GroupMember identity = identityOf(member.info, request.member(), user);
        MemberSubscription wanted = changed(
                joins ? MemberSubscription.NONE : member.subscription,
                member.subscription.matched(),
                heartbeat,
                mayConsume);
        if (heartbeat.topics().isEmpty() && needsLookUp(member, wanted)) {
            GroupMember asking = new ConsumerMember(wanted, MemberAssignment.NONE, List.of()).into(identity);
            return new GroupResponse(
                    GroupError.TOPICS_REQUIRED, "", List.of(view(GroupState.ASSIGNING, List.of(asking))));
        }
        GroupMember before = member.info;
        List<String> newMatches =
                wanted.matched().stream().filter(each -> !isSubscribedTo(each)).toList();
        error = subscribe(member, identity, wanted, heartbeat);
        if (error != GroupError.NONE) {
            return GroupResponse.of(error);
        }
        if (!joins && !newMatches.isEmpty()) {
            shareMatches(member, newMatches);
        }
        assignIfDue();
        heartbeat.owned().ifPresent(member::onReported);
        // A member with its previous epoch first gets the response that it missed.
        if (joins || request.generation() == member.assignment.epoch()) {
            MemberAssignment next = member.next(heartbeat, joins, topics, () -> ++epoch);
            if (!next.equals(member.assignment)) {
                update(member, identity, wanted, next);
            }
        }
        recordChange(before, member.info);
        return GroupResponse.of(
                identity.id(),
                view(
                        member.isSettled() && !targetOutdated ? GroupState.STABLE : GroupState.RECONCILING,
                        List.of(member.info)));
    }

    private GroupError check(
            @Nullable ReconcilingMember known, GroupRequest request, ConsumerHeartbeat heartbeat, String user) {
        GroupMember requested = request.member();
        ReconcilingMember sameId = members.get(requested.id());
        if (sameId != null && !sameId.info.user().equals(user)) {
            return GroupError.GROUP_AUTHORIZATION_FAILED;
        }
        if (request.generation() == ConsumerHeartbeat.JOIN) {
            if (known == sameId) {
                return GroupError.NONE;
            }
            return sameId != null
                    ? GroupError.FENCED_INSTANCE_ID
                    : Objects.requireNonNull(known).isAway() ? GroupError.NONE : GroupError.UNRELEASED_INSTANCE_ID;
        }
        if (known == null || known != sameId) {
            return known == null ? GroupError.UNKNOWN_MEMBER_ID : GroupError.FENCED_INSTANCE_ID;
        }
        return request.generation() < 0 || known.accepts(request.generation(), heartbeat)
                ? GroupError.NONE
                : GroupError.FENCED_MEMBER_EPOCH;
    }

    private @Nullable ReconcilingMember find(GroupMember requested) {
        return requested.isStatic()
                ? members.values().stream()
                        .filter(each -> each.info.instanceId().equals(requested.instanceId()))
                        .findFirst()
                        .orElse(null)
                : members.get(requested.id());
    }

    /** Equal to the old member unless the request changes it. */
    private GroupMember identityOf(GroupMember old, GroupMember requested, String user) {
        return new GroupMember(
                requested.id().isEmpty() ? context.newMemberId(requested.clientId()) : requested.id(),
                requested.isStatic() ? requested.instanceId() : old.instanceId(),
                requested.clientId(),
                requested.host(),
                user,
                requested.sessionTimeoutMs(),
                requested.rebalanceTimeoutMs() < 0 ? old.rebalanceTimeoutMs() : requested.rebalanceTimeoutMs(),
                old.protocols(),
                old.assignment());
    }

    private static MemberSubscription changed(
            MemberSubscription old, List<String> matched, ConsumerHeartbeat heartbeat, Predicate<String> mayConsume) {
        Stream<String> found =
                heartbeat.topics().map(all -> all.stream().map(TopicSize::name)).orElseGet(matched::stream);
        return new MemberSubscription(
                heartbeat.names().orElse(old.names()),
                heartbeat.pattern().orElse(old.pattern()),
                found.filter(mayConsume).toList(),
                heartbeat.assignor().orElse(old.assignor()));
    }

    private boolean needsLookUp(ReconcilingMember member, MemberSubscription wanted) {
        long nowMs = context.nowMs();
        if (wanted.pattern().isEmpty()) {
            return !wanted.names().stream().allMatch(topic -> topics.isFresh(topic, nowMs));
        }
        long intervalMs = Math.max(GroupTopics.FRESH_MS, (long) MATCH_INTERVAL_MS_PER_MEMBER * members.size());
        return !wanted.equals(member.subscription) || nowMs - member.matchedMs >= intervalMs;
    }

    /** Changes nothing if it fails. */
    private GroupError subscribe(
            ReconcilingMember member, GroupMember identity, MemberSubscription wanted, ConsumerHeartbeat heartbeat) {
        MemberSubscription old = member.subscription;
        boolean differs = !wanted.equals(old) || !identity.equals(member.info);
        if (!differs && heartbeat.topics().isEmpty()) {
            return GroupError.NONE;
        } else if (differs && context.isDiskFull()) {
            return GroupError.COORDINATOR_NOT_AVAILABLE;
        }
        Map<String, TopicSize> found = new TreeMap<>();
        heartbeat.topics().orElse(List.of()).stream()
                .filter(each -> wanted.covers(each.name()))
                .forEach(each -> found.put(each.name(), each));
        long growth = ReconcilingMember.bytesOf(identity, wanted)
                - member.bytes
                + topics.growth(member.usedTopics(), wanted.topics(), found);
        if (growth > 0 && !mayGrowBy.test(growth)) {
            return GroupError.GROUP_MAX_SIZE_REACHED;
        }
        if (differs) {
            update(member, identity, wanted, member.assignment);
            targetOutdated |= !wanted.equals(old);
        }
        found.values().forEach(each -> targetOutdated |= topics.onLookedUp(each, context.nowMs()));
        if (member.matchedMs != 0
                && wanted.pattern().equals(old.pattern())
                && !wanted.matched().equals(old.matched())) {
            members.values().forEach(each -> each.matchedMs = 0); // a topic was created or deleted
        }
        member.matchedMs = heartbeat.topics().isPresent() ? context.nowMs() : member.matchedMs;
        return GroupError.NONE;
    }

    /**
     * Adds new topics to the other members with the same pattern, or the finder would get all their partitions and soon lose most.
     * Each member's own look-up and rights still decide before it gets any.
     */
    private void shareMatches(ReconcilingMember finder, List<String> found) {
        for (ReconcilingMember other : List.copyOf(members.values())) {
            MemberSubscription old = other.subscription;
            if (other != finder && old.pattern().equals(finder.subscription.pattern())) {
                GroupMember before = other.info;
                List<String> matched =
                        Stream.concat(old.matched().stream(), found.stream()).toList();
                MemberSubscription wider = new MemberSubscription(old.names(), old.pattern(), matched, old.assignor());
                other.matchedMs = 0;
                if (subscribe(other, before, wider, ConsumerHeartbeat.UNCHANGED) != GroupError.NONE) {
                    return;
                }
                recordChange(before, other.info);
            }
        }
    }

    // The target

    private void assignIfDue() {
        if (!targetOutdated || (members.size() > 1 && context.nowMs() - assignedMs < ASSIGNMENT_INTERVAL_MS)) {
            return;
        }
        targetOutdated = false;
        assignedMs = context.nowMs();

        List<ReconcilingMember> ordered = members.values().stream() // a static member keeps its place when it restarts
                .sorted(Comparator.comparing(each -> each.info.instanceId()))
                .toList();
        Assignors assignors = new Assignors(
                ordered.stream()
                        .map(each -> new Assignors.Claim(each.subscription.topics(), each.assignment.assigned()))
                        .toList(),
                topics::size);
        List<List<MemberPartition>> targets =
                preferredAssignor().equals(MemberSubscription.RANGE) ? assignors.range() : assignors.uniform();
        for (int i = 0; i < ordered.size(); i++) {
            ordered.get(i).aimAt(targets.get(i));
        }
    }

    private String preferredAssignor() {
        return votesFor(MemberSubscription.RANGE) > votesFor(MemberSubscription.UNIFORM)
                ? MemberSubscription.RANGE
                : MemberSubscription.UNIFORM;
    }

    private long votesFor(String candidate) {
        return members.values().stream()
                .filter(each -> each.subscription.assignor().equals(candidate))
                .count();
    }

    // Commits

    /** A commit may race with a new epoch, so it counts if the member has held its partitions ever since (KIP-1251). */
    @Override
    public GroupError checkCommit(GroupRequest request) {
        int given = request.generation();
        ReconcilingMember member = members.get(request.member().id());
        if (member == null) {
            return given < 0 && isEmpty() ? GroupError.NONE : GroupError.UNKNOWN_MEMBER_ID;
        }
        MemberAssignment own = member.assignment;
        boolean current = given == own.epoch()
                || (given < own.epoch()
                        && request.offsets().stream().allMatch(each -> own.holdsSince(each.key(), given)));
        return current ? GroupError.NONE : GroupError.STALE_MEMBER_EPOCH;
    }

    @Override
    public GroupError checkTransactionalCommit(GroupRequest request) {
        boolean anonymous = request.generation() < 0
                && request.member().id().isEmpty()
                && !request.member().isStatic();
        GroupError error = anonymous ? GroupError.NONE : checkCommit(request);
        return error == GroupError.STALE_MEMBER_EPOCH ? GroupError.ILLEGAL_GENERATION : error;
    }

    // Leaving

    private void stop(ReconcilingMember member, int leavingEpoch) {
        GroupMember before = member.info;
        if (leavingEpoch == ConsumerHeartbeat.AWAY && before.isStatic()) {
            update(
                    member,
                    before,
                    member.subscription,
                    new MemberAssignment(
                            ConsumerHeartbeat.AWAY,
                            ConsumerHeartbeat.JOIN,
                            member.assignment.withoutRevoking(),
                            List.of()));
            recordChange(before, member.info);
        } else {
            remove(member, "it left");
        }
    }

    @Override
    public GroupError leave(GroupMember requested) {
        ReconcilingMember member = find(requested);
        if (member == null) {
            return GroupError.UNKNOWN_MEMBER_ID;
        } else if (!requested.id().isEmpty() && !requested.id().equals(member.info.id())) {
            return GroupError.FENCED_INSTANCE_ID;
        }
        remove(member, "an administrator removed it");
        return GroupError.NONE;
    }

    @Override
    public void onTimer() {
        long nowMs = context.nowMs();
        for (ReconcilingMember member :
                members.values().stream().filter(each -> each.dueMs() <= nowMs).toList()) {
            remove(
                    member,
                    member.sessionEndMs <= nowMs ? "its session timed out" : "it did not give up partitions in time");
        }
    }

    @Override
    public long nextDueMs() {
        return members.values().stream()
                .mapToLong(ReconcilingMember::dueMs)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    // Changes

    private void update(
            ReconcilingMember member,
            GroupMember identity,
            MemberSubscription subscription,
            MemberAssignment assignment) {
        Set<String> used = member.usedTopics();
        topics.setHeld(member.assignment.held().keySet(), false);
        members.remove(member.info.id());
        member.set(identity, subscription, assignment, context.nowMs());
        members.put(identity.id(), member);
        topics.count(member.usedTopics(), 1);
        topics.count(used, -1);
        topics.setHeld(assignment.held().keySet(), true);
    }

    private void remove(ReconcilingMember member, String why) {
        topics.setHeld(member.assignment.held().keySet(), false);
        topics.count(member.usedTopics(), -1);
        members.remove(member.info.id());
        targetOutdated = true;
        log(member.info, why);
        record(List.of(GroupMember.named(member.info.id(), "")));
    }

    private void recordChange(GroupMember before, GroupMember after) {
        if (!before.id().equals(after.id())) {
            log(after, "it joined");
            record(before.id().isEmpty() ? List.of(after) : List.of(GroupMember.named(before.id(), ""), after));
        } else if (!before.equals(after)) {
            record(List.of(after));
        }
    }

    private void record(List<GroupMember> changed) {
        changedMs = context.wallClockMs();
        context.append(GroupRecord.members(view(isEmpty() ? GroupState.EMPTY : GroupState.STABLE, changed)));
    }

    private void log(GroupMember member, String why) {
        LOG.info(
                "consumer group changed a member: group={} member={} members={} reason={}",
                ConsumerGroup.printable(name),
                ConsumerGroup.printable(member.id()),
                members.size(),
                why);
    }

    // Queries

    @Override
    public boolean isEmpty() {
        return members.isEmpty();
    }

    @Override
    public boolean isOpaque() {
        return false;
    }

    @Override
    public long changedMs() {
        return changedMs;
    }

    @Override
    public Set<String> topics() {
        return new TreeSet<>(topics.names());
    }

    @Override
    public boolean isSubscribedTo(String topic) {
        return topics.names().contains(topic);
    }

    @Override
    public long bytes() {
        return topics.bytes()
                + members.values().stream().mapToLong(each -> each.bytes).sum();
    }

    @Override
    public GroupView view() {
        return view(state(), members.values().stream().map(each -> each.info).toList());
    }

    GroupView viewWithTargets() {
        assignIfDue();
        return view(
                state(),
                members.values().stream().map(ReconcilingMember::withTarget).toList());
    }

    private GroupState state() {
        if (isEmpty() || targetOutdated) {
            return isEmpty() ? GroupState.EMPTY : GroupState.ASSIGNING;
        }
        return members.values().stream().allMatch(ReconcilingMember::isSettled)
                ? GroupState.STABLE
                : GroupState.RECONCILING;
    }

    private GroupView view(GroupState state, List<GroupMember> shown) {
        return new GroupView(
                name,
                state,
                epoch,
                changedMs,
                ConsumerProtocol.TYPE,
                preferredAssignor(),
                GroupView.COORDINATOR,
                shown,
                List.of());
    }
}
