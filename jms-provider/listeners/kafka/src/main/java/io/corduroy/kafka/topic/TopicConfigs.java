package io.corduroy.kafka.topic;

import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.destination.KafkaConfig;
import io.corduroy.protocol.destination.KafkaConfigs;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The configs of one topic while a request reads or changes them. What is not allowed throws an {@code ApiException}. */
final class TopicConfigs {

    /** A config's value, and its default if the topic overrides one. */
    record Entry(KafkaConfig config, String value, boolean isOverride, Optional<String> overridden) {}

    private final ConfigDefaults server;
    private final DestinationSettings defaults;
    private final Map<KafkaConfig, String> overrides;
    private final Set<KafkaConfig> named = EnumSet.noneOf(KafkaConfig.class);
    private final Set<KafkaConfig> changed = EnumSet.noneOf(KafkaConfig.class);

    private TopicConfigs(ConfigDefaults server, DestinationSettings defaults, DestinationSettings current) {
        this.server = server;
        this.defaults = defaults;
        this.overrides = ConfigMapping.overridesOf(current, defaults);
    }

    /** The configs of a topic that is to be created. */
    static TopicConfigs ofNew(ConfigDefaults server, String topic) {
        DestinationSettings defaults = server.ofStream(topic);
        TopicConfigs configs = new TopicConfigs(server, defaults, defaults);
        configs.changed.addAll(configs.overrides.keySet()); // those of the server's configuration
        return configs;
    }

    /** The configs of the stream that a row of {@code topic.stat} describes. */
    static TopicConfigs of(ConfigDefaults server, String topic, Map<String, String> row) {
        Map<String, String> settings = new LinkedHashMap<>();
        ConfigMapping.MAPPED.forEach(each -> copy(row, ConfigMapping.settingOf(each), settings));
        copy(row, DestinationSetting.KAFKA_CONFIGS, settings);
        return new TopicConfigs(server, server.ofStream(topic), parse(DestinationSettings.DEFAULTS, settings));
    }

    private static void copy(Map<String, String> row, DestinationSetting setting, Map<String, String> to) {
        String value = row.getOrDefault(setting.key(), "");
        if (!value.isEmpty()) {
            to.put(setting.key(), value);
        }
    }

    static DestinationSettings parse(DestinationSettings base, Map<String, String> changes) {
        try {
            return base.with(changes);
        } catch (InvalidArgumentException e) {
            throw Errors.INVALID_CONFIG.exception(e.getMessage());
        }
    }

    /** Returns all configs to their defaults. */
    void clear() {
        changed.addAll(overrides.keySet());
        overrides.clear();
    }

    void change(String name, OpType operation, @Nullable String value) {
        try {
            KafkaConfig config = KafkaConfig.named(name);
            if (!named.add(config)) {
                throw Errors.INVALID_REQUEST.exception("the request names " + name + " twice");
            }
            boolean keptEverything = ConfigMapping.keepsEverything(overrides);
            changed.add(config);
            if (operation == OpType.DELETE) {
                overrides.remove(config);
            } else if (value == null) {
                throw Errors.INVALID_CONFIG.exception(name + " has no value");
            } else {
                overrides.put(config, config.parse(operation == OpType.SET ? value : edit(config, operation, value)));
            }
            if (keptEverything != ConfigMapping.keepsEverything(overrides)) {
                changed.addAll(List.of(KafkaConfig.RETENTION_MS, KafkaConfig.RETENTION_BYTES));
            }
        } catch (InvalidArgumentException e) {
            throw Errors.INVALID_CONFIG.exception(e.getMessage());
        }
    }

    private String edit(KafkaConfig config, OpType operation, String value) throws InvalidArgumentException {
        if (config.type() != KafkaConfig.Type.LIST) {
            throw new InvalidArgumentException(config.key() + " is not a list; it can only be set or deleted");
        }
        List<String> elements = new ArrayList<>(KafkaConfig.elementsOf(valueOf(config)));
        List<String> given = KafkaConfig.elementsOf(config.parse(value));
        if (operation == OpType.APPEND) {
            elements.addAll(given);
        } else {
            elements.removeAll(given);
        }
        return String.join(",", elements);
    }

    private String valueOf(KafkaConfig config) {
        String value = overrides.get(config);
        return value != null ? value : server.of(config, defaults).orElseThrow();
    }

    private long numberOf(KafkaConfig config) {
        return Long.parseLong(valueOf(config));
    }

    /** Checks the changes together, and returns the stream settings that make them. */
    Map<String, String> toSettings() {
        requireConsistent();
        Map<String, String> settings = new LinkedHashMap<>();
        for (KafkaConfig config : changed) {
            if (ConfigMapping.MAPPED.contains(config)) {
                settings.put(
                        ConfigMapping.settingOf(config).key(), ConfigMapping.settingText(config, overrides, defaults));
            } else if (isFlushLimit(config)) {
                settings.put(DestinationSetting.DURABILITY.key(), "fsync");
            }
        }
        if (!changed.isEmpty()) {
            settings.put(DestinationSetting.KAFKA_CONFIGS.key(), KafkaConfigs.changeOf(changed, overrides));
        }
        parse(defaults, settings); // also when the request only validates
        return settings;
    }

    private boolean isFlushLimit(KafkaConfig config) {
        return (config == KafkaConfig.FLUSH_MESSAGES || config == KafkaConfig.FLUSH_MS)
                && numberOf(config) < Long.MAX_VALUE;
    }

    private void requireConsistent() {
        // Kafka too counts no more replicas than a partition has.
        if (changed.contains(KafkaConfig.MIN_INSYNC_REPLICAS)
                && Math.min(numberOf(KafkaConfig.MIN_INSYNC_REPLICAS), server.replicationFactor()) > server.quorum()) {
            throw Errors.INVALID_CONFIG.exception("min.insync.replicas=" + valueOf(KafkaConfig.MIN_INSYNC_REPLICAS)
                    + " is not supported: a write is confirmed when " + server.quorum() + " of "
                    + server.replicationFactor() + " replicas have it");
        }
        if ((changed.contains(KafkaConfig.MIN_COMPACTION_LAG_MS) || changed.contains(KafkaConfig.MAX_COMPACTION_LAG_MS))
                && numberOf(KafkaConfig.MIN_COMPACTION_LAG_MS) > numberOf(KafkaConfig.MAX_COMPACTION_LAG_MS)) {
            throw Errors.INVALID_CONFIG.exception("min.compaction.lag.ms must not exceed max.compaction.lag.ms");
        }
    }

    /** The configs to report, sorted by name. */
    List<Entry> entries() {
        List<Entry> entries = new ArrayList<>();
        for (KafkaConfig config : KafkaConfig.values()) {
            Optional<String> otherwise = server.of(config, defaults);
            String value = overrides.get(config);
            if (value != null) {
                entries.add(new Entry(config, value, true, otherwise));
            } else {
                otherwise.ifPresent(text -> entries.add(new Entry(config, text, false, Optional.empty())));
            }
        }
        return entries;
    }
}
