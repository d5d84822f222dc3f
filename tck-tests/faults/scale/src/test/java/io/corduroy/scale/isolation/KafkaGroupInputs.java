package io.corduroy.scale.isolation;

import static io.corduroy.scale.isolation.KafkaInputs.LONGEST_NAME;
import static io.corduroy.scale.isolation.KafkaInputs.MAX_ENTRIES;
import static io.corduroy.scale.isolation.KafkaInputs.MAX_KEYED_ENTRIES;
import static io.corduroy.scale.isolation.KafkaInputs.ask;
import static io.corduroy.scale.isolation.KafkaInputs.colliding;
import static io.corduroy.scale.isolation.KafkaInputs.input;
import static io.corduroy.scale.isolation.KafkaInputs.list;
import static io.corduroy.scale.isolation.KafkaPeer.CLOSED;
import static io.corduroy.scale.isolation.Target.size;

import io.corduroy.kafka.api.KeyedLists;
import io.corduroy.scale.isolation.KafkaPeer.Request;
import io.corduroy.scale.isolation.Peer.Crowd;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;

/** The Kafka APIs of consumer groups. */
final class KafkaGroupInputs {
    private static final int MAX_GROUPS = 10_000;

    private KafkaGroupInputs() {}

    static List<CostlyInput> all() {
        return List.of(
                input("FindCoordinator Heartbeat", "the longest names", KafkaGroupInputs::longNames),
                input("JoinGroup", "the largest subscriptions", KafkaGroupInputs::joins),
                input(
                        "ConsumerGroupHeartbeat ConsumerGroupDescribe",
                        "the costliest patterns and the most members",
                        KafkaGroupInputs::consumers),
                input("SyncGroup LeaveGroup", "the most members", KafkaGroupInputs::members),
                input("OffsetCommit OffsetFetch OffsetDelete", "the most offsets", KafkaGroupInputs::offsets),
                input("ListGroups DescribeGroups DeleteGroups", "the most groups", KafkaGroupInputs::groups));
    }

    private static String longNames(Target target) throws Exception {
        ask(target, new FindCoordinatorRequestData().setKey(LONGEST_NAME), 3).is("NONE");
        return ask(target, new HeartbeatRequestData().setGroupId(LONGEST_NAME).setMemberId(LONGEST_NAME), 3)
                .is("INVALID_GROUP_ID")
                .toString();
    }

    private static JoinGroupRequestData join(int protocols, int topics) {
        ByteBuffer subscription =
                ByteBuffer.allocate(10 + 6 * topics).putShort((short) 0).putInt(topics);
        for (int i = 0; i < topics; i++) {
            subscription
                    .putShort((short) 4)
                    .put(Integer.toString(36 * 36 * 36 + i, 36).getBytes(StandardCharsets.UTF_8));
        }
        JoinGroupRequestData request = new JoinGroupRequestData()
                .setGroupId("joined")
                .setProtocolType("consumer")
                .setSessionTimeoutMs(6_000);
        list(protocols, i -> new JoinGroupRequestProtocol().setName("range").setMetadata(subscription.array()))
                .forEach(request.protocols()::add);
        return request;
    }

    private static String joins(Target target) throws Exception {
        ask(target, join(64, 1), 5).is("INCONSISTENT_GROUP_PROTOCOL");
        ask(target, join(65, 1), 5).is(CLOSED);
        ask(target, join(4, 690_000), 5).is(CLOSED);
        ask(target, join(1, 125_000), 5).is("MEMBER_ID_REQUIRED");
        Request request = Request.of(join(1, 690_000), 5);
        try (Crowd<KafkaPeer> crowd = KafkaInputs.crowd(target, size(2, 20))) {
            return Tally.sum(crowd.each(peer -> peer.ask(request)))
                    .isAmong("GROUP_MAX_SIZE_REACHED", CLOSED)
                    .toString();
        }
    }

    private static ConsumerGroupHeartbeatRequestData consumer(String group, String id) {
        return new ConsumerGroupHeartbeatRequestData()
                .setGroupId(group)
                .setMemberId(id)
                .setRebalanceTimeoutMs(60_000)
                .setTopicPartitions(List.of());
    }

    private static String consumers(Target target) throws Exception {
        List<String> topics = list(size(2, 20), i -> "a".repeat(240) + i);
        for (String topic : topics) {
            KafkaInputs.create(target, topic, 64);
        }
        ask(target, consumer("matched", "m").setSubscribedTopicRegex("((a{999}){999}){999}"), 1)
                .is("INVALID_REGULAR_EXPRESSION");
        for (String pattern : List.of(
                ".*".repeat(1_024), "(".repeat(1_023) + "a" + ")".repeat(1_023), "(a?){999}", ".{0,999}.{0,999}")) {
            ask(target, consumer("matched", "m").setSubscribedTopicRegex(pattern), 1)
                    .is("NONE");
        }
        ask(target, consumer("matched", LONGEST_NAME).setSubscribedTopicNames(topics), 1)
                .is("INVALID_REQUEST");
        ask(target, consumer("matched", "m").setSubscribedTopicNames(list(size(500, MAX_GROUPS), i -> "t" + i)), 1)
                .isAmong("NONE", "GROUP_MAX_SIZE_REACHED");
        ask(target, consumer("matched", "m").setMemberEpoch(-1), 1).isAmong("NONE", "UNKNOWN_MEMBER_ID");
        int count = size(20, 2_000);
        try (KafkaPeer peer = new KafkaPeer(target.kafkaAddress())) {
            for (int i = 0; i < count; i++) {
                peer.ask(
                                consumer("crowded", colliding(i))
                                        .setSubscribedTopicNames(List.of(topics.get(i % topics.size()))),
                                1)
                        .isAmong("NONE", "GROUP_MAX_SIZE_REACHED");
            }
            Tally described = peer.ask(
                            new ConsumerGroupDescribeRequestData()
                                    .setGroupIds(
                                            list(size(500, MAX_GROUPS), i -> i % 2 == 0 ? "crowded" : "absent" + i)),
                            1)
                    .is("NONE", "GROUP_ID_NOT_FOUND");
            for (int i = 0; i < count; i++) {
                peer.ask(consumer("crowded", colliding(i)).setMemberEpoch(-1), 1)
                        .isAmong("NONE", "UNKNOWN_MEMBER_ID");
            }
            peer.ask(new DeleteTopicsRequestData().setTopicNames(topics).setTimeoutMs(60_000), 5)
                    .is("NONE");
            return described.toString();
        }
    }

    private static String members(Target target) throws Exception {
        SyncGroupRequestData sync = new SyncGroupRequestData()
                .setGroupId("members")
                .setMemberId("leader")
                .setAssignments(list(
                        MAX_ENTRIES,
                        i -> new SyncGroupRequestAssignment()
                                .setMemberId(colliding(i))
                                .setAssignment(new byte[100])));
        ask(target, sync, 3).is("UNKNOWN_MEMBER_ID");
        List<MemberIdentity> members =
                list(size(1_000, MAX_GROUPS), i -> new MemberIdentity().setMemberId(colliding(i)));
        return ask(target, new LeaveGroupRequestData().setGroupId("members").setMembers(members), 3)
                .is("NONE", "UNKNOWN_MEMBER_ID")
                .toString();
    }

    private static OffsetCommitRequestData commit(String group, List<String> topics, int partitions, String metadata) {
        List<OffsetCommitRequestPartition> offsets = list(
                partitions,
                i -> new OffsetCommitRequestPartition()
                        .setPartitionIndex(i % 64)
                        .setCommittedMetadata(metadata));
        return new OffsetCommitRequestData()
                .setGroupId(group)
                .setTopics(topics.stream()
                        .map(name ->
                                new OffsetCommitRequestTopic().setName(name).setPartitions(offsets))
                        .toList());
    }

    private static String offsets(Target target) throws Exception {
        List<String> topics = list(size(2, 64), i -> "committed-" + i);
        for (String topic : topics) {
            KafkaInputs.create(target, topic, 64);
        }
        ask(target, commit("offsets", topics, MAX_ENTRIES / topics.size() - 1, "m".repeat(100)), 7)
                .is("NONE");
        int count = size(1_000, MAX_GROUPS);
        List<OffsetFetchRequestTopic> asked = list(
                count, i -> new OffsetFetchRequestTopic().setName(colliding(i)).setPartitionIndexes(List.of(0, 1)));
        ask(target, new OffsetFetchRequestData().setGroupId("offsets").setTopics(asked), 7)
                .is("NONE");
        Request all =
                Request.of(new OffsetFetchRequestData().setGroupId("offsets").setTopics(null), 7);
        try (Crowd<KafkaPeer> crowd = KafkaInputs.crowd(target, size(4, 100))) {
            Tally.sum(crowd.each(peer -> peer.ask(all))).isAmong("NONE", CLOSED);
        }
        OffsetDeleteRequestData delete = new OffsetDeleteRequestData().setGroupId("offsets");
        List<OffsetDeleteRequestPartition> partitions =
                list(6, i -> new OffsetDeleteRequestPartition().setPartitionIndex(i));
        KeyedLists.fill(
                delete.topics(),
                list(
                        size(500, MAX_KEYED_ENTRIES),
                        i -> new OffsetDeleteRequestTopic()
                                .setName(topics.get(0))
                                .setPartitions(partitions)),
                OffsetDeleteRequestTopic::name,
                OffsetDeleteRequestTopic::setName);
        Tally deleted = ask(target, delete, 0).is("NONE");
        ask(target, new DeleteGroupsRequestData().setGroupsNames(List.of("offsets")), 2)
                .is("NONE");
        return deleted.toString();
    }

    private static String groups(Target target) throws Exception {
        List<String> topic = List.of(KafkaInputs.create(target, "grouped", 64));
        try (KafkaPeer peer = new KafkaPeer(target.kafkaAddress())) {
            for (int i = 0; i < size(50, 4_000); i++) {
                peer.ask(commit(colliding(i), topic, 64, ""), 7).isAmong("NONE", "INVALID_COMMIT_OFFSET_SIZE");
            }
        }
        List<OffsetFetchRequestGroup> all = list(
                size(50, 4_000),
                i -> new OffsetFetchRequestGroup().setGroupId(colliding(i)).setTopics(null));
        ask(target, new OffsetFetchRequestData().setGroups(all), 8).isAmong("NONE", "COORDINATOR_LOAD_IN_PROGRESS");
        ask(target, new ListGroupsRequestData().setStatesFilter(list(MAX_ENTRIES, i -> "state" + i)), 5)
                .is("NONE");
        ask(target, new DescribeGroupsRequestData().setGroups(list(size(1_000, MAX_GROUPS), KafkaInputs::colliding)), 5)
                .is("NONE");
        ask(target, new DeleteTopicsRequestData().setTopicNames(topic).setTimeoutMs(60_000), 5)
                .is("NONE");
        return ask(
                        target,
                        new DeleteGroupsRequestData()
                                .setGroupsNames(list(size(1_000, MAX_GROUPS), KafkaInputs::colliding)),
                        2)
                .is("NONE", "GROUP_ID_NOT_FOUND")
                .toString();
    }
}
