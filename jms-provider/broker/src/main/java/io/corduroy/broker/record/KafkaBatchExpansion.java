package io.corduroy.broker.record;

import io.corduroy.log.BatchDecoder;
import io.corduroy.log.DecodedBatch;
import io.corduroy.log.RecordBatch;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.frame.ClientFrame.Send;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.KafkaBatchDecoder;
import io.corduroy.protocol.message.MessageBatch;
import io.corduroy.protocol.stream.Streams;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Replaces a {@link KafkaBatchRecord} and its empty records by the MESSAGE records that they stand for. Any thread. */
public record KafkaBatchExpansion(KafkaBatchDecoder decoder) implements BatchDecoder {
    /** Exceeds the usual length prefix and head of a record. */
    private static final int BYTES_PER_MESSAGE = 16;

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    /** About how much heap the messages of a Kafka batch take as records. */
    public static int bytesOf(KafkaBatchRecord record) {
        return BatchRecord.MAX_BYTES + record.messageBytes() + BYTES_PER_MESSAGE * record.count();
    }

    @Override
    public int decodedBytes(RecordBatch stored) {
        return bytesOf(KafkaBatchRecord.of(stored));
    }

    @Override
    public RecordBatch decode(RecordBatch stored) throws IOException {
        KafkaBatchRecord record = KafkaBatchRecord.of(stored);
        MessageBatch messages = new MessageBatch(decoder.decode(record.kafkaBatch()));
        DecodedBatch decoded = new DecodedBatch(stored, bytesOf(record));
        ByteBuffer first = stored.record(0);
        decoded.add(first, NOTHING);
        Writer writer = new Writer(record, stored.baseTimestampMs(), first.get(0) == RecordType.KAFKA_BATCH_RELOCATED);
        for (int i = 0; messages.next(); i++) {
            decoded.add(writer.head(i, messages), messages.message());
        }
        return decoded.build();
    }

    private static final class Writer {
        private final KafkaBatchRecord record;
        private final long writtenMs;
        private final boolean relocated;
        private final EncodedMessage view = new EncodedMessage();
        private ByteBuffer out = NOTHING;

        Writer(KafkaBatchRecord record, long writtenMs, boolean relocated) {
            this.record = record;
            this.writtenMs = writtenMs;
            this.relocated = relocated;
        }

        ByteBuffer head(int index, MessageBatch messages) {
            ByteBuffer message = messages.message();
            Send send = new Send(
                    0,
                    record.producer(),
                    record.firstSequence() + index,
                    record.destination(),
                    0,
                    true,
                    false,
                    Streams.LANE,
                    messages.timestampMs(),
                    0,
                    0,
                    record.hasGroups() ? view.wrap(message).groupId().orElse("") : "",
                    0,
                    Origin.HERE,
                    message,
                    false);
            int bound = RelocatedRecord.MAX_HEAD_BYTES + MessageRecord.headBound(send);
            out = bound > out.capacity() ? ByteBuffer.allocate(2 * bound) : out.clear();
            if (relocated) { // readers take only the time of arrival from this header
                RelocatedRecord.putHead(out, RelocatedRecord.ENTRY, 0, 0, 0, record.storedMs() - writtenMs);
            }
            MessageRecord.putHead(out, send, 0, false, false, relocated ? record.storedMs() : writtenMs);
            return out.flip();
        }
    }
}
