package io.corduroy.broker.state;

import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.record.RelocatedRecord;
import io.corduroy.broker.schedule.DelayedMessage;
import io.corduroy.broker.schedule.Schedule;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.message.DelayedMessageStore;
import io.corduroy.broker.state.message.LaneStore;
import io.corduroy.broker.state.message.LargeMessage;
import io.corduroy.broker.state.message.LargeMessages;
import io.corduroy.broker.state.message.RecordReferences;
import io.corduroy.broker.state.transaction.Transaction;
import io.corduroy.log.RecordBatch;
import io.corduroy.protocol.value.LaneRange;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The holders that reference records: lane entries, sends of undecided transactions, delayed messages and large
 * messages. Relocation finds them by position and updates their addresses.
 */
public record RecordHolders(
        LaneStore lanes, DelayedMessageStore schedules, DestinationTable destinations, OpenTransactions transactions) {

    /** Receives holders. */
    @FunctionalInterface
    public interface Visitor {
        /** A holder, as {@link RelocatedRecord} names it, and the address of the record that it needs. */
        void visit(int holder, long owner, int part, long item, long position, int recordIndex);
    }

    /** Visits the sends of undecided transactions whose batches lie in a range of positions. */
    public void visitPendingSends(boolean transientLog, long lowPosition, long highPosition, Visitor visitor) {
        for (long id : transientLog ? transactions.transientSends.sortedKeys() : transactions.open.sortedKeys()) {
            Transaction.Sends sends = sends(transientLog, id);
            for (int i = 0; sends != null && i < sends.count; i++) {
                long position = sends.positions[i];
                if (position >= lowPosition && position < highPosition) {
                    visitor.visit(RelocatedRecord.PENDING_SEND, id, 0, i, position, sends.recordIndexes[i]);
                }
            }
        }
    }

    /** Visits the durable sends of an undecided transaction that have no delay and pass a test of their destination and length. */
    public void visitUndelayedSends(long transaction, BiPredicate<Destination, Integer> test, Visitor visitor) {
        Transaction.Sends sends = sends(false, transaction);
        for (int i = 0; sends != null && i < sends.count; i++) {
            Destination topic = destinations.get(sends.destinations[i]);
            if (topic != null && !topic.isQueue() && sends.dueTimes[i] == 0 && test.test(topic, sends.recordBytes[i])) {
                visitor.visit(
                        RelocatedRecord.PENDING_SEND, transaction, 0, i, sends.positions[i], sends.recordIndexes[i]);
            }
        }
    }

    /** Visits the chunks of large messages, finished or not, whose batches lie in a range of positions. */
    public void visitChunks(boolean transientLog, long lowPosition, long highPosition, Visitor visitor) {
        lanes.largeMessages(transientLog).forEach(message -> {
            if (!message.mayLieBetween(lowPosition, highPosition)) {
                return;
            }
            message.tightenBounds();
            for (int chunk = 0; chunk < message.chunks(); chunk++) {
                long position = message.positionOf(chunk);
                if (position >= lowPosition && position < highPosition) {
                    visitor.visit(
                            RelocatedRecord.CHUNK,
                            message.producer(),
                            chunk,
                            message.sequence(),
                            position,
                            message.recordIndexOf(chunk));
                }
            }
        });
    }

    /**
     * Visits up to {@code atMost} delayed messages whose batches lie in a range of positions.
     *
     * @param fromSlot 0, or the result of the previous call
     * @return where to resume, −1 at the end
     */
    public int visitScheduled(
            boolean transientLog, int fromSlot, long lowPosition, long highPosition, int atMost, Visitor visitor) {
        long from = lowPosition + fromSlot;
        for (int visited = 0; visited < atMost; visited++) {
            DelayedMessage next = schedules.of(transientLog).firstBetween(from, highPosition);
            if (next == null) {
                return -1;
            }
            visitor.visit(
                    RelocatedRecord.SCHEDULED,
                    next.destination(),
                    next.lane(),
                    next.address(),
                    next.position(),
                    next.recordIndex());
            from = next.address() + 1;
        }
        return Math.toIntExact(from - lowPosition);
    }

    private Transaction.@Nullable Sends sends(boolean transientLog, long transactionId) {
        if (transientLog) {
            return transactions.transientSends.get(transactionId);
        }
        Transaction transaction = transactions.open.get(transactionId);
        return transaction == null ? null : transaction.durableSends();
    }

    /** The batch position of a holder's record; {@link Lane#NONE} if the holder no longer needs it. */
    public long positionOf(boolean transientLog, int holder, long owner, int part, long item) {
        if (holder == RelocatedRecord.ENTRY) {
            Lane lane = lane(owner, part);
            return lane == null || lane.referencesOf(item) == 0 ? Lane.NONE : lane.positionOf(item);
        }
        if (holder == RelocatedRecord.SCHEDULED) {
            Schedule schedule = schedules.of(transientLog);
            DelayedMessage message = schedule.firstBetween(item, item + 1);
            return message == null || schedule.dropped().contains(message) ? Lane.NONE : message.position();
        }
        if (holder == RelocatedRecord.CHUNK) {
            return lanes.largeMessages(transientLog).positionOf(owner, item, part);
        }
        Transaction.Sends sends = sends(transientLog, owner);
        return sends == null || item >= sends.count ? Lane.NONE : sends.positions[(int) item];
    }

    /** Tests a lane entry. */
    @FunctionalInterface
    public interface EntryTest {
        boolean test(long destination, int lane, long sequence);
    }

    /** Whether a holder's record in the durable log is live only because of lane entries that pass a test. */
    public boolean isHeldOnlyBy(int holder, long owner, int part, long item, EntryTest test) {
        if (holder == RelocatedRecord.ENTRY) {
            return test.test(owner, part, item);
        }
        LargeMessage message =
                holder == RelocatedRecord.CHUNK ? lanes.largeMessages(false).of(owner, item) : null;
        return message != null
                && !message.isOpen()
                && message.references.stream()
                        .allMatch(reference -> reference.others == 0
                                && reference.entries.stream()
                                        .allMatch(it -> test.test(it.destination(), it.lane(), it.sequence())));
    }

    /** Visits the position of every reference to the durable log. */
    public void visitNeeds(Lane.NeedVisitor needs) {
        destinations.all.forEach(destination -> destination.forEachLaneInLog((number, lane) -> lane.visitNeeds(needs)));
        LongConsumer visitor = position -> needs.visit(position, position, 1);
        transactions.open.forEach(transaction -> {
            Transaction.Sends sends = transaction.durableSends();
            for (int i = 0; i < sends.count; i++) {
                visitor.accept(sends.positions[i]);
            }
        });
        schedules.of(false).visitNeeds(needs);
        lanes.largeMessages(false).forEachPosition(visitor);
    }

    private @Nullable Lane lane(long destinationId, int number) {
        Destination destination = destinations.get(destinationId);
        return destination == null ? null : destination.laneIfPresent(number);
    }

    /** Gives a holder its new address, if it still needs the record. */
    void relocate(boolean transientLog, RelocatedRecord head, long position, int recordIndex) {
        if (transientLog && head.holder() == RelocatedRecord.COPIED_CHUNK) {
            lanes.largeMessages(true).addCopied(head.part(), (int) head.owner(), position, recordIndex);
            return;
        }
        long old = positionOf(transientLog, head.holder(), head.owner(), head.part(), head.item());
        if (old == Lane.NONE) {
            return;
        }
        RecordReferences records = lanes.records(transientLog ? LaneRange.FIRST_TRANSIENT : 0);
        if (head.holder() == RelocatedRecord.CHUNK) {
            records.large().relocate(head.owner(), head.item(), head.part(), position, recordIndex);
        } else if (head.holder() == RelocatedRecord.ENTRY) {
            relocateEntry((int) head.owner(), head.part(), head.item(), position, recordIndex);
        } else if (head.holder() == RelocatedRecord.SCHEDULED) {
            DelayedMessage before = schedules.of(transientLog).relocate(head.item(), position, recordIndex);
            records.relocate(old, before.recordIndex(), position, recordIndex);
        } else {
            Transaction.Sends sends = sends(transientLog, head.owner());
            if (sends != null) {
                records.relocate(old, sends.recordIndexes[(int) head.item()], position, recordIndex);
                sends.relocate((int) head.item(), position, recordIndex);
            }
        }
    }

    /** Gives a lane entry its new address, if it is live. */
    void relocateEntry(int destination, int number, long sequence, long position, int recordIndex) {
        Lane lane = lane(destination, number);
        if (lane != null && lane.referencesOf(sequence) > 0) {
            lanes.records(number)
                    .relocateEntry(
                            lane.positionOf(sequence),
                            lane.recordIndexOf(sequence),
                            position,
                            recordIndex,
                            destination,
                            number,
                            sequence);
            lane.relocate(sequence, position, recordIndex);
        }
    }

    /** Enqueues a dead letter that was copied to the transient log. */
    void applyCopy(RelocatedRecord head, RecordBatch batch, int index) {
        MessageRecord message = new MessageRecord();
        message.read(batch.record(index), batch.baseTimestampMs());
        LargeMessages large = lanes.largeMessages(true);
        large.bindCopied(message.producer(), message.sequence(), batch.position(), index);
        Destination target = Objects.requireNonNull(destinations.get(head.owner()));
        lanes.enqueuer.enqueueStored(target, head.part(), batch.position(), index, 0, 0, null);
        Objects.requireNonNull(target.laneIfPresent(head.part())).setMoveReasonOfLast(1 + (int) head.item());
    }
}
