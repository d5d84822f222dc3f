package io.corduroy.broker.delivery;

import io.corduroy.broker.collection.MessageKey;
import io.corduroy.protocol.value.LaneRange;
import java.util.List;

/**
 * Records which of a consumer's messages its application has seen. If the client crashes, {@link PoisonMessageDetector}
 * decides from this which message may be the cause.
 */
final class CrashEvidence {
    private static final long NONE = -1;

    private final Consumer consumer;
    /** Below this, the application may see messages in another order than that of the lane. */
    private final LaneEnds irregular = new LaneEnds();
    /** The key of the redelivered message that the application got last. */
    private long processing = NONE;
    /** The key of the message that it got when it last held nothing, if that was a redelivery; otherwise negative. */
    long firstRedelivery = NONE;
    /** Whether it has kept a suspect for so long that it may be collecting a batch. */
    boolean collectsBatches;

    CrashEvidence(Consumer consumer) {
        this.consumer = consumer;
    }

    /**
     * The consumer is about to hold a message.
     *
     * @param grouped a connection consumer lets other messages pass one whose group is busy
     */
    void onDelivering(int lane, long sequence, int deliveryCount, boolean grouped) {
        if (grouped || consumer.order.isLate(lane, sequence - 1)) {
            irregular.raise(lane, sequence + 1);
        }
        if (consumer.heldCount() == 0) {
            firstRedelivery = deliveryCount > 1 ? MessageKey.of(lane, sequence) : NONE;
        }
    }

    void onProcessing(List<LaneRange> ranges) {
        if (!ranges.isEmpty()) {
            LaneRange last = ranges.get(ranges.size() - 1);
            processing = MessageKey.of(last.lane(), last.lastSequence());
        }
    }

    void follow(CrashEvidence before) {
        irregular.cover(before.irregular);
    }

    /** Whether the application has seen a held message: it was reported, or a later one was settled. */
    boolean wasSeen(int lane, long sequence) {
        return processing == MessageKey.of(lane, sequence)
                || (sequence >= irregular.of(lane) && consumer.order.hasSettledAfter(lane, sequence));
    }
}
