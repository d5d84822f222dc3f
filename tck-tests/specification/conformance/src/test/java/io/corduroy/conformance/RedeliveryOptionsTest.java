package io.corduroy.conformance;

import static io.corduroy.conformance.Broker.send;
import static io.corduroy.conformance.Broker.text;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import org.junit.jupiter.api.Test;

/** What a connection says of messages that come back from its consumers. */
class RedeliveryOptionsTest {

    @Test
    void whatIsRolledBackTooOftenGoesWhereTheConnectionSays() throws JMSException {
        try (Broker broker = new Broker()) {
            broker.factory.setOption("maxDeliveries", "2");
            broker.factory.setOption("deadLetterQueue", "failed");
            Session session = broker.connect().createSession(Session.SESSION_TRANSACTED);
            Queue orders = session.createQueue("orders");
            send(session, orders, "bad");
            session.commit();
            MessageConsumer consumer = session.createConsumer(orders);

            assertThat(text(consumer.receive())).isEqualTo("bad");
            session.rollback();
            assertThat(text(consumer.receive())).isEqualTo("bad");
            session.rollback();

            assertThat(text(session.createConsumer(session.createQueue("failed"))
                            .receive()))
                    .isEqualTo("bad");
        }
    }
}
