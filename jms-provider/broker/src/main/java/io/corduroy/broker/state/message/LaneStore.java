package io.corduroy.broker.state.message;

import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.lane.LaneBytes;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.state.destination.DeletedSources;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.destination.TopicRoutes;
import io.corduroy.broker.state.destination.UseClock;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.selector.Selector;
import io.corduroy.selector.SelectorException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Takes, acknowledges and returns the messages of lanes, and keeps the logs' live record counts up to date. */
public final class LaneStore {
    private static final int TRANSIENT_SEQUENCE_BITS = 32;

    private final RecordReferences durable;
    private final RecordReferences transientRecords;
    public final Enqueuer enqueuer;
    public final Tuning tuning;
    public final TopicRoutes routes;
    /** Destinations whose byte totals may lack some messages, until a leader has counted them. */
    public final Set<Destination> uncounted = new LinkedHashSet<>();

    public boolean hasHadKafkaBatches;

    /** How often a subscription was considered for a message, or an entry was removed. */
    public long visits;

    private long firstTransientSequence;

    public final UseClock uses = new UseClock();
    public final DeletedSources deletedSources = new DeletedSources();

    public LaneStore(LiveRecordCounter durable, LiveRecordCounter transientLive, LongSupplier logId, Tuning tuning) {
        this.tuning = tuning;
        routes = new TopicRoutes(tuning);
        enqueuer = new Enqueuer(this, routes, logId, tuning);
        this.durable = new RecordReferences(durable);
        this.transientRecords = new RecordReferences(transientLive);
    }

    /**
     * Each epoch uses distinct transient sequences. After a restart a client may still claim or acknowledge an old
     * sequence, which must not match another message.
     */
    public void onEpochStarted(long epoch) {
        firstTransientSequence = epoch << TRANSIENT_SEQUENCE_BITS;
    }

    /** The lane of a number, created if it is missing. */
    Lane lane(Destination destination, int number) {
        return destination.lane(number, number < LaneRange.FIRST_TRANSIENT ? 0 : firstTransientSequence);
    }

    public static @Nullable Selector parsed(String selector) {
        if (selector.isEmpty()) {
            return null;
        }
        try {
            return Selector.parse(selector);
        } catch (SelectorException e) {
            throw new IllegalStateException("a selector was accepted that does not parse: " + selector, e);
        }
    }

    public static boolean isTransient(int lane) {
        return lane >= LaneRange.FIRST_TRANSIENT;
    }

    /** The reference counts of the log that holds a lane's messages. */
    public RecordReferences records(int lane) {
        return lane < LaneRange.FIRST_TRANSIENT ? durable : transientRecords;
    }

    /** The large messages of one log. */
    public LargeMessages largeMessages(boolean transientLog) {
        return (transientLog ? transientRecords : durable).large();
    }

    public void acknowledge(Subscription subscription, LaneRange range) {
        LaneProgress progress = subscription.lane(range.lane());
        if (progress == null) {
            return;
        }
        for (long s = progress.nextPending(range.firstSequence());
                s >= 0 && s <= range.lastSequence();
                s = progress.nextPending(s + 1)) {
            acknowledge(subscription, progress, range.lane(), s);
            subscription.destination().traffic().onAcknowledged();
        }
    }

    void acknowledge(Subscription subscription, LaneProgress progress, int lane, long sequence) {
        visits++;
        subscription.forgetReleases(lane, sequence);
        subscription.setRedeliveryDueMs(lane, sequence, 0);
        int recordIndex = progress.lane().recordIndexOf(sequence);
        long dead = progress.acknowledge(sequence);
        if (dead != Lane.NONE) {
            records(lane)
                    .removeEntry(dead, recordIndex, subscription.destination().id(), lane, sequence);
        }
        subscription.signalSettled(lane, sequence);
    }

    /** Ends the retention of up to {@code atMost} entries of a lane below a sequence, and returns their number. */
    long discardRetained(Destination destination, int number, long end, long atMost) {
        Lane lane = destination.laneIfPresent(number);
        long count = 0;
        for (; count < atMost && lane != null && lane.skipGaps(end); count++) {
            long sequence = lane.retainedFrom();
            int recordIndex = lane.recordIndexOf(sequence);
            long dead = lane.letGo();
            if (dead != Lane.NONE) {
                records(number).removeEntry(dead, recordIndex, destination.id(), number, sequence);
            }
        }
        return count;
    }

    /** Removes the entries of a range from every subscription and from retention. */
    public void discard(Destination destination, LaneRange range) {
        int number = range.lane();
        Lane lane = destination.laneIfPresent(number);
        if (lane == null) {
            return;
        }
        List<Subscription> subscriptions = destination.subscriptions();
        for (long s = lane.nextLive(range.firstSequence());
                s >= 0 && s <= range.lastSequence();
                s = lane.nextLive(s + 1)) {
            int retention = lane.isRetained(s) ? 1 : 0;
            for (int i = 0; i < subscriptions.size() && lane.referencesOf(s) > retention; i++) {
                LaneProgress progress = progress(subscriptions.get(i), number);
                if (progress.isPending(s)) {
                    acknowledge(subscriptions.get(i), progress, number, s);
                    Subscription.Watcher watcher = subscriptions.get(i).watcher();
                    if (watcher != null) {
                        watcher.onDiscarded(number, s);
                    }
                }
            }
            if (retention > 0) {
                int recordIndex = lane.recordIndexOf(s);
                records(number).removeEntry(lane.discard(s), recordIndex, destination.id(), number, s);
            }
        }
    }

    /** Acknowledges up to {@code atMost} messages that are not taken; returns whether there may be more. */
    public boolean releaseSome(Subscription subscription, int atMost) {
        int left = atMost;
        for (int lane = 0; lane < LaneRange.LANES; lane++) {
            LaneProgress progress = subscription.lane(lane);
            while (progress != null && left > 0 && progress.nextUntaken(0) >= 0) {
                acknowledge(subscription, progress, lane, progress.nextUntaken(0));
                left--;
            }
        }
        return left == 0;
    }

    /**
     * Empties a lane of a destination that is being deleted, page by page instead of entry by entry. Only taken entries
     * are acknowledged singly, because dispatch must be notified of them.
     */
    public void drop(Destination destination, int number, Lane lane) {
        for (Subscription each : destination.subscriptions()) {
            LaneProgress progress = progress(each, number);
            if (progress.takenCount() > 0) {
                for (long sequence : progress.takenSequences()) {
                    acknowledge(each, progress, number, sequence);
                }
            }
        }
        records(number).removeEntries(lane, destination.id(), number);
        lane.clear();
        destination.subscriptions().forEach(each -> progress(each, number).onLaneCleared());
    }

    /** Acknowledges all messages of a subscription that is being deleted. */
    public void releaseAll(Subscription subscription) {
        for (int lane = 0; lane < LaneRange.LANES; lane++) {
            LaneProgress progress = subscription.lane(lane);
            if (progress == null) {
                continue;
            }
            for (long s = progress.nextPending(0); s >= 0; s = progress.nextPending(s + 1)) {
                acknowledge(subscription, progress, lane, s);
            }
            progress.clear();
        }
    }

    public void take(Subscription subscription, LaneRange range) {
        LaneProgress progress = progress(subscription, range.lane());
        for (long s = progress.nextPending(range.firstSequence());
                s >= 0 && s <= range.lastSequence();
                s = progress.nextPending(s + 1)) {
            if (!progress.isTaken(s)) {
                progress.take(s);
            }
        }
    }

    /** Takes delivered messages and clears their redelivery delays, regardless of the leader's clock. */
    public void takeDelivered(Subscription subscription, LaneRange range) {
        take(subscription, range);
        LaneProgress progress = progress(subscription, range.lane());
        for (long s = progress.nextPending(range.firstSequence());
                s >= 0 && s <= range.lastSequence();
                s = progress.nextPending(s + 1)) {
            subscription.setRedeliveryDueMs(range.lane(), s, 0);
        }
    }

    /** Counts a failed delivery. With a due time, the messages stay taken until the leader ends the delay. */
    public void releaseCounted(
            Subscription subscription, LaneRange range, long dueMs, long releaser, StateListener listener) {
        LaneProgress progress = progress(subscription, range.lane());
        for (long s = progress.nextPending(range.firstSequence());
                s >= 0 && s <= range.lastSequence();
                s = progress.nextPending(s + 1)) {
            subscription.countRelease(range.lane(), s, releaser);
            subscription.setRedeliveryDueMs(range.lane(), s, dueMs);
            if (dueMs == 0) {
                makeAvailable(subscription, range.lane(), s);
            } else {
                listener.onRedeliveryDelayed(subscription, range.lane(), s, dueMs);
            }
        }
    }

    /** Counts a delivery to a transaction. It is noted as the releaser, so that further restarts add nothing. */
    public void countOnce(Subscription subscription, LaneRange range, long transaction) {
        LaneProgress progress = progress(subscription, range.lane());
        for (long s = progress.nextPending(range.firstSequence());
                s >= 0 && s <= range.lastSequence();
                s = progress.nextPending(s + 1)) {
            if (subscription.releaser(range.lane(), s) != transaction) {
                subscription.countRelease(range.lane(), s, transaction);
            }
        }
    }

    /** Makes messages available again whose redelivery delay ends at or before a time. */
    public void endRedeliveryDelay(Subscription subscription, LaneRange range, long timeMs) {
        LaneProgress progress = progress(subscription, range.lane());
        for (long s = progress.nextPending(range.firstSequence());
                s >= 0 && s <= range.lastSequence();
                s = progress.nextPending(s + 1)) {
            long untilMs = subscription.redeliveryDueMs(range.lane(), s);
            if (untilMs != 0 && untilMs <= timeMs) {
                subscription.setRedeliveryDueMs(range.lane(), s, 0);
                makeAvailable(subscription, range.lane(), s);
            }
        }
    }

    public void makeAvailable(Subscription subscription, int lane, long sequence) {
        if (progress(subscription, lane).giveBack(sequence)) {
            subscription.signalReturned(lane, sequence);
        }
    }

    public LaneProgress progress(Subscription subscription, int lane) {
        lane(subscription.destination(), lane);
        LaneProgress progress = subscription.lane(lane);
        if (progress == null) {
            throw new IllegalStateException("subscription " + subscription.id() + " has no lane " + lane);
        }
        return progress;
    }

    public void assertInvariants(Destination destination, int number, Lane lane, boolean retentionIsEnding) {
        long live = 0;
        for (long s = lane.nextLive(0); s >= 0; s = lane.nextLive(s + 1)) {
            live++;
            int needers = lane.isRetained(s) ? 1 : 0;
            for (Subscription each : destination.subscriptions()) {
                needers += progress(each, number).isPending(s) ? 1 : 0;
            }
            if (needers != lane.referencesOf(s)) {
                throw new IllegalStateException(destination.name() + ", lane " + number + ", sequence " + s + ": "
                        + needers + " need it, " + lane.referencesOf(s) + " were counted");
            }
        }
        if (live != lane.liveCount()) {
            throw new IllegalStateException(destination.name() + ", lane " + number + ": " + live + " entries live, "
                    + lane.liveCount() + " counted");
        }
        boolean retains =
                number < LaneRange.FIRST_TRANSIENT && destination.settings().retains();
        if (!retentionIsEnding && retains != (lane.retainedFrom() != Lane.NEVER)) {
            throw new IllegalStateException(destination.name() + ", lane " + number + ": retains from "
                    + lane.retainedFrom() + ", its settings say " + retains);
        }
        lane.assertInvariants();
        LaneBytes bytes = lane.bytes();
        if (bytes != null) {
            bytes.assertInvariants(destination.progressIn(number));
        }
        for (Subscription each : destination.subscriptions()) {
            progress(each, number).assertInvariants();
        }
    }
}
