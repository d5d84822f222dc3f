package io.corduroy.broker.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.state.checkpoint.ItemType;
import io.corduroy.broker.state.checkpoint.ItemWriter;
import io.corduroy.broker.state.destination.DeletedSources;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.value.LogPoint;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The checkpoint items of level 9 never change. */
class LogHistoryGoldenTest {
    private static final String EPOCH = "5d" + "03" + "80a0abfef962" + "f0a204";
    private static final String DELETED_SOURCE = "5e" + "07" + "f0a204" + "00" + "066f7264657273";
    private static final long STARTED_MS = 1_700_000_000_000L;

    private static ByteBuffer bodyOf(String item) {
        return ByteBuffer.wrap(HexFormat.of().parseHex(item)).position(1);
    }

    private static String written(Consumer<ItemWriter> part) {
        ItemWriter items = new ItemWriter(ItemType.VERSION, Tuning.DEFAULTS) {};
        part.accept(items);
        return HexFormat.of().formatHex(items.out.array(), 0, items.out.position());
    }

    @Test
    void anEpoch() {
        EpochHistory epochs = new EpochHistory(Tuning.DEFAULTS);

        epochs.read(bodyOf(EPOCH));

        assertThat(epochs.at(70_001)).isEqualTo(new LogPoint(3, STARTED_MS, 70_001));
        assertThat(written(epochs::write)).isEqualTo(EPOCH);
    }

    @Test
    void onlyTheLatestEpochsAreChecked() {
        EpochHistory epochs = new EpochHistory(Tuning.DEFAULTS);
        for (int epoch = 1; epoch <= Threshold.REMEMBERED_EPOCHS.standard() + 1; epoch++) {
            epochs.onStarted(epoch, STARTED_MS, 100L * epoch);
        }

        assertThat(epochs.lacks(new LogPoint(1, 0, 150), Long.MAX_VALUE)).isFalse();
        assertThat(epochs.lacks(new LogPoint(2, 0, 250), Long.MAX_VALUE)).isTrue();
        assertThat(epochs.lacks(new LogPoint(2, STARTED_MS, 300), Long.MAX_VALUE))
                .isFalse();
        assertThat(epochs.lacks(new LogPoint(2, STARTED_MS, 301), Long.MAX_VALUE))
                .isTrue();
    }

    @Test
    void aDeletedSourceLastsUntilItsSegmentIsGone() {
        DeletedSources sources = new DeletedSources();
        sources.read(bodyOf(DELETED_SOURCE));

        sources.watch(() -> 70_000, () -> 0);
        sources.prune();
        assertThat(sources.nameOf(7)).isEqualTo(new DestinationName(DestinationName.Kind.QUEUE, "orders"));
        assertThat(written(sources::write)).isEqualTo(DELETED_SOURCE);

        sources.watch(() -> 70_001, () -> 0);
        sources.prune();
        assertThat(sources.isEmpty()).isTrue();
    }
}
