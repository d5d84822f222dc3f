package io.corduroy.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.gateway.websocket.WebSocketHandshake;
import io.corduroy.gateway.websocket.WebSocketInput;
import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads the input both as a WebSocket's opening request and as its frames. */
final class WebSocketParsers {
    private static final String MALFORMED = "malformed";

    private record Stream(List<Byte> payload, List<Object> events) implements WebSocketInput.Listener {
        @Override
        public void onPayload(ByteBuffer bytes) {
            while (bytes.hasRemaining()) {
                payload.add(bytes.get());
            }
        }

        @Override
        public void onPing(ByteBuffer data) {
            events.add(data);
        }

        @Override
        public void onClose() {
            if (!events.contains("close")) {
                events.add("close");
            }
        }
    }

    private WebSocketParsers() {}

    /** The results must not depend on how the input is cut, and no text of the client may become a header. */
    static boolean input(byte[] input) {
        Optional<WebSocketHandshake.Response> response = respond(List.of(ByteBuffer.wrap(input)));
        assertThat(respond(Parsers.cut(input))).isEqualTo(response);
        response.ifPresent(sent ->
                assertThat(UTF_8.decode(sent.bytes()).toString().lines()).hasSizeLessThanOrEqualTo(9));

        Stream whole = unmask(List.of(ByteBuffer.wrap(input.clone())));
        assertThat(unmask(Parsers.cut(input.clone()))).isEqualTo(whole);
        return !whole.events.contains(MALFORMED)
                || response.filter(sent -> sent.status() == WebSocketHandshake.Status.UPGRADED)
                        .isPresent();
    }

    private static Optional<WebSocketHandshake.Response> respond(List<ByteBuffer> parts) {
        WebSocketHandshake handshake = new WebSocketHandshake(List.of("https://shop.example"), Set.of("stomp"));
        return parts.stream().flatMap(part -> handshake.read(part).stream()).findFirst();
    }

    private static Stream unmask(List<ByteBuffer> parts) {
        Stream stream = new Stream(new ArrayList<>(), new ArrayList<>());
        WebSocketInput frames = new WebSocketInput(stream);
        try {
            for (ByteBuffer part : parts) {
                frames.read(part);
            }
        } catch (MalformedFrameException e) {
            stream.events.add(MALFORMED);
        }
        return stream;
    }
}
