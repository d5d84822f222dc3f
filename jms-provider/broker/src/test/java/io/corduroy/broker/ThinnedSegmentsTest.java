package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.log.LogConfig;
import io.corduroy.protocol.stream.Streams;
import io.corduroy.protocol.value.LaneRange;
import java.util.NavigableMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Relocation keeps the log of a compacted stream in proportion to its live bytes. */
@Tag("slow")
class ThinnedSegmentsTest {
    private static final int SEGMENT_BYTES = 32 << 10;

    private final TestPartition partition = new TestPartition(
            BrokerConfig.builder()
                    .checkpointBytes(1_000 * SEGMENT_BYTES)
                    .entriesPerChunk(64)
                    .build(),
            LogConfig.durable()
                    .withMaxBatchBytes(2 << 10, 16 << 10)
                    .withSegmentBytes(SEGMENT_BYTES, SEGMENT_BYTES)
                    .withSpares(1, 2, 4 << 10),
            1);

    /** Each batch has messages that stay, and then one key's values, which all die. */
    @ParameterizedTest
    @CsvSource({"10, 100, 20, 100", "30, 10, 1, 8000", "60, 0, 1, 8000"})
    void segmentsAreFreedWhateverTheLengthsOfLiveAndDeadMessages(int kept, int keptBytes, int dead, int deadBytes) {
        partition.checking = false;
        KeyedStream stream = new KeyedStream(partition, "compact", "true");
        for (int round = 0; round < 200; round++) {
            String prefix = round + ".";
            long first = stream.append(IntStream.range(0, kept + dead)
                            .mapToObj(i -> i < kept
                                    ? prefix + i + "=" + "k".repeat(keptBytes)
                                    : "hot=" + "d".repeat(deadBytes))
                            .toArray(String[]::new))
                    .baseOffset();
            partition.discard(stream.id, new LaneRange(Streams.LANE, first + kept, first + kept + dead - 1));
        }
        NavigableMap<Long, String> before = stream.read();

        stream.run(60);

        long logBytes = partition.log.segments().stream()
                .mapToLong(each -> each.endPosition() - each.basePosition())
                .sum();
        long liveBytes = stream.destination().retainedBytes() + 16L * before.size();
        assertThat(logBytes).isLessThan(liveBytes * 3 / 2 + 3 * SEGMENT_BYTES);
        assertThat(stream.read()).hasSize(200 * kept).isEqualTo(before);

        long end = 0;
        for (int offset = 0;
                offset < 4;
                offset++) { // each prompts a survey, and the first ones find the newest segments
            end = partition.log.endPosition();
            partition.discard(stream.id, new LaneRange(Streams.LANE, offset, offset));
            stream.run(40);
        }
        assertThat(partition.log.endPosition() - end)
                .as("relocated records are not relocated again")
                .isLessThan(1_000);
        partition.engine.assertInvariants();
    }
}
