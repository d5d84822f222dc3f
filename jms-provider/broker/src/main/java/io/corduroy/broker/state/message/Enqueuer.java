package io.corduroy.broker.state.message;

import io.corduroy.broker.collection.NumberMap;
import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.lane.LaneBytes;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.broker.record.KafkaBatchRecord;
import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.record.RelocatedRecord;
import io.corduroy.broker.record.Varints;
import io.corduroy.broker.schedule.DelayedMessage;
import io.corduroy.broker.state.client.ClientState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.StreamIndex;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.destination.TopicRoutes;
import io.corduroy.broker.state.selector.FanOutBudget;
import io.corduroy.broker.state.selector.SelectorView;
import io.corduroy.broker.state.transaction.Transaction;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.log.RecordBatch;
import io.corduroy.protocol.stream.Streams;
import io.corduroy.selector.Selector;
import io.corduroy.selector.SelectorTable;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Appends messages to the lanes of their destination and its wildcard topics, and offers them to the subscriptions that want them. */
public final class Enqueuer {
    private final LaneStore lanes;
    private final TopicRoutes routes;
    private final Tuning tuning;
    public final SelectorView view = new SelectorView().atLevel(ClusterLevel.L1);

    /** Called when a message enters a subscription that may have {@code drop-oldest}; set by the leader. */
    public Consumer<Subscription> overflowWatcher = subscription -> {};

    /** The subscriptions of a topic that get the message which is being appended. */
    private final List<Subscription> wanted = new ArrayList<>();

    /** Part of the JMSMessageID that selectors see. */
    private final LongSupplier logId;

    public final FanOutBudget fanOut;
    /** Timestamp of the batch being applied. */
    private long appliedMs;

    /** The batch of the durable log that is being applied: the only one that every replica has in memory. */
    private @Nullable RecordBatch applying;

    /** The headers that this batch has copied, by the address of their message. Null if there are none. */
    private @Nullable NumberMap<ByteBuffer> copiedHeaders;

    /** The cached batches of the transient log, by position. */
    public LongFunction<@Nullable RecordBatch> transientBatches = position -> null;

    private final MessageRecord reread = new MessageRecord();

    Enqueuer(LaneStore lanes, TopicRoutes routes, LongSupplier logId, Tuning tuning) {
        this.lanes = lanes;
        this.routes = routes;
        this.logId = logId;
        this.tuning = tuning;
        fanOut = new FanOutBudget(tuning);
    }

    /** Starts a batch; its timestamp is the arrival time of the entries that it adds. */
    public void onApplying(RecordBatch batch) {
        applying = batch;
        appliedMs = batch.baseTimestampMs();
        fanOut.onBatch();
    }

    public void onApplied() {
        applying = null;
        copiedHeaders = null;
    }

    public void applyHeaderCopied(ByteBuffer record) {
        copiedHeaders = copiedHeaders == null ? new NumberMap<>() : copiedHeaders;
        copiedHeaders.put(Varints.get(record), record.slice());
    }

    public long appliedMs() {
        return appliedMs;
    }

    /** Appends a message that was committed, moved or copied. */
    public void enqueueStored(
            Destination destination,
            int laneNumber,
            long position,
            int index,
            int recordBytes,
            long expirationMs,
            @Nullable ClientState sender) {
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

    /** Appends a stored message to a topic for one subscription, whatever its selector is. */
    void enqueueFor(Subscription only, int laneNumber, long position, int index, int recordBytes, long expirationMs) {
        wanted.clear();
        wanted.add(only);
        append(only.destination(), laneNumber, position, index, recordBytes, expirationMs, 1);
    }

    /** Appends a message that has become due, for the subscriptions that existed when it was sent. */
    public void enqueue(Destination destination, DelayedMessage message) {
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
        MessageRecord message =
                destination.table.bySelector() == null ? null : readIfAtHand(laneNumber, position, index);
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
        RecordBatch batch = LaneStore.isTransient(lane) ? transientBatches.apply(position) : applying;
        ByteBuffer copy = LaneStore.isTransient(lane) || copiedHeaders == null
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
    public int enqueuePlain(@Nullable Destination queue, Transaction.Sends sends, int from) {
        int number = sends.lanes[from];
        if (queue == null
                || !queue.isQueue()
                || queue.subscriptions().size() != 1
                || queue.recipient() != null
                || queue.settings().retains()
                || queue.settings().stream()
                || queue.dropsOldest()
                || queue.settings().maxBytes() > 0
                || !isPlain(sends, from, queue.id(), number)) {
            return from;
        }
        Subscription subscription = queue.subscriptions().get(0);
        LaneProgress progress = lanes.progress(subscription, number);
        int next = from;
        do {
            long sequence = progress.lane()
                    .append(sends.positions[next], sends.recordIndexes[next], 1, sends.expirations[next], 0, appliedMs);
            progress.onAppended(sequence, true);
            queue.traffic().onSent(1);
        } while (++next < sends.count && isPlain(sends, next, queue.id(), number));
        queue.onUsed(lanes.uses);
        subscription.signal(number);
        return next;
    }

    private boolean isPlain(Transaction.Sends sends, int send, int destination, int lane) {
        return sends.destinations[send] == destination
                && sends.lanes[send] == lane
                && sends.dueTimes[send] == 0
                && sends.duplicateId(send) == null
                && !lanes.records(lane).large().isAt(sends.positions[send], sends.recordIndexes[send]);
    }

    /** Appends the message of the record that is being applied. */
    public void enqueue(
            Destination destination,
            int laneNumber,
            long position,
            int index,
            @Nullable ClientState sender,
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

    private static Predicate<Subscription> addressees(@Nullable ClientState sender, MessageRecord message) {
        return each -> !each.isLocal(sender) && (each.isDurable() || !message.repeated());
    }

    /** Appends a message of an open Kafka transaction to a stream. It enters the wildcard topics with the commit. */
    public void enqueueUndecided(Destination stream, long position, int index, MessageRecord message) {
        int needers = countWanting(stream, Streams.LANE, addressees(null, message), message);
        append(stream, Streams.LANE, position, index, message.recordBytes(), 0, needers);
        indexTime(stream, message, message.recordBytes());
    }

    /** Appends the messages of a stored Kafka batch. Selectors are evaluated at dispatch. */
    public void enqueueKafkaBatch(Destination topic, long position, KafkaBatchRecord batch, boolean undecided) {
        int needers = countWanting(topic, Streams.LANE, each -> true, null);
        int bytes = batch.bytesPerMessage();
        int count = batch.count();
        onArrival(topic, count);
        Lane lane = lanes.lane(topic, Streams.LANE);
        long first = lane.appendRun(position, KafkaBatchRecord.INDEX, count, needers, bytes, appliedMs);
        if (needers > 0 || lane.retainedFrom() != Lane.NEVER) {
            lanes.records(Streams.LANE).addPlainEntries(position, count);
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
    public void enqueueToWildcards(Destination stream, long offset) {
        Lane lane = lanes.lane(stream, Streams.LANE);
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
    public void onStable(Destination stream) {
        stream.subscriptions().forEach(each -> onAvailable(each, Streams.LANE));
        stream.streamIndex().signal();
    }

    /** Tells dispatch, and whatever else takes a subscription's messages, that a lane has new ones. */
    public void onAvailable(Subscription subscription, int lane) {
        subscription.signal(lane);
        routes.onAvailable(subscription);
        if (subscription.destination().dropsOldest()) {
            overflowWatcher.accept(subscription);
        }
    }

    /** A wildcard topic may have groups once a topic that has them feeds it. That is replicated state, so only the durable log sets it. */
    private List<Destination> wildcardsEntered(Destination destination, int lane) {
        List<Destination> wildcards = routes.wildcardsOf(destination);
        if (destination.hasHadGroups() && !LaneStore.isTransient(lane)) {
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
        Lane lane = lanes.lane(destination, laneNumber);
        boolean retains = lane.retainedFrom() != Lane.NEVER;
        LaneBytes totals = lane.bytes();
        long bytes = (retains || totals != null) && recordBytes > 0
                ? recordBytes + lanes.records(laneNumber).large().bodyBytesAt(position, index)
                : 0;
        long sequence = lane.append(position, index, needers, expirationMs, bytes, appliedMs);
        if (needers > 0 || retains) {
            lanes.records(laneNumber).addEntry(position, index, destination.id(), laneNumber, sequence);
        }
        offer(destination, laneNumber, sequence, 1);
        if (totals != null && !totals.isComplete()) {
            lanes.uncounted.add(destination);
        }
    }

    private void onArrival(Destination destination, int count) {
        destination.traffic().onSent(count);
        destination.onUsed(lanes.uses);
    }

    /** Makes new entries pending for the subscriptions that want them. */
    private void offer(Destination destination, int laneNumber, long firstSequence, int count) {
        List<Subscription> getting = destination.isQueue() ? destination.subscriptions() : wanted;
        boolean excluded = getting.size() < destination.subscriptions().size();
        for (int entry = 0; entry < count && excluded; entry++) {
            lanes.lane(destination, laneNumber).exclude(firstSequence + entry, destination.slotCount());
        }
        for (int i = 0; i < getting.size(); i++) {
            LaneProgress progress = lanes.progress(getting.get(i), laneNumber);
            for (int entry = 0; entry < count; entry++) {
                progress.onWanted(firstSequence + entry, excluded);
            }
            onAvailable(getting.get(i), laneNumber);
        }
        lanes.visits += (long) (count - 1) * getting.size();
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
        SelectorTable<Subscription> table = topic.table.bySelector();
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
        lanes.visits += subscriptions.size();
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
}
