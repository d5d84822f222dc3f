package io.corduroy.cli.logging;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Diverts repeated routine audit events from standard error to an {@link AuditFile}, unless its queue is full. */
public final class AuditRepeats extends Filter<ILoggingEvent> {
    private static final String FILE = "audit-repeats.log";
    private static final long PERIOD_NS = TimeUnit.HOURS.toNanos(1);
    private static final int MAX_KINDS = 4_096;

    /** A login by user, protocol and host, or a deletion that a setting has caused. A field cannot contain an unescaped quote. */
    private static final Pattern ROUTINE = Pattern.compile(
            "audit: outcome=ALLOWED (user=\"[^\"]{0,256}\" source=\"[^\"]{0,128}(?=:[0-9]+\" operation=\"connect\")|user=\"\" source=\"subscription-idle-time\")");

    private final Encoder<ILoggingEvent> lines;
    private final LongSupplier clockNs;
    private final Set<String> shown = new HashSet<>();
    private long periodStartNs;
    private volatile @Nullable AuditFile file;

    AuditRepeats(Encoder<ILoggingEvent> lines, LongSupplier clockNs) {
        this.lines = lines;
        this.clockNs = clockNs;
        this.periodStartNs = clockNs.getAsLong();
    }

    /** Starts diverting, unless a Logback file has replaced the built-in setup. */
    public static void keepIn(Path directory) {
        installed().ifPresent(repeats -> {
            Path path = directory.resolve(FILE);
            repeats.divertTo(AuditFile.at(path));
            LoggerFactory.getLogger(AuditRepeats.class)
                    .info("repeated logins and idle deletions are audited in a file: file={}", path);
        });
    }

    /** Call before the process ends. It does not wait for the disk. */
    public static void beforeExit() {
        installed().ifPresent(AuditRepeats::stopDiverting);
    }

    private static Optional<AuditRepeats> installed() {
        return LoggerFactory.getILoggerFactory() instanceof LoggerContext context
                        && context.getObject(AuditRepeats.class.getName()) instanceof AuditRepeats repeats
                ? Optional.of(repeats)
                : Optional.empty();
    }

    void divertTo(AuditFile target) {
        file = target;
    }

    void stopDiverting() {
        AuditFile target = file;
        file = null;
        if (target != null) {
            target.abandon();
        }
    }

    @Override
    public FilterReply decide(ILoggingEvent event) {
        AuditFile target = file;
        if (target == null || !event.getLoggerName().equals("io.corduroy.audit")) {
            return FilterReply.NEUTRAL;
        }
        Matcher routine = ROUTINE.matcher(event.getFormattedMessage());
        return routine.lookingAt() && isRepeat(routine.group(1)) && target.offer(lines.encode(event))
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
}
