package io.corduroy.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.AdminConnection;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.destination.Origin;
import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A PERSISTENT message that fails on a non-durable subscription reaches the dead-letter queue. */
class NonDurableDeadLettersTest {
    private static final int WAIT_MS = 15_000;

    @Test
    void aNonDurableSubscriptionLeavesDeadLettersWhicheverLogHoldsTheMessage() throws IOException, JMSException {
        try (Broker broker = Broker.reached(Broker.Reach.TCP, 2)) {
            Connection connection = broker.connect();
            Session session = connection.createSession();
            ((AdminConnection) connection)
                    .administer(AdminVerb.TOPIC_CREATE, Map.of("name", "prices", "max-deliveries", "1"));
            Topic topic = session.createTopic("prices");
            MessageConsumer deadLetters = session.createConsumer(session.createQueue("DLQ"));
            for (String text : List.of("small", "large".repeat(600_000))) {
                Message sent = session.createTextMessage(text);
                try (Session failing = connection.createSession(Session.SESSION_TRANSACTED)) {
                    MessageConsumer subscriber = failing.createConsumer(topic);
                    session.createProducer(topic).send(sent);
                    assertThat(subscriber.receive(WAIT_MS)).isNotNull();
                    failing.rollback();
                }

                Message dead = deadLetters.receive(WAIT_MS);

                assertThat(dead.getJMSMessageID()).isEqualTo(sent.getJMSMessageID());
                assertThat(dead.getJMSDeliveryMode()).isEqualTo(DeliveryMode.PERSISTENT);
                assertThat(dead.getStringProperty(Origin.DESTINATION_PROPERTY)).isEqualTo("topic://prices");
                assertThat(dead.getBody(String.class)).isEqualTo(text);
            }
        }
    }
}
