package io.corduroy.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.StompClient;
import io.corduroy.harness.WebSocketClient;
import io.corduroy.server.Node;
import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.port.ListenerProtocol;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Session;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.artemis.jms.client.ActiveMQJMSConnectionFactory;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** Several protocols on one port. */
@Tag("slow")
class SharedPortTest {
    private final int port = LocalPorts.reserve();
    private final String address = "127.0.0.1:" + port;

    private NodeConfig sharing(NodeConfig base, String... protocols) {
        NodeConfig config = base.withAssignment("listen.address=127.0.0.1:0");
        for (String protocol : protocols) {
            config = config.withAssignment(protocol + ".address=" + address);
        }
        return config;
    }

    @Test
    void everyClientIsServedAndAProtocolMayHaveASecondPort() throws Exception {
        int second = LocalPorts.reserve();
        NodeConfig stomp = NodeConfig.parse("test", "stomp.address: ['" + address + "', '127.0.0.1:" + second + "']");
        try (Node node = Node.start(sharing(stomp, "listen", "openwire", "amqp", "artemis", "websocket"))) {
            assertThat(node.listen()).isEqualTo("corduroy://" + address);
            for (ConnectionFactory factory : List.of(
                    new CorduroyConnectionFactory("corduroy://" + address),
                    new ActiveMQConnectionFactory("tcp://" + address),
                    new ActiveMQJMSConnectionFactory("tcp://" + address),
                    new JmsConnectionFactory("amqp://" + address),
                    new JmsConnectionFactory("amqpws://" + address))) {
                try (Connection connection = factory.createConnection()) {
                    connection.start();
                    Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
                    String text = "x".repeat(2 << 20);
                    session.createProducer(session.createQueue("q")).send(session.createTextMessage(text));
                    assertThat(session.createConsumer(session.createQueue("q"))
                                    .receive(60_000)
                                    .getBody(String.class))
                            .isEqualTo(text);
                }
            }
            assertThat(echo(new StompClient(port)).text()).isEqualTo("hello");
            assertThat(echo(new StompClient(second)).text()).isEqualTo("hello");
            assertThat(echo(new StompClient(new WebSocketClient(port))).text()).isEqualTo("hello");
        }
    }

    /** Each write is a TLS record, which the server reads alone. */
    @Test
    void theChoiceFollowsTlsAndWaitsForEnoughBytes(@TempDir Path directory) throws Exception {
        try (Node node = Node.start(sharing(CertificateLogins.config(directory), "amqp", "stomp", "websocket"));
                StompClient slow = new StompClient(secured())) {
            assertThat(node.address(ListenerProtocol.WEBSOCKET)).contains(address);
            for (byte each : "CONNECT\n\n\0".getBytes(UTF_8)) {
                slow.writeRaw(new byte[] {each});
            }

            assertThat(slow.read().command()).isEqualTo("CONNECTED");
            assertThat(echo(new StompClient(secured())).header("JMSXUserID")).isEqualTo("client");
            assertThat(echo(new StompClient(new WebSocketClient(secured()))).header("JMSXUserID"))
                    .isEqualTo("client");
            assertThatThrownBy(() -> echo(new StompClient(port))).isInstanceOf(IOException.class);
        }
    }

    @Test
    void theLogNamesTheRemedyForOtherClients() throws Exception {
        try (Node node = Node.start(sharing(NodeConfig.defaults(), "openwire", "amqp"))) {
            node.listen();
            assertLogged("ARTEMIS", "needs artemis.address");
            assertLogged("HORNETQ", "corduroy-client");
            assertLogged("\20\14\0\4MQTT", "does not serve MQTT");
            assertLogged("CONNECT\n", "needs stomp.address, but this is the port of openwire.address, amqp.address");
            assertLogged("\0\0\0\40\1CDRY", "needs listen.address");
            assertLogged("\26\3\1\2\0", "a port without TLS");
            assertLogged("\0\0\0\40\0\22\0\3", "unknown protocol");
        }
    }

    @Test
    void anUndecidedSocketTimesOut() throws Exception {
        try (Node node = Node.start(
                sharing(NodeConfig.defaults(), "openwire", "amqp").withAssignment("listen.handshake-timeout=1s"))) {
            node.listen();
            assertLogged("AM", "did not finish the handshake");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "kafka.address=127.0.0.1:PORT | cannot share a port",
                "http.address=127.0.0.1:PORT | cannot share a port",
                "stomp.address=0.0.0.0:PORT | the same host",
                "stomp.address=127.0.0.1:PORT,127.0.0.1:PORT | different ones",
                "websocket.allowed-origins=https://shop.example/ | without paths"
            })
    void whatCannotWorkStopsTheStart(String setting, String error) {
        assertThatThrownBy(() -> Node.start(sharing(NodeConfig.defaults(), "amqp")
                        .withAssignment(setting.replace("PORT", String.valueOf(port)))))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(error);
    }

    private void assertLogged(String sent, String text) throws IOException {
        Logger logger = (Logger) LoggerFactory.getLogger("io.corduroy.transport");
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.list = new CopyOnWriteArrayList<>();
        log.start();
        logger.addAppender(log);
        try (StompClient client = new StompClient(port)) {
            client.writeRaw(sent.getBytes(UTF_8));
            assertThat(client.readToEnd()).isEmpty();
            assertThat(log.list).map(ILoggingEvent::getFormattedMessage).anyMatch(line -> line.contains(text));
        } finally {
            logger.detachAppender(log);
        }
    }

    private Socket secured() throws Exception {
        Socket socket = CertificateLogins.socket(true);
        socket.connect(SecuredNode.socketOf(address));
        return socket;
    }

    private static StompClient.Frame echo(StompClient client) throws IOException {
        try (client) {
            String queue = "/queue/" + UUID.randomUUID();
            client.connect("1.2").send(queue, "hello");
            client.subscribe(queue);
            return client.receive();
        }
    }
}
