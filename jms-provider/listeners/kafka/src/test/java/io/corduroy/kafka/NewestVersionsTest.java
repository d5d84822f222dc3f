package io.corduroy.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The fields and request forms that the newest API versions add. */
class NewestVersionsTest extends SharedBroker {

    private static final Map<String, String> SMALL = Map.of("log.segment-size", "8MiB", "node.partitions", "2");

    @Test
    void noVersionImpliesTheSecondTransactionProtocol() throws Exception {
        try (RawClient client = new RawClient(broker.bootstrap())) {
            ApiVersionsResponseData versions = (ApiVersionsResponseData) client.identifyAs("test")
                    .send(
                            new ApiVersionsRequestData()
                                    .setClientSoftwareName("test")
                                    .setClientSoftwareVersion("1"),
                            3)
                    .receive()
                    .data();

            assertThat(versions.finalizedFeatures()).isEmpty();
            assertThat(versions.apiKeys().find(ApiKeys.PRODUCE.id).maxVersion()).isEqualTo((short) 11);
        }
    }

    @Test
    void aClientThatMeantAnotherNodeIsToldToBootstrapAgain() throws Exception {
        String cluster = admin.describeCluster().clusterId().get();
        int node = admin.describeCluster().controller().get().id();

        assertThat(greet(cluster, node)).isEqualTo(Errors.NONE);
        assertThat(greet(cluster, node + 1)).isEqualTo(Errors.REBOOTSTRAP_REQUIRED);
        assertThat(greet("other", node)).isEqualTo(Errors.REBOOTSTRAP_REQUIRED);
        assertThat(greet(cluster, -1)).isEqualTo(Errors.INVALID_REQUEST);
    }

    private static Errors greet(String cluster, int node) throws IOException {
        try (RawClient client = new RawClient(broker.bootstrap())) {
            ApiVersionsRequestData request =
                    new ApiVersionsRequestData().setClusterId(cluster).setNodeId(node);
            return Errors.forCode(
                    ((ApiVersionsResponseData) client.send(request, 5).receive().data()).errorCode());
        }
    }

    @Test
    void offsetsOfSeveralGroupsKeepTheirLeaderEpochs() throws Exception {
        Clients.create(admin, "committed", 1);
        TopicPartition partition = new TopicPartition("committed", 0);
        Map<TopicPartition, OffsetAndMetadata> with = Map.of(partition, new OffsetAndMetadata(4, Optional.of(2), "m"));
        Map<TopicPartition, OffsetAndMetadata> without = Map.of(partition, new OffsetAndMetadata(5));
        admin.alterConsumerGroupOffsets("with", with).all().get();
        admin.alterConsumerGroupOffsets("without", without).all().get();

        ListConsumerGroupOffsetsSpec all = new ListConsumerGroupOffsetsSpec();
        assertThat(admin.listConsumerGroupOffsets(Map.of("with", all, "without", all, "none", all))
                        .all()
                        .get())
                .isEqualTo(Map.of("with", with, "without", without, "none", Map.of()));
    }

    @Test
    void offsetsAreCommittedAndFetchedByTopicId() throws Exception {
        Clients.create(admin, "by-id", 1);
        List<Uuid> ids = List.of(Clients.idOf(admin, "by-id"), new Uuid(1, 2));
        OffsetCommitRequestData commit = new OffsetCommitRequestData()
                .setGroupId("by-id")
                .setTopics(ids.stream()
                        .map(id -> new OffsetCommitRequestTopic()
                                .setTopicId(id)
                                .setPartitions(List.of(new OffsetCommitRequestPartition().setCommittedOffset(7))))
                        .toList());
        OffsetFetchRequestData fetch = new OffsetFetchRequestData()
                .setGroups(List.of(new OffsetFetchRequestGroup()
                        .setGroupId("by-id")
                        .setTopics(ids.stream()
                                .map(id -> new OffsetFetchRequestTopics()
                                        .setTopicId(id)
                                        .setPartitionIndexes(List.of(0)))
                                .toList())));
        try (RawClient client = new RawClient(broker.bootstrap())) {
            assertThat(((OffsetCommitResponseData)
                                    client.send(commit, 10).receive().data())
                            .topics())
                    .extracting(topic -> topic.topicId() + " "
                            + Errors.forCode(topic.partitions().get(0).errorCode()))
                    .containsExactly(ids.get(0) + " NONE", ids.get(1) + " UNKNOWN_TOPIC_ID");
            assertThat(((OffsetFetchResponseData)
                                    client.send(fetch, 10).receive().data())
                            .groups()
                            .get(0)
                            .topics())
                    .extracting(topic ->
                            topic.topicId() + " " + topic.partitions().get(0).committedOffset() + " "
                                    + Errors.forCode(topic.partitions().get(0).errorCode()))
                    .containsExactly(ids.get(0) + " 7 NONE", ids.get(1) + " -1 UNKNOWN_TOPIC_ID");
        }
    }

    @Test
    void listsTheOffsetsOfEverySpecification() throws Exception {
        Clients.create(admin, "listed", 2);
        try (var producer = broker.producer()) {
            for (long timestampMs : new long[] {20, 70, 70, 30}) {
                producer.send(new ProducerRecord<>("listed", 0, timestampMs, null, new byte[1]))
                        .get();
            }
        }

        assertThat(list(0, OffsetSpec.maxTimestamp()))
                .returns(1L, ListOffsetsResult.ListOffsetsResultInfo::offset)
                .returns(70L, ListOffsetsResult.ListOffsetsResultInfo::timestamp);
        assertThat(list(1, OffsetSpec.maxTimestamp()).offset()).isEqualTo(-1);
        assertThat(list(0, OffsetSpec.earliestLocal()).offset()).isZero();
        assertThat(list(0, OffsetSpec.latestTiered()).offset()).isEqualTo(-1);
        assertThat(list(0, OffsetSpec.latest()).leaderEpoch()).isPresent();
    }

    private static ListOffsetsResult.ListOffsetsResultInfo list(int partition, OffsetSpec spec) throws Exception {
        TopicPartition asked = new TopicPartition("listed", partition);
        return admin.listOffsets(Map.of(asked, spec)).partitionResult(asked).get();
    }

    @Test
    void describesTheSizeOfEachReplica() throws Exception {
        Clients.create(admin, "sized", 2);
        try (var producer = broker.producer()) {
            producer.send(new ProducerRecord<>("sized", 1, null, new byte[5_000]))
                    .get();
        }
        int node = admin.describeCluster().controller().get().id();

        Map<TopicPartition, ReplicaInfo> replicas =
                admin.describeLogDirs(List.of(node)).allDescriptions().get().values().stream()
                        .flatMap(directories -> directories.values().stream())
                        .findFirst()
                        .orElseThrow()
                        .replicaInfos();

        assertThat(replicas)
                .hasEntrySatisfying(
                        new TopicPartition("sized", 0),
                        replica -> assertThat(replica.size()).isZero());
        assertThat(replicas)
                .hasEntrySatisfying(
                        new TopicPartition("sized", 1),
                        replica -> assertThat(replica.size()).isBetween(5_000L, 6_000L));
    }

    @Test
    void theIdSurvivesARestartAndARestoreWhileTheEpochRises(@TempDir Path directory, @TempDir Path backup)
            throws Exception {
        Uuid id;
        int epoch;
        try (TestBroker first = TestBroker.start(directory, SMALL);
                Admin client = first.admin();
                RawClient raw = new RawClient(first.bootstrap())) {
            Clients.create(client, "kept", 2);
            id = Clients.idOf(client, "kept");
            epoch = raw.leaderEpoch("kept");
        }
        copy(directory, backup);
        try (TestBroker second = TestBroker.start(directory, SMALL);
                RawClient raw = new RawClient(second.bootstrap())) {
            FetchRequestData fetch = RawClient.fetch("", 1_000, 0).setMaxWaitMs(0);
            fetch.topics().get(0).setTopicId(id);

            assertThat(raw.send(fetch, 13).fetched().get(0).errorCode()).isZero();
            assertThat(raw.leaderEpoch("kept")).isGreaterThan(epoch);
            epoch = raw.leaderEpoch("kept");
        }
        Files.createFile(backup.resolve("restore-pending"));
        try (TestBroker restored = TestBroker.start(backup, SMALL);
                Admin client = restored.admin();
                RawClient raw = new RawClient(restored.bootstrap())) {
            assertThat(Clients.idOf(client, "kept")).isEqualTo(id);
            assertThat(raw.leaderEpoch("kept")).isGreaterThan(epoch + 1_000);
            assertThat(raw.endOfEpoch("kept", epoch)).isEqualTo(Long.MAX_VALUE);
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.skip(1).toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }
}
