package io.corduroy.cli.protocols;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.cli.TestNodes;
import io.corduroy.harness.AmqpClient;
import io.corduroy.harness.Await;
import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.OpenWireClient;
import io.corduroy.harness.Program;
import io.corduroy.harness.StompClient;
import io.corduroy.harness.Tools;
import io.corduroy.server.Node;
import io.corduroy.server.port.ListenerProtocol;
import jakarta.jms.DeliveryMode;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.apache.activemq.ActiveMQXAConnectionFactory;
import org.apache.activemq.command.ConnectionInfo;
import org.apache.activemq.command.XATransactionId;
import org.apache.qpid.jms.JmsConnection;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.apache.qpid.jms.JmsConnectionListener;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.transport.Open;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What gateway clients meet when another node stops leading, or has their earlier connection. */
@Tag("full")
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
        try (AmqpClient amqp = new AmqpClient(new InetSocketAddress(
                        InetAddress.getLoopbackAddress(), portOf(other.address(ListenerProtocol.AMQP))));
                StompClient stomp = new StompClient(portOf(other.address(ListenerProtocol.STOMP)));
                StompClient worker = new StompClient(portOf(other.address(ListenerProtocol.STOMP)))) {
            Open named = new Open().setContainerId("ticker").setProperties(Map.of(Symbol.valueOf("product"), "Ticker"));
            amqp.logIn(named, AmqpClient.begin(100)).attach(AmqpClient.receiver(0, "topic://prices"));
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
        int port = portOf(nodes.get(leader() % nodes.size()).address(ListenerProtocol.AMQP));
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

    /** The two remaining nodes resume at different times, and either may be first. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void noMessageFromBehindTheGapPrecedesTheError(int side, @TempDir Path directory) throws Exception {
        startCluster(directory);
        List<FutureTask<List<String>>> subscribers = new ArrayList<>();
        while (subscribers.size() < 50) {
            subscribers.add(subscribe(portOf(nodes.get((leader() + side) % 3).address(ListenerProtocol.STOMP))));
        }
        try (StompClient producer =
                new StompClient(portOf(nodes.get((leader() + 1 - side) % 3).address(ListenerProtocol.STOMP)))) {
            producer.connect("1.2").send("/topic/prices", "0", "persistent:true");
            CompletableFuture<Void> stopped = CompletableFuture.runAsync(nodes.get(leader() - 1)::close);
            for (int number = 1; !subscribers.stream().allMatch(FutureTask::isDone); number++) {
                producer.write("SEND\ndestination:/topic/prices\npersistent:true\n\n" + number + "\0");
                Thread.sleep(2); // the producer's rate
            }
            stopped.join();
        }

        for (FutureTask<List<String>> subscriber : subscribers) {
            List<String> texts = subscriber.get();
            assertThat(texts).last().asString().contains("may have been missed");
            assertThat(texts.subList(0, texts.size() - 1))
                    .isEqualTo(IntStream.range(0, texts.size() - 1)
                            .mapToObj(Integer::toString)
                            .toList());
        }
    }

    private static FutureTask<List<String>> subscribe(int port) throws Exception {
        StompClient client = new StompClient(port);
        client.connect("1.2").subscribe("/topic/prices");
        FutureTask<List<String>> texts = new FutureTask<>(() -> {
            try (client) {
                return client.readToEnd().stream().map(StompClient.Frame::text).toList();
            }
        });
        new Thread(texts).start();
        return texts;
    }

    /** After a forced close, Proton would reconnect only when its second heartbeat fails. */
    @Test
    void protonSeesItsSocketCloseAndSubscribesAgain(@TempDir Path directory) throws Exception {
        Path script = Files.writeString(directory.resolve("subscribe.py"), """
                import sys
                from proton.handlers import MessagingHandler
                from proton.reactor import Container

                class Subscriber(MessagingHandler):
                    def on_start(self, event):
                        connection = event.container.connect("127.0.0.1:" + sys.argv[1])
                        event.container.create_receiver(connection, "topic://prices")

                    def on_link_opened(self, event):
                        print("subscribed", flush=True)

                    def on_connection_remote_close(self, event):
                        print("waiting for heartbeats", flush=True)

                    def on_disconnected(self, event):
                        print("disconnected", flush=True)

                Container(Subscriber()).run()
                """);
        List<String> command = Tools.python(script, "proton");
        startCluster(directory);
        int port = portOf(nodes.get(leader() % nodes.size()).address(ListenerProtocol.AMQP));
        try (Program proton = new Program(directory, "proton", command, port)) {
            Await.until("it has subscribed", () -> !proton.output().isEmpty());

            nodes.get(leader() - 1).close();

            Await.until("it has subscribed again", () -> proton.output().lastIndexOf("subscribed") > 0);
            assertThat(proton.output()).containsOnly("subscribed", "disconnected");
        }
    }

    @Test
    void aDisconnectedSubscribersQueueMessagesAreNotCharged(@TempDir Path directory) throws Exception {
        startCluster(directory, "destinations.defaults.max-deliveries=1");
        int port = portOf(nodes.get(leader() % nodes.size()).address(ListenerProtocol.STOMP));
        try (StompClient both = new StompClient(port);
                StompClient next = new StompClient(port)) {
            both.connect("1.2").subscribe("/topic/prices");
            both.subscribe("/queue/orders", "ack:client");
            both.send("/queue/orders", "a", "persistent:true");
            both.receive();

            nodes.get(leader() - 1).close();
            both.readToEnd();

            next.connect("1.2").subscribe("/queue/orders");
            StompClient.Frame again = next.receive();
            assertThat(again.text()).as("it has kept its only attempt").isEqualTo("a");
            assertThat(again.header("redelivered"))
                    .as("the application has seen it")
                    .isEqualTo("true");
        }
    }

    @Test
    void aClientReplacesItsOwnConnectionOnAnyNodeButNoOtherClientDoes(@TempDir Path directory) throws Exception {
        startCluster(directory);
        try (OpenWireClient first = openWire(0).logIn();
                OpenWireClient second = openWire(1);
                OpenWireClient third = openWire(2);
                OpenWireClient other = openWire(0)) {
            second.must(first.login());
            first.awaitClose();
            third.must(first.login());
            second.awaitClose();

            ConnectionInfo sameClientId = other.login();
            sameClientId.setClientId(first.login().getClientId());
            assertThat(other.ask(sameClientId)).contains("in use");
            third.must(first.producer(0));
        }
    }

    /** The next leader does not have that message, so it cannot return it after the rollback. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRolledBackBranchWithANonPersistentMessageOfTheOldLeaderCanBeRepeated(
            boolean preparedBefore, @TempDir Path directory) throws Exception {
        startCluster(directory);
        Node leader = nodes.get(leader() - 1);
        int port = portOf(nodes.get(leader() % nodes.size()).address(ListenerProtocol.OPENWIRE));
        String url = "tcp://127.0.0.1:" + port + "?jms.redeliveryPolicy.initialRedeliveryDelay=0";
        ActiveMQXAConnectionFactory factory = new ActiveMQXAConnectionFactory(url);
        factory.setXaAckMode(Session.AUTO_ACKNOWLEDGE); // outside a branch
        try (XAConnection connection = factory.createXAConnection()) {
            XASession session = connection.createXASession();
            XAResource resource = session.getXAResource();
            MessageProducer producer = session.createProducer(session.createQueue("orders"));
            producer.send(session.createMessage(), DeliveryMode.NON_PERSISTENT, 4, 0);
            producer.send(session.createMessage());
            MessageConsumer consumer = session.createConsumer(producer.getDestination());
            connection.start();

            Xid first = receiveTwo(resource, consumer, 1);
            if (preparedBefore) {
                resource.prepare(first);
                leader.close();
            } else {
                leader.close();
                resource.prepare(first);
            }
            resource.rollback(first);
            resource.commit(receiveTwo(resource, consumer, 2), true);

            producer.send(session.createTextMessage("after"));
            assertThat(consumer.receive(60_000).getBody(String.class)).isEqualTo("after");
        }
    }

    private static Xid receiveTwo(XAResource resource, MessageConsumer consumer, int branch) throws Exception {
        XATransactionId xid = new XATransactionId();
        xid.setGlobalTransactionId(new byte[] {(byte) branch});
        xid.setBranchQualifier(new byte[] {1});
        resource.start(xid, XAResource.TMNOFLAGS);
        assertThat(consumer.receive(60_000)).isNotNull();
        assertThat(consumer.receive(60_000)).isNotNull();
        resource.end(xid, XAResource.TMSUCCESS);
        return xid;
    }

    private OpenWireClient openWire(int index) throws IOException {
        return new OpenWireClient(
                new InetSocketAddress(
                        InetAddress.getLoopbackAddress(),
                        portOf(nodes.get(index).address(ListenerProtocol.OPENWIRE))),
                0);
    }

    private void startCluster(Path directory, String... settings) throws Exception {
        ClusterBuilder cluster = new ClusterBuilder(directory, 3)
                .set("node.partitions=1")
                .set(settings)
                .listeners("amqp", "openwire", "stomp");
        for (int id = 1; id <= cluster.size(); id++) {
            nodes.add(TestNodes.start(cluster.settings(id)));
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
