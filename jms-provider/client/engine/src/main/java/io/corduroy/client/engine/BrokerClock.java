package io.corduroy.client.engine;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Estimates the broker's clock, which determines expiry and delivery delays. A sample can arrive late but never early,
 * so the highest recent one counts. Small differences are ignored. Immutable.
 */
public final class BrokerClock {
    /** No sample yet: the local clock is used. */
    public static final BrokerClock LOCAL = new BrokerClock(List.of(), 0, 0, 0);

    private static final int TOLERANCE_MS = 1_000;
    private static final int SAMPLES = 6;

    /** Broker time minus monotonic time, oldest first. */
    private final List<Long> samples;

    private final long monotonicOffsetMs;
    private final long wallOffsetMs;
    private final long uncertaintyMs;

    private BrokerClock(List<Long> samples, long monotonicOffsetMs, long wallOffsetMs, long uncertaintyMs) {
        this.samples = samples;
        this.monotonicOffsetMs = monotonicOffsetMs;
        this.wallOffsetMs = wallOffsetMs;
        this.uncertaintyMs = uncertaintyMs;
    }

    /**
     * Adds a reading of the broker's clock.
     *
     * @param delayMs how old the reading can be, if that is known; otherwise 0
     */
    public BrokerClock withSample(long brokerMs, long delayMs, long wallMs, long monotonicMs) {
        List<Long> recent = new ArrayList<>(samples.subList(samples.size() == SAMPLES ? 1 : 0, samples.size()));
        recent.add(brokerMs - monotonicMs);
        long offsetMs = Collections.max(recent);
        return new BrokerClock(recent, offsetMs, monotonicMs + offsetMs - wallMs, delayMs);
    }

    /** The time to use for timestamps and expiry. */
    public long nowMs(long wallMs, long monotonicMs) {
        if (samples.isEmpty()) {
            return wallMs;
        }
        // The wall clock can be set back and the monotonic one stops during a suspend; the later time expires nothing
        // early.
        long skewMs = Math.max(wallOffsetMs, monotonicMs + monotonicOffsetMs - wallMs);
        return skewMs > TOLERANCE_MS || skewMs < -TOLERANCE_MS - uncertaintyMs ? wallMs + skewMs : wallMs;
    }
}
