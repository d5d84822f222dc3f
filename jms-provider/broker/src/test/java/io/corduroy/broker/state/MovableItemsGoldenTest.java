package io.corduroy.broker.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.lane.LaneMemory;
import io.corduroy.broker.record.RecordWriter;
import io.corduroy.broker.state.checkpoint.ItemWriter;
import io.corduroy.broker.state.message.LiveRecordCounter;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.protocol.DestinationName;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** The checkpoint items of movable and gathered topics are read and written as these bytes, which never change. */
class MovableItemsGoldenTest {
    private static final String MOVABLE = "6401";
    private static final String GATHERED = "6602ac02";

    @Test
    void itemsKeepTheirFormat() {
        LiveRecordCounter ignored = new LiveRecordCounter() {
            @Override
            public void addLive(long batchPosition) {}

            @Override
            public void removeLive(long batchPosition) {}
        };
        PartitionState state = new PartitionState(ignored, ignored, LaneMemory.unlimited());
        for (String name : List.of("movable", "gathered")) {
            state.destinations.applyCreated(new RecordWriter()
                    .destinationCreated(new DestinationName(DestinationName.Kind.TOPIC, name), 0, Map.of())
                    .position(1));
        }
        ByteBuffer golden = ByteBuffer.wrap(HexFormat.of().parseHex(MOVABLE + GATHERED));
        ItemWriter writer = new ItemWriter(3, Tuning.DEFAULTS) {};

        new StateReader(state).accept(golden.duplicate());
        state.destinations().forEach(topic -> state.movableTopics().write(writer, topic));

        assertThat(state.movableTopics().after(0)).isSameAs(state.destination(1));
        assertThat(Objects.requireNonNull(state.destination(2)).firstClientAfterMove())
                .isEqualTo(300);
        assertThat(writer.takeEntries()).containsExactly(golden);
    }
}
