package io.corduroy.conformance;

import static io.corduroy.conformance.Broker.send;
import static io.corduroy.conformance.Broker.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.AdminConnection;
import io.corduroy.protocol.AdminVerb;
import jakarta.jms.Connection;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The destination setting {@code exclusive} applies to consumers that do not ask for it. */
@Tag("slow")
class ExclusiveSettingTest {
    private final Broker broker = Broker.withPartitions(2);
    private final Connection connection;
    private final Session session;
    private final Queue orders;

    ExclusiveSettingTest() throws JMSException {
        connection = broker.connect();
        session = connection.createSession();
        orders = session.createQueue("orders");
    }

    @AfterEach
    void close() throws JMSException {
        broker.close();
    }

    @Test
    void aQueueHasOneActiveConsumer() throws JMSException {
        set(AdminVerb.QUEUE_CREATE, true);

        assertTakeOver(orders, consume(orders), consume(orders));
    }

    @Test
    void eachSubscriptionOfATopicHasOneActiveConsumer() throws JMSException {
        set(AdminVerb.TOPIC_CREATE, true);
        Topic topic = session.createTopic("orders");
        MessageConsumer unshared = consume(topic);

        assertTakeOver(
                topic,
                broker.connect().createSession().createSharedDurableConsumer(topic, "billing"),
                broker.connect().createSession().createSharedDurableConsumer(topic, "billing"));
        assertThat(text(unshared.receive())).isEqualTo("1");
    }

    @Test
    void aConsumerThatAsksToBeExclusiveComesFirst() throws JMSException {
        set(AdminVerb.QUEUE_CREATE, true);
        MessageConsumer plain = consume(orders);
        broker.factory.setOption("exclusive", "true");

        assertTakeOver(orders, consume(orders), plain);
    }

    @Test
    void whenItIsTurnedOnTheConsumerThatHoldsMessagesContinues() throws JMSException {
        broker.factory.setOption("prefetch", "0");
        MessageConsumer first = consume(orders);
        MessageConsumer second =
                broker.connect().createSession(Session.CLIENT_ACKNOWLEDGE).createConsumer(orders);
        send(session, orders, "held");
        assertThat(text(second.receive())).isEqualTo("held");

        set(AdminVerb.QUEUE_ALTER, true);
        send(session, orders, "next");

        assertThat(first.receiveNoWait()).isNull();
        assertThat(text(second.receive())).isEqualTo("next");
    }

    @ParameterizedTest
    @ValueSource(ints = {Session.CLIENT_ACKNOWLEDGE, Session.SESSION_TRANSACTED})
    void whenItIsTurnedOnAmongSeveralUnfinishedBatchesTheFirstContinues(int mode) throws JMSException {
        broker.factory.setOption("prefetch", "0");
        MessageConsumer first = broker.connect().createSession(mode).createConsumer(orders);
        MessageConsumer second = broker.connect().createSession(mode).createConsumer(orders);
        send(session, orders, "1", "2");
        assertThat(text(first.receive())).isEqualTo("1");
        assertThat(text(second.receive())).isEqualTo("2");

        set(AdminVerb.QUEUE_ALTER, true);
        send(session, orders, "3");

        assertThat(second.receiveNoWait()).isNull();
        assertThat(text(first.receiveNoWait())).isEqualTo("3");
    }

    @Test
    void whenItIsTurnedOffTheStandbyGetsTheBacklog() throws JMSException {
        set(AdminVerb.QUEUE_CREATE, true);
        broker.factory.setOption("prefetch", "0");
        consume(orders);
        broker.factory.setOption("prefetch", "10");
        MessageConsumer standby = consume(orders);
        send(session, orders, "waiting");
        assertThat(standby.receiveNoWait()).isNull();

        set(AdminVerb.QUEUE_ALTER, false);

        assertThat(text(standby.receive())).isEqualTo("waiting");
    }

    private void assertTakeOver(Destination destination, MessageConsumer active, MessageConsumer standby)
            throws JMSException {
        send(session, destination, "1", "2", "3", "4");
        assertThat(standby.receiveNoWait()).isNull();
        assertThat(text(active.receive())).isEqualTo("1");
        assertThat(text(active.receive())).isEqualTo("2");

        active.close();

        assertThat(text(standby.receive())).isEqualTo("3");
        assertThat(text(standby.receive())).isEqualTo("4");
    }

    private MessageConsumer consume(Destination destination) throws JMSException {
        return broker.connect().createSession().createConsumer(destination);
    }

    private void set(AdminVerb verb, boolean exclusive) throws JMSException {
        ((AdminConnection) connection)
                .administer(verb, Map.of("name", "orders", "exclusive", String.valueOf(exclusive)));
    }
}
