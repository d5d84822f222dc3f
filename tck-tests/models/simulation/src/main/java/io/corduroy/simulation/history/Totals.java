package io.corduroy.simulation.history;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** Event counters, by which a run shows what it has exercised. */
public final class Totals {

    private final Map<String, Long> counts = new HashMap<>();

    public void count(String what) {
        add(what, 1);
    }

    public void add(String what, long howOften) {
        counts.merge(what, howOften, Long::sum);
    }

    public void addAll(Totals others) {
        others.counts.forEach(this::add);
    }

    public long of(String what) {
        return counts.getOrDefault(what, 0L);
    }

    @Override
    public String toString() {
        return new TreeMap<>(counts).toString();
    }
}
