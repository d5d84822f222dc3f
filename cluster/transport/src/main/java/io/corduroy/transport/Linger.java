package io.corduroy.transport;

import io.corduroy.transport.loop.Cancellable;
import io.corduroy.transport.loop.Loop;
import org.jspecify.annotations.Nullable;

/**
 * The time that a closing link gives its peer. It passes in steps, and the loop reads and writes between them. A pause of this
 * process therefore uses up one step, where a single timer would end the link before its last frames are written or read. On the loop only.
 */
public final class Linger implements Cancellable {
    private static final int STEPS = 8;

    private final Loop loop;
    private final long stepMs;
    private final Runnable whenOver;
    private int stepsLeft = STEPS;
    private @Nullable Cancellable step;

    private Linger(Loop loop, long stepMs, Runnable whenOver) {
        this.loop = loop;
        this.stepMs = stepMs;
        this.whenOver = whenOver;
    }

    /** Runs a task after at least the given time. */
    public static Cancellable start(Loop loop, int timeMs, Runnable whenOver) {
        Linger linger = new Linger(loop, (timeMs + STEPS - 1L) / STEPS, whenOver);
        linger.advance();
        return linger;
    }

    private void advance() {
        if (stepsLeft-- == 0) {
            whenOver.run();
        } else {
            step = loop.schedule(stepMs, this::advance);
        }
    }

    @Override
    public boolean cancel() {
        return step != null && step.cancel();
    }
}
