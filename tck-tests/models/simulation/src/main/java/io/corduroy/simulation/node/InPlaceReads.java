package io.corduroy.simulation.node;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.KafkaBatchSink;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.frame.StoredMessages;
import io.corduroy.protocol.message.MessageBatch;
import io.corduroy.protocol.stream.StreamCursor;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.simulation.history.Totals;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Stands in for the Kafka listener's fetches from one log partition. They run in the node's process, so they take records and
 * {@link StoredBatches} from the broker's memory or files. No frame can carry that, so the result is packed for the network here.
 */
public final class InPlaceReads {
    /** The reader ID that marks a Kafka client's reads. */
    public static final int READER = 7_777;

    /** So many consecutive reads of a client take every way. */
    public static final int WAYS = Way.values().length;

    private enum Way {
        PACKED,
        RECORDS,
        BATCHES,
        BATCHES_FROM_FILES
    }

    private record Request(ClientInstanceId client, long id) {}

    private final Totals totals;
    private final Map<Request, Entries> pending = new HashMap<>();

    public InPlaceReads(Totals totals) {
        this.totals = totals;
    }

    /** Gives a Kafka client's reads each way in turn. */
    public ClientFrame.Command onCommand(ClientInstanceId client, ClientFrame.Command command) {
        if (!(command instanceof ClientFrame.Read read) || read.readerId() != READER) {
            return command;
        }
        Way way = Way.values()[(int) (read.requestId() % WAYS)];
        if (way == Way.PACKED) {
            return command;
        }
        Entries entries = new Entries(read.offset());
        pending.put(new Request(client, read.requestId()), entries);
        return new ClientFrame.Read(
                read.partition(),
                read.requestId(),
                read.destinationId(),
                READER,
                read.offset(),
                read.maxBytes(),
                read.waitMs(),
                read.selector(),
                true,
                read.uncommitted(),
                way != Way.RECORDS,
                way == Way.BATCHES_FROM_FILES ? Optional.of(entries) : Optional.empty());
    }

    /** Packs the response to such a read. */
    public ServerFrame onResponse(ClientInstanceId client, ServerFrame frame) {
        Entries entries = pending.remove(new Request(client, frame.requestId()));
        if (entries == null || !(frame instanceof ServerFrame.Fetched fetched)) {
            return frame;
        }
        // As in the listener, what the sink has taken replaces the response's own messages.
        int count = (int) (entries.nextOffset - fetched.offset());
        if (count == 0) {
            if (fetched.stored().isEmpty()) {
                return frame;
            }
            fetched.stored().get().forEach(entries);
            count = fetched.count();
        }
        return new ServerFrame.Fetched(
                fetched.partition(),
                fetched.requestId(),
                fetched.startOffset(),
                fetched.endOffset(),
                fetched.offset(),
                count,
                ByteBuffer.wrap(entries.out.toByteArray()));
    }

    /** Writes what a {@link StreamCursor} reads, without the fields that Kafka records lack. */
    private final class Entries implements StoredMessages.Visitor, KafkaBatchSink {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        long nextOffset;

        Entries(long offset) {
            nextOffset = offset;
        }

        @Override
        public boolean visit(long offset, long timestampMs, byte[] bytes, int at, int lengthBytes) {
            totals.count("records fetched in place");
            add(offset, timestampMs, ByteBuffer.wrap(bytes, at, lengthBytes));
            return true;
        }

        @Override
        public boolean visitKafkaBatch(long offset, int count, ByteBuffer batch) {
            totals.count("Kafka batches fetched from memory");
            addBatch(offset, count, batch);
            return true;
        }

        @Override
        public boolean offer(long offset, int count, ByteBuffer batch) {
            totals.count("Kafka batches fetched from files");
            addBatch(offset, count, batch);
            return true;
        }

        private void addBatch(long offset, int count, ByteBuffer batch) {
            MessageBatch messages = new MessageBatch(StoredBatches.expand(batch));
            long skipped = out.size() == 0 ? nextOffset - offset : 0; // as clients do
            for (int i = 0; messages.next(); i++) {
                if (i >= skipped) {
                    add(offset + i, messages.timestampMs(), messages.message());
                }
            }
            if (nextOffset != offset + count) {
                throw new IllegalStateException(
                        "the Kafka batch at offset " + offset + " does not have " + count + " records");
            }
        }

        private void add(long offset, long timestampMs, ByteBuffer message) {
            if (offset < nextOffset) {
                throw new IllegalStateException(
                        "a fetch returns offset " + offset + " when it has reached " + nextOffset);
            }
            ByteBuffer entry = ByteBuffer.allocate(StreamCursor.MAX_HEAD_BYTES + message.remaining());
            if (offset > nextOffset) {
                entry.putInt((int) (nextOffset - offset));
            }
            entry.putInt(message.remaining())
                    .put((byte) StreamCursor.PERSISTENT)
                    .putLong(timestampMs)
                    .putLong(0)
                    .putLong(0);
            entry.put(message.duplicate());
            out.write(entry.array(), 0, entry.position());
            nextOffset = offset + 1;
        }
    }
}
