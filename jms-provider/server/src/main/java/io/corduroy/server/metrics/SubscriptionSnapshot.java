package io.corduroy.server.metrics;

/**
 * A named subscription of a topic at a moment.
 *
 * @param messages not yet acknowledged
 */
public record SubscriptionSnapshot(
        String topic, String name, String clientId, boolean durable, long messages, DispatchSnapshot dispatch) {

    /** Adds the same subscription on another stream partition. */
    public SubscriptionSnapshot plusQueuePartition(SubscriptionSnapshot other) {
        return new SubscriptionSnapshot(
                topic, name, clientId, durable, messages + other.messages, dispatch.plusQueuePartition(other.dispatch));
    }
}
