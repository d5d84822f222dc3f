package io.corduroy.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.CorduroyQueue;
import io.corduroy.client.CorduroyTopic;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import java.lang.reflect.Proxy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An administered object is the destination that it names, wherever the client takes one. */
class AdministeredObjectsTest {
    private final JMSContext context = new CorduroyConnectionFactory("corduroy:embedded:").createContext();
    private final AdministeredQueue queue = new AdministeredQueue();
    private final AdministeredTopic topic = new AdministeredTopic();

    AdministeredObjectsTest() {
        queue.setName("administered");
        topic.setName("administered");
    }

    @AfterEach
    void close() {
        context.close();
    }

    @Test
    void aTopicHasPlainConsumers() {
        JMSConsumer consumer = context.createConsumer(topic);

        context.createProducer().send(topic, "news");

        assertThat(consumer.receiveBody(String.class, 10_000)).isEqualTo("news");
    }

    @Test
    void equalsTheClientsDestinationInBothDirections() {
        Object plainQueue = new CorduroyQueue("administered");
        Object plainTopic = new CorduroyTopic("administered");

        assertThat(plainQueue).isEqualTo(queue).hasSameHashCodeAs(queue).isNotEqualTo(topic);
        assertThat(plainTopic).isEqualTo(topic).hasSameHashCodeAs(topic).isNotEqualTo(queue);
        assertThat((Object) queue)
                .isEqualTo(plainQueue)
                .isNotEqualTo(plainTopic)
                .isNotEqualTo(topic);
        assertThat((Object) topic).isEqualTo(plainTopic).isNotEqualTo(plainQueue);
    }

    /** Servers keep administered objects in maps before they configure them. */
    @Test
    void canBeComparedBeforeItHasAName() {
        Object unnamed = new AdministeredQueue();

        assertThat(unnamed)
                .isEqualTo(new AdministeredQueue())
                .hasSameHashCodeAs(new AdministeredQueue())
                .isNotEqualTo(queue);
        assertThat((Object) new CorduroyQueue("administered")).isNotEqualTo(unnamed);
    }

    @Test
    void onlyOnLibertyHasTheDefaultsOfItsOwnProvider() {
        AdministeredTopic spaced = new AdministeredTopic();
        spaced.setTopicSpace("quotes");
        topic.setTopicSpace("quotes");
        assertThatThrownBy(new AdministeredQueue()::destination).isInstanceOf(IllegalArgumentException.class);

        System.setProperty("wlp.install.dir", "wlp");
        try {
            assertThat(new AdministeredQueue().destination()).isEqualTo(new CorduroyQueue("Default.Queue"));
            assertThat(new AdministeredTopic().destination()).isEqualTo(new CorduroyTopic("Default.Topic"));
            assertThat(spaced.destination()).isEqualTo(new CorduroyTopic("quotes"));
            assertThat(topic.destination()).isEqualTo(new CorduroyTopic("administered"));
        } finally {
            System.clearProperty("wlp.install.dir");
        }
    }

    @Test
    void isKeptAsTheReplyDestinationOfAForeignMessage() throws Exception {
        Message plain = context.createMessage();
        Message foreign = (Message) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Message.class},
                (proxy, method, arguments) ->
                        method.getName().equals("getJMSReplyTo") ? topic : method.invoke(plain, arguments));

        context.createProducer().send(queue, foreign);

        assertThat(context.createConsumer(queue).receive(10_000).getJMSReplyTo())
                .isEqualTo(topic);
    }
}
