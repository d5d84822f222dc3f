package io.corduroy.broker.admin;

import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.protocol.value.LaneRange;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Visits a destination's subscriptions in steps: adds up their metrics, and finds the one that is furthest behind in
 * each lane.
 */
final class SubscriptionSurvey implements IncrementalTasks.SteppedTask {

    private final List<Subscription> subscriptions;
    private final int perStep;
    private final LongSupplier wallClockMs;
    private final BiConsumer<SubscriptionTotals, List<Subscription>> whenDone;
    private final SubscriptionTotals totals = new SubscriptionTotals();
    private final @Nullable Subscription[] slowest = new Subscription[LaneRange.LANES];
    private final long[] lowestSequences = new long[LaneRange.LANES];
    private int next;

    SubscriptionSurvey(
            Destination destination,
            LongSupplier wallClockMs,
            BiConsumer<SubscriptionTotals, List<Subscription>> whenDone) {
        subscriptions = List.copyOf(destination.subscriptions());
        perStep = destination.tuning().get(Threshold.ITEMS_PER_STEP);
        this.wallClockMs = wallClockMs;
        this.whenDone = whenDone;
        Arrays.fill(lowestSequences, Long.MAX_VALUE);
    }

    @Override
    public boolean step() {
        for (int end = Math.min(subscriptions.size(), next + perStep); next < end; next++) {
            if (!subscriptions.get(next).isDeleted()) {
                visit(subscriptions.get(next));
            }
        }
        if (next < subscriptions.size()) {
            return true;
        }
        whenDone.accept(
                totals,
                Arrays.stream(slowest)
                        .flatMap(Stream::ofNullable)
                        .filter(each -> !each.isDeleted())
                        .distinct()
                        .toList());
        return false;
    }

    private void visit(Subscription subscription) {
        totals.add(subscription, wallClockMs.getAsLong());
        for (int lane = 0; lane < LaneRange.LANES; lane++) {
            LaneProgress progress = subscription.lane(lane);
            long sequence = progress == null ? -1 : progress.nextPending(0);
            if (sequence >= 0 && sequence < lowestSequences[lane]) {
                lowestSequences[lane] = sequence;
                slowest[lane] = subscription;
            }
        }
    }
}
