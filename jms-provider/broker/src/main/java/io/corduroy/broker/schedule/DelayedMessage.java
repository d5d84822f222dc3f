package io.corduroy.broker.schedule;

import io.corduroy.broker.record.RelocatedRecord;
import io.corduroy.protocol.value.ClientInstanceId;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * A message that is not due yet: the address of its record and its target lane.
 *
 * @param ordinal orders messages of the same due time; local to a replica
 * @param subscriptionsBelow durable subscriptions with lower numbers existed when it was sent
 * @param transientAbove non-durable subscriptions with higher numbers existed when it was sent; 0 for none
 * @param sender for noLocal subscriptions; null for a queue
 */
public record DelayedMessage(
        long dueMs,
        long ordinal,
        long position,
        int recordIndex,
        int recordBytes,
        int destination,
        int lane,
        long expirationMs,
        int subscriptionsBelow,
        int transientAbove,
        @Nullable Sender sender) {
    static final Comparator<DelayedMessage> DELIVERY_ORDER =
            (a, b) -> a.dueMs != b.dueMs ? Long.compare(a.dueMs, b.dueMs) : Long.compare(a.ordinal, b.ordinal);

    /** The connection that sent a message; it may have closed since. */
    public record Sender(ClientInstanceId instance, String clientId) {}

    /** The number by which a RELOCATED record names this message. */
    public long address() {
        return RelocatedRecord.address(position, recordIndex);
    }

    /** Whether a subscription existed when the message was sent (Jakarta Messaging 3.1, 7.9). */
    public boolean concerns(int subscription) {
        return subscription > 0 ? subscription < subscriptionsBelow : subscription > transientAbove;
    }

    boolean isAfter(long otherDueMs, long otherOrdinal) {
        return dueMs > otherDueMs || (dueMs == otherDueMs && ordinal > otherOrdinal);
    }

    DelayedMessage at(long newPosition, int newRecordIndex) {
        return new DelayedMessage(
                dueMs,
                ordinal,
                newPosition,
                newRecordIndex,
                recordBytes,
                destination,
                lane,
                expirationMs,
                subscriptionsBelow,
                transientAbove,
                sender);
    }
}
