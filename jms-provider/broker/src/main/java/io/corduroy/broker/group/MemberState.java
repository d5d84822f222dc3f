package io.corduroy.broker.group;

import io.corduroy.protocol.group.ConsumerProtocol;
import io.corduroy.protocol.group.GroupError;
import io.corduroy.protocol.group.GroupMember;
import io.corduroy.protocol.group.GroupResponse;
import io.corduroy.protocol.group.GroupWriter;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A member with its session and its waiting requests. */
final class MemberState {
    private final String protocolType;
    private GroupMember info;
    private @Nullable Set<String> topics;
    private int bytes;
    private long sessionEndMs;
    private @Nullable Consumer<GroupResponse> waiting;

    /** Whether it has asked for its assignment in this generation. */
    boolean synced = true;

    MemberState(String protocolType, GroupMember info, long nowMs) {
        this.protocolType = protocolType;
        update(info);
        touch(nowMs);
    }

    GroupMember info() {
        return info;
    }

    String id() {
        return info.id();
    }

    /** Parsed on demand: a rebalance does not need them. */
    Set<String> topics() {
        if (topics == null) {
            topics = ConsumerProtocol.subscription(protocolType, info);
        }
        return topics;
    }

    int bytes() {
        return bytes;
    }

    void assign(ByteBuffer assignment) {
        update(info.withAssignment(assignment));
    }

    private void update(GroupMember newInfo) {
        info = newInfo;
        bytes = GroupWriter.sizeOf(newInfo);
    }

    void touch(long nowMs) {
        sessionEndMs = nowMs + info.sessionTimeoutMs();
    }

    /** A member cannot send heartbeats while it waits for a response. */
    long sessionEndMs() {
        return isWaiting() ? Long.MAX_VALUE : sessionEndMs;
    }

    /** Whether its join waits, while the group prepares a rebalance, or its sync, while the group completes one. */
    boolean isWaiting() {
        return waiting != null;
    }

    /** Holds a request, and ends the one that it repeats. */
    void hold(Consumer<GroupResponse> reply, long nowMs) {
        respond(GroupResponse.of(GroupError.REBALANCE_IN_PROGRESS), nowMs);
        waiting = reply;
    }

    /** Responds to the waiting request, if there is one. */
    void respond(GroupResponse response, long nowMs) {
        Consumer<GroupResponse> reply = waiting;
        if (reply != null) {
            waiting = null;
            touch(nowMs);
            reply.accept(response);
        }
    }
}
