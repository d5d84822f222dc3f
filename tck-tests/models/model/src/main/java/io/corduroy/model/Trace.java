package io.corduroy.model;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The latest events of a run, for the report of a failure, and the time of the last one. */
final class Trace {
    private static final int LINES = 120;
    private static final int LINE_LENGTH = 160;

    private final Deque<StringBuilder> lines = new ArrayDeque<>();
    private @Nullable Object receiving;
    private volatile long touchedNs = System.nanoTime();
    private final long startedNs = touchedNs;
    private int deliveries;

    synchronized void add(String event) {
        if (lines.size() == LINES) {
            lines.removeFirst();
        }
        lines.add(new StringBuilder("  ").append(event));
        receiving = null;
        touch();
    }

    synchronized void delivered(Object consumer, int id, int count) {
        if (!consumer.equals(receiving) || lines.getLast().length() > LINE_LENGTH) {
            add("  " + consumer + " gets");
            receiving = consumer;
        }
        lines.getLast().append(' ').append(id).append(count == 1 ? "" : "x" + count);
        deliveries++;
        touch();
    }

    void touch() {
        touchedNs = System.nanoTime();
    }

    long durationMs() {
        return TimeUnit.NANOSECONDS.toMillis(touchedNs - startedNs);
    }

    long idleMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - touchedNs);
    }

    synchronized int deliveries() {
        return deliveries;
    }

    @Override
    public synchronized String toString() {
        return String.join("\n", lines);
    }
}
