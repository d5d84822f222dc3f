package io.corduroy.simulation.kafka;

import io.corduroy.protocol.message.BodyType;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.MessageBatch;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.protocol.message.MessageKey;
import io.corduroy.protocol.message.ValueWriter;
import io.corduroy.simulation.history.TestMessage;
import io.corduroy.simulation.records.Write;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** Encodes writes as the Kafka listener does, and recognizes them again. */
final class Records {

    /** So that a batch fits into the longest record of a log. */
    static final int MAX_BATCH = 64;

    private Records() {}

    /** @param opaqueKey whether the key is stored like a Kafka key that JMSXGroupID cannot hold */
    static MessageFields fieldsOf(Write write, boolean opaqueKey) {
        MessageFields fields = new MessageFields().property("number", write.number);
        if (opaqueKey) {
            fields.opaque(new ValueWriter()
                    .writeValue(MessageKey.KAFKA)
                    .writeValue(write.key.getBytes(StandardCharsets.UTF_8))
                    .toBuffer());
        } else {
            fields.groupId(write.key);
        }
        return write.tombstone ? fields : fields.body(BodyType.BYTES, valueOf(write));
    }

    /** One small value in four is empty, which is not a tombstone. */
    private static ByteBuffer valueOf(Write write) {
        if (write.number % 4 == 0 && write.padding.lengthBytes() == 0) {
            return ByteBuffer.allocate(0);
        }
        byte[] value = new byte[Long.BYTES + write.padding.lengthBytes()];
        if (!write.padding.compressible()) {
            new Random(write.number).nextBytes(value);
        }
        return ByteBuffer.wrap(value).putLong(0, ~write.number);
    }

    static ByteBuffer batchOf(List<Write> writes, long timestampMs) {
        List<ByteBuffer> messages = writes.stream()
                .map(write -> MessageEncoder.encode(fieldsOf(write, write.number % 7 == 0)))
                .toList();
        ByteBuffer batch = ByteBuffer.allocate(messages.stream()
                .mapToInt(message -> MessageBatch.ENTRY_HEAD_BYTES + message.remaining())
                .sum());
        messages.forEach(message -> MessageBatch.put(batch, timestampMs, message));
        return batch.flip();
    }

    /** The write that a message is; empty, after a violation, if there is none or the message has changed. */
    static Optional<Write> identify(KafkaStage stage, ByteBuffer bytes) {
        long number = TestMessage.numberOf(bytes);
        EncodedMessage message = EncodedMessage.of(bytes);
        Optional<Write> found = stage.model
                .writeOf(number)
                .filter(write -> write.tombstone
                        ? message.bodyType() == BodyType.NONE
                        : message.bodyType() == BodyType.BYTES && message.body().equals(valueOf(write)));
        if (found.isEmpty()) {
            stage.violated("a record that was never sent: number " + number);
        }
        return found;
    }
}
