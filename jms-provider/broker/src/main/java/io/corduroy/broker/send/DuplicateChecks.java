package io.corduroy.broker.send;

import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.duplicate.DuplicateId;
import io.corduroy.protocol.frame.ClientFrame.Send;
import io.corduroy.protocol.message.DuplicateDetection;
import io.corduroy.protocol.message.ForeignHeader;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes a message that was sent before: by its producer's sequence, by the application's duplicate ID, or by the
 * JMSMessageID of a foreign sender. Changes nothing.
 */
final class DuplicateChecks {
    private final PartitionState state;

    DuplicateChecks(PartitionState state) {
        this.state = state;
    }

    /**
     * Whether the outcome of an earlier attempt holds for this send. A sequence that an earlier epoch skipped is decided
     * again, unless that would break the order of stored messages.
     */
    boolean isRepeated(ProducerProgress progress, Send send, @Nullable Destination destination) {
        return send.sequence() <= progress.highestDecided
                && (isOrdered(send, destination) || !wasSkipped(progress, send));
    }

    /** Whether an earlier epoch stored later sends of the producer, but not this one. */
    static boolean wasSkipped(ProducerProgress progress, Send send) {
        return send.sequence() <= progress.durableBefore && !progress.producer.has(send.sequence());
    }

    /** The application's duplicate ID; null if there is none to remember. */
    static @Nullable String duplicateIdOf(Send send, SendKind kind, Destination destination) {
        return destination.settings().duplicateIds() == 0 || kind == SendKind.FORWARDED
                ? null
                : DuplicateDetection.idOf(send.message(), destination.name());
    }

    /** The JMSMessageID that stands in for a missing duplicate ID; null if there is none to remember. */
    static @Nullable String resendIdOf(Send send, @Nullable ForeignHeader foreign) {
        return foreign != null && foreign.detectsResends() && send.transaction() == 0 ? foreign.messageId() : null;
    }

    /** Whether the destination has had this ID, which is from {@link #duplicateIdOf} or else {@link #resendIdOf}. */
    boolean isKnown(SendKind kind, Destination destination, String user, String id, boolean isDuplicateId) {
        if (kind == SendKind.RELAYED) {
            return false; // the commit drops a relayed duplicate, without failing the rest of its batch
        }
        return isDuplicateId
                ? state.isDuplicate(destination, DuplicateId.of(id))
                : state.isResent(destination, user, id);
    }

    private boolean isOrdered(Send send, @Nullable Destination destination) {
        return destination != null
                && LogChoice.isStored(send, destination)
                && (destination.isQueue() || state.routes().any(destination, Destination::keepsPersistentMessages));
    }
}
