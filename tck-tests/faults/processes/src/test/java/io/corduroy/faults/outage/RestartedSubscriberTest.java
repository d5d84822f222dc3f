package io.corduroy.faults.outage;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import jakarta.jms.Connection;
import jakarta.jms.InvalidClientIDException;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** An application that has vanished without closing does not keep its successor from its durable subscriptions. */
class RestartedSubscriberTest extends OutageFixture {
    /** Enough to lie on several partitions. */
    private static final int TOPICS = 8;

    RestartedSubscriberTest() throws IOException, JMSException {}

    @Test
    void theConnectionThatGetsTheClientIdOpensAllItsSubscriptions() throws Exception {
        Connection vanished = new CorduroyConnectionFactory(patientUrl(proxy, "closeTimeoutMs=0")).createConnection();
        vanished.setClientID(name);
        Session before = started(vanished).createSession();
        for (int i = 0; i < TOPICS; i++) {
            before.createDurableSubscriber(before.createTopic(name + i), "audit" + i);
        }
        proxy.refuse();
        vanished.close();

        Session after = started(successor()).createSession();

        for (int i = 0; i < TOPICS; i++) {
            Topic topic = after.createTopic(name + i);
            MessageConsumer consumer = after.createDurableSubscriber(topic, "audit" + i);
            directSession.createProducer(topic).send(directSession.createMessage());
            assertThat(consumer.receive(WAIT_MS)).as("subscription %d", i).isNotNull();
        }
    }

    /** The identifier is free as soon as the broker has seen the link close. */
    private Connection successor() throws JMSException {
        while (true) {
            Connection connection = connectDirectly();
            try {
                connection.setClientID(name);
                return connection;
            } catch (InvalidClientIDException e) {
                connection.close();
            }
        }
    }
}
