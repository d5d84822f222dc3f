package io.corduroy.broker.destination;

/**
 * A limit that leaves no room for a message.
 *
 * @param text names the limit and the remedy
 * @param blocks whether the producer is to wait; otherwise the send is rejected
 */
public record Overflow(String text, boolean blocks) {}
