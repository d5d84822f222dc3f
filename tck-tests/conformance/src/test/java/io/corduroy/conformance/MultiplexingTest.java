package io.corduroy.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.CorduroyQueue;
import io.corduroy.protocol.AdminColumn;
import io.corduroy.protocol.AdminVerb;
import jakarta.jms.Connection;
import jakarta.jms.InvalidClientIDException;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A factory's connections share sockets and still behave as separate connections. */
@Timeout(60)
class MultiplexingTest {
    /** Several for each of the client's event loops, which have a socket each. */
    private static final int CONNECTIONS = 16;

    private final Broker broker = Broker.reached(Broker.Reach.TCP);
    private final CorduroyConnectionFactory factory = new CorduroyConnectionFactory(broker.factory.getUrl());
    private final Queue queue = new CorduroyQueue("orders");
    private final List<Connection> connections = new ArrayList<>();

    MultiplexingTest() throws IOException {}

    @AfterEach
    void stop() throws Exception {
        for (Connection connection : connections) {
            connection.close();
        }
        broker.close();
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

    @Test
    void withoutMultiplexingEachConnectionHasItsOwnSocket() throws JMSException {
        factory.setOption("multiplex", "false");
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
