package io.corduroy.kafka.record;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;

class AppendTimeBatchesTest {

    private static final long[] TIMESTAMPS_MS = {7, 7, 9, 8, 8, -1, 20};

    @Test
    void everyRecordKeepsItsTimestampWhereverTheLimitFalls() {
        byte[] message =
                Buffers.toArray(RecordToMessage.encode(new KafkaRecord(null, ByteBuffer.allocate(3), List.of()), ""));
        for (int maxBytes = 0; maxBytes < 600; maxBytes++) {
            BatchWriter writer = new BatchWriter(0, true);
            List<List<Long>> added = new ArrayList<>();
            for (int i = 0;
                    i < TIMESTAMPS_MS.length
                            && writer.add(2L * i, TIMESTAMPS_MS[i], message, 0, message.length, maxBytes);
                    i++) {
                added.add(List.of(2L * i, TIMESTAMPS_MS[i]));
                writer.skipTo(2L * i + 2, maxBytes);
                writer.build(); // a prepared batch can still grow
            }

            MemoryRecords records = writer.build();

            assertThat(records.sizeInBytes()).isEqualTo(records.validBytes()).isLessThanOrEqualTo(maxBytes);
            assertThat(read(records)).isEqualTo(added);
        }
    }

    private static List<List<Long>> read(MemoryRecords records) {
        List<List<Long>> read = new ArrayList<>();
        for (var batch : records.batches()) {
            batch.ensureValid();
            if (!batch.isControlBatch()) {
                assertThat(batch.timestampType()).isEqualTo(TimestampType.LOG_APPEND_TIME);
                batch.forEach(record -> read.add(List.of(record.offset(), record.timestamp())));
            }
        }
        return read;
    }
}
