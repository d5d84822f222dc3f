package io.corduroy.server.partition;

import io.corduroy.transport.Loop;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Holds back a partition's output while all logs are being pinned for a backup. The partition keeps running, but a
 * receiver of its output could act on another partition, whose copy would then contain an effect without its cause.
 * Owned by the partition's loop.
 */
final class Silence {
    /** The longest time that output is held back. */
    private static final int PATIENCE_MS = 200;

    private final Queue<Runnable> unsaid = new ArrayDeque<>();
    private @Nullable Object reason;

    boolean isOn() {
        return reason != null;
    }

    /**
     * Holds back output until {@link #end} or the timeout.
     *
     * @param why the token that ends this hold
     */
    void begin(Object why, Loop loop) {
        reason = why;
        loop.schedule(PATIENCE_MS, () -> end(why));
    }

    /** Queues an output action. */
    void keep(Runnable saying) {
        unsaid.add(saying);
    }

    /** Sends the held output; returns false if this hold has already ended. */
    boolean end(Object why) {
        if (reason != why) {
            return false;
        }
        reason = null;
        while (!unsaid.isEmpty()) {
            unsaid.remove().run();
        }
        return true;
    }
}
