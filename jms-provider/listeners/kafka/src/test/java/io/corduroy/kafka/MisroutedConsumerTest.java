package io.corduroy.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.ClusterBuilder;
import io.corduroy.kafka.topic.LeaderEpochs;
import io.corduroy.server.Node;
import io.corduroy.server.port.ListenerProtocol;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An outdated DNS record can lead a consumer to the wrong node. It resolves the name again only after a disconnection. */
@Tag("slow")
class MisroutedConsumerTest {

    private static final String TOPIC = "events";
    private static final List<Node> NODES = new ArrayList<>();

    private record Leader(int node, int epoch) {}

    @BeforeAll
    @Timeout(600) // the default limit applies only to test methods
    static void start(@TempDir Path directory) throws Exception {
        ClusterBuilder cluster = new ClusterBuilder(directory, 3).set("node.partitions=2", "log.segment-size=8MiB");
        for (int id = 1; id <= cluster.size(); id++) {
            NODES.add(TestNodes.start(cluster.settings(id)));
        }
        try (Admin admin = Admin.create(TestNodes.clientConfig(NODES.get(0)))) {
            while (!creates(admin)) {
                Thread.sleep(20);
            }
        }
    }

    /** Returns false while the cluster is still forming. An attempt that has timed out may have succeeded. */
    private static boolean creates(Admin admin) throws Exception {
        try {
            Clients.create(admin, TOPIC, 1);
            return true;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RetriableException || e.getCause() instanceof TopicExistsException) {
                return e.getCause() instanceof TopicExistsException;
            }
            throw e;
        }
    }

    @AfterAll
    static void stop() {
        NODES.forEach(Node::close);
    }

    @ParameterizedTest
    @EnumSource(names = {"FETCH", "LIST_OFFSETS", "OFFSET_FOR_LEADER_EPOCH"})
    void onlyAFollowerDisconnectsAndOnlyForTheCurrentEpoch(ApiKeys api) throws Exception {
        for (int node = 1; node <= NODES.size(); node++) {
            while (!judge(node, api)) {
                Thread.sleep(20);
            }
        }
    }

    /** Returns false, without a judgement, if the node knows no leader or the leader changes meanwhile. */
    private static boolean judge(int node, ApiKeys api) throws IOException {
        try (RawClient observer = connect(node)) {
            Leader leader = leaderSeenBy(observer);
            List<Boolean> disconnected = new ArrayList<>();
            for (int epoch : List.of(leader.epoch(), leader.epoch() - 1, leader.epoch() + 1, LeaderEpochs.NONE)) {
                disconnected.add(disconnects(node, api, epoch));
            }
            if (leader.node() < 0 || !leaderSeenBy(observer).equals(leader)) {
                return false;
            }
            assertThat(disconnected)
                    .as("node %d with %s", node, leader)
                    .containsExactly(node != leader.node(), false, false, false);
            return true;
        } catch (EOFException e) {
            return false; // a node refuses logins until it knows the metadata leader
        }
    }

    private static Leader leaderSeenBy(RawClient client) throws IOException {
        MetadataRequestData request =
                new MetadataRequestData().setTopics(List.of(new MetadataRequestTopic().setName(TOPIC)));
        MetadataResponseData response =
                (MetadataResponseData) client.send(request, 13).receive().data();
        return response.topics().iterator().next().partitions().stream()
                .map(partition -> new Leader(partition.leaderId(), partition.leaderEpoch()))
                .findFirst()
                .orElse(new Leader(-1, LeaderEpochs.NONE));
    }

    private static boolean disconnects(int node, ApiKeys api, int epoch) throws IOException {
        try (RawClient client = connect(node)) {
            leaderSeenBy(client); // logs in
            client.send(request(api, epoch), api == ApiKeys.FETCH ? 12 : 4);
            return client.isClosedByServer();
        }
    }

    private static RawClient connect(int node) throws IOException {
        return new RawClient(NODES.get(node - 1).address(ListenerProtocol.KAFKA).orElseThrow());
    }

    private static ApiMessage request(ApiKeys api, int epoch) {
        if (api == ApiKeys.FETCH) {
            FetchRequestData fetch = RawClient.fetch(TOPIC, 1_000, 0).setMaxWaitMs(0);
            fetch.topics().get(0).partitions().get(0).setCurrentLeaderEpoch(epoch);
            return fetch;
        }
        if (api == ApiKeys.LIST_OFFSETS) {
            return new ListOffsetsRequestData()
                    .setTopics(List.of(new ListOffsetsTopic()
                            .setName(TOPIC)
                            .setPartitions(List.of(new ListOffsetsPartition().setCurrentLeaderEpoch(epoch)))));
        }
        OffsetForLeaderEpochRequestData request = new OffsetForLeaderEpochRequestData();
        request.topics()
                .add(new OffsetForLeaderTopic()
                        .setTopic(TOPIC)
                        .setPartitions(List.of(new OffsetForLeaderPartition().setCurrentLeaderEpoch(epoch))));
        return request;
    }
}
