package io.corduroy.client.url;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A retry schedule of Classic or Artemis. This client retries at its own pace, so a number of attempts is translated to
 * the time that the other client would have kept trying.
 */
record ForeignRetries(long firstDelayMs, double multiplier, long maxDelayMs) {

    /** Leaves time for the attempts themselves and for a leader election. */
    private static final long MIN_RECONNECT_MS = 5_000;

    private static final int MAX_ATTEMPTS = 1_000_000;

    /** This client's average pauses between rounds of addresses, jitter included. */
    private static final ForeignRetries OURS = new ForeignRetries(15, 1.09, 750);

    static Map<String, String> toOurs(ForeignValues values, boolean failover) {
        Map<String, String> ours = new LinkedHashMap<>();
        if (failover || values.has("maxreconnectattempts") || values.has("startupmaxreconnectattempts")) {
            double multiplier = values.factor("reconnectdelayexponent", values.factor("backoffmultiplier", 2));
            ForeignRetries classic = new ForeignRetries(
                    values.number("initialreconnectdelay", 10),
                    values.flag("useexponentialbackoff", true) ? multiplier : 1,
                    values.number("maxreconnectdelay", 30_000));
            long attempts = values.number("maxreconnectattempts", -1);
            long atStartup = values.number("startupmaxreconnectattempts", -1);
            ours.put("connectAttempts", classic.connectAttempts(atStartup < 0 ? attempts : atStartup));
            ours.put("reconnectTimeoutMs", classic.reconnectTimeoutMs(attempts));
        }
        ForeignRetries artemis = new ForeignRetries(
                values.number("retryinterval", 2_000),
                values.factor("retryintervalmultiplier", 1),
                values.number("maxretryinterval", 2_000));
        if (values.has("initialconnectattempts")) {
            ours.put("connectAttempts", artemis.connectAttempts(values.number("initialconnectattempts", 1)));
        }
        if (values.has("reconnectattempts")) {
            ours.put("reconnectTimeoutMs", artemis.reconnectTimeoutMs(values.number("reconnectattempts", 0)));
        }
        return ours;
    }

    private String connectAttempts(long attempts) {
        if (isUnlimited(attempts)) {
            return "-1";
        }
        return Long.toString(Math.max(attempts, OURS.attemptsDuring(durationMs(attempts))));
    }

    private String reconnectTimeoutMs(long attempts) {
        if (isUnlimited(attempts)) {
            return "-1";
        }
        return attempts == 0 ? "0" : Long.toString(Math.max(MIN_RECONNECT_MS, durationMs(attempts)));
    }

    private static boolean isUnlimited(long attempts) {
        return attempts < 0 || attempts >= MAX_ATTEMPTS;
    }

    private long durationMs(long attempts) {
        double totalMs = 0;
        double delayMs = (double) firstDelayMs;
        for (long attempt = 1; attempt < attempts; attempt++) {
            totalMs += delayMs;
            delayMs = after(delayMs);
        }
        return (long) totalMs;
    }

    private int attemptsDuring(long durationMs) {
        int attempts = 1;
        double delayMs = (double) firstDelayMs;
        for (double leftMs = (double) durationMs; leftMs > 0 && attempts < MAX_ATTEMPTS; attempts++) {
            leftMs -= delayMs;
            delayMs = after(delayMs);
        }
        return attempts;
    }

    private double after(double delayMs) {
        return multiplier > 1 ? Math.min(delayMs * multiplier, (double) maxDelayMs) : delayMs;
    }
}
