package io.corduroy.broker.group;

import io.corduroy.broker.access.GroupRules;
import io.corduroy.broker.access.Permissions;
import io.corduroy.broker.access.Right;
import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.destination.DestinationPlacement;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.journal.PartitionContext;
import io.corduroy.broker.port.LeaderTask;
import io.corduroy.broker.state.AccessState;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.kafka.PackedOffsets;
import io.corduroy.broker.state.kafka.StoredGroup;
import io.corduroy.broker.state.kafka.UserQuotas;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.group.ConsumerHeartbeat;
import io.corduroy.protocol.group.ConsumerProtocol;
import io.corduroy.protocol.group.GroupError;
import io.corduroy.protocol.group.GroupOffset;
import io.corduroy.protocol.group.GroupReader;
import io.corduroy.protocol.group.GroupRequest;
import io.corduroy.protocol.group.GroupRequest.Operation;
import io.corduroy.protocol.group.GroupResponse;
import io.corduroy.protocol.group.GroupView;
import io.corduroy.protocol.group.GroupWriter;
import io.corduroy.protocol.value.ErrorCode;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Coordinates the groups whose names hash to this partition. The leader decides on its own copy of the groups, which runs
 * ahead of the applied state, and holds every response until the records before it are committed.
 */
public final class GroupCoordinator implements LeaderTask {
    /** A client's calls to a larger group run one at a time, because each response may list all its offsets. */
    private static final int MAX_PIPELINED_BYTES = 64 << 10;

    private static final int MAX_NAME_LENGTH = 1_024;
    private static final int MAX_ID_PREFIX_LENGTH = 100;
    private static final int PAGE_BYTES = 256 << 10;

    private final int partition;
    private final PartitionState state;
    private final Journal journal;
    private final DestinationPlacement placement;
    private final BooleanSupplier hasLease;
    private final GroupContext context = new Context();
    private final GroupTable groups;
    private final GroupSweep sweep;

    /** By group, the offsets of transactions whose records are not applied yet, oldest first. For look-ups only. */
    private final Map<String, ArrayDeque<List<GroupOffset>>> unappliedPending = new HashMap<>();

    private long memberCount;

    /** @param hasLease whether no other replica can have become the leader */
    public GroupCoordinator(
            PartitionContext context,
            DestinationPlacement placement,
            DeletedTopics deletedTopics,
            BooleanSupplier hasLease) {
        this.partition = context.partition();
        this.state = context.state();
        this.journal = context.journal();
        this.placement = placement;
        this.hasLease = hasLease;
        this.groups = new GroupTable(partition, context.config().memoryBytes(), journal);
        this.sweep = new GroupSweep(groups, deletedTopics, journal);
    }

    /** This replica leads, and has applied its whole log. */
    public void onEpochStarted() {
        sweep.onEpochStarted();
        state.groups().all().forEach(recorded -> groups.keep(new ConsumerGroup(recorded, context)));
    }

    public void onCall(AttachedClient client, ClientFrame.GroupCall call) {
        AttachedClient.LinkSide link = client.link;
        long requestId = call.requestId();
        GroupRequest request;
        try {
            request = new GroupReader(call.request().slice()).request();
        } catch (IllegalArgumentException e) {
            link.failed(requestId, ErrorCode.INVALID_ARGUMENT, String.valueOf(e.getMessage()));
            return;
        }
        Permissions user = client.access.permissions(state);
        onRequest(
                client,
                request,
                response -> journal.whenApplied(() -> link.send(new ServerFrame.GroupReply(
                        partition, requestId, GroupWriter.encode(visiblePart(user, response))))));
        ConsumerGroup group = groups.get(request.group());
        if (group != null && group.bytes() > MAX_PIPELINED_BYTES) {
            client.work.yieldUntilApplied();
        }
    }

    private static GroupResponse visiblePart(Permissions user, GroupResponse response) {
        return new GroupResponse(
                response.error(),
                response.memberId(),
                response.groups().stream()
                        .map(group -> GroupRules.visiblePart(user, group))
                        .toList());
    }

    private void onRequest(AttachedClient client, GroupRequest request, Consumer<GroupResponse> reply) {
        if (request.operation() == Operation.LIST) {
            reply.accept(list(client, request.group()));
            return;
        }
        if (GroupWriter.sizeOf(request.member()) > GroupTable.MAX_PART_BYTES) { // before its subscription is parsed
            reply.accept(GroupResponse.of(GroupError.GROUP_MAX_SIZE_REACHED));
            return;
        }
        ConsumerGroup known = groups.get(request.group());
        if (known != null && request.member().id().isEmpty()) {
            // The timer runs in steps. A client that waits out a session timeout must find the member gone.
            known.membership.onTimer();
            groups.keep(known);
        }
        long user = claimantOf(client, request);
        ConsumerGroup group = groupOrNew(request.group(), user);
        GroupError error = check(client, request, group);
        if (error == GroupError.NONE && known == null) {
            error = errorForUnknownGroup(request);
        }
        if (error != GroupError.NONE) {
            reply.accept(GroupResponse.of(error));
        } else if (request.operation() == Operation.DELETE) {
            reply.accept(GroupResponse.of(delete(group)));
        } else {
            long oldBytes = group.bytes();
            execute(group, request, client, reply);
            if (group.bytes() > oldBytes) {
                groups.keepFor(group, user);
            } else if (known != null) {
                groups.keep(group);
            }
        }
    }

    /** An administrator who sets offsets, as when a group is moved here, leaves the group to the application. */
    private long claimantOf(AttachedClient client, GroupRequest request) {
        boolean isReset = request.operation() == Operation.COMMIT
                && request.member().id().isEmpty()
                && state.access().policy().enforced()
                && client.access.permissions(state).has(Right.ADMIN);
        return isReset ? UserQuotas.ANONYMOUS : AccessState.ownerOf(client.info.user());
    }

    private ConsumerGroup groupOrNew(String name, long owner) {
        ConsumerGroup known = groups.get(name);
        return known != null
                ? known
                : new ConsumerGroup(new StoredGroup(GroupView.empty(name), owner, PackedOffsets.NONE), context);
    }

    /** Checks the rights and the membership for a commit within a Kafka transaction. */
    public GroupError checkInTransaction(AttachedClient client, GroupRequest commit) {
        ConsumerGroup group = groupOrNew(commit.group(), UserQuotas.ANONYMOUS);
        GroupError error = check(client, commit, group);
        if (error == GroupError.NONE && groups.get(group.name) == null) {
            return errorForUnknownGroup(commit);
        }
        return error == GroupError.NONE
                ? counted(client, group.advanceOf(commit.offsets()), group.membership.checkTransactionalCommit(commit))
                : error;
    }

    /** The offsets that an accepted commit passes count as its client's acknowledgments. */
    private GroupError counted(AttachedClient client, long advance, GroupError outcome) {
        if (outcome == GroupError.NONE && advance > 0) {
            client.traffic().acknowledged.add(advance, journal.nowMs());
        }
        return outcome;
    }

    /**
     * Reserves room for the offsets of a checked commit within a transaction.
     *
     * @param append appends the record that makes them pending
     */
    public GroupError addPending(GroupRequest commit, String user, Consumer<List<GroupOffset>> append) {
        long owner = AccessState.ownerOf(user);
        ConsumerGroup group = groupOrNew(commit.group(), owner);
        List<GroupOffset> offsets = group.stamped(ConsumerGroup.distinct(commit.offsets()));
        if (!group.admits(offsets)) {
            return GroupError.INVALID_COMMIT_OFFSET_SIZE;
        }
        if (!offsets.isEmpty()) {
            groups.keepFor(group, owner);
            append.accept(offsets);
            unappliedPending
                    .computeIfAbsent(group.name, name -> new ArrayDeque<>())
                    .add(offsets);
            journal.onceApplied(() -> unappliedPending.computeIfPresent(group.name, (name, all) -> {
                all.remove();
                return all.isEmpty() ? null : all;
            }));
        }
        return GroupError.NONE;
    }

    /** Commits the pending offsets of a transaction that has committed. */
    public void commitDecided(String name, List<GroupOffset> offsets) {
        ConsumerGroup group = groupOrNew(name, UserQuotas.ANONYMOUS);
        group.store(offsets);
        groups.keep(group);
    }

    private void execute(
            ConsumerGroup group, GroupRequest request, AttachedClient client, Consumer<GroupResponse> reply) {
        switch (request.operation()) {
            case JOIN, JOIN_IN_TWO_STEPS, SYNC, HEARTBEAT -> group.onClassicRequest(request, client.info.user(), reply);
            case CONSUMER_HEARTBEAT -> reply.accept(consumerHeartbeat(group, request, client));
            case LEAVE -> reply.accept(GroupResponse.of(group.membership.leave(request.member())));
            case COMMIT -> {
                long advance = group.advanceOf(request.offsets());
                GroupError error = counted(client, advance, group.commit(request));
                if (error == GroupError.NONE && !request.offsets().isEmpty()) {
                    groups.keepFor(group, claimantOf(client, request)); // also if it only moves offsets
                }
                reply.accept(GroupResponse.of(error));
            }
            case DELETE_OFFSETS -> reply.accept(GroupResponse.of(group.deleteOffsets(request.offsets())));
            case FETCH_OFFSETS -> reply.accept(GroupResponse.of("", group.viewOfOffsets()));
            case FETCH_STABLE_OFFSETS -> reply.accept(GroupResponse.of("", group.viewOfStableOffsets()));
            case DESCRIBE -> reply.accept(GroupResponse.of(GroupOwner.textOf(group.owner), group.description()));
            case DELETE, LIST -> throw new IllegalStateException(request.operation() + " concerns the set of groups");
        }
    }

    private GroupResponse consumerHeartbeat(ConsumerGroup group, GroupRequest request, AttachedClient client) {
        ConsumerHeartbeat heartbeat;
        try {
            heartbeat = ConsumerHeartbeat.of(request);
        } catch (IllegalArgumentException e) {
            return GroupResponse.of(GroupError.INVALID_REQUEST);
        }
        Permissions user = client.access.permissions(state);
        Optional<String> denial =
                GroupRules.denialToChange(user, heartbeat.names().orElse(List.of()));
        if (denial.isPresent() && request.generation() >= 0) {
            client.access.auditDenial("Group " + request.operation(), denial.get(), journal.nowMs());
            return GroupResponse.of(GroupError.TOPIC_AUTHORIZATION_FAILED);
        }
        return group.onConsumerHeartbeat(
                request,
                heartbeat,
                client.info.user(),
                topic -> user.has(Right.CONSUME, new DestinationName(DestinationName.Kind.TOPIC, topic)));
    }

    private GroupError check(AttachedClient client, GroupRequest request, ConsumerGroup group) {
        if (group.name.isEmpty() || group.name.length() > MAX_NAME_LENGTH) {
            return GroupError.INVALID_GROUP_ID;
        }
        if (!placement.isHere(GroupRequest.placementName(group.name))) {
            return GroupError.NOT_COORDINATOR;
        }
        Optional<String> denial = denial(client, request, group);
        if (denial.isPresent()) {
            client.access.auditDenial("Group " + request.operation(), denial.get(), journal.nowMs());
            return GroupError.GROUP_AUTHORIZATION_FAILED;
        }
        boolean available = switch (request.operation()) {
            case FETCH_OFFSETS, FETCH_STABLE_OFFSETS ->
                hasLease.getAsBoolean(); // a deposed leader may have outdated offsets
            case CONSUMER_HEARTBEAT ->
                hasLease.getAsBoolean() && (request.generation() != ConsumerHeartbeat.JOIN || !journal.isReserveLow());
            case JOIN, JOIN_IN_TWO_STEPS, COMMIT -> !journal.isReserveLow(); // the rest is for what frees space
            default -> true;
        };
        return available ? GroupError.NONE : GroupError.COORDINATOR_NOT_AVAILABLE;
    }

    private Optional<String> denial(AttachedClient client, GroupRequest request, ConsumerGroup group) {
        Permissions user = client.access.permissions(state);
        if (user.has(Right.ADMIN)) {
            return Optional.empty();
        }
        String name = client.info.user();
        GroupRules.Owner owner = GroupOwner.of(group.owner, name);
        GroupView members = group.membership.view();
        Set<String> topics = ConsumerProtocol.subscription(request.protocolType(), request.member());
        request.offsets().forEach(offset -> topics.add(offset.topic()));
        return switch (request.operation()) {
            case DESCRIBE -> GroupRules.denialToSee(user, group.view(), name);
            case FETCH_OFFSETS, FETCH_STABLE_OFFSETS -> GroupRules.denialToFetch(user, members, name, topics);
            case DELETE -> GroupRules.denialToDelete(user, members, owner, name, group.topics());
            case DELETE_OFFSETS ->
                GroupRules.denialToDelete(user, members, owner, name, topics)
                        .or(() -> GroupRules.denialToChange(user, topics));
            default ->
                GroupRules.denialToUse(user, members, owner, name).or(() -> GroupRules.denialToChange(user, topics));
        };
    }

    private static GroupError errorForUnknownGroup(GroupRequest request) {
        return switch (request.operation()) {
            case DESCRIBE, DELETE, DELETE_OFFSETS -> GroupError.GROUP_ID_NOT_FOUND;
            case CONSUMER_HEARTBEAT ->
                request.generation() == ConsumerHeartbeat.JOIN ? GroupError.NONE : GroupError.GROUP_ID_NOT_FOUND;
            case COMMIT -> request.generation() < 0 ? GroupError.NONE : GroupError.ILLEGAL_GENERATION;
            default -> GroupError.NONE;
        };
    }

    private GroupResponse list(AttachedClient client, String after) {
        List<GroupView> page = new ArrayList<>();
        long bytes = 0;
        for (ConsumerGroup group : groups.after(after)) {
            if (bytes > 0 && bytes + group.bytes() > PAGE_BYTES) {
                break;
            }
            GroupView view = group.outline();
            if (GroupRules.denialToSee(client.access.permissions(state), view, client.info.user())
                    .isEmpty()) {
                page.add(group.view());
                bytes += group.bytes();
            }
        }
        return new GroupResponse(GroupError.NONE, "", page);
    }

    private GroupError delete(ConsumerGroup group) {
        if (!group.membership.isEmpty()) {
            return GroupError.NON_EMPTY_GROUP;
        }
        groups.delete(group);
        return GroupError.NONE;
    }

    /** Handles the timeouts that are due, and removes what is no longer needed. */
    @Override
    public boolean run(Conditions conditions) {
        groups.run();
        sweep.run();
        return false;
    }

    @Override
    public long nextDueMs() {
        return Math.min(groups.nextDueMs(), sweep.nextDueMs());
    }

    private final class Context implements GroupContext {
        @Override
        public long wallClockMs() {
            return journal.wallClockMs();
        }

        @Override
        public long nowMs() {
            return journal.nowMs();
        }

        @Override
        public void append(ByteBuffer record) {
            journal.append(record);
        }

        @Override
        public String newMemberId(String prefix) {
            StringBuilder id = new StringBuilder();
            prefix.codePoints().limit(MAX_ID_PREFIX_LENGTH).forEach(id::appendCodePoint);
            // With the time, because epochs repeat after a restore from a backup.
            return id + "-" + Long.toHexString(wallClockMs()) + "-" + state.epoch() + "-" + ++memberCount;
        }

        @Override
        public List<GroupOffset> pendingOffsets(String group) {
            List<GroupOffset> all = new ArrayList<>(state.joinedProducers().pendingOffsets(group));
            unappliedPending.getOrDefault(group, new ArrayDeque<>()).forEach(all::addAll);
            return all;
        }

        @Override
        public void onceApplied(String group, Consumer<PackedOffsets> action) {
            journal.onceApplied(() -> action.accept(state.groups().get(group).offsets()));
        }

        @Override
        public boolean isDiskFull() {
            return journal.isReserveLow();
        }

        @Override
        public boolean admits(ConsumerGroup group, long encodedBytes, long heapGrowthBytes) {
            return groups.admits(group, encodedBytes, heapGrowthBytes);
        }
    }
}
