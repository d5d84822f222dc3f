package io.corduroy.broker.command;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.delivery.Consumer;
import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.value.LaneRange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A client may acknowledge or claim messages that it does not hold, since it may have held them before a reconnect. This
 * limits them to as many as it could have held, so that one short range cannot walk a whole backlog.
 */
final class RangeLimit {
    /** The dispatch budget allows one unacknowledged message for this much of the heap budget. */
    private static final int HEAP_BYTES_PER_MESSAGE = 512;

    private static final int MIN_MESSAGES = 65_536;

    private final PartitionState state;
    private final long maxMessages;

    /** @param memoryBytes the initial heap budget; a client may still hold what it got before the budget was lowered */
    RangeLimit(PartitionState state, long memoryBytes) {
        this.state = state;
        this.maxMessages = Math.max(MIN_MESSAGES, memoryBytes / HEAP_BYTES_PER_MESSAGE);
    }

    /** Why a command is refused; null if it is not. */
    @Nullable
    String refusal(AttachedClient client, ClientFrame.Command command) {
        if (command instanceof ClientFrame.Acknowledge acknowledge && acknowledge.transaction() == 0) {
            Consumer consumer = client.consumers.get(acknowledge.consumerId());
            return consumer == null ? null : refusal(consumer, consumer.destination(), acknowledge.ranges());
        }
        if (command instanceof ClientFrame.OpenConsumer open) {
            return refusal(client.stale.get(open.consumerId()), state.destination(open.destinationId()), open.held());
        }
        return null;
    }

    private @Nullable String refusal(
            @Nullable Consumer holder, @Nullable Destination destination, List<LaneRange> ranges) {
        long allowed = maxMessages + (holder == null ? 0 : holder.heldCount());
        long named = 0;
        for (LaneRange range : ranges) {
            named += Math.min(range.lastSequence() - range.firstSequence(), allowed) + 1;
        }
        if (named <= allowed || destination == null || liveCount(destination) <= allowed) {
            return null;
        }
        return "a request may name at most " + maxMessages + " messages besides those that its consumer holds";
    }

    private static long liveCount(Destination destination) {
        long count = 0;
        for (int number = 0; number < LaneRange.LANES; number++) {
            Lane lane = destination.laneIfPresent(number);
            count += lane == null ? 0 : lane.liveCount();
        }
        return count;
    }
}
