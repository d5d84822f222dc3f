package io.corduroy.broker.delivery;

import io.corduroy.broker.state.Subscription;

/**
 * A session as far as a transaction of it goes that is not decided: once the session goes on without the transaction, what
 * was acknowledged in it may come back, and is followed by nobody.
 */
public final class UndecidedSession implements Holder {
    private final SessionName session;
    private boolean givenUp;
    private Selection kept = (subscription, lane, sequence) -> false;

    /** Some messages. */
    @FunctionalInterface
    public interface Selection {
        /** Whether a message is one of them. */
        boolean includes(Subscription subscription, int lane, long sequence);
    }

    /** Of a transaction that the session is in. */
    public UndecidedSession(SessionName session) {
        this.session = session;
    }

    /** The session does not count on the transaction any more. */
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
        return !givenUp && session.isFollowedBy(consumer);
    }
}
