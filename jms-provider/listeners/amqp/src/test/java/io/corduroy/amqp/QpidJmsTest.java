package io.corduroy.amqp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.harness.Await;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.InvalidClientIDRuntimeException;
import jakarta.jms.InvalidDestinationRuntimeException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.Topic;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.apache.qpid.jms.JmsQueue;
import org.apache.qpid.jms.JmsTopic;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The main features through Qpid JMS. A star marks a redelivery. */
@Tag("slow")
class QpidJmsTest extends ListenerFixture {
    private static final Queue DEAD = new JmsQueue("DLQ");
    private static final Queue EXPIRED = new JmsQueue("expired");

    @SuppressWarnings("NullAway.Init")
    private JMSContext context;

    QpidJmsTest() {
        super(Map.of("destinations.defaults.max-deliveries", "3", "destinations.defaults.expiry-queue", "expired"));
    }

    @BeforeEach
    void openContext() {
        context = connect("");
    }

    @Test
    void commitsAndRollsBackReceiptsWithSends() throws JMSException {
        send(queue(), "a", "b");
        JMSConsumer results = context.createConsumer(topic());
        JMSContext transacted = connect("", JMSContext.SESSION_TRANSACTED);
        JMSConsumer consumer = transacted.createConsumer(queue());

        transacted.createProducer().send(topic(), next(consumer));
        transacted.rollback();
        transacted.createProducer().send(topic(), next(consumer));
        transacted.commit();
        transacted.close();

        assertThat(next(results)).isEqualTo("a*");
        assertThat(rest(results)).isEmpty();
        assertThat(rest(context.createConsumer(queue()))).containsExactly("b");
    }

    @Test
    void deadLettersOnlyTheMessageThatIsRolledBack() throws JMSException {
        send(queue(), "bad", "good");
        JMSContext transacted = connect("", JMSContext.SESSION_TRANSACTED);
        JMSConsumer consumer = transacted.createConsumer(queue());

        for (String expected : List.of("bad", "bad*", "bad*")) {
            assertThat(next(consumer)).isEqualTo(expected);
            transacted.rollback();
        }

        assertThat(next(consumer)).isEqualTo("good");
        assertThat(next(context.createConsumer(DEAD))).isEqualTo("bad");
    }

    /** The TCK relies on this. An empty receive drains the link, and the next send closely follows the new credit. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCompetitorKeepsItsTurnAfterAnEmptyReceive(boolean shared) throws JMSException {
        List<JMSConsumer> consumers = IntStream.range(0, 2)
                .mapToObj(
                        i -> shared ? context.createSharedConsumer(topic(), "turns") : context.createConsumer(queue()))
                .toList();
        JMSProducer producer = context.createProducer().setDeliveryMode(DeliveryMode.NON_PERSISTENT);

        for (int i = 0; i < 1_000; i++) {
            JMSConsumer due = consumers.get(i % 2);
            assertThat(due.receiveNoWait()).isNull();
            producer.send(shared ? topic() : queue(), "m" + i);
            assertThat(next(due)).isEqualTo("m" + i);
        }
    }

    @Test
    void competitorsShareAPartitionedQueueEvenlyAfterAnEmptyReceive() throws Exception {
        createQueue(Map.of("partitions", "4"));
        List<JMSConsumer> consumers = List.of(context.createConsumer(queue()), context.createConsumer(queue()));
        consumers.forEach(each -> assertThat(each.receiveNoWait()).isNull());

        for (int session = 0; session < 4; session++) {
            try (JMSContext sender = context.createContext(JMSContext.AUTO_ACKNOWLEDGE)) {
                IntStream.range(0, 10).forEach(i -> sender.createProducer().send(queue(), "m" + i));
            }
        }

        assertThat(consumers).allSatisfy(each -> assertThat(rest(each)).hasSizeBetween(16, 24));
    }

    /** As JmsTemplate.receive does. Each consumer prefetches all the other messages. */
    @ParameterizedTest
    @CsvSource({
        "0,consumer",
        "1,consumer",
        "2,consumer",
        "0,session",
        "1,session",
        "2,session",
        "0,connection",
        "1,connection",
        "2,connection"
    })
    void aConsumerPerMessageCausesNoRedelivery(int mode, String closed) throws JMSException {
        String[] texts = IntStream.range(0, 6).mapToObj(Integer::toString).toArray(String[]::new);
        send(queue(), texts);

        for (String text : texts) {
            try (JMSContext own = closed.equals("connection") ? connect("", mode) : context.createContext(mode)) {
                JMSConsumer consumer = own.createConsumer(queue());
                assertThat(next(consumer)).isEqualTo(text);
                if (own.getTransacted()) {
                    own.commit();
                }
                own.acknowledge();
                if (closed.equals("consumer")) {
                    consumer.close();
                }
            }
        }

        assertThat(browse(queue(), "")).isEmpty();
        assertThat(browse(DEAD, "")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0,false", "2,false", "0,true", "2,true"})
    void closingRedeliversWhatTheApplicationHasSeen(int mode, boolean wholeConnection) throws JMSException {
        send(queue(), "a", "b");

        try (JMSContext own = wholeConnection ? connect("", mode) : context.createContext(mode)) {
            assertThat(next(own.createConsumer(queue()))).isEqualTo("a");
        }

        assertThat(rest(context.createConsumer(queue()))).containsExactly("a*", "b");
    }

    @ParameterizedTest
    @CsvSource({"false,jms.clientID=a", "true,jms.clientID=b", "true,''"})
    void aDurableSubscriptionLastsUntilItIsUnsubscribed(boolean shared, String options) throws JMSException {
        try (JMSContext first = connect(options)) {
            subscribe(first, shared);
        }
        send(topic(), "kept");
        JMSContext second = connect(options);
        assertThat(rest(subscribe(second, shared))).containsExactly("kept");
        send(topic(), "dropped");

        second.unsubscribe(queue);

        assertThatThrownBy(() -> second.unsubscribe(queue)).isInstanceOf(InvalidDestinationRuntimeException.class);
        assertThat(rest(subscribe(second, shared))).isEmpty();
    }

    @Test
    void refusesToUnsubscribeWhatAnotherConnectionUses() throws JMSException {
        JMSConsumer active = subscribe(connect(""), true);

        assertThatThrownBy(() -> context.unsubscribe(queue)).isInstanceOf(JMSRuntimeException.class);

        send(topic(), "a");
        assertThat(next(active)).isEqualTo("a");
    }

    @Test
    void consumersOfASharedSubscriptionCompete() throws JMSException {
        JMSConsumer first = connect("jms.prefetchPolicy.all=0").createSharedConsumer(topic(), queue);
        JMSConsumer second = connect("jms.prefetchPolicy.all=0").createSharedConsumer(topic(), queue);

        send(topic(), "a", "b", "c");

        assertThat(List.of(next(first), next(second), next(first))).containsExactly("a", "b", "c");
    }

    @Test
    void aClientIdHasOneConnection() {
        context.setClientID(queue);

        assertThatThrownBy(() -> connect("").setClientID(queue)).isInstanceOf(InvalidClientIDRuntimeException.class);
    }

    @Test
    void routesToWildcardsAndVirtualTopicQueues() throws JMSException {
        Topic virtual = new JmsTopic("VirtualTopic.Orders");
        JMSConsumer wildcard = context.createSharedDurableConsumer(new JmsTopic("VirtualTopic.>"), queue);
        JMSConsumer bound = context.createConsumer(new JmsQueue("Consumer.A.VirtualTopic.Orders"));

        send(topic(), "other");
        send(virtual, "a");

        assertThat(wildcard.receive(WAIT_MS).getJMSDestination()).isEqualTo(virtual);
        assertThat(next(bound)).isEqualTo("a");
        wildcard.close();
        context.unsubscribe(queue);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void repliesToATemporaryDestination(boolean isTopic) throws JMSException {
        JMSContext requester = connect("");
        Destination temporary = isTopic ? requester.createTemporaryTopic() : requester.createTemporaryQueue();
        JMSConsumer replies = requester.createConsumer(temporary);
        requester.createProducer().setJMSReplyTo(temporary).send(queue(), "request");

        send(context.createConsumer(queue()).receive(WAIT_MS).getJMSReplyTo(), "reply");

        assertThat(next(replies)).isEqualTo("reply");
    }

    @Test
    void refusesAReplyToADeletedTemporaryQueue() throws JMSException {
        TemporaryQueue temporary = connect("").createTemporaryQueue();
        context.createProducer().setJMSReplyTo(temporary).send(queue(), "request");
        Destination replyTo = context.createConsumer(queue()).receive(WAIT_MS).getJMSReplyTo();

        temporary.delete();

        assertThatThrownBy(() -> send(replyTo, "late")).isInstanceOf(InvalidDestinationRuntimeException.class);
    }

    @Test
    void browsesWithoutConsuming() throws JMSException {
        send(queue(), "a", "b");
        context.createProducer().setProperty("wanted", true).send(queue(), "c");

        assertThat(browse(queue(), "")).containsExactly("a", "b", "c");
        assertThat(browse(queue(), "wanted")).containsExactly("c");
        assertThat(rest(context.createConsumer(queue()))).containsExactly("a", "b", "c");
    }

    @Test
    void delaysDelivery() throws JMSException {
        JMSConsumer consumer = context.createConsumer(queue());
        context.createProducer().setDeliveryDelay(3_600_000).send(queue(), "later");
        context.createProducer().setDeliveryDelay(100).send(queue(), "soon");

        Message message = consumer.receive(WAIT_MS);

        assertThat(message.getJMSDeliveryTime()).isBetween(message.getJMSTimestamp() + 100, System.currentTimeMillis());
        assertThat(rest(consumer)).isEmpty();
    }

    @Test
    void keepsAGroupWithOneConsumer() throws JMSException {
        JMSConsumer first = connect("jms.prefetchPolicy.all=0").createConsumer(queue());
        JMSConsumer second = connect("jms.prefetchPolicy.all=0").createConsumer(queue());

        for (String text : List.of("a1", "a2", "b1")) {
            context.createProducer()
                    .setProperty("JMSXGroupID", text.substring(0, 1))
                    .send(queue(), text);
        }

        assertThat(List.of(next(first), next(second), next(first))).containsExactly("a1", "b1", "a2");
    }

    @Test
    void carriesALargeMessage() {
        byte[] body = new byte[5 << 20];
        new Random(1).nextBytes(body);

        context.createProducer().send(queue(), body);

        assertThat(context.createConsumer(queue()).receiveBody(byte[].class, WAIT_MS))
                .isEqualTo(body);
    }

    @ParameterizedTest
    @ValueSource(strings = {"jms.prefetchPolicy.all=0", ""})
    void expiresAMessageInTheQueueOrInThePrefetch(String options) throws JMSException {
        JMSConsumer consumer = connect(options).createConsumer(queue());
        Message message = context.createTextMessage("old");
        context.createProducer().setTimeToLive(100).send(queue(), message);
        send(queue(), "new");

        Await.until("it has expired", () -> System.currentTimeMillis() > message.getJMSExpiration());

        assertThat(next(consumer)).isEqualTo("new");
        assertThat(next(context.createConsumer(EXPIRED))).isEqualTo("old");
        assertThat(browse(DEAD, "")).isEmpty();
    }

    private JMSContext connect(String options) {
        return connect(options, JMSContext.AUTO_ACKNOWLEDGE);
    }

    private JMSContext connect(String options, int mode) {
        return closedLater(new JmsConnectionFactory(url() + "?" + options).createContext(mode));
    }

    private Queue queue() {
        return new JmsQueue(queue);
    }

    private Topic topic() {
        return new JmsTopic("t" + queue);
    }

    private JMSConsumer subscribe(JMSContext in, boolean shared) {
        return shared ? in.createSharedDurableConsumer(topic(), queue) : in.createDurableConsumer(topic(), queue);
    }

    private void send(Destination to, String... texts) {
        for (String text : texts) {
            context.createProducer().send(to, text);
        }
    }

    private List<String> browse(Queue browsed, String selector) throws JMSException {
        List<String> found = new ArrayList<>();
        try (QueueBrowser browser = context.createBrowser(browsed, selector)) {
            for (Enumeration<?> all = browser.getEnumeration(); all.hasMoreElements(); ) {
                found.add(show((Message) all.nextElement()));
            }
        }
        return found;
    }

    private static String next(JMSConsumer consumer) throws JMSException {
        return show(Objects.requireNonNull(consumer.receive(WAIT_MS), "no message arrived"));
    }

    /** Consumes what is available, and closes the consumer. */
    private static List<String> rest(JMSConsumer consumer) throws JMSException {
        List<String> found = new ArrayList<>();
        try (consumer) {
            for (Message message = consumer.receiveNoWait(); message != null; message = consumer.receiveNoWait()) {
                found.add(show(message));
            }
        }
        return found;
    }

    private static String show(Message message) throws JMSException {
        return message.getBody(String.class) + (message.getJMSRedelivered() ? "*" : "");
    }

    /** The policy would reject a prefetched message that had been counted. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "jms.prefetchPolicy.all=1",
                "jms.prefetchPolicy.all=0&jms.presettlePolicy.presettleConsumers=true",
                "jms.localMessagePriority=true",
                "jms.localMessageExpiry=false",
                "jms.receiveLocalOnly=true&jms.forceAsyncAcks=true"
            })
    void noOptionChargesThePrefetchOfShortConnections(String options) throws JMSException {
        send(queue(), "a", "b", "c", "d");

        for (String text : List.of("a", "b", "c", "d")) {
            try (JMSContext own =
                    connect(options + "&jms.redeliveryPolicy.maxRedeliveries=0", JMSContext.CLIENT_ACKNOWLEDGE)) {
                assertThat(next(own.createConsumer(queue()))).isEqualTo(text);
                own.acknowledge();
            }
        }
    }
}
