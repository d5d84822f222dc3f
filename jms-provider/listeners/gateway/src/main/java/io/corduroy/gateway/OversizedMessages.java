package io.corduroy.gateway;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Delivery;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LaneRangeSet;
import io.corduroy.protocol.value.Times;
import io.corduroy.transport.loop.Cancellable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the messages that are too large for a receiver, so that it gets later ones, and offers them to its competitors at growing
 * intervals. The broker does not know the receiver's limit, so a message that was released at once could come back at once.
 *
 * <p>Once a message is older than the grace period, a failed delivery precedes each offer, so that it ends as a dead letter. An
 * offer must follow, because the broker can reserve a failed message for the consumer that has returned it.
 */
final class OversizedMessages {
    private static final int FIRST_DELAY_MS = 250;
    private static final int MAX_DELAY_MS = 30_000;
    private static final int MAX_COUNTED = 4_096;

    private final GatewayEngine host;
    private final MessageReleaser returns;
    private final SettlementTracker settlement;
    private LaneRangeSet kept = new LaneRangeSet();
    /** Those that have counted as failed since their last offer. Some have gone elsewhere, so it is cleared when it is large. */
    private final LaneRangeSet counted = new LaneRangeSet();

    private @Nullable Cancellable timer;
    private int count;
    private int delayMs = FIRST_DELAY_MS;

    OversizedMessages(GatewayEngine host, MessageReleaser returns, SettlementTracker settlement) {
        this.settlement = settlement;
        this.host = host;
        this.returns = returns;
    }

    /** Whether a message that has arrived has to count as a failed delivery, instead of being kept. */
    boolean fails(Delivery message) {
        if (counted.containsAll(message.range())) {
            counted.remove(message.range());
            return false;
        }
        long ageMs = Times.until(Math.max(message.timestampMs(), message.deliveryTimeMs()), host.gateway.nowMs());
        if (ageMs < host.gateway.oversizedGraceMs()) {
            return false;
        }
        if (counted.count() == MAX_COUNTED) {
            counted.clear();
        }
        counted.add(message.range());
        return true;
    }

    /** Returns whether it is the first since the last offer. */
    boolean keep(LaneRange message) {
        kept.add(message);
        boolean first = count++ == 0;
        if (first) {
            timer = host.schedule(delayMs, this::offer);
            delayMs = Math.min(2 * delayMs, MAX_DELAY_MS);
        }
        settlement.countKept(1);
        return first;
    }

    private void offer() {
        List<LaneRange> all = takeAll();
        if (!host.closing) {
            returns.add(all, DeliveryOutcome.DECLINED, Completion.ignored());
        }
    }

    List<LaneRange> takeAll() {
        if (timer == null) {
            return List.of();
        }
        timer.cancel();
        timer = null;
        List<LaneRange> all = kept.toList();
        kept = new LaneRangeSet();
        int released = count;
        count = 0;
        settlement.countKept(-released);
        return all;
    }
}
