package io.corduroy.broker.stream;

import io.corduroy.broker.record.KafkaBatchRecord;
import io.corduroy.broker.record.RecordHead;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.log.RecordBatch;
import io.corduroy.protocol.frame.StoredMessages;
import java.util.ArrayList;
import java.util.List;

/**
 * The messages of a response as runs of neighbouring records in log batches. The partition neither decodes nor copies
 * them, and does not touch this object after it has responded.
 */
final class RecordRuns implements StoredMessages {
    /** A response keeps its batches in memory, but its reader accounts only for the messages. */
    private static final int MAX_BATCH_BYTES_PER_BYTE = 2;

    private record Run(long firstOffset, RecordBatch batch, int firstIndex, int endIndex) {}

    private final long fromOffset;
    private final int maxBytes;
    private final int largeBatchBytes;
    private final List<Run> runs = new ArrayList<>();
    private long nextOffset;
    private int sizeBytes;
    private long batchBytes;
    private boolean cutsLargeBatch;

    RecordRuns(long fromOffset, int maxBytes, Tuning tuning) {
        this.largeBatchBytes = tuning.get(Threshold.LARGE_BATCH_BYTES);
        this.fromOffset = fromOffset;
        this.nextOffset = fromOffset;
        this.maxBytes = maxBytes;
    }

    /** Adds the records that fit, and the very first in any case. Returns whether all did. */
    boolean add(long offset, RecordBatch batch, int firstIndex, int recordCount) {
        int fitting = recordCount;
        if (lengthOf(batch, firstIndex, fitting) > maxBytes - sizeBytes) {
            fitting = runs.isEmpty() ? 1 : 0;
            while (fitting < recordCount && lengthOf(batch, firstIndex, fitting + 1) <= maxBytes - sizeBytes) {
                fitting++;
            }
            cutsLargeBatch = fitting < recordCount
                    && batch.array().length > largeBatchBytes
                    && (runs.isEmpty() || runs.get(0).batch.position() == batch.position());
        }
        if (fitting > 0) {
            if (runs.isEmpty() || runs.get(runs.size() - 1).batch.position() != batch.position()) {
                batchBytes += batch.array().length;
            }
            runs.add(new Run(offset, batch, firstIndex, firstIndex + fitting));
            nextOffset = offset + fitting;
            sizeBytes += lengthOf(batch, firstIndex, fitting);
        }
        return fitting == recordCount;
    }

    /** Adds a stored Kafka batch if it fits, and the very first in any case. That one may begin before the response's offset. */
    boolean addKafkaBatch(long offset, RecordBatch batch) {
        int lengthBytes = batch.recordLength(KafkaBatchRecord.INDEX);
        if (!runs.isEmpty() && lengthBytes > maxBytes - sizeBytes) {
            return false;
        }
        runs.add(new Run(offset, batch, KafkaBatchRecord.INDEX, batch.recordCount()));
        nextOffset = offset + batch.recordCount() - KafkaBatchRecord.INDEX;
        sizeBytes += lengthBytes;
        batchBytes += lengthBytes;
        return true;
    }

    /** Covers the gaps up to an offset. */
    void skipTo(long offset) {
        nextOffset = offset;
    }

    /** How many offsets are covered. */
    int count() {
        return (int) (nextOffset - fromOffset);
    }

    /** Whether the limit ends the messages inside their first batch, and that one is costly to load again. */
    boolean cutsLargeBatch() {
        return cutsLargeBatch;
    }

    /** Whether the batches hold much else, so that the messages should be copied out of them. */
    boolean isSparse() {
        return batchBytes > (long) MAX_BATCH_BYTES_PER_BYTE * sizeBytes;
    }

    @Override
    public int sizeBytes() {
        return sizeBytes;
    }

    @Override
    public void forEach(Visitor visitor) {
        RecordHead head = new RecordHead();
        for (Run run : runs) {
            if (!visit(run, head, visitor)) {
                return;
            }
        }
    }

    private static boolean visit(Run run, RecordHead head, Visitor visitor) {
        RecordBatch batch = run.batch;
        if (KafkaBatchRecord.isIn(batch)) {
            KafkaBatchRecord record = KafkaBatchRecord.of(batch);
            return visitor.visitKafkaBatch(run.firstOffset, record.count(), record.kafkaBatch());
        }
        byte[] bytes = batch.array();
        long baseTimestampMs = batch.baseTimestampMs();
        for (int i = run.firstIndex; i < run.endIndex; i++) {
            int at = batch.recordOffset(i);
            int end = at + batch.recordLength(i);
            head.read(bytes, at, end, baseTimestampMs);
            if (!visitor.visit(
                    run.firstOffset + i - run.firstIndex,
                    head.timestampMs,
                    bytes,
                    head.messageAt,
                    end - head.messageAt)) {
                return false;
            }
        }
        return true;
    }

    private static int lengthOf(RecordBatch batch, int firstIndex, int recordCount) {
        int last = firstIndex + recordCount - 1;
        return batch.recordOffset(last) + batch.recordLength(last) - batch.recordOffset(firstIndex);
    }
}
