package io.corduroy.protocol.destination;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSettings.Draft;
import io.corduroy.protocol.destination.DestinationSettings.DurabilityChoice;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.protocol.value.NearestName;
import io.corduroy.protocol.value.SettingText;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import java.util.function.ToLongFunction;

/** The settings of a destination, each with its key, allowed values and help text. */
@SuppressWarnings("ImmutableEnumChecker") // the fields are stateless functions
public enum DestinationSetting {
    /** {@link DestinationSettings#maxDeliveries()}. */
    MAX_DELIVERIES(
            "max-deliveries",
            "unlimited, or 1 to 1000000",
            "Number of deliveries after which an unacknowledged message is dead-lettered.",
            settings -> orUnlimited(settings.maxDeliveries(), String::valueOf),
            (text, draft) ->
                    draft.maxDeliveries = (int) within(unlimitedOr(text, SettingText.parseNumber(text)), 0, 1_000_000)),

    /** {@link DestinationSettings#redeliveryDelayMs()}. */
    REDELIVERY_DELAY(
            "redelivery-delay",
            "0 to 7d (units: ms, s, m, h, d)",
            "Delay before a rolled-back message is redelivered.",
            settings -> SettingText.formatDurationMs(settings.redeliveryDelayMs()),
            (text, draft) ->
                    draft.redeliveryDelayMs = within(SettingText.parseStoredDurationMs(text), 0, 7 * Numbers.DAY_MS)),

    /** {@link DestinationSettings#redeliveryBackoff()}. */
    REDELIVERY_BACKOFF(
            "redelivery-backoff",
            "1.0 to 100.0",
            "Multiplier applied to the redelivery delay after each delivery.",
            settings -> String.valueOf(settings.redeliveryBackoff()),
            (text, draft) -> draft.redeliveryBackoff = factor(text)),

    /** {@link DestinationSettings#redeliveryMaxDelayMs()}. */
    REDELIVERY_MAX_DELAY(
            "redelivery-max-delay",
            "0 to 30d (units: ms, s, m, h, d)",
            "Maximum redelivery delay.",
            settings -> SettingText.formatDurationMs(settings.redeliveryMaxDelayMs()),
            (text, draft) -> draft.redeliveryMaxDelayMs =
                    within(SettingText.parseStoredDurationMs(text), 0, 30 * Numbers.DAY_MS)),

    /** {@link DestinationSettings#deadLetterQueue()}. */
    DEAD_LETTER_QUEUE(
            "dead-letter-queue",
            "the name of a queue, a template such as DLQ.{name}, or empty",
            "Queue for messages that reach max-deliveries. Empty: they are discarded.",
            DestinationSettings::deadLetterQueue,
            (text, draft) -> draft.deadLetterQueue = queueName(text)),

    /** {@link DestinationSettings#expiryQueue()}. */
    EXPIRY_QUEUE(
            "expiry-queue",
            "the name of a queue, a template such as DLQ.{name}, or empty",
            "Queue for expired messages. Empty: they are discarded.",
            DestinationSettings::expiryQueue,
            (text, draft) -> draft.expiryQueue = queueName(text)),

    /** {@link DestinationSettings#exclusive()}. */
    EXCLUSIVE(
            "exclusive",
            "true or false",
            "Dispatch to a single consumer of the queue or subscription; the others stand by.",
            settings -> String.valueOf(settings.exclusive()),
            (text, draft) -> draft.exclusive = flag(text)),

    /** {@link DestinationSettings#durability()}. */
    DURABILITY(
            "durability",
            "node, fsync, replicated or os",
            "Overrides log.durability for this destination; node uses the node's setting. If this is not set, a stream gets fsync.",
            settings -> settings.durability().name().toLowerCase(Locale.ROOT),
            (text, draft) -> draft.durability = Arrays.stream(DurabilityChoice.values())
                    .filter(known -> known.name().toLowerCase(Locale.ROOT).equals(text))
                    .findFirst()
                    .orElseThrow(NotAllowed::new)),

    /** {@link DestinationSettings#maxMessages()}. */
    MAX_MESSAGES(
            "max-messages",
            "unlimited, or a number from 1",
            "Maximum number of queued messages. See overflow.",
            settings -> orUnlimited(settings.maxMessages(), String::valueOf),
            (text, draft) -> draft.maxMessages =
                    unlimitedOr(text, SettingText.parseNumber(text)).orElseThrow(NotAllowed::new)),

    /** {@link DestinationSettings#maxBytes()}. */
    MAX_BYTES(
            "max-bytes",
            "unlimited, or a size such as 10GiB",
            "Maximum size of the queued messages, with their headers and properties. See overflow.",
            settings -> orUnlimited(settings.maxBytes(), SettingText::formatSizeBytes),
            (text, draft) -> draft.maxBytes =
                    unlimitedOr(text, SettingText.parseStoredSizeBytes(text)).orElseThrow(NotAllowed::new)),

    /** {@link DestinationSettings#retentionMs()}. */
    RETENTION_TIME(
            "retention-time",
            "none, or 1s to 3650d (units: s, m, h, d)",
            "How long consumed persistent messages are retained, counted from their arrival. none: only retention-size applies. If this is not set, a stream gets 7d.",
            settings -> orNone(settings.retentionMs(), SettingText::formatDurationMs),
            (text, draft) -> {
                OptionalLong ms = noneOr(text, SettingText.parseStoredDurationMs(text));
                draft.retentionMs = within(ms, 0, 3_650 * Numbers.DAY_MS);
                require(draft.retentionMs == 0 || draft.retentionMs >= 1_000);
            }),

    /** {@link DestinationSettings#retentionBytes()}. */
    RETENTION_SIZE(
            "retention-size",
            "none, or a size such as 10GiB",
            "Maximum bytes of consumed messages to retain; the oldest are removed first. none: only retention-time applies."
                    + " If both are none, a stream retains everything, other destinations nothing.",
            settings -> orNone(settings.retentionBytes(), SettingText::formatSizeBytes),
            (text, draft) -> draft.retentionBytes =
                    noneOr(text, SettingText.parseStoredSizeBytes(text)).orElseThrow(NotAllowed::new)),

    /** {@link DestinationSettings#duplicateIds()}. */
    DUPLICATE_IDS(
            "duplicate-ids",
            "none, or 1 to 1000000",
            "Size of the duplicate detection cache. A message whose JMS_CORDUROY_DuplicateId (or _AMQ_DUPL_ID) is in the cache"
                    + " is discarded. Records of Kafka producers are neither checked nor remembered, even with such a header.",
            settings -> orNone(settings.duplicateIds(), String::valueOf),
            (text, draft) ->
                    draft.duplicateIds = (int) within(noneOr(text, SettingText.parseNumber(text)), 0, 1_000_000)),

    /** {@link DestinationSettings#partitions()}. */
    PARTITIONS(
            "partitions",
            "1 to " + QueueLayout.MAX_QUEUE_PARTITIONS,
            "Number of partitions of a queue (up to 64) or stream. Each session and each message group uses one. A stream's count can be"
                    + " raised; a queue's can be changed while it is empty and has no consumers.",
            settings -> String.valueOf(settings.partitions()),
            (text, draft) -> draft.partitions =
                    (int) within(SettingText.parseNumber(text), 1, QueueLayout.MAX_QUEUE_PARTITIONS)),
    /** {@link DestinationSettings#paused()}. */
    PAUSED(
            "paused",
            "true or false",
            "Accept messages but dispatch none.",
            settings -> String.valueOf(settings.paused()),
            (text, draft) -> draft.paused = flag(text)),
    /** {@link DestinationSettings#layout()}. */
    LAYOUT(
            "layout",
            "even, gathered, hashed, a list of log partitions such as 2,5,5, or empty",
            "The log that holds each partition of a new destination. even: any log, chosen by least use in a command and by the name in the configuration. gathered: log 1, for a topic."
                    + " hashed: the name decides. Empty: gathered for virtual topics and those that a pattern matches, otherwise hashed.",
            DestinationSettings::layout,
            (text, draft) -> {
                draft.layout = text;
                require(QueueLayout.isValid(text));
            }),
    /** {@link DestinationSettings#stream()}. */
    STREAM(
            "stream",
            "true or false",
            "Makes a new topic a stream: its messages get offsets and are retained, by default for 7d.",
            settings -> String.valueOf(settings.stream()),
            (text, draft) -> draft.stream = flag(text)),
    /** {@link DestinationSettings#redeliveryBlocking()}. */
    REDELIVERY_BLOCKING(
            "redelivery-blocking",
            "true or false",
            "A consumer gets no later message during a redelivery delay, which keeps the order.",
            settings -> String.valueOf(settings.redeliveryBlocking()),
            (text, draft) -> draft.redeliveryBlocking = flag(text)),
    /** {@link DestinationSettings#overflow()}. */
    OVERFLOW(
            "overflow",
            "reject, block or drop-oldest",
            "What happens at max-messages or max-bytes: the send fails, the producer waits, or the oldest message is discarded.",
            settings -> settings.overflow().key(),
            (text, draft) -> draft.overflow = OverflowPolicy.named(text).orElseThrow(NotAllowed::new)),
    /** {@link DestinationSettings#subscriptionLimits()}. */
    SUBSCRIPTION_LIMITS(
            "subscription-limits",
            "a list such as audit=100000:block,non-durable=1000:drop-oldest, or none",
            "Maximum number of messages and overflow policy for single subscriptions of a topic, by name. durable and non-durable"
                    + " stand for all others of that kind.",
            DestinationSettings::subscriptionLimits,
            (text, draft) -> {
                draft.subscriptionLimits = text.equals("none") ? "" : text;
                require(SubscriptionLimits.parse(draft.subscriptionLimits).isPresent());
            }),
    /** {@link Compaction#policy()}. */
    COMPACT(
            "compact",
            "true, false or with-retention",
            "A stream keeps only the newest message of each key. true: retention-time and retention-size have no effect."
                    + " with-retention: they apply as well.",
            settings -> settings.compaction().policy().key(),
            (text, draft) -> draft.compact = Compaction.Policy.named(text).orElseThrow(NotAllowed::new)),
    /** {@link Compaction#lagMs()}. */
    COMPACTION_LAG(
            "compaction-lag",
            "0 or more (units: ms, s, m, h, d)",
            "How long after its arrival a message is exempt from compaction.",
            settings -> SettingText.formatDurationMs(settings.compaction().lagMs()),
            (text, draft) ->
                    draft.compactionLagMs = SettingText.parseDurationMs(text).orElseThrow(NotAllowed::new)),
    /** {@link Compaction#tombstoneRetentionMs()}. */
    TOMBSTONE_RETENTION(
            "tombstone-retention",
            "0 or more (units: ms, s, m, h, d)",
            "How long a message without a body stays in a compacted stream after the older values of its key were removed.",
            settings -> SettingText.formatDurationMs(settings.compaction().tombstoneRetentionMs()),
            (text, draft) -> draft.tombstoneRetentionMs =
                    SettingText.parseDurationMs(text).orElseThrow(NotAllowed::new)),
    /** {@link DestinationSettings#kafkaConfigs()}. */
    KAFKA_CONFIGS(
            "kafka-configs",
            "a list such as max.message.bytes=65536;segment.ms=60000, or none",
            "The Kafka topic configs of a stream. +NAME=VALUE and -NAME change single ones. For retention and compaction they"
                    + " are only a record: the stream's own settings decide.",
            settings -> settings.kafkaConfigs().text(),
            (text, draft) -> draft.kafkaConfigs = draft.kafkaConfigs.with(text)),
    /** {@link DestinationSettings#discardWhenFull()}. */
    DISCARD_WHEN_FULL(
            "discard-when-full",
            "true or false",
            "A full disk may remove the oldest messages of a stream that is not compacted, even if no Kafka group has read"
                    + " them.",
            settings -> String.valueOf(settings.discardWhenFull()),
            (text, draft) -> draft.discardWhenFull = flag(text)),
    /** {@link DestinationSettings#deadLetterNonPersistent()}. */
    DEAD_LETTER_NON_PERSISTENT(
            "dead-letter-non-persistent",
            "true or false",
            "If false, non-persistent messages are discarded instead of going to dead-letter-queue or expiry-queue.",
            settings -> String.valueOf(settings.deadLetterNonPersistent()),
            (text, draft) -> draft.deadLetterNonPersistent = flag(text)),

    /** {@link DestinationSettings#deleteAfterIdleMs()}. */
    DELETE_AFTER_IDLE(
            "delete-after-idle",
            "Deletes a queue or topic that has been empty and unused for this long. A configured value applies only to automatically"
                    + " created ones.",
            DestinationSettings::deleteAfterIdleMs,
            (draft, ms) -> draft.deleteAfterIdleMs = ms),

    /** {@link DestinationSettings#subscriptionIdleMs()}. */
    SUBSCRIPTION_IDLE_TIME(
            "subscription-idle-time",
            "Deletes a topic's durable subscription, with its messages, when it has had no consumer for this long.",
            DestinationSettings::subscriptionIdleMs,
            (draft, ms) -> draft.subscriptionIdleMs = ms),

    /** {@link DestinationSettings#bound()}. */
    BOUND(
            "bound",
            "true or false",
            "Set on a queue by topic bind: it is the origin of its dead letters, is never deleted as idle, and its deletion removes"
                    + " its bindings.",
            settings -> String.valueOf(settings.bound()),
            (text, draft) -> draft.bound = flag(text));

    /** Parses a value into a draft. */
    @FunctionalInterface
    private interface Writer {
        void write(String text, Draft draft) throws NotAllowed, InvalidArgumentException;
    }

    /** The value is not one of the {@linkplain #allowed() allowed} ones. */
    private static final class NotAllowed extends Exception {
        private static final long serialVersionUID = 1L;
    }

    /** A holder class, because enum constants are initialized before the enum's static fields. */
    private static final class Numbers {
        static final long DAY_MS = 86_400_000L;
    }

    private final String key;
    private final String allowed;
    private final String description;
    private final Function<DestinationSettings, String> reader;
    private final Writer writer;

    DestinationSetting(
            String key,
            String allowed,
            String description,
            Function<DestinationSettings, String> reader,
            Writer writer) {
        this.key = key;
        this.allowed = allowed;
        this.description = description;
        this.reader = reader;
        this.writer = writer;
    }

    /** An idle time. */
    DestinationSetting(
            String key,
            String description,
            ToLongFunction<DestinationSettings> idleMs,
            ObjLongConsumer<DestinationSettings.Draft> setter) {
        this(
                key,
                "never, or 1ms to 3650d (units: ms, s, m, h, d)",
                description,
                settings -> idleMs.applyAsLong(settings) == 0
                        ? "never"
                        : SettingText.formatDurationMs(idleMs.applyAsLong(settings)),
                (text, draft) -> {
                    OptionalLong ms = zeroOr("never", text, SettingText.parseDurationMs(text));
                    setter.accept(draft, within(ms, 0, 3_650 * Numbers.DAY_MS));
                });
    }

    /**
     * Looks up a setting by key.
     *
     * @throws InvalidArgumentException if there is none; suggests the nearest key
     */
    public static DestinationSetting named(String key) throws InvalidArgumentException {
        for (DestinationSetting setting : values()) {
            if (setting.key.equals(key)) {
                return setting;
            }
        }
        throw new InvalidArgumentException(
                "setting \"" + key + "\" of a destination is not known" + NearestName.hint(key, keys()));
    }

    /** All keys, in declaration order. */
    public static List<String> keys() {
        return Arrays.stream(values()).map(DestinationSetting::key).toList();
    }

    /** The name in commands, records and configuration. */
    public String key() {
        return key;
    }

    /** A description of the allowed values. */
    public String allowed() {
        return allowed;
    }

    /** The help text. */
    public String description() {
        return description;
    }

    /** This setting's value in the given settings, as text. */
    public String textIn(DestinationSettings settings) {
        return reader.apply(settings);
    }

    void write(String text, Draft draft) throws InvalidArgumentException {
        try {
            writer.write(text, draft);
        } catch (NotAllowed e) {
            throw new InvalidArgumentException(
                    "setting \"" + key + "\" of a destination is \"" + text + "\"; allowed: " + allowed);
        }
    }

    private static String orUnlimited(long value, Function<Long, String> format) {
        return value == 0 ? "unlimited" : format.apply(value);
    }

    private static String orNone(long value, Function<Long, String> format) {
        return value == 0 ? "none" : format.apply(value);
    }

    private static OptionalLong unlimitedOr(String text, OptionalLong number) {
        return zeroOr("unlimited", text, number);
    }

    private static OptionalLong noneOr(String text, OptionalLong number) {
        return zeroOr("none", text, number);
    }

    /** A positive number, or 0 if the text is the given keyword. */
    private static OptionalLong zeroOr(String word, String text, OptionalLong number) {
        if (text.equals(word)) {
            return OptionalLong.of(0);
        }
        return number.isPresent() && number.getAsLong() > 0 ? number : OptionalLong.empty();
    }

    private static long within(OptionalLong number, long min, long max) throws NotAllowed {
        require(number.isPresent() && number.getAsLong() >= min && number.getAsLong() <= max);
        return number.getAsLong();
    }

    private static boolean flag(String text) throws NotAllowed {
        require(text.equals("true") || text.equals("false"));
        return text.equals("true");
    }

    private static String queueName(String text) throws NotAllowed {
        require(text.length() <= DestinationName.MAX_NAME_LENGTH);
        return text;
    }

    private static double factor(String text) throws NotAllowed {
        try {
            double factor = Double.parseDouble(text);
            require(factor >= 1 && factor <= 100);
            return factor;
        } catch (NumberFormatException e) {
            throw new NotAllowed();
        }
    }

    private static void require(boolean allowed) throws NotAllowed {
        if (!allowed) {
            throw new NotAllowed();
        }
    }
}
