package io.corduroy.interop.clients;

import io.corduroy.harness.Await;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaFilter;

/** The fixed part of the script: mistakes, limits and rarely used calls. */
final class EdgeCalls {
    private static final TopicPartition FIRST = new TopicPartition("edge", 0);
    private static final TopicPartition MISSING = new TopicPartition("missing", 0);

    private final Transcript transcript;
    private final Admin admin;

    EdgeCalls(Transcript transcript) {
        this.transcript = transcript;
        this.admin = transcript.admin;
    }

    void run() throws Exception {
        transcript.create("edge", 2);
        topics();
        produce();
        fetch();
        groups();
        deleteAndCreateAgain();
    }

    private void topics() throws Exception {
        create("Create an existing topic", new NewTopic("edge", 2, (short) 1));
        for (String name : List.of("", "..", "a b", "a/b", "x".repeat(249), "x".repeat(250), "A-b.c", "_schemas")) {
            create("Create a topic named " + name, new NewTopic(name, 1, (short) 1));
        }
        create("Create a topic with defaults", new NewTopic("a.b", Optional.empty(), Optional.empty()));
        create("Create both a.b and a_b", new NewTopic("a_b", 1, (short) 1));
        create("Create 0 partitions", new NewTopic("none", 0, (short) 1));
        for (int partitions : List.of(256, 5000)) {
            validate("Create " + partitions + " partitions", new NewTopic("wide", partitions, (short) 1));
        }
        create("Create 0 replicas", new NewTopic("replicas", 1, (short) 0));
        create("Create more replicas than nodes", new NewTopic("replicas", 1, (short) 2));
        create("Assign replicas", new NewTopic("assigned", Map.of(0, List.of(1))));
        validate(
                "Assign replicas of 256 partitions",
                new NewTopic(
                        "wide", IntStream.range(0, 256).boxed().collect(Collectors.toMap(i -> i, i -> List.of(1)))));
        transcript.call(
                "List reassignments",
                () -> admin.listPartitionReassignments().reassignments().get());
        transcript.call(
                "Describe quotas",
                () -> admin.describeClientQuotas(ClientQuotaFilter.all())
                        .entities()
                        .get());
        validate("Validate only", new NewTopic("missing", 1, (short) 1));
        for (String topic : List.of("edge", "missing")) {
            ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
            transcript.call(
                    "Describe " + topic,
                    () -> admin.describeTopics(List.of(topic)).allTopicNames().get().values().stream()
                            .flatMap(found -> found.partitions().stream())
                            .map(info -> List.of(
                                    info.partition(),
                                    info.leader().id(),
                                    info.replicas().size(),
                                    info.isr().size()))
                            .toList());
            transcript.call(
                    "Retention of " + topic,
                    () -> admin.describeConfigs(List.of(resource)).all().get().values().stream()
                            .map(config -> config.get("retention.ms").value())
                            .toList());
            transcript.call(
                    "Configure " + topic,
                    () -> admin.incrementalAlterConfigs(Map.of(
                                    resource,
                                    List.of(new AlterConfigOp(
                                            new ConfigEntry("retention.bytes", "1000000000"),
                                            AlterConfigOp.OpType.SET))))
                            .all()
                            .get());
            for (int count : List.of(1, 2)) {
                transcript.call(
                        "Resize " + topic + " to " + count,
                        () -> admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(count)))
                                .all()
                                .get());
            }
        }
        transcript.call(
                "Delete a missing topic",
                () -> admin.deleteTopics(List.of("missing")).all().get());
        transcript.call(
                "Count the nodes", () -> admin.describeCluster().nodes().get().size());
    }

    private void produce() throws Exception {
        send("Send", Map.of(), record("edge", 10));
        send("Send 1,000,000 bytes", Map.of(), record("edge", 1_000_000));
        send("Send 2 MB", Map.of("max.request.size", 3_000_000), record("edge", 2_000_000));
        send(
                "Send 2 MB that compress below 1 MiB",
                Map.of("max.request.size", 3_000_000, "compression.type", "gzip"),
                record("a.b", 2_000_000));
        send("Send to a new topic", Map.of(), record("automatic", 1));
        send("Send without acknowledgment", Map.of("acks", "0"), record("automatic", 1));
        send("Send to an invalid name", Map.of(), record("a b", 1));
        send(
                "Send a timestamp years ahead",
                Map.of(),
                new ProducerRecord<>("edge", 1, 9_000_000_000_000L, new byte[0], new byte[0]));
    }

    private void fetch() throws Exception {
        try (var consumer = transcript.consumer(Map.of(
                "fetch.max.bytes",
                1,
                "max.partition.fetch.bytes",
                1,
                "auto.offset.reset",
                "earliest",
                "isolation.level",
                "read_committed",
                "allow.auto.create.topics",
                false))) {
            consumer.assign(List.of(FIRST));
            transcript.call("Fetch records above the limit", () -> Transcript.take(consumer, 2));
            consumer.seek(FIRST, 99);
            transcript.call("Reset from beyond the end", () -> Transcript.take(consumer, 2));
            transcript.call("Lag", () -> consumer.currentLag(FIRST));
            consumer.seek(FIRST, 0);
            transcript.call(
                    "A record has a leader epoch",
                    () -> Transcript.take(consumer, 1).get(0).leaderEpoch().isPresent());
            transcript.call("Partitions of a missing topic", () -> consumer.partitionsFor("missing"));
        }
        transcript.call(
                "Find the highest timestamp",
                () -> admin.listOffsets(Map.of(FIRST, OffsetSpec.maxTimestamp()))
                        .partitionResult(FIRST)
                        .get()
                        .offset());
        TopicPartition second = new TopicPartition("edge", 1);
        transcript.call("Delete no records", () -> transcript.deleteRecords(FIRST, 0));
        transcript.call("Delete below a negative offset", () -> transcript.deleteRecords(second, -2));
        transcript.call(
                "Delete all records", () -> transcript.deleteRecords(new TopicPartition("automatic", 0), -1) > 0);
    }

    private void groups() throws Exception {
        join(
                "Join with a 1 s session",
                Map.of("group.id", "short", "session.timeout.ms", 1000, "heartbeat.interval.ms", 100));
        join("Join with a 1 h session", Map.of("group.id", "long", "session.timeout.ms", 3_600_000));
        join("Join with group.protocol=consumer", Map.of("group.id", "new", "group.protocol", "consumer"));
        join("Join without offsets or a reset policy", Map.of("group.id", "strict", "auto.offset.reset", "none"));
        try (var member = transcript.consumer(Map.of(
                "group.id",
                "busy",
                "client.id",
                "member",
                "group.protocol",
                "classic",
                "auto.offset.reset",
                "earliest"))) {
            member.subscribe(List.of("edge"));
            Transcript.take(member, 1);
            transcript.run("Commit as a member", () -> member.commitSync(Map.of(FIRST, new OffsetAndMetadata(1))));
            transcript.run(
                    "Commit long metadata",
                    () -> member.commitSync(Map.of(FIRST, new OffsetAndMetadata(2, "x".repeat(5000)))));
            join(
                    "Join with another assignor",
                    Map.of(
                            "group.id",
                            "busy",
                            "partition.assignment.strategy",
                            "org.apache.kafka.clients.consumer.RoundRobinAssignor"));
            inspect("an active group", "busy");
            transcript.call("Alter an active group", () -> commit("busy", FIRST).get());
            transcript.call(
                    "Delete an active group",
                    () -> admin.deleteConsumerGroups(List.of("busy")).all().get());
        }
        inspect("an empty group", "busy");
        transcript.call("Alter an empty group", () -> commit("busy", FIRST).get());
        transcript.call(
                "Delete a group's offsets",
                () -> admin.deleteConsumerGroupOffsets("busy", Set.of(FIRST))
                        .all()
                        .get());
        transcript.call(
                "Delete an empty group",
                () -> admin.deleteConsumerGroups(List.of("busy")).all().get());
        transcript.call(
                "Delete a missing group",
                () -> admin.deleteConsumerGroups(List.of("busy")).all().get());
        inspect("a missing group", "busy");
        try (var consumer = transcript.consumer(Map.of("group.id", "manual"))) {
            for (TopicPartition absent : List.of(MISSING, new TopicPartition("edge", 9))) {
                transcript.run(
                        "Commit to " + absent,
                        () -> consumer.commitSync(Map.of(absent, new OffsetAndMetadata(1)), Duration.ofSeconds(1)));
                transcript.call("Committed offset of " + absent, () -> consumer.committed(Set.of(absent)));
            }
        }
        Map<String, Object> instance =
                Map.of("group.id", "static", "group.instance.id", "one", "auto.offset.reset", "earliest");
        try (var replaced = transcript.consumer(instance)) {
            replaced.subscribe(List.of("edge"));
            Transcript.take(replaced, 1);
            join("Replace a static member", instance);
            transcript.run("Commit as a replaced member", replaced::commitSync);
        }
    }

    private void deleteAndCreateAgain() throws Exception {
        commit("stale", FIRST).get();
        transcript.call(
                "Delete a topic",
                () -> admin.deleteTopics(List.of("edge")).all().get());
        Await.until("the topic is gone", () -> !admin.listTopics().names().get().contains("edge"));
        transcript.create("edge", 1);
        send("Send to a recreated topic", Map.of(), record("edge", 1));
        transcript.call(
                "Offsets in a recreated topic",
                () -> admin.listConsumerGroupOffsets("stale")
                        .partitionsToOffsetAndMetadata()
                        .get());
    }

    private void create(String name, NewTopic topic) throws Exception {
        transcript.call(name, () -> admin.createTopics(List.of(topic)).all().get());
    }

    private void validate(String name, NewTopic topic) throws Exception {
        transcript.call(
                name,
                () -> admin.createTopics(List.of(topic), new CreateTopicsOptions().validateOnly(true))
                        .all()
                        .get());
    }

    private void send(String name, Map<String, Object> settings, ProducerRecord<byte[], byte[]> record)
            throws Exception {
        try (var producer = transcript.producer(settings)) {
            transcript.call(name, () -> "offset " + producer.send(record).get().offset());
        }
    }

    private void join(String name, Map<String, Object> settings) throws Exception {
        Map<String, Object> config = new HashMap<>(settings);
        config.putIfAbsent("auto.offset.reset", "earliest");
        transcript.call(name, () -> {
            try (var consumer = transcript.consumer(config)) {
                consumer.subscribe(List.of("edge"));
                Transcript.take(consumer, 1);
                return consumer.assignment().size() + " partitions";
            }
        });
    }

    private void inspect(String name, String group) throws Exception {
        transcript.call(
                "Describe " + name,
                () -> admin.describeConsumerGroups(List.of(group)).all().get().values().stream()
                        .map(found -> found.groupState() + " " + found.partitionAssignor()
                                + found.members().stream()
                                        .map(member -> member.clientId() + member.host() + " "
                                                + member.assignment()
                                                        .topicPartitions()
                                                        .size())
                                        .toList())
                        .toList());
        transcript.call(
                "List " + name,
                () -> admin.listGroups().all().get().stream()
                        .filter(found -> found.groupId().equals(group))
                        .map(found -> found.protocol() + " " + found.groupState() + " " + found.type())
                        .toList());
        transcript.call(
                "Offsets of " + name,
                () -> admin.listConsumerGroupOffsets(group)
                        .partitionsToOffsetAndMetadata()
                        .get());
    }

    private Future<Void> commit(String group, TopicPartition partition) {
        return admin.alterConsumerGroupOffsets(group, Map.of(partition, new OffsetAndMetadata(2)))
                .all();
    }

    private static ProducerRecord<byte[], byte[]> record(String topic, int bytes) {
        return new ProducerRecord<>(topic, 0, 1_700_000_000_000L + bytes, new byte[1], new byte[bytes]);
    }
}
