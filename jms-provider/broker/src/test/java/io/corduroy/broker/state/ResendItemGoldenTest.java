package io.corduroy.broker.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.lane.LaneMemory;
import io.corduroy.broker.record.RecordWriter;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.message.LiveRecordCounter;
import io.corduroy.protocol.DestinationName;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** The checkpoint item of senders' own IDs, and the hashes in it, never change. */
class ResendItemGoldenTest {
    private static final String ITEM = "4bbf80cbb8040143d63fbde129ee112e2d5ff28cdf4b75";

    @Test
    void aStoredIdIsRecognized() {
        LiveRecordCounter ignored = new LiveRecordCounter() {
            @Override
            public void addLive(long batchPosition) {}

            @Override
            public void removeLive(long batchPosition) {}
        };
        PartitionState state = new PartitionState(ignored, ignored, LaneMemory.unlimited());
        state.destinations.applyCreated(new RecordWriter()
                .destinationCreated(new DestinationName(DestinationName.Kind.QUEUE, "orders"), 0, Map.of())
                .position(1));
        Destination queue = Objects.requireNonNull(state.destination(1));

        new StateReader(state).accept(ByteBuffer.wrap(HexFormat.of().parseHex(ITEM)));

        assertThat(state.isResent(queue, "", "ID:h-1:1:1:7")).isTrue();
        assertThat(state.isResent(queue, "", "ID:h-1:1:1:8")).isFalse();
    }
}
