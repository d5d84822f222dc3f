package io.corduroy.cli.protocols;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.cli.TestNodes;
import io.corduroy.harness.Await;
import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.InProcessNodes;
import io.corduroy.harness.StompClient;
import io.corduroy.server.Node;
import io.corduroy.server.port.ListenerProtocol;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.artemis.jms.client.ActiveMQJMSConnectionFactory;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes, of which the first has all the clients and is drained. */
@Tag("full")
class DrainTest {
    private static final int ORDERS = 6;

    private final HttpClient http = HttpClient.newHttpClient();
    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    @TempDir
    Path directory;

    @AfterEach
    void close() throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    @Test
    void clientsMoveWithTheirPrefetchFlaggedAndOnlyTheTrafficCheckFails() throws Exception {
        InProcessNodes<Node> nodes = new ClusterBuilder(directory, 2)
                .set("node.partitions=2", "log.segment-size=8MiB")
                .listeners("http", "openwire", "amqp", "stomp", "artemis")
                .inProcess(TestNodes::start);
        open.push(nodes);
        Node first = nodes.start(1);
        Node second = nodes.start(2);
        Await.until("both are ready", () -> status(first, "traffic") == 200 && status(second, "traffic") == 200);
        String openWire = "failover:(tcp://%s,tcp://%s)?randomize=false"
                .formatted(
                        first.address(ListenerProtocol.OPENWIRE).orElseThrow(),
                        second.address(ListenerProtocol.OPENWIRE).orElseThrow());
        String amqp = "failover:(amqp://%s,amqp://%s)"
                .formatted(
                        first.address(ListenerProtocol.AMQP).orElseThrow(),
                        second.address(ListenerProtocol.AMQP).orElseThrow());
        List<Worker> workers = List.of(
                new Worker(new ActiveMQConnectionFactory(openWire), "classic"),
                new Worker(new JmsConnectionFactory(amqp), "qpid"));
        Worker core = new Worker(
                new ActiveMQJMSConnectionFactory(
                        "tcp://" + first.address(ListenerProtocol.ARTEMIS).orElseThrow()
                                + "?reconnectAttempts=-1&retryInterval=100&useTopologyForLoadBalancing=false"),
                "core");
        CompletableFuture<JMSException> reconnected = new CompletableFuture<>();
        core.connection.setExceptionListener(reconnected::complete);
        StompClient stomp = stomp(first).connect("1.2");

        drain(second, 1, false);

        assertThat(stomp.read().header("message")).contains("drained");
        assertThat(stomp(first).tryConnect("1.2").command())
                .as("a client that knows no other node")
                .isEqualTo("CONNECTED");
        assertThat(List.of(status(first, "traffic"), status(first, "ready"), status(second, "traffic")))
                .containsExactly(503, 200, 200);
        Await.until("the JMS clients have moved", () -> hasJmsClients(second) && !hasJmsClients(first));
        for (Worker worker : workers) {
            assertThat(worker.receiveAll()).containsExactly("0", "1*", "2*", "3*", "4*", "5*");
        }
        // Artemis' client tries its own node first, so it comes back until that has stopped.
        assertThat(reconnected.get().getErrorCode()).isEqualTo("FAILOVER");
        assertThat(core.receiveAll()).containsExactly("0", "1*", "2*", "3*", "4*", "5*");

        drain(second, 1, true);

        Await.until("it asks for traffic", () -> status(first, "traffic") == 200);
    }

    private StompClient stomp(Node node) throws IOException {
        StompClient client = new StompClient(
                URI.create("tcp://" + node.address(ListenerProtocol.STOMP).orElseThrow())
                        .getPort());
        open.push(client);
        return client;
    }

    private static boolean hasJmsClients(Node node) {
        node.metrics().sample();
        return node.metrics()
                .latest()
                .map(each -> each.protocols())
                .filter(counts -> counts.getOrDefault("openwire", 0) > 0 && counts.getOrDefault("amqp", 0) > 0)
                .isPresent();
    }

    private int status(Node node, String check) throws IOException, InterruptedException {
        return call(node, "/health/" + check, Optional.empty());
    }

    private void drain(Node at, int node, boolean undo) throws IOException, InterruptedException {
        String body = "{\"node\": %d, \"undo\": %b}".formatted(node, undo);
        assertThat(call(at, "/api/v1/cluster/drain", Optional.of(body))).isEqualTo(200);
    }

    private int call(Node node, String path, Optional<String> body) throws IOException, InterruptedException {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(node.httpUrl().orElseThrow() + path));
        body.ifPresent(json ->
                request.header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofString(json)));
        return http.send(request.build(), HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    /** Has acknowledged the first of its orders, and prefetched the others. */
    private final class Worker {
        private final List<String> seen = new ArrayList<>();

        private final Connection connection;
        private final MessageConsumer consumer;

        Worker(ConnectionFactory factory, String queue) throws JMSException {
            connection = factory.createConnection();
            open.push(connection);
            connection.start();
            Session sending = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
            MessageProducer producer = sending.createProducer(sending.createQueue(queue));
            for (int i = 0; i < ORDERS; i++) {
                producer.send(sending.createTextMessage("" + i));
            }
            Session session = connection.createSession(false, Session.CLIENT_ACKNOWLEDGE);
            consumer = session.createConsumer(session.createQueue(queue));
            receive();
        }

        private void receive() throws JMSException {
            Message order = consumer.receive(60_000);
            assertThat(order).as("the order after %s", seen).isNotNull();
            order.acknowledge();
            seen.add(order.getBody(String.class) + (order.getJMSRedelivered() ? "*" : ""));
        }

        List<String> receiveAll() throws JMSException {
            while (seen.size() < ORDERS) {
                receive();
            }
            return seen;
        }
    }
}
