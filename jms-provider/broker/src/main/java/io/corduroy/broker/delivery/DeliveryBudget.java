package io.corduroy.broker.delivery;

/** Limits the heap that one partition uses for messages that are dispatched and not settled. */
final class DeliveryBudget {
    static final int MESSAGE_BYTES = 64;
    /** In addition, for each group with a message in flight. */
    static final int GROUP_BYTES = 160;
    /** In addition, for each message that waits for its redelivery delay. */
    static final int DELAY_BYTES = 160;
    /** How often a consumer at its limit is looked at, since other subscriptions may free memory. */
    static final long RETRY_MS = 1_000;

    /** A consumer may hold this many messages even when the budget is used up. */
    private static final int GUARANTEED_MESSAGES = 8;
    /** A consumer may use this multiple of what is free, so that it never takes more than four fifths. */
    private static final int SHARE_OF_FREE = 4;

    private long limitBytes;
    private long usedBytes;

    /** @param memoryBytes the partition's share of the heap */
    DeliveryBudget(long memoryBytes) {
        resize(memoryBytes);
    }

    void resize(long memoryBytes) {
        limitBytes = memoryBytes / 8;
    }

    void use(long bytes) {
        usedBytes += bytes;
    }

    /** Resuming clients may exceed the limit, which may have been higher when they got their messages, up to twice. */
    boolean allowsClaim() {
        return usedBytes < 2 * limitBytes;
    }

    /** Whether a consumer that accounts for this many unsettled messages may get another. */
    boolean allowsMoreThan(long messages) {
        return messages < GUARANTEED_MESSAGES || messages * MESSAGE_BYTES < SHARE_OF_FREE * (limitBytes - usedBytes);
    }
}
