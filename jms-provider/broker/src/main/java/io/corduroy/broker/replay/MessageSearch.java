package io.corduroy.broker.replay;

import io.corduroy.broker.index.BatchSpan;
import io.corduroy.broker.index.LaneEntry;
import io.corduroy.broker.index.RemovedEntries;
import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.record.RecordType;
import io.corduroy.broker.record.RelocatedRecord;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.log.RecordBatch;
import io.corduroy.protocol.message.CoreMessageId;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.MessageIdentity;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Finds the records of a JMSMessageID on this partition, and the current or recently removed entries for them. */
final class MessageSearch {

    final List<Copy> copies = new ArrayList<>();
    final Set<LaneEntry> entries = new LinkedHashSet<>();
    /** Whether a part of the log was left unread. */
    boolean truncated;

    private final LogWork work;
    private final String id;

    /** Whether Artemis' client may show the ID in place of another. The index does not know those. */
    private final boolean isOfCore;

    /** Null for a sender's own ID. */
    final @Nullable MessageIdentity identity;

    private final ArrayDeque<LaneEntry> cursors = new ArrayDeque<>();
    private final ArrayDeque<Destination> destinations = new ArrayDeque<>();

    /**
     * A record of the message.
     *
     * @param writtenMs when this record was written
     * @param storedMs when the first one was, which is earlier if this one is relocated
     */
    record Copy(long position, int index, boolean relocated, long writtenMs, long storedMs, MessageRecord message) {}

    MessageSearch(LogWork work, String id) {
        this.identity = MessageIdentity.parse(id).orElse(null);
        this.work = work;
        this.id = id;
        this.isOfCore = CoreMessageId.isOne(id);
    }

    /** @param beyondIndex whether to scan the unindexed part of the log if the index finds nothing */
    void find(List<Destination> among, boolean beyondIndex, Runnable then) {
        long endPosition = work.log.appliedPosition();
        scan(
                work.state.traceIndex().ofMessage(id),
                () -> scan(
                        beyondIndex && copies.isEmpty()
                                ? List.of(isOfCore ? new BatchSpan(0, endPosition - 1) : unindexedFrom(0))
                                : List.of(),
                        () -> searchLanes(among, endPosition, then)));
    }

    private void searchLanes(List<Destination> among, long scannedPosition, Runnable then) {
        destinations.addAll(copies.isEmpty() ? List.of() : among);
        findEntries(() -> followRelocations(among, scannedPosition, then));
    }

    /** The search takes many turns. If the message was relocated meanwhile, the lanes refer to its new record. */
    private void followRelocations(List<Destination> among, long scannedPosition, Runnable then) {
        long endPosition = work.log.appliedPosition();
        int known = copies.size();
        List<BatchSpan> all = isOfCore && known > 0
                ? List.of(new BatchSpan(0, endPosition - 1))
                : work.state.traceIndex().ofMessage(id);
        List<BatchSpan> since = all.stream()
                .filter(span -> span.lastPosition() >= scannedPosition)
                .map(span -> new BatchSpan(Math.max(span.firstPosition(), scannedPosition), span.lastPosition()))
                .toList();
        scan(since, () -> {
            if (copies.size() > known) {
                searchLanes(among, endPosition, then);
            } else {
                then.run();
            }
        });
    }

    /** The part of the log from a batch on that the index does not cover. */
    BatchSpan unindexedFrom(long position) {
        return new BatchSpan(position, work.state.traceIndex().zones().indexedFrom() - 1);
    }

    private void scan(List<BatchSpan> spans, Runnable then) {
        scan(spans, this::visit, then);
    }

    void scan(List<BatchSpan> spans, LogScan.Visitor visitor, Runnable then) {
        work.later(new LogScan(work, spans, visitor, complete -> {
            truncated |= !complete;
            then.run();
        }));
    }

    private void visit(RecordBatch batch, int index, int type) {
        if (type != RecordType.MESSAGE && type != RecordType.RELOCATED) {
            return;
        }
        ByteBuffer record = batch.record(index);
        long storedMs = batch.baseTimestampMs() + RelocatedRecord.skipHead(record);
        if (record.get(record.position()) != RecordType.MESSAGE) {
            return;
        }
        MessageRecord message = new MessageRecord();
        message.read(record.slice(), storedMs);
        if (hasId(message)) {
            // Only the header is kept, so that the batch can be evicted.
            byte[] head = new byte[record.remaining() - message.message().remaining()];
            record.get(head);
            MessageRecord found = new MessageRecord();
            found.read(ByteBuffer.wrap(head), storedMs);
            copies.add(new Copy(
                    batch.position(), index, type == RecordType.RELOCATED, batch.baseTimestampMs(), storedMs, found));
        }
    }

    private boolean hasId(MessageRecord message) {
        long logId = work.state.logId();
        if (isOfCore) {
            return id.equals(CoreMessageId.textOf(
                    message.senderId().orElseGet(() -> message.identity(logId).toString())));
        }
        return identity == null ? id.equals(message.senderId().orElse("")) : identity.equals(message.identity(logId));
    }

    private void findEntries(Runnable then) {
        for (int step = 0; step < work.state.tuning().get(Threshold.SEARCHED_LANES); step++) {
            if (!cursors.isEmpty()) {
                search(cursors.remove());
            } else if (!destinations.isEmpty()) {
                Destination next = destinations.remove();
                IntStream.range(0, LaneRange.FIRST_TRANSIENT)
                        .filter(lane -> next.laneIfPresent(lane) != null)
                        .forEach(lane -> cursors.add(new LaneEntry(next.id(), lane, 0)));
            } else {
                RemovedEntries removed = work.state.traceIndex().removed();
                copies.forEach(
                        copy -> entries.addAll(removed.find(RelocatedRecord.address(copy.position(), copy.index()))));
                then.run();
                return;
            }
        }
        work.later(() -> findEntries(then));
    }

    private void search(LaneEntry cursor) {
        Destination destination = work.state.destination(cursor.destination());
        Lane lane = destination == null ? null : destination.laneIfPresent(cursor.lane());
        if (lane == null) {
            return;
        }
        long resumeAt = Long.MAX_VALUE;
        for (Copy copy : copies) {
            long next = lane.visitBetween(
                    cursor.sequence(), copy.position(), copy.position() + 1, (sequence, position, index) -> {
                        if (index == copy.index()) {
                            entries.add(new LaneEntry(cursor.destination(), cursor.lane(), sequence));
                        }
                    });
            resumeAt = next < 0 ? resumeAt : Math.min(resumeAt, next);
        }
        if (resumeAt != Long.MAX_VALUE) {
            cursors.add(new LaneEntry(cursor.destination(), cursor.lane(), resumeAt));
        }
    }
}
