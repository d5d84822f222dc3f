package io.corduroy.client.compression;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.protocol.message.BodyType;
import io.corduroy.protocol.message.MessageFields;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Bodies in chunks, in memory and in streams. */
class CompressedBodyTest {

    private static byte[] compress(Algorithm algorithm, byte[] plain) {
        MessageFields fields = new MessageFields().body(BodyType.BYTES, ByteBuffer.wrap(plain));
        int saved = new BodyCompression(algorithm, 1).apply(fields);
        ByteBuffer body = fields.body().get(0);
        assertThat(saved).isEqualTo(plain.length - body.remaining());
        byte[] compressed = new byte[body.remaining()];
        body.get(compressed);
        return compressed;
    }

    private static byte[] inflate(Algorithm algorithm, byte[] compressed) throws IOException {
        byte[] plain = new byte[(int) CompressedBody.plainBytes(algorithm, new ByteArrayInputStream(compressed))];
        CompressedBody.inflate(algorithm, new ByteArrayInputStream(compressed), plain);
        return plain;
    }

    @ParameterizedTest
    @EnumSource
    void bodiesOfAllLengthsComeBack(Algorithm algorithm) throws IOException {
        for (int length : new int[] {100, 127, 128, 16_383, 16_384, 1 << 20, (1 << 20) + 1, 2_500_000}) {
            byte[] plain = Bodies.text(length, length);
            System.arraycopy(plain, 0, plain, length / 2, length / 2);
            byte[] compressed = compress(algorithm, plain);

            assertThat(compressed).hasSizeLessThan(length);
            assertThat(inflate(algorithm, compressed)).isEqualTo(plain);
            assertThat(CompressedBody.inflating(algorithm, new ByteArrayInputStream(compressed))
                            .readAllBytes())
                    .isEqualTo(plain);
        }
    }

    @ParameterizedTest
    @EnumSource
    void whatDoesNotShrinkStaysAsItIs(Algorithm algorithm) {
        for (int length : new int[] {1, 2, 5, 20, 5_000, 1_200_000}) {
            byte[] plain = Bodies.noise(length, length);

            assertThat(compress(algorithm, plain)).isEqualTo(plain);
        }
    }

    @ParameterizedTest
    @EnumSource
    void streamsOfAllLengthsComeBackHoweverTheyAreRead(Algorithm algorithm) throws IOException {
        for (int length : new int[] {0, 1, 1 << 20, 3_000_000}) {
            byte[] plain = Bodies.text(length, length);
            System.arraycopy(Bodies.noise(1, length / 2), 0, plain, 0, length / 2);
            InputStream stream = new BodyCompression(algorithm, 1_000_000).stream(new ByteArrayInputStream(plain));

            byte[] compressed = readInParts(stream);

            assertThat(((CompressingStream) stream).plainBytes()).isEqualTo(length);
            assertThat(readInParts(CompressedBody.inflating(algorithm, new ByteArrayInputStream(compressed))))
                    .isEqualTo(plain);
            assertThat(CompressedBody.plainBytes(algorithm, new ByteArrayInputStream(compressed)))
                    .isEqualTo(length);
        }
    }

    private static byte[] readInParts(InputStream in) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Random random = new Random(1);
        byte[] part = new byte[200_000];
        for (int next = in.read(); next >= 0; next = in.read()) {
            out.write(next);
            int count = in.read(part, 3, random.nextInt(part.length - 3));
            out.write(part, 3, Math.max(0, count));
        }
        return out.toByteArray();
    }

    /** Stored messages have these bytes. */
    @Test
    void readsWhatWasWrittenBefore() throws IOException {
        byte[] plain = "corduroy corduroy corduroy road".getBytes(java.nio.charset.StandardCharsets.UTF_8);
        byte[] lz4 = HexFormat.of().parseHex("1f129d636f726475726f792009005020726f6164");
        byte[] zstd = HexFormat.of().parseHex("1f1c28b52ffd00009d000068636f726475726f7920726f61640100f4ca11");

        assertThat(inflate(Algorithm.LZ4, lz4)).isEqualTo(plain);
        assertThat(inflate(Algorithm.ZSTD, zstd)).isEqualTo(plain);
        assertThat(compress(Algorithm.LZ4, plain)).isEqualTo(lz4);
    }

    @ParameterizedTest
    @EnumSource
    void damagedBodiesEndInAnIOException(Algorithm algorithm) {
        Random random = new Random(1);
        byte[] sound = compress(algorithm, Bodies.text(1, 3_000));
        for (int i = 0; i < 2_000; i++) {
            byte[] damaged = Arrays.copyOf(sound, i % 3 == 0 ? random.nextInt(sound.length) : sound.length);
            if (damaged.length > 0) {
                damaged[random.nextInt(i % 2 == 0 ? Math.min(6, damaged.length) : damaged.length)] =
                        (byte) random.nextInt();
            }
            try {
                inflate(algorithm, damaged);
            } catch (IOException e) {
                assertThat(e).hasMessageNotContaining("null");
            }
        }
    }

    @Test
    void aChunkThatClaimsTooMuchIsRefusedBeforeMemoryIsTaken() {
        byte[] bomb = {(byte) 0xff, (byte) 0xff, 0x7f, 1, 0};

        assertThatThrownBy(() -> CompressedBody.inflating(Algorithm.LZ4, new ByteArrayInputStream(bomb))
                        .read())
                .isInstanceOf(IOException.class)
                .hasMessage("a chunk claims 2097151 bytes in 1");
    }
}
