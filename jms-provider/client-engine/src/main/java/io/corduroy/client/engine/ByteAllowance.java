package io.corduroy.client.engine;

/**
 * The bytes that one share's leader may still send. The leader enforces them, since only it knows the size of the next message.
 * Both sides count from the share's latest OpenConsumer.
 *
 * <p>A share gets an equal part of what the buffer leaves of the prefetch bytes. A leader may exceed that by one message, and a
 * share keeps its part while others fill the buffer. So the buffer stays below twice the prefetch bytes, plus one message per share.
 */
final class ByteAllowance {
    private final long prefetchBytes;
    private long received;
    private long limit = Long.MAX_VALUE;

    ByteAllowance(long prefetchBytes) {
        this.prefetchBytes = prefetchBytes;
    }

    /** The share opens on a leader that knows no byte limits. */
    void openUnlimited() {
        received = 0;
        limit = Long.MAX_VALUE;
    }

    /** Returns the first limit. */
    long open(long bufferedBytes, int shares) {
        received = 0;
        limit = partOf(bufferedBytes, shares);
        return limit;
    }

    boolean isEnforced() {
        return limit != Long.MAX_VALUE;
    }

    long limit() {
        return limit;
    }

    void onDelivered(int bytes) {
        received += bytes;
    }

    /** Whether {@link #renew} is worth a look at the buffer. */
    boolean isLow(int shares) {
        return limit - received <= prefetchBytes / shares / 2;
    }

    /** Raises the limit if that is worth a frame, and returns whether it did. */
    boolean renew(long bufferedBytes, int shares) {
        long part = partOf(bufferedBytes, shares);
        boolean due = 4 * bufferedBytes <= 3 * prefetchBytes && part >= 2 * (limit - received);
        if (due) {
            limit = received + part;
        }
        return due;
    }

    private long partOf(long bufferedBytes, int shares) {
        return (Math.max(0, prefetchBytes - bufferedBytes) + shares - 1) / shares;
    }
}
