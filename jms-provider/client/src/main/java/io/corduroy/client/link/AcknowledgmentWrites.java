package io.corduroy.client.link;

import io.corduroy.client.engine.ClientEngine;
import io.corduroy.protocol.ProtocolVersion;
import io.corduroy.transport.Link;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Notifies sessions when their acknowledgments would survive the process: when the link has transmitted them, or, if it
 * is closed first, when the broker has confirmed them. Guarded by the engine's lock.
 */
final class AcknowledgmentWrites {
    /** A connection leaves its shared socket when its sessions have waited this long behind other data in one period. */
    private static final long MAX_CROWDED_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private static final long PERIOD_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int NO_SESSION = 0;

    private record Waiter(int partition, int sessionId, Runnable action) {}

    /** By partition: the link that carried its latest acknowledgment. */
    private final Map<Integer, Link<?>> links = new HashMap<>();

    /** At most one per session. */
    private final ArrayDeque<Waiter> waiters = new ArrayDeque<>();

    private final ClientEngine engine;
    private final Executor withEngine;
    private final Consumer<Link<?>> leave;
    private long crowdedNs;
    private long periodStartNs;

    /** The link that is about to be closed, and would drop what it has not written. */
    private @Nullable Link<?> leaving;

    /**
     * Creates the instance for one connection.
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

    /** Checks the waiters after the engine has sent its frames. */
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
            } else {
                awaitTransmission(waiter, link);
            }
        }
    }

    private void awaitTransmission(Waiter waiter, Link<?> link) {
        if (link == leaving || isCrowdedAtVersion1(waiter.partition)) {
            engine.whenAcknowledged(waiter.sessionId, waiter.action);
        } else if (!link.isCrowded()) {
            link.whenTransmitted(() -> onTransmitted(waiter, link));
        } else if (link.hasNeighbors()
                && hasWaitedTooLong(link.loop().nowNs())
                && (leaving == null || !leaving.isOpen())) {
            crowdedNs = 0;
            leaving = link;
            // The confirmation shows that the broker has read all earlier acknowledgments too.
            engine.whenAcknowledged(waiter.sessionId, () -> {
                leave.accept(link);
                waiter.action.run();
            });
        } else {
            long startNs = link.loop().nowNs();
            link.whenTransmitted(() -> withEngine.execute(() -> {
                onCrowdedWait(startNs, link.loop().nowNs());
                onTransmitted(waiter, link);
            }));
        }
    }

    /** Such a broker does not report what it has read, except by confirming it. */
    private boolean isCrowdedAtVersion1(int partition) {
        return engine.version(partition) < ProtocolVersion.V2 && engine.hasMoreUnconfirmedThan(Link.CROWDED_BYTES);
    }

    private boolean hasWaitedTooLong(long nowNs) {
        return crowdedNs >= MAX_CROWDED_NS && nowNs - periodStartNs < 2 * PERIOD_NS;
    }

    private void onCrowdedWait(long startNs, long endNs) {
        if (crowdedNs == 0 || endNs - periodStartNs > PERIOD_NS) {
            periodStartNs = endNs;
            crowdedNs = 0;
        }
        crowdedNs += endNs - startNs;
    }

    /** Any thread. */
    private void onTransmitted(Waiter waiter, Link<?> link) {
        if (link.isOpen()) {
            waiter.action.run();
        } else {
            withEngine.execute(() -> engine.whenAcknowledged(waiter.sessionId, waiter.action));
        }
    }
}
