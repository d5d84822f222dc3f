package io.corduroy.broker.state.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProducerRowTest {
    /** The body of the PRODUCER_ROW item that packed-items.txt explains. */
    private static final String GOLDEN =
            "0000000000000007 0000000000000002 0000000000000003 06 04 0b c8 09 09 01 04 0a 02 d804 03 0a";

    @Test
    void unpacksTheGoldenRow() {
        ProducerRow row = ProducerRow.read(ByteBuffer.wrap(HexFormat.of().parseHex(GOLDEN.replace(" ", ""))));

        assertThat(row.get(200))
                .isEqualTo(new RecentBatches(
                        9, 1, 6, List.of(new RecentBatches.Stored(10, 2, 300), new RecentBatches.Stored(12, 3, 305))));
    }
}
