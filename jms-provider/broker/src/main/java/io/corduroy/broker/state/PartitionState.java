package io.corduroy.broker.state;

import io.corduroy.broker.collection.NumberMap;
import io.corduroy.broker.lane.LaneMemory;
import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.broker.record.Feature;
import io.corduroy.broker.record.MalformedRecordException;
import io.corduroy.broker.state.client.ClientState;
import io.corduroy.broker.state.client.EarlyRegistrations;
import io.corduroy.broker.state.client.ProducerSequences;
import io.corduroy.broker.state.destination.DeletedSources;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.DestinationCounters;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.destination.TopicRoutes;
import io.corduroy.broker.state.destination.UseClock;
import io.corduroy.broker.state.duplicate.DuplicateId;
import io.corduroy.broker.state.kafka.StoredGroups;
import io.corduroy.broker.state.kafka.TransactionalIds;
import io.corduroy.broker.state.message.DelayedMessageStore;
import io.corduroy.broker.state.message.DuplicateDetector;
import io.corduroy.broker.state.message.LaneStore;
import io.corduroy.broker.state.message.LargeMessages;
import io.corduroy.broker.state.message.LiveRecordCounter;
import io.corduroy.broker.state.message.RetentionState;
import io.corduroy.broker.state.message.StateListener;
import io.corduroy.broker.state.transaction.Transaction;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.log.RecordBatch;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.value.ClientInstanceId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of one log partition. Only {@link #apply} changes durable state, on the leader, on followers and in
 * recovery. {@link #applyTransient} and {@link #transientChanges} change leader-only state, which checkpoints omit.
 *
 * <p>This class only holds the parts; {@link RecordRouter} gives each its records.
 */
public final class PartitionState {
    public final LaneMemory laneMemory;
    public final LaneStore lanes;
    public final DelayedMessageStore schedules;
    public final ClientTable attachments;
    final DestinationTable destinations;
    final OpenTransactions transactions;
    public final TwoPhaseCommitState preparations;
    private final RetentionState retention;
    public final DuplicateDetector duplicates;
    private final MessageApplier arrivals;
    private final SettlementApplier consumption;
    private final TransientChanges transientChanges;
    private final RecordHolders holders;
    private final RecordRouter records;

    long logId;
    long epoch;
    int level = ClusterLevel.L1;
    private final DispatchHistory dispatchHistory = new DispatchHistory(this);
    private final AccessState access = new AccessState(this);
    private final ReplayApplier replays = new ReplayApplier(this);
    private final RetentionHorizons horizons = new RetentionHorizons(this);
    private final TraceIndex traceIndex;
    private final EpochHistory epochs;
    private final AppendedBatches batches = new AppendedBatches(this);
    private final StoredGroups groups = new StoredGroups();
    private final TransactionalIds transactionalIds = new TransactionalIds();
    private final JoinedProducers joinedProducers = new JoinedProducers(this);
    private final OperationState operations = new OperationState();
    private final DelayedMessages delayed = new DelayedMessages(this);
    private final MirrorState mirrors = new MirrorState();
    private final MovableTopics movableTopics = new MovableTopics(this);
    private final SplitState split = new SplitState(this);
    private final StateAudit audit = new StateAudit(this);
    private final StateDigests digests = new StateDigests(this);

    /**
     * An empty state whose lanes are paged.
     *
     * @param durable counts what is live in the partition's log
     * @param transientLive counts what is live in its transient log
     * @param laneMemory the memory budget for the lanes of the partition's log
     */
    public PartitionState(LiveRecordCounter durable, LiveRecordCounter transientLive, LaneMemory laneMemory) {
        this.laneMemory = laneMemory;
        lanes = new LaneStore(durable, transientLive, this::logId, laneMemory.tuning());
        schedules = new DelayedMessageStore(lanes, laneMemory);
        attachments = new ClientTable(lanes);
        duplicates = new DuplicateDetector();
        retention = new RetentionState(lanes);
        destinations = new DestinationTable(lanes, laneMemory, retention, schedules, attachments, duplicates);
        transactions = new OpenTransactions(lanes, schedules, attachments, destinations, duplicates);
        preparations = transactions.preparations;
        arrivals = new MessageApplier(lanes, schedules, attachments, destinations, transactions, duplicates);
        consumption = new SettlementApplier(lanes, destinations, transactions);
        records = new RecordRouter(this, arrivals, consumption);
        transientChanges = new TransientChanges(lanes, destinations, consumption);
        holders = new RecordHolders(lanes, schedules, destinations, transactions);
        traceIndex = new TraceIndex(laneMemory.allowedBytes(), laneMemory.tuning());
        epochs = new EpochHistory(laneMemory.tuning());
        lanes.records(0).removed = traceIndex.removed();
        transactions.whenEnded = traceIndex::onTransaction;
        schedules.whenDue = replays.forks::onDue;
    }

    /** Sets the listener and resets the traffic counters. */
    public void listen(StateListener listener) {
        arrivals.listen(listener);
        transactions.listen(listener);
        consumption.listen(listener);
        destinations.all.forEach(destination -> destination.traffic().reset());
        destinations.traffic.reset();
        transactionalIds.resetCounts();
    }

    /** Lets selectors see the cached messages of the transient log when those are committed or become due. */
    public void readTransientFrom(LongFunction<@Nullable RecordBatch> cached) {
        lanes.enqueuer.transientBatches = cached;
    }

    public Tuning tuning() {
        return lanes.tuning;
    }

    public UseClock uses() {
        return lanes.uses;
    }

    /** The destination with the next higher ID among those that have an idle time; null if there is none. */
    public @Nullable Destination nextWithIdleTime(int id) {
        Map.Entry<Integer, Destination> next = destinations.withIdleTime.higherEntry(id);
        return next == null ? null : next.getValue();
    }

    /** The traffic of all destinations, including deleted ones. */
    public DestinationCounters traffic() {
        return destinations.traffic;
    }

    // Applying

    /**
     * Applies a committed batch of the partition's log.
     *
     * @throws IllegalStateException if a record is invalid; the partition must then stop
     */
    public void apply(RecordBatch batch) {
        records.apply(batch);
    }

    /** Whether a batch is a membership record, which the replication layer appends instead of the journal. */
    public static boolean isOfReplicas(RecordBatch batch) {
        return batch.recordCount() == 1
                && batch.recordLength(0) > 0
                && batch.record(0).get(0) < 0;
    }

    /** Applies a record that is in no log, for an offline tool that plans to append it. It must not hold a message. */
    public void preview(ByteBuffer record) {
        records.applyBody(record.get(), record);
        releaseAllLeftovers();
    }

    /** Applies a batch of the transient log, which holds messages and chunks, new or relocated. */
    public void applyTransient(RecordBatch batch) {
        records.applyTransient(batch);
    }

    void release(boolean transientLog, long timeMs, int atMost) {
        schedules.release(transientLog, destinations.all, timeMs, atMost);
    }

    /** A count of the work of applying: how often a subscription was considered for a message, or settled one. */
    public long visits() {
        return lanes.visits;
    }

    /** Adds the leader's own look at subscriptions, for their limits or bindings, to {@link #visits}. */
    public void countVisits(int count) {
        lanes.visits += count;
    }

    void raiseLevel(int newLevel) {
        if (newLevel > ClusterLevel.NEWEST) {
            throw new MalformedRecordException(
                    "cluster level " + newLevel + ", this release reads up to " + ClusterLevel.NEWEST);
        }
        level = Math.max(level, newLevel);
        lanes.enqueuer.view.atLevel(level);
        lanes.routes.looksUp = Feature.SELECTOR_LOOKUP.isAt(level);
        if (Feature.RESENDS_BY_USER.isAt(level)) {
            duplicates.resends.keepByUser();
        }
        if (Feature.WILDCARDS.isAt(level)) {
            lanes.routes.enable();
        }
        if (Feature.FAN_OUT.isAt(level)) {
            lanes.enqueuer.fanOut.enable();
        }
    }

    /** Destinations that may have messages of unknown length. The leader takes them out, and measures them. */
    public Set<Destination> unmeasured() {
        return lanes.uncounted;
    }

    /** Wildcard and virtual topics. */
    public TopicRoutes routes() {
        return lanes.routes;
    }

    public MovableTopics movableTopics() {
        return movableTopics;
    }

    public StateAudit audit() {
        return audit;
    }

    public StateDigests digests() {
        return digests;
    }

    public DeletedSources deletedSources() {
        return lanes.deletedSources;
    }

    public EpochHistory epochs() {
        return epochs;
    }

    public SplitState split() {
        return split;
    }

    public TopicHistory topicHistory() {
        return destinations.topicHistory;
    }

    /** Batches appended to streams, and their producers. */
    public AppendedBatches batches() {
        return batches;
    }

    public DelayedMessages delayed() {
        return delayed;
    }

    /** Rewinds and forks. */
    public ReplayApplier replays() {
        return replays;
    }

    /** How far back the destinations retain every message. */
    public RetentionHorizons horizons() {
        return horizons;
    }

    /** Where the log mentions a message. */
    public TraceIndex traceIndex() {
        return traceIndex;
    }

    /** Consumer groups. */
    public StoredGroups groups() {
        return groups;
    }

    /** The Kafka transactions that this partition coordinates. */
    public TransactionalIds transactionalIds() {
        return transactionalIds;
    }

    /** The Kafka transactions that this partition takes part in. */
    public JoinedProducers joinedProducers() {
        return joinedProducers;
    }

    /** Unfinished administrative operations. */
    public OperationState operations() {
        return operations;
    }

    /** The mirrors' positions and the fence. */
    public MirrorState mirrors() {
        return mirrors;
    }

    /** The access policy and ownership. */
    public AccessState access() {
        return access;
    }

    /** Which clients may hold messages of which subscriptions. */
    public DispatchHistory dispatchHistory() {
        return dispatchHistory;
    }

    // Leftovers

    /**
     * Whether this replica still holds the delayed messages of a deleted destination, or what one retained before its retention was
     * turned off. They are no longer part of the replicated state, and a snapshot releases them all first. A lane that awaits a
     * {@linkplain StateAudit repair} counts too.
     */
    public boolean hasLeftovers() {
        return laneMemory.hasSuspects() || schedules.hasDropped() || retention.isEnding();
    }

    /** Releases as many leftovers as one turn has time for. */
    public void releaseSomeLeftovers() {
        if (laneMemory.hasSuspects()) {
            audit.repairSuspects();
        } else if (schedules.hasDropped()) {
            schedules.removeSomeDropped();
        } else if (retention.isEnding()) {
            retention.releaseSome();
        }
    }

    /** Releases them without interruption. */
    public void releaseAllLeftovers() {
        while (hasLeftovers()) {
            releaseSomeLeftovers();
        }
    }

    // Leader-only changes

    public EarlyRegistrations earlyRegistrations() {
        return attachments.earlyRegistrations;
    }

    /** Whether the next epoch will skip the numbers that this one may give out early. */
    public boolean allowsEarlyRegistrations() {
        return Feature.EARLY_NUMBERS.isAt(level);
    }

    /** Changes that are not logged. */
    public TransientChanges transientChanges() {
        return transientChanges;
    }

    /** When the next durable delayed message is due, which requires a DUE record. */
    public long nextDueMs() {
        return schedules.of(false).nextDueMs();
    }

    /** When {@link #releaseTransient} has something to do next. */
    public long nextTransientDueMs() {
        return schedules.of(true).nextDueMs();
    }

    /** Enqueues up to {@code atMost} delayed messages of the transient log that are due. */
    public void releaseTransient(long timeMs, int atMost) {
        release(true, timeMs, atMost);
    }

    // Queries

    /** The cluster level recorded in the applied part of the log; the same on every replica. */
    public int level() {
        return level;
    }

    public long logId() {
        return logId;
    }

    /** The time of the last batch that was applied; 0 if none has followed the checkpoint. */
    public long appliedMs() {
        return lanes.enqueuer.appliedMs();
    }

    public long epoch() {
        return epoch;
    }

    public @Nullable ClientState client(ClientInstanceId instance) {
        return attachments.client(instance);
    }

    /** Whether a client number predates a restore, so that its sequences may refer to other messages. */
    public boolean isFromBeforeRestore(long client) {
        return attachments.isFromBeforeRestore(client);
    }

    /** Whether a client number was assigned after a restore or promotion that this log has not had. */
    public boolean isFromLaterRestore(long client) {
        return attachments.isFromLaterRestore(client);
    }

    /** The producer number in the IDs of messages that are appended in batches: no session has it, and a restore changes it. */
    public long batchProducer() {
        return attachments.restoreNumber;
    }

    public NumberMap<ClientState> clients() {
        return attachments.clients;
    }

    public @Nullable ProducerSequences producer(long number) {
        return attachments.producer(number);
    }

    public @Nullable Destination destination(long id) {
        return destinations.get(id);
    }

    public @Nullable Destination destination(DestinationName name) {
        return destinations.get(name);
    }

    public NumberMap<Destination> destinations() {
        return destinations.all;
    }

    public @Nullable Subscription subscription(long id) {
        return destinations.subscription(id);
    }

    /** A named subscription of the same durability, client identifier and name. */
    public @Nullable Subscription subscription(SubscriptionSpec spec) {
        List<Subscription> named = subscriptionsNamed(spec);
        return named.isEmpty() ? null : named.get(0);
    }

    /** A named subscription exists once for each stream partition of its topic. */
    public @Nullable Subscription subscription(SubscriptionSpec spec, int queuePartition) {
        return destinations.subscription(spec, queuePartition);
    }

    /** The subscriptions of one name on all stream partitions that this log partition holds. */
    public List<Subscription> subscriptionsNamed(SubscriptionSpec spec) {
        return destinations.subscriptionsNamed(spec);
    }

    /** The subscriptions of one name, with any client ID and durability. */
    public List<Subscription> subscriptionsNamed(String name) {
        return destinations.subscriptionsNamed(name);
    }

    public NumberMap<Subscription> subscriptions() {
        return destinations.subscriptions;
    }

    /** Whether a destination has already seen a duplicate ID. */
    public boolean isDuplicate(Destination destination, DuplicateId id) {
        return duplicates.isKnown(destination, id);
    }

    /** Whether a destination has recently received a message with this ID of the sender's own. The user is empty without a login. */
    public boolean isResent(Destination destination, String user, String messageId) {
        return destination.settings().duplicateIds() > 0 && duplicates.resends.isKnown(destination, user, messageId);
    }

    /** How many duplicate IDs all destinations remember. */
    public int duplicateIdCount() {
        return duplicates.count();
    }

    /** Whether a destination remembers duplicate IDs from the transient log, or from the durable one. */
    public boolean hasDuplicateIds(Destination destination, boolean transientLog) {
        return duplicates.hasAny(destination, transientLog);
    }

    /** Transactions that are not decided. */
    public NumberMap<Transaction> transactions() {
        return transactions.open;
    }

    /** Whether an undecided transaction has sent to a destination. */
    public boolean hasUncommittedSends(Destination destination) {
        if (destination.stableOffset() < destination.endOffset()) {
            return true;
        }
        List<Transaction.Sends> all = new ArrayList<>();
        transactions.open.forEach(transaction -> all.add(transaction.durableSends()));
        transactions.transientSends.forEach(all::add);
        return all.stream()
                .flatMapToInt(sends -> Arrays.stream(sends.destinations, 0, sends.count))
                .anyMatch(id -> id == destination.id());
    }

    /** The undecided transactions that have sent to some of these destinations, each with those that it has sent to. */
    public Map<Long, Set<Destination>> uncommittedSendsTo(Predicate<Destination> wanted) {
        return transactions.sendsTo(wanted);
    }

    /** Whether a transaction that has sent is undecided. */
    public boolean isUndecided(long transaction) {
        return transactions.open.get(transaction) != null || transactions.transientSends.get(transaction) != null;
    }

    public long nextTransaction() {
        return transactions.nextTransaction;
    }

    /** Two-phase commit state. */
    public TwoPhaseCommitState preparations() {
        return preparations;
    }

    /** Retention of consumed messages. */
    public RetentionState retention() {
        return retention;
    }

    /** The references to records, for relocation. */
    public RecordHolders holders() {
        return holders;
    }

    /** The large messages of one log. */
    public LargeMessages largeMessages(boolean transientLog) {
        return lanes.largeMessages(transientLog);
    }

    // Snapshots

    /** A snapshot of the durable state; equal states give equal bytes. */
    public StateSnapshot snapshot() {
        return new StateWriter(this, false).snapshot();
    }

    /**
     * A snapshot for a checkpoint. It pages deep backlogs, so that they are written once and can be evicted.
     *
     * @param hasRoom whether there is disk space to merge older checkpoints
     */
    public StateSnapshot checkpoint(boolean hasRoom) {
        lanes.deletedSources.prune();
        StateSnapshot snapshot = new StateWriter(this, true).snapshot();
        if (hasRoom) {
            snapshot.mergeSmallCheckpoints();
        }
        return snapshot;
    }

    /** Makes the pages of a successful checkpoint evictable. */
    public void onCheckpointed(StateSnapshot written) {
        written.settle();
        laneMemory.onCheckpointed();
    }

    public LaneMemory laneMemory() {
        return laneMemory;
    }

    /**
     * A digest of the durable state, to compare replicas, or a full replay with recovery from a checkpoint.
     *
     * @return CRC32C of the state's bytes in the lower half, their length in the upper one
     */
    public long stateHash() {
        return snapshot().hash();
    }

    /**
     * Checks the invariants that hold between batches.
     *
     * @throws IllegalStateException if one is violated
     */
    public void assertInvariants() {
        audit.assertNothingRepaired();
        destinations.assertInvariants();
        largeMessages(false).assertInvariants();
        largeMessages(true).assertInvariants();
    }
}
