package io.corduroy.interop.clients;

import io.corduroy.harness.Await;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** Topic configs: which values are accepted, seeded changes, and the effects that a client can see. */
final class ConfigCalls {
    private static final ConfigResource TOPIC = new ConfigResource(ConfigResource.Type.TOPIC, "configured");

    /** Has no visible effect, and shows when Kafka's broker has applied a change. */
    private static final String MARKER = "file.delete.delay.ms";

    private static final List<String> EVERYDAY = List.of(
            "cleanup.policy=delete",
            "cleanup.policy=compact",
            "cleanup.policy=compact,delete",
            "compression.type=lz4",
            "delete.retention.ms=0",
            "max.message.bytes=2097152",
            "max.message.bytes=1000",
            "message.timestamp.type=LogAppendTime",
            "min.cleanable.dirty.ratio=0.01",
            "min.compaction.lag.ms=60000",
            "min.insync.replicas=1",
            "retention.bytes=10000000",
            "retention.bytes=-1",
            "retention.ms=60000",
            "retention.ms=604800000",
            "retention.ms=-1",
            "retention.ms=9223372036854775807",
            "segment.bytes=52428800",
            "segment.ms=60000",
            "unclean.leader.election.enable=false");

    private static final List<String> UNUSUAL = List.of(
            "unknown=1",
            "cleanup.policy=shred",
            "compression.type=zip",
            "delete.retention.ms=-1",
            "max.compaction.lag.ms=1000",
            "max.message.bytes=-1",
            "message.timestamp.type=Now",
            "min.cleanable.dirty.ratio=2",
            "min.insync.replicas=0",
            "min.insync.replicas=2",
            "remote.storage.enable=true",
            "retention.bytes=0",
            "retention.ms=0",
            "retention.ms=-2",
            "retention.ms=soon",
            "segment.bytes=1",
            "unclean.leader.election.enable=true");

    private final Transcript transcript;
    private final Random random;

    ConfigCalls(Transcript transcript, long seed) {
        this.transcript = transcript;
        this.random = new Random(seed);
    }

    void run(int steps) throws Exception {
        for (List<String> configs : List.of(EVERYDAY, UNUSUAL)) {
            for (String config : configs) {
                ConfigEntry entry = parse(config);
                NewTopic topic = new NewTopic("validated", 1, (short) 1).configs(Map.of(entry.name(), entry.value()));
                transcript.call(
                        "Set " + config,
                        () -> transcript
                                .admin
                                .createTopics(List.of(topic), new CreateTopicsOptions().validateOnly(true))
                                .all()
                                .get());
            }
        }
        transcript.create(TOPIC.name(), 1, Map.of());
        transcript.call("Overrides of a new topic", this::overrides);
        for (int step = 0; step < steps; step++) {
            ConfigEntry entry = parse(EVERYDAY.get(random.nextInt(EVERYDAY.size())));
            OpType type = List.of(OpType.SET, OpType.SET, OpType.SET, OpType.DELETE, OpType.APPEND)
                    .get(random.nextInt(5));
            String marker = Integer.toString(step);
            transcript.call(
                    "config step " + step + ": " + type + " " + entry.name() + "=" + entry.value(),
                    () -> alter(new AlterConfigOp(entry, type), marker));
        }
        effects();
    }

    private void effects() throws Exception {
        TopicPartition partition = new TopicPartition("stamped", 0);
        transcript.create(
                partition.topic(), 1, Map.of("message.timestamp.type", "LogAppendTime", "max.message.bytes", "1000"));
        try (var producer = transcript.producer(Map.of());
                var consumer = transcript.consumer(Map.of())) {
            transcript.call(
                    "Send above max.message.bytes",
                    () -> producer.send(new ProducerRecord<>(partition.topic(), new byte[1001]))
                            .get());
            long told = producer.send(new ProducerRecord<>(partition.topic(), 0, 7L, null, new byte[900]))
                    .get()
                    .timestamp();
            transcript.call(
                    "Read with LogAppendTime",
                    () -> Transcript.readToEnd(consumer, partition, 0).stream()
                            .map(record -> List.of(record.timestampType(), record.timestamp() == told, told > 7))
                            .toList());
        }
    }

    private Map<String, String> alter(AlterConfigOp change, String marker) throws Exception {
        Collection<AlterConfigOp> changes =
                List.of(change, new AlterConfigOp(new ConfigEntry(MARKER, marker), OpType.SET));
        transcript.admin.incrementalAlterConfigs(Map.of(TOPIC, changes)).all().get();
        Await.until(
                "the broker has applied " + change,
                () -> marker.equals(overrides().get(MARKER)));
        return overrides();
    }

    private Map<String, String> overrides() throws Exception {
        Map<String, String> overrides = new TreeMap<>();
        transcript.admin.describeConfigs(List.of(TOPIC)).all().get().values().stream()
                .flatMap(config -> config.entries().stream())
                .filter(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                .forEach(entry -> overrides.put(entry.name(), entry.value()));
        return overrides;
    }

    private static ConfigEntry parse(String config) {
        String[] pair = config.split("=", 2);
        return new ConfigEntry(pair[0], pair[1]);
    }
}
