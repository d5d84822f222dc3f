package io.corduroy.gateway;

import io.corduroy.client.engine.Completion;
import io.corduroy.protocol.LaneRange;
import io.corduroy.protocol.LaneRangeSet;
import io.corduroy.transport.Cancellable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the messages that are too large for a receiver, so that it gets later ones, and offers them to its competitors at growing
 * intervals. The broker does not know the receiver's limit, so a message that was released at once could come back at once.
 */
final class OversizedMessages {
    private static final int FIRST_DELAY_MS = 250;
    private static final int MAX_DELAY_MS = 30_000;

    private final GatewayEngine host;
    private final Returns returns;
    private final Settlement settlement;
    private LaneRangeSet kept = new LaneRangeSet();
    private @Nullable Cancellable timer;
    private int count;
    private int delayMs = FIRST_DELAY_MS;

    OversizedMessages(GatewayEngine host, Returns returns, Settlement settlement) {
        this.settlement = settlement;
        this.host = host;
        this.returns = returns;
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
            returns.add(all, Outcome.DECLINED, Completion.ignored());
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
