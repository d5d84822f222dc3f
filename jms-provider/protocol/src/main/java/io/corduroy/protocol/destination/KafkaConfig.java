package io.corduroy.protocol.destination;

import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.protocol.value.NearestName;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The topic configs of Kafka 4.4 and three that Kafka has removed, with Kafka's ranges. Replicas parse them when they apply
 * a record, so another name or a wider range needs a new cluster level.
 */
@SuppressWarnings("ImmutableEnumChecker") // the parsers are stateless
public enum KafkaConfig {
    CLEANUP_POLICY(listOf("compact, delete, both or neither", "compact|delete")),
    COMPRESSION_GZIP_LEVEL(
            new Values(Type.INT, "1 to 9, or -1", text -> number(text, -1, 9).filter(level -> !level.equals("0")))),
    COMPRESSION_LZ4_LEVEL(ints(1, 17)),
    COMPRESSION_TYPE(oneOf("uncompressed", "zstd", "lz4", "snappy", "gzip", "producer")),
    COMPRESSION_ZSTD_LEVEL(ints(-131_072, 22)),
    DELETE_RETENTION_MS(longs(0)),
    ERRORS_DEADLETTERQUEUE_GROUP_ENABLE(booleans()),
    FILE_DELETE_DELAY_MS(longs(0)),
    FLUSH_MESSAGES(longs(1)),
    FLUSH_MS(longs(0)),
    FOLLOWER_REPLICATION_THROTTLED_REPLICAS(replicas()),
    INDEX_INTERVAL_BYTES(ints(0, Integer.MAX_VALUE)),
    INTERNAL_SEGMENT_BYTES(ints(Integer.MIN_VALUE, Integer.MAX_VALUE)),
    LEADER_REPLICATION_THROTTLED_REPLICAS(replicas()),
    LOCAL_RETENTION_BYTES(longs(-2)),
    LOCAL_RETENTION_MS(longs(-2)),
    MAX_COMPACTION_LAG_MS(longs(1)),
    MAX_DECOMPRESSED_MESSAGE_BYTES(ints(1, Integer.MAX_VALUE - 8)),
    MAX_MESSAGE_BYTES(ints(0, Integer.MAX_VALUE)),
    MESSAGE_DOWNCONVERSION_ENABLE(booleans()),
    MESSAGE_FORMAT_VERSION(matching(Type.STRING, "a version such as 3.0-IV1", "\\d{1,2}(\\.\\d{1,2}){1,3}(-IV\\d)?")),
    MESSAGE_TIMESTAMP_AFTER_MAX_MS(longs(0)),
    MESSAGE_TIMESTAMP_BEFORE_MAX_MS(longs(0)),
    MESSAGE_TIMESTAMP_DIFFERENCE_MAX_MS(longs(0)),
    MESSAGE_TIMESTAMP_TYPE(oneOf("CreateTime", "LogAppendTime")),
    MIN_CLEANABLE_DIRTY_RATIO(new Values(Type.DOUBLE, "0 to 1", KafkaConfig::ratio)),
    MIN_COMPACTION_LAG_MS(longs(0)),
    MIN_INSYNC_REPLICAS(ints(1, Integer.MAX_VALUE)),
    PREALLOCATE(booleans()),
    REMOTE_COPY_LAG_BYTES(longs(-1)),
    REMOTE_COPY_LAG_MS(longs(-1)),
    REMOTE_LOG_COPY_DISABLE(booleans()),
    REMOTE_LOG_DELETE_ON_DISABLE(booleans()),
    REMOTE_STORAGE_ENABLE(booleans()),
    RETENTION_BYTES(longs(Long.MIN_VALUE)),
    RETENTION_MS(longs(-1)),
    /** Kafka 4 requires 1 MiB, but topics of Kafka 3 can have less. */
    SEGMENT_BYTES(ints(14, Integer.MAX_VALUE)),
    SEGMENT_INDEX_BYTES(ints(4, Integer.MAX_VALUE)),
    SEGMENT_JITTER_MS(longs(0)),
    SEGMENT_MS(longs(1)),
    UNCLEAN_LEADER_ELECTION_ENABLE(booleans());

    /** The limit of a value's length. Only lists of replicas can reach it. */
    public static final int MAX_VALUE_LENGTH = 2_048;

    private static final int MAX_RATIO_LENGTH = 32;
    private static final Map<String, KafkaConfig> BY_KEY =
            Arrays.stream(values()).collect(Collectors.toMap(KafkaConfig::key, each -> each));

    /** Kafka's type of a config. */
    public enum Type {
        BOOLEAN,
        STRING,
        INT,
        LONG,
        DOUBLE,
        LIST
    }

    /** The parser returns the spelling to store, or nothing if the text is not allowed. */
    private record Values(Type type, String allowed, Function<String, Optional<String>> parser) {}

    private final String key = name().toLowerCase(Locale.ROOT).replace('_', '.');
    private final Values values;

    KafkaConfig(Values values) {
        this.values = values;
    }

    /**
     * Looks up a config by Kafka's name.
     *
     * @throws InvalidArgumentException if there is none; suggests the nearest name
     */
    public static KafkaConfig named(String key) throws InvalidArgumentException {
        KafkaConfig config = BY_KEY.get(key);
        if (config == null) {
            List<String> keys = Arrays.stream(values()).map(KafkaConfig::key).toList();
            throw new InvalidArgumentException(
                    "Kafka topic config \"" + key + "\" is not known" + NearestName.hint(key, keys));
        }
        return config;
    }

    /** Kafka's name. */
    public String key() {
        return key;
    }

    /** Whether it changes anything here. Those that are stream settings count; the others are only stored and reported. */
    public boolean hasEffect() {
        return switch (this) {
            case CLEANUP_POLICY, RETENTION_MS, RETENTION_BYTES, MIN_COMPACTION_LAG_MS, DELETE_RETENTION_MS -> true;
            case MAX_COMPACTION_LAG_MS,
                    MAX_MESSAGE_BYTES,
                    COMPRESSION_TYPE,
                    MESSAGE_TIMESTAMP_TYPE,
                    MIN_INSYNC_REPLICAS,
                    FLUSH_MESSAGES,
                    FLUSH_MS -> true;
            case MESSAGE_TIMESTAMP_AFTER_MAX_MS, MESSAGE_TIMESTAMP_BEFORE_MAX_MS, MESSAGE_TIMESTAMP_DIFFERENCE_MAX_MS ->
                true;
            default -> false;
        };
    }

    /** Kafka's type. */
    public Type type() {
        return values.type();
    }

    /**
     * Checks a value and returns the spelling that is stored.
     *
     * @throws InvalidArgumentException if it is not allowed
     */
    public String parse(String text) throws InvalidArgumentException {
        if (text.length() > MAX_VALUE_LENGTH) {
            throw new InvalidArgumentException(key + " has more than " + MAX_VALUE_LENGTH + " characters");
        }
        return values.parser()
                .apply(text.strip())
                .orElseThrow(
                        () -> new InvalidArgumentException(key + " is \"" + text + "\"; allowed: " + values.allowed()));
    }

    /** The distinct elements of a list value. */
    public static List<String> elementsOf(String list) {
        return list.isBlank()
                ? List.of()
                : Arrays.stream(list.split(",", -1))
                        .map(String::strip)
                        .distinct()
                        .toList();
    }

    private static Values ints(int min, int max) {
        return new Values(Type.INT, min + " to " + max, text -> number(text, min, max));
    }

    private static Values longs(long min) {
        String allowed = min == Long.MIN_VALUE ? "a number" : "a number from " + min;
        return new Values(Type.LONG, allowed, text -> number(text, min, Long.MAX_VALUE));
    }

    private static Values booleans() {
        Values lowerCase = matching(Type.BOOLEAN, "true or false", "true|false");
        return new Values(
                Type.BOOLEAN, lowerCase.allowed(), text -> lowerCase.parser().apply(text.toLowerCase(Locale.ROOT)));
    }

    private static Values oneOf(String... words) {
        return matching(Type.STRING, String.join(", ", words), String.join("|", words));
    }

    private static Values matching(Type type, String allowed, String regex) {
        Predicate<String> valid = Pattern.compile(regex).asMatchPredicate();
        return new Values(type, allowed, text -> Optional.of(text).filter(valid));
    }

    private static Values replicas() {
        return listOf("*, or a list of PARTITION:NODE", "\\*|\\d{1,10}:\\d{1,10}");
    }

    private static Values listOf(String allowed, String elementRegex) {
        Predicate<String> valid = Pattern.compile(elementRegex).asMatchPredicate();
        return new Values(
                Type.LIST,
                allowed,
                text -> Optional.of(elementsOf(text))
                        .filter(elements -> elements.stream().allMatch(valid))
                        .map(elements -> String.join(",", elements)));
    }

    private static Optional<String> number(String text, long min, long max) {
        try {
            long value = Long.parseLong(text);
            return value >= min && value <= max ? Optional.of(Long.toString(value)) : Optional.empty();
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    /** Keeps the spelling, because Java releases format doubles differently. */
    private static Optional<String> ratio(String text) {
        try {
            double value = Double.parseDouble(text);
            return Optional.of(text).filter(any -> value >= 0 && value <= 1 && text.length() <= MAX_RATIO_LENGTH);
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }
}
