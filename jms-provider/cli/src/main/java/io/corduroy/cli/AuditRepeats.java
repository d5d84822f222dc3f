package io.corduroy.cli;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Diverts repeated routine audit events from standard error to a file. An event that cannot be written there in time stays on standard
 * error, so each is in at least one of the two places before its caller continues.
 */
final class AuditRepeats extends Filter<ILoggingEvent> {
    private static final String FILE = "audit-repeats.log";
    private static final long MAX_FILE_BYTES = 256 << 20;
    private static final long PERIOD_NS = TimeUnit.HOURS.toNanos(1);
    private static final int MAX_KINDS = 4_096;
    private static final long PATIENCE_MS = 20;

    /** A login by user, protocol and host, or a deletion that a setting has caused. A field cannot contain an unescaped quote. */
    private static final Pattern ROUTINE = Pattern.compile(
            "audit: outcome=ALLOWED (user=\"[^\"]{0,256}\" source=\"[^\"]{0,128}(?=:[0-9]+\" operation=\"connect\")|user=\"\" source=\"subscription-idle-time\")");

    private final Encoder<ILoggingEvent> lines;
    private final LongSupplier clockNs;
    private final Set<String> shown = new HashSet<>();
    private final long patienceMs;
    private final Executor writer =
            new ThreadPoolExecutor(0, 1, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(), task -> {
                Thread thread = new Thread(task, "corduroy-audit");
                thread.setDaemon(true);
                return thread;
            });
    private volatile Future<Boolean> overdue = CompletableFuture.completedFuture(true);
    private long periodStartNs;
    private volatile @Nullable Path file;

    AuditRepeats(Encoder<ILoggingEvent> lines, LongSupplier clockNs) {
        this(lines, clockNs, PATIENCE_MS);
    }

    AuditRepeats(Encoder<ILoggingEvent> lines, LongSupplier clockNs, long patienceMs) {
        this.patienceMs = patienceMs;
        this.lines = lines;
        this.clockNs = clockNs;
        this.periodStartNs = clockNs.getAsLong();
    }

    /** Starts diverting, unless a Logback file has replaced the built-in setup. */
    static void keepIn(Path directory) {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context
                && context.getObject(AuditRepeats.class.getName()) instanceof AuditRepeats repeats) {
            LoggerFactory.getLogger(AuditRepeats.class)
                    .info(
                            "repeated logins and idle deletions are audited in a file: file={}",
                            repeats.divertTo(directory));
        }
    }

    Path divertTo(Path directory) {
        Path chosen = directory.resolve(FILE);
        file = chosen;
        return chosen;
    }

    @Override
    public FilterReply decide(ILoggingEvent event) {
        Path target = file;
        if (target == null || !event.getLoggerName().equals("io.corduroy.audit")) {
            return FilterReply.NEUTRAL;
        }
        Matcher routine = ROUTINE.matcher(event.getFormattedMessage());
        return routine.lookingAt() && isRepeat(routine.group(1)) && appendInTime(target, event)
                ? FilterReply.DENY
                : FilterReply.NEUTRAL;
    }

    private synchronized boolean isRepeat(String kind) {
        if (clockNs.getAsLong() - periodStartNs >= PERIOD_NS || shown.size() >= MAX_KINDS) {
            periodStartNs = clockNs.getAsLong();
            shown.clear();
        }
        return !shown.add(kind);
    }

    /** The caller may be an event loop, which a hung disk must not hold. Nothing is queued behind an overdue write. */
    private boolean appendInTime(Path target, ILoggingEvent event) {
        if (!overdue.isDone()) {
            return false;
        }
        event.prepareForDeferredProcessing();
        Future<Boolean> write = CompletableFuture.supplyAsync(() -> append(target, event), writer);
        try {
            return write.get(patienceMs, TimeUnit.MILLISECONDS);
        } catch (InterruptedException | ExecutionException | TimeoutException e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            overdue = write;
            return false;
        }
    }

    /** Opens the file for each event, so that it can be rotated at any time. */
    private boolean append(Path target, ILoggingEvent event) {
        if (target.toFile().length() >= MAX_FILE_BYTES) {
            return false;
        }
        byte[] line = lines.encode(event);
        try (OutputStream out = new FileOutputStream(target.toFile(), true)) {
            out.write(line);
            return true;
        } catch (IOException e) {
            return false; // standard error gets the event
        }
    }
}
