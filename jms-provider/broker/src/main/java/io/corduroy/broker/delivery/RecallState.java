package io.corduroy.broker.delivery;

/** When one consumer last made progress, and whether it owes a response to a recall. {@link PrefetchRecaller} decides by it. */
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
    /** The same, but settling counts only when it adds up to a quarter of what it still holds. */
    long paceMs;
    /** How long it may hold messages without progress before it counts as slow. */
    long timeoutMs = PrefetchRecaller.FIRST_TIMEOUT_MS;

    private int settledSincePace;

    /** @param first whether it held nothing before */
    void onDispatched(int lane, boolean first, long nowMs) {
        if (first) {
            restart(nowMs);
            activeMs = nowMs;
            lowestUnseenPriority = NOTHING_UNSEEN;
        }
        lowestUnseenPriority = Math.min(lowestUnseenPriority, lane % SubscriptionDelivery.PRIORITIES);
        dispatchedMs = nowMs;
    }

    void onSettled(int stillHeld, long nowMs) {
        if (4L * ++settledSincePace >= stillHeld) {
            restart(nowMs);
        }
        progressMs = nowMs;
        activeMs = nowMs;
        if (!recalled) {
            timeoutMs = PrefetchRecaller.FIRST_TIMEOUT_MS;
        }
    }

    void onRecalled(long nowMs) {
        recalled = true;
        lowestUnseenPriority = NOTHING_UNSEEN;
        restart(nowMs);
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
        restart(nowMs);
        backOff();
    }

    private void restart(long nowMs) {
        progressMs = nowMs;
        paceMs = nowMs;
        settledSincePace = 0;
    }

    private void backOff() {
        timeoutMs = Math.min(2 * timeoutMs, PrefetchRecaller.MAX_TIMEOUT_MS);
    }
}
