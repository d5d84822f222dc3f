package io.corduroy.faults.outage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.CorduroyConnectionListener;
import io.corduroy.harness.Await;
import io.corduroy.harness.TcpProxy;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.Connection;
import jakarta.jms.Destination;
import jakarta.jms.InvalidDestinationRuntimeException;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TemporaryTopic;
import jakarta.jms.Topic;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the ExceptionListener and the connection listener learn of an outage. */
@Tag("slow")
class InterruptionTest implements CorduroyConnectionListener {
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
    private final List<Connection> opened = new ArrayList<>();
    private final String url = "corduroy://127.0.0.1:" + LocalPorts.reserve();
    private final TcpProxy proxy = new TcpProxy(url);
    private final Deque<Node> nodes = new ArrayDeque<>();

    @TempDir
    private Path directory;

    InterruptionTest() throws IOException {}

    @AfterEach
    void closeAll() throws Exception {
        for (Connection each : opened) {
            each.close();
        }
        proxy.close();
        nodes.forEach(Node::close);
    }

    @Test
    void anOutageWithinTheGracePeriodLeavesNoGap() throws Exception {
        startBroker("5m");
        Session session = connect("prefetch=10").createSession();
        MessageConsumer subscriber = session.createConsumer(session.createTopic("prices"));
        session.createTemporaryQueue();

        proxy.refuse();
        expect("interrupted");
        send(session.createTopic("prices"));
        proxy.release();

        expect("resumed");
        assertThat(subscriber.receive()).isNotNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "shared", "wildcard", "temporary topic", "temporary queue"})
    void aLongerOutageIsReportedWhenTheConsumerReceivesAgain(String kind) throws Exception {
        startBroker("100ms");
        Session session = connect("routing=true").createSession();
        Destination destination = switch (kind) {
            case "temporary topic" -> session.createTemporaryTopic();
            case "temporary queue" -> session.createTemporaryQueue();
            default -> session.createTopic("prices.tea");
        };
        MessageConsumer consumer = switch (kind) {
            case "shared" -> session.createSharedConsumer((Topic) destination, "all");
            case "wildcard" -> session.createConsumer(session.createTopic("prices.*"));
            default -> session.createConsumer(destination);
        };

        outlastGracePeriod(session);

        expect("interrupted", "missed", "MESSAGES_MISSED");
        send(destination);
        assertThat(consumer.receive()).isNotNull();
        expect("resumed");
    }

    @Test
    void onlyTheAffectedUserOfASharedLinkIsTold() throws Exception {
        startBroker("100ms");
        Session safe = connect("sharedLink=true").createSession();
        safe.createConsumer(safe.createQueue("orders"));
        safe.createSharedDurableConsumer(safe.createTopic("prices"), "audit");
        safe.createConsumer(safe.createTopic("prices")).close();
        safe.createTemporaryQueue().delete();
        try (Connection other =
                new CorduroyConnectionFactory(OutageFixture.patientUrl(proxy, "sharedLink=true")).createConnection()) {
            CompletableFuture<JMSException> told = new CompletableFuture<>();
            other.setExceptionListener(told::complete);
            other.createSession().createConsumer(safe.createTopic("prices"));

            outlastGracePeriod(safe);

            assertThat(told.get()).hasMessageContaining("prices");
            expect("interrupted", "resumed");
        }
    }

    @Test
    void theExceptionListenerCanBeLeftOut() throws Exception {
        startBroker("100ms");
        Session session = connect("reportMissedMessages=false").createSession();
        session.createConsumer(session.createTopic("prices"));

        outlastGracePeriod(session);

        expect("interrupted", "missed", "resumed");
    }

    @Test
    void aRestartEndsASubscriptionButNoTemporaryQueue() throws Exception {
        startBroker("5m");
        Session session = connect(new CorduroyConnectionFactory(url)).createSession();
        TemporaryQueue replies = session.createTemporaryQueue();
        send(replies);

        startBroker("5m");
        expect("interrupted", "resumed");
        assertThat(session.createConsumer(replies).receive()).isNotNull();

        session.createConsumer(session.createTopic("prices"));
        startBroker("5m");
        expect("interrupted", "missed", "MESSAGES_MISSED", "resumed");
    }

    @Test
    void anInterruptionAlsoEndsWithACloseOrAFailure() throws Exception {
        startBroker("5m");
        Connection closing = connect("closeTimeoutMs=0");
        proxy.refuse();
        expect("interrupted");
        closing.close();
        expect("failed CLOSED");

        CorduroyConnectionFactory impatient = new CorduroyConnectionFactory(url + "?reconnectTimeoutMs=100");
        connect(impatient);
        nodes.remove().close();
        expect("interrupted", "failed CONNECTION_LOST", "CONNECTION_LOST");
    }

    /** Replaces the running broker, if any. */
    private void startBroker(String gracePeriod) throws IOException {
        if (!nodes.isEmpty()) {
            nodes.remove().close();
        }
        nodes.add(Node.start(NodeConfig.defaults()
                .withAssignment("node.data=" + directory)
                .withAssignment("node.partitions=1")
                .withAssignment("log.segment-size=8MiB")
                .withAssignment("delivery.grace-period=" + gracePeriod)
                .withAssignment("listen.address=" + URI.create(url).getAuthority())));
        nodes.element().listen();
    }

    private Connection connect(String options) throws JMSException {
        return connect(new CorduroyConnectionFactory(OutageFixture.patientUrl(proxy, options)));
    }

    private Connection connect(CorduroyConnectionFactory factory) throws JMSException {
        factory.setConnectionListener(this);
        Connection connection = factory.createConnection();
        opened.add(connection);
        connection.setExceptionListener(e -> events.add(e.getErrorCode()));
        connection.start();
        return connection;
    }

    /** The broker deletes a temporary topic when it drops the client. */
    private void outlastGracePeriod(Session session) throws JMSException {
        TemporaryTopic sign = session.createTemporaryTopic();
        proxy.refuse();
        Await.until(
                "the client is dropped",
                () -> catchThrowable(() -> send(sign)) instanceof InvalidDestinationRuntimeException);
        proxy.release();
    }

    private void send(Destination destination) {
        try (JMSContext context = new CorduroyConnectionFactory(url).createContext()) {
            context.createProducer().send(destination, "text");
        }
    }

    private void expect(String... expected) throws InterruptedException {
        for (String each : expected) {
            assertThat(events.take()).isEqualTo(each);
        }
    }

    @Override
    public void onInterrupted(Connection connection, String reason) {
        events.add("interrupted");
    }

    @Override
    public void onMessagesMissed(Connection connection, JMSException notice) {
        events.add("missed");
    }

    @Override
    public void onResumed(Connection connection) {
        events.add("resumed");
    }

    @Override
    public void onFailed(Connection connection, JMSException cause) {
        events.add("failed " + cause.getErrorCode());
        throw new UnsupportedOperationException("must not keep the ExceptionListener from being called");
    }
}
