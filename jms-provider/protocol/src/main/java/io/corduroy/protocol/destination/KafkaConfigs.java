package io.corduroy.protocol.destination;

import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.Collection;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The topic configs that Kafka clients have set on a stream: the value of its {@code kafka-configs} setting.
 *
 * <p>The text {@code NAME=VALUE;NAME=VALUE} replaces all of them. {@code +NAME=VALUE;-NAME} sets one and removes another,
 * so that concurrent changes of different configs do not undo each other. The names and the lengths of the values are
 * limited, so no sequence of changes can exceed a bound.
 */
public final class KafkaConfigs {

    /** No config is set. */
    public static final KafkaConfigs NONE = new KafkaConfigs(new EnumMap<>(KafkaConfig.class));

    private static final String SEPARATOR = ";";

    private final String text;
    private final long maxBatchBytes;
    private final long maxCompactionLagMs;
    private final boolean logAppendTime;
    private final boolean uncompressed;
    private final long timestampBeforeMaxMs;
    private final long timestampAfterMaxMs;

    private KafkaConfigs(EnumMap<KafkaConfig, String> values) {
        text = values.entrySet().stream()
                .map(each -> each.getKey().key() + "=" + each.getValue())
                .collect(Collectors.joining(SEPARATOR));
        maxBatchBytes = number(values, KafkaConfig.MAX_MESSAGE_BYTES, Long.MAX_VALUE);
        maxCompactionLagMs = number(values, KafkaConfig.MAX_COMPACTION_LAG_MS, Long.MAX_VALUE);
        logAppendTime = "LogAppendTime".equals(values.get(KafkaConfig.MESSAGE_TIMESTAMP_TYPE));
        uncompressed = "uncompressed".equals(values.get(KafkaConfig.COMPRESSION_TYPE));
        long eitherMs = number(values, KafkaConfig.MESSAGE_TIMESTAMP_DIFFERENCE_MAX_MS, Long.MAX_VALUE);
        timestampBeforeMaxMs = number(values, KafkaConfig.MESSAGE_TIMESTAMP_BEFORE_MAX_MS, eitherMs);
        timestampAfterMaxMs = number(values, KafkaConfig.MESSAGE_TIMESTAMP_AFTER_MAX_MS, eitherMs);
    }

    private static long number(Map<KafkaConfig, String> values, KafkaConfig config, long otherwise) {
        String value = values.get(config);
        return value == null ? otherwise : Long.parseLong(value);
    }

    /**
     * The configs after a value of the setting is written.
     *
     * @throws InvalidArgumentException if a name or value is not allowed
     */
    public KafkaConfigs with(String change) throws InvalidArgumentException {
        if (change.isEmpty() || change.equals("none")) {
            return NONE;
        }
        String[] entries = change.split(SEPARATOR, KafkaConfig.values().length + 1);
        boolean partial = isSigned(entries[0].strip());
        EnumMap<KafkaConfig, String> values = new EnumMap<>(KafkaConfig.class);
        values.putAll(partial ? values() : Map.of());
        for (String each : entries) {
            String entry = each.strip();
            String[] pair = entry.substring(isSigned(entry) ? 1 : 0).split("=", 2);
            if (isSigned(entry) != partial || entry.startsWith("-") != (pair.length == 1)) {
                throw new InvalidArgumentException("entry \"" + entry
                        + "\" of kafka-configs is invalid; write all as NAME=VALUE, or all as +NAME=VALUE or -NAME");
            }
            KafkaConfig config = KafkaConfig.named(pair[0].strip());
            if (pair.length == 1) {
                values.remove(config);
            } else {
                values.put(config, config.parse(pair[1]));
            }
        }
        return values.isEmpty() ? NONE : new KafkaConfigs(values);
    }

    private static boolean isSigned(String entry) {
        return entry.startsWith("+") || entry.startsWith("-");
    }

    /** The text that gives some configs their values in a map, removes those of them that have none, and keeps the rest. */
    public static String changeOf(Collection<KafkaConfig> changed, Map<KafkaConfig, String> values) {
        return changed.stream()
                .map(each -> values.containsKey(each) ? "+" + each.key() + "=" + values.get(each) : "-" + each.key())
                .collect(Collectors.joining(SEPARATOR));
    }

    /** The configs that are set, in a new map. */
    public Map<KafkaConfig, String> values() {
        Map<KafkaConfig, String> values = new EnumMap<>(KafkaConfig.class);
        for (String entry : text.isEmpty() ? new String[0] : text.split(SEPARATOR, -1)) {
            String[] pair = entry.split("=", 2);
            try {
                values.put(KafkaConfig.named(pair[0]), pair[1]);
            } catch (InvalidArgumentException e) {
                throw new IllegalStateException(e);
            }
        }
        return values;
    }

    /** The limit of a Kafka batch as its producer has sent it: {@code max.message.bytes}, or else a default. */
    public long maxBatchBytesOr(long defaultBytes) {
        return maxBatchBytes == Long.MAX_VALUE ? defaultBytes : maxBatchBytes;
    }

    /** The age at which a single uncompacted message starts a compaction pass; {@code Long.MAX_VALUE} if it is not set. */
    public long maxCompactionLagMs() {
        return maxCompactionLagMs;
    }

    /** Whether the leader replaces the timestamps of Kafka producers by its own time. */
    public boolean logAppendTime() {
        return logAppendTime;
    }

    /** Whether record batches may be stored and fetched as they were produced. */
    public boolean keepsBatches() {
        return !logAppendTime && !uncompressed;
    }

    /** Whether a producer's timestamp is within the bounds around the leader's time. Kafka's "no timestamp", -1, is. */
    public boolean allowsTimestamp(long timestampMs, long nowMs) {
        return logAppendTime
                || timestampMs < 0
                || (nowMs - timestampMs <= timestampBeforeMaxMs && timestampMs - nowMs <= timestampAfterMaxMs);
    }

    /** The value of the setting, sorted by name; empty if no config is set. */
    public String text() {
        return text;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof KafkaConfigs configs && text.equals(configs.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public String toString() {
        return text;
    }
}
