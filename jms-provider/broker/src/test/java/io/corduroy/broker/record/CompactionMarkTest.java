package io.corduroy.broker.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.state.checkpoint.ItemType;
import io.corduroy.broker.state.checkpoint.ItemWriter;
import io.corduroy.broker.tuning.Tuning;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** The record and the checkpoint item are written as the golden file says, and read back. */
class CompactionMarkTest {
    @Test
    void theBytesNeverChange() throws IOException {
        CompactionMark mark = new CompactionMark(300, 70_000, 1_000_002, 200, 1_000_001);
        ItemWriter items = new ItemWriter(3, Tuning.DEFAULTS) {};
        items.item(ItemType.COMPACTED, mark.fields(7));

        try (InputStream in = Objects.requireNonNull(getClass().getResourceAsStream("compaction-mark.txt"))) {
            ByteBuffer golden = ByteBuffer.wrap(
                    HexFormat.of().parseHex(new String(in.readAllBytes(), StandardCharsets.UTF_8).strip()));
            assertThat(mark.encode(7)).isEqualTo(golden);
            assertThat(items.takeEntries()).containsExactly(golden);
            assertThat(CompactionMark.read(golden.position(2))).isEqualTo(mark);
        }
    }
}
