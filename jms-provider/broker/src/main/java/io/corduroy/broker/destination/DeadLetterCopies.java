package io.corduroy.broker.destination;

import io.corduroy.broker.delivery.Dispatcher;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.port.LeaderTask;
import io.corduroy.broker.port.LogKind;
import io.corduroy.broker.port.MessageLog;
import io.corduroy.broker.port.PartitionLogs;
import io.corduroy.broker.record.BodyChunkRecord;
import io.corduroy.broker.record.MoveReason;
import io.corduroy.broker.record.RelocatedRecord;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.message.LargeMessage;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.log.Admission;
import io.corduroy.log.LogFullException;
import io.corduroy.log.RecordBatch;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.value.LaneRange;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves messages of the partition's log out of non-durable subscriptions. Replicas do not know those subscriptions and may
 * have deleted the bytes, so no record can refer to them. The leader copies them to its transient log instead.
 */
public final class DeadLetterCopies implements LeaderTask {
    private static final Logger LOG = LoggerFactory.getLogger(DeadLetterCopies.class);

    private final PartitionLogs logs;
    private final PartitionState state;
    private final Journal journal;
    private final Dispatcher dispatcher;
    private final OutboxMover outboxes;
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
    private final ArrayDeque<Pinned> pinned = new ArrayDeque<>();
    /** Waiting for a read, or for the target to be created. */
    private boolean blocked;

    private record Move(MoveReason reason, Subscription from, Supplier<DestinationName> target) {}

    private record Waiting(Move move, LaneRange range) {}

    /** A record that is kept in the log until it is copied; {@code chunk} is -1 for the message, which follows its chunks. */
    private record Pinned(Move move, int lane, int chunk, long position, int index) {}

    public DeadLetterCopies(
            PartitionLogs logs, PartitionState state, Journal journal, Dispatcher dispatcher, OutboxMover outboxes) {
        this.logs = logs;
        this.state = state;
        this.journal = journal;
        this.dispatcher = dispatcher;
        this.outboxes = outboxes;
    }

    /** Moves taken messages to a queue on this partition. */
    void add(MoveReason reason, Subscription from, LaneRange range, Supplier<DestinationName> target) {
        state.transientChanges().beginMove(from);
        waiting.add(new Waiting(new Move(reason, from, target), range));
        pinWaiting();
    }

    private void pinWaiting() {
        Map<Subscription, Long> lost = new LinkedHashMap<>();
        while (!waiting.isEmpty() && pinned.size() < state.tuning().get(Threshold.MAX_PINNED)) {
            Waiting next = waiting.remove();
            LaneRange range = next.range();
            if (next.move().from().isDeleted()) {
                lost.merge(next.move().from(), range.count(), Long::sum);
                continue;
            }
            pin(next.move(), range.lane(), range.firstSequence());
            if (range.count() > 1) {
                waiting.addFirst(new Waiting(
                        next.move(), new LaneRange(range.lane(), range.firstSequence() + 1, range.lastSequence())));
            } else {
                state.transientChanges().endMove(next.move().from());
            }
        }
        lost.forEach((from, count) -> LOG.warn(
                "dead letters discarded, their topic was deleted before they were copied: destination={} messages={}",
                from.destination().name(),
                count));
    }

    private void pin(Move move, int number, long sequence) {
        Destination topic = move.from().destination();
        Lane lane = Objects.requireNonNull(topic.laneIfPresent(number));
        if (lane.referencesOf(sequence) == 0) {
            return; // discarded while it waited
        }
        long position = lane.positionOf(sequence);
        int index = lane.recordIndexOf(sequence);
        LargeMessage body = state.largeMessages(false).of(position, index, topic.id(), number, sequence);
        for (int chunk = 0; body != null && chunk < body.chunks(); chunk++) {
            pin(new Pinned(move, number, chunk, body.positionOf(chunk), body.recordIndexOf(chunk)));
        }
        pin(new Pinned(move, number, -1, position, index));
        state.transientChanges().remove(move.reason(), move.from(), new LaneRange(number, sequence, sequence));
    }

    private void pin(Pinned record) {
        logs.durable().live().add(record.position());
        pinned.add(record);
    }

    @Override
    public boolean run(Conditions conditions) {
        long bytes = 0;
        while (!pinned.isEmpty()
                && !blocked
                && bytes < state.tuning().get(Threshold.LOG_BYTES_PER_STEP)
                && logs.transientLog().admission() == Admission.OPEN) {
            Pinned next = pinned.element();
            RecordBatch batch = MessageLog.cached(logs.durable(), next.position());
            if (batch == null) {
                blocked = true;
                dispatcher.awaitRead(() -> blocked = false, next.lane(), next.position());
            } else if (next.chunk() < 0 ? copyMessage(next, batch) : copyChunk(next, batch)) {
                bytes += batch.recordLength(next.index());
                logs.durable().live().remove(pinned.remove().position());
                pinWaiting();
            } else {
                break;
            }
        }
        return bytes > 0;
    }

    private boolean copyChunk(Pinned next, RecordBatch batch) {
        BodyChunkRecord chunk = new BodyChunkRecord();
        chunk.read(batch.record(next.index()));
        return append(RelocatedRecord.COPIED_CHUNK, chunk.bytes().remaining(), next.chunk(), 0, batch, next.index());
    }

    private boolean copyMessage(Pinned next, RecordBatch batch) {
        Move move = next.move();
        DestinationName name = move.target().get();
        Destination target = outboxes.prepare(name);
        if (target == null) {
            blocked = true;
            journal.whenApplied(() -> blocked = false);
            return false;
        }
        outboxes.onMoved(name);
        int lane = LaneRange.FIRST_PERSISTENT_FOR_NOBODY + next.lane();
        return append(RelocatedRecord.COPY, target.id(), lane, move.reason().number(), batch, next.index());
    }

    private boolean append(int holder, long owner, int part, long item, RecordBatch batch, int index) {
        ByteBuffer record = batch.record(index);
        long baseMs = batch.baseTimestampMs() + RelocatedRecord.skipHead(record);
        try {
            journal.appendRelocated(LogKind.TRANSIENT, holder, owner, part, item, record, baseMs);
        } catch (LogFullException e) {
            return false; // a later turn retries
        }
        journal.applyTransient();
        return true;
    }
}
