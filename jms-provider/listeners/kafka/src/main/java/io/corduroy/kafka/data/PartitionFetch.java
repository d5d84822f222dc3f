package io.corduroy.kafka.data;

import io.corduroy.kafka.api.Call;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.KafkaBatchSink;
import io.corduroy.protocol.frame.ServerFrame.Fetched;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.listener.RequestFailure;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/** One partition of a Fetch request, and the records collected for it so far. */
final class PartitionFetch {

    static final int MAX_BYTES = 1024 * 1024;
    static final int FIRST_ID_VERSION = 13;

    /** Older clients get uncompressed records: some of them, such as kafkajs, lack most codecs by default. */
    private static final int FIRST_COMPRESSED_VERSION = 12;

    /** A read ends the earlier one of the same reader. */
    private static final int FETCH_READER = 0;

    private static final int AHEAD_READER = 1;

    private final Call call;
    private final NextFetches ahead;
    private final String topic;
    private final TopicPartition name;
    private final Uuid topicId;
    private final int clientEpoch;
    private final int maxBytes;
    private final boolean uncommitted;
    private final PartitionData result;
    private FetchedBatch batch;
    private long endOffset = -1;
    private int askedBytes;
    private @Nullable FetchedBatch prepared;
    private @Nullable PartitionAddress opened;
    private boolean failed;
    private boolean readsAhead;
    private boolean released;

    PartitionFetch(
            Call call,
            NextFetches ahead,
            FetchTopic topic,
            FetchPartition wanted,
            boolean uncommitted,
            PartitionData result) {
        this.call = call;
        this.ahead = ahead;
        this.uncommitted = uncommitted;
        this.topic = topic.topic();
        this.name = new TopicPartition(topic.topic(), wanted.partition());
        this.topicId = topic.topicId();
        this.clientEpoch = wanted.currentLeaderEpoch();
        this.maxBytes = Math.max(0, Math.min(wanted.partitionMaxBytes(), MAX_BYTES));
        this.batch = ahead.emptyBatch(wanted.fetchOffset());
        this.result = result.setPartitionIndex(wanted.partition()).setHighWatermark(-1);
    }

    TopicPartition name() {
        return name;
    }

    boolean hasRecords() {
        return batch.sizeBytes() > 0;
    }

    /** Reads what is there now; only the offsets if there is no room. */
    CompletableFuture<Fetched> read(int roomBytes) {
        int bytes = Math.min(roomBytes, Math.max(1, maxBytes));
        if (batch.nextOffset() < 0) {
            return CompletableFuture.failedFuture(Errors.OFFSET_OUT_OF_RANGE.exception());
        }
        if (opened != null) {
            return read(opened, bytes);
        }
        return topic.isEmpty() && isById()
                ? CompletableFuture.failedFuture(Errors.UNKNOWN_TOPIC_ID.exception())
                : OpenStreamPartitions.use(
                        call,
                        topic,
                        result.partitionIndex(),
                        clientEpoch,
                        queuePartition -> read(queuePartition, bytes));
    }

    private CompletableFuture<Fetched> read(PartitionAddress queuePartition, int bytes) {
        if (isById() && !queuePartition.topicId().equals(topicId)) {
            return CompletableFuture.failedFuture(
                    new RequestFailure(ErrorCode.DESTINATION_UNKNOWN, "the topic has been created again"));
        }
        opened = queuePartition;
        askedBytes = bytes;
        discardPrepared(); // of a deleted stream partition
        if (bytes == 0 || batch.sizeBytes() > 0) {
            return request(bytes, 0);
        }
        // Even with a prepared batch, the broker checks leadership, rights and retention.
        return ahead.take(queuePartition, batch.nextOffset(), uncommitted).thenCompose(ready -> {
            prepared = ready;
            if (released || ready.sizeBytes() == 0 || ready.sizeBytes() > bytes) {
                discardPrepared();
            }
            return request(prepared == null ? bytes : 0, 0);
        });
    }

    private boolean isById() {
        return call.version() >= FIRST_ID_VERSION;
    }

    /** Completes with false after the wait, or earlier with true if another read would find records or an error. */
    CompletableFuture<Boolean> await(int waitMs) {
        long offset = batch.nextOffset();
        return request(0, waitMs).handle((fetched, failure) -> failure != null || fetched.endOffset() > offset);
    }

    private CompletableFuture<Fetched> request(int bytes, int waitMs) {
        return request(FETCH_READER, bytes, waitMs, Optional.empty());
    }

    private CompletableFuture<Fetched> request(int reader, int bytes, int waitMs, Optional<KafkaBatchSink> sink) {
        PartitionAddress queuePartition = Objects.requireNonNull(opened);
        return call.session()
                .request(
                        queuePartition.logPartition(),
                        Fetched.class,
                        id -> new ClientFrame.Read(
                                queuePartition.logPartition(),
                                id,
                                queuePartition.destinationId(),
                                reader,
                                batch.nextOffset(),
                                bytes,
                                waitMs,
                                "",
                                true,
                                uncommitted,
                                call.version() >= FIRST_COMPRESSED_VERSION,
                                sink));
    }

    /**
     * Adds the records that fit and returns their size.
     *
     * @param first the response is still empty, so one record is added whatever its size
     */
    int add(Fetched fetched, int roomBytes, boolean first) {
        endOffset = fetched.endOffset();
        result.setHighWatermark(fetched.nextOffset())
                .setLastStableOffset(fetched.stableOffset())
                .setLogStartOffset(fetched.startOffset());
        int before = batch.sizeBytes();
        if (fetched.isOutOfRange()) {
            fail(Errors.OFFSET_OUT_OF_RANGE);
        } else if (prepared == null) {
            batch.add(fetched, Math.min(limitFor(fetched), before + roomBytes), first);
        } else if (prepared.sizeBytes() <= roomBytes) {
            batch.release();
            batch = prepared;
            prepared = null;
        }
        discardPrepared();
        return batch.sizeBytes() - before;
    }

    /** A large batch may exceed the partition's limit, because the next fetch would have to load what is left out. */
    private int limitFor(Fetched fetched) {
        if (batch.sizeBytes() > 0 || fetched.count() == 1 || FetchedBatch.sizeOf(fetched) <= askedBytes) {
            return maxBytes;
        }
        return call.connection().isMemoryLow() ? askedBytes : Integer.MAX_VALUE;
    }

    private void discardPrepared() {
        if (prepared != null) {
            prepared.release();
            prepared = null;
        }
    }

    void fail(Throwable failure) {
        Errors error = OpenStreamPartitions.onFailure(call, topic, failure).error();
        // A Java consumer throws IllegalStateException if a Fetch calls a topic invalid. Its metadata says so instead.
        if (OpenStreamPartitions.isDeleted(failure) || error == Errors.INVALID_TOPIC_EXCEPTION) {
            error = isById() ? Errors.UNKNOWN_TOPIC_ID : Errors.UNKNOWN_TOPIC_OR_PARTITION;
        }
        fail(error);
    }

    /** Records that were read before an error are returned, and the next fetch gets the error. */
    private void fail(Errors error) {
        failed = true;
        if (batch.sizeBytes() == 0) {
            result.setErrorCode(error.code());
        }
    }

    /** Whether everything that the isolation level allows has been collected. */
    boolean isAtEnd() {
        return !failed && batch.nextOffset() >= endOffset;
    }

    /** Whether the partition has records beyond those collected. */
    boolean hasMore() {
        return !failed && !isAtEnd();
    }

    /** Whether a further read would add much. */
    boolean wantsMore() {
        return hasMore() && !batch.isFull() && batch.sizeBytes() < maxBytes / 2;
    }

    void finish() {
        MemoryRecords records = batch.build();
        if (opened != null && records.sizeInBytes() > 0) {
            int epoch = opened.leaderEpoch(call);
            records.batches().forEach(each -> each.setPartitionLeaderEpoch(epoch)); // outside the checksum
        }
        result.setRecords(records);
        readsAhead = hasMore()
                && batch.sizeBytes() > 0
                && batch.sizeBytes() <= maxBytes
                && !call.connection().isMemoryLow();
    }

    /** The response has been written, or the connection has closed. */
    void release() {
        released = true;
        discardPrepared();
        batch.release();
        result.setRecords(null); // a read that still waits refers to the response
        if (readsAhead && opened != null) {
            ahead.prepare(
                    opened,
                    batch.nextOffset(),
                    uncommitted,
                    maxBytes,
                    sink -> request(AHEAD_READER, maxBytes, 0, Optional.of(sink)));
        }
    }
}
