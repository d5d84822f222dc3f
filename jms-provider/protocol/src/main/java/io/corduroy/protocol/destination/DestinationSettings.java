package io.corduroy.protocol.destination;

import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The settings of one destination. Commands, records and configuration hold them as a map with the keys of
 * {@link DestinationSetting}. A partial map overrides only its keys: {@code DEFAULTS.with(map)}.
 *
 * @param maxDeliveries deliveries after which an unacknowledged message is dead-lettered; 0: never
 * @param redeliveryDelayMs delay before a released message is redelivered
 * @param redeliveryBackoff multiplier of the delay per delivery; 1 or more
 * @param redeliveryMaxDelayMs upper limit of the delay
 * @param deadLetterQueue name of a queue; empty: dead letters are dropped
 * @param expiryQueue name of the queue for expired messages; empty: they are dropped
 * @param exclusive whether only one consumer of a subscription is active and the others stand by
 * @param durability what a confirmation waits for
 * @param maxMessages backlog at which {@code overflow} applies; 0: unlimited
 * @param maxBytes backlog size at which {@code overflow} applies; 0: unlimited
 * @param retentionMs how long after arrival persistent messages are retained for replay; 0: no time limit
 * @param retentionBytes maximum size of retained acknowledged messages; 0: no size limit. Nothing is retained if both
 *     limits are 0; otherwise the oldest messages are removed when either is exceeded
 * @param duplicateIds size of the duplicate detection cache; 0: none
 * @param partitions the number of queue partitions of a queue or stream; other topics, temporary and exclusive queues
 *     have one
 * @param paused whether dispatch to consumers is suspended
 * @param layout the log partition of each queue partition, see {@link QueueLayout}; empty if the name decides
 * @param stream whether a topic is a stream; fixed at creation
 * @param redeliveryBlocking whether a consumer gets no later message while one that it returned waits for its
 *     redelivery delay
 * @param overflow what happens to a send at {@code maxMessages} or {@code maxBytes}
 * @param subscriptionLimits limits of individual subscriptions, see {@link SubscriptionLimits}; empty for none
 * @param compaction whether and when a stream keeps only the newest message of each key
 * @param kafkaConfigs the topic configs that Kafka clients have set on a stream
 * @param discardWhenFull whether a full disk may remove the oldest messages of a stream within their retention
 * @param deadLetterNonPersistent whether non-persistent messages go to the dead-letter and expiry queues too
 * @param deleteAfterIdleMs for how long an empty queue or topic may be unused; 0: it is never deleted
 * @param subscriptionIdleMs for how long a durable subscription may lack a consumer; 0: it is never deleted
 * @param bound whether a queue has been bound to a topic
 */
public record DestinationSettings(
        int maxDeliveries,
        long redeliveryDelayMs,
        double redeliveryBackoff,
        long redeliveryMaxDelayMs,
        String deadLetterQueue,
        String expiryQueue,
        boolean exclusive,
        DurabilityChoice durability,
        long maxMessages,
        long maxBytes,
        long retentionMs,
        long retentionBytes,
        int duplicateIds,
        int partitions,
        boolean paused,
        String layout,
        boolean stream,
        boolean redeliveryBlocking,
        OverflowPolicy overflow,
        String subscriptionLimits,
        Compaction compaction,
        KafkaConfigs kafkaConfigs,
        boolean discardWhenFull,
        boolean deadLetterNonPersistent,
        long deleteAfterIdleMs,
        long subscriptionIdleMs,
        boolean bound) {

    /** What the confirmation of a durable write waits for. */
    public enum DurabilityChoice {
        /** The node's configured durability. */
        NODE,
        /** An fsync. */
        FSYNC,
        /** Receipt in memory by a majority of replicas. */
        REPLICATED,
        /** A write to the operating system's page cache. */
        OS
    }

    /** The default settings. */
    public static final DestinationSettings DEFAULTS = new DestinationSettings(
            10,
            0,
            2.0,
            3_600_000,
            "DLQ",
            "",
            false,
            DurabilityChoice.NODE,
            0,
            0,
            0,
            0,
            20_000,
            1,
            false,
            "",
            false,
            false,
            OverflowPolicy.REJECT,
            "",
            Compaction.DEFAULTS,
            KafkaConfigs.NONE,
            false,
            true,
            0,
            0,
            false);

    /**
     * A copy with the given changes.
     *
     * @param changes values by the keys of {@link DestinationSetting}
     * @throws InvalidArgumentException if a key is unknown or a value invalid; suggests the nearest key
     */
    public DestinationSettings with(Map<String, String> changes) throws InvalidArgumentException {
        Draft draft = new Draft();
        for (Map.Entry<String, String> change : changes.entrySet()) {
            DestinationSetting.named(change.getKey()).write(change.getValue(), draft);
        }
        return draft.toSettings();
    }

    /** All settings by their names; {@link #with} reads it back. */
    public Map<String, String> toMap() {
        Map<String, String> map = new LinkedHashMap<>();
        for (DestinationSetting setting : DestinationSetting.values()) {
            map.put(setting.key(), setting.textIn(this));
        }
        return map;
    }

    /**
     * The settings that differ from a base.
     *
     * @return a map such that {@code base.with(map)} equals these settings
     */
    public Map<String, String> differencesFrom(DestinationSettings base) {
        Map<String, String> map = new LinkedHashMap<>();
        for (DestinationSetting setting : DestinationSetting.values()) {
            String text = setting.textIn(this);
            if (!text.equals(setting.textIn(base))) {
                map.put(setting.key(), text);
            }
        }
        return map;
    }

    /**
     * The redelivery delay of a message.
     *
     * @param deliveries its deliveries so far, 1 or more
     * @return milliseconds, 0 or more
     */
    public long delayAfterDeliveriesMs(int deliveries) {
        // Multiplied step by step: Math.pow may differ between machines.
        double delayMs = (double) redeliveryDelayMs;
        double maxMs = (double) redeliveryMaxDelayMs;
        for (int i = 1; i < deliveries && delayMs > 0 && delayMs < maxMs && redeliveryBackoff > 1; i++) {
            delayMs *= redeliveryBackoff;
        }
        return (long) Math.min(delayMs, maxMs);
    }

    /** Whether acknowledged messages are kept for replay. */
    public boolean retains() {
        return stream || retentionMs > 0 || retentionBytes > 0;
    }

    /** Whether this is a compacted stream. */
    public boolean compacts() {
        return stream && compaction.isOn();
    }

    /** Whether a limit of time or size removes retained messages. */
    public boolean limitsRetention() {
        return (retentionMs > 0 || retentionBytes > 0) && !(stream && compaction.policy() == Compaction.Policy.ON);
    }

    /** Whether a full disk may remove retained messages that no subscription needs. */
    public boolean discardsEarly() {
        return stream ? discardWhenFull && !compacts() : retains();
    }

    /** Whether a message with this delivery count has reached the delivery limit. */
    public boolean isExhausted(int deliveries) {
        return maxDeliveries > 0 && deliveries >= maxDeliveries;
    }

    /** A mutable copy of these settings. */
    final class Draft {
        int maxDeliveries = maxDeliveries();
        long redeliveryDelayMs = redeliveryDelayMs();
        double redeliveryBackoff = redeliveryBackoff();
        long redeliveryMaxDelayMs = redeliveryMaxDelayMs();
        String deadLetterQueue = deadLetterQueue();
        String expiryQueue = expiryQueue();
        boolean exclusive = exclusive();
        DurabilityChoice durability = durability();
        long maxMessages = maxMessages();
        long maxBytes = maxBytes();
        long retentionMs = retentionMs();
        long retentionBytes = retentionBytes();
        int duplicateIds = duplicateIds();
        int partitions = partitions();
        boolean paused = paused();
        String layout = layout();
        boolean stream = stream();
        boolean redeliveryBlocking = redeliveryBlocking();
        OverflowPolicy overflow = overflow();
        String subscriptionLimits = subscriptionLimits();
        Compaction.Policy compact = compaction().policy();
        long compactionLagMs = compaction().lagMs();
        long tombstoneRetentionMs = compaction().tombstoneRetentionMs();
        KafkaConfigs kafkaConfigs = kafkaConfigs();
        boolean discardWhenFull = discardWhenFull();
        boolean deadLetterNonPersistent = deadLetterNonPersistent();
        long deleteAfterIdleMs = deleteAfterIdleMs();
        long subscriptionIdleMs = subscriptionIdleMs();
        boolean bound = bound();

        DestinationSettings toSettings() {
            return new DestinationSettings(
                    maxDeliveries,
                    redeliveryDelayMs,
                    redeliveryBackoff,
                    redeliveryMaxDelayMs,
                    deadLetterQueue,
                    expiryQueue,
                    exclusive,
                    durability,
                    maxMessages,
                    maxBytes,
                    retentionMs,
                    retentionBytes,
                    duplicateIds,
                    partitions,
                    paused,
                    layout,
                    stream,
                    redeliveryBlocking,
                    overflow,
                    subscriptionLimits,
                    new Compaction(compact, compactionLagMs, tombstoneRetentionMs),
                    kafkaConfigs,
                    discardWhenFull,
                    deadLetterNonPersistent,
                    deleteAfterIdleMs,
                    subscriptionIdleMs,
                    bound);
        }
    }
}
