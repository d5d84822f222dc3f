package io.corduroy.client.engine;

import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.MalformedMessageException;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.MessageAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * A message handed to a consumer.
 *
 * @param partition its log partition
 * @param consumerId the receiving consumer
 * @param lane lane of the destination
 * @param sequence identity in the lane, different for each partition that the consumer consumes from
 * @param deliveryCount 1 for the first time
 * @param logId part of the JMSMessageID
 * @param producer part of the JMSMessageID
 * @param producerSequence part of the JMSMessageID
 * @param timestampMs JMSTimestamp
 * @param expirationMs JMSExpiration, 0: never
 * @param deliveryTimeMs JMSDeliveryTime
 * @param bodyBytes length of the body of a large message; otherwise 0
 * @param chunks number of chunks of a large message; otherwise 0
 * @param origin its original destination, if it was moved
 * @param message its bytes; they stay valid and do not change
 * @param sentLane see {@link ServerFrame.Deliver#sentLane}
 * @param fromStream whether it has a stream partition and an offset
 * @param readByOffset whether it was read without a subscription, so that it neither expires nor needs an
 *     acknowledgment
 * @param presumed see {@link ServerFrame.Deliver#presumed}
 */
public record Delivery(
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
        ByteBuffer message,
        int sentLane,
        boolean fromStream,
        boolean readByOffset,
        boolean presumed) {
    /** The partition of the stream, from 0. */
    public int streamPartition() {
        return PartitionedSequence.queuePartitionOf(sequence);
    }

    /** The offset in the stream partition. */
    public long offset() {
        return PartitionedSequence.inLane(sequence);
    }

    /**
     * Names it in administrative requests.
     *
     * @param messageId its JMSMessageID
     * @param delayed whether a browser of delayed messages got it
     */
    public MessageAddress address(String messageId, boolean delayed) {
        return new MessageAddress(
                streamPartition(), lane, offset(), MessageAddress.checkOf(partition, messageId), delayed);
    }

    /** JMSPriority. */
    public int sentPriority() {
        return sentLane != ServerFrame.Deliver.SAME_LANE ? sentLane % 10 : priority();
    }

    /** JMSDeliveryMode. */
    public boolean sentPersistent() {
        return sentLane != ServerFrame.Deliver.SAME_LANE ? sentLane < LaneRange.FIRST_TRANSIENT : persistent();
    }

    /** Approximate memory use while buffered. */
    public int sizeBytes() {
        return message.remaining() + 128;
    }

    /**
     * Inserts it into a consumer's buffer: ahead of those with a lower priority and, if it is a redelivery, ahead of
     * later ones of its lane (Jakarta Messaging 3.1, 6.2.9).
     */
    public void addTo(Deque<Delivery> waiting) {
        Delivery last = waiting.peekLast();
        if (last == null || (deliveryCount <= 1 && last.priority() >= priority())) {
            waiting.add(this);
            return;
        }
        Deque<Delivery> after = new ArrayDeque<>();
        int stay = deliveryCount > 1 ? waiting.size() - countBehind(waiting) : 0;
        while (waiting.size() > stay && (deliveryCount > 1 || waiting.getLast().priority() < priority())) {
            after.push(waiting.removeLast());
        }
        waiting.add(this);
        waiting.addAll(after);
    }

    private int countBehind(Deque<Delivery> waiting) {
        int left = waiting.size();
        int behind = 0;
        for (Delivery each : waiting) {
            boolean sameLane = each.lane == lane;
            boolean later = sameLane ? sequence < each.sequence : priority() > each.priority();
            if (each.partition != partition || each.streamPartition() != streamPartition()) {
                later = priority()
                        > each.priority(); // sequences of different partitions or queue partitions are unrelated
            } else if (sameLane && !later) {
                behind = 0;
            }
            if (later && behind == 0) {
                behind = left;
            }
            left--;
        }
        return behind;
    }

    /** The range that contains only this message. */
    public LaneRange range() {
        return new LaneRange(lane, sequence, sequence);
    }

    /** The priority that orders it: JMSPriority, except in a stream. */
    public int priority() {
        return lane % 10;
    }

    /** JMSXGroupID. */
    public Optional<String> groupId() {
        try {
            return EncodedMessage.of(message).groupId();
        } catch (MalformedMessageException e) {
            return Optional.empty(); // reported when the session decodes it
        }
    }

    /** JMSDeliveryMode, except that all messages of a stream count as persistent. */
    public boolean persistent() {
        return lane < LaneRange.FIRST_TRANSIENT || lane >= LaneRange.FIRST_PERSISTENT_FOR_NOBODY;
    }
}
