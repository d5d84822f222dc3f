package io.corduroy.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.corduroy.harness.StompClient;
import io.corduroy.harness.TokenIssuer;
import io.corduroy.server.port.ListenerProtocol;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** What the loggers of frames show and hide. {@link AuthorizationMatrixTest} has the right to set a level. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class FrameTraceTest {
    private static final String FRAMES = "io.corduroy.frames";
    private static final String PRIVATE = "confidential";

    private final TokenIssuer issuer = new TokenIssuer(0);
    private final String token = issuer.token("admin", List.of());
    private final SecuredNode server = new SecuredNode(Stream.concat(
                    Stream.of("openwire", "amqp", "stomp", "artemis", "kafka")
                            .map(name -> name + ".address=127.0.0.1:0"),
                    TokenIssuer.settings(issuer.port()).stream())
            .toArray(String[]::new));
    private final Logger frames = (Logger) LoggerFactory.getLogger(FRAMES);
    private final ListAppender<ILoggingEvent> events = new ListAppender<>();
    private final List<String> changed = new CopyOnWriteArrayList<>();

    FrameTraceTest() throws Exception {}

    @BeforeEach
    void capture() {
        events.list = new CopyOnWriteArrayList<>();
        events.start();
        frames.addAppender(events);
        frames.setAdditive(false);
    }

    @AfterEach
    void reset() {
        changed.forEach(logger -> server.administer("node set-log-level reset --logger " + logger));
        changed.clear();
        frames.detachAppender(events);
        frames.setAdditive(true);
    }

    @AfterAll
    void stop() throws Exception {
        try (issuer) {
            server.close();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            corduroy | Hello(          | name="traced.corduroy"    | credit=       | Deliver(
            openwire | ConnectionInfo( | name="traced.openwire"    | prefetchSize= | MessageDispatch(
            amqp     | SaslInit(       | address="traced.amqp"     | linkCredit=   | Transfer(
            artemis  | CreateSession(  | address="traced.artemis"  | ConsumerCredit( | Deliver(
            """)
    void showsAJmsClientsFramesWithoutItsSecrets(
            String protocol, String login, String destination, String credit, String delivery) throws JMSException {
        set("trace", protocol);

        for (String password : List.of(SecuredNode.PASSWORD, token)) {
            exchange(protocol, password);
        }

        assertThat(text("received")).contains(login, destination, credit);
        assertThat(text("sending")).contains(delivery);
        assertOnlyHarmlessLinesOf(protocol);
    }

    @Test
    void hidesTheArgumentsOfACommand() {
        set("trace", "corduroy");

        server.administer("message send commanded --text " + PRIVATE);

        assertThat(text("received")).contains("commanded");
        assertOnlyHarmlessLinesOf("corduroy");
    }

    @Test
    void showsStompFramesWithoutSecrets() throws IOException {
        set("trace", "stomp");

        for (String password : List.of(SecuredNode.PASSWORD, token)) {
            try (StompClient client = stomp(password)) {
                client.send("/queue/traced.stomp", PRIVATE, "note:" + PRIVATE, "version:" + PRIVATE);
                client.subscribe("/queue/traced.stomp", "selector:note = '" + PRIVATE + "'");
                assertThat(client.receive().text()).isEqualTo(PRIVATE);
                client.request("DISCONNECT");
            }
        }

        assertThat(text("received")).contains("SEND(destination=\"/queue/traced.stomp\"", "body=12B");
        assertThat(text("sending")).contains("CONNECTED(", "MESSAGE(", "RECEIPT(");
        assertOnlyHarmlessLinesOf("stomp");
    }

    @Test
    void showsKafkaRequestsWithoutSecrets() throws Exception {
        set("trace", "kafka");
        TopicPartition partition = new TopicPartition("traced-kafka", 0);

        try (var producer = new KafkaProducer<>(kafka(token), new StringSerializer(), new StringSerializer());
                var consumer = new KafkaConsumer<>(
                        kafka(SecuredNode.PASSWORD), new StringDeserializer(), new StringDeserializer())) {
            ProducerRecord<String, String> record = new ProducerRecord<>(partition.topic(), 0, PRIVATE, PRIVATE);
            record.headers().add(PRIVATE, PRIVATE.getBytes(UTF_8));
            producer.send(record).get();
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            assertThat(consumer.poll(Duration.ofMinutes(1))).hasSize(1);
        }

        assertThat(text("received"))
                .contains("SaslAuthenticateRequestData", "name=\"traced-kafka\"", "fetchOffset=0", "correlationId=");
        assertThat(text("sending")).contains("ProduceResponseData(", "errorCode=0", "highWatermark=1");
        assertOnlyHarmlessLinesOf("kafka");
    }

    @Test
    void tracesOneOpenConnectionUntilItsLevelIsReset() throws IOException {
        try (StompClient chosen = stomp(SecuredNode.PASSWORD);
                StompClient other = stomp(SecuredNode.PASSWORD)) {
            String peer = "127.0.0.1:" + chosen.socket().getLocalPort();
            assertThat(server.run("admin", "connection list").out()).contains(peer);

            chosen.send("/queue/before", "");
            set("trace", "peer." + peer);
            chosen.send("/queue/chosen", "");
            other.send("/queue/other", "");
            set("reset", "peer." + peer);
            chosen.send("/queue/after", "");

            assertThat(lines()).hasSize(2).allMatch(line -> line.contains(" peer=" + peer + " "));
            assertThat(text("received")).contains("/queue/chosen");
        }
    }

    @Test
    void aHostIsTracedFromItsLoginUnlessAConnectionHasAnotherLevel() throws IOException {
        set("trace", "peer.127.0.0.1");

        try (StompClient client = stomp(SecuredNode.PASSWORD)) {
            set("info", "peer.127.0.0.1:" + client.socket().getLocalPort());
            client.send("/queue/muted", "");
        }

        assertThat(text("sending")).contains("CONNECTED(", "Welcome(");
        assertThat(text("received")).doesNotContain("muted");
    }

    @Test
    void aClientsTextCannotPoseAsALineOrAField() throws IOException {
        set("trace", "stomp");

        try (StompClient client = stomp(SecuredNode.PASSWORD)) {
            client.writeRaw("BEGIN\ntransaction:a\" b=\"c\\naudit\u2028\u001b[2J\nreceipt:1\n\n\0".getBytes(UTF_8));
            client.read();
        }

        assertThat(lines())
                .anyMatch(line ->
                        line.endsWith("BEGIN(transaction=\"a\\\" b=\\\"c\\naudit\\u2028\\u001b[2J\" receipt=\"1\")"));
    }

    @ParameterizedTest
    @CsvSource({"mqtt", "peer.example.org", "peer."})
    void anUnknownProtocolOrAddressIsRefused(String name) {
        CommandRun run = server.run("admin", "node set-log-level trace --logger " + FRAMES + "." + name);

        assertThat(run.status()).isNotZero();
        assertThat(run.err()).contains("openwire", "connection list");
    }

    private void set(String level, String name) {
        changed.add(FRAMES + "." + name);
        server.administer("node set-log-level " + level + " --logger " + FRAMES + "." + name);
    }

    private void exchange(String protocol, String password) throws JMSException {
        try (Connection connection = switch (protocol) {
            case "amqp" -> server.connectAmqp("admin", password);
            case "openwire" -> server.connectOpenWire("admin", password);
            case "artemis" -> server.connectCore("admin", password);
            default -> server.connect("admin", password, "");
        }) {
            Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
            Queue queue = session.createQueue("traced." + protocol);
            Message message = session.createTextMessage(PRIVATE);
            message.setJMSCorrelationID(PRIVATE);
            message.setJMSType(PRIVATE);
            for (String property : List.of("name", "JMSXGroupID", PRIVATE)) {
                message.setStringProperty(property, PRIVATE);
            }
            session.createProducer(queue).send(message);
            assertThat(session.createConsumer(queue, "name = '" + PRIVATE + "'").receive(60_000))
                    .isNotNull();
        }
    }

    private StompClient stomp(String password) throws IOException {
        int port = SecuredNode.socketOf(
                        server.node.address(ListenerProtocol.STOMP).orElseThrow())
                .getPort();
        return new StompClient(port).connect("1.2", "login:admin", "passcode:" + password);
    }

    private Map<String, Object> kafka(String password) {
        return Map.of(
                "bootstrap.servers",
                server.node.address(ListenerProtocol.KAFKA).orElseThrow(),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"admin\" password=\""
                        + password + "\";");
    }

    private void assertOnlyHarmlessLinesOf(String protocol) {
        assertThat(lines()).allMatch(line -> line.contains(": protocol=" + protocol + " peer=127.0.0.1:"));
        for (String secret : List.of(PRIVATE, SecuredNode.PASSWORD, token.substring(0, 24))) {
            byte[] bytes = secret.getBytes(UTF_8);
            assertThat(String.join("\n", lines()))
                    .doesNotContain(secret, Base64.getEncoder().encodeToString(bytes))
                    .doesNotContainIgnoringCase(HexFormat.of().formatHex(bytes));
        }
    }

    private String text(String event) {
        return String.join(
                "\n", lines().stream().filter(line -> line.startsWith(event)).toList());
    }

    private List<String> lines() {
        return events.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }
}
