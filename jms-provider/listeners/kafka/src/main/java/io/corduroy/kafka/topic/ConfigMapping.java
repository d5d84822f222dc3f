package io.corduroy.kafka.topic;

import static io.corduroy.protocol.destination.KafkaConfig.CLEANUP_POLICY;
import static io.corduroy.protocol.destination.KafkaConfig.DELETE_RETENTION_MS;
import static io.corduroy.protocol.destination.KafkaConfig.MIN_COMPACTION_LAG_MS;
import static io.corduroy.protocol.destination.KafkaConfig.RETENTION_BYTES;
import static io.corduroy.protocol.destination.KafkaConfig.RETENTION_MS;

import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.destination.KafkaConfig;
import io.corduroy.protocol.value.SettingText;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The Kafka configs that are stream settings. The setting decides, because an operator can change it directly;
 * {@code kafka-configs} records only that a client has set the config, and to which of the values that mean the same.
 */
final class ConfigMapping {

    /** The policy comes first, because an empty one changes what the retention configs mean. */
    static final List<KafkaConfig> MAPPED =
            List.of(CLEANUP_POLICY, RETENTION_MS, RETENTION_BYTES, MIN_COMPACTION_LAG_MS, DELETE_RETENTION_MS);

    private static final String UNLIMITED = "none";
    private static final long MIN_RETENTION_MS = 1_000;
    private static final long MAX_RETENTION_MS = 3_650 * 86_400_000L;
    private static final long MAX_RETENTION_BYTES = 999_999_999_999_999_999L;

    private ConfigMapping() {}

    static DestinationSetting settingOf(KafkaConfig config) {
        return switch (config) {
            case CLEANUP_POLICY -> DestinationSetting.COMPACT;
            case RETENTION_MS -> DestinationSetting.RETENTION_TIME;
            case RETENTION_BYTES -> DestinationSetting.RETENTION_SIZE;
            case MIN_COMPACTION_LAG_MS -> DestinationSetting.COMPACTION_LAG;
            case DELETE_RETENTION_MS -> DestinationSetting.TOMBSTONE_RETENTION;
            default -> throw new IllegalArgumentException(config.key() + " is not a stream setting");
        };
    }

    /** The value of a config's setting. A retention outside the setting's range becomes one that keeps more. */
    static String settingText(KafkaConfig config, Map<KafkaConfig, String> overrides, DestinationSettings defaults) {
        if ((config == RETENTION_MS || config == RETENTION_BYTES) && keepsEverything(overrides)) {
            return UNLIMITED;
        }
        String value = overrides.get(config);
        if (value == null) {
            return settingOf(config).textIn(defaults);
        }
        if (config == CLEANUP_POLICY) {
            List<String> policies = KafkaConfig.elementsOf(value);
            return policies.size() == 2 ? "with-retention" : String.valueOf(policies.contains("compact"));
        }
        long number = Long.parseLong(value);
        return switch (config) {
            case RETENTION_MS ->
                number < 0 || number > MAX_RETENTION_MS
                        ? UNLIMITED
                        : SettingText.formatDurationMs(Math.max(number, MIN_RETENTION_MS));
            case RETENTION_BYTES ->
                number < 0 || number > MAX_RETENTION_BYTES
                        ? UNLIMITED
                        : SettingText.formatSizeBytes(Math.max(number, 1));
            default -> SettingText.formatDurationMs(number);
        };
    }

    /** An empty {@code cleanup.policy} neither compacts nor deletes. */
    static boolean keepsEverything(Map<KafkaConfig, String> overrides) {
        return Objects.equals(overrides.get(CLEANUP_POLICY), "");
    }

    /** The value of a config that says what its setting says. */
    static String valueIn(KafkaConfig config, DestinationSettings settings) {
        return switch (config) {
            case CLEANUP_POLICY ->
                switch (settings.compaction().policy()) {
                    case OFF -> "delete";
                    case ON -> "compact";
                    case WITH_RETENTION -> "compact,delete";
                };
            case RETENTION_MS -> orUnlimited(settings.retentionMs());
            case RETENTION_BYTES -> orUnlimited(settings.retentionBytes());
            case MIN_COMPACTION_LAG_MS -> String.valueOf(settings.compaction().lagMs());
            case DELETE_RETENTION_MS -> String.valueOf(settings.compaction().tombstoneRetentionMs());
            default -> throw new IllegalArgumentException(config.key() + " is not a stream setting");
        };
    }

    private static String orUnlimited(long limit) {
        return String.valueOf(limit == 0 ? -1 : limit);
    }

    /** The configs that a client has set, and those whose settings differ from the defaults, in a new map. */
    static Map<KafkaConfig, String> overridesOf(DestinationSettings settings, DestinationSettings defaults) {
        Map<KafkaConfig, String> overrides = new EnumMap<>(KafkaConfig.class);
        overrides.putAll(settings.kafkaConfigs().values());
        if (keepsEverything(overrides) && (settings.retentionMs() > 0 || settings.retentionBytes() > 0)) {
            overrides.put(CLEANUP_POLICY, "delete");
        }
        for (KafkaConfig config : MAPPED) {
            if (!settingText(config, overrides, defaults)
                    .equals(settingOf(config).textIn(settings))) {
                overrides.put(config, valueIn(config, settings));
            }
        }
        return overrides;
    }
}
