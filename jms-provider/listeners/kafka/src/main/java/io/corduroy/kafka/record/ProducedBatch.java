package io.corduroy.kafka.record;

import io.corduroy.protocol.message.BatchSummary;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * A record batch in the form of the Append frame.
 *
 * @param producerId -1 unless the producer is idempotent
 * @param stored the {@link StoredBatch} that the broker may keep instead of the messages
 * @param summary stands for the messages, which are then empty
 * @param hasLargeRecord whether a record exceeds the large-message threshold
 */
public record ProducedBatch(
        long producerId,
        int producerEpoch,
        int baseSequence,
        int count,
        boolean transactional,
        ByteBuffer messages,
        Optional<ByteBuffer> stored,
        Optional<BatchSummary> summary,
        boolean hasLargeRecord) {

    /** The messages, which are converted now if a summary stands for them. */
    public ByteBuffer converted() {
        return summary.map(each -> each.messages().get()).orElse(messages);
    }

    /** The heap that its buffers take once it is converted. */
    public int bufferBytes() {
        return summary.map(BatchSummary::messageBytes).orElse(messages.capacity())
                + stored.map(ByteBuffer::capacity).orElse(0);
    }
}
