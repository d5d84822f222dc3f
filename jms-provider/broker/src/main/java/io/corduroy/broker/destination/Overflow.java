package io.corduroy.broker.destination;

import io.corduroy.broker.state.Subscription;
import org.jspecify.annotations.Nullable;

/**
 * A limit that leaves no room for a message.
 *
 * @param text names the limit and the remedy
 * @param blocks whether the producer is to wait; otherwise the send is rejected
 * @param selective the subscription or binding whose limit it is, if that takes only some messages
 */
public record Overflow(
        String text, boolean blocks, @Nullable Subscription selective) {
    /** A limit for all messages. */
    public Overflow(String text, boolean blocks) {
        this(text, blocks, null);
    }
}
