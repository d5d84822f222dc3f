package io.corduroy.stomp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Sizes;
import io.corduroy.transport.codec.MalformedFrameException;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Seeded frames, whole or damaged, in input that is cut anywhere. */
class StompParserPropertyTest {
    private static final int SEEDS = Sizes.of(500, 20_000);
    private static final List<String> PLAIN = List.of("a", "n", "c", "r", "ü", "😀", "\uFFFD", "\\");
    private static final List<String> ANY =
            Stream.concat(PLAIN.stream(), Stream.of(":", "\n", "\r", " ")).toList();

    @ParameterizedTest
    @EnumSource
    void framesAreReadAsWritten(Version version) {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            List<StompFrame> frames = frames(version, random);
            assertThat(read(version, write(version, frames, random), random, 1 + seed % 40))
                    .as("seed %d", seed)
                    .isEqualTo(frames);
        }
    }

    @ParameterizedTest
    @EnumSource
    void damageHasTheSameOutcomeWhereverTheInputIsCut(Version version) {
        int refused = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            byte[] input = write(version, frames(version, random), random);
            for (int i = 0; i <= seed % 3; i++) {
                input[random.nextInt(input.length)] =
                        (byte) (random.nextBoolean() ? random.nextInt() : "\0\n\r:\\9-".charAt(random.nextInt(7)));
            }
            List<Object> whole = read(version, input, random, Integer.MAX_VALUE);
            assertThat(read(version, input, random, 1 + seed % 9))
                    .as("seed %d", seed)
                    .isEqualTo(whole);
            refused += whole.stream().anyMatch(String.class::isInstance) ? 1 : 0;
        }
        assertThat(refused).isBetween(SEEDS / 10, SEEDS * 9 / 10);
    }

    @Test
    void everyPartOfAFrameIsLimited() {
        Map.of(
                        "A".repeat(17),
                        "STOMP command",
                        "SEND\n" + "a:b\n".repeat(StompParser.MAX_HEAD_BYTES / 4 + 1),
                        "may have",
                        IntStream.rangeClosed(0, StompParser.MAX_HEADERS)
                                .mapToObj(i -> i + ":\n")
                                .collect(Collectors.joining("", "SEND\n", "")),
                        "1000 headers",
                        "SEND\ncontent-length:101\n\n",
                        "0 to 100",
                        "SEND\n\n" + "a".repeat(101),
                        "100 bytes")
                .forEach((input, error) -> assertThat(read(Version.V1_2, input.getBytes(UTF_8), new Random(1), 50))
                        .singleElement()
                        .asString()
                        .contains(error));
    }

    private static List<StompFrame> frames(Version version, Random random) {
        List<String> alphabet = version == Version.V1_0 ? PLAIN : ANY;
        return Stream.generate(() -> frame(alphabet, random)).limit(3).toList();
    }

    private static StompFrame frame(List<String> alphabet, Random random) {
        Map<String, String> headers = new LinkedHashMap<>();
        for (int i = random.nextInt(4); i > 0; i--) {
            headers.put(text(alphabet, random) + i, text(alphabet, random));
        }
        byte[] body = text(ANY, random).getBytes(UTF_8);
        if (random.nextBoolean()) {
            random.nextBytes(body);
            headers.put("content-length", "" + body.length);
        }
        return new StompFrame("SEND", headers, ByteBuffer.wrap(body));
    }

    private static String text(List<String> alphabet, Random random) {
        return random.ints(random.nextInt(10), 0, alphabet.size())
                .mapToObj(alphabet::get)
                .collect(Collectors.joining());
    }

    private static byte[] write(Version version, List<StompFrame> frames, Random random) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (StompFrame frame : frames) {
            String lineEnd = version != Version.V1_1 && random.nextBoolean() ? "\r\n" : "\n";
            String head = UTF_8.decode(frame.encode(version).get(0)).toString();
            out.writeBytes(("\n".repeat(random.nextInt(3)) + head)
                    .replace("\n", lineEnd)
                    .getBytes(UTF_8));
            out.writeBytes(frame.body().array());
            out.write(0);
        }
        return out.toByteArray();
    }

    /** The frames, and the text of an error. Each buffer is overwritten after use, as a socket's is. */
    private static List<Object> read(Version version, byte[] input, Random random, int maxCutBytes) {
        StompParser parser = new StompParser();
        parser.onConnected(version, 100);
        List<Object> found = new ArrayList<>();
        try {
            for (int at = 0; at < input.length; ) {
                byte[] cut = Arrays.copyOfRange(
                        input, at, at + Math.min(input.length - at, 1 + random.nextInt(maxCutBytes)));
                for (ByteBuffer in = ByteBuffer.wrap(cut); in.hasRemaining(); ) {
                    parser.read(in).ifPresent(found::add);
                }
                Arrays.fill(cut, (byte) '?');
                at += cut.length;
            }
        } catch (MalformedFrameException e) {
            found.add(String.valueOf(e.getMessage()));
        }
        return found;
    }
}
