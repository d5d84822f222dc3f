package io.corduroy.client.engine;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.frame.ServerFrame;
import java.nio.ByteBuffer;

/** Creates deliveries and sends with the usual values of the fields that few tests care about. */
public final class TestMessages {

    private TestMessages() {}

    /** A delivery that does not come from a stream. */
    public static Delivery delivery(
            int partition,
            int consumerId,
            int lane,
            long sequence,
            int deliveryCount,
            long logId,
            long producer,
            long producerSequence,
            long timestampMs,
            long expirationMs,
            long deliveryTimeMs,
            long bodyBytes,
            int chunks,
            Origin origin,
            ByteBuffer message) {
        return new Delivery(
                partition,
                consumerId,
                lane,
                sequence,
                deliveryCount,
                logId,
                producer,
                producerSequence,
                timestampMs,
                expirationMs,
                deliveryTimeMs,
                bodyBytes,
                chunks,
                origin,
                message,
                ServerFrame.Deliver.SAME_LANE,
                false,
                false,
                false);
    }

    /** A request to send a message that is neither forwarded nor a copy. */
    public static SendRequest sendRequest(
            int sessionId,
            DestinationName destination,
            int partition,
            long sequence,
            boolean transacted,
            boolean persistent,
            int priority,
            long timestampMs,
            long timeToLiveMs,
            long deliveryDelayMs,
            String groupId,
            int chunks,
            ByteBuffer message) {
        return new SendRequest(
                sessionId,
                destination,
                partition,
                sequence,
                transacted,
                persistent,
                priority,
                timestampMs,
                timeToLiveMs,
                deliveryDelayMs,
                groupId,
                chunks,
                Origin.HERE,
                message);
    }
}
