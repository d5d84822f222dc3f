package io.corduroy.openwire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.harness.Await;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import org.apache.activemq.ActiveMQConnection;
import org.apache.activemq.command.ActiveMQQueue;
import org.apache.activemq.command.ActiveMQTempTopic;
import org.apache.activemq.command.ActiveMQTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Destinations that applications destroy, or know only by name. */
@Tag("slow")
class DestinationsTest extends ListenerFixture {
    @Test
    void aDestroyedConsumerQueueLosesItsMessagesAndGetsNoMore() throws JMSException {
        ActiveMQConnection connection = (ActiveMQConnection) classic("");
        Session session = connection.createSession();
        ActiveMQTopic events = new ActiveMQTopic("VirtualTopic.events");
        queue = new ActiveMQQueue("Consumer.instance.VirtualTopic.events");
        MessageProducer publisher = session.createProducer(events);
        session.createConsumer(queue).close();
        send("left over");
        assertThatThrownBy(() -> connection.destroyDestination(events)).hasMessageContaining("subscription");

        connection.destroyDestination(wireQueue());
        publisher.send(session.createTextMessage("later"));

        MessageConsumer successor = session().createConsumer(queue);
        publisher.send(session.createTextMessage("new"));
        assertThat(show(next(successor))).isEqualTo("new");
    }

    @Test
    void aDestroyedTopicLosesItsOfflineSubscriptions() throws JMSException {
        ActiveMQConnection connection = (ActiveMQConnection) classic("jms.clientID=reader");
        Session session = connection.createSession();
        ActiveMQTopic news = new ActiveMQTopic("news");
        MessageConsumer subscriber = session.createDurableSubscriber(news, "all");
        session.createProducer(news).send(session.createMessage());
        assertThatThrownBy(() -> connection.destroyDestination(news)).hasMessageContaining("active subscription");
        subscriber.close();

        connection.destroyDestination(news);

        assertThatThrownBy(() -> session.unsubscribe("all")).isInstanceOf(InvalidDestinationException.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anotherProcessSendsToATemporaryTopicByItsName(boolean producerFirst) throws JMSException {
        Session asking = session("jms.connectionIDPrefix=ID:desktop", Session.AUTO_ACKNOWLEDGE);
        ActiveMQConnection worker = (ActiveMQConnection) classic("");
        Session working = worker.createSession();
        MessageProducer early = producerFirst ? working.createProducer(null) : null;
        ActiveMQTempTopic progress = (ActiveMQTempTopic) asking.createTemporaryTopic();
        MessageConsumer display = asking.createConsumer(progress);
        asking.createProducer(queue).send(asking.createTextMessage(progress.getTopicName()));

        String name = show(next(working.createConsumer(queue)));
        (early == null ? working.createProducer(null) : early)
                .send(working.createTopic(name), working.createTextMessage("half"));

        assertThat(show(next(display))).isEqualTo("half");
        display.close();
        progress.delete();
        Await.until("the worker has forgotten it", () -> worker.isDeleted(progress));
    }
}
