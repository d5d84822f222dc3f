package io.corduroy.client.link;

import io.corduroy.client.engine.ClientEngine;
import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.ReceiptRoute;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.transport.Link;
import io.corduroy.transport.Link.Transmission;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Notifies sessions when their acknowledgments would survive the process: when the link has transmitted them, or, if it
 * cannot tell, when the broker has confirmed them. Guarded by the engine's lock.
 */
final class AcknowledgmentWrites {
    private static final int NO_SESSION = 0;

    /** By partition: the link that carried its latest acknowledgment. */
    private final Map<Integer, Link<Frame>> links = new HashMap<>();

    /** At most one per session. */
    private final ArrayDeque<Waiter> waiters = new ArrayDeque<>();

    private final ClientEngine engine;
    private final Executor withEngine;
    private final SocketSharing sharing;

    /** @param withEngine runs a task later, with the engine's lock */
    AcknowledgmentWrites(ClientEngine engine, Executor withEngine, SocketSharing sharing) {
        this.engine = engine;
        this.withEngine = withEngine;
        this.sharing = sharing;
    }

    /**
     * Call before the engine gets the acknowledgment, after which it no longer knows whether the sequence is an outdated one.
     *
     * @param only the one acknowledged message, if its receipt may stand in for the acknowledgment
     */
    void awaitAcknowledgment(int partition, int sessionId, @Nullable Delivery only, Runnable action) {
        boolean hasRoute = only != null && engine.receiptRouteOf(only).isPresent();
        waiters.add(new Waiter(partition, sessionId, hasRoute ? only : null, action));
    }

    /** For a frame that the broker does not confirm. */
    void awaitWrite(int partition, Runnable action) {
        waiters.add(new Waiter(partition, NO_SESSION, null, action));
    }

    void onSent(int partition, Link<Frame> link) {
        links.put(partition, link);
    }

    /** Checks the waiters after the engine has sent its frames. */
    void onTurnEnd() {
        for (int left = waiters.size(); left > 0; left--) {
            Waiter waiter = waiters.remove();
            Link<Frame> link = links.get(waiter.partition);
            if (engine.hasUnsentRequests(waiter.partition)) {
                waiters.add(new Waiter(waiter.partition, waiter.sessionId, null, waiter.action));
            } else if (link == null) {
                waiter.action.run();
            } else if (waiter.sessionId == NO_SESSION) {
                link.whenWritten(waiter.action);
            } else {
                waiter.awaitTransmission(link);
            }
        }
    }

    private final class Waiter implements ObjLongConsumer<Transmission> {
        final int partition;
        final int sessionId;
        final @Nullable Delivery only;
        final Runnable action;

        Waiter(int partition, int sessionId, @Nullable Delivery only, Runnable action) {
            this.only = only;
            this.partition = partition;
            this.sessionId = sessionId;
            this.action = action;
        }

        void awaitTransmission(Link<Frame> link) {
            // Without a link no mark returns, so only the confirmation shows what the broker has read.
            if (!engine.isLinked(partition) || sharing.isLeaving(link)) {
                engine.whenAcknowledged(sessionId, action);
            } else if (sharing.beginLeaving(link)) {
                // The confirmation shows that the broker has read all earlier acknowledgments too.
                engine.whenAcknowledged(sessionId, () -> {
                    withEngine.execute(() -> sharing.leave(link, engine.isReleasing()));
                    action.run();
                });
            } else {
                ReceiptRoute route =
                        only == null ? null : engine.receiptRouteOf(only).orElse(null);
                if (only == null || route == null) {
                    link.whenTransmitted(this);
                } else {
                    link.whenTransmitted(route.receiptOf(only), this);
                }
            }
        }

        /** Any thread. */
        @Override
        public void accept(Transmission outcome, long sharedWaitNs) {
            if (outcome == Transmission.CLOSED) {
                withEngine.execute(() -> engine.whenAcknowledged(sessionId, action));
                return;
            }
            if (sharedWaitNs > 0) {
                withEngine.execute(() -> sharing.onWaited(sharedWaitNs));
            }
            action.run();
        }
    }
}
