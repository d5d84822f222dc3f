package io.corduroy.broker;

import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer.Mode;
import io.corduroy.protocol.value.LaneRange;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Creates frames with the usual values of the fields that few tests care about. */
public final class TestFrames {

    private TestFrames() {}

    /** A send that is neither forwarded nor fire-and-forget. */
    public static ClientFrame.Send send(
            int partition,
            long producer,
            long sequence,
            int destinationId,
            long transaction,
            boolean persistent,
            boolean repeated,
            int priority,
            long timestampMs,
            long timeToLiveMs,
            long deliveryDelayMs,
            String groupId,
            int chunks,
            ByteBuffer message) {
        return new ClientFrame.Send(
                partition,
                producer,
                sequence,
                destinationId,
                transaction,
                persistent,
                repeated,
                priority,
                timestampMs,
                timeToLiveMs,
                deliveryDelayMs,
                groupId,
                chunks,
                Origin.HERE,
                message,
                false);
    }

    /** Opens a consumer without options. */
    public static ClientFrame.OpenConsumer openConsumer(
            int partition,
            long requestId,
            int consumerId,
            int sessionId,
            int destinationId,
            SubscriptionSpec subscription,
            String selector,
            int credit,
            Mode mode,
            List<LaneRange> held) {
        return new ClientFrame.OpenConsumer(
                partition,
                requestId,
                consumerId,
                sessionId,
                destinationId,
                subscription,
                selector,
                credit,
                mode,
                held,
                Map.of());
    }

    /** An acknowledgment that a caller waits for. */
    public static ClientFrame.Acknowledge acknowledge(
            int partition, long requestId, int sessionId, int consumerId, long transaction, List<LaneRange> ranges) {
        return new ClientFrame.Acknowledge(partition, requestId, sessionId, consumerId, transaction, ranges, false);
    }

    /** Reads single messages, and no Kafka batches. */
    public static ClientFrame.Read read(
            int partition,
            long requestId,
            int destinationId,
            int readerId,
            long offset,
            int maxBytes,
            int waitMs,
            String selector,
            boolean inPlace,
            boolean uncommitted) {
        return new ClientFrame.Read(
                partition,
                requestId,
                destinationId,
                readerId,
                offset,
                maxBytes,
                waitMs,
                selector,
                inPlace,
                uncommitted,
                false,
                Optional.empty());
    }
}
