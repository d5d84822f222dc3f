package io.corduroy.client.link;

import io.corduroy.transport.Link;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/** Tells sessions when their acknowledgments have left the process. Guarded by the engine's lock. */
final class AcknowledgmentWrites {
    /** So many waits on a crowded link, each soon after the last, are more than a passing burst. */
    private static final int MAX_CROWDED_WAITS = 8;

    private static final long CROWDED_GAP_NS = TimeUnit.SECONDS.toNanos(2);

    private record Waiter(int partition, Runnable action) {}

    /** By partition: the link that carried its latest acknowledgment. */
    private final Map<Integer, Link<?>> links = new HashMap<>();

    /** At most one per session. */
    private final ArrayDeque<Waiter> waiters = new ArrayDeque<>();

    private final Consumer<Link<?>> onCrowded;
    private int crowdedWaits;
    private long lastCrowdedNs;

    /** @param onCrowded is told of a link on which acknowledgments keep waiting behind other connections' data */
    AcknowledgmentWrites(Consumer<Link<?>> onCrowded) {
        this.onCrowded = onCrowded;
    }

    void await(int partition, Runnable action) {
        waiters.add(new Waiter(partition, action));
    }

    void onSent(int partition, Link<?> link) {
        links.put(partition, link);
    }

    /**
     * The engine has sent what it could.
     *
     * @param reconnecting whether it still holds requests for a partition
     */
    void onTurnEnd(IntPredicate reconnecting) {
        for (int left = waiters.size(); left > 0; left--) {
            Waiter waiter = waiters.remove();
            Link<?> link = links.get(waiter.partition);
            if (reconnecting.test(waiter.partition)) {
                waiters.add(waiter);
            } else if (link == null) {
                waiter.action.run();
            } else {
                if (link.isCrowded()) {
                    onCrowdedWait(link);
                }
                link.whenWritten(waiter.action);
            }
        }
    }

    private void onCrowdedWait(Link<?> link) {
        long nowNs = link.loop().nowNs();
        crowdedWaits = nowNs - lastCrowdedNs < CROWDED_GAP_NS ? crowdedWaits + 1 : 1;
        lastCrowdedNs = nowNs;
        if (crowdedWaits >= MAX_CROWDED_WAITS) {
            crowdedWaits = 0;
            onCrowded.accept(link);
        }
    }
}
