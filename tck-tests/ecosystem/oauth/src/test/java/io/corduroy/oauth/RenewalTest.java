package io.corduroy.oauth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.cli.InProcessCommand;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.harness.ClusterBuilder;
import io.corduroy.server.port.ListenerProtocol;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.ResourceAllocationException;
import jakarta.jms.Session;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients renew a token of one second after 500 ms, while the servers' clock skew keeps it valid. */
@Tag("slow")
class RenewalTest extends OAuthFixture {
    private static final String RENEWED = "access token renewed";

    private final AtomicReference<Map<String, ?>> claims = new AtomicReference<>(Map.of());

    @TempDir
    private Path directory;

    @Test
    void aTransactionAndItsOrderSurviveRenewals() throws Exception {
        provider.lifetimeS = 1;
        Connection connection = connect(server().url() + provider.clientOptions());

        assertTransactionSpans(
                connection, List.of("orders"), () -> logged(RENEWED).size() >= 2);

        assertThat(logged("client connected").stream().filter(line -> line.contains("127.0.0.1")))
                .hasSize(1);
    }

    @Test
    void onlyAConnectionThatDoesNotRenewEndsWithItsToken() throws Exception {
        Server server = server();
        for (long lifetimeS = 2; !outlivesFirstToken(server, lifetimeS); lifetimeS *= 2) {
            assertThat(lifetimeS).isLessThan(32);
        }
    }

    /** False if the machine was too slow to log in and renew within the lifetime. */
    private boolean outlivesFirstToken(Server server, long lifetimeS) throws Exception {
        String first = provider.token(Map.of("exp", Provider.inSeconds(lifetimeS - SKEW_S)));
        Path file = Files.writeString(directory.resolve("token" + lifetimeS), first);
        try (Connection renewing = connect(server.url() + "?reconnectTimeoutMs=0&oauth.tokenFile=" + file);
                Connection fixed = connect(server.url() + "?password=" + first);
                SaslClient kafka = new SaslClient(
                        server.node().address(ListenerProtocol.KAFKA).orElseThrow())) {
            CompletableFuture<JMSException> failure = failureOf(fixed);
            if (kafka.logIn(first).errorCode() != 0) {
                return false;
            }
            Files.writeString(file, provider.token(Map.of()));

            assertThat(show(failure.get())).contains("has expired");
            kafka.awaitEnd();
            assertRoundTrip(renewing);
            return true;
        } catch (JMSException e) {
            assertThat(show(e)).contains("has expired");
            return false;
        }
    }

    @Test
    void aLateTokenFileIsAnOutage() throws Exception {
        Path file = Files.writeString(directory.resolve("token"), provider.token(Map.of("exp", Provider.inSeconds(0))));
        String url = server().url() + "?reconnectTimeoutMs=-1&oauth.tokenFile=" + file;
        Connection connection = connect(url);
        CompletableFuture<JMSException> failure = failureOf(connection);
        Map<String, ?> expired = Map.of("exp", Provider.inSeconds(-SKEW_S - 1));

        for (String content :
                List.of(provider.token(expired), provider.token(Map.of("aud", "old")), provider.token(expired))) {
            Files.writeString(file, content);
            int before = logged("link closed: address").size();
            Await.until(
                    "it retries",
                    () -> failure.isDone() || logged("link closed: address").size() >= before + 3);
        }
        assertThatThrownBy(() -> connect(url + "&connectAttempts=2"))
                .isNotInstanceOf(JMSSecurityException.class)
                .hasMessageContainingAll("has expired", "renews the token");
        Files.writeString(file, provider.token(Map.of()).substring(0, 20));
        Await.until(
                "it reads half a token",
                () -> failure.isDone() || !logged("no complete JWT").isEmpty());
        Files.writeString(file, provider.token(Map.of()));

        assertRoundTrip(connection);
        assertThat(failure).isNotDone();
    }

    @Test
    void aRenewalCannotChangeTheUser() throws Exception {
        CompletableFuture<JMSException> failure = failureOf(connectByCallback(server()));

        claims.set(Map.of("sub", "admin"));

        assertThat(show(failure.get())).contains("another user");
        assertThat(logged("user=\"admin\"")).isEmpty();
    }

    @Test
    void changedRolesApplyAndKeepTheTransaction() throws Exception {
        Server server = server("login.superusers=root");
        String root = " --url " + server.url() + " --password " + provider.token(Map.of("sub", "root"));
        for (String rule : List.of(
                "grant user:root admin",
                "grant user:shop create,send,consume --on orders",
                "grant group:a create,send,consume --on trip",
                "enable")) {
            InProcessCommand run = InProcessCommand.run(("acl " + rule + root).split(" ", -1));
            assertThat(run.status()).as(run.output()).isZero();
        }
        claims.set(Map.of("realm_access", Map.of("roles", List.of("a"))));
        Connection connection = connectByCallback(server);
        assertRoundTrip(connection);
        Session session = connection.createSession();
        MessageConsumer consumer = session.createConsumer(session.createQueue("trip"));

        assertTransactionSpans(connection, List.of("orders"), () -> {
            claims.set(Map.of());
            return !logged("reconnected to the broker").isEmpty();
        });

        assertThatThrownBy(consumer::receive).hasMessageContaining("not authorized");
        assertThatThrownBy(() -> assertRoundTrip(connection)).isInstanceOf(JMSSecurityException.class);
    }

    @Test
    @Tag("full")
    void aReconnectWaitsForTheProviderAndUsesANewToken() throws Exception {
        String[] settings = {"listen.address=127.0.0.1:" + LocalPorts.reserve(), "node.data=" + directory};
        Server server = server(settings);
        provider.lifetimeS = 1;
        Connection connection = connect(server.url() + provider.clientOptions());

        provider.close();
        Await.until(
                "a renewal fails", () -> !logged("cannot get an access token").isEmpty());
        assertRoundTrip(connection);
        server.node().close();
        server(settings);
        Await.until(
                "a reconnect lacks a token",
                () -> logged("link closed").stream().anyMatch(line -> line.contains("cannot get an access token")));
        assertThatThrownBy(() -> connect(server.url() + provider.clientOptions()))
                .isInstanceOf(ResourceAllocationException.class)
                .satisfies(this::show);
        provider.replaceKey();

        assertRoundTrip(connection);
    }

    @Test
    @Tag("full")
    void aReconnectReplacesACachedTokenWhoseKeyIsGone() throws Exception {
        String[] settings = {"listen.address=127.0.0.1:" + LocalPorts.reserve(), "node.data=" + directory};
        Server server = server(settings);
        Connection connection = connect(server.url() + provider.clientOptions());

        server.node().close();
        provider.replaceKey();
        server(settings);

        assertRoundTrip(connection);
        assertThat(logged("verifies its signature")).isNotEmpty();
    }

    @Test
    @Tag("full")
    void everyLinkOfAClusterIsRenewed() throws Exception {
        ClusterBuilder cluster = new ClusterBuilder(directory, 3).set("node.partitions=3");
        List<Server> servers = new ArrayList<>();
        for (int id = 1; id <= 3; id++) {
            servers.add(server(cluster.settings(id)));
        }
        provider.lifetimeS = 1;
        Connection connection = connect(servers.get(0).url() + provider.clientOptions() + "&connectAttempts=-1");
        List<String> queues = IntStream.range(0, 12).mapToObj(i -> "orders" + i).toList();

        assertTransactionSpans(
                connection, queues, () -> Set.copyOf(logged(RENEWED)).size() >= 3);

        servers.get(0).node().close();
        int before = logged(RENEWED).size();
        assertTransactionSpans(connection, queues, () -> logged(RENEWED).size() >= before + 4);
    }

    /** Sends in one transaction until the condition holds, and then expects each message in order. */
    private static void assertTransactionSpans(Connection connection, List<String> queues, BooleanSupplier condition)
            throws JMSException {
        connection.start();
        try (Session session = connection.createSession(Session.SESSION_TRANSACTED)) {
            MessageProducer producer = session.createProducer(null);
            AtomicInteger sent = new AtomicInteger();
            Await.until("the token is renewed", () -> {
                String text = "m" + sent.getAndIncrement();
                for (String queue : queues) {
                    producer.send(session.createQueue(queue), session.createTextMessage(text));
                }
                return condition.getAsBoolean();
            });
            session.commit();
            for (String queue : queues) {
                MessageConsumer consumer = session.createConsumer(session.createQueue(queue));
                for (int i = 0; i < sent.get(); i++) {
                    assertThat(consumer.receive().getBody(String.class)).isEqualTo("m" + i);
                }
                assertThat(consumer.receiveNoWait()).isNull();
            }
            session.commit();
        }
    }

    private Connection connect(String url) throws JMSException {
        CorduroyConnectionFactory factory = new CorduroyConnectionFactory(url);
        show(factory);
        return closing(factory.createConnection());
    }

    private Connection connectByCallback(Server server) throws JMSException {
        CorduroyConnectionFactory factory = new CorduroyConnectionFactory(server.url());
        factory.setTokenProvider(() -> {
            Map<String, Object> all = new HashMap<>(claims.get());
            all.put("exp", Provider.inSeconds(1));
            return provider.token(all);
        });
        return closing(factory.createConnection());
    }

    private static CompletableFuture<JMSException> failureOf(Connection connection) throws JMSException {
        CompletableFuture<JMSException> failure = new CompletableFuture<>();
        connection.setExceptionListener(failure::complete);
        return failure;
    }
}
