package io.corduroy.gateway;

import io.corduroy.transport.BufferBudget;
import io.corduroy.transport.Link;
import org.jspecify.annotations.Nullable;

/** Counts a connection's unfinished calls, and stops reading its socket while there are too many. */
final class Backlog {
    private final GatewayTuning tuning;
    private final Link<?> socket;
    private final BufferBudget buffers;
    private final GatewayConnection.Listener listener;
    private final Runnable freeMemory;
    private int calls;
    private int lookups;
    private int sends;
    private int queuedSends;
    private long bytes;
    private int unpacedSends;
    private long unpacedBytes;
    private boolean paused;
    private @Nullable Runnable whenEmpty;

    /** @param freeMemory lets the sends that wait at a limit pass it */
    Backlog(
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

    /** One send never stops the reading: it may wait for room that this client's acknowledgments make. */
    void add(int sendBytes) {
        change(1, sendBytes);
        // Another call may be added in the middle of a frame, whose memory a pause for the sends would keep as long as
        // they wait.
        if (!paused && (hasTooManyUnconfirmed(1) || (sendBytes > 0 && hasTooMuchInMemory(1)))) {
            paused = true;
            socket.pauseReading();
        }
        if (sendBytes > 0 && mustFreeMemory()) {
            freeMemory.run();
        }
    }

    /** A send's message has left memory, but its confirmation is withheld. */
    void onStored(int sendBytes) {
        calls++;
        remove(sendBytes);
    }

    void remove(int sendBytes) {
        change(-1, sendBytes);
        if (paused && !hasTooManyUnconfirmed(2) && !hasTooMuchInMemory(2)) {
            paused = false;
            listener.onBacklogCleared(socket);
        }
        Runnable action = whenEmpty;
        if (calls == 0 && action != null) {
            whenEmpty = null;
            action.run();
        }
    }

    int calls() {
        return calls;
    }

    boolean isPaused() {
        return paused;
    }

    /** Call just before {@link #add} or {@link #remove}. */
    void countLookups(int change) {
        lookups += change;
    }

    /** The same for a send whose client does not wait for confirmations, so that only a pause can slow it. */
    void countUnpaced(int sign, int sendBytes) {
        unpacedSends += sign;
        unpacedBytes += (long) sign * sendBytes;
    }

    /** A send that waits for its step is two calls, the step and the confirmation. The limit counts it once. */
    void countQueuedSends(int change) {
        queuedSends += change;
    }

    /** Whether sends that wait at a limit would keep memory from other connections, or keep this one from being read. */
    boolean mustFreeMemory() {
        return (bytes > BufferBudget.FREE_BYTES ? buffers.isInputBusy() : buffers.isInputScarce())
                || (paused && !hasTooManyUnconfirmed(2));
    }

    private boolean hasTooManyUnconfirmed(int part) {
        return calls - queuedSends > tuning.maxCalls() / part
                || lookups > tuning.maxLookups() / part
                || (unpacedSends > 1 && unpacedBytes > tuning.maxSendBytes() / part);
    }

    private boolean hasTooMuchInMemory(int part) {
        return sends > 1
                && (bytes > tuning.maxSendBytes() / part
                        || (bytes > BufferBudget.FREE_BYTES && buffers.isInputScarce()));
    }

    private void change(int sign, int sendBytes) {
        calls += sign;
        if (sendBytes > 0) {
            sends += sign;
            bytes += (long) sign * sendBytes;
            buffers.chargeInput((long) sign * sendBytes);
        }
    }

    /** Call within a step, which counts as unfinished. */
    void whenEmpty(Runnable action) {
        whenEmpty = action;
    }
}
