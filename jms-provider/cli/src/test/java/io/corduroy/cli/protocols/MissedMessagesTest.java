package io.corduroy.cli.protocols;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.AmqpClient;
import io.corduroy.harness.Await;
import io.corduroy.harness.StompClient;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.qpid.jms.JmsConnection;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.apache.qpid.jms.JmsConnectionListener;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What AMQP and STOMP clients learn when another node stops leading. */
@Tag("full")
@Timeout(180)
class MissedMessagesTest {
    private final List<Node> nodes = new ArrayList<>();

    @AfterEach
    void stop() {
        nodes.forEach(Node::close);
    }

    @Test
    void onlyNonDurableSubscribersAreDisconnected(@TempDir Path directory) throws Exception {
        startCluster(directory);
        Node other = nodes.get(leader() % nodes.size());
        try (AmqpClient amqp = new AmqpClient(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), portOf(other.amqpAddress())));
                StompClient stomp = new StompClient(portOf(other.stompAddress()));
                StompClient worker = new StompClient(portOf(other.stompAddress()))) {
            amqp.logIn().attach(AmqpClient.receiver(0, "topic://prices"));
            stomp.connect("1.2").subscribe("/topic/prices");
            worker.connect("1.2").subscribe("/queue/orders");

            nodes.get(leader() - 1).close();

            assertThat(amqp.awaitClose()).contains("amqp:connection:forced", "prices", "may have been missed");
            assertThat(stomp.readToEnd())
                    .singleElement()
                    .satisfies(error -> assertThat(error.text()).contains("prices", "may have been missed"));
            worker.send("/queue/orders", "after");
            assertThat(worker.receive().text()).isEqualTo("after");
        }
    }

    @Test
    void aFailoverClientSubscribesAgainAtItsFirstAttempt(@TempDir Path directory) throws Exception {
        startCluster(directory);
        int port = portOf(nodes.get(leader() % nodes.size()).amqpAddress());
        String url = "failover:(amqp://127.0.0.1:" + port + ")?jms.clientID=ticker&failover.maxReconnectAttempts=1";
        try (JmsConnection connection = (JmsConnection) new JmsConnectionFactory(url).createConnection()) {
            Set<String> events = ConcurrentHashMap.newKeySet();
            connection.addConnectionListener((JmsConnectionListener) Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    new Class<?>[] {JmsConnectionListener.class},
                    (proxy, event, arguments) -> events.add(event.getName())));
            Session session = connection.createSession();
            MessageConsumer subscriber = session.createConsumer(session.createTopic("prices"));
            connection.start();

            nodes.get(leader() - 1).close();

            Await.until("the client has reconnected", () -> events.contains("onConnectionRestored"));
            session.createProducer(session.createTopic("prices")).send(session.createTextMessage("after"));
            assertThat(subscriber.receive(60_000).getBody(String.class)).isEqualTo("after");
        }
    }

    private void startCluster(Path directory) throws Exception {
        int port = LocalPorts.reserve(6);
        NodeConfig config = NodeConfig.defaults()
                .withAssignment("cluster.nodes=1=127.0.0.1:%d,2=127.0.0.1:%d,3=127.0.0.1:%d"
                        .formatted(port, port + 2, port + 4))
                .withAssignment("node.partitions=1")
                .withAssignment("listen.address=127.0.0.1:0")
                .withAssignment("amqp.address=127.0.0.1:0")
                .withAssignment("stomp.address=127.0.0.1:0");
        for (int id = 1; id <= 3; id++) {
            nodes.add(Node.start(config.withAssignment("node.id=" + id)
                    .withAssignment("node.data=" + directory.resolve("node-" + id))));
            nodes.get(id - 1).listen();
        }
        Await.until(
                "the preferred replica leads",
                () -> nodes.get(0).topology().partitions().stream()
                        .anyMatch(each -> each.inSync().size() == 3
                                && each.leader() == each.replicas().get(0)));
    }

    private int leader() {
        return nodes.get(0).topology().partitions().get(0).leader();
    }

    private static int portOf(Optional<String> address) {
        return URI.create("tcp://" + address.orElseThrow()).getPort();
    }
}
