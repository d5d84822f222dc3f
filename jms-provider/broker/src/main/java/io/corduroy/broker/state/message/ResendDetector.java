package io.corduroy.broker.state.message;

import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.duplicate.DuplicateId;
import io.corduroy.broker.state.duplicate.DuplicateWindow;
import io.corduroy.broker.state.duplicate.SenderId;

/**
 * Recognizes the messages that a client of another protocol sends again after it has reconnected, by the sender's own
 * JMSMessageID. The IDs are kept apart from applications' duplicate IDs. They are kept by producer, so that busy
 * producers do not displace the last IDs of one that is reconnecting. From cluster level 6 they are also kept by user, because
 * a sender chooses its IDs freely.
 */
public final class ResendDetector {
    private static final int IDS_PER_PRODUCER = 2_048;

    /** A producer takes the memory of about this many IDs. */
    private static final int PRODUCER_WEIGHT = 8;

    public final DuplicateWindow durable = new DuplicateWindow();
    private final DuplicateWindow transientWindow = new DuplicateWindow(IDS_PER_PRODUCER);

    /** Whether the log has recorded a limit, which it does only from cluster level 4. */
    private boolean limited;

    private boolean byUser;

    public void keepByUser() {
        byUser = true;
    }

    /** Derives the limits from that of applications' duplicate IDs. */
    void setLimit(int duplicateIds) {
        limited = true;
        durable.setLimit(1 + duplicateIds / 2, PRODUCER_WEIGHT);
        transientWindow.setLimit(1 + duplicateIds / 8, PRODUCER_WEIGHT);
    }

    /** The IDs from before level 6 have no user, and still count: a client may resend across the upgrade. */
    public boolean isKnown(Destination destination, String user, String messageId) {
        int producer = producerOf(messageId);
        DuplicateId id = idOf(destination, messageId);
        long salt = saltOf(user);
        return contains(producer, id) || contains(salted(producer, salt), salted(id, salt));
    }

    private boolean contains(int producer, DuplicateId id) {
        return durable.contains(producer, id) || transientWindow.contains(producer, id);
    }

    /** Records the ID of an arriving message; returns false if it has arrived before. */
    public boolean accept(Destination destination, int lane, String user, String messageId) {
        if (byUser && durable.contains(producerOf(messageId), idOf(destination, messageId))) {
            return false;
        }
        long salt = saltOf(user);
        int producer = salted(producerOf(messageId), salt);
        DuplicateId id = salted(idOf(destination, messageId), salt);
        return LaneStore.isTransient(lane)
                ? !durable.contains(producer, id) && transientWindow.add(producer, id, IDS_PER_PRODUCER)
                : !limited || durable.add(producer, id, IDS_PER_PRODUCER);
    }

    private long saltOf(String user) {
        return byUser ? DuplicateId.of(user).high() : 0;
    }

    private static int salted(int producer, long salt) {
        return (producer ^ Long.hashCode(salt)) & Integer.MAX_VALUE;
    }

    private static DuplicateId salted(DuplicateId id, long salt) {
        return new DuplicateId(id.high() ^ salt, id.low());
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
