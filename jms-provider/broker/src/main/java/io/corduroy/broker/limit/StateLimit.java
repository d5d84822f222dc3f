package io.corduroy.broker.limit;

/** The kinds of state that clients can grow, each with its share of a partition's heap. The rest is for caches. */
enum StateLimit {
    DESTINATIONS(3, 1 << 20, "destinations and subscriptions", "delete unused ones"),
    SESSIONS(1, 1 << 20, "sessions and consumers", "close unused ones"),
    MESSAGE_INDEX(2, 0, "the message index", "consume or purge messages"),
    UNPAGED_BACKLOGS(
            2,
            0,
            "non-persistent and non-durable backlogs",
            "consume them, close the subscriber, or set a limit with the overflow policy drop-oldest"),
    TRANSACTIONS(1, 0, "open transactions", "commit in smaller transactions"),
    DELAYED(1, 0, "delayed messages", "wait until some are due (only PERSISTENT ones are paged to disk)"),
    DUPLICATE_IDS(1, 0, "duplicate IDs", "lower the duplicate-ids setting of destinations");

    private final int sixteenths;
    private final int minBytes;
    final String subject;
    final String remedy;

    StateLimit(int sixteenths, int minBytes, String subject, String remedy) {
        this.sixteenths = sixteenths;
        this.minBytes = minBytes;
        this.subject = subject;
        this.remedy = remedy;
    }

    long bytesOf(long partitionBytes) {
        return Math.max(minBytes, partitionBytes / 16 * sixteenths);
    }
}
