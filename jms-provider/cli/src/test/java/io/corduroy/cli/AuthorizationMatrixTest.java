package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.corduroy.broker.access.Right;
import io.corduroy.cli.command.CredentialOptions;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.cli.server.UrlSource;
import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.harness.StompClient;
import io.corduroy.harness.TokenIssuer;
import io.corduroy.harness.WebSocketClient;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.admin.VerbSpec;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.mirror.MirrorRequest;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.server.mirror.SourceLink;
import io.corduroy.server.port.ListenerProtocol;
import io.corduroy.transport.loop.Loops;
import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import jakarta.jms.XAConnection;
import jakarta.jms.XAConnectionFactory;
import jakarta.jms.XASession;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.transaction.xa.XAResource;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.ActiveMQXAConnectionFactory;
import org.apache.activemq.artemis.api.core.ActiveMQSecurityException;
import org.apache.activemq.artemis.api.core.client.ClientSession;
import org.apache.activemq.artemis.jms.client.ActiveMQSession;
import org.apache.activemq.command.XATransactionId;
import org.apache.activemq.util.IdGenerator;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every operation, with every right, through every entry point. Each user is named after the rights that they have. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class AuthorizationMatrixTest {
    private static final Path MATRIX = Path.of("src/test/resources/io/corduroy/cli/authorization-matrix.txt");
    private static final String DENIED = "is not authorized";

    /** Before the name of a user who has no rules, and gets the rights through the roles in an access token. */
    private static final String BEARER = "bearer-";

    /** Before the name of a user's OpenWire, AMQP or Core connection. */
    private static final String GATEWAY = "gateway-";

    private final TokenIssuer issuer = new TokenIssuer(0);
    private final SecuredNode server = new SecuredNode(Stream.concat(
                    Stream.of(
                            "http.address=127.0.0.1:0",
                            "openwire.address=127.0.0.1:0",
                            "amqp.address=127.0.0.1:0",
                            "artemis.address=127.0.0.1:0",
                            "gateway.default-kinds=topic:app.unrouted.*",
                            "websocket.address=127.0.0.1:0",
                            "kafka.address=127.0.0.1:0",
                            "stomp.address=127.0.0.1:0"),
                    TokenIssuer.settings(issuer.port()).stream())
            .toArray(String[]::new));
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Loops loops = Loops.start("matrix", 1);
    private final List<String> users = new ArrayList<>(
            List.of("nothing", "elsewhere", "manage+send", "consume+send", "create+send", "consume+use-group"));
    private final Map<String, Connection> connections = new HashMap<>();
    private final Map<String, PartitionClient> direct = new HashMap<>();
    private final Map<String, String> tokens = new HashMap<>();
    private final List<String> wrongCells = new ArrayList<>();
    private boolean stompUsesWebSocket;

    enum EntryPoint {
        JMS,
        COMMAND,
        HTTP,
        PARTITION,
        JMS_WITH_TOKEN,
        HTTP_WITH_TOKEN
    }

    private record Row(AdminRequest request, String sufficient) {}

    /** Returns the error message, or an empty string. */
    private interface Attempt {
        String by(String user) throws Exception;
    }

    private interface JmsOperation {
        void run(Session session, String user) throws JMSException;
    }

    AuthorizationMatrixTest() throws Exception {
        for (Right right : Right.values()) {
            users.add(right.key());
            server.administer(
                    "acl grant role:" + right.key() + " " + right.key() + (right.isClusterWide() ? "" : " --on app.*"));
        }
        for (String user : users) {
            for (String role : user.split("\\+", -1)) {
                server.administer("acl assign user:" + user + " " + role, "acl assign group:" + role + " " + role);
            }
            connections.put(user, server.connect(user, ""));
            String token = issuer.token(BEARER + user, List.of(user.split("\\+", -1)));
            tokens.put(BEARER + user, token);
            connections.put(BEARER + user, server.connect("", token, ""));
            direct.put(user, new PartitionClient(server.node, loops.all().get(0), user));
        }
        for (String name : List.of("app.a", "app.b", "secret")) {
            server.administer("queue create " + name, "topic create " + name);
        }
        server.administer(
                "queue create app.spread --partitions 3",
                "stream create app.stream",
                "acl grant role:elsewhere send,consume,browse,manage --on other.*",
                "acl grant role:create create --on temporary:*",
                "acl grant role:send send --on temporary:*",
                "acl enable");
    }

    @BeforeEach
    void forgetWrongCells() {
        wrongCells.clear();
    }

    @AfterAll
    void stop() throws JMSException {
        server.close();
        loops.close();
        issuer.close();
    }

    private static List<Row> rows() throws IOException, InvalidArgumentException {
        List<Row> rows = new ArrayList<>();
        for (String line : Files.readAllLines(MATRIX)) {
            if (!line.startsWith("#")) {
                String[] cells = line.split(" *\\| *", -1);
                Map<String, String> arguments = Arrays.stream(cells[2].split(" ", -1))
                        .filter(pair -> !pair.isEmpty())
                        .map(pair -> pair.split("=", 2))
                        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
                rows.add(new Row(AdminRequest.parse(cells[0], arguments), cells[1]));
            }
        }
        return rows;
    }

    @Test
    void everyVerbHasARow() throws Exception {
        assertThat(rows())
                .map(row -> row.request().verb())
                .as("verbs in " + MATRIX)
                .contains(AdminVerb.values());
    }

    /** A permitted verb may still fail, for example because this is no cluster. */
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "HTTP_WITH_TOKEN")
    void administration(EntryPoint entry) throws Exception {
        for (Row row : rows()) {
            check(row.request().toString(), row.sufficient(), user -> {
                String error = administer(entry, user, row.request());
                if (row.request().verb() == AdminVerb.ACL_DISABLE && error.isEmpty()) {
                    server.administer("acl enable");
                }
                return error.contains(DENIED) ? error : "";
            });
        }
        assertThat(wrongCells).isEmpty();
    }

    @Test
    void theGroupOfAnotherUser() throws Exception {
        server.administer("acl assign user:first consume");
        assertThat(commitOverKafka("first")).isEmpty();
        Map<String, String> reset = Map.of("group", "owned", "position", "latest", "topic", "app.stream");

        check("a commit", "", this::commitOverKafka);
        check("group reset", "", user -> command(user, "group reset owned latest --topic app.stream"));
        check("group/reset", "", user -> post(user, "group.reset", reset));

        assertThat(wrongCells).isEmpty();
        assertThat(command("consume+send", "group delete owned")).contains("belongs to another user", "use-group");
        assertThat(command("first", "group reset owned earliest")).isEmpty();
        assertThat(command("first", "group delete owned")).isEmpty();
    }

    private String commitOverKafka(String user) throws InterruptedException {
        Map<String, Object> config = Map.of(
                "bootstrap.servers",
                server.node.address(ListenerProtocol.KAFKA).orElseThrow(),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"%s\" password=\"%s\";"
                        .formatted(user, SecuredNode.PASSWORD));
        try (Admin admin = Admin.create(config)) {
            admin.alterConsumerGroupOffsets(
                            "owned", Map.of(new TopicPartition("app.stream", 0), new OffsetAndMetadata(0)))
                    .all()
                    .get();
            return "";
        } catch (ExecutionException e) {
            return e.getCause() instanceof AuthorizationException ? DENIED : e.toString();
        }
    }

    @Test
    void adviceThroughTheCommand() throws Exception {
        check("cluster advise", "monitor", user -> command(user, "cluster advise --for 1s"));
        assertThat(wrongCells).isEmpty();
    }

    @Test
    @Tag("full")
    void administrationThroughHttpWithTokens() throws Exception {
        administration(EntryPoint.HTTP_WITH_TOKEN);
    }

    private String administer(EntryPoint entry, String user, AdminRequest request) throws Exception {
        return switch (entry) {
            case JMS ->
                attempt(
                        user,
                        (session, name) ->
                                ((AdminConnection) connection(user)).administer(request.verb(), request.arguments()));
            case HTTP -> post(user, request.verb().key(), request.arguments());
            case JMS_WITH_TOKEN -> administer(EntryPoint.JMS, BEARER + user, request);
            case HTTP_WITH_TOKEN -> administer(EntryPoint.HTTP, BEARER + user, request);
            case COMMAND -> command(user, words(request));
            case PARTITION ->
                Objects.requireNonNull(direct.get(user)).ask(request) instanceof ServerFrame.Failed failed
                        ? failed.text()
                        : "";
        };
    }

    private static String words(AdminRequest request) {
        StringBuilder words = new StringBuilder(request.verb().key().replace('.', ' '));
        Map<String, String> options = new HashMap<>(request.arguments());
        request.spec().required().forEach(argument -> words.append(' ').append(options.remove(argument.key())));
        options.forEach(
                (key, value) -> words.append(" --").append(key).append('=').append(value));
        return words.toString();
    }

    @Test
    void messagingThroughJms() throws Exception {
        for (String name : List.of("app.a", "app.spread")) {
            jms("send " + name, "send", (session, user) -> send(session, session.createQueue(name)));
            jms(
                    "receive " + name,
                    "consume",
                    (session, user) ->
                            session.createConsumer(session.createQueue(name)).receiveNoWait());
            jms(
                    "browse " + name,
                    "browse",
                    (session, user) -> session.createBrowser(session.createQueue(name))
                            .getEnumeration()
                            .hasMoreElements());
        }
        jms(
                "read a stream",
                "consume browse",
                (session, user) -> session.createConsumer(session.createTopic("app.stream?stream.start=earliest"))
                        .receiveNoWait());
        Session owner = connection("admin").createSession();
        Topic topic = owner.createTopic("app.a");
        Queue replies = owner.createTemporaryQueue();
        owner.createSharedDurableConsumer(topic, "foreign");
        owner.createSharedConsumer(topic, "foreign");
        jms("publish", "send", (session, user) -> send(session, topic));
        jms(
                "publish in pieces",
                "send",
                (session, user) -> session.createProducer(session.createTopic("app.b"))
                        .send(session.createTextMessage("x".repeat(2 << 20))));
        jms("subscribe", "consume", (session, user) -> session.createConsumer(topic));
        jms("subscribe durably and unsubscribe", "consume", (session, user) -> {
            session.createSharedDurableConsumer(topic, user).close();
            session.unsubscribe(user);
        });
        jms(
                "join a durable subscription",
                "",
                (session, user) -> session.createSharedDurableConsumer(topic, "foreign"));
        jms("join a shared subscription", "", (session, user) -> session.createSharedConsumer(topic, "foreign"));
        jms(
                "create on first use",
                "create+send manage+send",
                (session, user) -> send(session, session.createQueue("app." + user)));
        jms("reply", "send", (session, user) -> send(session, replies));
        jms("use a temporary queue", "create", (session, user) -> {
            var queue = session.createTemporaryQueue();
            send(session, queue);
            session.createConsumer(queue).close();
            queue.delete();
        });
        jms(
                "choose a dead-letter queue",
                "consume+send",
                (session, user) -> server.connect(user, "?deadLetterQueue=app.b")
                        .createSession()
                        .createConsumer(session.createQueue("app.a"))
                        .close());
        assertThat(wrongCells).isEmpty();
    }

    @Test
    void theMessagesOfASubscription() throws Exception {
        String address = "subscription:app.b//inspected";
        server.administer("subscription create app.b inspected --shared");
        AdminRequest stat = AdminRequest.statOf(address);
        String inbox = AdminColumn.INBOX.textIn(((AdminConnection) connection("admin"))
                .administer(stat.verb(), stat.arguments())
                .get(0));

        jms(
                "browse",
                "browse",
                (session, user) -> ((AdminConnection) connection(user))
                        .browseSubscription(session, address, "", false)
                        .hasMoreElements());
        jms("deliver", "manage", (session, user) -> send(session, session.createQueue(inbox)));
        jms("deliver to an inbox that exists", "manage", (session, user) -> send(session, session.createQueue(inbox)));
        jms(
                "consume from the inbox",
                "",
                (session, user) ->
                        session.createConsumer(session.createQueue(inbox)).close());
        check("message/browse", "browse", user -> post(user, "message.browse", Map.of("name", address)));

        assertThat(wrongCells).isEmpty();
    }

    @Test
    void messagingThroughOpenWire() throws Exception {
        for (String user : users) {
            connections.put(GATEWAY + user, server.connectOpenWire(user, SecuredNode.PASSWORD));
            connections.put(
                    GATEWAY + BEARER + user,
                    server.connectOpenWire("", Objects.requireNonNull(tokens.get(BEARER + user))));
        }
        messagingThroughGateway("openwire");
    }

    /** Qpid JMS sends no password without a user. */
    @Test
    void messagingThroughAmqp() throws Exception {
        for (String user : users) {
            connections.put(GATEWAY + user, server.connectAmqp(user, SecuredNode.PASSWORD));
            connections.put(
                    GATEWAY + BEARER + user,
                    server.connectAmqp(BEARER + user, Objects.requireNonNull(tokens.get(BEARER + user))));
        }
        Session owner = connection("admin").createSession();
        owner.createSharedDurableConsumer(owner.createTopic("app.a"), "global");
        check("join a durable subscription", "", user -> {
            try (Connection unnamed = new JmsConnectionFactory("amqp://"
                            + server.node.address(ListenerProtocol.AMQP).orElseThrow())
                    .createConnection(user, SecuredNode.PASSWORD)) {
                Session session = unnamed.createSession();
                session.createSharedDurableConsumer(session.createTopic("app.a"), "global");
                return "";
            } catch (JMSSecurityException e) {
                return e.toString();
            }
        });
        messagingThroughGateway("amqp");
    }

    @Test
    void messagingThroughCore() throws Exception {
        for (String user : users) {
            connections.put(GATEWAY + user, server.connectCore(user, SecuredNode.PASSWORD));
            connections.put(
                    GATEWAY + BEARER + user, server.connectCore("", Objects.requireNonNull(tokens.get(BEARER + user))));
        }
        Session owner = connection("admin").createSession();
        Topic topic = owner.createTopic("app.a");
        owner.createSharedDurableConsumer(topic, "core");
        owner.createSharedConsumer(topic, "core");
        unnamedCore(
                "join a durable subscription",
                "",
                (session, user) -> session.createSharedDurableConsumer(session.createTopic("app.a"), "core"));
        unnamedCore(
                "join a shared subscription",
                "",
                (session, user) -> session.createSharedConsumer(session.createTopic("app.a"), "core"));
        check("publish in pieces", "send", user -> {
            try (Session session = connection(GATEWAY + user).createSession()) {
                session.createProducer(session.createTopic("app.b"))
                        .send(session.createTextMessage("x".repeat(200_000)));
                return "";
            } catch (JMSException e) { // the client keeps only the text of a large message's refusal
                return e.toString();
            }
        });
        check("make a topic by a send without a routing type", "create+send manage+send", user -> {
            try (ActiveMQSession session =
                    (ActiveMQSession) connection(GATEWAY + user).createSession()) {
                ClientSession core = session.getCoreSession();
                core.createProducer("app.unrouted." + user).send(core.createMessage(true));
                return "";
            } catch (ActiveMQSecurityException e) {
                return e.toString();
            }
        });
        server.administer("queue create app.full --max-messages 1");
        Await.until(
                "an unconfirmed send has overfilled the queue",
                () -> sendToFull("admin", DeliveryMode.NON_PERSISTENT).isEmpty());
        check("learn that a queue is full", "send", user -> sendToFull(user, DeliveryMode.PERSISTENT));
        messagingThroughGateway("artemis");
    }

    /** Empty if the server refuses the credit for the send. */
    private String sendToFull(String user, int mode) {
        try (Session session = connection(GATEWAY + user).createSession()) {
            session.createProducer(session.createQueue("app.full")).send(session.createMessage(), mode, 4, 0);
            return "sent";
        } catch (JMSException e) {
            return e.toString().contains("is full") ? "" : e.toString();
        }
    }

    /** On a new connection without a client ID. */
    private void unnamedCore(String name, String sufficient, JmsOperation operation) throws Exception {
        check(name, sufficient, user -> {
            try (Connection unnamed = server.coreFactory().createConnection(user, SecuredNode.PASSWORD)) {
                operation.run(unnamed.createSession(), user);
                return "";
            } catch (JMSSecurityException e) {
                return e.toString();
            }
        });
    }

    @Test
    void messagingThroughWebSocket() throws Exception {
        String url =
                "amqpws://" + server.node.address(ListenerProtocol.WEBSOCKET).orElseThrow();
        for (String user : users) {
            connections.put(GATEWAY + user, server.connectQpid(url, user, SecuredNode.PASSWORD));
            connections.put(
                    GATEWAY + BEARER + user,
                    server.connectQpid(url, BEARER + user, Objects.requireNonNull(tokens.get(BEARER + user))));
        }
        messagingThroughGateway("amqpws");
        stompUsesWebSocket = true;
        try {
            messagingThroughStomp();
        } finally {
            stompUsesWebSocket = false;
        }
    }

    @Test
    void messagingThroughStomp() throws Exception {
        String replies =
                connection("admin").createSession().createTemporaryQueue().getQueueName();
        String durable = "SUBSCRIBE id:1 destination:/topic/app.a activemq.subscriptionName:s";
        stomp("send", "SEND destination:/queue/app.spread");
        stomp("send", "SEND destination:/topic/app.a");
        stomp("send", "SEND destination:/remote-temp-queue/" + replies);
        stomp("send", "BEGIN transaction:t", "SEND destination:app.b transaction:t", "COMMIT transaction:t");
        stomp("", "SEND destination:/queue/app.b,/queue/secret");
        stomp("create+send manage+send", "SEND destination:/queue/app.stomp.USER" + (stompUsesWebSocket ? ".ws" : ""));
        stomp("consume", "SUBSCRIBE id:1 destination:/queue/app.spread ack:client");
        stomp("browse", "SUBSCRIBE id:1 destination:/queue/app.spread browser:true");
        stomp("consume", "SUBSCRIBE id:1 destination:/topic/app.a");
        stomp("", "SUBSCRIBE id:1 destination:/topic/>");
        stomp("consume", durable, "UN" + durable);
        stomp("create", "SUBSCRIBE id:1 destination:/temp-queue/t", "SEND destination:/temp-queue/t");
        check(
                "send with a token",
                "send",
                user -> stompAs("", Objects.requireNonNull(tokens.get(BEARER + user)), "SEND destination:app.b"));
        assertThat(wrongCells).isEmpty();
    }

    /** A frame is its command and headers, separated by spaces. */
    private void stomp(String sufficient, String... frames) throws Exception {
        check(String.join(", ", frames), sufficient, user -> stompAs(user, SecuredNode.PASSWORD, frames));
    }

    private String stompAs(String user, String password, String... frames) throws IOException {
        int port = SecuredNode.socketOf((stompUsesWebSocket
                                ? server.node.address(ListenerProtocol.WEBSOCKET)
                                : server.node.address(ListenerProtocol.STOMP))
                        .orElseThrow())
                .getPort();
        try (StompClient client =
                stompUsesWebSocket ? new StompClient(new WebSocketClient(port)) : new StompClient(port)) {
            client.connect("1.2", "login:" + user, "passcode:" + password, "client-id:" + UUID.randomUUID());
            for (String frame : frames) {
                String[] words = frame.replace("USER", user).split(" ", 2);
                StompClient.Frame response = client.tryRequest(words[0], new byte[0], words[1].split(" ", -1));
                if (response.command().equals("ERROR")) {
                    return response.text();
                }
            }
            client.request("DISCONNECT");
            return "";
        }
    }

    private void messagingThroughGateway(String protocol) throws Exception {
        Session owner = connection(GATEWAY + "admin").createSession();
        Queue queue = owner.createQueue("app.spread");
        Topic topic = owner.createTopic("app.a");
        Queue replies = owner.createTemporaryQueue();
        gateway("send", "send", (session, user) -> send(session, queue));
        check(
                "send with a token",
                "send",
                user -> attempt(GATEWAY + BEARER + user, (session, name) -> send(session, queue)));
        gateway(
                "send anonymously",
                "send",
                (session, user) -> session.createProducer(null).send(queue, session.createMessage()));
        gateway("send with repeats", "send", (session, user) -> {
            var message = session.createMessage();
            message.setIntProperty("AMQ_SCHEDULED_REPEAT", 2);
            message.setLongProperty("AMQ_SCHEDULED_PERIOD", 3_600_000);
            session.createProducer(session.createQueue("app.b")).send(message);
        });
        gateway("send to a composite", "", (session, user) -> send(session, session.createQueue("app.b,secret")));
        gateway("receive", "consume", (session, user) -> session.createConsumer(queue));
        gateway(
                "browse",
                "browse",
                (session, user) -> session.createBrowser(queue).getEnumeration().hasMoreElements());
        gateway("publish", "send", (session, user) -> send(session, topic));
        gateway("subscribe", "consume", (session, user) -> session.createConsumer(topic));
        gateway("subscribe to all topics", "", (session, user) -> session.createConsumer(session.createTopic(">")));
        gateway("subscribe durably and unsubscribe", "consume", (session, user) -> {
            session.createDurableSubscriber(topic, user).close();
            session.unsubscribe(user);
        });
        gateway(
                "create on first use",
                "create+send manage+send",
                (session, user) -> send(session, session.createQueue("app." + protocol + "." + user)));
        gateway("reply", "send", (session, user) -> send(session, replies));
        gateway("use a temporary queue", "create", (session, user) -> {
            var temporary = session.createTemporaryQueue();
            send(session, temporary);
            session.createConsumer(temporary).close();
            temporary.delete();
        });

        assertThat(wrongCells).isEmpty();
    }

    /** Each user may read one consumer queue, to which the administrator sends. */
    @Test
    void aSendBindsAConsumerQueueOnlyForReadersOfItsTopic() throws Exception {
        AdminConnection admin = (AdminConnection) connection("admin");
        Map<String, Connection> senders = Map.of(
                "jms", server.connect("admin", "?routing=true"),
                "openwire", server.connectOpenWire("admin", SecuredNode.PASSWORD),
                "amqp", server.connectAmqp("admin", SecuredNode.PASSWORD),
                "artemis", server.connectCore("admin", SecuredNode.PASSWORD));
        server.administer("acl grant role:consume consume --on topic:VirtualTopic.*");
        for (String protocol : List.of("jms", "openwire", "amqp", "artemis", "stomp")) {
            check("bind by a send through " + protocol, "consume", user -> {
                String queue = "Consumer." + user + ".VirtualTopic." + protocol;
                Map<String, String> grant =
                        Map.of("principal", "user:" + user, "rights", "consume", "on", "queue:" + queue);
                admin.administer(AdminVerb.ACL_GRANT, grant);
                if (senders.containsKey(protocol)) {
                    try (Session session = senders.get(protocol).createSession()) {
                        send(session, session.createQueue(queue));
                    }
                } else {
                    assertThat(stompAs("admin", SecuredNode.PASSWORD, "SEND destination:/queue/" + queue))
                            .isEmpty();
                }
                admin.administer(AdminVerb.ACL_REVOKE, grant);
                return admin.administer(AdminVerb.SUBSCRIPTION_LIST, Map.of("pattern", queue))
                                .isEmpty()
                        ? DENIED
                        : "";
            });
        }
        assertThat(wrongCells).isEmpty();
    }

    @Test
    void xaBranchesBelongToTheirUser() throws Exception {
        xa("jms", new CorduroyXAConnectionFactory(server.url));
        xa("openwire", new ActiveMQXAConnectionFactory(openWireUrl()));
        xa("artemis", server.coreFactory());
        assertThat(wrongCells).isEmpty();
    }

    private void xa(String protocol, XAConnectionFactory factory) throws Exception {
        for (boolean prepared : List.of(false, true)) {
            String operation = "roll back " + protocol + (prepared ? " prepared" : " open");
            check(operation, prepared ? "recover" : "", user -> {
                XATransactionId id = new XATransactionId();
                id.setGlobalTransactionId((operation + user).getBytes(StandardCharsets.UTF_8));
                id.setBranchQualifier(new byte[] {1});
                try (XAConnection own = factory.createXAConnection("admin", SecuredNode.PASSWORD);
                        XAConnection other = factory.createXAConnection(user, SecuredNode.PASSWORD)) {
                    XASession session = own.createXASession();
                    XAResource owner = session.getXAResource();
                    XAResource intruder = other.createXASession().getXAResource();
                    owner.start(id, XAResource.TMNOFLAGS);
                    send(session, session.createQueue("app.b"));
                    owner.end(id, XAResource.TMSUCCESS);
                    if (prepared) {
                        owner.prepare(id);
                    } else if (catchThrowable(() -> intruder.start(id, XAResource.TMNOFLAGS)) == null) {
                        intruder.end(id, XAResource.TMSUCCESS);
                    }
                    Throwable refusal = catchThrowable(() -> intruder.rollback(id));
                    return catchThrowable(() -> owner.commit(id, !prepared)) == null ? DENIED + ": " + refusal : "";
                }
            });
        }
    }

    /** An OpenWire client chooses its connection's ID, and with it the names of its temporary queues. */
    @Test
    void anEndedTemporaryQueueIsCreatedAgainOnlyByItsUser() throws Exception {
        ActiveMQConnectionFactory sameId = new ActiveMQConnectionFactory(openWireUrl()) {
            @Override
            protected synchronized IdGenerator getConnectionIdGenerator() {
                return new IdGenerator() {
                    @Override
                    public synchronized String generateId() {
                        return "ID:matrix-1:1";
                    }
                };
            }
        };
        Attempt create = user -> {
            try (Connection connection = sameId.createConnection(user, SecuredNode.PASSWORD)) {
                connection.createSession().createTemporaryQueue().delete();
                return "";
            } catch (JMSSecurityException e) {
                return e.toString();
            }
        };
        assertThat(create.by("admin")).isEmpty();

        check("take a temporary name", "", create);

        assertThat(wrongCells).isEmpty();
    }

    private String openWireUrl() {
        return "tcp://" + server.node.address(ListenerProtocol.OPENWIRE).orElseThrow()
                + "?jms.watchTopicAdvisories=false";
    }

    @Test
    void messagingWithTokens() throws Exception {
        Queue queue = connection("admin").createSession().createQueue("app.b");
        check("send", "send", user -> attempt(BEARER + user, (session, name) -> send(session, queue)));
        check("receive", "consume", user -> attempt(BEARER + user, (session, name) -> session.createConsumer(queue)));
        check("browse", "browse", user -> post(BEARER + user, "message.browse", Map.of("name", "app.b")));

        assertThat(wrongCells).isEmpty();
    }

    @Test
    void messagingThroughTheCommand() throws Exception {
        check("send", "send", user -> command(user, "message send app.a --text hello"));
        check("send elsewhere", "", user -> command(user, "message send secret --text hello"));
        check("peek", "browse", user -> command(user, "message peek app.a"));
        check("peek retained", "browse", user -> command(user, "message peek topic:app.a --retained"));
        check("consume", "consume", user -> command(user, "message consume app.a --count 1 --wait 30s"));
        assertThat(wrongCells).isEmpty();
    }

    @Test
    void mirroring() throws Exception {
        check("unfence", "", user -> command(user, "mirror unfence"));
        for (MirrorRequest request : List.of(
                new MirrorRequest.TakeCut(1, List.of(1L, 1L, 1L)),
                new MirrorRequest.Fetch(1, 0, 40),
                new MirrorRequest.ListFiles(1, 1),
                new MirrorRequest.ReadFile(1, 1, 0, 0, 40),
                new MirrorRequest.Release(1),
                new MirrorRequest.DecideSwitch(2))) {
            check(request.toString(), "", user -> mirrorCall(user, request));
        }
        // An administrator's would fence the server.
        assertThat(users.stream().filter(user -> !user.equals("admin")))
                .allMatch(user ->
                        mirrorCall(user, new MirrorRequest.BeginSwitch(2)).contains(DENIED)
                                && command(user, "mirror fence").contains(DENIED));

        assertThat(wrongCells).isEmpty();
    }

    /** Returns the denial; a permitted request may fail for another reason. */
    private String mirrorCall(String user, MirrorRequest request) {
        String url = server.url + "?user=" + user.replace("+", "%2B") + "&password=" + SecuredNode.PASSWORD;
        UrlSource source = new UrlSource(url, new CredentialOptions());
        BlockingQueue<SourceLink.Event> events = new LinkedBlockingQueue<>();
        try {
            SourceLink link = new SourceLink(source, source.addresses().get(0), loops.next(), events::add);
            assertThat(events.take()).isInstanceOf(SourceLink.Opened.class);
            link.send(1, request);
            SourceLink.Event outcome = events.take();
            link.leave();
            return outcome instanceof SourceLink.Refusal refusal
                            && refusal.text().contains(DENIED)
                    ? refusal.text()
                    : "";
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void messagingThroughHttp() throws Exception {
        for (String name : List.of("app.a", "secret")) {
            boolean granted = name.equals("app.a");
            for (String kind : List.of("queue", "topic")) {
                check(
                        "send " + kind + " " + name,
                        granted ? "send" : "",
                        user -> post(user, "message.send", Map.of("name", name, "kind", kind, "text", "hello")));
            }
            check(
                    "browse " + name,
                    granted ? "browse" : "",
                    user -> post(user, "message.browse", Map.of("name", name)));
        }
        assertThat(wrongCells).isEmpty();
    }

    /** The console disables what this route denies. It knows only the subject, so further rights do not count. */
    @Test
    void theCheckOfRightsDeniesNothingThatIsPermitted() throws Exception {
        for (Row row : rows()) {
            AdminRequest request = row.request();
            String subject = request.text(AdminArgument.GROUP)
                    .or(() -> request.spec().destinationArgument().map(request::required))
                    .orElse("none");
            boolean dependsOnMore = request.spec().access() == VerbSpec.Access.CREATE
                    || request.spec().access() == VerbSpec.Access.MANAGE_AND_FILL
                    || request.spec().isOfGroups()
                    || !request.settings().isEmpty();
            for (String user : users) {
                boolean permitted = isPermitted(user, row.sufficient());
                String denial = denialOf(user, request.verb().key(), subject);
                if (permitted ? !denial.isEmpty() : denial.isEmpty() && !dependsOnMore) {
                    wrongCells.add(request + " by " + user + ": " + denial);
                }
            }
        }
        check("send", "send", user -> denialOf(user, "message.send", "app.a"));
        check("send elsewhere", "", user -> denialOf(user, "message.send", "secret"));
        check("move", "manage", user -> denialOf(user, "message.move", "app.a"));
        check("create", "create manage elsewhere", user -> denialOf(user, "queue.create", "any"));

        assertThat(wrongCells).isEmpty();
    }

    private String denialOf(String user, String verb, String subject) throws Exception {
        HttpResponse<String> response = postJson(
                user,
                "session.check",
                "{\"checks\":[{\"operation\":\"%s\",\"name\":\"%s\"}]}".formatted(verb.replace('.', '/'), subject));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body().strip().equals("{\"denials\":[\"\"]}") ? "" : response.body();
    }

    @Test
    void listsShowOnlyWhatTheUserHasARightOn() throws Exception {
        for (String name : List.of("a1", "a2", "a3", "a4", "a5", "a6", "other.z")) {
            server.administer(
                    "queue create " + name, "topic create " + name, "subscription create " + name + " " + name);
        }
        for (AdminVerb verb : List.of(AdminVerb.QUEUE_LIST, AdminVerb.TOPIC_LIST, AdminVerb.SUBSCRIPTION_LIST)) {
            AdminRequest list = AdminRequest.parse(verb, Map.of("limit", "1"));
            assertThat(((AdminConnection) connection("elsewhere")).administer(verb, list.arguments()))
                    .map(row -> row.get(VerbSpec.of(verb).columns().get(0)))
                    .containsExactly("other.z");
            for (String user : List.of("nothing", "monitor")) {
                assertThat(((ServerFrame.Rows)
                                        Objects.requireNonNull(direct.get(user)).ask(list))
                                .rows())
                        .hasSize(user.equals("monitor") ? 1 : 0);
            }
        }
    }

    private void check(String operation, String sufficient, Attempt attempt) throws Exception {
        for (String user : users) {
            boolean permitted = isPermitted(user, sufficient);
            String error = attempt.by(user);
            if (permitted ? !error.isEmpty() : !error.contains(DENIED)) {
                wrongCells.add(operation + " by " + user + ": " + (error.isEmpty() ? "permitted" : error));
            }
        }
    }

    private static boolean isPermitted(String user, String sufficient) {
        List<String> rights = List.of((user + "+everyone").split("\\+", -1));
        return Arrays.stream((sufficient + " admin").split(" ", -1))
                .anyMatch(needed -> rights.containsAll(List.of(needed.split("\\+", -1))));
    }

    private void jms(String name, String sufficient, JmsOperation operation) throws Exception {
        check(name, sufficient, user -> attempt(user, operation));
    }

    private void gateway(String name, String sufficient, JmsOperation operation) throws Exception {
        check(name, sufficient, user -> attempt(GATEWAY + user, operation));
    }

    private String attempt(String user, JmsOperation operation) {
        try (Session session = connection(user).createSession()) {
            operation.run(session, user);
            return "";
        } catch (JMSException e) {
            assertThat(e instanceof JMSSecurityException)
                    .as(e.toString())
                    .isEqualTo(e.toString().contains(DENIED));
            return e.toString();
        }
    }

    private String command(String user, String words) {
        CommandRun run = server.run(user, words);
        return run.status() == ExitCode.OK ? "" : run.status() + " " + run.err();
    }

    private String post(String user, String verb, Map<String, String> arguments) throws Exception {
        String body = arguments.entrySet().stream()
                .map(each -> "\"%s\":\"%s\"".formatted(each.getKey(), each.getValue()))
                .collect(Collectors.joining(",", "{", "}"));
        HttpResponse<String> response = postJson(user, verb, body);
        assertThat(response.statusCode() == 403)
                .as(response.body())
                .isEqualTo(response.body().contains(DENIED));
        return response.statusCode() == 200 ? "" : response.body();
    }

    private HttpResponse<String> postJson(String user, String verb, String body) throws Exception {
        byte[] credentials = (user + ":" + SecuredNode.PASSWORD).getBytes(StandardCharsets.UTF_8);
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(server.node.httpUrl().orElseThrow()).resolve("/api/v1/" + verb.replace('.', '/')))
                .header("Content-Type", "application/json")
                .header(
                        "Authorization",
                        tokens.containsKey(user)
                                ? "Bearer " + tokens.get(user)
                                : "Basic " + Base64.getEncoder().encodeToString(credentials))
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return http.send(request, HttpResponse.BodyHandlers.ofString());
    }

    private Connection connection(String user) {
        return Objects.requireNonNull(connections.get(user));
    }

    private static void send(Session session, Destination to) throws JMSException {
        session.createProducer(to).send(session.createTextMessage("hello"));
    }
}
