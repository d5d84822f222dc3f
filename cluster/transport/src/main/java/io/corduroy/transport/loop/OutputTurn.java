package io.corduroy.transport.loop;

import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;

/**
 * Divides one turn of a loop among the links that have much output. They share an allowance of time and bytes. Once that
 * is used, they queue for later turns and write one batch each. A link with little output never waits. On the loop only.
 */
public final class OutputTurn {
    static final long SHARED_BYTES = 4 << 20;
    static final long LITTLE_BYTES = 16 << 10;
    private static final long SHARED_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private final Runnable askForTurn;
    private final ArrayDeque<Share> waiting = new ArrayDeque<>();
    private long spentNs;
    private long bytes;

    /** @param askForTurn ensures that {@link #renew} is called, unless a turn is ending already */
    OutputTurn(Runnable askForTurn) {
        this.askForTurn = askForTurn;
    }

    /** Starts a new allowance, which goes to the waiting links first. */
    void renew() {
        spentNs = 0;
        bytes = 0;
        while (!waiting.isEmpty() && !isUsedUp()) {
            Share next = waiting.remove();
            next.queued = false;
            next.first = true;
            next.flush.run();
            next.first = false;
        }
    }

    boolean isAwaited() {
        return !waiting.isEmpty();
    }

    private boolean isUsedUp() {
        return spentNs >= SHARED_NS || bytes >= SHARED_BYTES;
    }

    /** One link's part of the turns. */
    public final class Share {
        private final Runnable flush;
        private boolean queued;
        private boolean first;

        /** @param flush must not throw */
        Share(Runnable flush) {
            this.flush = flush;
        }

        /** Whether a link with so much output may write now. If not, it is flushed in a later turn. */
        public boolean mayWrite(long queuedBytes) {
            if (queuedBytes <= LITTLE_BYTES || (!isUsedUp() && (first || waiting.isEmpty()))) {
                return true;
            }
            if (!queued) {
                queued = true;
                waiting.add(this);
                askForTurn.run();
            }
            return false;
        }

        public void onWritten(long count, long tookNs) {
            bytes += count;
            spentNs += tookNs;
            first = false; // its next batch follows those of the waiting links
        }
    }
}
