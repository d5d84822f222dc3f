package io.corduroy.client.link;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Times one request of a link after another, for {@link SendPacing}. A consumer grants credit when it has used half of its window. If it
 * does so about once per round trip, the round trip limits it. Guarded by the engine's lock.
 */
final class RequestTimer {
    private final SendPacing pacing;
    private final LongSupplier clockNs;

    /** 0 while no request is timed. */
    private long requestId;

    private int partition;
    private long sentNs;

    /** The latest credit of the one consumer that is watched. */
    private ClientFrame.@Nullable Credit watched;

    private long creditNs;
    private long creditIntervalNs = Long.MAX_VALUE;

    RequestTimer(SendPacing pacing, LongSupplier clockNs) {
        this.pacing = pacing;
        this.clockNs = clockNs;
    }

    void onSent(ClientFrame frame) {
        if (frame instanceof ClientFrame.Credit credit && credit.add() > 0) {
            pacing.onCredit(credit.add(), clockNs.getAsLong());
            onCredit(credit);
        } else if (requestId == 0 && frame instanceof ClientFrame.Command command && command.requestId() != 0) {
            requestId = command.requestId();
            partition = command.partition();
            sentNs = clockNs.getAsLong();
        }
    }

    private void onCredit(ClientFrame.Credit credit) {
        if (watched == null
                || (credit.partition() == watched.partition() && credit.consumerId() == watched.consumerId())) {
            long nowNs = clockNs.getAsLong();
            creditIntervalNs = watched == null ? Long.MAX_VALUE : nowNs - creditNs;
            creditNs = nowNs;
            watched = credit;
        }
    }

    void onReceived(ServerFrame frame) {
        if (requestId == 0 || frame.requestId() != requestId || frame.partition() != partition) {
            return;
        }
        requestId = 0;
        long nowNs = clockNs.getAsLong();
        pacing.onRoundTrip(nowNs - sentNs);
        long aboutOneNs = (nowNs - sentNs) * 3 / 2;
        if (creditIntervalNs < aboutOneNs) {
            pacing.onConsumerWaited(sentNs, nowNs);
        }
        creditIntervalNs = Long.MAX_VALUE;
        if (nowNs - creditNs > aboutOneNs) {
            watched = null;
        }
    }
}
