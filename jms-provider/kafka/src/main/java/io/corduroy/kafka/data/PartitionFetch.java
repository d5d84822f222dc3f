package io.corduroy.kafka.data;

import io.corduroy.kafka.api.Call;
import io.corduroy.kafka.record.BatchWriter;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame.Fetched;
import io.corduroy.protocol.stream.StreamCursor;
import io.corduroy.server.listener.NativeSession;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;

/** One partition of a Fetch request, and the records collected for it so far. */
final class PartitionFetch {

    private final Call call;
    private final String topic;
    private final int maxBytes;
    private final BatchWriter batch;
    private final PartitionData result;
    private boolean failed;

    PartitionFetch(Call call, String topic, FetchPartition wanted, PartitionData result) {
        this.call = call;
        this.topic = topic;
        this.maxBytes = Math.max(0, wanted.partitionMaxBytes());
        this.batch = new BatchWriter(wanted.fetchOffset());
        this.result = result.setPartitionIndex(wanted.partition()).setHighWatermark(-1);
    }

    /** Reads what is there now; only the offsets if there is no room. */
    CompletableFuture<Fetched> read(int roomBytes) {
        return request(Math.min(roomBytes, Math.max(1, maxBytes - batch.sizeBytes())), 0);
    }

    /** Completes with false after the wait, or earlier with true if another read would find records or an error. */
    CompletableFuture<Boolean> await(int waitMs) {
        return request(0, waitMs)
                .handle((fetched, failure) -> failure != null || fetched.endOffset() > batch.nextOffset());
    }

    private CompletableFuture<Fetched> request(int bytes, int waitMs) {
        NativeSession session = call.session();
        long offset = batch.nextOffset();
        if (offset < 0) {
            return CompletableFuture.failedFuture(Errors.OFFSET_OUT_OF_RANGE.exception());
        }
        return OpenShares.open(call, topic, result.partitionIndex())
                .thenCompose(share -> session.request(
                        share.logPartition(),
                        Fetched.class,
                        id -> new ClientFrame.Read(
                                share.logPartition(), id, share.destinationId(), 0, offset, bytes, waitMs)));
    }

    /**
     * Adds the records that fit and returns their size.
     *
     * @param first the response is still empty, so one record is added whatever its size
     */
    int add(Fetched fetched, int roomBytes, boolean first) {
        result.setHighWatermark(fetched.endOffset())
                .setLastStableOffset(fetched.endOffset())
                .setLogStartOffset(fetched.startOffset());
        if (fetched.isOutOfRange()) {
            fail(Errors.OFFSET_OUT_OF_RANGE);
            return 0;
        }
        int before = batch.sizeBytes();
        int limit = Math.min(maxBytes, before + roomBytes);
        batch.reserve(Math.min(limit - before, fetched.messages().remaining()));
        StreamCursor cursor = new StreamCursor(fetched.messages(), fetched.offset());
        int allowed = first ? Integer.MAX_VALUE : limit;
        while (cursor.next()
                && batch.add(
                        cursor.timestampMs(), cursor.buffer(), cursor.messageAt(), cursor.messageBytes(), allowed)) {
            allowed = limit;
        }
        return batch.sizeBytes() - before;
    }

    void fail(Throwable failure) {
        fail(OpenShares.onFailure(call, topic, failure).error());
    }

    /** Records that were read before an error are returned, and the next fetch gets the error. */
    private void fail(Errors error) {
        failed = true;
        if (batch.sizeBytes() == 0) {
            result.setErrorCode(error.code());
        }
    }

    /** Whether everything up to the end of the partition has been collected. */
    boolean isAtEnd() {
        return !failed && batch.nextOffset() >= result.highWatermark();
    }

    void finish() {
        result.setRecords(batch.build());
    }
}
