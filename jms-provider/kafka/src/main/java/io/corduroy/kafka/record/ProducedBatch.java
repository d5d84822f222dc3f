package io.corduroy.kafka.record;

import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * A record batch in the form of the Append frame.
 *
 * @param producerId -1 unless the producer is idempotent
 * @param stored the {@link StoredBatch} that the broker may keep instead of the messages
 */
public record ProducedBatch(
        long producerId,
        int producerEpoch,
        int baseSequence,
        int count,
        boolean transactional,
        ByteBuffer messages,
        Optional<ByteBuffer> stored) {

    /** The heap that its buffers take. */
    public int bufferBytes() {
        return messages.capacity() + stored.map(ByteBuffer::capacity).orElse(0);
    }
}
