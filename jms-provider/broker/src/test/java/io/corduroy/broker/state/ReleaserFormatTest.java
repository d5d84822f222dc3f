package io.corduroy.broker.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.collection.CountMap;
import io.corduroy.broker.collection.MessageKey;
import io.corduroy.broker.state.checkpoint.ItemWriter;
import io.corduroy.broker.tuning.Tuning;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** The releaser that is kept with a delivery count. */
class ReleaserFormatTest {
    private final CountMap counts = CountMap.tagged();

    @Test
    void theCheckpointItemNeverChangesAndOmitsUnknownReleasers() {
        counts.put(MessageKey.of(4, 1), 2);
        counts.put(MessageKey.of(4, 300), 1);
        counts.setTag(MessageKey.of(4, 300), -2);
        ItemWriter items = new ItemWriter(3, Tuning.DEFAULTS) {};

        CountsWriter.writeMore(items, 5, counts, CountsWriter.durableKeys(counts), 2);

        assertThat(items.takeEntries())
                .containsExactly(ByteBuffer.wrap(HexFormat.of().parseHex("380501844bfffffffffffffffe")));
    }

    @Test
    void aTagStaysWithItsKeyAndEndsWithItsCount() {
        for (long key = 1; key <= 1_000; key++) {
            counts.put(key, 1);
            counts.setTag(key, -key);
        }
        for (long key = 1; key <= 990; key++) {
            counts.put(key, 0);
        }
        counts.put(990, 1);

        assertThat(counts.tag(989)).isZero();
        assertThat(counts.tag(990)).isZero();
        assertThat(counts.copy().tag(991)).isEqualTo(-991);
    }
}
