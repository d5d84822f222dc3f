package io.corduroy.broker.delivery;

/**
 * Adapts how far a subscription's dispatch mark runs ahead of dispatch. The lead must outlast the write of the next
 * mark, or consumers stall. It should be no larger, because a crash flags every message below the mark as redelivered.
 */
final class DispatchMarkLead {
    static final int MAX_MESSAGES = 1 << 14;
    /** The lead grows if a mark lasts less than this, and shrinks if it lasts several times as long. */
    static final long RENEWAL_MS = 50;

    private static final int MAX_CREDIT = 1 << 20;

    private final int minMessages;
    private int messages;
    private long renewedMs = Long.MIN_VALUE / 2;

    DispatchMarkLead(int minMessages) {
        this.minMessages = minMessages;
        messages = minMessages;
    }

    /**
     * The lead in messages. The mark is renewed when half of it is used.
     *
     * @param credit the consumer's credit
     */
    int messages(int credit) {
        return Math.max(messages, Math.min(credit, MAX_CREDIT));
    }

    /** Adjusts the lead by how long the last mark lasted. */
    void onRenewed(long nowMs) {
        long lastedMs = nowMs - renewedMs;
        renewedMs = nowMs;
        if (lastedMs < RENEWAL_MS) {
            messages = Math.min(2 * messages, MAX_MESSAGES);
        } else if (lastedMs > 16 * RENEWAL_MS) {
            messages = minMessages;
        } else if (lastedMs > 4 * RENEWAL_MS) {
            messages = Math.max(messages / 2, minMessages);
        }
    }
}
