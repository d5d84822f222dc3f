package io.corduroy.server.link;

import io.corduroy.transport.loop.Loop;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Joins the bursts of one loop's gateway connections, which all end with its turn, into one task for each partition loop. Woken
 * for the first burst, a partition would begin an fsync without the others. Owned by that loop.
 */
final class SharedHandoff {
    private final Loop loop;
    private final Map<Loop, List<Runnable>> bursts = new LinkedHashMap<>();
    private long totalBytes;

    SharedHandoff(Loop loop) {
        this.loop = loop;
    }

    /** Runs a burst on a partition's loop, after this turn or once there is as much as one burst may have. */
    void add(Loop target, Runnable burst, int bytes) {
        if (bursts.isEmpty()) {
            loop.atEndOfTurn(this::flush);
        }
        bursts.computeIfAbsent(target, first -> new ArrayList<>()).add(burst);
        totalBytes += bytes;
        if (totalBytes >= CommandHandoff.BURST_BYTES) {
            flush();
        }
    }

    /** Submits the bursts, which a later task for a partition must not overtake. */
    void flush() {
        try {
            bursts.forEach((target, tasks) -> target.execute(() -> tasks.forEach(Runnable::run)));
        } finally {
            bursts.clear();
            totalBytes = 0;
        }
    }
}
