package io.corduroy.scale.isolation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.StompClient;
import io.corduroy.stomp.StompParser;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The frames of STOMP clients. */
final class StompInputs extends StreamSocketInputs {
    private static final String CONNECT = "CONNECT\naccept-version:1.2\n\n\0";

    /** The client frames of STOMP 1.2. */
    @Override
    public Set<String> entryPoints() {
        return Set.of(
                "CONNECT",
                "STOMP",
                "SEND",
                "SUBSCRIBE",
                "UNSUBSCRIBE",
                "ACK",
                "NACK",
                "BEGIN",
                "COMMIT",
                "ABORT",
                "DISCONNECT");
    }

    @Override
    List<CostlyInput> ownInputs() {
        return List.of(
                input("CONNECT STOMP", "the largest logins at once", this::largestLogins),
                input("SEND", "the most headers", StompInputs::headers),
                input("ACK NACK COMMIT ABORT DISCONNECT", "the widest ranges", this::ranges),
                input("BEGIN SUBSCRIBE UNSUBSCRIBE", "long texts, never closed", StompInputs::neverClosed)
                        .spoilingServer());
    }

    @Override
    String protocol() {
        return "STOMP";
    }

    @Override
    InetSocketAddress address(Target target) {
        return target.stompAddress();
    }

    @Override
    ByteBuffer script(String queue, int messages, int bodyBytes) {
        return UTF_8.encode(CONNECT
                + ("SEND\ndestination:" + queue + "\npersistent:true\n\n" + "x".repeat(bodyBytes) + "\0")
                        .repeat(messages));
    }

    @Override
    ByteBuffer browsers(String queue, int count) {
        return UTF_8.encode(CONNECT
                + join(0, count, i -> "SUBSCRIBE\nbrowser:true\ndestination:" + queue + "\nid:" + i + "\n\n\0"));
    }

    @Override
    ByteBuffer echoes(int count) {
        return UTF_8.encode(CONNECT + "ACK\nid:1\n\n\0".repeat(count));
    }

    @Override
    ByteBuffer largestLogin() {
        return UTF_8.encode("STOMP\n" + join(0, StompParser.MAX_HEADERS, i -> KafkaInputs.colliding(i) + ":\n") + "\n"
                + "x".repeat(48 << 10) + "\0");
    }

    @Override
    void requireService(Target target, int bodyBytes) throws IOException {
        try (StompClient client = logIn(target)) {
            requireEcho(client, bodyBytes);
        }
    }

    static void requireEcho(StompClient client, int bodyBytes) throws IOException {
        String queue = "served" + UUID.randomUUID();
        client.send(queue, "x".repeat(bodyBytes), "content-length:" + bodyBytes);
        client.subscribe(queue);
        assertThat(client.receive().body().length).isEqualTo(bodyBytes);
    }

    static StompClient logIn(Target target) throws IOException {
        StompClient client = new StompClient(target.stompAddress().getPort());
        client.socket().setSoTimeout(120_000);
        return client.connect("1.2");
    }

    private static String join(int from, int to, IntFunction<String> text) {
        return IntStream.range(from, to).mapToObj(text).collect(Collectors.joining());
    }

    private void largestLogins(Target target) throws Exception {
        byte[] login = UTF_8.decode(largestLogin()).toString().getBytes(UTF_8);
        AdminCalls.inParallel(30, Target.size(200, 2_000), number -> {
            try (StompClient client = new StompClient(target.stompAddress().getPort())) {
                client.writeRaw(login);
                assertThat(client.read().command()).isEqualTo("CONNECTED");
            }
        });
    }

    private static void headers(Target target) throws IOException {
        String[] headers = IntStream.range(2, StompParser.MAX_HEADERS)
                .mapToObj(i -> KafkaInputs.colliding(i) + ":" + "\n".repeat(100))
                .toArray(String[]::new);
        try (StompClient client = logIn(target)) {
            client.subscribe("headers");
            for (int i = 0; i < 10; i++) {
                client.send("headers", "", headers);
                assertThat(client.receive().headers()).hasSizeGreaterThan(headers.length);
            }
        }
    }

    private void ranges(Target target) throws Exception {
        int count = Target.size(3_000, 20_000);
        try (StompClient client = logIn(target)) {
            client.subscribe(fill(target, count, 1), "ack:client", "activemq.prefetchSize:" + count);
            for (int i = 1; i < count; i++) {
                client.receive();
            }
            StompClient.Frame last = client.receive();
            client.writeRaw(("BEGIN\ntransaction:t\n\n\0ACK\ntransaction:t\nid:"
                            + last.header("ack").replace(":", "\\c") + "\n\n\0ABORT\ntransaction:t\n\n\0")
                    .repeat(100)
                    .getBytes(UTF_8));
            client.request("BEGIN", "transaction:t");
            client.settle("NACK", last, "transaction:t");
            client.request("COMMIT", "transaction:t");
            assertThat(client.receive().header("redelivered")).isEqualTo("true");
            client.request("DISCONNECT");
        }
    }

    private static void neverClosed(Target target) throws IOException {
        String text = "€" + "x".repeat(30_000);
        assertThat(untilRefused(target, i -> "BEGIN\ntransaction:" + i)).contains(CROWDED);
        assertThat(untilRefused(target, i -> "BEGIN\ntransaction:" + text + i)).contains(CROWDED);
        assertThat(untilRefused(target, i -> "UNSUBSCRIBE\nid:" + text)).contains("characters");
        assertThat(untilRefused(target, i -> "SUBSCRIBE\ndestination:/temp-queue/" + text + "\nid:" + i))
                .contains("characters");
        for (String source :
                List.of("costly", "/temp-queue/" + text.substring(0, 900), "costly\nselector:a = '" + text + "'")) {
            assertThat(untilRefused(target, i -> "SUBSCRIBE\ndestination:" + source + "\nid:" + i))
                    .containsAnyOf(CROWDED, "limit");
        }
    }

    /** Returns the error. */
    private static String untilRefused(Target target, IntFunction<String> head) throws IOException {
        try (StompClient client = logIn(target)) {
            for (int i = 0; i < 100_000; i++) {
                client.writeRaw((head.apply(i) + "\nreceipt:r\n\n\0").getBytes(UTF_8));
                StompClient.Frame response = client.read();
                if (response.command().equals("ERROR")) {
                    return response.text();
                }
            }
            return "";
        }
    }
}
