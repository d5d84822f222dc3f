package io.corduroy.transport;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Runs a task after each idle period until stopped. Activity does not reschedule the timer. On the loop only. */
final class IdleTimer {

    private final Loop loop;
    private long idleMs;
    private final Runnable onIdle;
    private long touchedNs = System.nanoTime();
    private @Nullable Cancellable timer;
    private boolean stopped;

    /** An {@code idleMs} of 0 disables it. */
    IdleTimer(Loop loop, long idleMs, Runnable onIdle) {
        this.loop = loop;
        this.idleMs = idleMs;
        this.onIdle = onIdle;
    }

    void start() {
        if (idleMs > 0) {
            touch();
            timer = loop.schedule(idleMs, this::check);
        }
    }

    /** Restarts with another period. */
    void restart(long newIdleMs) {
        if (timer != null) {
            timer.cancel();
        }
        idleMs = newIdleMs;
        if (!stopped) {
            start();
        }
    }

    long idleMs() {
        return idleMs;
    }

    void touch() {
        touchedNs = System.nanoTime();
    }

    void stop() {
        stopped = true;
        if (timer != null) {
            timer.cancel();
        }
    }

    private void check() {
        long leftMs = idleMs - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - touchedNs);
        if (leftMs <= 0) {
            touch();
            leftMs = idleMs;
            onIdle.run();
        }
        if (!stopped) {
            timer = loop.schedule(leftMs, this::check);
        }
    }
}
