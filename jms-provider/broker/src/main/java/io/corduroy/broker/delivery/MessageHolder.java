package io.corduroy.broker.delivery;

import java.util.stream.Stream;

/**
 * The owner of an in-flight message: first its consumer, then the acknowledging session or transaction until the record
 * is applied, or a placeholder while the message is being returned.
 */
public interface MessageHolder {
    /** Whether a consumer may get what follows such a message in its group, before the message is settled. */
    boolean isFollowedBy(Consumer consumer);

    /** The sessions whose consumers may follow it. */
    default Stream<SessionName> sessions() {
        return Stream.of();
    }

    /** Placeholder owners, for in-flight messages that no session holds and that cannot be dispatched yet. */
    enum Nobody implements MessageHolder {
        /** The message is returning to its lane. */
        RETURNING,
        /** The message waits for its redelivery delay. */
        DELAYED;

        @Override
        public boolean isFollowedBy(Consumer consumer) {
            return false;
        }
    }
}
