package io.corduroy.server.metrics;

/**
 * A named subscription of a topic at a moment.
 *
 * @param messages not yet acknowledged
 */
public record SubscriptionSnapshot(
        String topic, String name, String clientId, boolean durable, long messages, DispatchSnapshot dispatch) {}
