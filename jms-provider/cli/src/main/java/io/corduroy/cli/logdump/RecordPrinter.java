package io.corduroy.cli.logdump;

import io.corduroy.broker.record.BodyChunkRecord;
import io.corduroy.broker.record.KafkaBatchRecord;
import io.corduroy.broker.record.MalformedRecordException;
import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.record.RecordType;
import io.corduroy.broker.record.RelocatedRecord;
import io.corduroy.log.RecordBatch;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** Formats a log record as a row: its position, its type, and the identifying fields of messages and chunks. */
final class RecordPrinter {

    private static final Map<Integer, String> NAMES = names();

    private final MessageRecord message = new MessageRecord();
    private final BodyChunkRecord chunk = new BodyChunkRecord();
    private final RelocatedRecord relocated = new RelocatedRecord();

    Map<String, Object> row(RecordBatch batch, int index) {
        ByteBuffer record = batch.record(index);
        // The messages of a Kafka batch, after its first, have empty records.
        int type = record.hasRemaining() ? record.get(record.position()) & 0xFF : RecordType.KAFKA_BATCH;
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("position", batch.position());
        row.put("index", index);
        row.put("epoch", batch.epoch());
        row.put("written", Instant.ofEpochMilli(batch.baseTimestampMs()).toString());
        row.put("bytes", record.remaining());
        row.put("record", NAMES.getOrDefault(type, "unknown type " + type));
        try {
            if (type == RecordType.KAFKA_BATCH && KafkaBatchRecord.isIn(batch)) {
                addKafkaMessage(row, KafkaBatchRecord.of(batch), index - KafkaBatchRecord.INDEX);
            } else {
                add(row, type, record.duplicate(), batch.baseTimestampMs());
            }
        } catch (MalformedRecordException e) {
            row.put("problem", String.valueOf(e.getMessage()));
        }
        return row;
    }

    /** Adds the fields of a message or chunk, also if it was relocated. */
    private void add(Map<String, Object> row, int type, ByteBuffer record, long baseTimestampMs) {
        if (type == RecordType.MESSAGE) {
            addMessage(row, record, baseTimestampMs);
        } else if (type == RecordType.CHUNK) {
            addChunk(row, record);
        } else if (type == RecordType.RELOCATED) {
            relocated.readHead(record.duplicate());
            if (relocated.holder() == RelocatedRecord.CHUNK) {
                addChunk(row, record);
            } else {
                addMessage(row, record, baseTimestampMs);
            }
        }
    }

    private static void addKafkaMessage(Map<String, Object> row, KafkaBatchRecord batch, int number) {
        row.put("destination", batch.destination());
        row.put("producer", batch.producer());
        row.put("sequence", batch.firstSequence() + number);
    }

    private void addChunk(Map<String, Object> row, ByteBuffer record) {
        chunk.read(record);
        row.put("producer", chunk.producer());
        row.put("sequence", chunk.sequence());
        row.put("chunk", chunk.chunk());
        row.put("chunk-bytes", chunk.bytes().remaining());
    }

    private void addMessage(Map<String, Object> row, ByteBuffer record, long baseTimestampMs) {
        message.read(record, baseTimestampMs);
        row.put("destination", message.destination());
        row.put("producer", message.producer());
        row.put("sequence", message.sequence());
        row.put("priority", message.priority());
        row.put("sent", Instant.ofEpochMilli(message.timestampMs()).toString());
        if (message.transaction() != 0) {
            row.put("transaction", String.valueOf(message.transaction()));
        }
        if (message.chunks() != 0) {
            row.put("chunks", message.chunks());
        }
        row.put("message-bytes", message.message().remaining());
    }

    /** Finds the record type names by reflection, so that a new type needs no second list. */
    private static Map<Integer, String> names() {
        Map<Integer, String> names = new HashMap<>();
        for (Field field : RecordType.class.getFields()) {
            try {
                if (Modifier.isStatic(field.getModifiers()) && field.getType() == int.class) {
                    names.put(
                            field.getInt(null),
                            field.getName().toLowerCase(Locale.ROOT).replace('_', '-'));
                }
            } catch (IllegalAccessException e) {
                throw new IllegalStateException("cannot read the record type names", e);
            }
        }
        names.put(RecordType.RETENTION_ADVANCED, "let-go"); // it has two constants; released output uses this name
        return names;
    }
}
