package io.corduroy.client.link;

import io.corduroy.transport.Link;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntPredicate;

/** Tells sessions when their acknowledgments have left the process. Guarded by the engine's lock. */
final class AcknowledgmentWrites {
    private record Waiter(int partition, Runnable action) {}

    /** By partition: the link that carried its latest acknowledgment. */
    private final Map<Integer, Link<?>> links = new HashMap<>();

    /** At most one per session. */
    private final ArrayDeque<Waiter> waiters = new ArrayDeque<>();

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
                link.whenWritten(waiter.action);
            }
        }
    }
}
