package io.corduroy.scale.isolation;

import static io.corduroy.scale.isolation.KafkaInputs.MAX_ENTRIES;
import static io.corduroy.scale.isolation.KafkaInputs.MAX_KEYED_ENTRIES;
import static io.corduroy.scale.isolation.KafkaInputs.ask;
import static io.corduroy.scale.isolation.KafkaInputs.colliding;
import static io.corduroy.scale.isolation.KafkaInputs.input;
import static io.corduroy.scale.isolation.KafkaInputs.list;
import static io.corduroy.scale.isolation.KafkaPeer.CLOSED;
import static io.corduroy.scale.isolation.Target.size;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.kafka.api.KeyedLists;
import io.corduroy.scale.isolation.KafkaPeer.Request;
import io.corduroy.scale.isolation.Peer.Crowd;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData.ComponentData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData.DescribableLogDirTopic;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData.ListPartitionReassignmentsTopics;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;

/** The Kafka APIs that describe and administer topics. */
final class KafkaTopicInputs {
    private static final byte TOPIC = ConfigResource.Type.TOPIC.id();
    private static final int TOPICS = size(200, MAX_KEYED_ENTRIES);

    /** Each takes several writes in a row. Widening so many reaches the limit for destinations. */
    private static final int CHANGED = 100;

    private static final List<String> CONFIGS = List.of(
            "retention.ms", "retention.bytes", "segment.ms", "flush.ms", "max.message.bytes", "delete.retention.ms");

    private KafkaTopicInputs() {}

    static List<CostlyInput> all() {
        return List.of(
                input("Metadata", "the most names, which collide", KafkaTopicInputs::names),
                input("DeleteRecords", "the most partitions", KafkaTopicInputs::deleteRecords),
                input("Metadata DeleteTopics Fetch", "the most unknown topic IDs", KafkaTopicInputs::ids),
                input("OffsetForLeaderEpoch", "the most topics, which collide", KafkaTopicInputs::epochs),
                input("DescribeLogDirs DescribeCluster", "on many connections", KafkaTopicInputs::directories),
                input("CreateTopics", "the most replica assignments", KafkaTopicInputs::assignments),
                input(
                        "ListPartitionReassignments DescribeClientQuotas",
                        "the longest filters",
                        KafkaTopicInputs::filters),
                input("DescribeConfigs", "the most resources", KafkaTopicInputs::describe),
                input("AlterConfigs IncrementalAlterConfigs", "the most resources", KafkaTopicInputs::alter),
                input(
                                "CreateTopics CreatePartitions Metadata DeleteTopics",
                                "the most topics",
                                KafkaTopicInputs::topics)
                        .spoilingServer());
    }

    private static String names(Target target) throws Exception {
        List<MetadataRequestTopic> topics =
                list(size(2_000, MAX_ENTRIES), i -> new MetadataRequestTopic().setName(colliding(i)));
        return ask(
                        target,
                        new MetadataRequestData()
                                .setAllowAutoTopicCreation(false)
                                .setTopics(topics),
                        9)
                .is("UNKNOWN_TOPIC_OR_PARTITION")
                .toString();
    }

    private static String assignments(Target target) throws Exception {
        CreateTopicsRequestData request = new CreateTopicsRequestData().setValidateOnly(true);
        for (int i = 0; i < size(4, MAX_ENTRIES / (2 * 256 + 1)); i++) {
            CreatableTopic topic = new CreatableTopic()
                    .setName("assigned-" + i)
                    .setNumPartitions(-1)
                    .setReplicationFactor((short) -1);
            topic.assignments()
                    .addAll(list(
                            256,
                            index -> new CreatableReplicaAssignment()
                                    .setPartitionIndex(index)
                                    .setBrokerIds(List.of(1))));
            request.topics().add(topic);
        }
        return ask(target, request, 7).is("NONE").toString();
    }

    private static String filters(Target target) throws Exception {
        ComponentData user = new ComponentData().setEntityType("user").setMatch(KafkaInputs.LONGEST_NAME);
        ask(target, new DescribeClientQuotasRequestData().setComponents(list(64, i -> user)), 1)
                .is("NONE");
        List<ListPartitionReassignmentsTopics> topics = list(
                size(2_000, MAX_ENTRIES / 2),
                i -> new ListPartitionReassignmentsTopics()
                        .setName(colliding(i))
                        .setPartitionIndexes(List.of(0)));
        return ask(target, new ListPartitionReassignmentsRequestData().setTopics(topics), 0)
                .is("NONE")
                .toString();
    }

    private static String deleteRecords(Target target) throws Exception {
        DeleteRecordsTopic topic = new DeleteRecordsTopic()
                .setName(KafkaInputs.create(target, "trimmed", size(16, 256)))
                .setPartitions(list(
                        size(200, MAX_ENTRIES - 1),
                        i -> new DeleteRecordsPartition().setPartitionIndex(i).setOffset(-1)));
        return ask(target, new DeleteRecordsRequestData().setTopics(List.of(topic)), 2)
                .is("NONE", "UNKNOWN_TOPIC_OR_PARTITION")
                .toString();
    }

    /** The IDs name a log that exists, so that it is listed, and have one hash code. */
    private static String ids(Target target) throws Exception {
        long log;
        try (KafkaPeer peer = new KafkaPeer(target.kafkaAddress())) {
            MetadataRequestData one = new MetadataRequestData()
                    .setTopics(
                            List.of(new MetadataRequestTopic().setName(KafkaInputs.create(target, "identified", 1))));
            MetadataResponseData found = (MetadataResponseData)
                    peer.call(Request.of(one, 13)).orElseThrow().data();
            log = found.topics().iterator().next().topicId().getMostSignificantBits();
        }
        List<Uuid> ids = list(size(2_000, MAX_ENTRIES / 2), i -> new Uuid(log, (long) i << Integer.SIZE | i));
        FetchRequestData fetch = new FetchRequestData()
                .setTopics(ids.stream()
                        .map(id -> new FetchTopic().setTopicId(id).setPartitions(List.of(new FetchPartition())))
                        .toList());
        MetadataRequestData describe = new MetadataRequestData()
                .setTopics(ids.stream()
                        .map(id -> new MetadataRequestTopic().setName(null).setTopicId(id))
                        .toList());
        DeleteTopicsRequestData delete = new DeleteTopicsRequestData()
                .setTopics(ids.stream()
                        .map(id -> new DeleteTopicState().setTopicId(id))
                        .toList());
        // These responses have no names, and the library takes minutes to parse so many entries with one key.
        try (KafkaPeer peer = new KafkaPeer(target.kafkaAddress())) {
            for (Request request : List.of(Request.of(describe, 13), Request.of(delete, 6))) {
                peer.write(request.bytes());
                assertThat(peer.read().orElseThrow().remaining()).isGreaterThan(ids.size() * 2 * Long.BYTES);
            }
        }
        return ask(target, fetch, 18)
                .is("UNKNOWN_TOPIC_ID", "NONE") // a Fetch response also has an error code of its own
                .toString();
    }

    private static String epochs(Target target) throws Exception {
        OffsetForLeaderEpochRequestData request = new OffsetForLeaderEpochRequestData();
        List<OffsetForLeaderPartition> partitions =
                list(size(1, 6), i -> new OffsetForLeaderPartition().setPartition(i));
        KeyedLists.fill(
                request.topics(),
                list(
                        TOPICS,
                        i -> new OffsetForLeaderTopic().setTopic(colliding(i)).setPartitions(partitions)),
                OffsetForLeaderTopic::topic,
                OffsetForLeaderTopic::setTopic);
        return ask(target, request, 4)
                .isAmong("UNKNOWN_TOPIC_OR_PARTITION", "KAFKA_STORAGE_ERROR")
                .toString();
    }

    private static String directories(Target target) throws Exception {
        KafkaInputs.create(target, "measured", size(16, 256));
        DescribeLogDirsRequestData named = new DescribeLogDirsRequestData();
        KeyedLists.fill(
                named.topics(),
                list(TOPICS, i -> new DescribableLogDirTopic().setTopic(colliding(i))),
                DescribableLogDirTopic::topic,
                DescribableLogDirTopic::setTopic);
        ask(target, named, 5).is("NONE");
        ask(target, new DescribeClusterRequestData().setIncludeClusterAuthorizedOperations(true), 2)
                .is("NONE");
        Request all = Request.of(new DescribeLogDirsRequestData().setTopics(null), 5);
        try (Crowd<KafkaPeer> crowd = KafkaInputs.crowd(target, size(2, 20))) {
            return Tally.sum(crowd.each(peer -> peer.ask(all))).is("NONE").toString();
        }
    }

    private static String describe(Target target) throws Exception {
        DescribeConfigsResource resource = new DescribeConfigsResource()
                .setResourceType(TOPIC)
                .setResourceName(KafkaInputs.create(target, "described", 1));
        ask(target, new DescribeConfigsRequestData().setResources(list(MAX_ENTRIES, i -> resource)), 2)
                .is("INVALID_REQUEST");
        return ask(target, new DescribeConfigsRequestData().setResources(list(size(500, 10_000), i -> resource)), 2)
                .is("NONE")
                .toString();
    }

    private static String alter(Target target) throws Exception {
        String topic = KafkaInputs.create(target, "altered", 1);
        AlterConfigsRequestData replace = new AlterConfigsRequestData().setValidateOnly(true);
        IncrementalAlterConfigsRequestData change = new IncrementalAlterConfigsRequestData();
        KeyedLists.fill(
                replace.resources(),
                list(
                        TOPICS,
                        i -> new AlterConfigsRequestData.AlterConfigsResource()
                                .setResourceType(TOPIC)
                                .setResourceName(topic)),
                each -> topic,
                (each, name) -> each.setResourceName(name));
        KeyedLists.fill(
                change.resources(),
                list(TOPICS, i -> changes()),
                each -> topic,
                (each, name) -> each.setResourceName(name));
        return Tally.sum(List.of(ask(target, replace, 2), ask(target, change, 1)))
                .is("NONE")
                .toString();
    }

    private static IncrementalAlterConfigsRequestData.AlterConfigsResource changes() {
        var resource = new IncrementalAlterConfigsRequestData.AlterConfigsResource().setResourceType(TOPIC);
        resource.configs()
                .addAll(list(
                        CONFIGS.size(),
                        i -> new IncrementalAlterConfigsRequestData.AlterableConfig()
                                .setName(CONFIGS.get(i))
                                .setValue("60000")));
        return resource;
    }

    private static String topics(Target target) throws Exception {
        CreateTopicsRequestData create = new CreateTopicsRequestData();
        CreatePartitionsRequestData widen = new CreatePartitionsRequestData();
        KeyedLists.fill(
                create.topics(),
                list(
                        TOPICS,
                        i -> new CreatableTopic()
                                .setName(colliding(i))
                                .setNumPartitions(1)
                                .setReplicationFactor((short) -1)),
                CreatableTopic::name,
                CreatableTopic::setName);
        KeyedLists.fill(
                widen.topics(),
                list(
                        Math.min(TOPICS, CHANGED),
                        i -> new CreatePartitionsTopic()
                                .setName(colliding(i))
                                .setCount(size(2, 64))
                                .setAssignments(null)),
                CreatePartitionsTopic::name,
                CreatePartitionsTopic::setName);
        Tally created = ask(target, create, 5).isAmong("NONE", "POLICY_VIOLATION");
        Tally widened = ask(target, widen, 2).isAmong("NONE", "POLICY_VIOLATION", "UNKNOWN_TOPIC_OR_PARTITION");
        Request all = Request.of(new MetadataRequestData().setTopics(null), 9);
        try (Crowd<KafkaPeer> crowd = KafkaInputs.crowd(target, size(4, 50))) {
            Tally.sum(crowd.each(peer -> peer.ask(all))).isAmong("NONE", CLOSED);
        }
        ask(
                        target,
                        new DeleteTopicsRequestData()
                                .setTopicNames(list(TOPICS, i -> colliding(i < CHANGED ? i : TOPICS + i))),
                        5)
                .isAmong("NONE", "UNKNOWN_TOPIC_OR_PARTITION");
        return created + " " + widened;
    }
}
