package io.corduroy.broker.state;

/**
 * Recognizes the messages that a client of another protocol sends again after it has reconnected, by the sender's own
 * JMSMessageID. The IDs are kept apart from applications' duplicate IDs. They are kept by producer, so that busy
 * producers do not displace the last IDs of one that is reconnecting.
 */
final class ResendDetector {
    private static final int IDS_PER_PRODUCER = 2_048;

    /** A producer takes the memory of about this many IDs. */
    private static final int PRODUCER_WEIGHT = 8;

    final DuplicateWindow durable = new DuplicateWindow();
    private final DuplicateWindow transientWindow = new DuplicateWindow(IDS_PER_PRODUCER);

    /** Whether the log has recorded a limit, which it does only from cluster level 4. */
    private boolean limited;

    /** Derives the limits from that of applications' duplicate IDs. */
    void setLimit(int duplicateIds) {
        limited = true;
        durable.setLimit(1 + duplicateIds / 2, PRODUCER_WEIGHT);
        transientWindow.setLimit(1 + duplicateIds / 8, PRODUCER_WEIGHT);
    }

    boolean isKnown(Destination destination, String messageId) {
        int producer = producerOf(messageId);
        DuplicateId id = idOf(destination, messageId);
        return durable.contains(producer, id) || transientWindow.contains(producer, id);
    }

    /** Records the ID of an arriving message; returns false if it has arrived before. */
    boolean accept(Destination destination, int lane, String messageId) {
        int producer = producerOf(messageId);
        DuplicateId id = idOf(destination, messageId);
        return Lanes.isTransient(lane)
                ? !durable.contains(producer, id) && transientWindow.add(producer, id, IDS_PER_PRODUCER)
                : !limited || durable.add(producer, id, IDS_PER_PRODUCER);
    }

    private static int producerOf(String messageId) {
        return SenderId.of(messageId).producer() & Integer.MAX_VALUE;
    }

    /** The copies of a composite send share their ID. */
    private static DuplicateId idOf(Destination destination, String messageId) {
        DuplicateId id = DuplicateId.of(messageId);
        return new DuplicateId(id.high(), id.low() + destination.id());
    }
}
