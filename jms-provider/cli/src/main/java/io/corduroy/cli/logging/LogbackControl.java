package io.corduroy.cli.logging;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import io.corduroy.server.admin.LogControl;
import io.corduroy.server.trace.TraceLoggers;
import io.corduroy.transport.loop.SharedThread;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Changes Logback's levels for a time. The state is static, like the loggers. Not for applications. */
public final class LogbackControl implements LogControl {
    private static final String AUDIT = "io.corduroy.audit";
    private static final Map<String, Change> CHANGES = new HashMap<>(); // guarded by itself
    private static final ScheduledThreadPoolExecutor TIMER = timer();

    /** @param configured null if the logger inherits its level */
    private record Change(ch.qos.logback.classic.@Nullable Level configured, Instant until, Future<?> end) {}

    /** For the service loader. */
    public LogbackControl() {}

    private static ScheduledThreadPoolExecutor timer() {
        ScheduledThreadPoolExecutor timer =
                new ScheduledThreadPoolExecutor(1, task -> SharedThread.of(task, "corduroy-log-level"));
        timer.setRemoveOnCancelPolicy(true);
        return timer;
    }

    private static LoggerContext context() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            return context;
        }
        throw new IllegalArgumentException("the node does not log through Logback");
    }

    @Override
    public List<Level> levels() {
        synchronized (CHANGES) {
            return context().getLoggerList().stream()
                    .filter(logger -> logger.getLevel() != null)
                    .map(LogbackControl::levelOf)
                    .toList();
        }
    }

    private static Level levelOf(Logger logger) {
        return new Level(
                logger.getName(),
                logger.getEffectiveLevel().toString().toLowerCase(Locale.ROOT),
                Optional.ofNullable(CHANGES.get(logger.getName())).map(Change::until));
    }

    @Override
    public Level set(String name, String level, Duration duration) {
        TraceLoggers.create(name);
        Logger logger = context().exists(name);
        if (logger == null) {
            throw new IllegalArgumentException("no logger is named \"" + name
                    + "\"; give a package such as io.corduroy.server, or a class that is in use");
        }
        if (name.equals(AUDIT)) {
            throw new IllegalArgumentException("the level of the audit log cannot be changed");
        }
        synchronized (CHANGES) {
            restore(logger);
            if (!level.equals("reset")) {
                Logger audit = context().getLogger(AUDIT);
                audit.setLevel(audit.getEffectiveLevel()); // a Logback file may let it inherit
                Instant until = Instant.now().plus(duration);
                Future<?> end = TIMER.schedule(() -> expire(logger, until), duration.toMillis(), TimeUnit.MILLISECONDS);
                CHANGES.put(name, new Change(logger.getLevel(), until, end));
                logger.setLevel(ch.qos.logback.classic.Level.valueOf(level));
                TraceLoggers.onLevelChanged(name, true);
            }
            return levelOf(logger);
        }
    }

    private static void expire(Logger logger, Instant until) {
        synchronized (CHANGES) {
            Change change = CHANGES.get(logger.getName());
            if (change != null && change.until().equals(until)) {
                restore(logger);
            }
        }
    }

    private static void restore(Logger logger) {
        Change change = CHANGES.remove(logger.getName());
        if (change != null) {
            change.end().cancel(false);
            logger.setLevel(change.configured());
            TraceLoggers.onLevelChanged(logger.getName(), false);
        }
    }
}
