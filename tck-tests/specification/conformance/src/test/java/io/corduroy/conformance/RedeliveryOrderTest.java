package io.corduroy.conformance;

import static io.corduroy.conformance.Broker.send;
import static io.corduroy.conformance.Broker.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.conformance.Broker.Reach;
import io.corduroy.conformance.container.BranchName;
import jakarta.jms.Connection;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import jakarta.jms.XASession;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import javax.transaction.xa.XAResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A sole consumer gets its released messages before any later one, with a backlog beyond its prefetch (6.2.10). */
@Tag("slow")
class RedeliveryOrderTest {
    private static final int BACKLOG = 1_000;
    private static final long WAIT_MS = 20_000;

    private final Broker broker = Broker.reached(Reach.TCP, 4);
    private final Session sender = broker.connect().createSession(Session.SESSION_TRANSACTED);
    private final Queue queue = sender.createQueue("orders");

    RedeliveryOrderTest() throws IOException, JMSException {}

    @AfterEach
    void close() throws JMSException {
        broker.close();
    }

    private static List<String> numbers(int from, int to) {
        return IntStream.range(from, to).mapToObj(String::valueOf).toList();
    }

    private void fill(Destination destination) throws JMSException {
        send(sender, destination, numbers(0, BACKLOG).toArray(String[]::new));
        sender.commit();
    }

    private static List<String> take(MessageConsumer consumer, int count) throws JMSException {
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            texts.add(text(consumer.receive(WAIT_MS)));
        }
        return texts;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 33, 300})
    void afterARollbackOnlyTheReceivedMessagesAreFlagged(int received) throws JMSException {
        fill(queue);
        Session session = broker.connect().createSession(Session.SESSION_TRANSACTED);
        MessageConsumer consumer = session.createConsumer(queue);
        take(consumer, received);

        session.rollback();

        for (int i = 0; i < BACKLOG; i++) {
            Message message = consumer.receive(WAIT_MS);
            assertThat(text(message)).isEqualTo(String.valueOf(i));
            assertThat(message.getIntProperty("JMSXDeliveryCount")).isEqualTo(i < received ? 2 : 1);
        }
    }

    @Test
    void afterARecoverOnADurableSubscription() throws JMSException {
        Topic topic = sender.createTopic("news");
        Session session = broker.connect().createSession(Session.CLIENT_ACKNOWLEDGE);
        MessageConsumer consumer = session.createSharedDurableConsumer(topic, "reader");
        fill(topic);
        take(consumer, 2);

        session.recover();

        assertThat(text(consumer.receiveNoWait())).isEqualTo("0");
        assertThat(take(consumer, BACKLOG - 1)).isEqualTo(numbers(1, BACKLOG));
    }

    @Test
    void afterAListenerHasThrown() throws Exception {
        fill(queue);
        BlockingQueue<String> seen = new LinkedBlockingQueue<>();
        boolean[] failed = {false};

        broker.connect().createSession().createConsumer(queue).setMessageListener(message -> {
            seen.add(text(message));
            if (!failed[0]) {
                failed[0] = true;
                throw new IllegalStateException("the first attempt fails");
            }
        });

        assertThat(seen.poll(WAIT_MS, TimeUnit.MILLISECONDS)).isEqualTo("0");
        for (String expected : numbers(0, BACKLOG)) {
            assertThat(seen.poll(WAIT_MS, TimeUnit.MILLISECONDS)).isEqualTo(expected);
        }
    }

    @Test
    void whenTheSessionHasReplacedItsConsumer() throws JMSException {
        fill(queue);
        Session session = broker.connect().createSession(Session.SESSION_TRANSACTED);
        try (MessageConsumer first = session.createConsumer(queue)) {
            take(first, 1);
        }
        MessageConsumer second = session.createConsumer(queue);
        take(second, 1);

        session.rollback();

        assertThat(take(second, BACKLOG)).isEqualTo(numbers(0, BACKLOG));
    }

    @Test
    void whenUrgentMessagesWaitForTheFreedCredit() throws JMSException {
        fill(queue);
        Session session = broker.connect().createSession(Session.SESSION_TRANSACTED);
        MessageConsumer consumer = session.createConsumer(queue);
        take(consumer, 1);
        MessageProducer urgent = sender.createProducer(queue);
        urgent.setPriority(9);
        urgent.send(sender.createTextMessage("urgent"));
        sender.commit();

        session.rollback();

        assertThat(take(consumer, BACKLOG + 1))
                .filteredOn(text -> !text.equals("urgent"))
                .isEqualTo(numbers(0, BACKLOG));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void afterABlockingRedeliveryDelay(boolean newSessionEachTime) throws JMSException {
        fill(queue);
        broker.factory.setOption("redeliveryDelayMs", "50");
        broker.factory.setOption("redeliveryBlocking", "true");
        broker.factory.setOption("maxDeliveries", "3");
        Connection connection = broker.connect();
        Session session = connection.createSession(Session.SESSION_TRANSACTED);
        MessageConsumer consumer = session.createConsumer(queue);

        for (int attempt = 0; attempt < 3; attempt++) {
            assertThat(take(consumer, 1)).containsExactly("0");
            session.rollback();
            if (newSessionEachTime) {
                session.close();
                session = connection.createSession(Session.SESSION_TRANSACTED);
                consumer = session.createConsumer(queue);
            }
        }

        assertThat(take(consumer, BACKLOG - 1)).isEqualTo(numbers(1, BACKLOG));
    }

    /** One partition decides the branch; the others learn the outcome from it. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void afterTheRollbackOfAnXABranchOverSeveralPartitions(boolean prepared) throws Exception {
        XASession session = broker.connectXA().createXASession();
        XAResource resource = session.getXAResource();
        List<MessageConsumer> consumers = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            fill(sender.createQueue("orders" + i));
            consumers.add(session.createConsumer(session.createQueue("orders" + i)));
        }
        BranchName branch = BranchName.next();
        resource.start(branch, XAResource.TMNOFLAGS);
        for (MessageConsumer consumer : consumers) {
            take(consumer, 2);
        }
        resource.end(branch, XAResource.TMSUCCESS);
        if (prepared) {
            resource.prepare(branch);
        }

        resource.rollback(branch);

        resource.start(BranchName.next(), XAResource.TMNOFLAGS);
        for (MessageConsumer consumer : consumers) {
            assertThat(take(consumer, 50)).isEqualTo(numbers(0, 50));
        }
    }

    private void sendOfGroup(String group, String text) throws JMSException {
        Message message = sender.createTextMessage(text);
        message.setStringProperty("JMSXGroupID", group);
        sender.createProducer(queue).send(message);
        sender.commit();
    }

    @Test
    void noGroupPassesOneThatTheSameSessionHasInAPreparedBranch() throws Exception {
        XASession session = broker.connectXA().createXASession();
        XAResource resource = session.getXAResource();
        MessageConsumer consumer = session.createConsumer(queue);
        sendOfGroup("a", "a1");
        BranchName branch = BranchName.next();
        resource.start(branch, XAResource.TMNOFLAGS);
        take(consumer, 1);
        resource.end(branch, XAResource.TMSUCCESS);
        resource.prepare(branch);

        sendOfGroup("a", "a2");
        sendOfGroup("b", "b1");
        resource.commit(branch, false);

        resource.start(BranchName.next(), XAResource.TMNOFLAGS);
        assertThat(take(consumer, 2)).containsExactly("a2", "b1");
    }

    @Test
    void aGroupWaitsForTheRedeliveryDelayOfAPreparedBranch() throws Exception {
        broker.factory.setOption("redeliveryDelayMs", "200");
        sendOfGroup("a", "a1");
        sendOfGroup("a", "a2");
        XASession session = broker.connectXA().createXASession();
        XAResource resource = session.getXAResource();
        MessageConsumer consumer = session.createConsumer(queue);
        BranchName branch = BranchName.next();
        resource.start(branch, XAResource.TMNOFLAGS);
        take(consumer, 1);
        resource.end(branch, XAResource.TMSUCCESS);
        resource.prepare(branch);

        resource.rollback(branch);

        resource.start(BranchName.next(), XAResource.TMNOFLAGS);
        assertThat(take(consumer, 2)).containsExactly("a1", "a2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRecalledGroupDoesNotMoveToAConsumerThatIsFurtherOn(boolean stop) throws JMSException {
        Connection connection = broker.connect();
        Session session = connection.createSession(Session.SESSION_TRANSACTED);
        MessageConsumer first = session.createConsumer(queue);
        assertThat(first.receiveNoWait()).isNull();
        sendOfGroup("a", "a1");
        sendOfGroup("b", "b1");
        take(first, 1);
        MessageConsumer second = broker.connect().createSession().createConsumer(queue);
        assertThat(second.receiveNoWait()).isNull();
        sendOfGroup("c", "c1");
        sendOfGroup("d", "d1");
        take(second, 1);

        if (stop) {
            connection.stop();
        } else {
            session.rollback();
        }
        sendOfGroup("b", "b2");
        sendOfGroup("e", "e1");

        assertThat(take(second, 1).get(0)).doesNotStartWith("b");
        connection.start();
        assertThat(take(first, stop ? 1 : 2)).endsWith("b1");
    }

    @Test
    void aLowerPriorityDoesNotPassWhatWasRolledBack() throws JMSException {
        MessageProducer producer = sender.createProducer(queue);
        for (int priority : List.of(9, 7)) {
            producer.setPriority(priority);
            producer.send(sender.createTextMessage("priority " + priority));
        }
        fill(queue);
        Session session = broker.connect().createSession(Session.SESSION_TRANSACTED);
        MessageConsumer consumer = session.createConsumer(queue);
        take(consumer, 1);

        session.rollback();

        assertThat(take(consumer, 3)).containsExactly("priority 9", "priority 7", "0");
    }

    @Test
    void aSharedSubscriptionEndsWithItsLastConsumerThoughItsSessionHoldsAMessage() throws JMSException {
        Topic topic = sender.createTopic("news");
        Session session = broker.connect().createSession(Session.SESSION_TRANSACTED);
        try (MessageConsumer first = session.createSharedConsumer(topic, "readers")) {
            fill(topic);
            take(first, 1);
        }

        MessageConsumer second = session.createSharedConsumer(topic, "readers");
        session.commit();
        send(sender, topic, "new");
        sender.commit();

        assertThat(take(second, 1)).containsExactly("new");
    }

    @Test
    void aClosedConsumersMessagesDoNotWaitForAStoppedBystander() throws JMSException {
        List<Connection> connections = List.of(broker.connect(), broker.connect(), broker.connect());
        List<MessageConsumer> consumers = new ArrayList<>();
        for (Connection connection : connections) {
            consumers.add(connection.createSession().createConsumer(queue));
            assertThat(consumers.get(consumers.size() - 1).receiveNoWait()).isNull();
        }
        send(sender, queue, numbers(0, 12).toArray(String[]::new));
        sender.commit();
        assertThat(take(consumers.get(2), 4)).containsExactly("2", "5", "8", "11");

        connections.get(0).stop();
        connections.get(1).close();

        assertThat(take(consumers.get(2), 4)).containsExactly("1", "4", "7", "10");
    }
}
