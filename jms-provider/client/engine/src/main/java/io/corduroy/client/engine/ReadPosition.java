package io.corduroy.client.engine;

import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.stream.StreamCursor;
import io.corduroy.protocol.stream.Streams;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LaneRangeSet;
import io.corduroy.protocol.value.MessageIdentity;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An offset reader's position in one stream partition. Messages that the application has received are not kept: after a
 * rollback they are read again.
 */
final class ReadPosition {

    /** One response is consumed while the next is in flight. */
    private static final int MAX_RESPONSES = 2;

    final int queuePartition;
    final int partition;
    final int destinationId;

    /** The offset to read next. */
    long nextOffset;

    /** The number of the read whose response counts; 0 if none is pending. */
    long pendingRead;

    /** Whether a drain waits for the end of this stream partition. */
    boolean probing;

    private final ArrayDeque<StreamCursor> responses = new ArrayDeque<>();

    /** Offsets below {@link #deliveredEnd} that are to be delivered again. */
    private final LaneRangeSet returned = new LaneRangeSet();

    /** How often the application has returned a message, by offset. */
    private final TreeMap<Long, Integer> returns = new TreeMap<>();

    private long deliveredEnd;
    /** The size of the next read; 0 for the first. */
    private int readBytes;

    ReadPosition(int queuePartition, int partition, int destinationId, long offset) {
        this.queuePartition = queuePartition;
        this.partition = partition;
        this.destinationId = destinationId;
        this.nextOffset = offset;
    }

    boolean needsRead() {
        return pendingRead == 0 && responses.size() < MAX_RESPONSES;
    }

    /** Reads begin small, so that a seek or a rollback does not fetch much that is then discarded. */
    int nextReadBytes(int firstBytes, int maxBytes) {
        int bytes = Math.max(firstBytes, readBytes);
        readBytes = Math.min(maxBytes, 2 * bytes);
        return bytes;
    }

    void onFetched(ServerFrame.Fetched fetched) {
        if (fetched.messages().hasRemaining()) {
            responses.add(new StreamCursor(FrameDispatcher.copy(fetched.messages()), nextOffset));
        }
        nextOffset += fetched.count();
    }

    /** Continues at the start offset, because retention has removed what lies before it. */
    void skipTo(long startOffset) {
        if (responses.isEmpty()) {
            returned.remove(new LaneRange(Streams.LANE, 0, startOffset - 1));
        }
        nextOffset = startOffset;
    }

    /** The next message to deliver; null if none has been fetched. */
    @Nullable
    Delivery next(int consumerId, long logId) {
        for (StreamCursor cursor = responses.peek(); cursor != null; cursor = responses.peek()) {
            if (!cursor.next()) {
                responses.remove();
            } else if (cursor.offset() >= deliveredEnd) {
                deliveredEnd = cursor.offset() + 1;
                forgetReturned(cursor.offset());
                return delivery(cursor, consumerId, logId, 1);
            } else if (returned.contains(Streams.LANE, cursor.offset())) {
                forgetReturned(cursor.offset());
                return delivery(cursor, consumerId, logId, 1 + returns.getOrDefault(cursor.offset(), 0));
            }
        }
        return null;
    }

    /** Returned offsets that the reader has passed without finding them have become gaps. */
    private void forgetReturned(long lastOffset) {
        if (!returned.isEmpty()) {
            returned.remove(new LaneRange(Streams.LANE, 0, lastOffset));
        }
    }

    /** Goes back to the first returned offset. */
    void rewind(List<LaneRange> released, boolean seen, List<LaneRange> prefetched) {
        returned.addAll(released);
        returned.addAll(prefetched);
        for (LaneRange range : seen ? released : List.<LaneRange>of()) {
            for (long offset = range.firstSequence(); offset <= range.lastSequence(); offset++) {
                returns.merge(offset, 1, Integer::sum);
            }
        }
        nextOffset = returned.toList().get(0).firstSequence();
        returns.headMap(nextOffset).clear();
        responses.clear();
        pendingRead = 0;
        readBytes = 0;
    }

    private Delivery delivery(StreamCursor cursor, int consumerId, long logId, int count) {
        MessageIdentity id = cursor.identity(logId);
        byte[] message =
                new byte[cursor.messageBytes()]; // a message that the application keeps must not pin the response
        cursor.buffer().get(cursor.messageAt(), message);
        return new Delivery(
                partition,
                consumerId,
                Streams.LANE,
                PartitionedSequence.of(queuePartition, cursor.offset()),
                count,
                id.logId(),
                id.producer(),
                id.sequence(),
                cursor.timestampMs(),
                cursor.expirationMs(),
                cursor.deliveryTimeMs(),
                0,
                0,
                Origin.HERE,
                ByteBuffer.wrap(message),
                cursor.priority() + (cursor.persistent() ? 0 : LaneRange.FIRST_TRANSIENT),
                true,
                true,
                false);
    }

    ClientFrame.Read read(long id, ConsumerSpec spec, long offset, int bytes, int waitMs) {
        return new ClientFrame.Read(
                partition, id, destinationId, spec.consumerId(), offset, bytes, waitMs, spec.selector());
    }
}
