package io.corduroy.server.cluster;

import io.corduroy.log.BadBatch;
import io.corduroy.log.RecordBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The peer notes with which a replica fetches one batch from the others.
 *
 * <pre>
 * request   partition (4), position (8)
 * response  partition (4), position (8), committed (1), batch length (4), offset (4), a chunk of the batch
 * </pre>
 */
final class BatchExchange {
    static final int REQUEST = 17;
    static final int RESPONSE = 18;

    private static final int REQUEST_BYTES = 12;
    private static final int RESPONSE_HEADER_BYTES = 21;
    private static final int CHUNK_BYTES = 512 << 10;
    private static final int MAX_BATCH_BYTES = 32 << 20;

    /** Incomplete batches by sender. */
    private final Map<Integer, ByteBuffer> partial = new TreeMap<>();

    /** A part of a batch; {@code committed} is set if the sender knows that the batch is committed. */
    record Chunk(long position, boolean committed, int batchBytes, int offset, ByteBuffer bytes) {
        /** Reads a response after its partition number. */
        static Chunk decode(ByteBuffer in) {
            Chunk chunk = new Chunk(
                    in.getLong(),
                    in.get() != 0,
                    in.getInt(),
                    in.getInt(),
                    ByteBuffer.allocate(in.remaining()).put(in).flip());
            if (chunk.batchBytes <= 0 || chunk.batchBytes > MAX_BATCH_BYTES) {
                throw new IllegalArgumentException("invalid batch length " + chunk.batchBytes);
            }
            return chunk;
        }
    }

    static ByteBuffer request(int partition, long position) {
        return ByteBuffer.allocate(REQUEST_BYTES)
                .putInt(partition)
                .putLong(position)
                .flip();
    }

    static List<ByteBuffer> response(int partition, RecordBatch batch, boolean committed) {
        List<ByteBuffer> notes = new ArrayList<>();
        for (int offset = 0; offset < batch.lengthBytes(); offset += CHUNK_BYTES) {
            int length = Math.min(CHUNK_BYTES, batch.lengthBytes() - offset);
            notes.add(ByteBuffer.allocate(RESPONSE_HEADER_BYTES + length)
                    .putInt(partition)
                    .putLong(batch.position())
                    .put((byte) (committed ? 1 : 0))
                    .putInt(batch.lengthBytes())
                    .putInt(offset)
                    .put(batch.array(), offset, length)
                    .flip());
        }
        return notes;
    }

    /** Returns the batch when its last chunk has arrived and its checksum is right. */
    Optional<RecordBatch> onChunk(int from, Chunk chunk) {
        ByteBuffer before = partial.remove(from);
        ByteBuffer bytes = chunk.offset() == 0 ? ByteBuffer.allocate(chunk.batchBytes()) : before;
        if (bytes == null
                || bytes.position() != chunk.offset()
                || bytes.remaining() < chunk.bytes().remaining()) {
            return Optional.empty(); // a chunk was lost; the request is repeated
        }
        if (bytes.put(chunk.bytes()).hasRemaining()) {
            partial.put(from, bytes);
            return Optional.empty();
        }
        try {
            return Optional.of(RecordBatch.copyOf(bytes.flip())).filter(batch -> batch.position() == chunk.position());
        } catch (BadBatch e) {
            return Optional.empty(); // damaged in transit; the request is repeated
        }
    }

    void clear() {
        partial.clear();
    }
}
