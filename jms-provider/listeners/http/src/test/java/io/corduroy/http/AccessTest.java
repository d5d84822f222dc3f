package io.corduroy.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.http.transport.Request;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.login.Authenticator;
import io.corduroy.server.login.Identity;
import io.corduroy.transport.LocalPorts;
import io.corduroy.transport.tls.TlsOptions;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class AccessTest {
    @Test
    void callsRunWithTheRightsOfTheUser(@TempDir Path directory) throws IOException {
        try (TestNode node = new TestNode(
                TestNode.users(directory, "root", "ann"), "login.superusers=root", "login.populate-user-id=true")) {
            assertThat(node.raw(
                            "POST /api/v1/queue/list HTTP/1.1", "Host: localhost", "Content-Type: application/json"))
                    .contains(" 401 ", "WWW-Authenticate: Basic");
            assertThat(node.get("/metrics").status()).isEqualTo(401);
            assertThat(node.get("/health/ready").status()).isEqualTo(200);
            node.user = "unknown";
            assertThat(node.post("queue/list").status()).isEqualTo(401);
            node.user = "root";
            node.ok("queue/create", "name", "in");
            node.ok("queue/create", "name", "out");
            node.ok("acl/grant", "principal", "user:ann", "rights", "send", "on", "queue:in");
            node.ok("acl/grant", "principal", "user:ann", "rights", "browse", "on", "queue:out");
            node.ok("acl/enable");

            node.user = "ann";
            node.ok("message/send", "name", "in");
            assertThat(node.post("message/send", "name", "in", "properties", Map.of("JMSXUserID", "root"))
                            .status())
                    .isEqualTo(400);
            node.ok("message/browse", "name", "out");
            assertThat(node.post("message/send", "name", "out").status()).isEqualTo(403);
            assertThat(node.post("message/browse", "name", "in").status()).isEqualTo(403);
            assertThat(node.post("message/download", "name", "in", "id", "x", "address", "0:4:0")
                            .status())
                    .isEqualTo(403);
            assertThat(node.post("message/purge", "name", "in").status()).isEqualTo(403);

            node.user = "root";
            node.ok("message/send", "name", "in");
            assertThat(node.ok("message/browse", "name", "in", "selector", "JMSXUserID = 'ann'")
                            .rows())
                    .hasSize(1);
            Object cursor = node.ok("message/browse", "name", "in", "count", 1).field("cursor");
            node.user = "ann";
            assertThat(node.post("message/browse", "name", "out", "cursor", cursor)
                            .status())
                    .isEqualTo(410);
        }
    }

    @Test
    void metricsNeedTheRightToMonitorOnBothPorts(@TempDir Path directory) throws Exception {
        int port = LocalPorts.reserve();
        try (TestNode node = new TestNode(
                TestNode.users(directory, "root", "ann", "prometheus"),
                "login.superusers=root",
                "metrics.http-port=" + port)) {
            List<String> pages = List.of(node.url + "/metrics", "http://127.0.0.1:" + port + "/metrics");
            for (String page : pages) {
                assertThat(status(page, "")).isEqualTo(401);
                assertThat(status(page, "unknown")).isEqualTo(401);
                assertThat(status(page, "ann")).isEqualTo(200);
            }

            node.user = "root";
            node.ok("acl/grant", "principal", "user:prometheus", "rights", "monitor");
            node.ok("acl/enable");

            for (String page : pages) {
                assertThat(status(page, "ann")).isEqualTo(403);
                assertThat(status(page, "prometheus")).isEqualTo(200);
                assertThat(status(page, "root")).isEqualTo(200);
            }
        }
    }

    private static int status(String url, String user) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url));
        if (!user.isEmpty()) {
            request.header("Authorization", TestNode.basic(user));
        }
        return HttpClient.newHttpClient()
                .send(request.build(), HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    @Test
    void httpsIdentifiesAClientByItsCertificate(@TempDir Path directory) throws Exception {
        Path keys = Path.of("../../../cluster/transport/src/test/resources/tls").toAbsolutePath();
        TlsOptions trusting = TlsOptions.connecting()
                .withTrusted(new TlsOptions.KeyStoreFile(keys.resolve("listener.p12"), "changeit"));
        byte[] certificate = KeyStore.getInstance(keys.resolve("client.p12").toFile(), "changeit".toCharArray())
                .getCertificate("it")
                .getEncoded();
        Path trusted = Files.writeString(
                directory.resolve("client.pem"),
                "-----BEGIN CERTIFICATE-----\n" + Base64.getMimeEncoder().encodeToString(certificate)
                        + "\n-----END CERTIFICATE-----\n");
        try (TestNode node = new TestNode(
                "tls.enabled=true",
                "tls.key-store=" + keys.resolve("listener.p12"),
                "tls.key-store-password=changeit",
                "tls.trusted=" + trusted,
                "tls.client-auth=need",
                "login.certificate=dn")) {
            assertThat(node.url).startsWith("https://");
            node.client = HttpClient.newBuilder().sslContext(trusting.context()).build();
            assertThat(node.get("/health/ready").status()).isEqualTo(200);
            assertThat(node.post("queue/list").status()).isEqualTo(403);
            assertThat(node.get("/metrics").status()).isEqualTo(403);

            node.client = HttpClient.newBuilder()
                    .sslContext(
                            trusting.withIdentity(new TlsOptions.KeyStoreFile(keys.resolve("client.p12"), "changeit"))
                                    .context())
                    .build();
            assertThat(node.ok("session/open").field("user").toString()).contains("CN=");
        }
    }

    @Test
    void beyondLoopbackNoClientIsAnonymous() {
        RequestAuthenticator off =
                new RequestAuthenticator(NodeConfig.defaults(), Authenticator.ANYBODY, false, () -> 0);
        RequestAuthenticator anonymousAllowed = new RequestAuthenticator(
                NodeConfig.defaults(),
                login -> CompletableFuture.completedFuture(Authenticator.Verdict.ACCEPTED),
                false,
                () -> 0);

        assertThatThrownBy(
                        () -> off.authenticate(request(TestNode.basic("ann"))).join())
                .hasMessageContaining("set login.users");
        assertThatThrownBy(() -> anonymousAllowed.authenticate(request("")).join())
                .hasMessageContaining("authentication is required");
    }

    @Test
    void aSessionEndsOnSignOutWithItsUserAndWhenIdle() {
        AtomicLong nowNs = new AtomicLong();
        RequestAuthenticator logins = new RequestAuthenticator(
                NodeConfig.defaults(),
                login -> CompletableFuture.completedFuture(
                        login.user().equals("removed")
                                ? Authenticator.Verdict.REJECTED
                                : Authenticator.Verdict.ACCEPTED),
                false,
                nowNs::get);
        Function<String, Request> open =
                user -> request("Bearer " + logins.open(request(TestNode.basic(user)), Identity.of(user)));
        Request idle = open.apply("idle");
        Request removed = open.apply("removed");
        Request signedOut = open.apply("out");

        logins.close(signedOut);
        nowNs.set(TimeUnit.SECONDS.toNanos(10));

        assertThat(logins.authenticate(idle).join().user()).isEqualTo("idle");
        assertThatThrownBy(() -> logins.authenticate(signedOut).join()).hasMessageContaining("session has ended");
        assertThatThrownBy(() -> logins.authenticate(removed).join()).hasMessageContaining("wrong user name");
        nowNs.set(TimeUnit.MINUTES.toNanos(31));
        assertThatThrownBy(() -> logins.authenticate(idle).join()).hasMessageContaining("session has ended");
    }

    @Test
    void theSendRateIsLimitedPerUserAndSecond() {
        SendRates rates = new SendRates();
        rates.admit("ann", 1, 0);
        rates.admit("bob", 1, 0);

        assertThatThrownBy(() -> rates.admit("ann", 1, 999_999_999)).hasMessageContaining("per second");
        rates.admit("ann", 1, 1_000_000_000);
    }

    private static Request request(String authorization) {
        return new Request(
                "POST",
                "/",
                Map.of(),
                Map.of("authorization", authorization),
                ByteBuffer.allocate(0),
                "peer:1",
                Optional.empty());
    }
}
