package io.corduroy.server.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.corduroy.protocol.mirror.Cut;
import io.corduroy.protocol.mirror.LogEnd;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoredCutTest {

    private static final StoredCut SAMPLE =
            new StoredCut(7, 1_700_000_000_000L, new Cut(-2, 1, 1, 1, List.of(new LogEnd(1, -3, 5, 3, 300, 6, true))));

    private static final byte[] VERSION_1 = HexFormat.of()
            .parseHex("bd29f134" + "00000001" + "0000000000000007" + "0000018bcfe56800"
                    + "fffffffffffffffe" + "000000010000000100000001" + "00000001"
                    + "00000001" + "fffffffffffffffd" + "0000000000000005" + "00000003"
                    + "000000000000012c" + "0000000000000006" + "00000001");

    @Test
    void theFileKeepsItsFormat() throws IOException {
        assertThat(SAMPLE.encode()).isEqualTo(ByteBuffer.wrap(VERSION_1));
        assertThat(StoredCut.decode(ByteBuffer.wrap(VERSION_1), "mirror")).isEqualTo(SAMPLE);
    }

    @Test
    void everyFlippedBitAndEveryTruncationIsReported() {
        for (int at = 0; at < VERSION_1.length; at++) {
            byte[] flipped = VERSION_1.clone();
            flipped[at] ^= 4;
            for (ByteBuffer damaged : List.of(ByteBuffer.wrap(flipped), ByteBuffer.wrap(VERSION_1, 0, at))) {
                assertThatIOException()
                        .isThrownBy(() -> StoredCut.decode(damaged, "data/mirror"))
                        .withMessageContaining("data/mirror is damaged");
            }
        }
    }
}
