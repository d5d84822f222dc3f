package io.corduroy.broker.state;

import io.corduroy.broker.collection.MessageKey;
import io.corduroy.broker.index.LaneEntry;
import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.lane.LaneBytes;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.record.CompactionMark;
import io.corduroy.broker.record.Feature;
import io.corduroy.broker.record.MalformedRecordException;
import io.corduroy.broker.record.NameFields;
import io.corduroy.broker.record.RecordFields;
import io.corduroy.broker.record.SettingOrigins;
import io.corduroy.broker.record.Varints;
import io.corduroy.broker.schedule.DelayedMessage;
import io.corduroy.broker.schedule.Schedule;
import io.corduroy.broker.state.checkpoint.ItemType;
import io.corduroy.broker.state.client.ClientState;
import io.corduroy.broker.state.client.ProducerSequences;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.duplicate.DuplicateId;
import io.corduroy.broker.state.duplicate.DuplicateWindow;
import io.corduroy.broker.state.kafka.StoredGroup;
import io.corduroy.broker.state.message.LaneStore;
import io.corduroy.broker.state.message.LargeMessage;
import io.corduroy.broker.state.message.LargeMessages;
import io.corduroy.broker.state.transaction.CommitDecision;
import io.corduroy.broker.state.transaction.Transaction;
import io.corduroy.broker.state.transaction.XaBranchTable;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.LaneRange;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads into an empty state what {@link StateWriter} wrote, entry by entry. */
public final class StateReader {
    /** Non-durable subscriptions do not survive a restart, so none predates a restored message. */
    private static final int NO_TRANSIENT_SUBSCRIPTION = 0;

    private final PartitionState state;
    private boolean ended;
    private boolean hasDelayedBytes;
    // The lane that is being read, and how many subscriptions may need its entries.
    private @Nullable Destination destination;
    private int laneNumber;
    private int needers;
    private long lastPosition;
    private @Nullable LargeMessage large;

    /** The state must be empty. */
    public StateReader(PartitionState state) {
        this.state = state;
    }

    /**
     * Reads the next entry.
     *
     * @throws IllegalStateException if it is malformed or has an unsupported version
     */
    public void accept(ByteBuffer entry) {
        try {
            while (entry.hasRemaining()) {
                item(entry);
            }
        } catch (MalformedRecordException e) {
            throw new IllegalStateException("the checkpoint holds " + e.getMessage(), e);
        }
    }

    /** Whether the last entry was read. */
    public boolean hasEnded() {
        return ended;
    }

    private void item(ByteBuffer in) {
        int type = Varints.getInt(in);
        switch (type) {
            case ItemType.HEADER -> header(in);
            case ItemType.RESTORED -> state.attachments.restoreNumber = Varints.get(in);
            case ItemType.SPLIT -> state.split().read(in);
            case ItemType.ELSEWHERE -> state.split().readElsewhere(in);
            case ItemType.KAFKA_BATCHES -> state.lanes.hasHadKafkaBatches = true;
            case ItemType.MIRROR_POSITION -> state.mirrors().applyPosition(in);
            case ItemType.FENCE -> state.mirrors().readFence(in);
            case ItemType.CLIENT -> client(in);
            case ItemType.PRODUCER -> producer(in);
            case ItemType.DESTINATION -> destination(in);
            case ItemType.SUBSCRIPTION -> subscription(in);
            case ItemType.LANE -> lane(in);
            case ItemType.ENTRIES -> entries(in);
            case ItemType.LANE_END -> currentLane().skipTo(Varints.get(in), lastPosition);
            case ItemType.PROGRESS -> progress(in);
            case ItemType.TRANSACTION -> transaction(in);
            case ItemType.END -> end();
            case ItemType.SETTINGS -> settings(in);
            case ItemType.DELAYED_SEND -> delayedSend(in);
            case ItemType.SCHEDULED -> scheduled(in);
            case ItemType.SCHEDULE_RUN -> state.schedules.of(false).restore(true, in);
            case ItemType.SCHEDULE_PAGE -> state.schedules.of(false).restore(false, in);
            case ItemType.DELAYED_COUNT -> delayedCount(in);
            case ItemType.MORE_SENDS -> sends(transactionOf(Varints.get(in)), in);
            case ItemType.MORE_ACKNOWLEDGMENTS -> acknowledgments(transactionOf(Varints.get(in)), in);
            case ItemType.MORE_COUNTS -> counts(subscriptionOf(Varints.get(in)), in);
            case ItemType.RELEASERS -> releasers(subscriptionOf(Varints.get(in)), in);
            case ItemType.REDELIVERY_DELAY -> delayed(in);
            case ItemType.DEPARTED -> departed(in);
            case ItemType.PREPARED -> state.preparations.applyPrepared(in);
            case ItemType.DECISION ->
                state.preparations.remember(new CommitDecision(
                        Varints.get(in), TwoPhaseCommitState.name(in), TwoPhaseCommitState.partitions(in)));
            case ItemType.DENIED -> state.preparations.deny(TwoPhaseCommitState.name(in));
            case ItemType.LARGE -> large(in);
            case ItemType.CHUNKS -> chunks(in);
            case ItemType.RETAINED_FROM -> currentLane().restoreRetainedFrom(Varints.get(in));
            case ItemType.RETAINED -> retained(in);
            case ItemType.DUPLICATES ->
                duplicates(
                        state.duplicates.durable, destinationOf(Varints.get(in)).id(), in);
            case ItemType.RESEND_IDS -> duplicates(state.duplicates.resends.durable, Varints.getInt(in), in);
            case ItemType.SEND_DUPLICATE_ID -> namedSend(in);
            case ItemType.BRANCH -> state.preparations.applyBranchPrepared(in, () -> false);
            case ItemType.BRANCH_PART -> state.preparations.applyBranchPrepared(in, () -> true);
            case ItemType.BRANCH_OUTCOME -> state.preparations.branches().remember(XaBranchTable.outcome(in));
            case ItemType.REGISTRATIONS -> state.dispatchHistory().readRegistrations(in);
            case ItemType.EPOCH_ENDING -> state.dispatchHistory().setEpochEnding(true);
            case ItemType.ACCESS_POLICY -> state.access().applyPolicy(in);
            case ItemType.CLIENT_OWNER -> state.access().applyClientOwner(in);
            case ItemType.SUBSCRIPTION_OWNER -> state.access().applySubscriptionOwner(in);
            case ItemType.BRANCH_OWNER -> state.access().readBranchOwner(in);
            case ItemType.PRODUCER_STATE -> state.batches().producers().read(in);
            case ItemType.REPLAY -> state.replays().readReplay(in);
            case ItemType.REWOUND -> state.replays().readRewound(in);
            case ItemType.FORKED -> state.replays().forks.read(in);
            case ItemType.FORK_TARGET -> state.replays().forks.onStarted(destinationOf(Varints.get(in)));
            case ItemType.COMPACTED -> destinationOf(Varints.get(in)).onCompacted(CompactionMark.read(in));
            case ItemType.MOVABLE -> state.movableTopics().add(destinationOf(Varints.get(in)));
            case ItemType.GATHERED -> destinationOf(Varints.get(in)).onMoved(Varints.get(in));
            case ItemType.HORIZON -> state.horizons().read(in);
            case ItemType.EPOCH -> state.epochs().read(in);
            case ItemType.DELETED_SOURCE -> state.deletedSources().read(in);
            case ItemType.ZONES -> state.traceIndex().zones().read(in);
            case ItemType.REMOVED_ENTRIES -> state.traceIndex().removed().read(in);
            case ItemType.STREAM_INDEX ->
                destinationOf(Varints.get(in)).streamIndex().read(in);
            case ItemType.GROUP -> state.groups().applyGeneration(in);
            case ItemType.PACKED_GROUP -> state.groups().put(StoredGroup.read(in));
            case ItemType.PRODUCER_ROW -> state.batches().producers().readRow(in);
            case ItemType.SKIPPED_CLIENTS -> state.attachments.clientNumbers.readSkipped(in);
            case ItemType.SKIPPED_PRODUCERS -> state.attachments.producerNumbers.readSkipped(in);
            case ItemType.DUPLICATE_ID_LIMIT -> state.duplicates.applyLimit(in);
            case ItemType.TRANSACTIONAL_ID -> state.transactionalIds().applyChanged(in);
            case ItemType.PRODUCER_JOINED -> state.joinedProducers().applyJoined(in);
            case ItemType.PRODUCER_OFFSETS -> state.joinedProducers().applyOffsets(in);
            case ItemType.PRODUCER_ENDED -> state.joinedProducers().applyEnded(in);
            case ItemType.UNSETTLED -> state.joinedProducers().readUnsettled(in);
            case ItemType.OFFSET_RANGES -> state.joinedProducers().readRanges(in);
            case ItemType.OPERATION_DECIDED -> state.operations().applyDecided(in);
            case ItemType.STEP_PREPARED -> state.operations().applyPrepared(in);
            case ItemType.SLOT -> slot(in);
            case ItemType.PAGE -> currentLane().restore(true, in);
            case ItemType.CHUNK -> currentLane().restore(false, in);
            case ItemType.RETAINED_COUNTS ->
                currentLane().restoreRetained(Varints.get(in), Varints.get(in), Varints.get(in));
            case ItemType.PAGED_PROGRESS -> pagedProgress(in);
            case ItemType.LANE_BYTES -> currentBytes().restore(Varints.get(in), Varints.get(in));
            case ItemType.PENDING_BYTES ->
                currentBytes()
                        .restore(state.lanes.progress(subscriptionOf(Varints.get(in)), laneNumber), Varints.get(in));
            default -> throw new MalformedRecordException("an item of type " + type);
        }
    }

    private void header(ByteBuffer in) {
        int version = Varints.getInt(in);
        if (version < 1 || version > ItemType.VERSION) {
            throw new MalformedRecordException(
                    "a state of version " + version + ", this program reads 1 to " + ItemType.VERSION);
        }
        state.logId = in.getLong();
        state.epoch = Varints.get(in);
        state.attachments.clientNumbers.next = Varints.get(in);
        state.attachments.producerNumbers.next = Varints.get(in);
        state.destinations.nextDestination = Varints.get(in);
        state.deletedSources().onCheckpointRead(state.destinations.nextDestination);
        state.destinations.nextSubscription = Varints.get(in);
        state.transactions.nextTransaction = Varints.get(in);
        if (version >= 2) {
            state.raiseLevel(Varints.getInt(in));
        }
    }

    private void end() {
        state.schedules.onRestored(state.destinations.all, hasDelayedBytes);
        ended = true;
    }

    private void delayedCount(ByteBuffer in) {
        hasDelayedBytes = Feature.DELAYED_BYTES.isAt(state.level);
        destinationOf(Varints.get(in)).addScheduled(false, Varints.get(in), hasDelayedBytes ? Varints.get(in) : 0);
    }

    private void client(ByteBuffer in) {
        long number = Varints.get(in);
        ClientInstanceId instance = new ClientInstanceId(in.getLong(), in.getLong());
        boolean resumable = Varints.get(in) != 0;
        ClientState client = new ClientState(number, instance, resumable, Varints.getString(in));
        int outcomes = Varints.getInt(in);
        for (int i = 0; i < outcomes; i++) {
            int session = Varints.getInt(in);
            long transaction = Varints.get(in);
            long flags = Varints.get(in);
            client.outcomesBySession.put(
                    session, new ClientState.Outcome(session, transaction, (flags & 1) != 0, (flags & 2) != 0));
        }
        state.attachments.add(client);
    }

    private void departed(ByteBuffer in) {
        long number = Varints.get(in);
        ClientInstanceId instance = new ClientInstanceId(in.getLong(), in.getLong());
        state.preparations.departed.put(number, new ClientState(number, instance, false, Varints.getString(in)));
    }

    private void producer(ByteBuffer in) {
        long number = Varints.get(in);
        ClientState client = clientOf(Varints.get(in));
        ProducerSequences producer = new ProducerSequences(number, client, Varints.getInt(in));
        long lastSequence = Varints.get(in);
        long[] gaps = new long[bounded(in, Varints.getInt(in))];
        for (int i = 0; i < gaps.length; i++) {
            gaps[i] = Varints.get(in);
        }
        producer.restore(lastSequence, gaps);
        state.attachments.add(producer);
    }

    private void destination(ByteBuffer in) {
        int id = Varints.getInt(in);
        DestinationName name = NameFields.get(in);
        Destination restored = new Destination(
                id, name, Varints.get(in), DestinationSettings.DEFAULTS, SettingOrigins.UNKNOWN, state.laneMemory);
        if (Varints.get(in) != 0) {
            restored.onGroup();
        }
        state.destinations.add(restored);
    }

    private void settings(ByteBuffer in) {
        Destination of = destinationOf(Varints.get(in));
        state.destinations.alter(of, in);
    }

    private void subscription(ByteBuffer in) {
        int id = Varints.getInt(in);
        Destination of = destinationOf(Varints.get(in));
        SubscriptionSpec spec = RecordFields.subscriptionSpec(in);
        String selector = Varints.getString(in);
        Subscription subscription = new Subscription(id, of, spec, selector, LaneStore.parsed(selector), null);
        if (Varints.get(in) != 0) {
            subscription.markUnfiltered(0);
        }
        counts(subscription, in);
        state.destinations.add(subscription);
    }

    private static void counts(Subscription subscription, ByteBuffer in) {
        int counts = Varints.getInt(in);
        for (int i = 0; i < counts; i++) {
            long key = Varints.get(in);
            subscription.deliveryCounts().put(key, Varints.getInt(in));
        }
    }

    private static void releasers(Subscription subscription, ByteBuffer in) {
        int count = Varints.getInt(in);
        for (int i = 0; i < count; i++) {
            subscription.deliveryCounts().setTag(Varints.get(in), in.getLong());
        }
    }

    private void lane(ByteBuffer in) {
        Destination of = destinationOf(Varints.get(in));
        destination = of;
        laneNumber = RecordFields.lane(in);
        needers = of.subscriptions().size();
        of.lane(laneNumber, 0);
    }

    private Lane currentLane() {
        return currentDestination().lane(laneNumber, 0);
    }

    private LaneBytes currentBytes() {
        LaneBytes bytes = currentLane().bytes();
        if (bytes == null || !bytes.countsAll()) {
            throw new MalformedRecordException("byte totals for a destination without max-bytes");
        }
        return bytes;
    }

    private Destination currentDestination() {
        if (destination == null) {
            throw new MalformedRecordException("entries without a lane");
        }
        return destination;
    }

    private void entries(ByteBuffer in) {
        Lane lane = currentLane();
        int count = Varints.getInt(in);
        long sequence = 0;
        long position = 0;
        for (int i = 0; i < count; i++) {
            long first = Varints.get(in);
            sequence += first >>> 2;
            position += Varints.getZigzag(in);
            int recordIndex = Varints.getInt(in);
            long expirationMs = (first & ItemType.HAS_EXPIRATION) == 0 ? 0 : Varints.getZigzag(in);
            int moveReason = (first & ItemType.WAS_MOVED) == 0 ? 0 : Varints.getInt(in);
            lane.skipTo(sequence, position);
            lastPosition = position;
            lane.append(position, recordIndex, needers, expirationMs);
            onAppended(lane, sequence, moveReason);
        }
    }

    private void retained(ByteBuffer in) {
        Lane lane = currentLane();
        long sequence = Varints.get(in);
        int count = bounded(in, Varints.getInt(in));
        long position = 0;
        long cameMs = 0;
        for (int i = 0; i < count; i++, sequence++) {
            position += Varints.getZigzag(in);
            int first = Varints.getInt(in);
            long expirationMs = (first & ItemType.HAS_EXPIRATION) == 0 ? 0 : Varints.getZigzag(in);
            int moveReason = (first & ItemType.WAS_MOVED) == 0 ? 0 : Varints.getInt(in);
            long lengthBytes = Varints.get(in);
            cameMs += Varints.getZigzag(in) * 1_000;
            lane.skipTo(sequence, position);
            lastPosition = position;
            lane.append(position, first >>> 2, needers, expirationMs, lengthBytes, cameMs);
            onAppended(lane, sequence, moveReason);
        }
    }

    private void onAppended(Lane lane, long sequence, int moveReason) {
        if (moveReason != 0) {
            lane.setMoveReasonOfLast(moveReason);
        }
        for (Subscription each : currentDestination().subscriptions()) {
            state.lanes.progress(each, laneNumber).onAppended(sequence, true);
        }
    }

    private void progress(ByteBuffer in) {
        Subscription subscription = subscriptionOf(Varints.get(in));
        int number = RecordFields.lane(in);
        LaneProgress progress = state.lanes.progress(subscription, number);
        long start = Varints.get(in);
        long mark = Varints.get(in);
        long redeliveredBelow = Varints.get(in);
        int runs = Varints.getInt(in);
        long sequence = progress.lane().nextLive(0);
        for (int run = 0; run < runs; run++) {
            for (long left = Varints.get(in); left > 0; left--) {
                if (sequence < 0) {
                    throw new MalformedRecordException("more progress than there are entries");
                }
                if (run % 2 == 1) {
                    progress.acknowledge(sequence);
                }
                sequence = progress.lane().nextLive(sequence + 1);
            }
        }
        progress.restore(start, mark, redeliveredBelow);
    }

    private void slot(ByteBuffer in) {
        subscriptionOf(Varints.get(in)).restoreSlot(Varints.getInt(in));
    }

    private void pagedProgress(ByteBuffer in) {
        Subscription subscription = subscriptionOf(Varints.get(in));
        LaneProgress progress = state.lanes.progress(subscription, RecordFields.lane(in));
        progress.restore(Varints.get(in), Varints.get(in), Varints.get(in));
        progress.restorePendingCount(Varints.get(in));
    }

    private void transaction(ByteBuffer in) {
        long id = Varints.get(in);
        ClientState client = clientOf(Varints.get(in));
        int session = Varints.getInt(in);
        Transaction transaction = new Transaction(id, client, session, Varints.get(in));
        sends(transaction, in);
        acknowledgments(transaction, in);
        state.transactions.open.put(id, transaction);
    }

    private static void sends(Transaction transaction, ByteBuffer in) {
        int sends = Varints.getInt(in);
        for (int i = 0; i < sends; i++) {
            long position = Varints.get(in);
            int recordIndex = Varints.getInt(in);
            int of = Varints.getInt(in);
            int lane = RecordFields.lane(in);
            long expirationMs = Varints.getZigzag(in);
            transaction.durableSends().add(position, recordIndex, Varints.getInt(in), of, lane, expirationMs, 0);
        }
    }

    private void acknowledgments(Transaction transaction, ByteBuffer in) {
        int acknowledgments = Varints.getInt(in);
        for (int i = 0; i < acknowledgments; i++) {
            acknowledgment(transaction, in);
        }
    }

    private void delayedSend(ByteBuffer in) {
        Transaction transaction = state.transactions.open.get(Varints.get(in));
        int send = Varints.getInt(in);
        if (transaction == null || send >= transaction.durableSends().count) {
            throw new MalformedRecordException("a delay of a send that does not exist");
        }
        transaction.durableSends().dueTimes[send] = Varints.getZigzag(in);
    }

    private void namedSend(ByteBuffer in) {
        Transaction transaction = state.transactions.open.get(Varints.get(in));
        int send = Varints.getInt(in);
        if (transaction == null || send >= transaction.durableSends().count) {
            throw new MalformedRecordException("a duplicate id of a send that does not exist");
        }
        transaction.durableSends().setDuplicateId(send, new DuplicateId(in.getLong(), in.getLong()));
    }

    private void duplicates(DuplicateWindow window, int key, ByteBuffer in) {
        int count = bounded(in, Varints.getInt(in));
        for (int i = 0; i < count; i++) {
            window.add(key, new DuplicateId(in.getLong(), in.getLong()), Integer.MAX_VALUE);
        }
    }

    private void scheduled(ByteBuffer in) {
        long dueMs = Varints.getZigzag(in);
        long position = Varints.get(in);
        int recordIndex = Varints.getInt(in);
        int recordBytes = Varints.getInt(in);
        Destination of = destinationOf(Varints.get(in));
        int lane = RecordFields.lane(in);
        long expirationMs = Varints.getZigzag(in);
        int subscriptionsBelow = Varints.getInt(in);
        DelayedMessage.Sender sender = null;
        if (Varints.get(in) != 0) { // the client may have detached; noLocal needs only its IDs
            ClientInstanceId instance = new ClientInstanceId(in.getLong(), in.getLong());
            sender = new DelayedMessage.Sender(instance, Varints.getString(in));
        }
        of.addScheduled(false, 1, 0);
        Schedule schedule = state.schedules.of(false);
        schedule.add(new DelayedMessage(
                dueMs,
                schedule.nextOrdinal(),
                position,
                recordIndex,
                recordBytes,
                of.id(),
                lane,
                expirationMs,
                subscriptionsBelow,
                NO_TRANSIENT_SUBSCRIPTION,
                sender));
    }

    private void delayed(ByteBuffer in) {
        Subscription subscription = subscriptionOf(Varints.get(in));
        long key = Varints.get(in);
        long untilMs = Varints.getZigzag(in);
        subscription.setRedeliveryDueMs(MessageKey.laneOf(key), MessageKey.sequenceOf(key), untilMs);
    }

    private void large(ByteBuffer in) {
        LargeMessage message = new LargeMessage(Varints.get(in), Varints.get(in));
        message.restoreLength(Varints.get(in));
        int records = bounded(in, Varints.getInt(in));
        message.open = records == 0;
        LargeMessages all = state.largeMessages(false);
        for (int i = 0; i < records; i++) {
            LargeMessages.Reference reference = all.restore(message, Varints.get(in), Varints.getInt(in));
            reference.others = Varints.getInt(in);
            for (int entries = bounded(in, Varints.getInt(in)); entries > 0; entries--) {
                reference.entries.add(new LaneEntry(Varints.getInt(in), RecordFields.lane(in), Varints.get(in)));
            }
        }
        all.restore(message);
        large = message;
    }

    private void chunks(ByteBuffer in) {
        LargeMessage of = large;
        if (of == null) {
            throw new MalformedRecordException("chunks without their message");
        }
        int count = bounded(in, Varints.getInt(in));
        long position = 0;
        for (int i = 0; i < count; i++) {
            position += Varints.getZigzag(in);
            of.add(position, Varints.getInt(in), 0);
        }
    }

    private void acknowledgment(Transaction transaction, ByteBuffer in) {
        int subscriptionId = Varints.getInt(in);
        List<LaneRange> ranges = RecordFields.ranges(in);
        transaction.acknowledgments().add(new Transaction.Acknowledgment(subscriptionId, new ArrayList<>(ranges)));
        Subscription subscription = state.subscription(subscriptionId);
        if (subscription != null) {
            ranges.forEach(range -> state.lanes.take(subscription, range));
        }
    }

    private static int bounded(ByteBuffer in, int count) {
        if (count > in.remaining()) {
            throw new MalformedRecordException(count + " numbers in " + in.remaining() + " bytes");
        }
        return count;
    }

    private ClientState clientOf(long number) {
        ClientState client = state.attachments.clients.get(number);
        client = client == null ? state.preparations.departed.get(number) : client;
        return existing(client, "client", number);
    }

    private Transaction transactionOf(long id) {
        return existing(state.transactions.open.get(id), "transaction", id);
    }

    private Subscription subscriptionOf(long id) {
        return existing(state.subscription(id), "subscription", id);
    }

    private Destination destinationOf(long id) {
        return existing(state.destinations.get(id), "destination", id);
    }

    private static <T> T existing(@Nullable T found, String kind, long id) {
        if (found == null) {
            throw new MalformedRecordException("a reference to " + kind + " " + id + ", which does not exist");
        }
        return found;
    }
}
