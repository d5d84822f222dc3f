package io.corduroy.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.stomp.StompFrame;
import io.corduroy.stomp.StompParser;
import io.corduroy.stomp.Version;
import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/** The STOMP listener's parser and encoder. */
final class StompParsers {
    private static final int MAX_BODY_BYTES = 4_096;

    private record Parsed(List<StompFrame> frames, boolean wellFormed) {}

    private StompParsers() {}

    /** The frames must not depend on how the input is cut, and must survive encoding. */
    static boolean frames(byte[] input) {
        boolean accepted = false;
        for (Version version : Version.values()) {
            Parsed whole = parse(version, List.of(ByteBuffer.wrap(input)));
            assertThat(parse(version, Parsers.cut(input))).isEqualTo(whole);
            whole.frames().stream().limit(8).forEach(StompParsers::roundTrip);
            accepted |= whole.wellFormed() && !whole.frames().isEmpty();
        }
        return accepted;
    }

    /** Version 1.0 cannot carry all text, but there too no text may become a header or a frame. */
    private static void roundTrip(StompFrame read) {
        StompFrame sent = new StompFrame("MESSAGE", new LinkedHashMap<>(read.headers()), read.body());
        sent.headers().replace("content-length", String.valueOf(read.body().remaining()));
        for (Version version : List.of(Version.V1_1, Version.V1_2)) {
            assertThat(parse(version, sent.encode(version))).isEqualTo(new Parsed(List.of(sent), true));
        }
        List<StompFrame> old = parse(Version.V1_0, sent.encode(Version.V1_0)).frames();
        assertThat(old).hasSize(1);
        assertThat(old.get(0).body()).isEqualTo(sent.body());
        assertThat(old.get(0).headers()).hasSizeLessThanOrEqualTo(sent.headers().size());
    }

    private static Parsed parse(Version version, List<ByteBuffer> parts) {
        StompParser parser = new StompParser();
        parser.onConnected(version, MAX_BODY_BYTES);
        List<StompFrame> frames = new ArrayList<>();
        try {
            for (ByteBuffer part : parts) {
                for (ByteBuffer in = part.duplicate(); in.hasRemaining(); ) {
                    parser.read(in).ifPresent(frames::add);
                }
            }
            return new Parsed(frames, true);
        } catch (MalformedFrameException e) {
            return new Parsed(frames, false);
        }
    }
}
