package io.corduroy.simulation.world;

/** A scheduled event. */
public final class ScheduledEvent implements Comparable<ScheduledEvent> {

    final long timeUs;
    final long order;
    final Runnable action;
    boolean cancelled;

    ScheduledEvent(long timeUs, long order, Runnable action) {
        this.timeUs = timeUs;
        this.order = order;
        this.action = action;
    }

    /** Cancels the event; has no effect if it has already run. */
    public void cancel() {
        cancelled = true;
    }

    @Override
    public int compareTo(ScheduledEvent other) {
        int byTime = Long.compare(timeUs, other.timeUs);
        return byTime != 0 ? byTime : Long.compare(order, other.order);
    }

    @Override
    public boolean equals(Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(order);
    }
}
