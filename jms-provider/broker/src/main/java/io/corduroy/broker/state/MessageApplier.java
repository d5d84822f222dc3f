package io.corduroy.broker.state;

import io.corduroy.broker.record.BodyChunkRecord;
import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.state.client.ClientState;
import io.corduroy.broker.state.client.ProducerSequences;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.duplicate.DuplicateId;
import io.corduroy.broker.state.message.DelayedMessageStore;
import io.corduroy.broker.state.message.DuplicateDetector;
import io.corduroy.broker.state.message.LaneStore;
import io.corduroy.broker.state.message.LargeMessages;
import io.corduroy.broker.state.message.StateListener;
import io.corduroy.broker.state.transaction.Transaction;
import io.corduroy.log.RecordBatch;
import io.corduroy.protocol.message.DuplicateDetection;
import io.corduroy.protocol.message.ForeignHeader;
import io.corduroy.protocol.value.LaneRange;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Applies messages: each enters a lane, the schedule of delayed messages, or its transaction. */
final class MessageApplier {
    private final LaneStore lanes;
    private final DelayedMessageStore schedules;
    private final ClientTable attachments;
    private final DestinationTable destinations;
    private final OpenTransactions transactions;
    private final DuplicateDetector duplicates;
    // Reused for every record, to avoid an allocation per message.
    final MessageRecord message = new MessageRecord();
    private final BodyChunkRecord chunk = new BodyChunkRecord();
    private StateListener listener = StateListener.NOBODY;

    MessageApplier(
            LaneStore lanes,
            DelayedMessageStore schedules,
            ClientTable attachments,
            DestinationTable destinations,
            OpenTransactions transactions,
            DuplicateDetector duplicates) {
        this.lanes = lanes;
        this.schedules = schedules;
        this.attachments = attachments;
        this.destinations = destinations;
        this.transactions = transactions;
        this.duplicates = duplicates;
    }

    void listen(StateListener newListener) {
        listener = newListener;
    }

    void applyMessage(RecordBatch batch, int index, ByteBuffer record) {
        message.read(record, batch.baseTimestampMs());
        ProducerSequences producer = attachments.producer(message.producer());
        if (producer == null) {
            return; // closed meanwhile, so no confirmation is due
        }
        if (producer.accept(message.sequence())) {
            long position = batch.position();
            LargeMessages large = lanes.largeMessages(false);
            large.bind(producer.number(), message.sequence(), message.chunks(), position, index);
            place(position, index, producer);
            large.settle(position, index);
        }
        listener.onSendApplied(producer, message.sequence());
    }

    private void place(long position, int index, ProducerSequences producer) {
        Destination destination = destinations.get(message.destination());
        if (destination == null) {
            return; // deleted meanwhile
        }
        if (!message.groupId().isEmpty()) {
            destination.onGroup();
        }
        if (destination.settings().stream() && (message.transaction() != 0 || dueMs() != 0)) {
            destination.streamIndex().onDeferred(message.timestampMs());
        }
        int lane = destination.durableLane(message.rank());
        if (message.transaction() == 0) {
            arrive(destination, lane, position, index, producer.client());
            return;
        }
        Transaction transaction = transactions.open.get(message.transaction());
        if (transaction != null) { // otherwise it was rolled back meanwhile
            addTo(transaction.durableSends(), destination, lane, position, index);
        }
    }

    void applyTransientMessage(RecordBatch batch, int index, ByteBuffer record) {
        message.read(record, batch.baseTimestampMs());
        ProducerSequences producer = attachments.producer(message.producer());
        if (producer == null) {
            return; // closed meanwhile
        }
        long position = batch.position();
        LargeMessages large = lanes.largeMessages(true);
        large.bind(producer.number(), message.sequence(), message.chunks(), position, index);
        placeTransient(position, index, producer);
        large.settle(position, index);
        listener.onSendApplied(producer, message.sequence());
    }

    private void placeTransient(long position, int index, ProducerSequences producer) {
        Destination destination = destinations.get(message.destination());
        if (destination == null) {
            return; // deleted meanwhile
        }
        int lane = message.priority()
                + (message.persistent() ? LaneRange.FIRST_PERSISTENT_FOR_NOBODY : LaneRange.FIRST_TRANSIENT);
        if (message.transaction() == 0) {
            arrive(destination, lane, position, index, producer.client());
        } else {
            addTo(transactions.transientSendsOf(message.transaction()), destination, lane, position, index);
        }
    }

    private void addTo(Transaction.Sends sends, Destination destination, int lane, long position, int index) {
        int target = message.repeated() && destination.isRelayHome() ? Transaction.Sends.NOWHERE : destination.id();
        sends.add(position, index, message.recordBytes(), target, lane, message.expirationMs(), dueMs());
        DuplicateId id = duplicateId();
        if (id != null) {
            sends.setDuplicateIdOfLast(id);
        }
        lanes.records(lane).add(position, index);
    }

    /** The due time of the current message; 0 if it is not delayed. */
    private long dueMs() {
        return message.deliveryDelayMs() == 0 ? 0 : message.deliveryTimeMs();
    }

    private @Nullable DuplicateId duplicateId() {
        String name = message.hasDuplicateId() ? DuplicateDetection.idOf(message.message()) : null;
        return name == null ? null : DuplicateId.of(name);
    }

    private boolean isResent(Destination destination, int lane, ClientState sender) {
        ForeignHeader header = message.foreignHeader().orElse(null);
        return header != null
                && header.detectsResends()
                && destination.settings().duplicateIds() > 0
                && !message.origin().isElsewhere()
                && !duplicates.resends.accept(destination, lane, sender.sendingUser(), header.messageId());
    }

    /** Enqueues or schedules the current message, unless it is a duplicate. */
    private void arrive(Destination destination, int lane, long position, int index, ClientState sender) {
        DuplicateId id = duplicateId();
        if (id == null ? isResent(destination, lane, sender) : !duplicates.accept(destination, lane, id)) {
            return;
        }
        if (dueMs() == 0) {
            lanes.enqueuer.enqueue(destination, lane, position, index, sender, message);
        } else {
            schedules.add(
                    destination,
                    lane,
                    position,
                    index,
                    message.recordBytes(),
                    message.expirationMs(),
                    sender,
                    dueMs(),
                    destinations.nextSubscription,
                    message.repeated() ? 0 : destinations.nextTransientSubscription());
        }
    }

    void applyChunk(boolean transientLog, RecordBatch batch, int index, ByteBuffer record) {
        chunk.read(record);
        ProducerSequences producer = attachments.producer(chunk.producer());
        if (producer == null) {
            return; // closed meanwhile
        }
        int length = chunk.bytes().remaining();
        lanes.largeMessages(transientLog)
                .add(producer.number(), chunk.sequence(), chunk.chunk(), length, batch.position(), index);
        listener.onChunkApplied(producer, chunk.sequence(), chunk.chunk());
    }
}
