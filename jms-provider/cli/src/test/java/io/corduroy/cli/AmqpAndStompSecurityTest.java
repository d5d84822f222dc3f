package io.corduroy.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.corduroy.harness.AmqpClient;
import io.corduroy.harness.Await;
import io.corduroy.harness.StompClient;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.login.Authenticator;
import io.corduroy.server.port.ListenerProtocol;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.apache.qpid.protonj2.types.Binary;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.messaging.AmqpValue;
import org.apache.qpid.protonj2.types.messaging.ApplicationProperties;
import org.apache.qpid.protonj2.types.messaging.Properties;
import org.apache.qpid.protonj2.types.messaging.Source;
import org.apache.qpid.protonj2.types.messaging.TerminusDurability;
import org.apache.qpid.protonj2.types.security.SaslCode;
import org.apache.qpid.protonj2.types.security.SaslInit;
import org.apache.qpid.protonj2.types.transport.Attach;
import org.apache.qpid.protonj2.types.transport.Begin;
import org.apache.qpid.protonj2.types.transport.Detach;
import org.apache.qpid.protonj2.types.transport.Open;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Logins and ownership over AMQP and STOMP. {@link AuthorizationMatrixTest} has the rights and the tokens. */
@Tag("slow")
class AmqpAndStompSecurityTest {
    private static final String AMQP = "amqp.address=127.0.0.1:0";
    private static final String STOMP = "stomp.address=127.0.0.1:0";
    private static final String UNAUTHORIZED = "amqp:unauthorized-access";

    private final Logger logger = (Logger) LoggerFactory.getLogger("io.corduroy.audit");
    private final ListAppender<ILoggingEvent> audit = new ListAppender<>();
    private final List<AutoCloseable> clients = new ArrayList<>();

    AmqpAndStompSecurityTest() {
        audit.list = new CopyOnWriteArrayList<>();
        audit.start();
        logger.addAppender(audit);
    }

    @AfterEach
    void stop() throws Exception {
        logger.detachAppender(audit);
        for (AutoCloseable client : clients) {
            client.close();
        }
    }

    @Test
    void withoutTheRightPasswordPipelinedFramesHaveNoEffect() throws Exception {
        try (SecuredNode server = new SecuredNode(AMQP, STOMP)) {
            assertThat(amqp(server.node).authenticate("PLAIN", "\0eve\0wrong")).isEqualTo(SaslCode.AUTH);
            assertThat(amqp(server.node).authenticate("PLAIN", "admin\0ann\0secret"))
                    .isEqualTo(SaslCode.AUTH);
            for (String mechanism : List.of("ANONYMOUS", "EXTERNAL", "CRAM-MD5")) {
                assertThat(amqp(server.node).authenticate(mechanism, "admin")).isEqualTo(SaslCode.AUTH);
            }
            byte[] header = AmqpClient.header(AmqpClient.AMQP);
            for (byte[] start :
                    List.of(header, AmqpClient.header(AmqpClient.SASL), AmqpClient.encode(plain("eve"), header))) {
                AmqpClient client = amqp(server.node);
                client.write(AmqpClient.encode(
                        start,
                        AmqpClient.frame(0, new Open().setContainerId("c")),
                        AmqpClient.frame(0, AmqpClient.begin(1)),
                        AmqpClient.frame(0, AmqpClient.sender(0, "intruded"))));
                client.readHeader();
                client.awaitClose();
                assertThat(client.take(Begin.class)).isEmpty();
            }
            for (String start : List.of("", "CONNECT\n\n\0", "CONNECT\nlogin:eve\npasscode:wrong\n\n\0")) {
                StompClient client = stomp(server.node);
                client.writeRaw((start + "SEND\ndestination:intruded\nreceipt:1\n\n\0").getBytes(UTF_8));
                assertThat(client.readToEnd()).map(StompClient.Frame::command).containsExactly("ERROR");
            }

            server.administer("queue create listed");
            assertThat(server.run("admin", "queue list").out())
                    .contains("listed")
                    .doesNotContain("intruded");
            awaitAudit("DENIED", "eve");
            awaitAudit("DENIED", "");
        }
    }

    /** The authenticators limit the waiting checks of each host, and report the rest as busy. */
    @Test
    void aThrottledLoginIsToldToRetryAndAnAbandonedOneIsAudited() throws Exception {
        List<String> hosts = new CopyOnWriteArrayList<>();
        CompletableFuture<Authenticator.Verdict> late = new CompletableFuture<>();
        Authenticator slow = login -> {
            hosts.add(login.host());
            return login.user().equals("eve") ? late : CompletableFuture.completedFuture(Authenticator.Verdict.BUSY);
        };
        NodeConfig config = NodeConfig.defaults().withAssignment("listen.address=127.0.0.1:0");
        try (Node node = Node.start(config.withAssignment(AMQP).withAssignment(STOMP), slow)) {
            node.listen();
            assertThat(amqp(node).authenticate("PLAIN", "\0ann\0x")).isEqualTo(SaslCode.SYS_TEMP);
            assertThat(stomp(node).tryConnect("1.2", "login:ann").text()).contains("try again later");

            sendAndLeave(node.address(ListenerProtocol.AMQP).orElseThrow(), plain("eve"));
            sendAndLeave(
                    node.address(ListenerProtocol.STOMP).orElseThrow(), "CONNECT\nlogin:eve\n\n\0".getBytes(UTF_8));
            late.complete(Authenticator.Verdict.REJECTED);

            awaitAudit("DENIED", "eve");
            assertThat(hosts).hasSize(4).containsOnly("127.0.0.1");
        }
    }

    @Test
    void aSlowPasswordCheckOutlastsTheHandshakeTimeout() throws Exception {
        Authenticator slow = login -> new CompletableFuture<Authenticator.Verdict>()
                .completeOnTimeout(Authenticator.Verdict.REJECTED, 4, TimeUnit.SECONDS);
        NodeConfig config = NodeConfig.defaults()
                .withAssignment("listen.address=127.0.0.1:0")
                .withAssignment("listen.handshake-timeout=3s");
        try (Node node = Node.start(config.withAssignment(AMQP), slow)) {
            node.listen();

            assertThat(amqp(node).authenticate("PLAIN", "\0ann\0x")).isEqualTo(SaslCode.AUTH);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theSenderCannotBeForged(boolean populated) throws Exception {
        try (SecuredNode server = new SecuredNode(AMQP, STOMP, "login.populate-user-id=" + populated)) {
            AmqpClient amqp = amqp(server.node, "ann", "c");
            StompClient stomp = stomp(server.node, "ann");

            assertThat(senders(amqp, stomp, "admin")).containsOnly(populated ? "ann" : "");
            assertThat(senders(amqp, stomp, "ann")).containsOnly("ann");
        }
    }

    @Test
    void aCertificateNamesTheUser(@TempDir Path directory) throws Exception {
        try (Node node = Node.start(
                CertificateLogins.config(directory).withAssignment(AMQP).withAssignment(STOMP))) {
            node.listen();
            assertThat(amqp(node, CertificateLogins.socket(false)).authenticate("EXTERNAL", "client"))
                    .isEqualTo(SaslCode.AUTH);
            assertThat(stomp(node, CertificateLogins.socket(false))
                            .tryConnect("1.2")
                            .text())
                    .contains("no client certificate");
            assertThatThrownBy(() -> amqp(node).logIn()).isInstanceOf(IOException.class);
            assertThatThrownBy(() -> stomp(node).connect("1.2")).isInstanceOf(IOException.class);

            AmqpClient amqp = amqp(node, CertificateLogins.socket(true));
            assertThat(amqp.authenticate("EXTERNAL", "admin")).isEqualTo(SaslCode.OK);
            StompClient stomp = stomp(node, CertificateLogins.socket(true)).connect("1.2");

            assertThat(senders(amqp.logIn(), stomp, "admin")).containsOnly("client");
        }
    }

    @Test
    void anotherUsersContainerIdGivesNoAccessToWhatTheyOwn() throws Exception {
        try (SecuredNode server = new SecuredNode(AMQP, STOMP)) {
            server.administer(
                    "acl grant user:admin admin",
                    "acl grant group:staff send,consume,browse,create --on *",
                    "acl grant group:staff create --on temporary:*",
                    "acl enable");
            AmqpClient ann = amqp(server.node, "ann", "shop");
            String temporary = ann.attach(
                            link(new Source().setDynamic(true)).setName("t").setHandle(1))
                    .getSource()
                    .getAddress();
            ann.attach(link(durable("news")));
            ann.send(new Detach().setHandle(0));
            ann.next(Detach.class);
            stomp(server.node, "ann").send("/topic/news", "kept");

            AmqpClient bob = amqp(server.node, "bob", "shop");
            assertThat(refusal(bob, durable("news"))).isEqualTo(UNAUTHORIZED);
            assertThat(refusal(bob, durable("other"))).isEqualTo(UNAUTHORIZED);
            assertThat(refusal(bob, null)).isIn(UNAUTHORIZED, "amqp:not-found");
            assertThat(refusal(bob, new Source().setAddress(temporary))).startsWith("amqp:");
            assertThat(refusal(bob, new Source().setAddress(temporary).setDistributionMode(Symbol.valueOf("copy"))))
                    .startsWith("amqp:");
            for (String command : List.of("SUBSCRIBE", "UNSUBSCRIBE")) {
                assertThat(asShop(server.node)
                                .tryRequest(
                                        command,
                                        new byte[0],
                                        "id:1",
                                        "destination:/topic/news",
                                        "activemq.subscriptionName:s")
                                .text())
                        .contains("is not authorized");
            }
            assertThat(asShop(server.node)
                            .tryRequest(
                                    "SUBSCRIBE",
                                    new byte[0],
                                    "id:1",
                                    "destination:" + temporary.replace("temp-queue://", "/remote-temp-queue/"))
                            .command())
                    .isEqualTo("ERROR");

            ann.attach(link(null));
            ann.send(ann.flow(0, 1));
            assertThat(ann.receive().show()).isEqualTo("kept");
        }
    }

    @Test
    void operatorsSeeTheProtocol() throws Exception {
        try (SecuredNode server = new SecuredNode(AMQP, STOMP, "http.address=127.0.0.1:0")) {
            amqp(server.node, "ann", "c");
            stomp(server.node, "ann");

            awaitAudit("ALLOWED", "ann");
            for (String protocol : List.of("amqp", "stomp")) {
                assertThat(server.run("admin", "connection list").out().lines())
                        .anyMatch(line -> line.contains("ann") && line.contains(protocol));
                assertThat(http(server.node, "POST", "/api/v1/connection/list"))
                        .containsPattern("\"protocol\": ?\"" + protocol);
                assertThat(http(server.node, "GET", "/metrics"))
                        .containsPattern("protocol_connections\\{.*protocol=\"" + protocol + "\".*} 1");
            }
        }
    }

    static String http(Node node, String method, String path) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(node.httpUrl().orElseThrow()).resolve(path))
                .method(method, HttpRequest.BodyPublishers.ofString(method.equals("GET") ? "" : "{}"))
                .header("Content-Type", "application/json")
                .header("Authorization", "Basic " + Base64.getEncoder().encodeToString("admin:secret".getBytes(UTF_8)))
                .build();
        return HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.ofString())
                .body();
    }

    private void awaitAudit(String outcome, String user) {
        for (String protocol : List.of("AMQP", "STOMP")) {
            String line = "%s user=\"%s\" source=\"%s 127.0.0.1:".formatted(outcome, user, protocol);
            Await.until(
                    line,
                    30_000,
                    () -> audit.list.stream()
                            .anyMatch(event -> event.getFormattedMessage().contains(line)));
        }
    }

    /** Both send a message with a claimed sender. Returns every sender that either of them is then told. */
    private static List<Object> senders(AmqpClient amqp, StompClient stomp, String claimed) throws IOException {
        amqp.attach(AmqpClient.sender(0, "topic://" + claimed));
        amqp.attach(AmqpClient.receiver(1, "topic://" + claimed));
        amqp.send(amqp.flow(1, 2));
        stomp.subscribe("/topic/" + claimed);
        amqp.ask(
                amqp.transfer(0),
                AmqpClient.encode(
                        new Properties().setUserId(claimed.getBytes(UTF_8)),
                        new ApplicationProperties(Map.of("JMSXUserID", claimed)),
                        new AmqpValue<>("")));
        stomp.send("/topic/" + claimed, "", "JMSXUserID:" + claimed);
        List<Object> told = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            told.add(stomp.receive().header("JMSXUserID"));
            AmqpClient.Delivery delivery = amqp.receive();
            told.add(delivery.section(Properties.class)
                    .map(Properties::getUserId)
                    .map(id -> new String(id.asByteArray(), UTF_8))
                    .orElse(""));
            delivery.section(ApplicationProperties.class)
                    .map(all -> all.getValue().get("JMSXUserID"))
                    .ifPresent(told::add);
        }
        amqp.send(new Detach().setHandle(0), new Detach().setHandle(1));
        return told;
    }

    /** Also closes the link, which would delete a subscription. */
    private static String refusal(AmqpClient client, @Nullable Source source) throws IOException {
        assertThat(client.attach(link(source)).getSource()).isNull();
        client.send(new Detach().setHandle(0).setClosed(true));
        return client.next(Detach.class).getError().getCondition().toString();
    }

    private static Attach link(@Nullable Source source) {
        return AmqpClient.receiver(0, "").setName("s").setSource(source);
    }

    private static Source durable(String topic) {
        return new Source().setAddress("topic://" + topic).setDurable(TerminusDurability.UNSETTLED_STATE);
    }

    /** The start of SASL with a wrong password. */
    private static byte[] plain(String user) {
        return AmqpClient.encode(
                AmqpClient.header(AmqpClient.SASL),
                AmqpClient.frame(
                        0,
                        new SaslInit()
                                .setMechanism(Symbol.valueOf("PLAIN"))
                                .setInitialResponse(new Binary(("\0" + user + "\0wrong").getBytes(UTF_8)))));
    }

    private static void sendAndLeave(String address, byte[] bytes) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(SecuredNode.socketOf(address));
            socket.getOutputStream().write(bytes);
            socket.shutdownOutput();
            socket.getInputStream().readAllBytes();
        }
    }

    /** A refused connection frees its client ID a moment after the error. */
    private StompClient asShop(Node node) throws IOException {
        while (true) {
            StompClient client = stomp(node);
            StompClient.Frame response = client.tryConnect("1.2", "login:bob", "passcode:secret", "client-id:shop");
            if (response.command().equals("CONNECTED")) {
                return client;
            }
            assertThat(response.text()).contains("in use");
        }
    }

    private AmqpClient amqp(Node node) throws IOException {
        return amqp(node, new Socket());
    }

    private AmqpClient amqp(Node node, Socket socket) throws IOException {
        clients.add(socket);
        return new AmqpClient(
                socket, SecuredNode.socketOf(node.address(ListenerProtocol.AMQP).orElseThrow()));
    }

    private AmqpClient amqp(Node node, String user, String container) throws IOException {
        AmqpClient client = amqp(node);
        assertThat(client.authenticate("PLAIN", "\0" + user + "\0" + SecuredNode.PASSWORD))
                .isEqualTo(SaslCode.OK);
        return client.logIn(new Open().setContainerId(container), AmqpClient.begin(100));
    }

    private StompClient stomp(Node node) throws IOException {
        return stomp(node, new Socket());
    }

    private StompClient stomp(Node node, Socket socket) throws IOException {
        clients.add(socket);
        socket.connect(SecuredNode.socketOf(node.address(ListenerProtocol.STOMP).orElseThrow()));
        return new StompClient(socket);
    }

    private StompClient stomp(Node node, String user) throws IOException {
        return stomp(node).connect("1.2", "login:" + user, "passcode:" + SecuredNode.PASSWORD);
    }
}
