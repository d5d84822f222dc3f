package io.corduroy.transport;

import io.corduroy.transport.loop.Log;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Logs refused connections, at most ten a minute for each cause, so that a client in a retry loop neither fills the disk nor
 * hides other causes. Thread-safe.
 */
public final class RefusalLog {

    static final int LINES_PER_WINDOW = 10;
    static final long WINDOW_NS = TimeUnit.MINUTES.toNanos(1);

    private static final Log LOG = Log.of(RefusalLog.class);

    private static final class Window {
        long startNs;
        int lines;
        long suppressed;
    }

    private final Map<Enum<?>, Window> windows = new HashMap<>();

    /** A log that has not seen a refusal. */
    public RefusalLog() {}

    /**
     * Reports a refusal. The line also gives the number that were suppressed since the previous one of this cause.
     *
     * @param reason free of control characters
     */
    public void refused(String peer, Enum<?> cause, String reason) {
        OptionalLong suppressed = admit(cause, System.nanoTime());
        if (suppressed.isPresent()) {
            LOG.warn(
                    "connection refused: peer={} cause={} suppressed={} reason={}",
                    peer,
                    cause,
                    suppressed.getAsLong(),
                    reason);
        } else {
            LOG.debug("refusal suppressed: peer={} cause={} reason={}", peer, cause, reason);
        }
    }

    /** The number of refusals suppressed before this one; empty if this one is suppressed too. */
    public synchronized OptionalLong admit(Enum<?> cause, long nowNs) {
        Window window = windows.computeIfAbsent(cause, key -> new Window());
        if (window.lines == 0 || nowNs - window.startNs >= WINDOW_NS) {
            window.startNs = nowNs;
            window.lines = 0;
        }
        if (window.lines == LINES_PER_WINDOW) {
            window.suppressed++;
            return OptionalLong.empty();
        }
        long suppressed = window.suppressed;
        window.lines++;
        window.suppressed = 0;
        return OptionalLong.of(suppressed);
    }
}
