package io.corduroy.gateway;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Nothing;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LaneRangeSet;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Releases messages that may come back to their receiver. The receiver gives up its prefetch too, and pauses until all is
 * confirmed, so that the broker alone decides the order. Clients release one by one, so a turn's releases are merged.
 */
final class MessageReleaser {
    private record Batch(DeliveryOutcome outcome, LaneRangeSet ranges, List<Completion<Nothing>> completions) {}

    private final GatewayEngine host;
    private final Receiver receiver;
    private final PrefetchBuffer prefetch;
    private @Nullable Batch unsent;
    private int unconfirmed;

    MessageReleaser(GatewayEngine host, Receiver receiver, PrefetchBuffer prefetch) {
        this.host = host;
        this.receiver = receiver;
        this.prefetch = prefetch;
    }

    boolean arePending() {
        return unconfirmed > 0;
    }

    void add(List<LaneRange> ranges, DeliveryOutcome outcome, Completion<Nothing> completion) {
        Batch batch = unsent != null && unsent.outcome() == outcome ? unsent : beginBatch(outcome);
        batch.ranges().addAll(ranges);
        batch.completions().add(completion);
    }

    /** Gives up the prefetch and the credit that the broker has, unless that is under way. */
    void suspend() {
        if (!arePending()) {
            host.steps.start(counted(List.of()), done -> host.engine.suspend(receiver.id(), done));
        }
    }

    private Batch beginBatch(DeliveryOutcome outcome) {
        Batch batch = new Batch(outcome, new LaneRangeSet(), new ArrayList<>());
        unsent = batch;
        host.steps.add(next -> host.schedule(0, next));
        suspend();
        host.steps.start(counted(batch.completions()), done -> {
            unsent = null;
            outcome.submit(host.engine, receiver.id(), batch.ranges().toList(), done);
        });
        return batch;
    }

    private Completion<Nothing> counted(List<Completion<Nothing>> all) {
        unconfirmed++;
        return Completion.<Nothing>of(
                        done -> all.forEach(each -> each.onDone(done)),
                        failure -> all.forEach(each -> each.onFailed(failure)))
                .precededBy(this::onConfirmed);
    }

    private void onConfirmed() {
        if (--unconfirmed == 0) {
            // A recall can be lost with its leader. A stream reader has rewound by itself.
            List<LaneRange> left = prefetch.remove(each -> !each.readByOffset());
            if (!left.isEmpty()) {
                add(left, DeliveryOutcome.UNSEEN, Completion.ignored());
            }
            receiver.wake();
        }
    }
}
