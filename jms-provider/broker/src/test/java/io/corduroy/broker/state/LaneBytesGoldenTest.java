package io.corduroy.broker.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.lane.LaneMemory;
import io.corduroy.broker.record.RecordWriter;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.MessageLoad;
import io.corduroy.broker.state.message.LiveRecordCounter;
import io.corduroy.protocol.DestinationName;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The checkpoint items with a lane's byte totals never change, and exist from level 8. */
class LaneBytesGoldenTest {
    /** LANE_END, LANE_BYTES, PAGED_PROGRESS and PENDING_BYTES for two messages of 300 bytes. */
    private static final String WITH_TOTALS = "0802" + "2102d804" + "20010400000002" + "2201d804";

    private static final String WITHOUT_TOTALS = "0802" + "20010400000002";

    private static final LiveRecordCounter IGNORED = new LiveRecordCounter() {
        @Override
        public void addLive(long batchPosition) {}

        @Override
        public void removeLive(long batchPosition) {}
    };

    private final PartitionState state = new PartitionState(IGNORED, IGNORED, LaneMemory.unlimited());

    @ParameterizedTest
    @CsvSource({"7," + WITHOUT_TOTALS, "8," + WITH_TOTALS})
    void theItemsAreWrittenAsTheirLevelSays(int level, String items) throws IOException {
        Destination queue = queueAt(level);
        for (int i = 0; i < 2; i++) {
            state.lanes.enqueuer.enqueueStored(queue, 4, 64, i, 300, 0, null);
        }
        StringBuilder written = new StringBuilder();

        state.checkpoint(false).writeTo(entry -> {
            while (entry.hasRemaining()) {
                written.append(HexFormat.of().toHexDigits(entry.get()));
            }
        });

        assertThat(written.toString()).contains(items + "54");
    }

    @Test
    void theItemsAreRead() {
        Destination queue = queueAt(8);

        new StateReader(state).accept(ByteBuffer.wrap(HexFormat.of().parseHex("060104" + WITH_TOTALS)));

        assertThat(queue.waitingBytes()).isEqualTo(600);
        assertThat(queue.subscriptions().get(0).pending()).isEqualTo(new MessageLoad(2, 600));
    }

    private Destination queueAt(int level) {
        state.raiseLevel(level);
        state.destinations.applyCreated(new RecordWriter()
                .destinationCreated(
                        new DestinationName(DestinationName.Kind.QUEUE, "orders"), 0, Map.of("max-bytes", "1MiB"))
                .position(1));
        return Objects.requireNonNull(state.destination(1));
    }
}
