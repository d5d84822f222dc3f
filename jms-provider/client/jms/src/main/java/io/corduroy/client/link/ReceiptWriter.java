package io.corduroy.client.link;

import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.ReceiptRoute;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.transport.Link;
import java.util.HashMap;
import java.util.Map;

/**
 * Lets sessions write receipts without the engine, on routes that it has granted. A write holds the lock, so none follows a
 * frame that the engine sends after it has revoked the routes. Thread-safe.
 */
final class ReceiptWriter {
    private record Grant(ReceiptRoute route, Link<Frame> link) {}

    private final Map<Long, Grant> grants = new HashMap<>();

    synchronized void grant(Delivery delivery, ReceiptRoute route, Link<Frame> link) {
        grants.put(sourceOf(delivery), new Grant(route, link));
    }

    /** Whether the receipt was transmitted. */
    synchronized boolean write(Delivery delivery) {
        Grant grant = grants.get(sourceOf(delivery));
        return grant != null && grant.link.tryTransmit(grant.route.receiptOf(delivery));
    }

    /** Call before the engine gets the frame. */
    void onFrame(Frame frame) {
        if (!(frame instanceof ServerFrame.Deliver
                || frame instanceof ServerFrame.Done
                || frame instanceof ServerFrame.SendConfirmed)) {
            revokeAll();
        }
    }

    synchronized void revokeAll() {
        grants.clear();
    }

    private static long sourceOf(Delivery delivery) {
        return ((long) delivery.streamPartition() << Integer.SIZE) + delivery.consumerId();
    }
}
