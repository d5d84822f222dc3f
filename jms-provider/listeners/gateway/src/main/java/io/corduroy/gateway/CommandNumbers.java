package io.corduroy.gateway;

import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.value.ErrorCode;
import java.util.Map;
import java.util.TreeMap;

/**
 * Which of a client's consecutively numbered commands have arrived on a socket. Its threads may write them out of order.
 *
 * <p>After a reconnect, a client replays its open transactions with their numbers, but without their acknowledgments. A number
 * that is missing between the start of a transaction and its end may therefore be an acknowledgment.
 */
public final class CommandNumbers {
    private static final int MAX_RUNS = 1_000;

    /** From the first number of a run to its last, without the latest run. */
    private final TreeMap<Long, Long> earlier = new TreeMap<>();

    private long first;
    private long latest;

    public long latest() {
        return latest;
    }

    public void add(long number) {
        if (number != latest + 1) {
            storeRun();
            first = number;
        }
        latest = number;
    }

    /** Makes the commit of a transaction fail unless all commands from its start through its end have arrived. */
    public void requireAll(long from, long through, GatewayTransaction work) {
        if (from > 0 && !containsAll(from, through)) {
            work.fail(Failure.refused(
                    ErrorCode.TRANSACTION_ROLLED_BACK, "its acknowledgments may have been lost in the failover"));
        }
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
