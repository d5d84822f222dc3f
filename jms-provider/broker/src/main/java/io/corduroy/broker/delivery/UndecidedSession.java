package io.corduroy.broker.delivery;

import io.corduroy.broker.state.destination.Subscription;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds the messages acknowledged in an undecided transaction. Once the session abandons the transaction, they may
 * return, so no consumer may follow them in their groups.
 */
public final class UndecidedSession implements MessageHolder {
    private final SessionName session;
    private @Nullable Set<SessionName> through;
    private boolean givenUp;
    private Selection kept = (subscription, lane, sequence) -> false;

    /** A set of messages. */
    @FunctionalInterface
    public interface Selection {
        /** Whether the set contains a message. */
        boolean includes(Subscription subscription, int lane, long sequence);
    }

    /** Creates the holder for a session's current transaction. */
    public UndecidedSession(SessionName session) {
        this.session = session;
    }

    /** A consumer has acknowledged in the transaction. A gateway's may go on in their groups. */
    public void onAcknowledged(Consumer consumer) {
        if (consumer.redelivery().isOfGateway()) {
            through = through == null ? new HashSet<>(2) : through;
            through.add(consumer.sessionName());
        }
    }

    /** Records that the session has abandoned the transaction. */
    public void giveUp() {
        givenUp = true;
    }

    /** The leader returns these messages itself, so applying the rollback must not make them available. */
    public void keep(Selection messages) {
        kept = messages;
    }

    /** Whether a message that it holds was passed to {@link #keep}. */
    public boolean keeps(Subscription subscription, int lane, long sequence) {
        return kept.includes(subscription, lane, sequence);
    }

    @Override
    public boolean isFollowedBy(Consumer consumer) {
        return !givenUp
                && (session.isFollowedBy(consumer) || (through != null && through.contains(consumer.sessionName())));
    }

    @Override
    public Stream<SessionName> sessions() {
        return through == null ? Stream.of(session) : Stream.concat(Stream.of(session), through.stream());
    }
}
