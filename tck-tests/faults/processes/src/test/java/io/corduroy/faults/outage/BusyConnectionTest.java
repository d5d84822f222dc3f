package io.corduroy.faults.outage;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.harness.TcpProxy;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.BytesMessage;
import jakarta.jms.CompletionListener;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A consumer and senders on one connection over a distant link, as with Spring's caching factory. */
@Tag("full")
class BusyConnectionTest {
    private static final long DELAY_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final int BACKLOG = 4_000;

    /** A starved consumer gets one. */
    private static final int MIN_PER_ROUND_TRIP = 10;

    enum Senders {
        BLOCKING(8, 20_000),
        TRANSACTED(2, 50_000),
        LARGE(1, 1_200_000);

        final int threads;
        final int bodyBytes;

        Senders(int threads, int bodyBytes) {
            this.threads = threads;
            this.bodyBytes = bodyBytes;
        }
    }

    enum Consuming {
        LISTENER,
        RECEIVE,
        /** With {@code clientAckSync=false}. */
        ACKNOWLEDGE_EACH
    }

    private enum Fault {
        CUT_FIRST_SOCKET,
        CUT_SECOND_SOCKET,
        RESTART
    }

    private interface Work {
        void run() throws JMSException, InterruptedException;
    }

    private final AtomicInteger received = new AtomicInteger();
    private final AtomicInteger sent = new AtomicInteger();
    private NodeConfig config;
    private Node node;
    private AdminConnection direct;
    private TcpProxy proxy;

    /** The client's further bytes on its first socket are lost, like those in the send buffer of a process that exits. */
    private volatile boolean firstSocketLosesRequests;

    @BeforeEach
    void storeBacklog(@TempDir Path directory) throws Exception {
        String address = "127.0.0.1:" + LocalPorts.reserve(); // a shared port has to recognize the second socket
        config = NodeConfig.defaults()
                .with("node.id", "7119", "test")
                .with("node.data", directory.toString(), "test")
                .with("listen.address", address, "test")
                .with("stomp.address", address, "test");
        node = Node.start(config);
        String url = node.listen();
        proxy = new TcpProxy(url);
        proxy.toServer().delayNs(DELAY_NS);
        proxy.toClient().delayNs(DELAY_NS);
        proxy.toServer().filter((socket, bytes) -> socket.number() > 0 || !firstSocketLosesRequests);
        direct = (AdminConnection) new CorduroyConnectionFactory(url).createConnection();
        Session session = direct.createSession(Session.SESSION_TRANSACTED);
        MessageProducer producer = session.createProducer(session.createQueue("in"));
        for (int i = 0; i < BACKLOG; i++) {
            producer.send(session.createTextMessage(Integer.toString(i)));
        }
        session.commit();
    }

    @AfterEach
    void stop() throws Exception {
        proxy.close();
        direct.close();
        node.close();
    }

    @ParameterizedTest
    @CsvSource({
        "BLOCKING, LISTENER",
        "BLOCKING, RECEIVE",
        "BLOCKING, ACKNOWLEDGE_EACH",
        "TRANSACTED, LISTENER",
        "LARGE, LISTENER"
    })
    void aConsumerGetsManyMessagesPerRoundTripBesideSenders(Senders senders, Consuming consuming) throws Exception {
        try (Connection connection = connect("clientAckSync=false")) {
            startSending(connection, senders);
            startConsuming(connection, consuming);
            Session session = connection.createSession();
            MessageProducer pings = session.createProducer(session.createQueue("pings"));

            connection.start();
            for (int i = 0; i < BACKLOG / MIN_PER_ROUND_TRIP && received.get() < BACKLOG; i++) {
                pings.send(session.createMessage());
            }

            assertThat(received).hasValue(BACKLOG);
            Await.until("all are acknowledged", () -> acknowledged() == BACKLOG);
        }
    }

    @Test
    void anExitRepeatsOnlyTheLastMessageAlthoughTheAcknowledgmentsBehindTheSendsAreLost() throws Exception {
        int dropAt = BACKLOG / 2;
        int exitAt = dropAt + 20;
        CompletableFuture<Boolean> exited = new CompletableFuture<>();
        CompletableFuture<Boolean> checked = new CompletableFuture<>();
        try (Connection connection = connect("reconnectTimeoutMs=0")) {
            startSending(connection, Senders.BLOCKING);
            Session session = connection.createSession();
            session.createConsumer(session.createQueue("in")).setMessageListener(message -> {
                int count = received.incrementAndGet();
                if (count == dropAt) {
                    awaitSends(4 * Senders.BLOCKING.threads); // the prefetch buffer fills
                    firstSocketLosesRequests = true;
                } else if (count == exitAt) {
                    closeFirstSocket();
                    exited.complete(true);
                    checked.join();
                }
            });

            connection.start();
            try {
                Await.until("the listener is fast", () -> proxy.connections().size() > 1);
                exited.get();
                Await.atMost(30_000, () -> acknowledged() >= exitAt - 1);
                assertThat(acknowledged()).isEqualTo(exitAt - 1);
            } finally {
                checked.complete(true);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anAcknowledgmentDoesNotPassASendThatHasReturned(boolean ofOtherSession) throws Exception {
        Session filling = direct.createSession();
        MessageProducer jobs = filling.createProducer(filling.createQueue("jobs"));
        for (int i = 0; i < 3; i++) {
            jobs.send(filling.createMessage());
        }
        try (Connection connection = connect("reconnectTimeoutMs=0")) {
            startSending(connection, Senders.BLOCKING);
            startConsuming(connection, Consuming.LISTENER);
            connection.start();
            Session session = connection.createSession();
            MessageConsumer consumer = session.createConsumer(session.createQueue("jobs"));
            Session sending = ofOtherSession ? connection.createSession() : session;
            MessageProducer results = sending.createProducer(session.createQueue("results"));
            Await.until("the backlog is consumed", () -> received.get() == BACKLOG);
            results.send(consumer.receive());
            Await.until("the first job is acknowledged", () -> statistic("jobs", "acknowledged") == 1);

            firstSocketLosesRequests = true;
            BytesMessage lost = session.createBytesMessage();
            lost.writeBytes(new byte[Senders.BLOCKING.bodyBytes]);
            results.send(lost, new Ignored());
            assertThat(consumer.receive()).isNotNull();
            assertThat(consumer.receive(500)).isNull();
            closeFirstSocket();

            Await.until("the consumer has ended", () -> statistic("jobs", "consumers") == 0);
            assertThat(statistic("jobs", "acknowledged")).isOne();
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void eachMessageArrivesOnceAndInOrderThroughCutsAndARestartWhileTheSecondSocketIsOpen(long seed) throws Exception {
        Random random = new Random(seed);
        List<Fault> faults = new ArrayList<>(List.of(Fault.values()));
        Collections.shuffle(faults, random);
        try (Connection connection = connect("prefetch=" + (100 + random.nextInt(900)))) {
            startSending(connection, Senders.BLOCKING);
            Session session = connection.createSession();
            MessageConsumer consumer = session.createConsumer(session.createQueue("in"));
            connection.start();

            int withSecond = 2;
            for (Fault fault : faults) {
                while (proxy.connections().size() < withSecond) {
                    receiveNext(consumer);
                }
                for (int left = 50 + random.nextInt(300); left > 0; left--) {
                    receiveNext(consumer);
                }
                int sockets = proxy.connections().size();
                switch (fault) {
                    case CUT_FIRST_SOCKET ->
                        proxy.connections().get(sockets - 2).cut();
                    case CUT_SECOND_SOCKET ->
                        proxy.connections().get(sockets - 1).cut();
                    case RESTART -> {
                        node.close();
                        node = Node.start(config);
                        node.listen();
                    }
                }
                withSecond = sockets + (fault == Fault.CUT_SECOND_SOCKET ? 1 : 2);
                awaitSends(2 * Senders.BLOCKING.threads);
            }
            while (received.get() < BACKLOG) {
                receiveNext(consumer);
            }

            Await.until("all are acknowledged", () -> statistic("in", "messages") == 0);
            assertThat(consumer.receiveNoWait()).isNull();
        }
    }

    private void receiveNext(MessageConsumer consumer) throws JMSException {
        assertThat(received).as("messages before the backlog ends").hasValueLessThan(BACKLOG);
        assertThat(consumer.receive().getBody(String.class)).isEqualTo(Integer.toString(received.getAndIncrement()));
    }

    /** The broker sees the end of the first socket before the latest bytes of the others. */
    private void closeFirstSocket() {
        proxy.connections().get(0).cutServerSide();
    }

    private Connection connect(String options) throws JMSException {
        return new CorduroyConnectionFactory(proxy.url() + "?" + options).createConnection();
    }

    private int acknowledged() throws JMSException {
        return statistic("in", "acknowledged");
    }

    private int statistic(String queue, String column) throws JMSException {
        return Integer.parseInt(direct.administer(AdminVerb.QUEUE_STAT, Map.of("name", queue))
                .get(0)
                .get(column));
    }

    private void startConsuming(Connection connection, Consuming consuming) throws JMSException {
        Session session = connection.createSession(
                consuming == Consuming.ACKNOWLEDGE_EACH ? Session.CLIENT_ACKNOWLEDGE : Session.AUTO_ACKNOWLEDGE);
        MessageConsumer consumer = session.createConsumer(session.createQueue("in"));
        if (consuming == Consuming.LISTENER) {
            consumer.setMessageListener(message -> received.incrementAndGet());
            return;
        }
        untilClosed(() -> {
            Message message = consumer.receive();
            if (message != null) {
                message.acknowledge();
                received.incrementAndGet();
            }
        });
    }

    /** To a topic without subscribers, so that nothing piles up. */
    private void startSending(Connection connection, Senders senders) throws JMSException {
        for (int i = 0; i < senders.threads; i++) {
            Session session = connection.createSession(
                    senders == Senders.TRANSACTED ? Session.SESSION_TRANSACTED : Session.AUTO_ACKNOWLEDGE);
            MessageProducer producer = session.createProducer(session.createTopic("out"));
            untilClosed(() -> {
                BytesMessage message = session.createBytesMessage();
                message.writeBytes(new byte[senders.bodyBytes]);
                producer.send(message);
                if (senders == Senders.TRANSACTED) {
                    session.commit();
                }
                sent.incrementAndGet();
            });
        }
        awaitSends(2 * senders.threads);
    }

    private void awaitSends(int count) {
        int before = sent.get();
        Await.until("the senders work", () -> sent.get() >= before + count);
    }

    private static void untilClosed(Work work) {
        Thread thread = new Thread(() -> {
            try {
                while (true) {
                    work.run();
                }
            } catch (JMSException | InterruptedException e) {
                // The test has closed the connection.
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    private static final class Ignored implements CompletionListener {
        @Override
        public void onCompletion(Message message) {
            // The test looks at the server.
        }

        @Override
        public void onException(Message message, Exception exception) {
            // The same.
        }
    }
}
