package io.corduroy.broker.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.index.BatchSpan;
import io.corduroy.broker.index.LaneEntry;
import io.corduroy.broker.lane.LaneMemory;
import io.corduroy.broker.lane.ReplayCursor;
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

/** The checkpoint items of replays and traces are read and written as these bytes, which never change. */
class ReplayItemsGoldenTest {
    private static final String REPLAY = "500103020161ac02" + "000000".repeat(4) + "050900" + "000000".repeat(5);
    private static final String REWOUND = "5101";
    private static final String FORK_TARGET = "5602";
    private static final String FORKED = "520102";
    private static final String HORIZON = "5301e807";
    private static final String ZONES = "540a01000000070a140205";
    private static final String REMOVED_ENTRIES = "550114440c";

    @Test
    void itemsKeepTheirFormat() {
        LiveRecordCounter ignored = new LiveRecordCounter() {
            @Override
            public void addLive(long batchPosition) {}

            @Override
            public void removeLive(long batchPosition) {}
        };
        PartitionState state = new PartitionState(ignored, ignored, LaneMemory.unlimited());
        for (String name : List.of("source", "fork")) {
            state.destinations.applyCreated(new RecordWriter()
                    .destinationCreated(new DestinationName(DestinationName.Kind.QUEUE, name), 0, Map.of())
                    .position(1));
        }
        ByteBuffer golden = ByteBuffer.wrap(
                HexFormat.of().parseHex(REPLAY + REWOUND + FORK_TARGET + FORKED + HORIZON + ZONES + REMOVED_ENTRIES));
        ItemWriter writer = new ItemWriter(2, Tuning.DEFAULTS) {};

        new StateReader(state).accept(golden.duplicate());
        state.replays().write(writer);
        state.horizons().write(writer);
        state.traceIndex().write(writer);

        assertThat(Objects.requireNonNull(state.replays().running().get(1)).cursor(4))
                .isEqualTo(new ReplayCursor(5, 9, 0));
        assertThat(state.traceIndex().zones().find(7, 22)).containsExactly(new BatchSpan(10, 15));
        assertThat(state.traceIndex().removed().find(10)).containsExactly(new LaneEntry(1, 4, 6));
        assertThat(writer.takeEntries()).containsExactly(golden);
    }
}
