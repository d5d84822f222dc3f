package io.corduroy.server.admin;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Changes the levels of the process's loggers. SLF4J cannot, so the {@code corduroy} command provides this through the
 * service loader. Not for applications. Any thread.
 */
public interface LogControl {
    /** The name of the logger from which all others inherit. */
    String ROOT = "ROOT";

    /**
     * A logger's effective level.
     *
     * @param until when it returns to the configured one; empty if it has that
     */
    record Level(String logger, String level, Optional<Instant> until) {}

    /** The root logger, and those that have a level of their own. */
    List<Level> levels();

    /**
     * Sets a level for some time.
     *
     * @param level error, warn, info, debug or trace; reset restores the configured one
     * @throws IllegalArgumentException if the logger does not exist or is fixed
     */
    Level set(String logger, String level, Duration duration);
}
