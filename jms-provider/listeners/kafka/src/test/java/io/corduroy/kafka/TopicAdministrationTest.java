package io.corduroy.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.JMSContext;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.requests.MetadataResponse;
import org.junit.jupiter.api.Test;

class TopicAdministrationTest extends SharedBroker {

    private static void assertRejected(NewTopic topic, Class<? extends Throwable> error) {
        assertThatThrownBy(admin.createTopics(List.of(topic)).all()::get).hasCauseInstanceOf(error);
    }

    private static NewTopic configured(String topic, String name, String value) {
        return new NewTopic(topic, 2, (short) 1).configs(Map.of(name, value));
    }

    private static String config(ConfigResource topic, String name) throws Exception {
        return admin.describeConfigs(List.of(topic))
                .all()
                .get()
                .values()
                .iterator()
                .next()
                .get(name)
                .value();
    }

    @Test
    void describesTheCluster() throws Exception {
        assertThat(admin.describeCluster().nodes().get())
                .extracting(node -> node.host() + ":" + node.port())
                .containsExactly(broker.bootstrap());
    }

    @Test
    void createsWidensAndDeletesATopic() throws Exception {
        admin.createTopics(List.of(new NewTopic("orders", 2, (short) 1)), new CreateTopicsOptions().validateOnly(true))
                .all()
                .get();
        Clients.create(admin, "orders", 1);
        admin.createPartitions(Map.of("orders", NewPartitions.increaseTo(7)))
                .all()
                .get();

        assertThat(admin.listTopics().names().get()).contains("orders");
        assertThat(admin.describeTopics(List.of("orders")).allTopicNames().get().values())
                .flatMap(TopicDescription::partitions)
                .hasSize(7);
        assertRejected(new NewTopic("orders", 1, (short) 1), TopicExistsException.class);
        assertThatThrownBy(admin.createPartitions(Map.of("orders", NewPartitions.increaseTo(7)))
                        .all()::get)
                .hasCauseInstanceOf(InvalidPartitionsException.class);

        admin.deleteTopics(List.of("orders")).all().get();
        assertThatThrownBy(admin.deleteTopics(List.of("orders")).all()::get)
                .hasCauseInstanceOf(UnknownTopicOrPartitionException.class);
    }

    @Test
    void rejectsWhatItCannotProvide() {
        assertRejected(configured("a", "retention.ms", "soon"), InvalidConfigurationException.class);
        assertRejected(new NewTopic("a", 1, (short) 2), InvalidReplicationFactorException.class);
        assertRejected(new NewTopic("a", 257, (short) 1), InvalidPartitionsException.class);
        assertRejected(new NewTopic("a b", 1, (short) 1), InvalidTopicException.class);
    }

    @Test
    void setsAndResetsRetention() throws Exception {
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, "kept");
        admin.createTopics(List.of(configured("kept", "retention.ms", "-1")))
                .all()
                .get();
        assertThat(config(topic, "retention.ms")).isEqualTo("-1");

        admin.incrementalAlterConfigs(Map.of(
                        topic,
                        List.of(
                                new AlterConfigOp(new ConfigEntry("retention.ms", ""), AlterConfigOp.OpType.DELETE),
                                new AlterConfigOp(
                                        new ConfigEntry("retention.bytes", "1234567"), AlterConfigOp.OpType.SET))))
                .all()
                .get();

        assertThat(config(topic, "retention.ms")).isEqualTo("604800000");
        assertThat(config(topic, "retention.bytes")).isEqualTo("1234567");
    }

    @Test
    void leavesJmsTopicsAndSubscriptionsAlone() throws Exception {
        Clients.create(admin, "subscribed", 2);
        try (JMSContext jms = new CorduroyConnectionFactory(broker.jmsUrl()).createContext()) {
            jms.createProducer().send(jms.createTopic("plain"), "x");
            jms.createSharedDurableConsumer(jms.createTopic("subscribed"), "audit")
                    .close();
        }

        assertThat(admin.listTopics().names().get()).doesNotContain("plain");
        assertThatThrownBy(admin.deleteTopics(List.of("plain")).all()::get).hasMessageContaining("not a stream");
        assertThatThrownBy(admin.deleteTopics(List.of("subscribed")).all()::get)
                .hasCauseInstanceOf(PolicyViolationException.class);
    }

    @Test
    void advertisesTheConfiguredAddressAndCreatesNothingIfAutoCreationIsOff() throws Exception {
        int port = LocalPorts.reserve();
        try (TestBroker strict = TestBroker.start(Map.of(
                        "destinations.auto-create",
                        "false",
                        "kafka.address",
                        "127.0.0.1:" + port,
                        "kafka.advertised",
                        "localhost:" + port));
                RawClient client = new RawClient(strict.bootstrap())) {
            var response = (MetadataResponse) client.send(
                            new MetadataRequestData().setTopics(List.of(new MetadataRequestTopic().setName("new"))), 1)
                    .receive();

            assertThat(response.errors()).containsEntry("new", Errors.UNKNOWN_TOPIC_OR_PARTITION);
            assertThat(response.controller().host()).isEqualTo("localhost");
        }
    }

    @Test
    void acceptsReplicaAssignmentsUpToThePartitionLimit() throws Exception {
        admin.createTopics(List.of(assigned("assigned-256", 256))).all().get();

        assertThat(admin.describeTopics(List.of("assigned-256"))
                        .allTopicNames()
                        .get()
                        .values())
                .flatExtracting(TopicDescription::partitions)
                .hasSize(256);
        assertThatThrownBy(admin.createTopics(List.of(assigned("assigned-257", 257)))
                        .all()::get)
                .hasCauseInstanceOf(InvalidPartitionsException.class);
    }

    private static NewTopic assigned(String name, int partitions) {
        return new NewTopic(
                        name, IntStream.range(0, partitions).boxed().collect(Collectors.toMap(i -> i, i -> List.of(1))))
                .configs(Map.of("retention.ms", "1000"));
    }

    @Test
    void hasNoReassignmentsAndNoByteQuotas() throws Exception {
        assertThat(admin.listPartitionReassignments().reassignments().get()).isEmpty();
        assertThat(admin.describeClientQuotas(ClientQuotaFilter.all())
                        .entities()
                        .get())
                .isEmpty();
    }
}
