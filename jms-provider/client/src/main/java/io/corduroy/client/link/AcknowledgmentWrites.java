package io.corduroy.client.link;

import io.corduroy.client.engine.ClientEngine;
import io.corduroy.transport.Link;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tells sessions when their acknowledgments would survive the process. Usually that is when the socket has taken them. Behind
 * bulk data on a shared socket, or after a failed write, it is when the broker has confirmed them. Guarded by the engine's lock.
 */
final class AcknowledgmentWrites {
    /** So many waits on a crowded link, each soon after the last, are more than a passing burst. */
    private static final int MAX_CROWDED_WAITS = 8;

    private static final long CROWDED_GAP_NS = TimeUnit.SECONDS.toNanos(2);
    private static final int NO_SESSION = 0;

    private record Waiter(int partition, int sessionId, Runnable action) {}

    /** By partition: the link that carried its latest acknowledgment. */
    private final Map<Integer, Link<?>> links = new HashMap<>();

    /** At most one per session. */
    private final ArrayDeque<Waiter> waiters = new ArrayDeque<>();

    private final ClientEngine engine;
    private final Executor withEngine;
    private final Consumer<Link<?>> leave;
    private int crowdedWaits;
    private long lastCrowdedNs;

    /** The link that is about to be closed, and would drop what it has not written. */
    private @Nullable Link<?> leaving;

    /**
     * Creates it for one connection.
     *
     * @param withEngine runs a task later, with the engine's lock
     * @param leave closes a link on which acknowledgments keep waiting behind other connections' data
     */
    AcknowledgmentWrites(ClientEngine engine, Executor withEngine, Consumer<Link<?>> leave) {
        this.engine = engine;
        this.withEngine = withEngine;
        this.leave = leave;
    }

    void awaitAcknowledgment(int partition, int sessionId, Runnable action) {
        waiters.add(new Waiter(partition, sessionId, action));
    }

    /** For a frame that the broker does not confirm. */
    void awaitWrite(int partition, Runnable action) {
        waiters.add(new Waiter(partition, NO_SESSION, action));
    }

    void onSent(int partition, Link<?> link) {
        links.put(partition, link);
    }

    /** The engine has sent what it could. */
    void onTurnEnd() {
        for (int left = waiters.size(); left > 0; left--) {
            Waiter waiter = waiters.remove();
            Link<?> link = links.get(waiter.partition);
            if (engine.hasUnsentRequests(waiter.partition)) {
                waiters.add(waiter);
            } else if (link == null) {
                waiter.action.run();
            } else if (waiter.sessionId == NO_SESSION) {
                link.whenWritten(waiter.action);
            } else if (link == leaving || link.isCrowded()) {
                awaitConfirmation(waiter, link);
            } else {
                link.whenWritten(() -> onWritten(waiter, link));
            }
        }
    }

    /** Any thread. */
    private void onWritten(Waiter waiter, Link<?> link) {
        if (link.isOpen()) {
            waiter.action.run();
        } else {
            withEngine.execute(() -> engine.whenAcknowledged(waiter.sessionId, waiter.action));
        }
    }

    /** The confirmation shows that the broker has read all earlier acknowledgments too, so the link can be left then. */
    private void awaitConfirmation(Waiter waiter, Link<?> link) {
        crowdedWaits = link.loop().nowNs() - lastCrowdedNs < CROWDED_GAP_NS ? crowdedWaits + 1 : 1;
        boolean leaves = crowdedWaits >= MAX_CROWDED_WAITS && (leaving == null || !leaving.isOpen());
        if (leaves) {
            leaving = link;
        }
        engine.whenAcknowledged(waiter.sessionId, () -> {
            lastCrowdedNs = link.loop().nowNs();
            if (leaves) {
                leave.accept(link);
            }
            waiter.action.run();
        });
    }
}
