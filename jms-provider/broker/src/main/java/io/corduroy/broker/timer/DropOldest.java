package io.corduroy.broker.timer;

import io.corduroy.broker.delivery.Dispatcher;
import io.corduroy.broker.delivery.RangeBuilder;
import io.corduroy.broker.delivery.SubscriptionDelivery;
import io.corduroy.broker.destination.AdmissionControl;
import io.corduroy.broker.destination.DeadLetterRouter;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.lane.LaneBytes;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.limit.WarningRate;
import io.corduroy.broker.record.MoveReason;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.MessageLoad;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.protocol.value.LaneRange;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The overflow policy {@code drop-oldest}, on the leader. Only messages that wait for dispatch count and are dropped: if
 * those that a stalled consumer holds counted, they could leave no room for any new message.
 */
public final class DropOldest {
    private static final Logger LOG = LoggerFactory.getLogger(DropOldest.class);

    /** The lanes of one priority, in the order in which they lose messages. */
    private static final List<Integer> FIRST_LANES =
            List.of(LaneRange.FIRST_TRANSIENT, LaneRange.FIRST_PERSISTENT_FOR_NOBODY, 0);

    private final PartitionState state;
    private final Journal journal;
    private final Dispatcher dispatcher;

    private final DeadLetterRouter removals;
    private final SelectorSweep selectors;
    private final Set<Subscription> toCheck = new LinkedHashSet<>();
    private final WarningRate warnings = new WarningRate();
    private boolean begun;

    public DropOldest(
            PartitionState state,
            Journal journal,
            Dispatcher dispatcher,
            DeadLetterRouter removals,
            SelectorSweep selectors) {
        this.state = state;
        this.journal = journal;
        this.dispatcher = dispatcher;

        this.removals = removals;
        this.selectors = selectors;
    }

    /** A destination may be over its limit. */
    void check(Destination destination) {
        if (destination.dropsOldest()) {
            toCheck.addAll(destination.subscriptions());
        }
    }

    /** Drops some messages, if any are over a limit; returns whether there is more to do at once. */
    boolean run() {
        if (!begun) {
            begun = true;
            state.transientChanges().watchOverflowing(toCheck::add);
        }
        if (journal.unapplied.isAltering()) { // the limit may be about to rise
            return false;
        }
        int atMost = state.tuning().get(Threshold.ENTRIES_PER_STEP);
        for (int work = 0; work < atMost && !toCheck.isEmpty(); work++) {
            Subscription subscription = toCheck.iterator().next();
            toCheck.remove(subscription);
            int dropped =
                    subscription.isDeleted() || subscription.destination().isDeleted() ? 0 : trim(subscription, atMost);
            if (dropped == atMost) {
                toCheck.add(subscription);
            }
            work += dropped;
        }
        return !toCheck.isEmpty();
    }

    /** What a subscription holds beyond its limits. The last message stays, however large it is. */
    private static final class Excess {
        final MessageLoad kept;
        final boolean isOfCount;
        final int atMost;
        MessageLoad waiting;
        int dropped;

        Excess(MessageLoad waiting, MessageLoad kept, int atMost) {
            this.waiting = waiting;
            this.kept = kept;
            this.atMost = atMost;
            isOfCount = waiting.count() > kept.count();
        }

        boolean remains() {
            return dropped < atMost
                    && (waiting.count() > kept.count() || (waiting.bytes() > kept.bytes() && waiting.count() > 1));
        }
    }

    /** Returns how many messages it has dropped. */
    private int trim(Subscription subscription, int atMost) {
        state.countVisits(1);
        MessageLoad kept = AdmissionControl.keptAtMost(subscription);
        MessageLoad pending = subscription.pending();
        // After a failover, messages that reconnecting consumers hold look like waiting ones.
        if ((pending.count() <= kept.count() && pending.bytes() <= kept.bytes())
                || dispatcher.isWithholding(subscription)) {
            return 0;
        }
        Excess excess = new Excess(waiting(subscription), kept, atMost);
        for (int priority = 0; priority < SubscriptionDelivery.PRIORITIES && excess.remains(); priority++) {
            for (int first : FIRST_LANES) {
                drop(subscription, first + priority, excess);
            }
        }
        int dropped = excess.dropped;
        Destination destination = subscription.destination();
        if (dropped > 0 && warnings.allows(destination.id(), journal.nowMs())) {
            LOG.warn(
                    "dropping the oldest messages, as the overflow policy says: destination={} subscription={} limit={} droppedBefore={}",
                    destination.name(),
                    destination.isQueue() ? "-" : subscription.describe(),
                    excess.isOfCount ? String.valueOf(kept.count()) : kept.bytes() + " bytes",
                    destination.traffic().dropped());
        }
        return dropped;
    }

    /**
     * Without the messages that the selector has yet to see, or that are beyond the stable offset. Bytes that are not counted yet
     * are missing too, so the result is never too high.
     */
    private MessageLoad waiting(Subscription subscription) {
        MessageLoad sum = MessageLoad.NONE;
        for (int lane = 0; lane < LaneRange.LANES; lane++) {
            LaneProgress progress = subscription.lane(lane);
            if (progress != null) {
                long end = Math.min(progress.lane().stableSequence(), selectors.sweptBelow(subscription, lane));
                long unsettled = Math.max(0, progress.lane().nextSequence() - end);
                sum = sum.plus(
                        Math.max(0, progress.pendingCount() - progress.takenCount() - unsettled),
                        unsettled > state.tuning().get(Threshold.MAX_UNSETTLED) ? 0 : bytesBelow(progress, end));
            }
        }
        return sum;
    }

    private static long bytesBelow(LaneProgress progress, long end) {
        LaneBytes totals = progress.lane().bytes();
        if (totals == null) {
            return 0;
        }
        long bytes = totals.untaken(progress);
        for (long s = progress.nextUntaken(end); s >= 0; s = progress.nextUntaken(s + 1)) {
            bytes -= totals.of(s);
        }
        return bytes;
    }

    private void drop(Subscription subscription, int lane, Excess excess) {
        LaneProgress progress = subscription.lane(lane);
        if (progress == null) {
            return;
        }
        long end = selectors.sweptBelow(subscription, lane);
        LaneBytes totals = progress.lane().bytes();
        RangeBuilder found = new RangeBuilder();
        for (long s = progress.nextAvailable(0);
                excess.remains() && s >= 0 && s < end;
                s = progress.nextAvailable(s + 1)) {
            found.add(lane, s);
            excess.waiting = excess.waiting.plus(-1, totals == null ? 0 : -totals.of(s));
            excess.dropped++;
        }
        List<LaneRange> ranges = found.build();
        if (!ranges.isEmpty()) {
            ranges.forEach(range -> state.transientChanges().take(subscription, range));
            removals.remove(MoveReason.OVERFLOW, "", subscription, ranges);
        }
    }
}
