package io.corduroy.scale.isolation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.StompClient;
import io.corduroy.harness.WebSocketClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;

/** STOMP's streams within WebSocket frames on a shared port, and the frames of WebSocket itself. */
final class WebSocketInputs extends StreamSocketInputs {
    private final StompInputs stomp = new StompInputs();

    /** The opcodes of RFC 6455. */
    @Override
    public Set<String> entryPoints() {
        return Set.of("continuation", "text", "binary", "close", "ping", "pong");
    }

    @Override
    List<CostlyInput> ownInputs() {
        return List.of(
                input("binary continuation", "one-byte fragments", WebSocketInputs::fragments),
                input("ping pong text close", "a flood from a client that reads late", WebSocketInputs::flood),
                input("", "sockets that choose no protocol", this::undecided));
    }

    @Override
    String protocol() {
        return "WebSocket";
    }

    @Override
    InetSocketAddress address(Target target) {
        return target.webSocketAddress();
    }

    @Override
    ByteBuffer script(String queue, int messages, int bodyBytes) {
        return upgraded(stomp.script(queue, messages, bodyBytes));
    }

    @Override
    ByteBuffer browsers(String queue, int count) {
        return upgraded(stomp.browsers(queue, count));
    }

    @Override
    ByteBuffer echoes(int count) {
        return upgraded(stomp.echoes(count));
    }

    @Override
    ByteBuffer largestLogin() {
        return ByteBuffer.wrap(WebSocketClient.request("Cookie: " + "x".repeat(8_000)));
    }

    @Override
    void requireService(Target target, int bodyBytes) throws IOException {
        try (StompClient client = logIn(new WebSocketClient(address(target).getPort()))) {
            StompInputs.requireEcho(client, bodyBytes);
        }
    }

    private static StompClient logIn(WebSocketClient socket) throws IOException {
        StompClient client = new StompClient(socket);
        socket.setSoTimeout(120_000);
        return client.connect("1.2");
    }

    private static ByteBuffer upgraded(ByteBuffer stream) {
        byte[] payload = new byte[stream.remaining()];
        stream.get(payload);
        byte[] request = WebSocketClient.request();
        byte[] frame = WebSocketClient.frame(WebSocketClient.TEXT, payload);
        return ByteBuffer.allocate(request.length + frame.length)
                .put(request)
                .put(frame)
                .flip();
    }

    private static void fragments(Target target) throws IOException {
        int length = Target.size(1 << 20, LARGEST_BYTES);
        try (WebSocketClient socket =
                new WebSocketClient(target.webSocketAddress().getPort())) {
            StompClient client = logIn(socket);
            client.subscribe("fragments");
            socket.writeRaw(WebSocketClient.fragments(
                    ("SEND\ndestination:fragments\n\n" + "x".repeat(length) + "\0").getBytes(UTF_8)));
            assertThat(client.receive().body().length).isEqualTo(length);
        }
    }

    /** A pong for each ping would exceed the heap. */
    private static void flood(Target target) throws IOException {
        ByteArrayOutputStream burst = new ByteArrayOutputStream();
        for (int i = 0; i < 10_000; i++) {
            burst.writeBytes(WebSocketClient.frame(WebSocketClient.PING, new byte[125]));
            burst.writeBytes(WebSocketClient.frame(WebSocketClient.PONG, new byte[0]));
            burst.writeBytes(WebSocketClient.frame(WebSocketClient.TEXT, new byte[0]));
        }
        try (WebSocketClient socket =
                new WebSocketClient(target.webSocketAddress().getPort())) {
            logIn(socket);
            for (int i = 0; i < Target.size(60, 200); i++) {
                socket.writeRaw(burst.toByteArray());
            }
            socket.send(WebSocketClient.CLOSE, "");
            for (int first = socket.receive().first();
                    first != WebSocketClient.CLOSE;
                    first = socket.receive().first()) {
                assertThat(first).isEqualTo(WebSocketClient.PONG);
            }
        }
    }

    private void undecided(Target target) throws Exception {
        try (Peer.Crowd<Peer> crowd = crowd(target, Target.size(400, 5_000))) {
            crowd.stuff(UTF_8.encode("GE"));
            requireService(target, 100_000);
        }
    }
}
