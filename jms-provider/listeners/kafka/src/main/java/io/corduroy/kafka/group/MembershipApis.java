package io.corduroy.kafka.group;

import io.corduroy.kafka.api.Call;
import io.corduroy.protocol.group.GroupMember;
import io.corduroy.protocol.group.GroupRequest;
import io.corduroy.protocol.group.GroupRequest.Operation;
import io.corduroy.protocol.group.GroupResponse;
import io.corduroy.protocol.group.GroupView;
import io.corduroy.protocol.group.NamedBytes;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.JoinGroupResponseData.JoinGroupResponseMember;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupResponseData.MemberResponse;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** JoinGroup, SyncGroup, Heartbeat and LeaveGroup. */
final class MembershipApis {
    private static final int FIRST_TWO_STEP_JOIN_VERSION = 4;
    private static final int FIRST_BATCH_LEAVE_VERSION = 3;

    private static final int FIRST_SKIP_ASSIGNMENT_VERSION = 9;

    private MembershipApis() {}

    static CompletableFuture<JoinGroupResponseData> join(Call call, JoinGroupRequestData request, int initialDelayMs) {
        GroupMember member = new GroupMember(
                request.memberId(),
                Objects.requireNonNullElse(request.groupInstanceId(), ""),
                call.clientId(),
                hostOf(call),
                "",
                request.sessionTimeoutMs(),
                call.version() == 0 ? request.sessionTimeoutMs() : request.rebalanceTimeoutMs(),
                request.protocols().stream()
                        .map(each -> new NamedBytes(each.name(), ByteBuffer.wrap(each.metadata())))
                        .toList(),
                GroupMember.NO_BYTES);
        Operation operation =
                call.version() >= FIRST_TWO_STEP_JOIN_VERSION ? Operation.JOIN_IN_TWO_STEPS : Operation.JOIN;
        GroupRequest join = GroupRequest.join(operation, request.groupId(), member, initialDelayMs)
                .withProtocolType(request.protocolType());
        return CoordinatorClient.ask(call, join).thenApply(response -> joined(call, member, response));
    }

    private static JoinGroupResponseData joined(Call call, GroupMember requested, GroupResponse response) {
        JoinGroupResponseData data = new JoinGroupResponseData()
                .setErrorCode(CoordinatorClient.errorOf(response).code())
                .setMemberId(response.memberId().isEmpty() ? requested.id() : response.memberId());
        if (!response.succeeded()) {
            return data;
        }
        GroupView group = response.group();
        data.setGenerationId(group.generation())
                .setProtocolType(group.protocolType())
                .setProtocolName(group.protocol())
                .setLeader(group.leader());
        if (!group.members().isEmpty() && !group.leader().equals(response.memberId())) {
            // A static leader has returned. An older client would compute an assignment if it knew that it leads.
            if (call.version() < FIRST_SKIP_ASSIGNMENT_VERSION) {
                return data;
            }
            data.setLeader(response.memberId()).setSkipAssignment(true);
        }
        for (GroupMember member : group.members()) {
            data.members()
                    .add(new JoinGroupResponseMember()
                            .setMemberId(member.id())
                            .setGroupInstanceId(member.isStatic() ? member.instanceId() : null)
                            .setMetadata(Utils.toArray(
                                    member.metadata(group.protocol()).orElseThrow())));
        }
        return data;
    }

    static CompletableFuture<SyncGroupResponseData> sync(Call call, SyncGroupRequestData request) {
        GroupRequest sync = GroupRequest.of(
                        Operation.SYNC,
                        request.groupId(),
                        request.generationId(),
                        member(request.memberId(), request.groupInstanceId()))
                .withAssignments(request.assignments().stream()
                        .map(each -> new NamedBytes(each.memberId(), ByteBuffer.wrap(each.assignment())))
                        .toList());
        return CoordinatorClient.ask(call, sync).thenApply(response -> {
            CoordinatorClient.errorOf(response).maybeThrow();
            GroupView group = response.group();
            if (differs(request.protocolType(), group.protocolType())
                    || differs(request.protocolName(), group.protocol())) {
                throw Errors.INCONSISTENT_GROUP_PROTOCOL.exception();
            }
            return new SyncGroupResponseData()
                    .setProtocolType(group.protocolType())
                    .setProtocolName(group.protocol())
                    .setAssignment(Utils.toArray(group.members().get(0).assignment()));
        });
    }

    private static boolean differs(@Nullable String given, String actual) {
        return given != null && !given.equals(actual);
    }

    static CompletableFuture<HeartbeatResponseData> heartbeat(Call call, HeartbeatRequestData request) {
        GroupMember member = member(request.memberId(), request.groupInstanceId());
        return CoordinatorClient.ask(
                        call, GroupRequest.of(Operation.HEARTBEAT, request.groupId(), request.generationId(), member))
                .thenApply(response -> new HeartbeatResponseData()
                        .setErrorCode(CoordinatorClient.errorOf(response).code()));
    }

    static CompletableFuture<LeaveGroupResponseData> leave(Call call, LeaveGroupRequestData request) {
        if (call.version() < FIRST_BATCH_LEAVE_VERSION) {
            return leaveOne(call, request.groupId(), new MemberIdentity().setMemberId(request.memberId()))
                    .thenApply(left -> new LeaveGroupResponseData().setErrorCode(left.errorCode()));
        }
        return CoordinatorClient.each(call, request.members(), each -> leaveOne(call, request.groupId(), each))
                .thenApply(MembershipApis::left);
    }

    private static CompletableFuture<MemberResponse> leaveOne(Call call, String group, MemberIdentity identity) {
        GroupMember member = member(identity.memberId(), identity.groupInstanceId());
        return CoordinatorClient.ask(call, GroupRequest.of(Operation.LEAVE, group, GroupRequest.NO_GENERATION, member))
                .thenApply(response -> new MemberResponse()
                        .setMemberId(identity.memberId())
                        .setGroupInstanceId(identity.groupInstanceId())
                        .setErrorCode(CoordinatorClient.errorOf(response).code()));
    }

    /** An error that does not concern one member is the error of the whole response. */
    private static LeaveGroupResponseData left(List<MemberResponse> members) {
        for (MemberResponse member : members) {
            Errors error = Errors.forCode(member.errorCode());
            if (error != Errors.NONE && error != Errors.UNKNOWN_MEMBER_ID && error != Errors.FENCED_INSTANCE_ID) {
                return new LeaveGroupResponseData().setErrorCode(error.code());
            }
        }
        return new LeaveGroupResponseData().setMembers(members);
    }

    static GroupMember member(String id, @Nullable String instanceId) {
        return GroupMember.named(id, Objects.requireNonNullElse(instanceId, ""));
    }

    static String hostOf(Call call) {
        return call.session().peer().replaceAll("^.*/|:\\d+$", "");
    }
}
