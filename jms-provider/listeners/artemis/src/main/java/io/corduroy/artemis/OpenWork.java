package io.corduroy.artemis;

import io.corduroy.protocol.value.BranchId;
import io.corduroy.server.partition.LoopTasks;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Knows which of a socket's XA branches are suspended, and enforces their timeouts. */
final class OpenWork {
    private static final int TICK_MS = 1_000;

    private final CoreClient client;
    private final Set<BranchId> suspended = new HashSet<>(0);
    private final Map<BranchId, Long> deadlineTicks = new HashMap<>(0);
    private long ticks;
    private boolean ticking;

    OpenWork(CoreClient client) {
        this.client = client;
    }

    /** A timeout of 0 means none. The first tick may come at once, so it does not count. */
    void onStarted(BranchId id, int timeoutSeconds) {
        if (timeoutSeconds > 0) {
            deadlineTicks.put(id, ticks + 1 + timeoutSeconds);
            scheduleTick();
        }
    }

    void setSuspended(BranchId id, boolean value) {
        if (value) {
            suspended.add(id);
        } else {
            suspended.remove(id);
        }
    }

    boolean isSuspended(BranchId id) {
        return suspended.contains(id);
    }

    /** The branch takes no more work: it is being prepared or decided. */
    void onEnded(BranchId id) {
        suspended.remove(id);
        deadlineTicks.remove(id);
    }

    private void scheduleTick() {
        if (!ticking && !deadlineTicks.isEmpty()) {
            ticking = true;
            LoopTasks.schedule(client.socket.link.loop(), TICK_MS, this::onTick);
        }
    }

    private void onTick() {
        if (!client.socket.link.isOpen()) {
            return;
        }
        ticks++;
        ticking = false;
        List<BranchId> late = deadlineTicks.entrySet().stream()
                .filter(each -> each.getValue() <= ticks)
                .map(Map.Entry::getKey)
                .toList();
        for (BranchId id : late) {
            onEnded(id);
            if (client.branches().find(id).isPresent()) {
                client.socket.warn("an XA branch has timed out, and is rolled back", id.toString());
                client.branches().rollback(id, outcome -> {});
            }
        }
        scheduleTick();
    }
}
