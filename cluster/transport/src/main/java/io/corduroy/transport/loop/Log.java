package io.corduroy.transport.loop;

import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.FormattingTuple;
import org.slf4j.helpers.MessageFormatter;

/**
 * An SLF4J logger that keeps appenders off the client's I/O threads. An appender is application code: it may block, or send
 * through the connection that is logging. Marked threads therefore queue their events for another thread, and all other
 * threads log directly. Thread-safe.
 */
public final class Log {
    static final int MAX_QUEUED = 1024;

    private static final ThreadLocal<Boolean> DEFERRING = ThreadLocal.withInitial(() -> false);
    private static final AtomicLong DROPPED = new AtomicLong();

    /** Has one thread while events wait, and none otherwise, so it needs no shutdown. */
    private static final Executor WRITER = new ThreadPoolExecutor(
            0,
            1,
            0,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(MAX_QUEUED),
            task -> SharedThread.of(task, "corduroy-client-log"),
            (task, executor) -> DROPPED.incrementAndGet());

    private final Logger logger;
    private final boolean alwaysDeferred;

    private Log(Logger logger, boolean alwaysDeferred) {
        this.logger = logger;
        this.alwaysDeferred = alwaysDeferred;
    }

    public static Log of(Class<?> type) {
        return new Log(LoggerFactory.getLogger(type), false);
    }

    /** Sets whether the calling thread queues its events. */
    public static void deferOnThisThread(boolean deferring) {
        DEFERRING.set(deferring);
    }

    /** Returns a logger that queues on every thread, for callers that hold a lock which an I/O thread takes. */
    public Log deferred() {
        return new Log(logger, true);
    }

    public void trace(String format, @Nullable Object... arguments) {
        if (logger.isTraceEnabled()) {
            write(logger::trace, format, arguments);
        }
    }

    public void debug(String format, @Nullable Object... arguments) {
        if (logger.isDebugEnabled()) {
            write(logger::debug, format, arguments);
        }
    }

    public void info(String format, @Nullable Object... arguments) {
        if (logger.isInfoEnabled()) {
            write(logger::info, format, arguments);
        }
    }

    public void warn(String format, @Nullable Object... arguments) {
        if (logger.isWarnEnabled()) {
            write(logger::warn, format, arguments);
        }
    }

    public void error(String format, @Nullable Object... arguments) {
        if (logger.isErrorEnabled()) {
            write(logger::error, format, arguments);
        }
    }

    /** Formats at once, because the arguments may change. */
    private void write(BiConsumer<String, Throwable> level, String format, @Nullable Object[] arguments) {
        FormattingTuple event = MessageFormatter.arrayFormat(format, arguments);
        String text = event.getMessage();
        Throwable cause = event.getThrowable();
        if (!alwaysDeferred && !DEFERRING.get()) {
            level.accept(text, cause);
            return;
        }
        try {
            WRITER.execute(() -> {
                level.accept(text, cause);
                reportDropped();
            });
        } catch (OutOfMemoryError e) {
            DROPPED.incrementAndGet(); // a thread that cannot start must not fail the caller's connections
        }
    }

    private static void reportDropped() {
        long count = DROPPED.getAndSet(0);
        if (count > 0) {
            LoggerFactory.getLogger(Log.class)
                    .warn("dropped {} log events of the client, because an appender is slow", count);
        }
    }
}
