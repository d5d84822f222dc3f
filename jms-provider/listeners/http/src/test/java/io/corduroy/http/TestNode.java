package io.corduroy.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.login.PasswordHash;
import io.corduroy.server.login.Users;
import jakarta.jms.JMSContext;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** A node on free loopback ports, and an HTTP client for it. */
final class TestNode implements AutoCloseable {
    static final String PASSWORD = "pä:ss";

    final Node node;
    final String url;
    final String brokerUrl;
    HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** The user who makes the requests; empty for anonymous. */
    String user = "";

    /** A session token, which takes the place of the user; empty for none. */
    String token = "";

    record Response(int status, String text) {
        Map<String, Object> json() {
            return Json.parse(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
        }

        @SuppressWarnings("unchecked")
        List<Map<String, Object>> rows() {
            return (List<Map<String, Object>>) field("rows");
        }

        Object field(String name) {
            return Objects.requireNonNull(json().get(name), text);
        }

        List<String> column(String name) {
            return rows().stream().map(row -> String.valueOf(row.get(name))).toList();
        }
    }

    TestNode(String... settings) throws IOException {
        this(Node.start(config(settings)));
    }

    TestNode(Node started) throws IOException {
        node = started;
        brokerUrl = node.listen();
        url = node.httpUrl().orElseThrow();
    }

    static NodeConfig config(String... settings) {
        NodeConfig config = NodeConfig.defaults()
                .withAssignment("http.address=127.0.0.1:0")
                .withAssignment("listen.address=127.0.0.1:0")
                .withAssignment("node.partitions=3");
        for (String setting : settings) {
            config = config.withAssignment(setting);
        }
        return config;
    }

    /** Writes a users file and returns its setting. */
    static String users(Path directory, String... names) throws IOException {
        Users users = Users.none();
        for (String name : names) {
            users = users.with(name, PasswordHash.of(PASSWORD, 1_000, new SecureRandom()));
        }
        users.write(directory.resolve("users"));
        return "login.users=" + directory.resolve("users");
    }

    static String basic(String user) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + PASSWORD).getBytes(StandardCharsets.UTF_8));
    }

    static void await(Supplier<String> what, BooleanSupplier condition) {
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() - deadlineNs)
                    .withFailMessage(() -> "timed out waiting for " + what.get())
                    .isNegative();
            LockSupport.parkNanos(50_000_000);
        }
    }

    void awaitReadiness(int status) {
        await(
                () -> status + ": " + get("/health/ready"),
                () -> get("/health/ready").status() == status);
    }

    JMSContext jms(String options) {
        return new CorduroyConnectionFactory(brokerUrl + options).createContext();
    }

    Response get(String path) {
        return send(HttpRequest.newBuilder(URI.create(url + path)));
    }

    Response postText(String operation, String body) {
        return send(HttpRequest.newBuilder(URI.create(url + Router.API + operation))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    /** Without a content type. */
    Response postTo(String path, String body) {
        return send(HttpRequest.newBuilder(URI.create(url + path)).POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    Response post(String operation, Object... arguments) {
        return postText(operation, new String(json(arguments), StandardCharsets.UTF_8));
    }

    static byte[] json(Object... members) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Json.format(Json.object(members), Long.MAX_VALUE)
                .forEach(part -> out.write(part.array(), part.arrayOffset(), part.limit()));
        return out.toByteArray();
    }

    Response ok(String operation, Object... arguments) {
        Response reply = post(operation, arguments);
        assertThat(reply.status()).as("%s: %s", operation, reply.text()).isEqualTo(200);
        return reply;
    }

    String stat(String queue, String column) {
        return ok("queue/stat", "name", queue).column(column).get(0);
    }

    /** Sends a request line and headers as they are, and returns the whole response. */
    String raw(String... lines) throws IOException {
        try (Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), URI.create(url).getPort())) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream()
                    .write((String.join("\r\n", lines) + "\r\nConnection: close\r\n\r\n")
                            .getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private Response send(HttpRequest.Builder request) {
        if (!token.isEmpty()) {
            request.header("Authorization", "Bearer " + token);
        } else if (!user.isEmpty()) {
            request.header("Authorization", basic(user));
        }
        HttpResponse<String> response = client.sendAsync(
                        request.timeout(Duration.ofSeconds(60)).build(), HttpResponse.BodyHandlers.ofString())
                .join();
        return new Response(response.statusCode(), response.body());
    }

    @Override
    public void close() {
        node.close();
    }
}
