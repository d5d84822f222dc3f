package io.corduroy.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.log.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The empty records that end a batch can share their bytes. */
class EmptyTailTest {
    /** The record "first" and 20 empty ones, as release 0.7.0 writes them. */
    private static final String GOLDEN =
            "b7c46d430000002f010300150000000000000000000000010000000000000000000000000000000005666972737400";

    private static void assertHolds(RecordBatch batch, int emptyCount) {
        List<String> texts = Driver.texts(batch);
        assertThat(texts.get(0)).isEqualTo("first");
        assertThat(texts.subList(1, texts.size())).isEqualTo(Collections.nCopies(emptyCount, ""));
    }

    @ParameterizedTest
    @CsvSource({"20, 1, 47", "20, 64, 64", "0, 1, 46", "999, 1, 1000"})
    void theyAreRecovered(int count, int alignment, int lengthBytes) throws IOException {
        SimulatedDisk disk = new SimulatedDisk(1);
        LogConfig config = LogConfig.durable().withAlignmentBytes(alignment);
        PartitionLog log = Driver.open(disk.storage(), config);
        log.reserve(0, 1 + count, 2_000);
        log.append(0, Driver.bytes("first"), Durability.FSYNCED);
        log.appendEmpty(count);
        Driver.flush(log);
        assertHolds(Driver.read(log, 0), count);

        disk.powerCut();

        RecordBatch recovered = Driver.read(Driver.open(disk.storage(), config), 0);
        assertHolds(recovered, count);
        assertThat(recovered.lengthBytes()).isEqualTo(lengthBytes);
    }

    @Test
    void theStoredFormStaysReadable() throws BadBatch {
        assertHolds(RecordBatch.copyOf(ByteBuffer.wrap(HexFormat.of().parseHex(GOLDEN))), 20);
    }
}
