package io.corduroy.simulation.groups;

import io.corduroy.protocol.group.ConsumerHeartbeat;
import io.corduroy.protocol.group.ConsumerMember;
import io.corduroy.protocol.group.GroupError;
import io.corduroy.protocol.group.GroupMember;
import io.corduroy.protocol.group.GroupOffset;
import io.corduroy.protocol.group.GroupRequest;
import io.corduroy.protocol.group.GroupRequest.Operation;
import io.corduroy.protocol.group.GroupResponse;
import io.corduroy.protocol.group.GroupState;
import io.corduroy.protocol.group.GroupView;
import io.corduroy.protocol.group.MemberAssignment;
import io.corduroy.protocol.group.MemberPartition;
import io.corduroy.protocol.group.MemberSubscription;
import io.corduroy.simulation.script.ScriptedConnection;
import io.corduroy.simulation.world.Chance;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A consumer with {@code group.protocol=consumer}. It sends only what has changed, and takes its time to give partitions up. It also
 * misses responses, changes its subscription, restarts, stalls beyond the timeouts and dies.
 */
final class HeartbeatingMember {
    private static final int SESSION_TIMEOUT_MS = 2_500;
    private static final int REBALANCE_TIMEOUT_MS = 2_000;
    private static final long BEAT_US = 150_000;

    /** What the application reads, each with the epoch in which it began. */
    final Map<MemberPartition, Integer> owned = new TreeMap<>();

    /** Why the coordinator must have removed this member; empty if nothing shows that. */
    String displaced = "";

    private final ConsumerGroupWorkload group;
    private final ScriptedConnection connection;
    private final Chance chance;
    private final GroupMember self;
    private MemberSubscription subscription;
    private int epoch = ConsumerHeartbeat.JOIN;
    private boolean sendsAll = true;
    private boolean steady;

    HeartbeatingMember(ConsumerGroupWorkload group, ScriptedConnection connection, String id, String instanceId) {
        this.group = group;
        this.connection = connection;
        chance = connection.chance;
        self = new GroupMember(
                id, instanceId, "c", "", "", SESSION_TIMEOUT_MS, REBALANCE_TIMEOUT_MS, List.of(), GroupMember.NO_BYTES);
        subscription = anySubscription(chance);
    }

    private static MemberSubscription anySubscription(Chance chance) {
        return new MemberSubscription(
                ConsumerGroupWorkload.TOPICS.stream()
                        .filter(any -> !chance.oneIn(5))
                        .toList(),
                chance.oneIn(4) ? ".*" : "",
                List.of(),
                chance.oneIn(5) ? MemberSubscription.RANGE : "");
    }

    List<String> topics() {
        return subscription.pattern().isEmpty() ? subscription.names() : ConsumerGroupWorkload.TOPICS;
    }

    boolean isSteady() {
        return steady && owned.keySet().stream().map(MemberPartition::topic).allMatch(topics()::contains);
    }

    void beat() {
        send(
                sendsAll
                        ? ConsumerHeartbeat.UNCHANGED
                                .withSubscription(subscription)
                                .withOwned(owned.keySet())
                        : ConsumerHeartbeat.UNCHANGED);
    }

    private void send(ConsumerHeartbeat heartbeat) {
        sendsAll = true;
        call(heartbeat.request(group.name, epoch, self), response -> {
            if (!group.isCalm() && chance.oneIn(6)) {
                group.stage.totals.count("heartbeat responses lost");
            } else if (response.error() == GroupError.TOPICS_REQUIRED) {
                send(heartbeat.withTopics(group.lookUp(topics())));
                return;
            } else if (response.succeeded()) {
                reconcile(response.group());
            } else {
                onError(response.error());
            }
            poll();
        });
    }

    private void reconcile(GroupView view) {
        MemberAssignment given = ConsumerMember.of(view.members().get(0)).assignment();
        epoch = given.epoch();
        sendsAll = chance.oneIn(2) && owned.keySet().retainAll(given.assigned());
        for (MemberPartition each : given.assigned()) {
            if (owned.putIfAbsent(each, epoch) == null) {
                sendsAll = true;
                group.onGained(this, each, epoch);
            }
        }
        steady = group.isCalm() && view.state() == GroupState.STABLE && !sendsAll;
        if (sendsAll && chance.oneIn(20)) {
            group.stage.world.after(chance.delayUs(BEAT_US), group.stage.world::inviteFault);
        }
    }

    private void onError(GroupError error) {
        group.stage.totals.count("heartbeats with " + error);
        steady = false;
        switch (error) {
            case NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE, UNRELEASED_INSTANCE_ID -> {}
            case UNKNOWN_MEMBER_ID -> {
                owned.clear();
                displaced = "";
                epoch = ConsumerHeartbeat.JOIN;
            }
            default ->
                group.stage.world.violated("consumer group: a valid heartbeat of " + this + " failed with " + error);
        }
    }

    private void poll() {
        connection.after(chance.between(0L, 2 * BEAT_US), () -> {
            if (group.isSettled()) {
                end();
            } else if (!group.isCalm() && chance.oneIn(12)) {
                mischief();
            } else if (!owned.isEmpty() && chance.oneIn(4)) {
                commit();
            } else {
                beat();
            }
        });
    }

    private void commit() {
        List<GroupOffset> offsets = owned.keySet().stream()
                .map(each -> new GroupOffset(each.topic(), each.index(), "", epoch, "", 0))
                .toList();
        call(GroupRequest.of(Operation.COMMIT, group.name, epoch, self).withOffsets(offsets), response -> {
            group.stage.totals.count("consumer commits with " + response.error());
            if (response.error() == GroupError.STALE_MEMBER_EPOCH) {
                group.stage.world.violated("consumer group: " + this + " may not commit for its own partitions");
            }
            beat();
        });
    }

    private void mischief() {
        switch (chance.between(0, 4)) {
            case 0 -> {
                owned.clear();
                int leaving = self.isStatic() ? ConsumerHeartbeat.AWAY : ConsumerHeartbeat.LEAVE;
                SimulatedMember.call(
                        connection,
                        ConsumerHeartbeat.UNCHANGED.request(group.name, leaving, self),
                        this::restart,
                        any -> restart());
            }
            case 1 -> connection.after(chance.between(1_000_000L, 5_000_000L), this::poll);
            case 2 -> restart();
            case 3 -> {
                group.changeTopic();
                beat();
            }
            default -> {
                subscription = anySubscription(chance);
                sendsAll = true;
                beat();
            }
        }
    }

    private void restart() {
        group.add(self.instanceId());
        end();
    }

    private void end() {
        connection.kill();
        group.onEnded(this);
    }

    private void call(GroupRequest request, Consumer<GroupResponse> responded) {
        String known = displaced;
        SimulatedMember.call(connection, request, this::poll, response -> {
            if (response.succeeded() && !known.isEmpty()) {
                group.stage.world.violated("consumer group: " + known + ", and " + request.operation() + " of "
                        + self.id() + " succeeded");
            }
            responded.accept(response);
        });
    }

    @Override
    public String toString() {
        return self.id() + " in epoch " + epoch + " with "
                + owned.keySet().stream()
                        .map(each -> each.topic() + each.index())
                        .toList();
    }
}
