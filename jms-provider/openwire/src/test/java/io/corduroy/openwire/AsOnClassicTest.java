package io.corduroy.openwire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.harness.Await;
import jakarta.jms.Connection;
import jakarta.jms.Destination;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.TemporaryQueue;
import java.util.List;
import org.apache.activemq.ActiveMQConnection;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.command.ActiveMQTempQueue;
import org.junit.jupiter.api.Test;

/** Quick cases from the long comparisons with Classic. */
class AsOnClassicTest extends ListenerFixture {
    @Test
    void theConnectionsOfAProcessKnowEachOthersTemporaries() throws Exception {
        var factory = new ActiveMQConnectionFactory(url(""));
        var earlier = (ActiveMQConnection) started(factory.createConnection());
        Connection owner = started(factory.createConnection());
        var temporary = (ActiveMQTempQueue) owner.createSession().createTemporaryQueue();
        var later = (ActiveMQConnection) started(factory.createConnection());

        Await.until("both know it", () -> !earlier.isDeleted(temporary) && !later.isDeleted(temporary));
        assertThat(((ActiveMQConnection) classic("")).isDeleted(temporary)).isTrue();
        owner.close();
        Await.until("both know that it is gone", () -> earlier.isDeleted(temporary) && later.isDeleted(temporary));
    }

    @Test
    void aSelectorsFinalLineBreakEndsItsComment() throws Exception {
        send("a");

        assertThat(show(next(session().createConsumer(queue, "JMSPriority = 4 -- usual\n"))))
                .isEqualTo("a");
    }

    @Test
    void withoutAuthenticationAMessageKeepsTheApplicationsUser() throws Exception {
        Session session = session();
        MessageConsumer consumer = session.createConsumer(queue);
        for (Object user : List.of("clerk", 7)) {
            Message message = session.createMessage();
            message.setObjectProperty("JMSXUserID", user);

            session.createProducer(queue).send(message);

            assertThat(next(consumer).getObjectProperty("JMSXUserID")).isEqualTo(user);
        }
    }

    @Test
    void aProducerReachesAnotherConnectionsTemporaryWithoutAReplyHeader() throws Exception {
        Session owner = session();
        Session other = session();
        for (Destination temporary : List.<Destination>of(owner.createTemporaryQueue(), owner.createTemporaryTopic())) {
            MessageConsumer consumer = owner.createConsumer(temporary);

            other.createProducer(temporary).send(other.createTextMessage("a"));

            assertThat(show(next(consumer))).isEqualTo("a");
        }
    }

    @Test
    void aProducerDoesNotReviveADeletedTemporary() throws Exception {
        TemporaryQueue deleted = session().createTemporaryQueue();
        deleted.delete();
        deleted.delete(); // Classic accepts a repeat
        Session other = session();
        MessageProducer producer = other.createProducer(deleted);

        assertThatThrownBy(() -> producer.send(other.createMessage())).isInstanceOf(InvalidDestinationException.class);
    }
}
