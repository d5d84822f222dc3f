package io.corduroy.kafka.data;

import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.MessageBatch;
import io.corduroy.protocol.message.MessageKey;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.message.ProduceResponseData.BatchIndexAndErrorMessage;

/** A compacted topic has rejected a batch. Clients use the indexes to tell the records without a key from the others. */
final class KeylessRecords extends InvalidRecordException {
    private static final long serialVersionUID = 1;

    private final transient List<BatchIndexAndErrorMessage> records = new ArrayList<>();

    KeylessRecords(String topic, int partition, ByteBuffer messages) {
        super("topic " + topic + " is compacted and accepts only records with a key; partition " + partition
                + " has rejected the batch");
        MessageBatch batch = new MessageBatch(messages);
        EncodedMessage view = new EncodedMessage();
        for (int i = 0; batch.next(); i++) {
            if (MessageKey.of(view.wrap(batch.message())).isEmpty()) {
                records.add(new BatchIndexAndErrorMessage().setBatchIndex(i));
            }
        }
    }

    /** The records without a key, if that is why a batch failed. */
    static List<BatchIndexAndErrorMessage> in(Throwable failure) {
        return failure.getCause() instanceof KeylessRecords keyless ? keyless.records : List.of();
    }
}
