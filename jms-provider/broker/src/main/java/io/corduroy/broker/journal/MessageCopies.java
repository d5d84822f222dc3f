package io.corduroy.broker.journal;

import io.corduroy.broker.port.LogKind;
import io.corduroy.broker.record.Feature;
import io.corduroy.broker.record.RelocatedRecord;
import io.corduroy.broker.schedule.DelayedMessage;
import io.corduroy.broker.state.Destination;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.log.Admission;
import io.corduroy.log.LogFullException;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.RecordBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Relocates messages into the log batch of the commit or DUE record that is appended next. Replicas evaluate selectors only on the
 * batch that they are applying, so any other message enters every subscription of its topic. Leaving one out is therefore costly, but
 * correct. See {@code decisions/0045-selector-sweep.md}.
 */
public final class MessageCopies {
    /** A subscription that takes a message unread and discards it costs about as much as copying this many bytes. */
    private static final int BYTES_PER_SUBSCRIPTION = 128;

    /** Room for the record that follows the copies; an XA branch's ID is its longest part. */
    private static final int DECISION_BYTES = 256;

    private static final int FRAMING_BYTES = RelocatedRecord.MAX_HEAD_BYTES + Integer.BYTES;

    private final PartitionLog log;
    private final PartitionState state;
    private final Journal journal;
    private final List<Copy> copies = new ArrayList<>();
    private int copiedBytes;

    private record Copy(int holder, long owner, int part, long item, ByteBuffer record, long baseTimestampMs) {}

    MessageCopies(PartitionLog log, PartitionState state, Journal journal) {
        this.log = log;
        this.state = state;
        this.journal = journal;
    }

    /** Whether a message for a destination is worth a copy, and the disk has room for one. */
    public boolean isWanted(Destination destination, long recordBytes) {
        return !destination.isQueue()
                && Feature.SELECTOR_LOOKUP.isAt(journal.level())
                && state.routes().isSelective(destination)
                && recordBytes <= BYTES_PER_SUBSCRIPTION * state.routes().subscriptionCount(destination)
                && log.admission() == Admission.OPEN
                && !journal.isFull(LogKind.DURABLE)
                && !journal.isWaitingForSpace();
    }

    /** The position of the batch that holds the last record, if a commit would still fit into it; otherwise −1. */
    public long openBatch() {
        long bytes = log.endPosition() - log.sealedPosition();
        return bytes > 0 && bytes + DECISION_BYTES <= log.config().maxBatchBytes() ? log.sealedPosition() : -1;
    }

    /** Copies the wanted sends of some transactions, as far as they are applied and cached. */
    public void appendForCommit(long... transactions) {
        for (long transaction : transactions) {
            state.holders().visitUndelayedSends(transaction, this::isWanted, this::add);
        }
        append();
    }

    /** Copies a delayed message, if it is cached. */
    public void appendForRelease(DelayedMessage message) {
        add(
                RelocatedRecord.SCHEDULED,
                message.destination(),
                message.lane(),
                message.address(),
                message.position(),
                message.recordIndex());
        append();
    }

    private void add(int holder, long owner, int part, long item, long position, int recordIndex) {
        RecordBatch batch = log.cached(position);
        if (batch == null || copies.size() == state.tuning().get(Threshold.MAX_COPIES)) {
            return;
        }
        ByteBuffer record = batch.record(recordIndex);
        long baseMs = batch.baseTimestampMs() + RelocatedRecord.skipHead(record);
        int bytes = FRAMING_BYTES + record.remaining();
        if (copiedBytes + bytes + DECISION_BYTES <= log.config().maxRecordBytes()) {
            copies.add(new Copy(holder, owner, part, item, record, baseMs));
            copiedBytes += bytes;
        }
    }

    private void append() {
        if (copies.isEmpty()) {
            return;
        }
        try {
            journal.reserve(copies.size() + 1, copiedBytes + DECISION_BYTES);
            for (Copy each : copies) {
                journal.appendRelocated(
                        LogKind.DURABLE,
                        each.holder,
                        each.owner,
                        each.part,
                        each.item,
                        each.record,
                        each.baseTimestampMs);
            }
        } catch (LogFullException e) {
            // The messages stay where they are.
        } finally {
            copies.clear();
            copiedBytes = 0;
        }
    }
}
