package io.corduroy.broker.state.message;

import io.corduroy.broker.collection.MessageKey;
import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.record.DelayedChange;
import io.corduroy.broker.schedule.DelayedMessage;
import io.corduroy.broker.schedule.ScheduleCursor;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.tuning.Threshold;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One pass over the delayed messages of a queue or subscription: first those in a redelivery delay, then those with a delivery delay, by due time. It
 * omits messages that are sent after it was created. The state may change between calls.
 */
public final class DelayedScan {

    private final Subscription subscription;
    private final Ends ends;
    private final ScheduleCursor durable;
    private final ScheduleCursor transients;
    private long passedKey = -1;
    private boolean ended;

    /**
     * Where later messages begin.
     *
     * @param sequences by lane, for redelivery delays
     * @param position in the durable log. The caller applies it, because only a record tells whether it was relocated from below it
     * @param firstUndecided messages of this transaction and later ones may have been committed after that position
     */
    public record Ends(
            List<Long> sequences, long durableOrdinal, long transientOrdinal, long position, long firstUndecided) {
        /** Ends within one epoch, where the ordinals suffice. */
        public Ends(List<Long> sequences, long durableOrdinal, long transientOrdinal) {
            this(sequences, durableOrdinal, transientOrdinal, Long.MAX_VALUE, Long.MAX_VALUE);
        }
    }

    /** A delayed message and where its record is now. */
    public record Found(DelayedChange.Entry entry, long dueMs, long position, int recordIndex, long expirationMs) {
        public static Found of(DelayedMessage message) {
            return new Found(
                    new DelayedChange.Entry(message.lane(), message.dueMs(), message.address()),
                    message.dueMs(),
                    message.position(),
                    message.recordIndex(),
                    message.expirationMs());
        }

        public static Found of(Subscription subscription, int number, long sequence) {
            Lane lane = Objects.requireNonNull(subscription.lane(number)).lane();
            return new Found(
                    new DelayedChange.Entry(number, 0, sequence),
                    subscription.redeliveryDueMs(number, sequence),
                    lane.positionOf(sequence),
                    lane.recordIndexOf(sequence),
                    lane.expirationOf(sequence));
        }

        public int lane() {
            return entry.lane();
        }

        /** Unique among the delayed messages of a lane. A browser gets it in place of a sequence, and relies on its parity. */
        public long number() {
            return 2 * entry.item() + (entry.isRedelivery() ? 0 : 1);
        }
    }

    public DelayedScan(Subscription subscription, Ends ends, ScheduleCursor durable, ScheduleCursor transients) {

        this.subscription = subscription;
        this.ends = ends;
        this.durable = durable;
        this.transients = transients;
    }

    /** An independent scan at the same place. */
    public DelayedScan copy() {
        DelayedScan copy = new DelayedScan(subscription, ends, durable.copy(), transients.copy());
        copy.passedKey = passedKey;
        return copy;
    }

    /** The next message; null if the scan {@linkplain #hasEnded has ended} or has done enough work for one call. */
    public @Nullable Found peek() {
        ended |= subscription.isDeleted();
        for (int skipped = 0;
                skipped < subscription.destination().tuning().get(Threshold.DELAYED_PER_RECORD) && !ended;
                skipped++) {
            Long key = subscription.delayedRedeliveryAfter(passedKey);
            Found found = key == null ? scheduledOrSkip() : redeliveryOrSkip(key);
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    /** Advances past the message that {@link #peek} has just returned. */
    public void pass(Found found) {
        if (found.entry.isRedelivery()) {
            passedKey = MessageKey.of(found.lane(), found.entry.item());
        } else {
            cursorOf(found.lane()).pass();
        }
    }

    public boolean hasEnded() {
        return ended;
    }

    private @Nullable Found redeliveryOrSkip(long key) {
        int lane = MessageKey.laneOf(key);
        if (MessageKey.sequenceOf(key) < ends.sequences.get(lane)) {
            return Found.of(subscription, lane, MessageKey.sequenceOf(key));
        }
        passedKey = key;
        return null;
    }

    private @Nullable Found scheduledOrSkip() {
        passedKey = Long.MAX_VALUE; // a message that this scan has had delivered may come back
        Destination queue = subscription.scheduledIn();
        if (queue == null) {
            ended = true;
            return null;
        }
        DelayedMessage next = queue.durableDelayedCount() == 0 ? null : durable.peek();
        DelayedMessage other = queue.delayedCount() == queue.durableDelayedCount() ? null : transients.peek();
        if (next == null || (other != null && other.dueMs() < next.dueMs())) {
            next = other;
        }
        if (next == null) {
            ended = true;
            return null;
        }
        boolean early = LaneStore.isTransient(next.lane())
                ? next.ordinal() < ends.transientOrdinal
                : next.ordinal() < ends.durableOrdinal;
        if (early && next.destination() == queue.id()) {
            return Found.of(next);
        }
        cursorOf(next.lane()).pass();
        return null;
    }

    private ScheduleCursor cursorOf(int lane) {
        return LaneStore.isTransient(lane) ? transients : durable;
    }
}
