package io.corduroy.kafka.group;

import io.corduroy.broker.access.Permissions;
import io.corduroy.kafka.api.AuthorizedOperations;
import io.corduroy.kafka.api.Call;
import io.corduroy.kafka.topic.TopicResolver;
import io.corduroy.protocol.group.ConsumerMember;
import io.corduroy.protocol.group.GroupMember;
import io.corduroy.protocol.group.GroupRequest;
import io.corduroy.protocol.group.GroupRequest.Operation;
import io.corduroy.protocol.group.GroupResponse;
import io.corduroy.protocol.group.GroupView;
import io.corduroy.protocol.group.MemberPartition;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.Assignment;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.Member;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.TopicPartitions;
import org.apache.kafka.common.protocol.Errors;

/** ConsumerGroupDescribe. For a classic group it reports {@code GROUP_ID_NOT_FOUND}, and clients then use DescribeGroups. */
final class ConsumerDescribeApi {
    private static final byte CONSUMER_MEMBER = 1;

    private ConsumerDescribeApi() {}

    static CompletableFuture<ConsumerGroupDescribeResponseData> describe(
            Call call, ConsumerGroupDescribeRequestData request) {
        return CoordinatorClient.each(
                        call,
                        new LinkedHashSet<>(request.groupIds()),
                        name -> CoordinatorClient.ask(call, GroupRequest.of(Operation.DESCRIBE, name))
                                .thenApply(response -> described(call, response, request.includeAuthorizedOperations())
                                        .setGroupId(name)))
                .thenApply(new ConsumerGroupDescribeResponseData()::setGroups);
    }

    private static DescribedGroup described(Call call, GroupResponse response, boolean withOperations) {
        if (!response.succeeded()) {
            return failed(CoordinatorClient.errorOf(response));
        }
        GroupView group = response.group();
        if (!group.usesConsumerProtocol()) {
            return failed(Errors.GROUP_ID_NOT_FOUND).setErrorMessage("the group uses the classic protocol");
        }
        Permissions user = call.session().permissions();
        if (!group.withOffsets(List.of()).topics().stream()
                .map(TopicResolver::destination)
                .allMatch(user::sees)) {
            return failed(Errors.TOPIC_AUTHORIZATION_FAILED);
        }
        DescribedGroup described = new DescribedGroup()
                .setGroupState(group.state().label())
                .setGroupEpoch(group.generation())
                .setAssignmentEpoch(group.generation())
                .setAssignorName(group.protocol())
                .setMembers(group.members().stream()
                        .map(ConsumerDescribeApi::member)
                        .toList());
        return withOperations
                ? described.setAuthorizedOperations(AuthorizedOperations.ofGroup(
                        user, response, call.session().welcome().user()))
                : described;
    }

    private static DescribedGroup failed(Errors error) {
        return new DescribedGroup().setErrorCode(error.code()).setErrorMessage(error.message());
    }

    private static Member member(GroupMember info) {
        ConsumerMember member = ConsumerMember.of(info);
        return new Member()
                .setMemberId(info.id())
                .setInstanceId(info.isStatic() ? info.instanceId() : null)
                .setMemberEpoch(member.assignment().epoch())
                .setClientId(info.clientId())
                .setClientHost("/" + info.host())
                .setSubscribedTopicNames(member.subscription().names())
                .setSubscribedTopicRegex(member.subscription().pattern())
                .setAssignment(assignment(member.assignment().assigned()))
                .setTargetAssignment(assignment(member.target()))
                .setMemberType(CONSUMER_MEMBER);
    }

    private static Assignment assignment(List<MemberPartition> partitions) {
        return new Assignment()
                .setTopicPartitions(ConsumerHeartbeatApi.byTopic(
                        partitions,
                        (first, indexes) -> new TopicPartitions()
                                .setTopicId(ConsumerHeartbeatApi.uuidOf(first))
                                .setTopicName(first.topic())
                                .setPartitions(indexes)));
    }
}
