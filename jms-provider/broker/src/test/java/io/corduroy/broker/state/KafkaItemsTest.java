package io.corduroy.broker.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.lane.LaneMemory;
import io.corduroy.broker.state.checkpoint.ItemType;
import io.corduroy.broker.state.checkpoint.ItemWriter;
import io.corduroy.broker.state.kafka.ProducerRow;
import io.corduroy.broker.state.message.LiveRecordCounter;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.protocol.group.GroupOffset;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class KafkaItemsTest {
    private static final LiveRecordCounter UNCOUNTED = new LiveRecordCounter() {
        @Override
        public void addLive(long batchPosition) {}

        @Override
        public void removeLive(long batchPosition) {}
    };

    private static ByteBuffer golden(String name) throws IOException {
        try (InputStream file = Objects.requireNonNull(KafkaItemsTest.class.getResourceAsStream(name))) {
            String text = new String(file.readAllBytes(), StandardCharsets.UTF_8);
            return ByteBuffer.wrap(HexFormat.of().parseHex(text.replaceAll("#.*|\\s", "")));
        }
    }

    @Test
    void thePackedItemsOfVersionFourAreReadAndWrittenAgain() throws IOException {
        ByteBuffer golden = golden("packed-items.txt");
        PartitionState state = new PartitionState(UNCOUNTED, UNCOUNTED, LaneMemory.unlimited());
        ItemWriter items = new ItemWriter(4, Tuning.DEFAULTS) {};

        new StateReader(state).accept(golden.duplicate());
        ProducerRow row = state.batches().producers().rows().iterator().next();
        items.item(ItemType.DUPLICATE_ID_LIMIT, state.duplicates.limit);
        row.write(items);
        state.groups().get("g").write(items);

        assertThat(state.groups().get("g").offsets().all())
                .containsExactly(
                        new GroupOffset("t", 1, "7", 300, "x", 5, 9), new GroupOffset("t", 2, "8", 1, "", 5, 9));
        assertThat(items.takeEntries()).isEqualTo(List.of(golden));
    }

    @Test
    void theGoldenItemsAreReadAndWrittenAgain() throws IOException {
        ByteBuffer golden = golden("kafka-items.txt");
        PartitionState state = new PartitionState(UNCOUNTED, UNCOUNTED, LaneMemory.unlimited());
        ItemWriter items = new ItemWriter(3, Tuning.DEFAULTS) {};

        new StateReader(state).accept(golden.duplicate());
        state.transactionalIds().write(items);
        state.joinedProducers().write(items);

        assertThat(state.transactionalIds().unfinished()).hasSize(1);
        assertThat(state.joinedProducers().lastNumber(299)).isEqualTo(3);
        assertThat(state.joinedProducers().pendingOffsets("g")).hasSize(1);
        assertThat(state.joinedProducers().hasUnsettled()).isTrue();
        assertThat(items.takeEntries()).isEqualTo(List.of(golden));
    }
}
