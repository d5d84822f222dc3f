package io.corduroy.broker.limit;

import io.corduroy.broker.state.HeapFootprint.Usage;
import java.util.function.Supplier;

/**
 * The heap allowed for one kind of state. Use is measured from the state itself, so no counter can drift, and a new
 * leader knows it at once. A measurement walks the state; it is repeated only when the work admitted since the last
 * one could have filled the pool, or when time has passed.
 */
final class MeasuredMemory {
    /** The last eighth is for small users, so that one large user does not lock the others out. */
    private static final int RESERVE_PART = 8;
    /** Near the limit, this part of it is admitted between two measurements. */
    private static final int STEP_PART = 64;
    /** While the pool rejects requests, measuring visits this many objects per millisecond: a few percent CPU. */
    private static final int OBJECTS_PER_MS = 100;
    /** Otherwise it is measured this many times less often, to notice growth that no request announced. */
    private static final int IDLE_FACTOR = 1_000;

    /** What the pool admits. */
    enum Admits {
        ALL,
        SMALL_USERS,
        NONE
    }

    private final Supplier<Usage> measurement;
    private long limitBytes;
    private Admits admits = Admits.ALL;
    private long usedBytes;
    private long untilMeasurementBytes;
    private long measuredMs;
    private long intervalMs;

    // Admitted, but not in the state yet.
    private long thisTurnBytes;
    private long unappliedBytes;

    MeasuredMemory(long limitBytes, Supplier<Usage> measurement) {
        this.limitBytes = limitBytes;
        this.measurement = measurement;
    }

    /** Existing state above the new limit stays; requests are rejected until usage falls. */
    void setLimitBytes(long value) {
        limitBytes = value;
        untilMeasurementBytes = 0;
    }

    Admits admits(long nowMs) {
        if (untilMeasurementBytes <= 0 || Math.abs(nowMs - measuredMs) >= intervalMs) {
            measure(nowMs);
        }
        return admits;
    }

    private void measure(long nowMs) {
        Usage usage = measurement.get();
        long unreserved = limitBytes - limitBytes / RESERVE_PART;
        usedBytes = usage.bytes() + unappliedBytes;
        admits = usedBytes < unreserved ? Admits.ALL : usedBytes < limitBytes ? Admits.SMALL_USERS : Admits.NONE;
        untilMeasurementBytes = Math.max(unreserved - usedBytes, limitBytes / STEP_PART);
        measuredMs = nowMs;
        long costMs = usage.objects() / OBJECTS_PER_MS;
        intervalMs = admits == Admits.ALL ? IDLE_FACTOR * (1 + costMs) : costMs;
    }

    /** Charges an admitted request with the bytes that it takes once applied. */
    void charge(long bytes) {
        thisTurnBytes += bytes;
        unappliedBytes += bytes;
        expect(bytes);
    }

    /** Brings the next measurement forward for an admitted request that may take this much. */
    void expect(long bytes) {
        untilMeasurementBytes -= bytes;
    }

    /** Returns what was charged since the last call, for {@link #onApplied}. */
    long endTurn() {
        long bytes = thisTurnBytes;
        thisTurnBytes = 0;
        return bytes;
    }

    void onApplied(long bytes) {
        unappliedBytes -= bytes;
    }

    long limitBytes() {
        return limitBytes;
    }

    long usedBytes() {
        return usedBytes;
    }
}
