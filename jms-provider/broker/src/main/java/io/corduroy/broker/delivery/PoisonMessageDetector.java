package io.corduroy.broker.delivery;

import io.corduroy.broker.collection.MessageKey;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.value.LaneRange;
import java.util.List;

/**
 * Finds the message that crashes its consumers. The broker cannot know which of the messages that a lost client held were seen.
 * After the second loss it dispatches them one at a time, so that further crashes count against one message only.
 */
final class PoisonMessageDetector {
    /** A consumer that keeps a message this long may be collecting a batch, and gets the rest as usual. */
    static final long ISOLATION_MS = 1_000;

    private static final int LOSSES = 2;

    private final Subscription subscription;
    private final LaneEnds abandoned = new LaneEnds();
    private final LaneEnds abandonedAgain = new LaneEnds();

    PoisonMessageDetector(Subscription subscription) {
        this.subscription = subscription;
    }

    void onAbandoned(List<LaneRange> held) {
        for (LaneRange range : held) {
            abandonedAgain.raise(range.lane(), Math.min(range.lastSequence() + 1, abandoned.of(range.lane())));
        }
        abandoned.cover(held);
    }

    /** Until when a consumer has to wait for a message, unless it settles what it holds; 0 if it need not wait. */
    long waitsUntilMs(Consumer consumer, int lane, long sequence, long nowMs) {
        if (consumer.heldCount() == 0 || consumer.evidence.collectsBatches || !consumer.isDrained()) {
            return 0;
        }
        long first = consumer.evidence.firstRedelivery;
        boolean holdsSuspect = first >= 0 && isSuspect(MessageKey.laneOf(first), MessageKey.sequenceOf(first));
        if (!holdsSuspect && !isSuspect(lane, sequence)) {
            return 0;
        }
        long untilMs = consumer.recalls.activeMs + ISOLATION_MS;
        consumer.evidence.collectsBatches = untilMs <= nowMs;
        return consumer.evidence.collectsBatches ? 0 : untilMs;
    }

    private boolean isSuspect(int lane, long sequence) {
        return sequence < abandonedAgain.of(lane) && subscription.releasedCount(lane, sequence) >= LOSSES;
    }
}
