package io.corduroy.broker.delivery;

/**
 * The bytes that a consumer may be sent, in all since it opened. The last message may exceed a plain limit. A consumer of several
 * partitions has a strict limit on each, since each could exceed a plain one at the same time: there, only a loan lets a message exceed it.
 */
final class ByteLimit {
    boolean strict;

    private long sent;
    private long limit = Long.MAX_VALUE;
    /** Whether the client has yet to respond to a message that was not admitted. */
    private boolean refused;

    private int lent;
    private long loanRequestId;

    boolean isReached() {
        return strict ? refused : sent >= limit;
    }

    void moveTo(long totalBytes) {
        limit = totalBytes;
        refused = false;
    }

    /** Returns whether a message may be sent. If not, the limit counts as reached. */
    boolean admit(int bytes) {
        refused = strict && bytes > limit - sent && bytes > lent;
        return !refused;
    }

    void onSent(int bytes) {
        sent += bytes;
    }

    void borrow(long requestId, int bytes) {
        loanRequestId = requestId;
        lent = bytes;
        refused = false;
    }

    boolean hasLoan() {
        return lent > 0;
    }

    /** Returns the request that awaits this. */
    long endLoan() {
        lent = 0;
        return loanRequestId;
    }
}
