package io.corduroy.broker.delivery;

/** Limits the heap that one partition uses for messages that are dispatched and not settled. */
final class DeliveryBudget {
    static final int MESSAGE_BYTES = 64;
    /** In addition, for each group with a message in flight. */
    static final int GROUP_BYTES = 160;
    /** In addition, for each message that waits for its redelivery delay. */
    static final int DELAY_BYTES = 160;
    /** Retry interval for a consumer at its limit, since other subscriptions may free memory. */
    static final long RETRY_MS = 1_000;

    /** A consumer may hold this many messages even when the budget is used up. */
    private static final int GUARANTEED_MESSAGES = 8;
    /** A consumer may use this multiple of what is free, so that it never takes more than four fifths. */
    private static final int SHARE_OF_FREE = 4;

    private long limitBytes;
    private long usedBytes;
    private long messages;

    /** Never lowered, since clients may still hold what they got under a higher limit. */
    private long claimLimitBytes;

    /** @param memoryBytes the partition's heap budget */
    DeliveryBudget(long memoryBytes) {
        resize(memoryBytes);
    }

    void resize(long memoryBytes) {
        limitBytes = memoryBytes / 8;
        claimLimitBytes = Math.max(claimLimitBytes, limitBytes + limitBytes / 8);
    }

    void use(long bytes) {
        usedBytes += bytes;
    }

    /** Messages have been dispatched, or settled if negative. */
    void count(int change) {
        messages += change;
    }

    /** Whether a resuming consumer that holds so many may claim another. Dispatch stays below this, so honest claims fit. */
    boolean allowsClaim(int held) {
        return held < GUARANTEED_MESSAGES || messages * MESSAGE_BYTES < claimLimitBytes;
    }

    /** Whether a consumer that accounts for this many unsettled messages may get another. */
    boolean allowsMoreThan(long held) {
        return held < GUARANTEED_MESSAGES || held * MESSAGE_BYTES < SHARE_OF_FREE * (limitBytes - usedBytes);
    }
}
