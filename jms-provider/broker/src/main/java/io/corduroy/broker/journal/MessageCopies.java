package io.corduroy.broker.journal;

import io.corduroy.broker.journal.KeptHeaders.Header;
import io.corduroy.broker.port.LogKind;
import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.record.RelocatedRecord;
import io.corduroy.broker.schedule.DelayedMessage;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.log.Admission;
import io.corduroy.log.LogFullException;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.RecordBatch;
import io.corduroy.protocol.frame.ClientFrame.Send;
import io.corduroy.protocol.message.EncodedMessage;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Copies messages into the log batch of the commit or DUE record that is appended next. Replicas evaluate selectors only on the batch
 * that they are applying, so any other message enters every subscription of its topic. Leaving one out is therefore costly, but
 * correct. Only the header is copied, and consumers read the message where it is. See
 * {@code decisions/0045-selector-sweep.md}.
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
    private final KeptHeaders kept;
    private int copiedBytes;

    private record Copy(long address, ByteBuffer record, long baseTimestampMs) {}

    MessageCopies(PartitionLog log, PartitionState state, Journal journal) {
        this.log = log;
        this.state = state;
        this.journal = journal;
        this.kept = new KeptHeaders(state.tuning().get(Threshold.KEPT_HEADER_BYTES));
    }

    /** Whether a message for a destination is worth a copy, and the disk has room for one. */
    public boolean isWanted(Destination destination, long recordBytes) {
        return !destination.isQueue()
                && state.routes().isSelective(destination)
                && recordBytes <= BYTES_PER_SUBSCRIPTION * state.routes().subscriptionCount(destination)
                && hasRoom()
                && !journal.isFull(LogKind.DURABLE)
                && !journal.isWaitingForSpace();
    }

    /** Headers are small, so a log that is only busy takes them. Without them, it would get more work. */
    private boolean hasRoom() {
        Admission admission = log.admission();
        return admission == Admission.OPEN || (admission == Admission.BUSY && log.usableBytes() > copiedBytes);
    }

    /** The position of the batch that holds the last record, if a commit would still fit into it; otherwise −1. */
    public long openBatch() {
        long bytes = log.endPosition() - log.sealedPosition();
        return bytes > 0 && bytes + DECISION_BYTES <= log.config().maxBatchBytes() ? log.sealedPosition() : -1;
    }

    /** A transaction's message was appended with this record head. */
    void onSent(Send send, long transaction, long address, ByteBuffer head, long baseTimestampMs) {
        Destination destination = state.destination(send.destinationId());
        ByteBuffer message = send.message();
        if (destination != null && send.deliveryDelayMs() == 0 && isWanted(destination, message.remaining())) {
            ByteBuffer header =
                    message.slice(message.position(), EncodedMessage.of(message).headerBytes());
            ByteBuffer record = ByteBuffer.allocate(head.remaining() + header.remaining());
            kept.add(
                    transaction,
                    address,
                    new Header(record.put(head.duplicate()).put(header).flip(), baseTimestampMs));
        }
    }

    /** Copies the wanted sends of some transactions, as far as they are applied, and kept or cached. */
    public void appendForCommit(long... transactions) {
        for (long transaction : transactions) {
            Map<Long, Header> headers = kept.take(transaction);
            state.holders()
                    .visitUndelayedSends(
                            transaction,
                            this::isWanted,
                            (holder, owner, part, item, position, index) ->
                                    add(position, index, headers.get(RelocatedRecord.address(position, index))));
        }
        append();
    }

    /** Copies a delayed message, if it is cached. */
    public void appendForRelease(DelayedMessage message) {
        add(message.position(), message.recordIndex(), null);
        append();
    }

    private void add(long position, int recordIndex, @Nullable Header known) {
        Header found = known == null ? fromCache(position, recordIndex) : known;
        if (found == null || copies.size() == state.tuning().get(Threshold.MAX_COPIES)) {
            return;
        }
        int bytes = FRAMING_BYTES + found.record().remaining();
        if (copiedBytes + bytes + DECISION_BYTES <= log.config().maxRecordBytes()) {
            long address = RelocatedRecord.address(position, recordIndex);
            copies.add(new Copy(address, found.record(), found.baseTimestampMs()));
            copiedBytes += bytes;
        }
    }

    private @Nullable Header fromCache(long position, int recordIndex) {
        RecordBatch batch = log.reader().cached(position);
        if (batch == null) {
            return null;
        }
        ByteBuffer record = batch.record(recordIndex);
        long baseMs = batch.baseTimestampMs() + RelocatedRecord.skipHead(record);
        return new Header(withoutBody(record), baseMs);
    }

    private static ByteBuffer withoutBody(ByteBuffer record) {
        MessageRecord read = new MessageRecord();
        read.read(record.duplicate(), 0);
        int bodyBytes =
                read.message().remaining() - EncodedMessage.of(read.message()).headerBytes();
        return record.slice(record.position(), record.remaining() - bodyBytes);
    }

    private void append() {
        if (copies.isEmpty()) {
            return;
        }
        try {
            journal.reserve(copies.size() + 1, copiedBytes + DECISION_BYTES);
            for (Copy each : copies) {
                journal.appendLingering(journal.write.headerCopied(each.address, each.baseTimestampMs, each.record));
            }
        } catch (LogFullException e) {
            // The messages stay where they are.
        } finally {
            copies.clear();
            copiedBytes = 0;
        }
    }
}
