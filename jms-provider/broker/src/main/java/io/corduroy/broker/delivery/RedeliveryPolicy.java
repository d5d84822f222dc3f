package io.corduroy.broker.delivery;

import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A consumer's overrides of the destination's current redelivery settings. Only the leader knows them, and the log
 * records only the resulting decisions. The destination's settings therefore apply to prepared branches of an earlier
 * leader.
 */
public final class RedeliveryPolicy {
    /** No overrides. */
    public static final RedeliveryPolicy OF_DESTINATION = new RedeliveryPolicy(Map.of(), false, false);

    private static final Set<DestinationSetting> ALLOWED = EnumSet.of(
            DestinationSetting.MAX_DELIVERIES,
            DestinationSetting.REDELIVERY_DELAY,
            DestinationSetting.REDELIVERY_BACKOFF,
            DestinationSetting.REDELIVERY_MAX_DELAY,
            DestinationSetting.REDELIVERY_BLOCKING,
            DestinationSetting.DEAD_LETTER_QUEUE);

    private final Map<String, String> changes;

    private final boolean ofGateway;
    private final boolean keepsCopies;

    private RedeliveryPolicy(Map<String, String> changes, boolean ofGateway, boolean keepsCopies) {
        this.ofGateway = ofGateway;
        this.keepsCopies = keepsCopies;
        this.changes = changes;
    }

    /**
     * Parses a client's overrides.
     *
     * @throws InvalidArgumentException if a setting is not known or not about redelivery, or its value is not allowed
     */
    public static RedeliveryPolicy of(Map<String, String> changes) throws InvalidArgumentException {
        if (changes.isEmpty()) {
            return OF_DESTINATION;
        }
        DestinationSettings.DEFAULTS.with(changes);
        for (String key : changes.keySet()) {
            if (!ALLOWED.contains(DestinationSetting.named(key))) {
                throw new InvalidArgumentException("setting \"" + key + "\" is the destination's, not a consumer's");
            }
        }
        return new RedeliveryPolicy(Map.copyOf(changes), false, false);
    }

    /** This policy for a gateway's consumer. */
    public RedeliveryPolicy ofGateway() {
        return new RedeliveryPolicy(changes, true, false);
    }

    /** The same if the gateway's client redelivers its own copies after a rollback. */
    public RedeliveryPolicy keepingCopies() {
        return new RedeliveryPolicy(changes, true, true);
    }

    /** Whether the consumer is a gateway's, which acknowledges through other sessions than its own. */
    public boolean isOfGateway() {
        return ofGateway;
    }

    /** Whether the gateway's client keeps its copies. */
    public boolean keepsCopies() {
        return keepsCopies;
    }

    /** This policy without a redelivery delay. */
    public RedeliveryPolicy withoutDelay() {
        return with(DestinationSetting.REDELIVERY_DELAY, "0ms");
    }

    /** This policy without a limit on the number of deliveries. */
    public RedeliveryPolicy withoutLimit() {
        return with(DestinationSetting.MAX_DELIVERIES, "unlimited");
    }

    /** A dead letter that its consumer rejects stays in its queue. Without a delay it would circle at full speed. */
    public RedeliveryPolicy forRejectedDeadLetters() {
        return with(DestinationSetting.REDELIVERY_DELAY, "1m").with(DestinationSetting.REDELIVERY_MAX_DELAY, "1m");
    }

    private RedeliveryPolicy with(DestinationSetting setting, String value) {
        Map<String, String> changed = new TreeMap<>(changes);
        changed.put(setting.key(), value);
        return new RedeliveryPolicy(changed, ofGateway, keepsCopies);
    }

    /** Whether a redelivery delay blocks the consumer. */
    boolean blocks(DestinationSettings ofDestination) {
        String own = changes.get(DestinationSetting.REDELIVERY_BLOCKING.key());
        return own == null ? ofDestination.redeliveryBlocking() : Boolean.parseBoolean(own);
    }

    /** Returns the effective settings. */
    public DestinationSettings over(DestinationSettings ofDestination) {
        try {
            return ofDestination.with(changes);
        } catch (InvalidArgumentException e) {
            throw new IllegalStateException("was allowed when the consumer was opened: " + changes, e);
        }
    }
}
