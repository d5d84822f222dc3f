package io.corduroy.broker.waiting;

import org.jspecify.annotations.Nullable;

/** What the waiting lists need from their subscription's dispatch. */
public interface ListOwner {
    /** Whether a group has no message in flight, and sticks to no consumer. */
    boolean isFree(long group);

    /** Whether a group waits for a redelivery delay. */
    boolean isDelayed(long group);

    /**
     * The only consumer that may get the next message of a group; null if there may be several.
     *
     * @param exclusive whether an exclusive consumer overrides the consumers that the groups stick to
     */
    @Nullable
    WaitingConsumer takerOf(long group, boolean exclusive);

    /** What holds a group that is not free and has no taker. */
    GroupHolder holderOf(long group);

    /** Whether {@link WaitingConsumer#scannedTo} may be beyond a sequence for any consumer. */
    boolean isScannedPast(int lane, long sequence);

    /** Gives idle consumers turns for as long as {@link WaitingLists#hasUnread} is true. */
    void offerToIdle();

    /** A lane's messages from a sequence on are unread again. */
    void onRewound(int lane, long sequence);

    /** Asks for a dispatch turn. */
    void schedule();

    /** A selection was considered for a message. */
    void countVisit();

    /** The monotonic clock. */
    long nowMs();
}
