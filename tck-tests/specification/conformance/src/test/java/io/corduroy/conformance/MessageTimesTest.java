package io.corduroy.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Times to live and delivery delays at the ends of their ranges. */
class MessageTimesTest {
    private final Broker broker = new Broker();
    private Session session;
    private MessageProducer producer;
    private MessageConsumer consumer;

    @BeforeEach
    void open() throws JMSException {
        session = broker.connect().createSession();
        producer = session.createProducer(session.createQueue("times"));
        consumer = session.createConsumer(session.createQueue("times"));
    }

    @AfterEach
    void close() throws JMSException {
        broker.close();
    }

    @Test
    void theLongestTimeToLiveDoesNotExpire() throws JMSException {
        producer.send(session.createMessage(), DeliveryMode.PERSISTENT, 4, Long.MAX_VALUE);

        assertThat(consumer.receive(Long.MAX_VALUE).getJMSExpiration()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void theLongestDelayHoldsBackOnlyItsOwnMessage() throws JMSException {
        producer.setDeliveryDelay(Long.MAX_VALUE);
        producer.send(session.createTextMessage("never"));
        producer.setDeliveryDelay(1);
        producer.send(session.createTextMessage("soon"));

        assertThat(Broker.text(consumer.receive(10_000))).isEqualTo("soon");
        assertThat(consumer.receiveNoWait()).isNull();
    }

    @Test
    void theEarliestScheduledTimeIsDueAtOnce() throws JMSException {
        Message message = session.createTextMessage("now");
        message.setLongProperty("_AMQ_SCHED_DELIVERY", Long.MIN_VALUE);
        producer.send(message);

        assertThat(Broker.text(consumer.receive(10_000))).isEqualTo("now");
    }

    @Test
    void theTimeToLiveStartsAfterAScheduledDelay() throws JMSException {
        Message message = session.createMessage();
        message.setLongProperty("AMQ_SCHEDULED_DELAY", 50);
        producer.send(message, DeliveryMode.PERSISTENT, 4, 60_000);

        Message received = consumer.receive(10_000);
        assertThat(received.getJMSExpiration() - received.getJMSDeliveryTime()).isEqualTo(60_000);
    }
}
