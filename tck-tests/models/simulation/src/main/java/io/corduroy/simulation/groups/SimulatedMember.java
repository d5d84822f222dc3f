package io.corduroy.simulation.groups;

import io.corduroy.client.engine.Completion;
import io.corduroy.protocol.group.ConsumerProtocol;
import io.corduroy.protocol.group.GroupError;
import io.corduroy.protocol.group.GroupMember;
import io.corduroy.protocol.group.GroupOffset;
import io.corduroy.protocol.group.GroupReader;
import io.corduroy.protocol.group.GroupRequest;
import io.corduroy.protocol.group.GroupRequest.Operation;
import io.corduroy.protocol.group.GroupResponse;
import io.corduroy.protocol.group.GroupWriter;
import io.corduroy.protocol.group.NamedBytes;
import io.corduroy.simulation.history.Totals;
import io.corduroy.simulation.script.ScriptedConnection;
import io.corduroy.simulation.world.Chance;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A Kafka consumer's dialogue with its coordinator: join, sync, fetch offsets, then commits and heartbeats. It also leaves,
 * stalls beyond the timeouts, dies, and is replaced while it still runs.
 */
final class SimulatedMember {
    private static final String TOPIC = "events";
    private static final int SESSION_TIMEOUT_MS = 6_000;
    private static final int REBALANCE_TIMEOUT_MS = 1_500;
    private static final long POLL_US = 120_000;

    private final GroupWorkload group;
    private final GroupModel model;
    private final Totals totals;
    private final ScriptedConnection connection;
    private final Chance chance;
    private final String instanceId;
    private String id = "";
    private int generation = GroupRequest.NO_GENERATION;
    private List<Integer> owned = List.of();

    /** Another process has started with its instance ID: once it is refused, it ends. */
    private boolean replaced;

    /** @param instanceId empty for a dynamic member */
    SimulatedMember(GroupWorkload group, ScriptedConnection connection, String instanceId) {
        this.group = group;
        this.model = group.model;
        this.totals = group.stage.totals;
        this.connection = connection;
        this.chance = connection.chance;
        this.instanceId = instanceId;
    }

    private String seat() {
        return instanceId.isEmpty() ? id : instanceId;
    }

    void join() {
        if (replaced || group.isSettled()) {
            end();
            return;
        }
        GroupMember self = new GroupMember(
                id,
                instanceId,
                "c",
                "",
                "",
                SESSION_TIMEOUT_MS,
                REBALANCE_TIMEOUT_MS,
                List.of(new NamedBytes("range", ConsumerProtocol.encodeSubscription(List.of(TOPIC)))),
                GroupMember.NO_BYTES);
        Operation operation = chance.oneIn(2) ? Operation.JOIN : Operation.JOIN_IN_TWO_STEPS;
        GroupRequest request = GroupRequest.of(operation, group.name, GroupRequest.NO_GENERATION, self);
        call(request.withProtocolType(ConsumerProtocol.TYPE), this::join, response -> {
            if (response.succeeded()) {
                id = response.memberId();
                generation = response.group().generation();
                List<GroupMember> members = response.group().members();
                model.onJoined(generation, seat(), id, !members.isEmpty());
                sync(assign(members));
            } else if (response.error() == GroupError.MEMBER_ID_REQUIRED) {
                id = response.memberId();
                join();
            } else {
                onError(response.error(), this::join);
            }
        });
    }

    /** Random, so that two assignments under one generation differ. */
    private List<NamedBytes> assign(List<GroupMember> members) {
        Map<String, List<GroupOffset.Key>> shares = new TreeMap<>();
        for (int partition = 0; partition < GroupWorkload.PARTITIONS && !members.isEmpty(); partition++) {
            shares.computeIfAbsent(chance.pick(members).id(), any -> new ArrayList<>())
                    .add(new GroupOffset.Key(TOPIC, partition));
        }
        return shares.entrySet().stream()
                .map(each -> new NamedBytes(each.getKey(), ConsumerProtocol.encodeAssignment(each.getValue())))
                .toList();
    }

    private void sync(List<NamedBytes> assignments) {
        call(request(Operation.SYNC).withAssignments(assignments), this::join, response -> {
            if (!response.succeeded()) {
                onError(response.error(), this::join);
                return;
            }
            owned = ConsumerProtocol.assignment(
                            ConsumerProtocol.TYPE, response.group().members().get(0))
                    .stream()
                    .map(GroupOffset.Key::partition)
                    .toList();
            model.onAssigned(generation, seat(), owned);
            totals.count("group assignments");
            fetch(this::poll);
        });
    }

    private void fetch(Runnable next) {
        long start = model.now();
        call(GroupRequest.of(Operation.FETCH_OFFSETS, group.name), () -> fetch(next), response -> {
            if (!response.succeeded()) {
                onError(response.error(), () -> fetch(next));
                return;
            }
            Map<Integer, Long> offsets = new HashMap<>();
            response.group().offsets().forEach(each -> offsets.put(each.partition(), each.offset()));
            for (int partition = 0; partition < GroupWorkload.PARTITIONS; partition++) {
                model.onFetched(start, partition, offsets.getOrDefault(partition, -1L));
            }
            totals.add("group offsets fetched", offsets.size());
            next.run();
        });
    }

    private void poll() {
        connection.after(chance.between(0L, 2 * POLL_US), () -> {
            if (group.isSettled()) {
                fetch(this::end);
            } else if (!group.isCalm() && !replaced && chance.oneIn(6)) {
                mischief();
            } else if (chance.oneIn(5)) {
                fetch(this::poll);
            } else if (owned.isEmpty() || chance.oneIn(4)) {
                call(request(Operation.HEARTBEAT), this::poll, this::goOn);
            } else {
                commit();
            }
        });
    }

    private void commit() {
        GroupModel.Commit commit = model.committing(generation, seat(), id, owned);
        List<GroupOffset> offsets = owned.stream()
                .map(partition -> new GroupOffset(TOPIC, partition, "", commit.offset, "", 0))
                .toList();
        call(request(Operation.COMMIT).withOffsets(offsets), this::poll, response -> {
            totals.count("group commits with " + response.error());
            if (response.succeeded()) {
                model.onCommitted(commit);
            } else {
                model.onRefused(commit);
            }
            goOn(response);
        });
        if (chance.oneIn(100)) {
            group.stage.world.after(chance.delayUs(2_000), group.stage.world::inviteFault);
        }
    }

    private void goOn(GroupResponse response) {
        if (response.succeeded()) {
            poll();
        } else {
            onError(response.error(), this::poll);
        }
    }

    private void onError(GroupError error, Runnable again) {
        switch (error) {
            case NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE -> connection.after(POLL_US, again);
            case REBALANCE_IN_PROGRESS, ILLEGAL_GENERATION -> join();
            case UNKNOWN_MEMBER_ID, FENCED_INSTANCE_ID -> {
                id = "";
                join();
            }
            default -> group.stage.world.violated("groups: a valid request of " + seat() + " failed with " + error);
        }
    }

    private void mischief() {
        switch (chance.between(0, 3)) {
            case 0 ->
                call(
                        request(Operation.LEAVE),
                        this::poll,
                        response -> onError(GroupError.UNKNOWN_MEMBER_ID, this::join));
            case 1 -> connection.after(chance.between(1_000_000L, 7_000_000L), this::commit);
            case 2 -> {
                totals.count("group members killed");
                group.add(instanceId);
                end();
            }
            default -> {
                if (!instanceId.isEmpty()) {
                    replaced = true;
                    group.add(instanceId);
                }
                poll();
            }
        }
    }

    private void end() {
        connection.kill();
        group.onMemberEnded();
    }

    private GroupRequest request(Operation operation) {
        return GroupRequest.of(operation, group.name, generation, GroupMember.named(id, instanceId));
    }

    /** @param pending runs if the outcome is unknown */
    private void call(GroupRequest request, Runnable pending, Consumer<GroupResponse> responded) {
        call(connection, request, pending, responded);
    }

    static void call(
            ScriptedConnection connection, GroupRequest request, Runnable pending, Consumer<GroupResponse> responded) {
        Completion<GroupResponse> next = connection.then(responded, failure -> pending.run());
        connection.engine.groupCall(
                connection.engine.partitionOf(GroupRequest.placementName(request.group())),
                GroupWriter.encode(request),
                Completion.of(bytes -> next.onDone(decode(bytes)), next::onFailed));
    }

    /** From a copy, because the bytes are valid only during the completion. */
    private static GroupResponse decode(ByteBuffer bytes) {
        return new GroupReader(ByteBuffer.allocate(bytes.remaining()).put(bytes).flip()).response();
    }
}
