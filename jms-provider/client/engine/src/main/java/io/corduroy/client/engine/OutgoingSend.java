package io.corduroy.client.engine;

import io.corduroy.protocol.frame.ClientFrame.Command;
import org.jspecify.annotations.Nullable;

/** A message or chunk that a producer sends in order and resends until it is confirmed. */
abstract sealed class OutgoingSend permits PendingSend, PendingChunk {
    private boolean done;

    @Nullable
    Failure failure;

    /** Whether it is resent in a new epoch. */
    boolean repeated;

    /** The sequence of the message that it is, or is a part of. */
    abstract long sequence();

    /** Whether its destination is open. */
    boolean isReady() {
        return true;
    }

    final boolean isDone() {
        return done;
    }

    /** Whether its transaction has ended, so that it need not be sent or confirmed. */
    boolean isMoot() {
        return false;
    }

    /** Its frame has left the engine. */
    void onTransmitted() {}

    void onConfirmed() {
        done = true;
    }

    /** Whether it is transient, and so lost with the partition's epoch. */
    abstract boolean isTransient();

    /** Completes it as lost with the epoch in which it was fully or partly sent. */
    void onLost() {
        done = true;
    }

    final void onEpochOver() {
        repeated = true;
    }

    void onFailed(Failure why) {
        done = true;
        failure = why;
    }

    /** Reports the outcome to its completion. */
    abstract void complete(ProducerIdentity identity);

    abstract Command frame(long producer);

    /** A description for error messages. */
    abstract String describe();
}
