package io.corduroy.broker.limit;

import java.util.HashSet;
import java.util.Set;

/** Rate-limits a warning to once a minute per destination, and to 100 destinations a minute. */
public final class WarningRate {
    private static final int INTERVAL_MS = 60_000;
    private static final int MAX_DESTINATIONS = 100;

    private final Set<Integer> warned = new HashSet<>();
    private long resetAtMs = Long.MIN_VALUE;

    /** Whether to log now; if so, the warning counts as logged. */
    public boolean allows(int destinationId, long nowMs) {
        if (nowMs >= resetAtMs) {
            resetAtMs = nowMs + INTERVAL_MS;
            warned.clear();
        }
        return warned.size() < MAX_DESTINATIONS && warned.add(destinationId);
    }
}
