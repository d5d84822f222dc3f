package io.corduroy.gateway;

import java.util.Map;
import java.util.TreeMap;

/** Which of a client's consecutively numbered commands have arrived on a socket. Its threads may write them out of order. */
final class CommandNumbers {
    private static final int MAX_RUNS = 1_000;

    /** From the first number of a run to its last, without the latest run. */
    private final TreeMap<Long, Long> earlier = new TreeMap<>();

    private long first;
    private long latest;

    long latest() {
        return latest;
    }

    void add(long number) {
        if (number != latest + 1) {
            storeRun();
            first = number;
        }
        latest = number;
    }

    /** False may also mean that the range is too old to tell. */
    boolean containsAll(long from, long through) {
        storeRun();
        Map.Entry<Long, Long> run = earlier.floorEntry(from);
        return run != null && run.getValue() >= through;
    }

    private void storeRun() {
        Map.Entry<Long, Long> before = earlier.floorEntry(first);
        long from = before != null && before.getValue() >= first - 1 ? before.getKey() : first;
        Map<Long, Long> joined = earlier.subMap(from, true, latest + 1, true);
        long through = joined.values().stream().reduce(latest, Math::max);
        joined.clear();
        earlier.put(from, through);
        if (earlier.size() > MAX_RUNS) {
            earlier.pollFirstEntry();
        }
    }
}
