package io.corduroy.broker.delivery;

/** When one consumer last made progress, and whether it owes a response to a recall. {@link Recalls} decides by it. */
final class RecallState {
    /** Above every priority. */
    static final int NOTHING_UNSEEN = SubscriptionDelivery.PRIORITIES;

    /** Whether it was asked to return its unseen messages, and has not responded. */
    boolean recalled;
    /** The lowest priority that may wait unseen in its client; {@link #NOTHING_UNSEEN} after a recall. */
    int lowestUnseenPriority = NOTHING_UNSEEN;
    /** When it last began to hold messages, settled one or granted credit. */
    long activeMs;
    /** When it last got a message. */
    long dispatchedMs;
    /** When it last began to hold messages, settled one or was considered for a recall. */
    long progressMs;
    /** How long it may hold messages without progress before it counts as slow. */
    long timeoutMs = Recalls.FIRST_TIMEOUT_MS;

    /** @param first whether it held nothing before */
    void onDispatched(int lane, boolean first, long nowMs) {
        if (first) {
            progressMs = nowMs;
            activeMs = nowMs;
            lowestUnseenPriority = NOTHING_UNSEEN;
        }
        lowestUnseenPriority = Math.min(lowestUnseenPriority, lane % SubscriptionDelivery.PRIORITIES);
        dispatchedMs = nowMs;
    }

    void onSettled(long nowMs) {
        progressMs = nowMs;
        activeMs = nowMs;
        if (!recalled) {
            timeoutMs = Recalls.FIRST_TIMEOUT_MS;
        }
    }

    void onRecalled(long nowMs) {
        recalled = true;
        lowestUnseenPriority = NOTHING_UNSEEN;
        progressMs = nowMs;
    }

    /** Until it makes progress, it is recalled less and less often. */
    void onResponse() {
        if (recalled) {
            backOff();
        }
        recalled = false;
    }

    /** No other consumer could use its messages now. */
    void postpone(long nowMs) {
        progressMs = nowMs;
        backOff();
    }

    private void backOff() {
        timeoutMs = Math.min(2 * timeoutMs, Recalls.MAX_TIMEOUT_MS);
    }
}
