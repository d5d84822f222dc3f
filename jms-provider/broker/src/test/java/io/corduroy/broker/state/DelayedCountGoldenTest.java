package io.corduroy.broker.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.lane.LaneMemory;
import io.corduroy.broker.record.RecordWriter;
import io.corduroy.broker.schedule.DelayedMessage;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.message.LiveRecordCounter;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.log.CheckpointState;
import io.corduroy.log.KeptEntry;
import io.corduroy.protocol.DestinationName;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The checkpoint item that sums up a paged schedule never changes. From level 7 it has the bytes of the messages. */
class DelayedCountGoldenTest {
    private static final String WITHOUT_BYTES = "340104";
    private static final String WITH_BYTES = "340104b009";

    /** The items that follow: an empty trace index, and the end. */
    private static final String REST = "54ffffffffffffffff7f00" + "0b";

    private static final LiveRecordCounter IGNORED = new LiveRecordCounter() {
        @Override
        public void addLive(long batchPosition) {}

        @Override
        public void removeLive(long batchPosition) {}
    };

    /** With chunks of two entries, four delayed messages are enough for the schedule to be paged. */
    private final PartitionState state = new PartitionState(
            IGNORED,
            IGNORED,
            new LaneMemory(1 << 20, 2, Tuning.DEFAULTS, LaneMemory.unlimited().reader()));

    @ParameterizedTest
    @CsvSource({"6," + WITHOUT_BYTES, "7," + WITH_BYTES, "8," + WITH_BYTES})
    void theItemIsWrittenAsItsLevelSays(int level, String item) throws IOException {
        Destination queue = queueAt(level);
        for (int i = 0; i < 4; i++) {
            state.schedules.add(queue, new DelayedMessage(1_000, i, 64, i, 300, queue.id(), 4, 0, 0, 0, null));
        }
        HexSink written = new HexSink();

        state.checkpoint(false).writeTo(written);

        assertThat(written.hex.toString()).endsWith(item + REST);
    }

    @ParameterizedTest
    @CsvSource({"6," + WITHOUT_BYTES + ",0", "7," + WITH_BYTES + ",1200", "8," + WITH_BYTES + ",1200"})
    void theItemIsReadAsItsLevelSays(int level, String item, long bytes) {
        Destination queue = queueAt(level);

        new StateReader(state).accept(ByteBuffer.wrap(HexFormat.of().parseHex(item)));

        assertThat(queue.durableDelayedCount()).isEqualTo(4);
        assertThat(queue.durableDelayedBytes()).isEqualTo(bytes);
    }

    private Destination queueAt(int level) {
        state.raiseLevel(level);
        state.destinations.applyCreated(new RecordWriter()
                .destinationCreated(new DestinationName(DestinationName.Kind.QUEUE, "orders"), 0, Map.of())
                .position(1));
        return Objects.requireNonNull(state.destination(1));
    }

    /** Collects the items and leaves out the pages. */
    private static final class HexSink implements CheckpointState.Sink {
        final StringBuilder hex = new StringBuilder();

        @Override
        public void write(ByteBuffer entry) {
            while (entry.hasRemaining()) {
                hex.append(HexFormat.of().toHexDigits(entry.get()));
            }
        }

        @Override
        public KeptEntry keep(ByteBuffer entry) {
            return new KeptEntry(1, 0, entry.remaining(), 0);
        }
    }
}
