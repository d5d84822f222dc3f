package io.corduroy.broker.timer;

import io.corduroy.broker.delivery.RangeBuilder;
import io.corduroy.broker.index.LaneEntry;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.lane.LaneBytes;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.value.LaneRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Removes messages that a subscription's selector has rejected, by acknowledging them. They stop counting toward the
 * topic's limits at once: a send that follows a commit must not be refused while the record is unapplied.
 */
final class RejectedMessageRemover {
    private final PartitionState state;
    private final Journal journal;
    /** Per entry, the number of subscriptions whose discard record is unapplied. For look-ups only. */
    private final Map<LaneEntry, Integer> unapplied = new HashMap<>();

    private RangeBuilder found = new RangeBuilder();

    RejectedMessageRemover(PartitionState state, Journal journal) {
        this.state = state;
        this.journal = journal;
    }

    /** Notes an available message for the next {@link #remove}. */
    void add(int lane, long sequence) {
        found.add(lane, sequence);
    }

    /** Removes what was added, which is all of one lane. */
    void remove(Subscription subscription) {
        List<LaneRange> ranges = found.build();
        if (ranges.isEmpty()) {
            return;
        }
        found = new RangeBuilder();
        if (!subscription.isDurable(ranges.get(0).lane())) {
            ranges.forEach(range -> state.transientChanges().acknowledge(subscription, range));
            return;
        }
        ranges.forEach(range -> state.transientChanges().take(subscription, range));
        journal.append(ranges, part -> journal.write.acknowledged(subscription.id(), 0, part));
        Destination topic = subscription.destination();
        if (!topic.subscriptionLimits().isEmpty()) {
            long count = ranges.stream().mapToLong(LaneRange::count).sum();
            subscription.addDiscarding(count);
            journal.onceApplied(() -> subscription.addDiscarding(-count));
        }
        if (topic.settings().maxMessages() > 0 || topic.settings().maxBytes() > 0) {
            discountUntilApplied(topic, ranges);
        }
    }

    private void discountUntilApplied(Destination topic, List<LaneRange> ranges) {
        List<LaneEntry> entries = new ArrayList<>();
        int unneeded = 0;
        long unneededBytes = 0;
        for (LaneRange range : ranges) {
            Lane lane = Objects.requireNonNull(topic.laneIfPresent(range.lane()));
            LaneBytes totals = lane.bytes();
            for (long s = range.firstSequence(); s <= range.lastSequence(); s++) {
                LaneEntry entry = new LaneEntry(topic.id(), range.lane(), s);
                entries.add(entry);
                if (unapplied.merge(entry, 1, Integer::sum) == lane.needersOf(s)) {
                    unneeded++;
                    unneededBytes += totals == null ? 0 : totals.of(s);
                }
            }
        }
        int count = unneeded;
        long bytes = unneededBytes;
        topic.addDiscarding(count, bytes);
        journal.onceApplied(() -> {
            topic.addDiscarding(-count, -bytes);
            entries.forEach(entry -> unapplied.computeIfPresent(entry, (any, left) -> left == 1 ? null : left - 1));
        });
    }
}
