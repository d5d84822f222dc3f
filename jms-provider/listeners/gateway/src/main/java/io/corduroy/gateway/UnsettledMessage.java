package io.corduroy.gateway;

import io.corduroy.client.engine.Delivery;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LaneRangeSet;
import io.corduroy.transport.loop.Cancellable;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A message that a client holds. */
public final class UnsettledMessage {
    enum State {
        HELD,
        /** Accepted in a transaction that has not ended. */
        ENLISTED,
        /** The broker took it back with a prepared branch. If it comes to the same receiver again, it is held again. */
        LOST,
        SETTLED
    }

    /** How far it has come on its way to the client. */
    enum Progress {
        UNWRITTEN,
        QUEUED,
        /** Queued, and consumed once it is written. */
        QUEUED_TO_CONSUME,
        /** The client may have it. */
        WRITTEN
    }

    private static final ByteBuffer NO_BYTES = ByteBuffer.allocate(0);

    final Receiver receiver;

    /** Without its bytes. */
    final Delivery delivery;

    State state = State.HELD;
    Progress progress = Progress.UNWRITTEN;

    /** Whether the broker has counted this delivery, with the rollback of a prepared branch. */
    boolean counted;

    /** Whether a transaction has accepted it. */
    boolean seen;

    @Nullable
    Cancellable expiry;

    Runnable onSettled = () -> {};

    UnsettledMessage(Receiver receiver, Delivery whole) {
        this.receiver = receiver;
        this.delivery = new Delivery(
                whole.partition(),
                whole.consumerId(),
                whole.lane(),
                whole.sequence(),
                whole.deliveryCount(),
                whole.logId(),
                whole.producer(),
                whole.producerSequence(),
                whole.timestampMs(),
                whole.expirationMs(),
                whole.deliveryTimeMs(),
                0,
                0,
                Origin.HERE,
                NO_BYTES,
                whole.sentLane(),
                whole.fromStream(),
                whole.readByOffset(),
                false);
    }

    /**
     * Call right after sending the message's last frame.
     *
     * @param consumes whether the client does not acknowledge it, so that it is consumed when the socket has taken it
     */
    public void onSent(boolean consumes) {
        receiver.settlement.onSent(this, consumes);
    }

    /** Runs an action when the message is settled, also by a commit. */
    public void whenSettled(Runnable action) {
        onSettled = action;
    }

    static List<LaneRange> rangesOf(Collection<UnsettledMessage> messages) {
        LaneRangeSet ranges = new LaneRangeSet();
        messages.forEach(each -> ranges.add(each.delivery.range()));
        return ranges.toList();
    }
}
