package io.corduroy.transport.loop;

import org.slf4j.Logger;

/** Keeps a long-lived thread alive when one of its steps fails, since no other thread would take its place. Internal. */
public final class TaskGuard {
    private TaskGuard() {}

    /**
     * Runs a step, and logs what it throws. Never throws, even if logging does.
     *
     * @param name what the step does, for the log
     */
    public static void run(Logger log, String name, Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | Error e) {
            report(log, name, e);
        }
    }

    /** Logs a step's failure. Never throws. */
    public static void report(Logger log, String name, Throwable cause) {
        try {
            log.error("{} failed", name, cause);
        } catch (RuntimeException | Error e) {
            // The heap is full or the logger is broken, so there is nowhere to report it.
        }
    }
}
