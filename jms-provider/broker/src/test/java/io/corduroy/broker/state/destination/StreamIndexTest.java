package io.corduroy.broker.state.destination;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.record.Varints;
import io.corduroy.broker.state.checkpoint.ItemWriter;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.broker.tuning.Tuning;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class StreamIndexTest {
    private static final int MIB = 1 << 20;
    private static final int MAX_BLOCKS = 2 * Threshold.TIME_BLOCK_PAIRS.standard();

    private final StreamIndex index = new StreamIndex(Tuning.DEFAULTS);

    @Test
    void mergesBlocksAtItsLimitAndSurvivesACheckpoint() {
        long end = 3L * MAX_BLOCKS;
        for (long offset = 0; offset < end; offset++) {
            index.onAppended(offset, 10 * offset, MIB, 0);
        }
        ItemWriter writer = new ItemWriter(2, Tuning.DEFAULTS) {};
        index.write(writer, 7);
        StreamIndex restored = new StreamIndex(Tuning.DEFAULTS);
        for (ByteBuffer entry : writer.takeEntries()) {
            while (entry.hasRemaining()) {
                assertThat(List.of(Varints.get(entry), Varints.get(entry))).containsExactly(66L, 7L);
                restored.read(entry);
            }
        }

        assertThat(restored.blockCount()).isEqualTo(3 * MAX_BLOCKS / 4);
        assertThat(restored.candidates(1_000_011, 0, end)).contains(new StreamIndex.Range(100_000, 100_004));
        assertThat(restored.candidates(10 * end, 0, end)).isEmpty();
    }

    @Test
    void dropsBlocksThatAreNoLongerRetained() {
        for (long offset = 0; offset < 100; offset++) {
            index.onAppended(offset, offset, MIB, Math.max(0, offset - 4));
        }

        assertThat(index.blockCount()).isEqualTo(5);
    }

    @Test
    void writesTheGoldenBytes() {
        index.onDeferred(9);
        index.onAppended(3, 5, 100, 0);
        ItemWriter writer = new ItemWriter(2, Tuning.DEFAULTS) {};

        index.write(writer, 7);

        assertThat(writer.takeEntries())
                .containsExactly(ByteBuffer.wrap(HexFormat.of().parseHex("420709808040800201030a")));
    }

    @Test
    void indexesABatchAsItsSingleMessages() {
        Random random = new Random(3);
        StreamIndex singles = new StreamIndex(Tuning.DEFAULTS);
        long offset = 0;
        for (int batch = 0; batch < 200; batch++) {
            int count = 1 + random.nextInt(batch % 2 == 0 ? 10 : 3_000);
            int bytes = 1 + random.nextInt(1 << random.nextInt(22));
            long timestampMs = random.nextInt(1_000);
            index.onAppended(offset, count, timestampMs, bytes, 0);
            for (int i = 0; i < count; i++) {
                singles.onAppended(offset++, timestampMs, bytes, 0);
            }
        }
        ItemWriter found = new ItemWriter(2, Tuning.DEFAULTS) {};
        ItemWriter expected = new ItemWriter(2, Tuning.DEFAULTS) {};

        index.write(found, 7);
        singles.write(expected, 7);

        assertThat(found.takeEntries()).isEqualTo(expected.takeEntries());
    }
}
