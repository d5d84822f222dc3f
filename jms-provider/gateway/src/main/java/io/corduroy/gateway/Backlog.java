package io.corduroy.gateway;

import io.corduroy.transport.BufferBudget;
import io.corduroy.transport.Link;
import org.jspecify.annotations.Nullable;

/** Counts a connection's unfinished calls, and stops reading its socket while there are too many. */
final class Backlog {
    /** Fewer than any broker deduplicates after a failover. */
    private static final int MAX_CALLS = 1_000;

    /** Calls that open or close something. Each may hold long texts. */
    private static final int MAX_LOOKUPS = 16;

    private static final int MAX_BYTES = 4 << 20;

    private final Link<?> socket;
    private final BufferBudget buffers;
    private final GatewayConnection.Listener listener;
    private int calls;
    private int lookups;
    private int sends;
    private long bytes;
    private boolean paused;
    private @Nullable Runnable whenEmpty;

    Backlog(Link<?> socket, BufferBudget buffers, GatewayConnection.Listener listener) {
        this.listener = listener;
        this.socket = socket;
        this.buffers = buffers;
    }

    /** One send never stops the reading: it may wait for room that this client's acknowledgments make. */
    void add(int sendBytes) {
        change(1, sendBytes);
        if (!paused && isAbove(1)) {
            paused = true;
            socket.pauseReading();
        }
    }

    void remove(int sendBytes) {
        change(-1, sendBytes);
        if (paused && !isAbove(2)) {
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

    private boolean isAbove(int part) {
        return calls > MAX_CALLS / part
                || lookups > MAX_LOOKUPS / part
                || (sends > 1
                        && (bytes > MAX_BYTES / part || (bytes > BufferBudget.FREE_BYTES && buffers.isInputScarce())));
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
