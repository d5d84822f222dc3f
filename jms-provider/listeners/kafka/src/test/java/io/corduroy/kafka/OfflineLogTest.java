package io.corduroy.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.InProcessNodes;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.group.GroupRequest;
import io.corduroy.server.Node;
import io.corduroy.server.port.ListenerProtocol;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class OfflineLogTest {

    private static final int LOGS = 3;
    private static final int LOST = 3;

    @Test
    void topicsKeepTheirOnlinePartitionsWhileTheirHomeIsOffline(@TempDir Path directory) throws Exception {
        try (InProcessNodes<Node> nodes = new ClusterBuilder(directory, 3)
                .set("node.partitions=" + LOGS, "log.segment-size=8MiB")
                .inProcess(TestNodes::start)
                .startAll()) {
            leaveOneReplica(nodes.node(1));
            check(nodes.node(1), nodes.node(LOST));
        }
    }

    private static void leaveOneReplica(Node node) throws Exception {
        while (!node.topology().partitions().get(LOST - 1).replicas().equals(List.of(LOST))) {
            try {
                TestNodes.run(
                        node, AdminVerb.CLUSTER_MOVE, Map.of("partition", "" + LOST, "to", "" + LOST, "force", "true"));
            } catch (ExecutionException e) {
                assertThat(e)
                        .hasCauseInstanceOf(AssertionError.class); // the cluster is forming, or the move is under way
            }
            Thread.sleep(200);
        }
    }

    private static void check(Node node, Node lost) throws Exception {
        List<String> names = IntStream.range(0, 100)
                .mapToObj(i -> "t" + i)
                .filter(name ->
                        MetadataImage.partitionOf(new DestinationName(DestinationName.Kind.TOPIC, name), LOGS) == LOST)
                .limit(3)
                .toList();
        String created = names.get(0);
        String widened = names.get(1);
        String single = names.get(2);
        Map<String, Object> config = TestNodes.clientConfig(node);
        Map<String, Uuid> ids = new HashMap<>();
        try (Admin admin = Admin.create(config)) {
            Clients.create(admin, created, 3);
            Clients.create(admin, widened, 1);
            Clients.create(admin, single, 1);
            for (String name : names) {
                ids.put(name, Clients.idOf(admin, name));
            }
            admin.createPartitions(Map.of(widened, NewPartitions.increaseTo(3)))
                    .all()
                    .get();
            admin.createPartitions(Map.of(widened, NewPartitions.increaseTo(4)))
                    .all()
                    .get();
        }
        try (RawClient client =
                new RawClient(node.address(ListenerProtocol.KAFKA).orElseThrow())) {
            assertThat(client.leaderEpoch(single)).isNotNegative(); // this node now knows the name
            lost.close();
            while (node.topology().partitions().stream().anyMatch(log -> log.leader() == LOST)) {
                Thread.sleep(50);
            }

            MetadataResponseData all = (MetadataResponseData) client.send(new MetadataRequestData().setTopics(null), 13)
                    .receive()
                    .data();
            assertThat(all.topics())
                    .extracting(topic -> topic.name() + " " + Errors.forCode(topic.errorCode()) + " "
                            + topic.partitions().size())
                    .containsExactlyInAnyOrder(
                            created + " NONE 3", widened + " NONE 4", single + " LEADER_NOT_AVAILABLE 0");
            assertThat(client.leaderEpoch(created)).isNotNegative();
            assertThat(ErrorResponsesTest.describe(node, "apache-kafka-java", Objects.requireNonNull(ids.get(single)))
                            .errors())
                    .as("what a pattern consumer reads")
                    .isEqualTo(Map.of(single, Errors.LEADER_NOT_AVAILABLE));
        }
        config.put("group.id", groupOnAnOnlineLog());
        try (Admin admin = Admin.create(config);
                var producer = TestNodes.producer(config);
                var consumer = TestNodes.consumer(config)) {
            for (String name : List.of(created, widened)) {
                assertThat(Clients.idOf(admin, name)).isEqualTo(ids.get(name));
                TopicPartition online = producer.partitionsFor(name).stream()
                        .filter(each -> each.replicas().length > 1)
                        .map(each -> new TopicPartition(name, each.partition()))
                        .findFirst()
                        .orElseThrow();
                producer.send(new ProducerRecord<>(name, online.partition(), null, new byte[1]))
                        .get();
                consumer.assign(List.of(online));
                assertThat(consumer.poll(Duration.ofSeconds(60))).hasSize(1);
                consumer.commitSync();
                assertThat(consumer.committed(Set.of(online)).values())
                        .extracting(OffsetAndMetadata::offset)
                        .containsExactly(1L);
            }
        }
    }

    private static String groupOnAnOnlineLog() {
        return IntStream.range(0, 100)
                .mapToObj(i -> "g" + i)
                .filter(name -> MetadataImage.partitionOf(GroupRequest.placementName(name), LOGS) != LOST)
                .findFirst()
                .orElseThrow();
    }
}
