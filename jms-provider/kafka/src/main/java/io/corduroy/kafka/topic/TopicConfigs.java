package io.corduroy.kafka.topic;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationSetting;
import io.corduroy.protocol.DestinationSettings;
import io.corduroy.protocol.InvalidArgumentException;
import io.corduroy.server.cluster.Topology;
import io.corduroy.server.config.KafkaSettings;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;
import org.jspecify.annotations.Nullable;

/** Translates Kafka's configs. Retention can be set; the others are accepted only with values that already hold. */
record TopicConfigs(NodeConfig config, Topology topology) {

    private static final String TIME = DestinationSetting.RETENTION_TIME.key();
    private static final String SIZE = DestinationSetting.RETENTION_SIZE.key();
    private static final String UNLIMITED = "none";

    int replicationFactor() {
        return Math.min(topology.replicationFactor(), topology.nodes().size());
    }

    /** The retention settings of a new stream, in a new map. */
    Map<String, String> defaults(String topic) {
        DestinationSettings configured = config.settingsOf(new DestinationName(DestinationName.Kind.TOPIC, topic));
        Map<String, String> settings = new LinkedHashMap<>(configured.toMap());
        settings.keySet().retainAll(List.of(TIME, SIZE));
        if (configured.retentionMs() == 0) {
            settings.put(TIME, "7d");
        }
        return settings;
    }

    /** The stream settings for one config; a null value restores the default. */
    Map<String, String> toSettings(String topic, String name, @Nullable String value) {
        return switch (name) {
            case TopicConfig.RETENTION_MS_CONFIG -> retention(topic, TIME, name, value, "ms");
            case TopicConfig.RETENTION_BYTES_CONFIG -> retention(topic, SIZE, name, value, "B");
            default -> {
                requireHolds(name, value);
                yield Map.of();
            }
        };
    }

    private Map<String, String> retention(
            String topic, String setting, String name, @Nullable String value, String unit) {
        if (value == null) {
            return Map.of(setting, defaults(topic).getOrDefault(setting, UNLIMITED));
        }
        long number = number(name, value);
        Map<String, String> settings =
                Map.of(setting, number == -1 || number == Long.MAX_VALUE ? UNLIMITED : number + unit);
        parse(settings); // also when the request only validates
        return settings;
    }

    private static DestinationSettings parse(Map<String, String> settings) {
        try {
            return DestinationSettings.DEFAULTS.with(
                    Map.of(TIME, settings.getOrDefault(TIME, UNLIMITED), SIZE, settings.getOrDefault(SIZE, UNLIMITED)));
        } catch (InvalidArgumentException e) {
            throw Errors.INVALID_CONFIG.exception(e.getMessage());
        }
    }

    private void requireHolds(String name, @Nullable String value) {
        String actual = fixed().get(name);
        if (actual == null) {
            throw Errors.INVALID_CONFIG.exception(
                    "config " + name + " is not supported; only retention.ms and retention.bytes can be set");
        }
        boolean holds = value == null
                || value.equals(actual)
                || (name.equals(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG)
                        && number(name, value) <= number(name, actual));
        if (!holds) {
            throw Errors.INVALID_CONFIG.exception(name + "=" + value + " is not supported; it is always " + actual);
        }
    }

    private static long number(String name, String value) {
        try {
            return Long.parseLong(value.strip());
        } catch (NumberFormatException e) {
            throw Errors.INVALID_CONFIG.exception(name + " must be a number, not \"" + value + "\"");
        }
    }

    private Map<String, String> fixed() {
        return Map.of(
                TopicConfig.CLEANUP_POLICY_CONFIG,
                TopicConfig.CLEANUP_POLICY_DELETE,
                TopicConfig.COMPRESSION_TYPE_CONFIG,
                "uncompressed",
                TopicConfig.MAX_MESSAGE_BYTES_CONFIG,
                maxMessageBytes(),
                TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG,
                "CreateTime",
                TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG,
                String.valueOf(replicationFactor() / 2 + 1),
                TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG,
                "false");
    }

    private String maxMessageBytes() {
        return String.valueOf(Math.min(config.get(Settings.MESSAGE_WHOLE_SIZE), config.get(Settings.MESSAGE_MAX_SIZE)));
    }

    /** The configs of a stream with the given settings. */
    List<DescribeConfigsResourceResult> ofTopic(String topic, Map<String, String> settings) {
        List<DescribeConfigsResourceResult> all = new ArrayList<>(readOnly(fixed()));
        Map<String, String> defaults = retentionConfigs(defaults(topic));
        retentionConfigs(settings)
                .forEach((name, value) -> all.add(entry(
                        name,
                        value,
                        value.equals(defaults.get(name)) ? ConfigSource.DEFAULT_CONFIG : ConfigSource.TOPIC_CONFIG)));
        all.sort(Comparator.comparing(DescribeConfigsResourceResult::name));
        return all;
    }

    List<DescribeConfigsResourceResult> ofBroker() {
        return readOnly(Map.of(
                "auto.create.topics.enable",
                config.get(Settings.AUTO_CREATE),
                "default.replication.factor",
                replicationFactor(),
                "message.max.bytes",
                maxMessageBytes(),
                "num.partitions",
                config.get(KafkaSettings.DEFAULT_PARTITIONS),
                "socket.request.max.bytes",
                config.get(KafkaSettings.MAX_REQUEST_SIZE)));
    }

    private static Map<String, String> retentionConfigs(Map<String, String> settings) {
        DestinationSettings parsed = parse(settings);
        long ms = parsed.retentionMs() == 0 ? -1 : parsed.retentionMs();
        long bytes = parsed.retentionBytes() == 0 ? -1 : parsed.retentionBytes();
        return Map.of(
                TopicConfig.RETENTION_MS_CONFIG,
                String.valueOf(ms),
                TopicConfig.RETENTION_BYTES_CONFIG,
                String.valueOf(bytes));
    }

    private static List<DescribeConfigsResourceResult> readOnly(Map<String, ?> values) {
        return values.keySet().stream()
                .sorted()
                .map(name -> entry(name, String.valueOf(values.get(name)), ConfigSource.DEFAULT_CONFIG)
                        .setReadOnly(true))
                .toList();
    }

    private static DescribeConfigsResourceResult entry(String name, String value, ConfigSource source) {
        return new DescribeConfigsResourceResult().setName(name).setValue(value).setConfigSource(source.id());
    }
}
