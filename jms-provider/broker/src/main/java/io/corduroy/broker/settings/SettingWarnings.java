package io.corduroy.broker.settings;

import io.corduroy.broker.port.PartitionSettings;
import io.corduroy.broker.record.IdleSettings;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.destination.DestinationType;
import io.corduroy.protocol.destination.KafkaConfig;
import io.corduroy.protocol.destination.SettingTable;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the settings of a destination that have no effect, or less than they say.
 *
 * @param alwaysFsyncs whether this is a cluster node with {@code log.durability=fsync}
 */
public record SettingWarnings(PartitionSettings config, boolean alwaysFsyncs) {

    /** One sentence for each. */
    public List<String> of(DestinationName name, DestinationSettings settings) {
        DestinationType type = SettingsResolver.typeOf(name, settings.stream());
        List<String> warnings = new ArrayList<>();
        for (DestinationSetting setting : DestinationSetting.values()) {
            String value = setting.textIn(settings);
            if (!value.equals(setting.textIn(DestinationSettings.DEFAULTS))) {
                SettingTable.Effect effect = SettingTable.effectOf(setting, type);
                String why = effect == SettingTable.Effect.IGNORED || effect == SettingTable.Effect.REFUSED
                        ? "has no effect on a " + type.noun()
                        : conditionOf(setting, name, settings);
                if (!why.isEmpty()) {
                    warnings.add(setting.key() + "=" + value + " " + why);
                }
            }
        }
        if (type == DestinationType.STREAM) {
            settings.kafkaConfigs().values().forEach((key, value) -> {
                String why = conditionOf(key, value, settings);
                if (!why.isEmpty()) {
                    warnings.add("the Kafka config " + key.key() + "=" + value + " " + why);
                }
            });
        }
        return warnings;
    }

    /** Empty if a value other than the default does what it says. */
    private String conditionOf(DestinationSetting setting, DestinationName name, DestinationSettings settings) {
        return switch (setting) {
            case OVERFLOW ->
                when(
                        settings.maxMessages() == 0 && settings.maxBytes() == 0,
                        "has no effect without max-messages or max-bytes");
            case REDELIVERY_DELAY ->
                when(
                        settings.redeliveryDelayMs() > settings.redeliveryMaxDelayMs(),
                        "is capped at " + textOf(DestinationSetting.REDELIVERY_MAX_DELAY, settings));
            case REDELIVERY_BACKOFF, REDELIVERY_MAX_DELAY, REDELIVERY_BLOCKING ->
                when(
                        settings.redeliveryDelayMs() == 0 && !keepsDelay(setting, settings),
                        "has no effect without a redelivery-delay, unless a client sets its own");
            case DURABILITY ->
                when(
                        alwaysFsyncs && settings.durability() != DestinationSettings.DurabilityChoice.FSYNC,
                        "has no effect in a cluster with log.durability=fsync");
            case RETENTION_TIME, RETENTION_SIZE ->
                when(
                        !settings.limitsRetention() && !hasStreamDefault(setting, settings),
                        "has no effect with compact=true; use compact=with-retention");
            case COMPACTION_LAG, TOMBSTONE_RETENTION -> when(!settings.compacts(), "has no effect without compact");
            case DISCARD_WHEN_FULL -> when(settings.compacts(), "has no effect on a compacted stream");
            case DELETE_AFTER_IDLE ->
                when(
                        !IdleSettings.isDeletable(name, settings) || settings.bound(),
                        "has no effect on a destination that is partitioned, bound or has a layout");
            case SUBSCRIPTION_IDLE_TIME -> when(settings.subscriptionIdleMs() < 1_000, "acts as 1s");
            case MAX_DELIVERIES,
                    DEAD_LETTER_QUEUE,
                    EXPIRY_QUEUE,
                    DEAD_LETTER_NON_PERSISTENT,
                    EXCLUSIVE,
                    MAX_MESSAGES,
                    MAX_BYTES,
                    DUPLICATE_IDS,
                    PARTITIONS,
                    PAUSED,
                    LAYOUT,
                    STREAM,
                    SUBSCRIPTION_LIMITS,
                    COMPACT,
                    KAFKA_CONFIGS,
                    BOUND -> "";
        };
    }

    /** A backoff of 1 says that no delay grows, which also holds without a delay. */
    private static boolean keepsDelay(DestinationSetting setting, DestinationSettings settings) {
        return setting == DestinationSetting.REDELIVERY_BACKOFF && Double.parseDouble(setting.textIn(settings)) == 1;
    }

    private static boolean hasStreamDefault(DestinationSetting setting, DestinationSettings settings) {
        return setting == DestinationSetting.RETENTION_TIME
                && setting.textIn(settings).equals(SettingsResolver.STREAM_RETENTION);
    }

    private String conditionOf(KafkaConfig key, String value, DestinationSettings settings) {
        long longest = Math.min(config.maxMessageBytes(), config.maxBodyBytes());
        return switch (key) {
            case RETENTION_MS ->
                unless(isLimit(value, settings.retentionMs()), DestinationSetting.RETENTION_TIME, settings);
            case RETENTION_BYTES ->
                unless(isLimit(value, settings.retentionBytes()), DestinationSetting.RETENTION_SIZE, settings);
            case MIN_COMPACTION_LAG_MS ->
                unless(
                        Long.parseLong(value) == settings.compaction().lagMs(),
                        DestinationSetting.COMPACTION_LAG,
                        settings);
            case MAX_COMPACTION_LAG_MS -> when(!settings.compacts(), "has no effect without compact");
            case DELETE_RETENTION_MS ->
                unless(
                        Long.parseLong(value) == settings.compaction().tombstoneRetentionMs(),
                        DestinationSetting.TOMBSTONE_RETENTION,
                        settings);
            case CLEANUP_POLICY ->
                unless(value.contains("compact") == settings.compacts(), DestinationSetting.COMPACT, settings);
            case FLUSH_MESSAGES, FLUSH_MS ->
                unless(
                        Long.parseLong(value) == Long.MAX_VALUE
                                || settings.durability() == DestinationSettings.DurabilityChoice.FSYNC,
                        DestinationSetting.DURABILITY,
                        settings);
            case MAX_MESSAGE_BYTES ->
                when(
                        Long.parseLong(value) > longest,
                        "is capped by the size of a log record and by message.max-size, at about " + longest
                                + " bytes");
            case COMPRESSION_TYPE ->
                when(
                        !value.equals("producer") && !value.equals("uncompressed"),
                        "acts as producer: the server compresses nothing itself");
            default -> when(!key.hasEffect(), "is stored, and has no effect");
        };
    }

    /** Kafka writes no limit as a negative number, and a setting as 0. */
    private static boolean isLimit(String kafkaValue, long limit) {
        long value = Long.parseLong(kafkaValue);
        return limit == 0 ? value < 0 || value == Long.MAX_VALUE : value == limit;
    }

    private static String unless(boolean agrees, DestinationSetting deciding, DestinationSettings settings) {
        return when(!agrees, "is overruled by " + textOf(deciding, settings));
    }

    private static String textOf(DestinationSetting setting, DestinationSettings settings) {
        return setting.key() + "=" + setting.textIn(settings);
    }

    private static String when(boolean condition, String warning) {
        return condition ? warning : "";
    }
}
