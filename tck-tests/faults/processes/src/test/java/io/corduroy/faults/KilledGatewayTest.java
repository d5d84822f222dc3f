package io.corduroy.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.harness.BrokerProcess;
import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.Servers;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.jms.TransactionRolledBackException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A crash flags what Classic's client had received or prefetched. A client that allows no redelivery must not bury it for that. */
class KilledGatewayTest {
    private static final int QUEUES = 6;
    private static final int ORDERS = 5;

    private interface Crash {
        void happen() throws Exception;
    }

    @Test
    @Tag("slow")
    void onAStandaloneServer(@TempDir Path directory) throws Exception {
        String address = "127.0.0.1:" + LocalPorts.reserve();
        try (BrokerProcess broker = new BrokerProcess(
                directory.resolve("data"), List.of(), List.of("--set", "openwire.address=" + address))) {
            broker.start();
            everyOrderArrives(List.of("tcp://" + address), () -> {
                broker.kill();
                broker.start();
            });
        }
    }

    /** The killed node leads only some of the queues. */
    @Test
    @Tag("full")
    void inACluster(@TempDir Path directory) throws Exception {
        try (Servers cluster = new ClusterBuilder(directory, 3)
                .set("node.partitions=3")
                .listeners("openwire")
                .processes()
                .startTogether()) {
            everyOrderArrives(cluster.layout().addresses("tcp://", "openwire"), cluster.node(1)::kill);
        }
    }

    private static void everyOrderArrives(List<String> urls, Crash crash) throws Exception {
        String url = "failover:(" + String.join(",", urls)
                + ")?randomize=false&maxReconnectDelay=200&jms.redeliveryPolicy.maximumRedeliveries=0";
        try (Connection connection = new ActiveMQConnectionFactory(url).createConnection()) {
            connection.start();
            Session session = connection.createSession(true, Session.SESSION_TRANSACTED);
            for (int i = 0; i < QUEUES * ORDERS; i++) {
                session.createProducer(session.createQueue("orders-" + i % QUEUES))
                        .send(session.createTextMessage("" + i));
            }
            session.commit();
            List<MessageConsumer> consumers = new ArrayList<>();
            for (int queue = 0; queue < QUEUES; queue++) {
                consumers.add(session.createConsumer(session.createQueue("orders-" + queue)));
                take(session, consumers.get(queue));
            }
            Session manual = connection.createSession(false, Session.CLIENT_ACKNOWLEDGE);
            manual.createProducer(manual.createQueue("seen")).send(manual.createMessage());
            MessageConsumer unacknowledged = manual.createConsumer(manual.createQueue("seen"));
            assertThat(unacknowledged.receive().getJMSRedelivered()).isFalse();

            crash.happen();
            Session other = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
            other.createProducer(other.createQueue("ping")).send(other.createMessage()); // waits for the reconnect

            assertThat(unacknowledged.receive().getJMSRedelivered())
                    .as("the flag of a message that the application has seen")
                    .isTrue();
            for (MessageConsumer consumer : consumers) {
                Set<String> rest = new HashSet<>();
                while (rest.size() < ORDERS - 1) {
                    rest.add(take(session, consumer));
                }
            }
        }
    }

    private static String take(Session session, MessageConsumer consumer) throws JMSException {
        Message order = consumer.receive(Await.LIMIT_MS);
        assertThat(order).as("the next order of %s", consumer).isNotNull();
        try {
            session.commit();
        } catch (TransactionRolledBackException e) {
            // The first commit after a reconnect may fail on any broker.
        }
        return order.getBody(String.class);
    }
}
