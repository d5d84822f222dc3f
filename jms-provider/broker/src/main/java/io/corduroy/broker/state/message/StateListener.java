package io.corduroy.broker.state.message;

import io.corduroy.broker.state.client.ProducerSequences;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.transaction.Transaction;

/** Notifies the leader while records are applied. Recovery has no listener. */
public interface StateListener {
    /** Ignores all events. */
    StateListener NOBODY = new StateListener() {
        @Override
        public void onSendApplied(ProducerSequences producer, long sequence) {}

        @Override
        public void onChunkApplied(ProducerSequences producer, long sequence, int chunk) {}

        @Override
        public void onCommitted(Transaction transaction) {}

        @Override
        public void onRedeliveryDelayed(Subscription subscription, int lane, long sequence, long dueMs) {}

        @Override
        public boolean isHeld(Subscription subscription, int lane, long sequence) {
            return false;
        }
    };

    /** A send was applied, possibly as a duplicate. */
    void onSendApplied(ProducerSequences producer, long sequence);

    /** A large-message chunk was applied, possibly as a duplicate. */
    void onChunkApplied(ProducerSequences producer, long sequence, int chunk);

    /** The durable part of a transaction has become visible. */
    void onCommitted(Transaction transaction);

    /** A transaction was rolled back. */
    default void onAborted(Transaction transaction) {}

    /** A released message has a redelivery delay. */
    void onRedeliveryDelayed(Subscription subscription, int lane, long sequence, long dueMs);

    /** Whether a consumer holds a delivery, so that it stays taken when its acknowledgment is undone. */
    boolean isHeld(Subscription subscription, int lane, long sequence);
}
