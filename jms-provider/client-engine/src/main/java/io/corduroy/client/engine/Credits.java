package io.corduroy.client.engine;

import io.corduroy.protocol.ProtocolVersion;
import io.corduroy.protocol.frame.ClientFrame;
import java.util.List;

/** Grants consumers the deliveries that they have room for, and reports their progress. */
final class Credits {

    private final Wire wire;
    private final Registry registry;
    private final BrokerWaits waits;
    private boolean stopped;

    Credits(Wire wire, Registry registry, BrokerWaits waits) {
        this.waits = waits;
        this.wire = wire;
        this.registry = registry;
    }

    /**
     * Grants what is due to a consumer.
     *
     * @param atOnce whether even one delivery is worth a frame
     */
    void grant(ConsumerState consumer, boolean atOnce) {
        if (consumer.state == ConsumerState.State.OPEN && wire.isLive(consumer.partition())) {
            sendCredit(consumer, consumer.creditDue(registry.isFlowing(), atOnce));
        }
    }

    /** The same for all shares of a consumer: they draw on one window. */
    void grantAll(int consumerId, boolean atOnce) {
        registry.forEachShare(consumerId, share -> grant(share, atOnce));
    }

    /** Grants more than is due, to make room for what comes again. */
    void grantExtra(ConsumerState consumer, long count) {
        if (consumer.takesDeliveries() && registry.isFlowing() && consumer.spec.prefetch() > 0) {
            consumer.onExtraCredit(count);
            sendCredit(consumer, count);
        }
    }

    /** Reports the message that the application gets; returns false if the broker is unreachable or too old. */
    boolean reportProcessing(Delivery delivery) {
        int partition = delivery.partition();
        if (!wire.isLive(partition) || wire.uplink.version(partition) < ProtocolVersion.V2) {
            return false;
        }
        int wireId = registry.share(delivery.consumerId(), ShareSequence.shareOf(delivery.sequence()))
                .map(ConsumerState::wireId)
                .orElse(0);
        wire.uplink.send(
                new ClientFrame.Processing(partition, wireId, ShareSequence.inLanes(List.of(delivery.range()))));
        return true;
    }

    void setStopped(boolean value) {
        stopped = value;
    }

    /** Credit ahead of the answer to a recall, even none, tells the broker to keep the messages in order for this consumer. */
    void reportIfBlocked(ConsumerState consumer) {
        boolean blocked = waits.delays(consumer.spec.sessionId())
                || wire.attachments().stream().anyMatch(Attachment::hasWaiting);
        // An application in a long job will continue, and a competitor must not see its messages late (4.1.2).
        boolean busy = !stopped && consumer.hasReturnedPrefetch();
        if ((blocked || busy) && wire.isLive(consumer.partition())) {
            wire.uplink.send(new ClientFrame.Credit(consumer.partition(), consumer.wireId(), 0));
        }
    }

    private void sendCredit(ConsumerState consumer, long count) {
        if (count > 0 && consumer.state == ConsumerState.State.OPEN && wire.isLive(consumer.partition())) {
            wire.uplink.send(new ClientFrame.Credit(consumer.partition(), consumer.wireId(), (int) count));
        }
    }
}
