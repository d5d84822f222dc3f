package io.corduroy.broker.state;

import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.record.Feature;
import io.corduroy.broker.record.MalformedRecordException;
import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.record.RecordType;
import io.corduroy.broker.record.RelocatedRecord;
import io.corduroy.broker.record.Varints;
import io.corduroy.broker.state.client.ClientState;
import io.corduroy.log.RecordBatch;
import java.nio.ByteBuffer;

/** Routes each record of a batch to the part of the {@link PartitionState} that applies it. */
final class RecordRouter {
    private final PartitionState state;
    private final MessageApplier arrivals;
    private final SettlementApplier consumption;
    private final RelocatedRecord relocated = new RelocatedRecord();
    private final MessageRecord relocatedMessage = new MessageRecord();

    RecordRouter(PartitionState state, MessageApplier arrivals, SettlementApplier consumption) {
        this.state = state;
        this.arrivals = arrivals;
        this.consumption = consumption;
    }

    void apply(RecordBatch batch) {
        state.lanes.enqueuer.onApplying(batch);
        state.traceIndex().onBatch(batch.position());
        state.deletedSources().onBatch(false, batch.position());
        state.joinedProducers().stable.onBatch();
        for (int i = 0; i < batch.recordCount(); i++) {
            ByteBuffer record = batch.record(i);
            try {
                if (record.hasRemaining() && record.get(0) == RecordType.BATCH_APPENDED) {
                    i += state.batches().apply(batch, i, record);
                } else if (record.hasRemaining() && record.get(0) == RecordType.KAFKA_BATCH_RELOCATED) {
                    i += state.batches().applyRelocation(batch, record);
                } else {
                    apply(batch, i, record);
                }
            } catch (MalformedRecordException e) {
                throw new IllegalStateException(
                        "record " + i + " of the batch at position " + batch.position() + ": " + e.getMessage()
                                + "; the batch's checksum is right, so a later version may have written it",
                        e);
            }
        }
        state.lanes.enqueuer.onApplied();
        state.digests().onApplied(batch);
    }

    private void apply(RecordBatch batch, int index, ByteBuffer record) {
        int type = record.hasRemaining() ? record.get(0) : 0;
        switch (type) { // these read their type themselves
            case RecordType.MESSAGE -> {
                arrivals.applyMessage(batch, index, record);
                state.traceIndex().onMessage(arrivals.message, state.logId);
            }
            case RecordType.CHUNK -> arrivals.applyChunk(false, batch, index, record);
            case RecordType.RELOCATED -> {
                relocate(false, batch, index, record);
                state.traceIndex().onRelocated(record, state.logId);
            }
            default -> {
                if (type >= 0) { // negative types are membership records
                    state.traceIndex().onRecord(type, record.position(1));
                    state.horizons().beforeApply(type, record, batch.baseTimestampMs());
                    applyBody(type, record);
                }
                if (type == RecordType.EPOCH_STARTED) {
                    state.epochs().onStarted(state.epoch, batch.baseTimestampMs(), batch.position());
                }
            }
        }
    }

    void applyBody(int type, ByteBuffer record) {
        switch (type) {
            case RecordType.PARTITION_CREATED -> state.logId = record.getLong();
            case RecordType.EPOCH_STARTED -> applyEpochStarted(Varints.get(record));
            case RecordType.LEVEL_RAISED -> applyLevelRaised(Varints.getInt(record));
            case RecordType.RESTORED -> applyRestored(Varints.get(record));
            case RecordType.SPLIT -> state.split().apply(record);
            case RecordType.MIRROR_POSITION -> state.mirrors().applyPosition(record);
            case RecordType.FENCE_CHANGED -> state.mirrors().applyFenceChanged(record);
            case RecordType.PROMOTED -> state.mirrors().applyPromoted();
            case RecordType.CLIENT_ATTACHED ->
                state.attachments.applyClientAttached(
                        record, state.dispatchHistory(), state.allowsEarlyRegistrations());
            case RecordType.CLIENT_DETACHED -> applyClientDetached(Varints.get(record));
            case RecordType.PRODUCER_OPENED ->
                state.attachments.applyProducerOpened(record, state.allowsEarlyRegistrations());
            case RecordType.SESSION_CLOSED -> state.attachments.applySessionClosed(record);
            case RecordType.DESTINATION_CREATED -> state.destinations.applyCreated(record);
            case RecordType.DESTINATION_ALTERED -> state.destinations.applyAltered(record);
            case RecordType.DESTINATION_DELETED -> state.destinations.applyDeleted(Varints.get(record));
            case RecordType.DESTINATION_REPLACED -> state.destinations.applyReplaced(record);
            case RecordType.MOVABLE_TOPIC_CREATED -> state.movableTopics().applyCreated(record);
            case RecordType.TOPIC_FIXED -> state.movableTopics().applyFixed(Varints.getInt(record));
            case RecordType.TOPIC_GATHERED -> state.movableTopics().applyGathered(Varints.getInt(record));
            case RecordType.SUBSCRIPTION_CREATED -> state.destinations.applySubscriptionCreated(record);
            case RecordType.SUBSCRIPTION_DELETED -> state.destinations.applySubscriptionDeleted(Varints.get(record));
            case RecordType.SELECTOR_CHANGED -> state.destinations.applySelectorChanged(record);
            case RecordType.DISPATCH_MARK -> consumption.applyDispatchMark(record);
            case RecordType.CONSUMER_REGISTERED -> state.dispatchHistory().applyRegistered(record);
            case RecordType.CONSUMER_UNREGISTERED -> state.dispatchHistory().applyUnregistered(record);
            case RecordType.DISPATCH_MARK_LOWERED ->
                state.dispatchHistory().applyMark(record, LaneProgress::lowerDispatchMark);
            case RecordType.REDELIVERY_MARK_LOWERED ->
                state.dispatchHistory().applyMark(record, LaneProgress::lowerRedeliveredBelow);
            case RecordType.REDELIVERY_MARK_RAISED ->
                state.dispatchHistory().applyMark(record, LaneProgress::raiseRedeliveredBelow);
            case RecordType.EPOCH_ENDING -> state.dispatchHistory().setEpochEnding(true);
            case RecordType.ACCESS_POLICY -> state.access().applyPolicy(record);
            case RecordType.CLIENT_OWNER -> state.access().applyClientOwner(record);
            case RecordType.SUBSCRIPTION_OWNER -> state.access().applySubscriptionOwner(record);
            case RecordType.ACKNOWLEDGED -> consumption.applyAcknowledged(record);
            case RecordType.RELEASED -> consumption.applyReleased(record);
            case RecordType.DELIVERY_COUNTED -> consumption.applyDeliveryCounted(record);
            case RecordType.REDELIVERY_DUE -> consumption.applyRedeliveryDue(record);
            case RecordType.DUE -> state.release(false, Varints.get(record), Varints.getInt(record));
            case RecordType.HEADER_COPIED -> state.lanes.enqueuer.applyHeaderCopied(record);
            case RecordType.DELAYED_CHANGED -> state.delayed().applyRecord(record);
            case RecordType.MOVED -> consumption.applyMoved(record);
            case RecordType.REMOVED -> consumption.applyRemoved(record);
            case RecordType.TRANSACTION_BEGUN -> state.transactions.applyBegun(record);
            case RecordType.TRANSACTION_PREPARED -> state.preparations.applyPrepared(record);
            case RecordType.TRANSACTION_COMMITTED -> state.transactions.applyCommitted(Varints.get(record));
            case RecordType.TRANSACTION_ABORTED -> state.transactions.applyAborted(Varints.get(record));
            case RecordType.TRANSACTIONS_FORGOTTEN -> state.preparations.applyForgotten(record);
            case RecordType.TRANSACTION_DENIED -> state.preparations.applyDenied(record);
            case RecordType.CHUNKS_DROPPED ->
                state.largeMessages(false).dropOpen(Varints.get(record), Varints.get(record));
            case RecordType.BRANCH_PREPARED -> state.preparations.applyBranchPrepared(record, record::hasRemaining);
            case RecordType.BRANCH_DECIDED -> state.transactions.applyBranchDecided(record);
            case RecordType.BRANCH_FORGOTTEN -> state.preparations.branches().applyForgotten(record);
            case RecordType.REPLAY_STARTED -> state.replays().applyStarted(record);
            case RecordType.REPLAY_ADVANCED -> state.replays().applyAdvanced(record);
            case RecordType.SUBSCRIPTION_CREATED_AT -> state.replays().applySubscriptionCreatedAt(record);
            case RecordType.GROUP_GENERATION -> state.groups().applyGeneration(record);
            case RecordType.GROUP_OFFSETS -> state.groups().applyOffsets(record);
            case RecordType.GROUP_OFFSETS_DELETED -> state.groups().applyOffsetsDeleted(record);
            case RecordType.GROUP_DELETED -> state.groups().applyDeleted(record);
            case RecordType.GROUP_MEMBERS -> state.groups().applyMembers(record);
            case RecordType.GROUP_OWNER -> state.groups().applyOwner(record);
            case RecordType.DUPLICATE_ID_LIMIT -> state.duplicates.applyLimit(record);
            case RecordType.TRANSACTIONAL_ID -> state.transactionalIds().applyChanged(record);
            case RecordType.TRANSACTIONAL_ID_FORGOTTEN ->
                state.transactionalIds().applyForgotten(record);
            case RecordType.ABORT_PRESUMED -> {}
            case RecordType.PRODUCER_JOINED -> state.joinedProducers().applyJoined(record);
            case RecordType.PRODUCER_OFFSETS -> state.joinedProducers().applyOffsets(record);
            case RecordType.PRODUCER_ENDED -> state.joinedProducers().applyEnded(record);
            case RecordType.RANGES_SETTLED -> state.joinedProducers().stable.settle();
            case RecordType.OPERATION_DECIDED -> state.operations().applyDecided(record);
            case RecordType.OPERATION_ENDED -> state.operations().applyEnded(record);
            case RecordType.STEP_PREPARED -> state.operations().applyPrepared(record);
            case RecordType.STEP_RELEASED -> state.operations().applyReleased(record);
            case RecordType.RETENTION_ADVANCED -> state.retention().applyLetGo(record);
            case RecordType.DISCARDED ->
                state.retention().applyDiscarded(state.destination(Varints.get(record)), record);
            case RecordType.COMPACTED -> state.destinations.applyCompacted(record);
            case RecordType.MEASURED -> state.retention().applyMeasured(record);
            default -> throw new MalformedRecordException("record type " + type + " is not known");
        }
    }

    void applyTransient(RecordBatch batch) {
        state.lanes.enqueuer.fanOut.onBatch();
        state.deletedSources().onBatch(true, batch.position());
        for (int i = 0; i < batch.recordCount(); i++) {
            ByteBuffer record = batch.record(i);
            switch (record.hasRemaining() ? record.get(0) : 0) {
                case RecordType.RELOCATED -> relocate(true, batch, i, record);
                case RecordType.SPILLED -> {} // the compactor reads it back by its position
                case RecordType.CHUNK -> arrivals.applyChunk(true, batch, i, record);
                case RecordType.CHUNKS_DROPPED -> {
                    record.position(1);
                    state.largeMessages(true).dropOpen(Varints.get(record), Varints.get(record));
                }
                default -> arrivals.applyTransientMessage(batch, i, record);
            }
        }
    }

    private void relocate(boolean transientLog, RecordBatch batch, int index, ByteBuffer record) {
        relocated.readHead(record);
        if (!state.deletedSources().isEmpty()
                && record.hasRemaining()
                && record.get(record.position()) == RecordType.MESSAGE) {
            relocatedMessage.read(record.slice(), 0);
            state.deletedSources().onRelocated(transientLog, relocatedMessage.destination());
        }
        if (transientLog && relocated.holder() == RelocatedRecord.COPY) {
            state.holders().applyCopy(relocated, batch, index);
        } else {
            state.holders().relocate(transientLog, relocated, batch.position(), index);
        }
    }

    private void applyLevelRaised(int newLevel) {
        state.raiseLevel(newLevel);
        if (Feature.LOG_IDS.isAt(state.level)) {
            state.attachments.onLevel3(state.logId);
        }
    }

    private void applyEpochStarted(long newEpoch) {
        state.epoch = newEpoch;
        if (state.allowsEarlyRegistrations()) {
            state.attachments.clientNumbers.skipEarly();
            state.attachments.producerNumbers.skipEarly();
        }
        state.dispatchHistory().setEpochEnding(false);
        state.lanes.onEpochStarted(newEpoch);
        state.destinations.onEpochStarted();
        state.delayed().onEpochStarted();
    }

    private void applyRestored(long timeMs) {
        for (long client : state.attachments.clients.sortedKeys()) {
            applyClientDetached(client);
        }
        state.attachments.onRestored(timeMs);
        state.groups().onRestored(timeMs);
        state.transactionalIds().onRestored(timeMs);
        state.joinedProducers().onRestored();
        state.dispatchHistory().setEpochEnding(false); // no client will report its unseen deliveries
    }

    private void applyClientDetached(long number) {
        ClientState client = state.attachments.remove(number);
        if (client != null) {
            state.transactions.onClientGone(client);
            state.attachments.removeProducers(client);
            state.dispatchHistory().onDetached(client);
            state.destinations.deleteOwnedBy(client);
        }
    }
}
