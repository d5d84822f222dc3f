package io.corduroy.broker.timer;

import io.corduroy.broker.delivery.DeliveryPort;
import io.corduroy.broker.delivery.Dispatcher;
import io.corduroy.broker.delivery.ReadAhead;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.selector.SelectorBudget;
import io.corduroy.broker.state.selector.SelectorProgress;
import io.corduroy.broker.state.selector.SelectorProgress.Verdict;
import io.corduroy.broker.state.selector.SelectorView;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.log.RecordBatch;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.value.LaneRange;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Applies a subscription's selector to the messages that entered it unread, because their records were not at hand or
 * the selector is costly, and discards those that it rejects. Dispatch does the same, but only for a consumer with credit. Runs on
 * the leader; one read is pending at a time.
 */
public final class SelectorSweep implements Dispatcher.ReadWaiter {

    private final PartitionState state;
    private final DeliveryPort port;
    private final ReadAhead ahead;
    private final RejectedMessageRemover discards;
    private final MessageRecord message = new MessageRecord();
    private final SelectorView view = new SelectorView();
    private final SelectorBudget budget;
    private final ArrayDeque<Span> turns = new ArrayDeque<>();
    private final Map<Key, Span> spans = new HashMap<>(); // for look-ups only
    private boolean begun;
    private boolean reading;

    private record Key(Subscription subscription, int lane) {}

    /** The sequences of a lane that have yet to be looked at. */
    private static final class Span {
        /** Becomes the lane's end at the next step, so that messages which were filtered on arrival do not prolong it. */
        static final long END_OF_LANE = Long.MAX_VALUE;

        final Key key;
        final SelectorProgress evaluation = new SelectorProgress();
        long next;
        long end;

        Span(Key key, long next) {
            this.key = key;
            this.next = next;
        }
    }

    public SelectorSweep(PartitionState state, Journal journal, DeliveryPort port, Dispatcher dispatcher) {
        this.state = state;
        budget = new SelectorBudget(state.tuning());
        this.port = port;
        this.ahead = dispatcher.readAhead(this);
        this.discards = new RejectedMessageRemover(state, journal);
    }

    /** An earlier leader's progress is not recorded, so a new one scans the whole backlog. */
    private void begin() {
        begun = true;
        state.subscriptions().forEach(subscription -> {
            for (int lane = 0; lane < LaneRange.LANES && subscription.hasUnfiltered(); lane++) {
                LaneProgress progress = subscription.lane(lane);
                if (progress != null && progress.pendingCount() > 0) {
                    add(subscription, lane, 0);
                }
            }
        });
        state.transientChanges().watchUnfiltered(this::add);
    }

    private void add(Subscription subscription, int lane, long from) {
        Key key = new Key(subscription, lane);
        Span span = spans.get(key);
        if (span == null) {
            span = new Span(key, from);
            spans.put(key, span);
            turns.add(span);
        }
        span.end = Span.END_OF_LANE;
    }

    /** Looks at some messages, if there are any; returns whether there is more to do at once. */
    boolean run() {
        if (!begun) {
            begin();
        }
        budget.renew();
        for (int left = state.tuning().get(Threshold.SWEPT_PER_RUN);
                left > 0 && !budget.isSpent() && !reading && !turns.isEmpty(); ) {
            Span span = turns.remove();
            left -= 1 + step(span);
            if (span.next >= span.end) {
                spans.remove(span.key);
            } else if (reading) {
                turns.addFirst(span); // before other reads evict its batch
            } else {
                turns.add(span);
            }
        }
        return hasWork();
    }

    /** Whether {@link #run} can do something now. */
    boolean hasWork() {
        return !reading && !turns.isEmpty();
    }

    /** The sequence below which a lane holds nothing that has yet to be looked at. */
    public long sweptBelow(Subscription subscription, int lane) {
        Span span = spans.isEmpty() ? null : spans.get(new Key(subscription, lane));
        return span == null ? Long.MAX_VALUE : span.next;
    }

    /** A test of whether any message that the subscription has now has yet to be looked at. */
    public BooleanSupplier pendingFor(Subscription subscription) {
        if (unsweptCount(subscription) == 0) {
            return () -> false;
        }
        long[] ends = new long[LaneRange.LANES];
        for (int lane = 0; lane < ends.length; lane++) {
            LaneProgress progress = subscription.lane(lane);
            ends[lane] = progress == null ? 0 : progress.lane().nextSequence();
        }
        return () -> IntStream.range(0, ends.length).anyMatch(lane -> sweptBelow(subscription, lane) < ends[lane]);
    }

    /** At most how many of a subscription's messages have yet to be looked at. */
    public long unsweptCount(Subscription subscription) {
        if (!begun) {
            begin();
        }
        long count = 0;
        for (int lane = 0; lane < LaneRange.LANES && !spans.isEmpty(); lane++) {
            LaneProgress progress = subscription.lane(lane);
            Span span = progress == null ? null : spans.get(new Key(subscription, lane));
            if (progress != null && span != null) {
                long end = Math.min(span.end, progress.lane().nextSequence());
                count += Math.min(end - span.next, progress.pendingCount() - progress.takenCount());
            }
        }
        return count;
    }

    /** Returns how many messages it has looked at. A taken one is skipped: it has matched, or is being removed. */
    private int step(Span span) {
        Subscription subscription = span.key.subscription;
        int number = span.key.lane;
        LaneProgress progress = subscription.isDeleted() ? null : subscription.lane(number);
        if (progress != null && span.end == Span.END_OF_LANE) {
            span.end = progress.lane().nextSequence();
        }
        int looked = 0;
        while (looked < state.tuning().get(Threshold.SWEPT_PER_STEP) && !budget.isSpent()) {
            long sequence = progress == null ? -1 : progress.nextUntaken(span.next);
            if (progress == null || sequence < 0 || sequence >= span.end) {
                span.next = span.end;
                break;
            }
            long position = progress.lane().positionOf(sequence);
            RecordBatch batch = port.cached(number, position);
            if (batch == null) {
                if (looked == 0) { // otherwise the other subscriptions look at the cached batches first
                    reading = true;
                    ahead.await(number, progress.lane(), sequence, progress::nextUntaken);
                }
                break;
            }
            ahead.onFound(batch); // reading on would evict what the other subscriptions have yet to see
            Verdict verdict = test(span, progress.lane(), sequence, batch);
            if (verdict == Verdict.NO_MATCH) {
                discards.add(number, sequence);
            }
            span.next = verdict == Verdict.UNDECIDED ? sequence : sequence + 1;
            looked++;
        }
        discards.remove(subscription);
        return looked;
    }

    private Verdict test(Span span, Lane lane, long sequence, RecordBatch batch) {
        Subscription subscription = span.key.subscription;
        message.read(batch.record(lane.recordIndexOf(sequence)), batch.baseTimestampMs());
        Origin origin = port.origin(subscription.destination(), lane, sequence, message);
        view.of(message, port.logId()).movedFrom(origin);
        return span.evaluation.test(subscription.selectorOf(lane, sequence), span.key.lane, sequence, view, budget);
    }

    @Override
    public void onReadEnded() {
        reading = false;
    }
}
