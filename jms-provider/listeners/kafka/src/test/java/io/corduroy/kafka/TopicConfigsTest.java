package io.corduroy.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.protocol.AdminVerb;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.AlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TopicConfigsTest extends SharedBroker {

    private static final long HOUR_MS = 3_600_000;

    private static Config create(Admin client, String topic, Map<String, String> configs) throws Exception {
        return client.createTopics(List.of(new NewTopic(topic, 2, (short) 1).configs(configs)))
                .config(topic)
                .get();
    }

    private static Config describe(Admin client, ConfigResource.Type type, String name) throws Exception {
        return client.describeConfigs(List.of(new ConfigResource(type, name)))
                .all()
                .get()
                .values()
                .iterator()
                .next();
    }

    private static Map<String, String> overrides(Config config) {
        return config.entries().stream()
                .filter(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
    }

    private static Map<String, String> overrides(String topic) throws Exception {
        return overrides(describe(admin, ConfigResource.Type.TOPIC, topic));
    }

    private static Future<Void> alter(String topic, OpType operation, String name, String value) {
        return admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.TOPIC, topic),
                        List.of(new AlterConfigOp(new ConfigEntry(name, value), operation))))
                .all();
    }

    private static List<Map<String, String>> run(AdminVerb verb, Map<String, String> arguments) throws Exception {
        try (var connection = new CorduroyConnectionFactory(broker.jmsUrl()).createConnection()) {
            return ((AdminConnection) connection).administer(verb, arguments);
        }
    }

    private static Map<String, String> settings(String topic) throws Exception {
        return run(AdminVerb.TOPIC_STAT, Map.of("name", topic)).get(0);
    }

    @Test
    void acceptsEveryConfigThatTheClientLibraryNamesAndReportsItAsAnOverride() throws Exception {
        assertThat(overrides(create(admin, "plain", Map.of()))).isEmpty();
        Map<String, String> all = new HashMap<>(Map.of(
                "message.format.version", "2.8-IV1",
                "message.timestamp.difference.max.ms", "1000",
                "message.downconversion.enable", "true"));
        describe(admin, ConfigResource.Type.TOPIC, "plain")
                .entries()
                .forEach(entry -> all.put(entry.name(), entry.value()));
        for (var field : TopicConfig.class.getFields()) {
            if (field.getName().endsWith("_CONFIG")) {
                assertThat(all).containsKey((String) field.get(null));
            }
        }

        assertThat(overrides(create(admin, "explicit", all))).isEqualTo(all);
        assertThat(overrides("explicit")).isEqualTo(all);
    }

    @Test
    void rejectsUnknownNamesAndValuesOutsideKafkasRanges() {
        for (Map<String, String> configs : List.of(
                Map.of("segment.byte", "1048576"),
                Map.of("segment.ms", "0"),
                Map.of("segment.ms", "1;retention.ms=1"),
                Map.of("retention.ms", "-2"),
                Map.of("cleanup.policy", "compact,remove"),
                Map.of("min.cleanable.dirty.ratio", "NaN"),
                Map.of("leader.replication.throttled.replicas", "0:1,".repeat(1_000) + "0:1"),
                Map.of("min.compaction.lag.ms", "2", "max.compaction.lag.ms", "1"))) {
            assertThatThrownBy(() -> create(admin, "invalid", configs))
                    .hasCauseInstanceOf(InvalidConfigurationException.class);
        }
    }

    @Test
    void reportsAnExistingTopicBeforeAnyOtherMistake() throws Exception {
        create(admin, "existing", Map.of());

        for (NewTopic again : List.of(
                new NewTopic("existing", 1, (short) 1).configs(Map.of("unknown", "1")),
                new NewTopic("existing", 1, (short) 5),
                new NewTopic("existing", 100_000, (short) 1),
                new NewTopic("existing", Map.of(0, List.of(99))))) {
            assertThatThrownBy(admin.createTopics(List.of(again)).all()::get)
                    .hasCauseInstanceOf(TopicExistsException.class);
        }
    }

    @Test
    void keepsAtLeastWhatARetentionOutsideTheStreamsRangeAsksFor() throws Exception {
        create(admin, "range", Map.of());

        for (List<String> each : List.of(
                List.of("retention.ms", "0", "retention-time", "1s"),
                List.of("retention.ms", "1500", "retention-time", "1500ms"),
                List.of("retention.ms", "3153600000000", "retention-time", "none"),
                List.of("retention.ms", "9223372036854775807", "retention-time", "none"),
                List.of("retention.bytes", "0", "retention-size", "1"),
                List.of("retention.bytes", "-7", "retention-size", "none"),
                List.of("retention.bytes", "9223372036854775806", "retention-size", "none"),
                List.of("delete.retention.ms", "0", "tombstone-retention", "0"),
                List.of("min.compaction.lag.ms", "60000", "compaction-lag", "1m"))) {
            alter("range", OpType.SET, each.get(0), each.get(1)).get();

            assertThat(overrides("range")).containsEntry(each.get(0), each.get(1));
            assertThat(settings("range")).containsEntry(each.get(2), each.get(3));
        }
    }

    @Test
    void keepsTheRetentionWhileThePolicyIgnoresIt() throws Exception {
        create(admin, "policy", Map.of("cleanup.policy", "compact", "retention.ms", "60000"));
        assertThat(settings("policy")).containsEntry("compact", "true");

        alter("policy", OpType.APPEND, "cleanup.policy", "delete").get();
        assertThat(settings("policy"))
                .containsEntry("compact", "with-retention")
                .containsEntry("retention-time", "1m");

        alter("policy", OpType.SUBTRACT, "cleanup.policy", "delete,compact").get();
        assertThat(settings("policy")).containsEntry("compact", "false").containsEntry("retention-time", "none");
        assertThat(overrides("policy")).isEqualTo(Map.of("cleanup.policy", "", "retention.ms", "60000"));

        alter("policy", OpType.DELETE, "cleanup.policy", "").get();
        assertThat(settings("policy")).containsEntry("compact", "false").containsEntry("retention-time", "1m");
        assertThat(overrides("policy")).isEqualTo(Map.of("retention.ms", "60000"));
        assertThatThrownBy(alter("policy", OpType.APPEND, "retention.ms", "1")::get)
                .hasCauseInstanceOf(InvalidConfigurationException.class);
    }

    @Test
    void reportsWhatAnOperatorHasChanged() throws Exception {
        create(admin, "operated", Map.of("retention.ms", "100", "segment.ms", "5"));

        run(AdminVerb.TOPIC_ALTER, Map.of("name", "operated", "retention-time", "1h", "compact", "true"));

        assertThat(overrides("operated"))
                .isEqualTo(Map.of("retention.ms", "3600000", "cleanup.policy", "compact", "segment.ms", "5"));
    }

    @Test
    void concurrentChangesOfDifferentConfigsAllHold() throws Exception {
        Clients.create(admin, "concurrent", 1);
        Map<String, String> wanted = Map.of("segment.ms", "1", "flush.ms", "2", "file.delete.delay.ms", "3");
        List<Admin> clients = new ArrayList<>();
        List<Future<Void>> changes = new ArrayList<>();
        wanted.forEach((name, value) -> {
            clients.add(broker.admin());
            changes.add(clients.get(clients.size() - 1)
                    .incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.TOPIC, "concurrent"),
                            List.of(new AlterConfigOp(new ConfigEntry(name, value), OpType.SET))))
                    .all());
        });
        clients.forEach(Admin::close); // waits for the calls

        assertThat(changes).allMatch(Future::isDone);
        assertThat(overrides("concurrent")).isEqualTo(wanted);
    }

    @Test
    void alterConfigsResetsWhatItDoesNotName() throws Exception {
        create(admin, "replaced", Map.of("retention.ms", "5000", "segment.ms", "5"));
        AlterConfigsResource topic = new AlterConfigsResource()
                .setResourceType(ConfigResource.Type.TOPIC.id())
                .setResourceName("replaced");
        topic.configs().add(new AlterableConfig().setName("preallocate").setValue("TRUE"));
        AlterConfigsRequestData request = new AlterConfigsRequestData();
        request.resources().add(topic);

        try (RawClient client = new RawClient(broker.bootstrap())) {
            client.send(request, 1).receive();
        }

        assertThat(overrides("replaced")).isEqualTo(Map.of("preallocate", "true"));
        assertThat(settings("replaced")).containsEntry("retention-time", "7d");
    }

    @Test
    void limitsABatchAsItWasSentAlsoOnOpenConnectionsAndAddedPartitions() throws Exception {
        create(admin, "limited", Map.of());
        ProducerRecord<byte[], byte[]> large = new ProducerRecord<>("limited", 1, null, new byte[2_000]);
        try (var producer = broker.producer()) {
            producer.send(large).get();

            alter("limited", OpType.SET, "max.message.bytes", "1000").get();

            assertThatThrownBy(producer.send(large)::get).hasCauseInstanceOf(RecordTooLargeException.class);
        }
        admin.createPartitions(Map.of("limited", NewPartitions.increaseTo(3)))
                .all()
                .get();
        ProducerRecord<byte[], byte[]> added = new ProducerRecord<>("limited", 2, null, new byte[2_000]);
        try (var plain = broker.producer();
                var compressing = broker.producer("compression.type=gzip")) {
            assertThatThrownBy(plain.send(added)::get).hasCauseInstanceOf(RecordTooLargeException.class);
            assertThat(compressing.send(added).get().offset()).isZero();
        }
    }

    @Test
    void rejectsTimestampsOutsideTheBounds() throws Exception {
        create(
                admin,
                "bounded",
                Map.of(
                        "message.timestamp.difference.max.ms", String.valueOf(HOUR_MS),
                        "message.timestamp.before.max.ms", String.valueOf(3 * HOUR_MS)));
        long nowMs = System.currentTimeMillis();

        try (var producer = broker.producer()) {
            for (long timestampMs : List.of(nowMs - 4 * HOUR_MS, nowMs + 2 * HOUR_MS)) {
                assertThatThrownBy(
                                producer.send(new ProducerRecord<>("bounded", 0, timestampMs, null, new byte[1]))::get)
                        .hasCauseInstanceOf(InvalidTimestampException.class);
            }
            assertThat(producer.send(new ProducerRecord<>("bounded", 0, nowMs - 2 * HOUR_MS, null, new byte[1]))
                            .get()
                            .offset())
                    .isZero();
        }
    }

    @Test
    void replacesTimestampsWithTheAppendTime() throws Exception {
        create(
                admin,
                "stamped",
                Map.of("message.timestamp.type", "LogAppendTime", "message.timestamp.before.max.ms", "1"));
        long startMs = System.currentTimeMillis();
        List<Long> confirmed = new ArrayList<>();

        try (var producer = broker.producer();
                var consumer = broker.consumer()) {
            while (confirmed.stream().distinct().count() < 3) {
                confirmed.add(producer.send(new ProducerRecord<>("stamped", 0, 5L, null, new byte[1]))
                        .get()
                        .timestamp());
                assertThat(confirmed).allMatch(timestampMs -> timestampMs > startMs - HOUR_MS);
            }
            var records = Clients.read(consumer, "stamped", confirmed.size());

            assertThat(records).extracting(ConsumerRecord::timestamp).isEqualTo(confirmed);
            assertThat(records).extracting(ConsumerRecord::timestampType).containsOnly(TimestampType.LOG_APPEND_TIME);
        }
    }

    @Test
    void acceptsTheReplicaAssignmentsThatHold() throws Exception {
        List<Integer> node = List.of(admin.describeCluster().controller().get().id());

        admin.createTopics(List.of(
                        new NewTopic("assigned", Map.of(0, node, 1, node)), new NewTopic("single", Map.of(0, node))))
                .all()
                .get();
        admin.createPartitions(Map.of("assigned", NewPartitions.increaseTo(3, List.of(node))))
                .all()
                .get();

        assertThat(settings("assigned")).containsEntry("partitions", "3");
        for (var assignments : List.of(Map.of(0, List.of(99)), Map.of(1, node))) {
            assertThatThrownBy(admin.createTopics(List.of(new NewTopic("unassigned", assignments)))
                            .all()::get)
                    .hasCauseInstanceOf(InvalidReplicaAssignmentException.class);
        }
        assertThatThrownBy(admin.createPartitions(Map.of("assigned", NewPartitions.increaseTo(5, List.of(node))))
                        .all()::get)
                .hasCauseInstanceOf(InvalidReplicaAssignmentException.class);
    }

    @Test
    void describesTheBrokersDefaults() throws Exception {
        Config config = describe(
                admin,
                ConfigResource.Type.BROKER,
                admin.describeCluster().controller().get().idString());

        assertThat(config.get("log.retention.ms").value()).isEqualTo("604800000");
        assertThat(config.get("log.cleanup.policy").value()).isEqualTo("delete");
        assertThat(config.get("default.replication.factor").value()).isEqualTo("1");
    }

    @Test
    void aGroupHasNoConfigs() throws Exception {
        assertThat(describe(admin, ConfigResource.Type.GROUP, "g").entries()).isEmpty();
    }

    @Test
    void aRuleWithoutRetentionTimeHoldsForANewStream(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("corduroy.yaml"), """
                destinations:
                  defaults:
                    retention-time: none
                  rules:
                    - match: "ledger"
                      retention-time: none
                """);
        try (TestBroker server = TestBroker.start(Map.of("config", file.toString()));
                Admin client = server.admin()) {
            create(client, "ledger", Map.of());
            create(client, "other", Map.of());

            Config ledger = describe(client, ConfigResource.Type.TOPIC, "ledger");
            assertThat(ledger.get("retention.ms").value()).isEqualTo("-1");
            assertThat(overrides(ledger)).isEmpty();
            assertThat(describe(client, ConfigResource.Type.TOPIC, "other")
                            .get("retention.ms")
                            .value())
                    .as("from the defaults")
                    .isEqualTo("-1");
        }
    }

    @Test
    void configsSurviveARestartAndKeepThoseOfTheServersConfiguration(@TempDir Path data) throws Exception {
        Map<String, String> settings =
                Map.of("node.partitions", "1", "destinations.defaults.kafka-configs", "max.message.bytes=5000");
        try (TestBroker first = TestBroker.start(data, settings);
                Admin client = first.admin()) {
            create(client, "kept", Map.of("retention.ms", "1", "segment.bytes", "52428800"));
        }

        try (TestBroker second = TestBroker.start(data, Map.of("node.partitions", "1"));
                Admin client = second.admin()) {
            assertThat(overrides(describe(client, ConfigResource.Type.TOPIC, "kept")))
                    .isEqualTo(Map.of("retention.ms", "1", "segment.bytes", "52428800", "max.message.bytes", "5000"));
        }
    }
}
