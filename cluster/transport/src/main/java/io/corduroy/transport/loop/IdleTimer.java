package io.corduroy.transport.loop;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Runs a task after each idle period until stopped. Activity does not reschedule the timer. On the loop only. */
public final class IdleTimer {

    private final Loop loop;
    private long idleMs;
    private final Runnable onIdle;
    private long touchedNs = System.nanoTime();
    private @Nullable Cancellable timer;
    private boolean stopped;

    /** An {@code idleMs} of 0 disables it. */
    public IdleTimer(Loop loop, long idleMs, Runnable onIdle) {
        this.loop = loop;
        this.idleMs = idleMs;
        this.onIdle = onIdle;
    }

    public void start() {
        if (idleMs > 0) {
            touch();
            timer = loop.schedule(idleMs, this::check);
        }
    }

    /** Restarts with another period. */
    public void restart(long newIdleMs) {
        if (timer != null) {
            timer.cancel();
        }
        idleMs = newIdleMs;
        if (!stopped) {
            start();
        }
    }

    public long idleMs() {
        return idleMs;
    }

    public void touch() {
        touchedNs = System.nanoTime();
    }

    public void stop() {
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
