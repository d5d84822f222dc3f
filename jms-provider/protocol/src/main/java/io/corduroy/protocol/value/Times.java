package io.corduroy.protocol.value;

/** Time arithmetic that saturates, so that a very long duration never wraps around into the past. */
public final class Times {
    private Times() {}

    /** The sum, limited to the range of {@code long}. */
    public static long plus(long time, long duration) {
        long sum = time + duration;
        if (((time ^ sum) & (duration ^ sum)) >= 0) {
            return sum;
        }
        return duration > 0 ? Long.MAX_VALUE : Long.MIN_VALUE;
    }

    /** The duration from one time to a later one; 0 if it is not later. */
    public static long until(long from, long to) {
        if (to <= from) {
            return 0;
        }
        return to - from < 0 ? Long.MAX_VALUE : to - from;
    }

    /** JMSExpiration of a message: 0, meaning never, for a time to live of 0. */
    public static long expirationMs(long timestampMs, long timeToLiveMs) {
        return timeToLiveMs == 0 ? 0 : plus(timestampMs, timeToLiveMs);
    }
}
