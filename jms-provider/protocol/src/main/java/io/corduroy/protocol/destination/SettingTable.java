package io.corduroy.protocol.destination;

import static io.corduroy.protocol.destination.DestinationType.QUEUE;
import static io.corduroy.protocol.destination.DestinationType.STREAM;
import static io.corduroy.protocol.destination.DestinationType.TEMPORARY_TOPIC;
import static io.corduroy.protocol.destination.DestinationType.TOPIC;
import static io.corduroy.protocol.destination.DestinationType.WILDCARD;

import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** What each {@link DestinationSetting} does on each {@link DestinationType}. The switches have no default, so a new setting must be entered. */
public final class SettingTable {
    /** What a setting does on a type of destination. */
    public enum Effect {
        /** A command or the configuration sets it. */
        APPLIES,

        /** Only a command sets it. The configured value is meant for the topics that a pattern matches. */
        BY_COMMAND,

        /** A command may set it and gets a warning. A configured value is left out. */
        IGNORED,

        /** A command that sets it fails. A configured value is left out, since a rule may match anything. */
        REFUSED
    }

    private SettingTable() {}

    /** One cell of the table. */
    public static Effect effectOf(DestinationSetting setting, DestinationType type) {
        return switch (setting) {
            case MAX_DELIVERIES,
                    REDELIVERY_DELAY,
                    REDELIVERY_BACKOFF,
                    REDELIVERY_MAX_DELAY,
                    REDELIVERY_BLOCKING,
                    DEAD_LETTER_QUEUE,
                    EXPIRY_QUEUE,
                    EXCLUSIVE,
                    DURABILITY,
                    MAX_MESSAGES,
                    MAX_BYTES,
                    OVERFLOW -> Effect.APPLIES;
            case RETENTION_TIME, RETENTION_SIZE, PAUSED -> type == WILDCARD ? Effect.BY_COMMAND : Effect.APPLIES;
            case DUPLICATE_IDS -> type == WILDCARD ? Effect.IGNORED : Effect.APPLIES;
            // A stream stores every message as a persistent one.
            case DEAD_LETTER_NON_PERSISTENT -> type == STREAM ? Effect.IGNORED : Effect.APPLIES;
            case PARTITIONS -> only(type, QUEUE, STREAM);
            case LAYOUT -> only(type, QUEUE, TOPIC, STREAM);
            case STREAM, COMPACT, COMPACTION_LAG, TOMBSTONE_RETENTION, KAFKA_CONFIGS, DISCARD_WHEN_FULL ->
                only(type, STREAM);
            case SUBSCRIPTION_LIMITS -> only(type, TOPIC, STREAM, WILDCARD, TEMPORARY_TOPIC);
            case SUBSCRIPTION_IDLE_TIME ->
                type == TEMPORARY_TOPIC ? Effect.IGNORED : only(type, TOPIC, STREAM, WILDCARD);
            case DELETE_AFTER_IDLE -> only(type, QUEUE, TOPIC);
            case BOUND -> only(type, QUEUE);
        };
    }

    private static Effect only(DestinationType type, DestinationType... allowed) {
        return List.of(allowed).contains(type) ? Effect.APPLIES : Effect.REFUSED;
    }

    /** The types on which a setting has an effect, as in "queues and streams". */
    public static String typesOf(DestinationSetting setting) {
        List<String> nouns = Stream.of(DestinationType.values())
                .filter(type ->
                        effectOf(setting, type) == Effect.APPLIES || effectOf(setting, type) == Effect.BY_COMMAND)
                .map(type -> type.noun() + "s")
                .toList();
        int last = nouns.size() - 1;
        return last == 0 ? nouns.get(0) : String.join(", ", nouns.subList(0, last)) + " and " + nouns.get(last);
    }

    /**
     * Whether a changed configuration can reach an existing destination, and a command can unset the setting. The others give a
     * destination its shape, or record its state.
     */
    public static boolean followsRules(DestinationSetting setting) {
        return !List.of(
                        DestinationSetting.PARTITIONS,
                        DestinationSetting.LAYOUT,
                        DestinationSetting.STREAM,
                        DestinationSetting.PAUSED,
                        DestinationSetting.BOUND)
                .contains(setting);
    }

    /**
     * Reads the argument {@code unset}.
     *
     * @param keys separated by commas
     * @throws InvalidArgumentException if one is unknown, or does not {@linkplain #followsRules follow the rules}
     */
    public static Set<DestinationSetting> parseUnset(String keys) throws InvalidArgumentException {
        Set<DestinationSetting> settings = EnumSet.noneOf(DestinationSetting.class);
        for (String key : keys.split(",", -1)) {
            DestinationSetting setting = DestinationSetting.named(key.strip());
            if (!followsRules(setting)) {
                throw new InvalidArgumentException(
                        "setting \"" + setting.key() + "\" cannot be unset; give it a value instead");
            }
            settings.add(setting);
        }
        return settings;
    }

    /**
     * Whether the change of one setting can delete messages that are stored already. A limit counts if it comes with {@code drop-oldest},
     * because without that policy it would stop the producers instead.
     */
    public static boolean couldDelete(
            DestinationSetting changed, DestinationSettings before, DestinationSettings after) {
        boolean drops = after.overflow() == OverflowPolicy.DROP_OLDEST;
        boolean dropsNonPersistent =
                DestinationSetting.DEAD_LETTER_NON_PERSISTENT.textIn(after).equals("false");
        return switch (changed) {
            case RETENTION_TIME, RETENTION_SIZE -> retainsLess(before, after);
            case COMPACT -> before.compaction().policy() != Compaction.Policy.WITH_RETENTION;
            case COMPACTION_LAG ->
                before.compacts()
                        && after.compaction().lagMs() < before.compaction().lagMs();
            case TOMBSTONE_RETENTION ->
                before.compacts()
                        && after.compaction().tombstoneRetentionMs()
                                < before.compaction().tombstoneRetentionMs();
            case DISCARD_WHEN_FULL -> after.discardWhenFull();
            case SUBSCRIPTION_IDLE_TIME -> isLower(after.subscriptionIdleMs(), before.subscriptionIdleMs());
            case OVERFLOW -> drops;
            case MAX_MESSAGES -> drops && isLower(after.maxMessages(), before.maxMessages());
            case MAX_BYTES -> drops && isLower(after.maxBytes(), before.maxBytes());
            case SUBSCRIPTION_LIMITS ->
                SubscriptionLimits.parse(after.subscriptionLimits())
                                .orElseThrow()
                                .uses(OverflowPolicy.DROP_OLDEST)
                        || drops; // a subscription may lose the entry that exempts it
            case EXPIRY_QUEUE -> after.expiryQueue().isEmpty();
            case DEAD_LETTER_QUEUE -> after.deadLetterQueue().isEmpty();
            case DEAD_LETTER_NON_PERSISTENT -> dropsNonPersistent;
            case MAX_DELIVERIES ->
                isLower(after.maxDeliveries(), before.maxDeliveries())
                        && (after.deadLetterQueue().isEmpty() || dropsNonPersistent);
            case REDELIVERY_DELAY,
                    REDELIVERY_BACKOFF,
                    REDELIVERY_MAX_DELAY,
                    REDELIVERY_BLOCKING,
                    EXCLUSIVE,
                    DURABILITY,
                    DUPLICATE_IDS,
                    PARTITIONS,
                    PAUSED,
                    LAYOUT,
                    STREAM,
                    KAFKA_CONFIGS,
                    DELETE_AFTER_IDLE,
                    BOUND -> false;
        };
    }

    private static boolean retainsLess(DestinationSettings before, DestinationSettings after) {
        return before.retains()
                && (!after.retains()
                        || isLower(after.retentionMs(), before.retentionMs())
                        || isLower(after.retentionBytes(), before.retentionBytes()));
    }

    /** A bound of 0 is none. */
    private static boolean isLower(long bound, long other) {
        return bound > 0 && (other == 0 || bound < other);
    }
}
