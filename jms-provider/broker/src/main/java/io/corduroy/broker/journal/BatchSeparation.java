package io.corduroy.broker.journal;

import io.corduroy.log.PartitionLog;

/**
 * Ends the open log batch where the messages' destination changes, as often as the further headers stay a small part of the log. A
 * batch is read whole, so a destination's consumers would otherwise read the messages of its neighbours.
 */
final class BatchSeparation {
    /** The further headers and their padding add at most this part to the messages. */
    private static final int PART = 16;

    private static final int HEADER_BYTES = 40;

    /** So many batches can be ended in a row with what earlier messages have saved. */
    private static final int SAVED_BATCHES = 16;

    private final PartitionLog log;
    private final long priceBytes;
    private long savedBytes;
    private int lastDestination;

    /** The last batch in which a message of another destination was due. */
    private long sharedPosition = -1;

    private long keptOpenPosition = -1;

    BatchSeparation(PartitionLog log) {
        this.log = log;
        this.priceBytes = PART * (HEADER_BYTES + log.config().alignmentBytes() - 1L);
    }

    void beforeMessage(int destination, int messageBytes) {
        savedBytes = Math.min(savedBytes + messageBytes, SAVED_BATCHES * priceBytes);
        long open = log.sealedPosition();
        if (destination != lastDestination && log.endPosition() > open) {
            sharedPosition = open;
        }
        lastDestination = destination;
        if (open == sharedPosition && open != keptOpenPosition && savedBytes >= priceBytes) {
            log.sealForRead();
            savedBytes -= priceBytes;
        }
    }

    /** The open batch goes on filling, whatever its destinations. */
    void keepOpen() {
        keptOpenPosition = log.sealedPosition();
    }
}
