package io.corduroy.broker.state.destination;

/** Called before a message enters a subscription without its selector being evaluated. */
@FunctionalInterface
public interface UnfilteredWatcher {
    UnfilteredWatcher NONE = (subscription, lane, fromSequence) -> {};

    /** The message will have {@code fromSequence} or, as the first of its lane, a higher one. */
    void onUnfiltered(Subscription subscription, int lane, long fromSequence);
}
