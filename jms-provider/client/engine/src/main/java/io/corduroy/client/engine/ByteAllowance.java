package io.corduroy.client.engine;

/**
 * The bytes that one queue partition's leader may still send. The leader enforces them, since only it knows the size of
 * the next message. Both sides count from the queue partition's latest OpenConsumer.
 *
 * <p>A queue partition gets an equal part of what the buffer leaves of the prefetch bytes, and keeps it while others
 * fill the buffer. A sole queue partition's leader may exceed the limit by one message. One of several announces the
 * size instead, and gets more room: at most a full part, or else a loan from {@link ByteGrants}. So the buffer stays
 * below twice the prefetch bytes, plus one message.
 *
 * <p>A sole queue partition may start with fewer bytes, and then gets half of what the application has taken. So a
 * consumer that is closed after one message wastes little.
 */
final class ByteAllowance {
    private final long prefetchBytes;
    private long firstBytes;
    private long received;
    private long limit = Long.MAX_VALUE;

    /** The size of the message that the leader has announced, until that gets room. */
    private int needed;

    private int lent;

    ByteAllowance(long prefetchBytes) {
        this.prefetchBytes = prefetchBytes;
        this.firstBytes = prefetchBytes;
    }

    /** Returns the first limit. */
    long open(long bufferedBytes, int queuePartitions, long newFirstBytes) {
        firstBytes = newFirstBytes;
        needed = 0;
        received = 0;
        limit = partOf(bufferedBytes, queuePartitions);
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
    boolean isLow(int queuePartitions) {
        return needed > 0 || limit - received <= prefetchBytes / queuePartitions / 2;
    }

    /** Raises the limit if that is worth a frame, and returns whether it did. */
    boolean renew(long bufferedBytes, int queuePartitions) {
        long part = partOf(bufferedBytes, queuePartitions);
        boolean answers = needed > 0 && !needsLoan(queuePartitions);
        boolean due =
                hasRoom(bufferedBytes) && (answers || (needed == 0 && part > 0 && part >= 2 * (limit - received)));
        if (due) {
            limit = Math.max(limit, received + Math.max(part, needed));
            needed = 0;
        }
        return due;
    }

    boolean hasRoom(long bufferedBytes) {
        return 4 * bufferedBytes <= 3 * prefetchBytes;
    }

    /** An announcement that has crossed a loan is void: the leader ends a loan before it announces again. */
    void onNeeded(int bytes) {
        needed = lent == 0 ? bytes : 0;
    }

    int needed() {
        return needed;
    }

    boolean needsLoan(int queuePartitions) {
        return needed > prefetchBytes / queuePartitions;
    }

    /** Whether a message waits at the leader for room, or may be on its way with a loan. */
    boolean isAwaited() {
        return needed > 0 || lent > 0;
    }

    /** Lends what is needed, and returns that. */
    int lend() {
        lent = needed;
        needed = 0;
        return lent;
    }

    int lent() {
        return lent;
    }

    void onLoanEnded() {
        lent = 0;
    }

    private long partOf(long bufferedBytes, int queuePartitions) {
        long earned = Math.max(firstBytes, (received - bufferedBytes) / 2);
        long sizeBytes = queuePartitions > 1 ? prefetchBytes : Math.min(prefetchBytes, earned);
        return (Math.max(0, sizeBytes - bufferedBytes) + queuePartitions - 1) / queuePartitions;
    }
}
