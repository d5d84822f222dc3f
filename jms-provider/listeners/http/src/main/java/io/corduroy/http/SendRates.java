package io.corduroy.http;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Applies the users' {@code max-rate} to their HTTP sends on this node, in windows of one second. */
final class SendRates {
    private final Map<String, Long> counts = new HashMap<>();
    private long second;

    /** Counts a send, or throws. A rate of 0 is unlimited. */
    synchronized void admit(String user, long maxRate, long nowNs) {
        if (second != TimeUnit.NANOSECONDS.toSeconds(nowNs)) {
            second = TimeUnit.NANOSECONDS.toSeconds(nowNs);
            counts.clear();
        }
        if (maxRate > 0 && counts.merge(user, 1L, Long::sum) > maxRate) {
            throw new ApiException(
                    429, "RATE_LIMITED", "the limit is " + maxRate + " messages per second; try again later");
        }
    }
}
