package io.corduroy.kafka.group;

import io.corduroy.kafka.api.ApiTable;
import io.corduroy.kafka.api.BrokerList;
import io.corduroy.kafka.api.ConcurrencyLimit;
import io.corduroy.server.config.KafkaSettings;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.heap.Heap;
import io.corduroy.server.heap.HeapLimit;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/** The APIs of consumer groups, with their versions. */
public final class GroupApis {

    private static final int MIN_READERS = 2;

    private GroupApis() {}

    public static void register(ApiTable apis, BrokerList brokers, NodeConfig config) {
        int initialDelayMs = Math.toIntExact(config.get(KafkaSettings.INITIAL_REBALANCE_DELAY));
        ConcurrencyLimit readers =
                new ConcurrencyLimit(Heap.of(config).count(HeapLimit.KAFKA_GROUP_READERS, MIN_READERS));
        apis.add(
                ApiKeys.FIND_COORDINATOR,
                0,
                6,
                FindCoordinatorRequestData.class,
                (call, request) -> CoordinatorClient.findAll(brokers, call, request));
        apis.add(
                ApiKeys.JOIN_GROUP,
                0,
                9,
                JoinGroupRequestData.class,
                (call, request) -> MembershipApis.join(call, request, initialDelayMs));
        apis.add(ApiKeys.SYNC_GROUP, 0, 5, SyncGroupRequestData.class, MembershipApis::sync);
        apis.add(ApiKeys.HEARTBEAT, 0, 4, HeartbeatRequestData.class, MembershipApis::heartbeat);
        apis.add(ApiKeys.LEAVE_GROUP, 0, 5, LeaveGroupRequestData.class, MembershipApis::leave);
        apis.add(ApiKeys.OFFSET_COMMIT, 2, 10, OffsetCommitRequestData.class, OffsetVersions::commit);
        apis.add(ApiKeys.OFFSET_FETCH, 1, 10, OffsetFetchRequestData.class, readers.before(OffsetVersions::fetch));
        apis.add(ApiKeys.OFFSET_DELETE, 0, 0, OffsetDeleteRequestData.class, OffsetApis::delete);
        apis.add(
                ApiKeys.DESCRIBE_GROUPS,
                0,
                6,
                DescribeGroupsRequestData.class,
                readers.before(GroupAdminApis::describe));
        apis.add(ApiKeys.LIST_GROUPS, 0, 5, ListGroupsRequestData.class, readers.before(GroupAdminApis::list));
        apis.add(ApiKeys.DELETE_GROUPS, 0, 3, DeleteGroupsRequestData.class, GroupAdminApis::delete);
        apis.add(
                ApiKeys.CONSUMER_GROUP_HEARTBEAT,
                0,
                1,
                ConsumerGroupHeartbeatRequestData.class,
                ConsumerHeartbeatApi.of(config));
        apis.add(
                ApiKeys.CONSUMER_GROUP_DESCRIBE,
                0,
                1,
                ConsumerGroupDescribeRequestData.class,
                readers.before(ConsumerDescribeApi::describe));
    }
}
