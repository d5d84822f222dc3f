package io.corduroy.broker.state;

import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.lane.LaneBytes;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.broker.record.KafkaBatchRecord;
import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.record.RelocatedRecord;
import io.corduroy.broker.record.Varints;
import io.corduroy.broker.schedule.DelayedMessage;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.log.RecordBatch;
import io.corduroy.protocol.LaneRange;
import io.corduroy.protocol.stream.Streams;
import io.corduroy.selector.Selector;
import io.corduroy.selector.SelectorException;
import io.corduroy.selector.SelectorTable;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Enqueues, acknowledges and returns messages, and keeps the logs' live record counts up to date. */
final class Lanes {
    /** Lanes from here on hold messages of the transient log. */
    static final int FIRST_TRANSIENT = LaneRange.FIRST_VOLATILE;

    private static final int TRANSIENT_SEQUENCE_BITS = 32;

    private final RecordReferences durable;
    private final RecordReferences transientRecords;
    final SelectorView view = new SelectorView().atLevel(ClusterLevel.L1);
    final Tuning tuning;
    final TopicRoutes routes;
    /** Called when a message enters a subscription that may have {@code drop-oldest}; set by the leader. */
    Consumer<Subscription> overflowWatcher = subscription -> {};

    /** Destinations whose byte totals may lack some messages, until a leader has counted them. */
    final Set<Destination> uncounted = new LinkedHashSet<>();

    boolean hasHadKafkaBatches;

    /** The subscriptions of a topic that get the message which is being appended. */
    private final List<Subscription> wanted = new ArrayList<>();

    /** How often a subscription was considered for a message, or an entry was removed. */
    long visits;

    /** Part of the JMSMessageID that selectors see. */
    private final LongSupplier logId;

    private long firstTransientSequence;

    final FanOutBudget fanOut;
    /** Timestamp of the batch being applied. */
    private long appliedMs;

    /** The batch of the durable log that is being applied: the only one that every replica has in memory. */
    private @Nullable RecordBatch applying;

    /** The headers that this batch has copied, by the address of their message. Null if there are none. */
    private @Nullable NumberMap<ByteBuffer> copiedHeaders;

    /** The cached batches of the transient log, by position. */
    LongFunction<@Nullable RecordBatch> transientBatches = position -> null;

    private final MessageRecord reread = new MessageRecord();

    final UseClock uses = new UseClock();

    Lanes(Liveness durable, Liveness transientLive, LongSupplier logId, Tuning tuning) {
        this.tuning = tuning;
        routes = new TopicRoutes(tuning);
        fanOut = new FanOutBudget(tuning);
        this.logId = logId;
        this.durable = new RecordReferences(durable);
        this.transientRecords = new RecordReferences(transientLive);
    }

    /**
     * Each epoch uses distinct transient sequences. After a restart a client may still claim or acknowledge an old
     * sequence, which must not match another message.
     */
    void onEpochStarted(long epoch) {
        firstTransientSequence = epoch << TRANSIENT_SEQUENCE_BITS;
    }

    /** Starts a batch; its timestamp is the arrival time of the entries that it adds. */
    void onApplying(RecordBatch batch) {
        applying = batch;
        appliedMs = batch.baseTimestampMs();
        fanOut.onBatch();
    }

    void onApplied() {
        applying = null;
        copiedHeaders = null;
    }

    void applyHeaderCopied(ByteBuffer record) {
        copiedHeaders = copiedHeaders == null ? new NumberMap<>() : copiedHeaders;
        copiedHeaders.put(Varints.get(record), record.slice());
    }

    long appliedMs() {
        return appliedMs;
    }

    private Lane lane(Destination destination, int number) {
        return destination.lane(number, number < FIRST_TRANSIENT ? 0 : firstTransientSequence);
    }

    static @Nullable Selector parsed(String selector) {
        if (selector.isEmpty()) {
            return null;
        }
        try {
            return Selector.parse(selector);
        } catch (SelectorException e) {
            throw new IllegalStateException("a selector was accepted that does not parse: " + selector, e);
        }
    }

    static boolean isTransient(int lane) {
        return lane >= FIRST_TRANSIENT;
    }

    /** The reference counts of the log that holds a lane's messages. */
    RecordReferences records(int lane) {
        return lane < FIRST_TRANSIENT ? durable : transientRecords;
    }

    /** The large messages of one log. */
    LargeMessages largeMessages(boolean transientLog) {
        return (transientLog ? transientRecords : durable).large();
    }

    /** Appends a message that was committed, moved or copied. */
    void enqueueStored(
            Destination destination,
            int laneNumber,
            long position,
            int index,
            int recordBytes,
            long expirationMs,
            @Nullable Client sender) {
        // A server's own client commits a transaction to a topic only to relay messages, which must not go back.
        boolean relayed = sender != null && sender.instance().isInternal();
        enqueueLater(
                destination,
                laneNumber,
                position,
                index,
                recordBytes,
                expirationMs,
                each -> !each.isLocal(sender) && !(relayed && each.isRelay()));
    }

    /** Appends a message that has become due, for the subscriptions that existed when it was sent. */
    void enqueue(Destination destination, DelayedMessage message) {
        DelayedMessage.Sender sender = message.sender();
        enqueueLater(
                destination,
                message.lane(),
                message.position(),
                message.recordIndex(),
                message.recordBytes(),
                message.expirationMs(),
                each -> message.concerns(each.id())
                        && (sender == null || !each.isLocal(sender.instance(), sender.clientId())));
    }

    /** Appends a message that an earlier record holds. Unless that is at hand, its selectors are left to the leader's sweep. */
    private void enqueueLater(
            Destination destination,
            int laneNumber,
            long position,
            int index,
            int recordBytes,
            long expirationMs,
            Predicate<Subscription> addressed) {
        MessageRecord message = destination.bySelector() == null ? null : readIfAtHand(laneNumber, position, index);
        int needers = destination.isQueue()
                ? destination.subscriptions().size()
                : countWanting(destination, laneNumber, addressed, message);
        append(destination, laneNumber, position, index, recordBytes, expirationMs, needers);
        indexTime(destination, null, recordBytes);
        for (Destination wildcard : wildcardsEntered(destination, laneNumber)) {
            enqueueLater(wildcard, laneNumber, position, index, recordBytes, expirationMs, addressed);
        }
    }

    /** Leaves out a forwarded message, because only the sweep shows its origin to selectors. */
    private @Nullable MessageRecord readIfAtHand(int lane, long position, int index) {
        RecordBatch batch = isTransient(lane) ? transientBatches.apply(position) : applying;
        ByteBuffer copy = isTransient(lane) || copiedHeaders == null
                ? null
                : copiedHeaders.get(RelocatedRecord.address(position, index));
        if (copy != null) {
            ByteBuffer header = copy.duplicate();
            reread.read(header, Varints.getZigzag(header));
        } else if (routes.looksUp && batch != null && batch.position() == position && !KafkaBatchRecord.isIn(batch)) {
            reread.read(batch.record(index), batch.baseTimestampMs());
        } else {
            return null;
        }
        return reread.origin().isElsewhere() ? null : reread;
    }

    /**
     * Moves consecutive sends of a committed transaction into one lane of a queue, as far as they need nothing but an entry. Their
     * records stay live, so this skips most of the work of {@link #enqueue}: a commit cannot be applied in slices.
     *
     * @return the index after the last send that it has moved; {@code from} if there is none
     */
    int enqueuePlain(@Nullable Destination queue, Transaction.Sends sends, int from) {
        int number = sends.lanes[from];
        if (queue == null
                || !queue.isQueue()
                || queue.subscriptions().size() != 1
                || queue.settings().retains()
                || queue.settings().stream()
                || queue.dropsOldest()
                || queue.settings().maxBytes() > 0
                || !isPlain(sends, from, queue.id(), number)) {
            return from;
        }
        Subscription subscription = queue.subscriptions().get(0);
        LaneProgress progress = progress(subscription, number);
        int next = from;
        do {
            long sequence = progress.lane()
                    .append(sends.positions[next], sends.recordIndexes[next], 1, sends.expirations[next], 0, appliedMs);
            progress.onAppended(sequence, true);
            queue.traffic().onSent(1);
        } while (++next < sends.count && isPlain(sends, next, queue.id(), number));
        queue.onUsed(uses);
        subscription.signal(number);
        return next;
    }

    private boolean isPlain(Transaction.Sends sends, int send, int destination, int lane) {
        return sends.destinations[send] == destination
                && sends.lanes[send] == lane
                && sends.dueTimes[send] == 0
                && sends.duplicateId(send) == null
                && !records(lane).large().isAt(sends.positions[send], sends.recordIndexes[send]);
    }

    /** Appends the message of the record that is being applied. */
    void enqueue(
            Destination destination,
            int laneNumber,
            long position,
            int index,
            @Nullable Client sender,
            MessageRecord message) {
        int needers = destination.isQueue()
                ? destination.subscriptions().size()
                : countWanting(destination, laneNumber, addressees(sender, message), message);
        append(destination, laneNumber, position, index, message.recordBytes(), message.expirationMs(), needers);
        indexTime(destination, message, message.recordBytes());
        for (Destination wildcard : wildcardsEntered(destination, laneNumber)) {
            enqueue(wildcard, laneNumber, position, index, sender, message);
        }
    }

    private static Predicate<Subscription> addressees(@Nullable Client sender, MessageRecord message) {
        return each -> !each.isLocal(sender) && (each.isDurable() || !message.repeated());
    }

    /** Appends a message of an open Kafka transaction to a stream. It enters the wildcard topics with the commit. */
    void enqueueUndecided(Destination stream, long position, int index, MessageRecord message) {
        int needers = countWanting(stream, Streams.LANE, addressees(null, message), message);
        append(stream, Streams.LANE, position, index, message.recordBytes(), 0, needers);
        indexTime(stream, message, message.recordBytes());
    }

    /** Appends the messages of a stored Kafka batch. Selectors are evaluated at dispatch. */
    void enqueueKafkaBatch(Destination topic, long position, KafkaBatchRecord batch, boolean undecided) {
        int needers = countWanting(topic, Streams.LANE, each -> true, null);
        int bytes = batch.bytesPerMessage();
        int count = batch.count();
        onArrival(topic, count);
        Lane lane = lane(topic, Streams.LANE);
        long first = lane.appendRun(position, KafkaBatchRecord.INDEX, count, needers, bytes, appliedMs);
        if (needers > 0 || lane.retainedFrom() != Lane.NEVER) {
            durable.addPlainEntries(position, count);
        }
        offer(topic, Streams.LANE, first, count);
        if (topic.settings().stream()) {
            topic.streamIndex().onAppended(first, count, batch.highestTimestampMs(), bytes, topic.startOffset());
        }
        if (!undecided) {
            wildcardsEntered(topic, Streams.LANE).forEach(each -> enqueueKafkaBatch(each, position, batch, false));
        }
    }

    /** Passes a committed message of a Kafka transaction on to the wildcard topics. */
    void enqueueToWildcards(Destination stream, long offset) {
        Lane lane = lane(stream, Streams.LANE);
        if (lane.referencesOf(offset) > 0) {
            for (Destination wildcard : wildcardsEntered(stream, Streams.LANE)) {
                enqueueStored(
                        wildcard,
                        Streams.LANE,
                        lane.positionOf(offset),
                        lane.recordIndexOf(offset),
                        (int) lane.lengthOf(offset),
                        0,
                        null);
            }
        }
    }

    /** The stable offset of a stream has risen. */
    void onStable(Destination stream) {
        stream.subscriptions().forEach(each -> onAvailable(each, Streams.LANE));
        stream.streamIndex().signal();
    }

    /** Tells dispatch, and whatever else takes a subscription's messages, that a lane has new ones. */
    void onAvailable(Subscription subscription, int lane) {
        subscription.signal(lane);
        routes.onAvailable(subscription);
        if (subscription.destination().dropsOldest()) {
            overflowWatcher.accept(subscription);
        }
    }

    /** A wildcard topic may have groups once a topic that has them feeds it. That is replicated state, so only the durable log sets it. */
    private List<Destination> wildcardsEntered(Destination destination, int lane) {
        List<Destination> wildcards = routes.wildcardsOf(destination);
        if (destination.hasHadGroups() && !isTransient(lane)) {
            wildcards.forEach(Destination::onGroup);
        }
        return wildcards;
    }

    private static void indexTime(Destination destination, @Nullable MessageRecord message, int recordBytes) {
        if (destination.settings().stream()) {
            StreamIndex times = destination.streamIndex();
            long boundMs = message == null ? times.highestDeferredMs() : message.timestampMs();
            times.onAppended(destination.endOffset() - 1, boundMs, recordBytes, destination.startOffset());
        }
    }

    private void append(
            Destination destination,
            int laneNumber,
            long position,
            int index,
            int recordBytes,
            long expirationMs,
            int needers) {
        onArrival(destination, 1);
        Lane lane = lane(destination, laneNumber);
        boolean retains = lane.retainedFrom() != Lane.NEVER;
        LaneBytes totals = lane.bytes();
        long bytes = (retains || totals != null) && recordBytes > 0
                ? recordBytes + records(laneNumber).large().bodyBytesAt(position, index)
                : 0;
        long sequence = lane.append(position, index, needers, expirationMs, bytes, appliedMs);
        if (needers > 0 || retains) {
            records(laneNumber).addEntry(position, index, destination.id(), laneNumber, sequence);
        }
        offer(destination, laneNumber, sequence, 1);
        if (totals != null && !totals.isComplete()) {
            uncounted.add(destination);
        }
    }

    private void onArrival(Destination destination, int count) {
        destination.traffic().onSent(count);
        destination.onUsed(uses);
    }

    /** Makes new entries pending for the subscriptions that want them. */
    private void offer(Destination destination, int laneNumber, long firstSequence, int count) {
        List<Subscription> getting = destination.isQueue() ? destination.subscriptions() : wanted;
        boolean excluded = getting.size() < destination.subscriptions().size();
        for (int entry = 0; entry < count && excluded; entry++) {
            lane(destination, laneNumber).exclude(firstSequence + entry, destination.slotCount());
        }
        for (int i = 0; i < getting.size(); i++) {
            LaneProgress progress = progress(getting.get(i), laneNumber);
            for (int entry = 0; entry < count; entry++) {
                progress.onWanted(firstSequence + entry, excluded);
            }
            onAvailable(getting.get(i), laneNumber);
        }
        visits += (long) (count - 1) * getting.size();
        wanted.clear();
    }

    /**
     * Fills {@link #wanted}, and returns its size.
     *
     * @param addressed the subscriptions that get the message if their selectors accept it
     * @param message null if it cannot be read now
     */
    private int countWanting(
            Destination topic, int lane, Predicate<Subscription> addressed, @Nullable MessageRecord message) {
        wanted.clear();
        if (message != null) {
            view.of(message, logId.getAsLong());
        }
        SelectorTable<Subscription> table = topic.bySelector();
        if (table == null || message == null || !routes.looksUp) {
            consider(topic.subscriptions(), lane, addressed, message != null);
        } else {
            consider(table.unindexed(), lane, addressed, true);
            consider(table.lookUp(view.reading(table.identifiers(), tuning)), lane, addressed, true);
        }
        return wanted.size();
    }

    private void consider(
            List<Subscription> subscriptions, int lane, Predicate<Subscription> addressed, boolean inView) {
        visits += subscriptions.size();
        for (int i = 0; i < subscriptions.size(); i++) {
            Subscription each = subscriptions.get(i);
            if (addressed.test(each) && matches(each, lane, inView)) {
                wanted.add(each);
            }
        }
    }

    private boolean matches(Subscription subscription, int lane, boolean inView) {
        Selector selector = subscription.selector();
        if (selector == null) {
            return true;
        }
        if (inView) {
            long cost = selector.cost(view.headerBytes());
            if (fanOut.admits(cost, subscription.isDurable(lane))) {
                return fanOut.matches(selector, view, cost);
            }
        }
        subscription.markUnfiltered(lane);
        return true;
    }

    void acknowledge(Subscription subscription, LaneRange range) {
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
    void discard(Destination destination, LaneRange range) {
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
    boolean releaseSome(Subscription subscription, int atMost) {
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
    void drop(Destination destination, int number, Lane lane) {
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
    void releaseAll(Subscription subscription) {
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

    void take(Subscription subscription, LaneRange range) {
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
    void takeDelivered(Subscription subscription, LaneRange range) {
        take(subscription, range);
        LaneProgress progress = progress(subscription, range.lane());
        for (long s = progress.nextPending(range.firstSequence());
                s >= 0 && s <= range.lastSequence();
                s = progress.nextPending(s + 1)) {
            subscription.setRedeliveryDueMs(range.lane(), s, 0);
        }
    }

    /** Counts a failed delivery. With a due time, the messages stay taken until the leader ends the delay. */
    void releaseCounted(Subscription subscription, LaneRange range, long dueMs, long releaser, StateListener listener) {
        LaneProgress progress = progress(subscription, range.lane());
        for (long s = progress.nextPending(range.firstSequence());
                s >= 0 && s <= range.lastSequence();
                s = progress.nextPending(s + 1)) {
            subscription.countRelease(range.lane(), s, releaser);
            subscription.setRedeliveryDueMs(range.lane(), s, dueMs);
            if (dueMs == 0) {
                makeAvailable(subscription, range.lane(), s);
            } else {
                listener.onResting(subscription, range.lane(), s, dueMs);
            }
        }
    }

    /** Counts a delivery to a transaction. It is noted as the releaser, so that further restarts add nothing. */
    void countOnce(Subscription subscription, LaneRange range, long transaction) {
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
    void endRedeliveryDelay(Subscription subscription, LaneRange range, long timeMs) {
        LaneProgress progress = progress(subscription, range.lane());
        for (long s = progress.nextPending(range.firstSequence());
                s >= 0 && s <= range.lastSequence();
                s = progress.nextPending(s + 1)) {
            long untilMs = subscription.restsUntilMs(range.lane(), s);
            if (untilMs != 0 && untilMs <= timeMs) {
                subscription.setRedeliveryDueMs(range.lane(), s, 0);
                makeAvailable(subscription, range.lane(), s);
            }
        }
    }

    void makeAvailable(Subscription subscription, int lane, long sequence) {
        if (progress(subscription, lane).giveBack(sequence)) {
            subscription.signalReturned(lane, sequence);
        }
    }

    LaneProgress progress(Subscription subscription, int lane) {
        lane(subscription.destination(), lane);
        LaneProgress progress = subscription.lane(lane);
        if (progress == null) {
            throw new IllegalStateException("subscription " + subscription.id() + " has no lane " + lane);
        }
        return progress;
    }

    void assertInvariants(Destination destination, int number, Lane lane, boolean retentionIsEnding) {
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
        boolean retains = number < FIRST_TRANSIENT && destination.settings().retains();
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
