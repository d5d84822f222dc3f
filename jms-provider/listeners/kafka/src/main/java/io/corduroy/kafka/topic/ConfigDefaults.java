package io.corduroy.kafka.topic;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.destination.KafkaConfig;
import io.corduroy.server.cluster.Topology;
import io.corduroy.server.config.KafkaSettings;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The values of configs that are not set: what this server does, or Kafka's default if the config has no effect. */
record ConfigDefaults(NodeConfig config, Topology topology) {

    private static final String NO_LIMIT = String.valueOf(Long.MAX_VALUE);

    /** The broker configs that hold the defaults of topic configs. */
    private static final Map<String, KafkaConfig> TOPIC_DEFAULTS = Map.ofEntries(
            Map.entry("compression.type", KafkaConfig.COMPRESSION_TYPE),
            Map.entry("log.cleaner.delete.retention.ms", KafkaConfig.DELETE_RETENTION_MS),
            Map.entry("log.cleaner.max.compaction.lag.ms", KafkaConfig.MAX_COMPACTION_LAG_MS),
            Map.entry("log.cleaner.min.cleanable.ratio", KafkaConfig.MIN_CLEANABLE_DIRTY_RATIO),
            Map.entry("log.cleaner.min.compaction.lag.ms", KafkaConfig.MIN_COMPACTION_LAG_MS),
            Map.entry("log.cleanup.policy", KafkaConfig.CLEANUP_POLICY),
            Map.entry("log.message.timestamp.after.max.ms", KafkaConfig.MESSAGE_TIMESTAMP_AFTER_MAX_MS),
            Map.entry("log.message.timestamp.before.max.ms", KafkaConfig.MESSAGE_TIMESTAMP_BEFORE_MAX_MS),
            Map.entry("log.message.timestamp.type", KafkaConfig.MESSAGE_TIMESTAMP_TYPE),
            Map.entry("log.retention.bytes", KafkaConfig.RETENTION_BYTES),
            Map.entry("log.retention.ms", KafkaConfig.RETENTION_MS),
            Map.entry("log.roll.ms", KafkaConfig.SEGMENT_MS),
            Map.entry("log.segment.bytes", KafkaConfig.SEGMENT_BYTES),
            Map.entry("message.max.bytes", KafkaConfig.MAX_MESSAGE_BYTES),
            Map.entry("min.insync.replicas", KafkaConfig.MIN_INSYNC_REPLICAS),
            Map.entry("unclean.leader.election.enable", KafkaConfig.UNCLEAN_LEADER_ELECTION_ENABLE));

    int replicationFactor() {
        return Math.min(topology.replicationFactor(), topology.nodes().size());
    }

    int quorum() {
        return replicationFactor() / 2 + 1;
    }

    /** The settings of a new stream. */
    DestinationSettings ofStream(String topic) {
        DestinationName name = new DestinationName(DestinationName.Kind.TOPIC, topic);
        DestinationSettings configured = config.settingsOf(name);
        return configured.retentionMs() == 0 && !config.hasRetentionRule(name)
                ? TopicConfigs.parse(configured, Map.of(DestinationSetting.RETENTION_TIME.key(), "7d"))
                : configured;
    }

    /** Empty for a config that Kafka reports only if it is set. */
    Optional<String> of(KafkaConfig name, DestinationSettings stream) {
        return Optional.ofNullable(
                switch (name) {
                    case CLEANUP_POLICY, RETENTION_MS, RETENTION_BYTES, MIN_COMPACTION_LAG_MS, DELETE_RETENTION_MS ->
                        ConfigMapping.valueIn(name, stream);
                    case MAX_MESSAGE_BYTES ->
                        String.valueOf(Math.min(
                                config.get(Settings.MESSAGE_WHOLE_SIZE), config.get(Settings.MESSAGE_MAX_SIZE)));
                    case MIN_INSYNC_REPLICAS -> String.valueOf(quorum());
                    case MESSAGE_TIMESTAMP_TYPE -> "CreateTime";
                    case COMPRESSION_TYPE -> "producer";
                    case COMPRESSION_GZIP_LEVEL, REMOTE_COPY_LAG_BYTES -> "-1";
                    case COMPRESSION_LZ4_LEVEL -> "9";
                    case COMPRESSION_ZSTD_LEVEL -> "3";
                    case FILE_DELETE_DELAY_MS -> "60000";
                    case FLUSH_MESSAGES, FLUSH_MS, MAX_COMPACTION_LAG_MS -> NO_LIMIT;
                    case MESSAGE_TIMESTAMP_AFTER_MAX_MS, MESSAGE_TIMESTAMP_BEFORE_MAX_MS -> NO_LIMIT;
                    case FOLLOWER_REPLICATION_THROTTLED_REPLICAS, LEADER_REPLICATION_THROTTLED_REPLICAS -> "";
                    case INDEX_INTERVAL_BYTES -> "4096";
                    case LOCAL_RETENTION_BYTES, LOCAL_RETENTION_MS -> "-2";
                    case MAX_DECOMPRESSED_MESSAGE_BYTES -> "2147483639";
                    case MIN_CLEANABLE_DIRTY_RATIO -> "0.5";
                    case REMOTE_COPY_LAG_MS, SEGMENT_JITTER_MS -> "0";
                    case SEGMENT_BYTES -> "1073741824";
                    case SEGMENT_INDEX_BYTES -> "10485760";
                    case SEGMENT_MS -> "604800000";
                    case ERRORS_DEADLETTERQUEUE_GROUP_ENABLE, PREALLOCATE, UNCLEAN_LEADER_ELECTION_ENABLE -> "false";
                    case REMOTE_LOG_COPY_DISABLE, REMOTE_LOG_DELETE_ON_DISABLE, REMOTE_STORAGE_ENABLE -> "false";
                    case INTERNAL_SEGMENT_BYTES,
                            MESSAGE_DOWNCONVERSION_ENABLE,
                            MESSAGE_FORMAT_VERSION,
                            MESSAGE_TIMESTAMP_DIFFERENCE_MAX_MS -> null;
                });
    }

    /** The zone of the node with this ID, if there is such a node and it has one. */
    Optional<String> rackOf(String brokerId) {
        return topology.nodes().stream()
                .map(Topology.NodeInfo::node)
                .filter(node -> node.toString().equals(brokerId))
                .findFirst()
                .flatMap(topology::zoneOf);
    }

    /** The broker configs that clients and tools read, sorted by name. */
    Map<String, Object> ofBroker() {
        Map<String, Object> all = new TreeMap<>();
        DestinationSettings stream = ofStream(" "); // no rule for a Kafka topic's name matches it
        TOPIC_DEFAULTS.forEach((key, name) -> all.put(key, of(name, stream).orElseThrow()));
        all.put("auto.create.topics.enable", config.get(Settings.AUTO_CREATE));
        all.put("delete.topic.enable", true);
        all.put("group.consumer.heartbeat.interval.ms", config.get(KafkaSettings.GROUP_HEARTBEAT_INTERVAL));
        all.put("group.consumer.session.timeout.ms", config.get(KafkaSettings.GROUP_SESSION_TIMEOUT));
        all.put("group.initial.rebalance.delay.ms", config.get(KafkaSettings.INITIAL_REBALANCE_DELAY));
        all.put("num.partitions", config.get(KafkaSettings.DEFAULT_PARTITIONS));
        all.put("socket.request.max.bytes", config.get(KafkaSettings.MAX_REQUEST_SIZE));
        int replicas = replicationFactor();
        all.put("default.replication.factor", replicas);
        all.put("offsets.topic.replication.factor", replicas);
        all.put("transaction.state.log.replication.factor", replicas);
        all.put("transaction.state.log.min.isr", quorum());
        return all;
    }
}
