package io.corduroy.broker.admin;

import io.corduroy.broker.delivery.DeliveryPort;
import io.corduroy.broker.delivery.Dispatcher;
import io.corduroy.broker.delivery.RangeBuilder;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.selector.SelectorProgress;
import io.corduroy.broker.state.selector.SelectorProgress.Verdict;
import io.corduroy.broker.state.selector.SelectorView;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.log.RecordBatch;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.destination.SubscriptionAddress;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.selector.Selector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Removes the available messages of a queue or subscription, oldest first, a few per step. Messages of the transient log come last, because
 * the two logs have no common order.
 */
final class MessageRemoval implements IncrementalTasks.SteppedTask, Dispatcher.ReadWaiter {

    private static final Pattern STATED_ORIGIN =
            Pattern.compile("(?:queue|topic)://.{1," + DestinationName.MAX_NAME_LENGTH + "}");

    private final Subscription subscription;
    private final @Nullable Selector selector;
    private final DeliveryPort port;
    private final Dispatcher dispatcher;
    private final IncrementalTasks chores;
    private final Removal removal;
    private final Outcome outcome;
    private final BooleanSupplier hold;
    private final long[] next = new long[LaneRange.LANES];
    private final long[] ends = new long[LaneRange.LANES];
    private final SelectorProgress evaluation = new SelectorProgress();
    private @Nullable Predicate<Origin> origins;
    private @Nullable BiConsumer<long[], Long> counted;
    private @Nullable MoveRoom room;
    private @Nullable ChosenMessages chosen;
    private boolean includesWithheld;
    private long left;
    private long removed;

    /** Disposes of the taken messages. */
    interface Removal {
        /** Removes messages of a durable lane. */
        void remove(Subscription subscription, List<LaneRange> ranges);

        /** Removes messages of the transient log. */
        void removeTransient(Subscription subscription, List<LaneRange> ranges);
    }

    /** Receives the result. */
    interface Outcome {
        /** Reports the number of removed messages. */
        void onRemoved(long count);
    }

    MessageRemoval(
            Subscription subscription,
            @Nullable Selector selector,
            long limit,
            DeliveryPort port,
            Dispatcher dispatcher,
            IncrementalTasks chores,
            Removal removal,
            Outcome outcome) {
        this.subscription = subscription;
        this.selector = selector;
        this.left = limit;
        this.port = port;
        this.dispatcher = dispatcher;
        this.chores = chores;
        this.removal = removal;
        this.outcome = outcome;
        this.hold = dispatcher.replayWaits.holdOf(subscription);
        for (int lane = 0; lane < LaneRange.LANES; lane++) {
            LaneProgress progress = subscription.lane(lane);
            ends[lane] = progress == null ? 0 : progress.lane().nextSequence(); // excludes later messages
        }
    }

    /** Takes only messages whose origin passes a test, which sees each message that matches the selector once. */
    MessageRemoval restrictTo(Predicate<Origin> test) {
        origins = test;
        return this;
    }

    /** Takes only the given messages; null for all. */
    MessageRemoval among(@Nullable ChosenMessages given) {
        chosen = given;
        return this;
    }

    /** Takes only the messages that fit into the target of a move. */
    MessageRemoval within(MoveRoom given) {
        room = given;
        return this;
    }

    /** Also takes the messages from the stable offset on. Only for a removal that passes nothing on. */
    MessageRemoval includingWithheld() {
        includesWithheld = true;
        return this;
    }

    /** By lane, the sequence below which it looks at messages. */
    long[] ends() {
        return ends.clone();
    }

    /** Leaves the messages from these sequences on, by lane. */
    MessageRemoval below(long[] sequences) {
        Arrays.setAll(ends, lane -> Math.min(ends[lane], sequences[lane]));
        return this;
    }

    /** Adds messages that were removed in another way to the result. */
    MessageRemoval after(long count) {
        removed += count;
        return this;
    }

    /** Takes nothing. Calls back with the {@link #ends} of a removal that takes the same messages, and with their number. */
    MessageRemoval onlyCount(BiConsumer<long[], Long> whenCounted) {
        counted = whenCounted;
        return this;
    }

    @Override
    public boolean step() {
        if (dispatcher.replayWaits.defer(hold, this::onReadEnded) || (room != null && room.defers(this))) {
            return false;
        }
        @Nullable RangeBuilder[] taken = new RangeBuilder[LaneRange.LANES];
        int looked = 0;
        boolean waiting = false;
        while (looked < port.tuning().get(Threshold.ITEMS_PER_STEP)
                && left > 0
                && !waiting
                && !chores.budget.isSpent()) {
            int lane = oldestLane();
            if (lane < 0) {
                break;
            }
            waiting = !look(lane, taken);
            looked++;
        }
        remove(taken);
        if (room != null && counted == null) {
            room.onAppended();
        }
        if (waiting) {
            return false;
        }
        if ((looked == port.tuning().get(Threshold.ITEMS_PER_STEP) || chores.budget.isSpent()) && left > 0) {
            return true;
        }
        if (counted == null) {
            outcome.onRemoved(removed);
        } else {
            counted.accept(next, removed);
        }
        return false;
    }

    /** The lane whose next available message is the oldest, −1 if there is none. */
    private int oldestLane() {
        int oldest = -1;
        long oldestPosition = Long.MAX_VALUE;
        for (int lane = 0; lane < LaneRange.LANES; lane++) {
            if (lane == LaneRange.FIRST_TRANSIENT && oldest >= 0) {
                return oldest;
            }
            LaneProgress progress = subscription.isDeleted() ? null : subscription.lane(lane);
            long sequence = progress == null || next[lane] >= ends[lane] ? -1 : nextChosen(lane, progress);
            if (progress == null || sequence < 0 || sequence >= ends[lane]) {
                next[lane] = ends[lane];
                continue;
            }
            next[lane] = sequence;
            long position = progress.lane().positionOf(sequence);
            if (position < oldestPosition) {
                oldest = lane;
                oldestPosition = position;
            }
        }
        return oldest;
    }

    private long nextChosen(int lane, LaneProgress progress) {
        long sequence = nextOf(progress, next[lane]);
        while (chosen != null && sequence >= 0) {
            long wanted = chosen.next(lane, sequence);
            if (wanted == sequence) {
                break;
            }
            sequence = wanted < 0 || wanted >= ends[lane] ? -1 : nextOf(progress, wanted);
        }
        return sequence;
    }

    private long nextOf(LaneProgress progress, long from) {
        return includesWithheld ? progress.nextUntaken(from) : progress.nextAvailable(from);
    }

    /** Takes the next message of a lane, if it matches; false if its bytes have to be read first. */
    private boolean look(int lane, @Nullable RangeBuilder[] taken) {
        LaneProgress progress = subscription.lane(lane);
        if (progress == null) {
            throw new IllegalStateException("lane " + lane + " no longer exists");
        }
        long sequence = next[lane];
        Verdict verdict = Verdict.MATCH;
        long bytes = 0;
        if (selector != null || origins != null || chosen != null || (room != null && room.needsLength())) {
            long position = progress.lane().positionOf(sequence);
            RecordBatch batch = port.cached(lane, position);
            if (batch == null) {
                dispatcher.awaitRead(this, lane, position);
                return false;
            }
            MessageRecord message = new MessageRecord();
            message.read(batch.record(progress.lane().recordIndexOf(sequence)), batch.baseTimestampMs());
            verdict = test(lane, progress, sequence, message);
            bytes = port.largeMessages(lane)
                    .lengthOf(batch, position, progress.lane().recordIndexOf(sequence));
            if (room != null) {
                Destination source = subscription.destination();
                bytes = room.atTarget(bytes, source.name(), port.origin(source, progress.lane(), sequence, message));
            }
        }
        next[lane] = verdict == Verdict.UNDECIDED ? sequence : sequence + 1;
        if (verdict == Verdict.MATCH) {
            if (room != null && !room.admits(bytes)) {
                left--;
                return true;
            }
            if (counted != null) {
                removed++;
                left--;
                return true;
            }
            progress.take(sequence);
            RangeBuilder ranges = taken[lane];
            if (ranges == null) {
                ranges = new RangeBuilder();
                taken[lane] = ranges;
            }
            ranges.add(lane, sequence);
            left--;
        }
        return true;
    }

    private Verdict test(int lane, LaneProgress progress, long sequence, MessageRecord message) {
        Origin origin = port.origin(subscription.destination(), progress.lane(), sequence, message);
        SelectorView view = new SelectorView().of(message, port.logId()).movedFrom(origin);
        if (chosen != null && !chosen.includes(lane, sequence, view)) {
            return Verdict.NO_MATCH;
        }
        Verdict verdict = evaluation.test(selector, lane, sequence, view, chores.budget);
        if (verdict != Verdict.MATCH || origins == null) {
            return verdict;
        }
        chores.budget.charge(view.headerBytes());
        return origins.test(returnAddress(origin.isElsewhere() ? origin : statedOrigin(message), view))
                ? Verdict.MATCH
                : Verdict.NO_MATCH;
    }

    /** A message keeps the property that names its subscription if an application sends it elsewhere, so the topic has to fit. */
    private static Origin returnAddress(Origin origin, SelectorView message) {
        return message.value(SubscriptionAddress.PROPERTY) instanceof String text
                        && text.length() <= DestinationName.MAX_NAME_LENGTH
                ? SubscriptionAddress.parse(text)
                        .filter(address -> covers(address.topicName(), origin.destination()))
                        .map(address -> new Origin(address.toString(), ""))
                        .orElse(origin)
                : origin;
    }

    private static boolean covers(DestinationName topic, String origin) {
        return origin.equals(Origin.textOf(topic))
                || (TopicPattern.isWildcardTopic(topic) && !origin.startsWith("queue://"));
    }

    /** A dead letter that was migrated or imported has not moved here, and names its origin in a property. */
    private Origin statedOrigin(MessageRecord message) {
        return new SelectorView().of(message, port.logId()).value(Origin.DESTINATION_PROPERTY) instanceof String stated
                        && STATED_ORIGIN.matcher(stated).matches()
                        && !stated.equals(
                                Origin.textOf(subscription.destination().name()))
                ? new Origin(stated, "")
                : Origin.HERE;
    }

    /** Removes the taken messages. */
    private void remove(@Nullable RangeBuilder[] taken) {
        List<LaneRange> records = new ArrayList<>();
        List<LaneRange> withoutRecord = new ArrayList<>();
        for (int lane = 0; lane < taken.length; lane++) {
            RangeBuilder ranges = taken[lane];
            if (ranges != null) {
                boolean durable = subscription.isDurable(lane);
                (durable ? records : withoutRecord).addAll(ranges.build());
            }
        }
        if (!withoutRecord.isEmpty()) {
            removal.removeTransient(subscription, withoutRecord);
            removed += count(withoutRecord);
        }
        if (!records.isEmpty()) {
            removal.remove(subscription, records);
            removed += count(records);
        }
    }

    private static long count(List<LaneRange> ranges) {
        long count = 0;
        for (LaneRange range : ranges) {
            count += range.count();
        }
        return count;
    }

    @Override
    public void onReadEnded() {
        chores.add(this);
    }
}
