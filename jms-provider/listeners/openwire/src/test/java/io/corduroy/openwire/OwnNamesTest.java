package io.corduroy.openwire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.TemporaryQueue;
import org.apache.activemq.command.ActiveMQTempQueue;
import org.junit.jupiter.api.Test;

/** The message IDs and temporary names that Classic's client assigns itself. */
class OwnNamesTest extends ListenerFixture {
    @Test
    void aDeletedTemporaryQueueIsGone() throws JMSException {
        TemporaryQueue replies = session().createTemporaryQueue();
        Queue same = new ActiveMQTempQueue(replies.getQueueName());
        Session other = session("jms.watchTopicAdvisories=false", Session.AUTO_ACKNOWLEDGE);

        replies.delete();

        assertThatThrownBy(() -> other.createProducer(same).send(other.createMessage()))
                .isInstanceOf(InvalidDestinationException.class);
    }

    @Test
    void ourClientSelectsByTheSendersIdAndForwardsUnderANewOne() throws JMSException {
        Session classic = session();
        Message sent = classic.createTextMessage("x");
        classic.createProducer(queue).send(sent);
        Session ours = ours("");
        Queue same = ours.createQueue(queue.getQueueName());

        Message received = next(ours.createConsumer(same, "JMSMessageID = '" + sent.getJMSMessageID() + "'"));
        assertThat(received.getJMSMessageID()).isEqualTo(sent.getJMSMessageID());
        ours.createProducer(same).send(received);

        assertThat(next(ours.createConsumer(same)).getJMSMessageID())
                .isEqualTo(received.getJMSMessageID())
                .isNotEqualTo(sent.getJMSMessageID());
    }
}
