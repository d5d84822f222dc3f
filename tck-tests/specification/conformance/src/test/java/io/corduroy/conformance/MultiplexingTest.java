package io.corduroy.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.CorduroyQueue;
import io.corduroy.harness.Await;
import io.corduroy.harness.TcpProxy;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.InvalidClientIDException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A factory's connections share sockets and still behave as separate connections. */
@Tag("slow")
class MultiplexingTest {
    /** Several for each of the client's event loops, which have a socket each. */
    private static final int CONNECTIONS = 16;

    /** More than a consumer prefetches at first. */
    private static final int BATCH = 100;

    private final Broker broker = Broker.reached(Broker.Reach.TCP);
    private final CorduroyConnectionFactory factory = new CorduroyConnectionFactory(broker.factory.getUrl());
    private final Queue queue = new CorduroyQueue("orders");
    private final List<Connection> connections = new ArrayList<>();

    MultiplexingTest() throws IOException {}

    @AfterEach
    void stop() throws Exception {
        closeAll();
        broker.close();
    }

    private void closeAll() throws JMSException {
        for (Connection connection : connections) {
            connection.close();
        }
    }

    private void connectAll() throws JMSException {
        for (int i = 0; i < CONNECTIONS; i++) {
            Connection connection = factory.createConnection();
            connections.add(connection);
            connection.setClientID("client-" + i);
        }
    }

    /** The address of each of this test's connections, as the broker lists them. */
    private List<String> addresses() throws JMSException {
        return ((AdminConnection) connections.get(0))
                .administer(AdminVerb.CONNECTION_LIST, Map.of()).stream()
                        .filter(row -> row.getOrDefault(AdminColumn.CLIENT_ID.key(), "")
                                .startsWith("client-"))
                        .map(row -> row.getOrDefault(AdminColumn.PEER.key(), ""))
                        .toList();
    }

    @Test
    void connectionsWithTheirOwnClientIdsShareSockets() throws JMSException {
        connectAll();

        List<String> addresses = addresses();

        assertThat(addresses).hasSize(CONNECTIONS).doesNotContain("");
        assertThat(addresses.stream().distinct()).hasSizeLessThanOrEqualTo(CONNECTIONS / 2);
    }

    /** Setting a client ID repeats the handshake on a new channel. */
    @Test
    void aChannelThatTheClientClosesIsNoLostConnection() throws JMSException {
        connectAll();
        long lost = broker.lostConnections();

        try (Connection connection = factory.createConnection()) {
            connection.setClientID("another");
        }

        assertThat(broker.lostConnections()).isEqualTo(lost);
    }

    @Test
    void withoutMultiplexingEachConnectionHasItsOwnSocket() throws JMSException {
        factory.setOption("multiplex", "false");
        connectAll();

        assertThat(addresses()).hasSize(CONNECTIONS).doesNotHaveDuplicates();
    }

    @Test
    void aConnectionThatMayNotReconnectHasItsOwnSocket() throws JMSException {
        factory.setReconnectTimeoutMs(0);
        connectAll();

        assertThat(addresses()).hasSize(CONNECTIONS).doesNotHaveDuplicates();
    }

    @Test
    void aRejectedConnectionDoesNotDisturbTheOthers() throws JMSException {
        connectAll();
        List<String> before = addresses();

        try (Connection rival = factory.createConnection()) {
            assertThatThrownBy(() -> rival.setClientID("client-3")).isInstanceOf(InvalidClientIDException.class);
        }

        assertThat(addresses()).containsExactlyInAnyOrderElementsOf(before);
    }

    @Test
    void anOperatorClosesOneConnectionAndNotItsSocket() throws Exception {
        connectAll();
        List<String> before = addresses();
        CompletableFuture<JMSException> failure = new CompletableFuture<>();
        connections.get(5).setExceptionListener(failure::complete);
        AdminConnection admin = (AdminConnection) connections.get(0);
        String id = columnOf(admin, "client-5", AdminColumn.CONNECTION);

        admin.administer(AdminVerb.CONNECTION_CLOSE, Map.of(AdminArgument.CONNECTION.key(), id));

        assertThat(failure.get()).hasMessageContaining("closed by an administrator");
        assertThat(addresses()).hasSizeGreaterThanOrEqualTo(CONNECTIONS - 1).isSubsetOf(before);
    }

    @ParameterizedTest
    @ValueSource(ints = {DeliveryMode.PERSISTENT, DeliveryMode.NON_PERSISTENT})
    void aConsumerLeavesASaturatedSocketAndGetsEachMessageOnceInOrder(int deliveryMode) throws Exception {
        try (TcpProxy uplink = broker.slowUplink()) {
            factory.setUrl(uplink.url());
            connectAll();
            Connection direct = broker.connect();
            Session sending = direct.createSession();
            Connection consuming = connections.get(0);
            String shared = addressOf(direct, "client-0");
            AtomicBoolean stop = new AtomicBoolean();
            Thread flood = flood(neighborOfFirst(direct), stop);
            Session receiving = consuming.createSession();
            Topic topic = receiving.createTopic("prices");
            MessageConsumer consumer = receiving.createConsumer(queue);
            MessageConsumer subscriber = receiving.createConsumer(topic);
            consuming.start();
            MessageProducer producer = sending.createProducer(null);
            producer.setDeliveryMode(deliveryMode);
            for (int round = 0; addressOf(direct, "client-0").equals(shared); round++) {
                for (int i = 0; i < BATCH; i++) {
                    producer.send(queue, sending.createTextMessage(round + "/" + i));
                    producer.send(topic, sending.createTextMessage(round + "/" + i));
                }
                for (int i = 0; i < BATCH; i++) {
                    for (Message message : List.of(consumer.receive(), subscriber.receive())) {
                        assertThat(message.getBody(String.class)).isEqualTo(round + "/" + i);
                        assertThat(message.getJMSRedelivered()).isFalse();
                    }
                }
            }
            stop.set(true);
            flood.join();
            assertThat(consumer.receiveNoWait()).isNull();
            closeAll();
        }
    }

    /** An acknowledgment that waits in the socket's buffer would die with the process. */
    @ParameterizedTest
    @CsvSource({"true, neighbor", "true, itself", "false, itself"})
    void behindBulkDataTheNextMessageWaitsUntilTheBrokerHasTheAcknowledgment(String multiplex, String sender)
            throws Exception {
        try (TcpProxy uplink = broker.slowUplink()) {
            factory.setUrl(uplink.url());
            factory.setOption("multiplex", multiplex);
            connectAll();
            Connection direct = broker.connect();
            Broker.send(direct.createSession(), queue, "first");
            Broker.send(direct.createSession(), queue, "second");
            Session bulk = (sender.equals("neighbor") ? neighborOfFirst(direct) : connections.get(0)).createSession();
            MessageProducer producer = bulk.createProducer(bulk.createTopic("unheard"));
            producer.setDeliveryMode(DeliveryMode.NON_PERSISTENT);
            producer.send(bulk.createMessage()); // the first one waits for its result
            Connection consuming = connections.get(0);
            BlockingQueue<Message> seen = new LinkedBlockingQueue<>();
            CountDownLatch stalled = new CountDownLatch(1);
            Session receiving = consuming.createSession();
            receiving.createConsumer(queue).setMessageListener(message -> {
                seen.add(message);
                await(stalled);
            });
            consuming.start();
            assertThat(seen.take().getBody(String.class)).isEqualTo("first");
            receiving.createProducer(queue); // a round trip, during which the prefetch fills

            uplink.toServer().holdAfter(256); // a short frame may come before the bulk data
            producer.send(bulk.createTextMessage("x".repeat(20_000)));
            Await.until("the bulk data is held", uplink.toServer()::isHolding);
            stalled.countDown();

            assertThat(seen.poll(500, TimeUnit.MILLISECONDS)).isNull();
            uplink.release();
            assertThat(seen.take().getBody(String.class)).isEqualTo("second");
            closeAll();
        }
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** A connection that shares the socket of the first one. */
    private Connection neighborOfFirst(Connection admin) throws JMSException {
        String shared = addressOf(admin, "client-0");
        int index = 1;
        while (!addressOf(admin, "client-" + index).equals(shared)) {
            index++;
        }
        return connections.get(index);
    }

    /** Empty while the connection is reconnecting. */
    private static String addressOf(Connection admin, String clientId) throws JMSException {
        return columnOf((AdminConnection) admin, clientId, AdminColumn.PEER);
    }

    private static String columnOf(AdminConnection admin, String clientId, AdminColumn column) throws JMSException {
        return admin.administer(AdminVerb.CONNECTION_LIST, Map.of()).stream()
                .filter(row -> clientId.equals(row.get(AdminColumn.CLIENT_ID.key())))
                .map(row -> row.getOrDefault(column.key(), ""))
                .findFirst()
                .orElse("");
    }

    private static Thread flood(Connection connection, AtomicBoolean stop) throws JMSException {
        Session session = connection.createSession();
        MessageProducer producer = session.createProducer(session.createTopic("unheard"));
        producer.setDeliveryMode(DeliveryMode.NON_PERSISTENT);
        Message message = session.createTextMessage("x".repeat(900_000));
        Thread thread = new Thread(() -> {
            try {
                while (!stop.get()) {
                    producer.send(message);
                }
            } catch (JMSException e) {
                throw new IllegalStateException(e);
            }
        });
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    @Test
    void closingAConnectionFreesItsClientIdAndItsMessages() throws JMSException {
        connectAll();
        Connection leaving = connections.get(1);
        Broker.send(connections.get(2).createSession(), queue, "hello");
        leaving.start();
        assertThat(leaving.createSession(Session.CLIENT_ACKNOWLEDGE)
                        .createConsumer(queue)
                        .receive())
                .isNotNull();

        leaving.close();

        Connection successor = factory.createConnection();
        connections.add(successor);
        successor.setClientID("client-1");
        successor.start();
        MessageConsumer consumer = successor.createSession().createConsumer(queue);
        assertThat(consumer.receive().getJMSRedelivered()).isTrue();
    }
}
