package io.corduroy.gateway;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;

/** Checks text without a copy of it. */
public final class Utf8 {
    private static final int STEP_CHARS = 1_024;

    private Utf8() {}

    /** Leaves the position unchanged. */
    public static boolean isValid(ByteBuffer bytes) {
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer in = bytes.duplicate();
        CharBuffer out = CharBuffer.allocate(Math.min(in.remaining(), STEP_CHARS));
        CoderResult result;
        do {
            result = decoder.decode(in, out.clear(), true);
        } while (result.isOverflow());
        return !result.isError();
    }

    /** A stored text, with the replacement character for each byte sequence that strict decoders reject. */
    public static ByteBuffer wellFormed(ByteBuffer text) {
        return isValid(text) ? text : StandardCharsets.UTF_8.encode(StandardCharsets.UTF_8.decode(text.duplicate()));
    }
}
