package io.corduroy.gateway;

import io.corduroy.transport.Link;
import io.corduroy.transport.budget.BufferBudget;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Gives each unfinished call of a connection a ticket, and stops reading its socket while there are too many. */
final class UnfinishedCalls {
    /** Decides the limits that a ticket counts for. */
    enum Kind {
        CALL,
        /** A call that opens or closes something. */
        LOOKUP,
        /** A send whose client does not wait for confirmations, so that only a pause can slow it. */
        UNPACED_SEND,
        /** The step of a call that has a ticket of its own. It counts for no limit. */
        PART
    }

    final class Ticket {
        private final Kind kind;
        private final int bytes;
        private boolean inMemory;
        private boolean released;

        private Ticket(Kind kind, int bytes) {
            this.kind = kind;
            this.bytes = bytes;
            count(1);
            keepInMemory(bytes > 0);
        }

        /** A send's message has left memory, but its confirmation is withheld. */
        void onStored() {
            keepInMemory(false);
            onShrunk();
        }

        void release() {
            if (released) {
                throw new IllegalStateException("a call has ended twice: " + kind);
            }
            released = true;
            count(-1);
            onStored();
        }

        private void count(int sign) {
            unfinished += sign;
            switch (kind) {
                case CALL -> {}
                case LOOKUP -> lookups += sign;
                case UNPACED_SEND -> {
                    unpacedSends += sign;
                    unpacedBytes += (long) sign * bytes;
                }
                case PART -> parts += sign;
            }
        }

        private void keepInMemory(boolean keep) {
            if (keep != inMemory) {
                inMemory = keep;
                int sign = keep ? 1 : -1;
                sendsInMemory += sign;
                bytesInMemory += (long) sign * bytes;
                buffers.chargeInput((long) sign * bytes);
            }
        }
    }

    private final GatewayTuning tuning;
    private final Link<?> socket;
    private final BufferBudget buffers;
    private final GatewayConnection.Listener listener;
    private final Runnable freeMemory;
    private int unfinished;
    private int parts;
    private int lookups;
    private int unpacedSends;
    private long unpacedBytes;
    private int sendsInMemory;
    private long bytesInMemory;
    private boolean paused;
    private @Nullable Long resumedNs;
    private @Nullable Runnable whenEmpty;

    /** @param freeMemory lets the sends that wait at a limit pass it */
    UnfinishedCalls(
            Link<?> socket,
            BufferBudget buffers,
            GatewayTuning tuning,
            GatewayConnection.Listener listener,
            Runnable freeMemory) {
        this.freeMemory = freeMemory;
        this.listener = listener;
        this.socket = socket;
        this.buffers = buffers;
        this.tuning = tuning;
    }

    Ticket add(Kind kind) {
        return add(kind, 0);
    }

    /** One send never stops the reading: it may wait for room that this client's acknowledgments make. */
    Ticket add(Kind kind, int sendBytes) {
        Ticket ticket = new Ticket(kind, sendBytes);
        // Another call may be added in the middle of a frame, whose memory a pause for the sends would keep as long as
        // they wait.
        if (!paused && (hasTooManyUnconfirmed(1) || (sendBytes > 0 && hasTooMuchInMemory(1)))) {
            paused = true;
            socket.pauseReading();
        }
        if (sendBytes > 0 && mustFreeMemory()) {
            freeMemory.run();
        }
        return ticket;
    }

    private void onShrunk() {
        if (paused && !hasTooManyUnconfirmed(2) && !hasTooMuchInMemory(2)) {
            paused = false;
            resumedNs = socket.loop().nowNs();
            listener.onBacklogCleared(socket);
        }
        Runnable action = whenEmpty;
        if (unfinished == 0 && action != null) {
            whenEmpty = null;
            action.run();
        }
    }

    /** How many tickets are not released. */
    int size() {
        return unfinished;
    }

    boolean isPaused() {
        return paused;
    }

    /** Whether the reading has been paused within so long, or still is. */
    boolean wasPausedWithin(long timeMs) {
        return paused
                || (resumedNs != null && socket.loop().nowNs() - resumedNs < TimeUnit.MILLISECONDS.toNanos(timeMs));
    }

    /** Whether sends that wait at a limit would keep memory from other connections, or keep this one from being read. */
    boolean mustFreeMemory() {
        return (bytesInMemory > BufferBudget.FREE_BYTES ? buffers.isInputBusy() : buffers.isInputScarce())
                || (paused && !hasTooManyUnconfirmed(2));
    }

    private boolean hasTooManyUnconfirmed(int part) {
        return unfinished - parts > tuning.maxCalls() / part
                || lookups > tuning.maxLookups() / part
                || (unpacedSends > 1 && unpacedBytes > tuning.maxSendBytes() / part);
    }

    private boolean hasTooMuchInMemory(int part) {
        return sendsInMemory > 1
                && (bytesInMemory > tuning.maxSendBytes() / part
                        || (bytesInMemory > BufferBudget.FREE_BYTES && buffers.isInputScarce()));
    }

    /** Call within a step, which counts as unfinished. */
    void whenEmpty(Runnable action) {
        whenEmpty = action;
    }
}
