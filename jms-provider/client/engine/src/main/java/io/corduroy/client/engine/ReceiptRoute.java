package io.corduroy.client.engine;

import io.corduroy.protocol.frame.ClientFrame;

/**
 * Where receipts for one consumer's messages from one queue partition may be sent, past the engine. It holds until the
 * engine's next event other than a delivery or a successful response.
 *
 * @param link the number of the link to the partition's leader
 * @param wireId the consumer's number in frames
 */
public record ReceiptRoute(int link, int wireId) {
    /** The receipt for a message of that consumer and queue partition. */
    public ClientFrame.Receipt receiptOf(Delivery delivery) {
        return new ClientFrame.Receipt(
                delivery.partition(), wireId, delivery.lane(), PartitionedSequence.inLane(delivery.sequence()));
    }
}
