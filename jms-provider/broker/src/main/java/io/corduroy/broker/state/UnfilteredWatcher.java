package io.corduroy.broker.state;

/** Told when a message is about to enter a subscription whose selector has not seen it. */
@FunctionalInterface
public interface UnfilteredWatcher {
    UnfilteredWatcher NONE = (subscription, lane, fromSequence) -> {};

    /** The message will have {@code fromSequence} or, as the first of its lane, a higher one. */
    void onUnfiltered(Subscription subscription, int lane, long fromSequence);
}
