package io.corduroy.kafka.group;

import io.corduroy.kafka.api.AuthorizedOperations;
import io.corduroy.kafka.api.Call;
import io.corduroy.kafka.api.Futures;
import io.corduroy.kafka.api.KeyedLists;
import io.corduroy.protocol.group.GroupMember;
import io.corduroy.protocol.group.GroupRequest;
import io.corduroy.protocol.group.GroupRequest.Operation;
import io.corduroy.protocol.group.GroupState;
import io.corduroy.protocol.group.GroupView;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResult;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;

/** DescribeGroups, ListGroups and DeleteGroups. */
final class GroupAdminApis {

    /** Earlier versions describe an unknown group as dead, without an error. */
    private static final int FIRST_NOT_FOUND_VERSION = 6;

    private GroupAdminApis() {}

    static CompletableFuture<DescribeGroupsResponseData> describe(Call call, DescribeGroupsRequestData request) {
        return CoordinatorClient.each(
                        call,
                        new LinkedHashSet<>(request.groups()),
                        name -> describeOne(call, name, request.includeAuthorizedOperations()))
                .thenApply(groups -> new DescribeGroupsResponseData().setGroups(groups));
    }

    private static CompletableFuture<DescribedGroup> describeOne(Call call, String name, boolean withOperations) {
        return CoordinatorClient.ask(call, GroupRequest.of(Operation.DESCRIBE, name))
                .thenApply(response -> {
                    if (response.succeeded() && !response.group().usesConsumerProtocol()) {
                        DescribedGroup group = described(response.group());
                        return withOperations
                                ? group.setAuthorizedOperations(AuthorizedOperations.ofGroup(
                                        call.session().permissions(),
                                        response,
                                        call.session().welcome().user()))
                                : group;
                    }
                    Errors error =
                            response.succeeded() ? Errors.GROUP_ID_NOT_FOUND : CoordinatorClient.errorOf(response);
                    DescribedGroup failed =
                            new DescribedGroup().setGroupId(name).setErrorCode(error.code());
                    if (error != Errors.GROUP_ID_NOT_FOUND) {
                        return failed;
                    }
                    failed.setGroupState("Dead");
                    return call.version() < FIRST_NOT_FOUND_VERSION
                            ? failed.setErrorCode(Errors.NONE.code())
                            : failed.setErrorMessage("group " + name
                                    + (response.succeeded() ? " is not a classic group" : " does not exist"));
                });
    }

    private static DescribedGroup described(GroupView group) {
        boolean stable = group.state() == GroupState.STABLE;
        DescribedGroup described = new DescribedGroup()
                .setGroupId(group.name())
                .setGroupState(group.state().label())
                .setProtocolType(group.protocolType())
                .setProtocolData(stable ? group.protocol() : "");
        for (GroupMember member : group.members()) {
            DescribedGroupMember row = new DescribedGroupMember()
                    .setMemberId(member.id())
                    .setGroupInstanceId(member.isStatic() ? member.instanceId() : null)
                    .setClientId(member.clientId())
                    .setClientHost("/" + member.host());
            if (stable) {
                row.setMemberMetadata(
                                Utils.toArray(member.metadata(group.protocol()).orElseThrow()))
                        .setMemberAssignment(Utils.toArray(member.assignment()));
            }
            described.members().add(row);
        }
        return described;
    }

    /** Lists the groups that this node coordinates; clients ask every node. */
    static CompletableFuture<ListGroupsResponseData> list(Call call, ListGroupsRequestData request) {
        List<Integer> led = IntStream.rangeClosed(1, call.session().image().hashModulus())
                .filter(call.session()::leads)
                .boxed()
                .toList();
        Predicate<String> state = matcher(request.statesFilter());
        Predicate<String> type = matcher(request.typesFilter());
        return Futures.each(led, partition -> listAfter(call, partition, "", new ArrayList<>()))
                .thenApply(lists -> new ListGroupsResponseData()
                        .setGroups(lists.stream()
                                .flatMap(List::stream)
                                .filter(group -> type.test(group.groupType()) && state.test(group.groupState()))
                                .toList()));
    }

    private static CompletableFuture<List<ListedGroup>> listAfter(
            Call call, int partition, String after, List<ListedGroup> found) {
        return CoordinatorClient.ask(call, partition, GroupRequest.of(Operation.LIST, after))
                .thenCompose(page -> {
                    if (!page.succeeded()) {
                        throw Errors.COORDINATOR_LOAD_IN_PROGRESS.exception();
                    }
                    for (GroupView group : page.groups()) {
                        found.add(new ListedGroup()
                                .setGroupId(group.name())
                                .setProtocolType(group.protocolType())
                                .setGroupState(group.state().label())
                                .setGroupType(group.type()));
                    }
                    return page.groups().isEmpty()
                            ? CompletableFuture.completedFuture(found)
                            : listAfter(
                                    call, partition, found.get(found.size() - 1).groupId(), found);
                });
    }

    private static Predicate<String> matcher(List<String> filter) {
        Set<String> wanted = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        wanted.addAll(filter);
        return value -> wanted.isEmpty() || wanted.contains(value);
    }

    static CompletableFuture<DeleteGroupsResponseData> delete(Call call, DeleteGroupsRequestData request) {
        return CoordinatorClient.each(call, new LinkedHashSet<>(request.groupsNames()), name -> deleteOne(call, name))
                .thenApply(results -> {
                    DeleteGroupsResponseData data = new DeleteGroupsResponseData();
                    KeyedLists.fill(
                            data.results(), results, DeletableGroupResult::groupId, DeletableGroupResult::setGroupId);
                    return data;
                });
    }

    private static CompletableFuture<DeletableGroupResult> deleteOne(Call call, String name) {
        return CoordinatorClient.ask(call, GroupRequest.of(Operation.DELETE, name))
                .thenApply(response -> new DeletableGroupResult()
                        .setGroupId(name)
                        .setErrorCode(CoordinatorClient.errorOf(response).code()));
    }
}
