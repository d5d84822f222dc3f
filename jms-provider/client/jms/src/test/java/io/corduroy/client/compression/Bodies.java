package io.corduroy.client.compression;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;

/** Bodies for tests, the same for the same seed. */
final class Bodies {
    private static final String[] WORDS = {"corduroy", "road", " ", "\"price\":", ",", "0000000000", "ü", "{", "}\n"};

    private Bodies() {}

    /** Words and numbers, as in the bodies of many messages, up to stretches that nothing can shrink. */
    static byte[] text(long seed, int length) {
        Random random = new Random(seed);
        StringBuilder text = new StringBuilder();
        while (text.length() < length) {
            text.append(WORDS[random.nextInt(WORDS.length)]);
            if (random.nextInt(4) == 0) {
                text.append(random.nextLong());
            }
        }
        return Arrays.copyOf(text.toString().getBytes(StandardCharsets.UTF_8), length);
    }

    static byte[] noise(long seed, int length) {
        byte[] bytes = new byte[length];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }
}
