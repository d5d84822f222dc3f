package io.corduroy.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.log.sim.SimulatedDisk;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Batches of all sizes take turns in one draft. */
class BatchBufferTest {

    private static final List<Integer> RECORD_BYTES =
            List.of(100, 1 << 20, 7, 200_000, 300_000, 300_001, 5_000, 1 << 20);

    private final BatchBuffer draft = new BatchBuffer(LogTuning.DEFAULTS);
    private final Random random = new Random(1);

    private ByteBuffer record(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return ByteBuffer.wrap(bytes);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4_096})
    void aSealedBatchIsNotChangedByLaterOnesAndWastesLittleMemory(int alignment) throws BadBatch {
        List<ByteBuffer> records = RECORD_BYTES.stream().map(this::record).toList();
        List<RecordBatch> sealed = new ArrayList<>();

        for (ByteBuffer record : records) {
            int limit = (int) LogConfig.longestBatchBytes(record.remaining(), alignment);
            if (random.nextBoolean()) {
                open(2 << 20).add(record(2_000_000), ByteBuffer.allocate(0), Durability.FSYNCED); // never sealed
            }
            OpenBatch batch = open(limit);
            batch.add(record, ByteBuffer.allocate(0), Durability.FSYNCED);
            sealed.add(batch.seal(0, alignment));
        }

        for (int i = 0; i < records.size(); i++) {
            RecordBatch batch = sealed.get(i);
            assertThat(RecordBatch.copyOf(batch.bytes()).record(0)).isEqualTo(records.get(i));
            assertThat(batch.array().length).isLessThanOrEqualTo(batch.lengthBytes() * 17 / 16);
        }
    }

    @Test
    void aBatchEndsAt65535Records() throws BadBatch {
        OpenBatch batch = open(1 << 20);
        int count = 0;
        for (; batch.accepts(1); count++) {
            batch.add(ByteBuffer.wrap(new byte[] {(byte) count}), ByteBuffer.allocate(0), Durability.FSYNCED);
        }

        assertThat(count).isEqualTo(65_535);
        assertThat(RecordBatch.copyOf(batch.seal(0, 1).bytes()).record(65_534))
                .isEqualTo(ByteBuffer.wrap(new byte[] {(byte) 65_534}));
    }

    private OpenBatch open(int limitBytes) {
        SegmentFile nowhere = new SegmentFile(new SimulatedDisk(0).storage(), "none", false);
        return new OpenBatch(0, 1, 0, new Segment(0, 8 << 20, nowhere, ""), limitBytes, draft);
    }
}
