package io.corduroy.kafka.data;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.ApiError;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes when a producer on one connection keeps sending a batch that is too large.
 *
 * <p>A Java producer answers MESSAGE_TOO_LARGE by splitting the batch, and does not count that as a retry. Older ones split only
 * down to {@code batch.size} (KAFKA-8350), so the same batch can come back again and again. RECORD_LIST_TOO_LARGE is neither split nor
 * retried, and reaches the application. It is not the first answer, because a producer that does split gets its records stored.
 */
final class OversizedBatches {
    /** Twice the requests that a producer has in flight by default, whose batches may be equal without being repetitions. */
    private static final int MAX_REFUSALS = 10;

    private static final int MAX_BATCHES = 1_024;

    /** Identifies a batch. It has only a hash of the topic, whose name has not been checked yet. */
    record Sent(int topicHash, int partition, int checksum, int count) {

        static Sent of(String topic, int partition, @Nullable BaseRecords records) {
            if (!(records instanceof MemoryRecords batch)
                    || batch.sizeInBytes() < DefaultRecordBatch.RECORD_BATCH_OVERHEAD) {
                return new Sent(topic.hashCode(), partition, 0, 0);
            }
            ByteBuffer header = batch.buffer().slice();
            return new Sent(
                    topic.hashCode(),
                    partition,
                    header.getInt(DefaultRecordBatch.CRC_OFFSET),
                    header.getInt(DefaultRecordBatch.RECORDS_COUNT_OFFSET));
        }
    }

    private final Map<Sent, Integer> refusals = new HashMap<>();

    /** Notes that a batch has failed, and returns the error for the client. */
    ApiError onFailed(Sent batch, ApiError error) {
        if (error.error() != Errors.MESSAGE_TOO_LARGE || batch.count() <= 1) {
            return error;
        }
        if (refusals.size() >= MAX_BATCHES) {
            refusals.clear();
        }
        if (refusals.merge(batch, 1, Integer::sum) < MAX_REFUSALS) {
            return error;
        }
        refusals.remove(batch);
        return new ApiError(Errors.RECORD_LIST_TOO_LARGE, error.message());
    }

    /** A batch is stored, so splitting works for its partition. */
    void onStored(Sent batch) {
        refusals.keySet()
                .removeIf(each -> each.topicHash() == batch.topicHash() && each.partition() == batch.partition());
    }
}
