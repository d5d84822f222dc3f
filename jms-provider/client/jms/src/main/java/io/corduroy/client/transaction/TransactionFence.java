package io.corduroy.client.transaction;

import io.corduroy.protocol.value.ErrorCode;
import jakarta.jms.TransactionRolledBackException;
import org.jspecify.annotations.Nullable;

/**
 * Stops a session whose transaction another thread has ended, typically a transaction manager's timeout thread. The
 * application still believes that it works in the transaction; without the fence its sends and acknowledgments would take
 * effect immediately.
 */
public final class TransactionFence {
    /** The name of the transaction that was ended; null while the session may work. */
    private volatile @Nullable String ended;

    private volatile @Nullable Thread starter;
    private volatile @Nullable Thread worker;
    private volatile boolean startedInListener;

    /** The calling thread begins a transaction. */
    public void onBegin(boolean inListener) {
        starter = Thread.currentThread();
        worker = starter;
        startedInListener = inListener;
        ended = null;
    }

    /** The calling thread is about to send or receive. */
    public void onWork() {
        if (starter != null) {
            worker = Thread.currentThread();
        }
    }

    /**
     * The calling thread ends the transaction. A failure fences the session if any other thread took part; a success only
     * if the calling thread took no part, because some transaction managers end with success before they roll back.
     */
    public void onEnd(String transaction, boolean failed) {
        boolean started = starter == Thread.currentThread();
        boolean worked = worker == Thread.currentThread();
        if (failed ? !(started && worked) : !(started || worked)) {
            ended = transaction;
        }
        starter = null;
        worker = null;
    }

    /** A transaction is being committed, so its application knows that it has ended. */
    public void onCommitting(String transaction) {
        if (transaction.equals(ended)) {
            lift();
        }
    }

    /** Whether the calling thread has begun the open transaction, or was the last to work in it. */
    public boolean involvesCurrentThread() {
        return starter == Thread.currentThread() || worker == Thread.currentThread();
    }

    public void lift() {
        ended = null;
    }

    public boolean isUp() {
        return ended != null;
    }

    /** A listener that begins its own transactions needs the next message to begin the next one. */
    public boolean pausesListeners() {
        return isUp() && !startedInListener;
    }

    public void requireDown() throws TransactionRolledBackException {
        String transaction = ended;
        if (transaction != null) {
            throw new TransactionRolledBackException(
                    "another thread ended transaction " + transaction
                            + ", probably because it timed out; the session cannot send or receive until its next transaction starts",
                    ErrorCode.TRANSACTION_ROLLED_BACK.name());
        }
    }
}
