package io.corduroy.replication.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.replication.Release;
import io.corduroy.replication.VersionRange;
import io.corduroy.replication.wire.PeerFrame.Hello;
import io.corduroy.replication.wire.PeerFrame.Refused;
import io.corduroy.transport.codec.MalformedFrameException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What nodes say before they know what the other one understands. These files never change: any version has to read them, and what it writes has to begin so. */
class GreetingGoldenTest {
    private static final Hello HELLO = new Hello(
            new Release("1.4.2", new VersionRange(1, 3), new VersionRange(2, 300)),
            2,
            "orders",
            7,
            12,
            1_700_000_000_123L,
            "höst:9760",
            0x0123_4567_89ab_cdefL);

    private static final PeerCodec CODEC = new PeerCodec(1 << 10);

    @ParameterizedTest
    @CsvSource({"hello.hex", "refused.hex"})
    void isWrittenAndReadAsEver(String file) throws IOException, MalformedFrameException {
        PeerFrame frame = file.startsWith("hello") ? HELLO : new Refused("node 7 is at work already");
        byte[] golden = golden(file);

        assertThat(HexFormat.of().formatHex(PeerCodecPropertyTest.encode(frame)))
                .startsWith(HexFormat.of().formatHex(golden));
        assertThat(CODEC.decode(ByteBuffer.wrap(golden))).isEqualTo(frame);
    }

    @ParameterizedTest
    @CsvSource({"hello.hex", "refused.hex"})
    void mayBecomeLonger(String file) throws IOException, MalformedFrameException {
        byte[] golden = golden(file);
        byte[] longer = Arrays.copyOf(golden, golden.length + 100);

        assertThat(CODEC.decode(ByteBuffer.wrap(longer))).isEqualTo(CODEC.decode(ByteBuffer.wrap(golden)));
    }

    private static byte[] golden(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(GreetingGoldenTest.class.getResourceAsStream(name))) {
            return HexFormat.of()
                    .parseHex(new String(in.readAllBytes(), StandardCharsets.US_ASCII).replaceAll("\\s", ""));
        }
    }
}
