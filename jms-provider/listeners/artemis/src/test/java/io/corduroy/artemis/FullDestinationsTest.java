package io.corduroy.artemis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.corduroy.harness.ArtemisClient;
import io.corduroy.harness.Await;
import io.corduroy.harness.CorePackets;
import io.corduroy.protocol.AdminVerb;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A limit holds however a client opens its sessions, and however many destinations it fills. */
@Tag("slow")
class FullDestinationsTest extends CoreFixture {
    private static final String TEXT = "x".repeat(500);

    /** As Spring's template sends without a cache. */
    private static void sendAlone(ConnectionFactory factory, Destination to, String text, int mode)
            throws JMSException {
        try (Connection connection = factory.createConnection()) {
            Session session = connection.createSession();
            Message message = session.createTextMessage(text);
            message.setStringProperty("JMSXGroupID", "g");
            session.createProducer(to).send(message, mode, Message.DEFAULT_PRIORITY, 0);
        }
    }

    private static long returnedOf(int count, ConnectionFactory factory, Destination to, int mode) {
        return IntStream.range(0, count)
                .filter(i -> catchThrowable(() -> sendAlone(factory, to, TEXT, mode)) == null)
                .count();
    }

    private int stat(String column) {
        try {
            return Integer.parseInt(administer(AdminVerb.QUEUE_STAT, Map.of("name", name))
                    .get(0)
                    .getOrDefault(column, ""));
        } catch (JMSException e) {
            throw new AssertionError(e);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"max-messages=3 1", "max-bytes=2KiB 1", "max-messages=3 4"})
    void aRejectingQueueHasEveryMessageWhoseSendHasReturned(String limitAndPartitions) throws JMSException {
        String[] parts = limitAndPartitions.split("[= ]", 3);
        administer(AdminVerb.QUEUE_CREATE, Map.of("name", name, parts[0], parts[1], "partitions", parts[2]));
        ConnectionFactory factory = factory("");

        long returned = returnedOf(12, factory, queue(), DeliveryMode.NON_PERSISTENT);

        assertThat(returned).isBetween(2L, 4L);
        assertThat(rest()).hasSize((int) returned);
        Await.until("there is room", () -> returnedOf(1, factory, queue(), DeliveryMode.NON_PERSISTENT) == 1);
    }

    @Test
    void persistentSendsThatWaitForNothingThrowAfterTheFirstRejection() throws JMSException {
        administer(AdminVerb.QUEUE_CREATE, Map.of("name", name, "max-messages", "3"));

        assertThat(returnedOf(12, factory("blockOnDurableSend=false"), queue(), DeliveryMode.PERSISTENT))
                .isEqualTo(4);
    }

    @Test
    void aFullSubscriptionWithASelectorStopsTheSends() throws JMSException {
        administer(AdminVerb.TOPIC_CREATE, Map.of("name", name, "subscription-limits", "durable=3:reject"));
        Session session = session();
        Topic topic = session.createTopic(name);
        session.createSharedDurableConsumer(topic, name, "JMSXGroupID = 'g'").close();

        long returned = returnedOf(12, factory(""), topic, DeliveryMode.NON_PERSISTENT);

        assertThat(returned).isEqualTo(4);
        assertThat(available(session.createSharedDurableConsumer(topic, name, "JMSXGroupID = 'g'")))
                .hasSize(4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "4"})
    void aBlockingQueueHoldsUpTheNextConnection(String partitions) throws Exception {
        administer(
                AdminVerb.QUEUE_CREATE,
                Map.of("name", name, "max-messages", "3", "overflow", "block", "partitions", partitions));
        ConnectionFactory factory = factory("");
        List<String> texts = IntStream.range(0, 12).mapToObj(i -> "m" + i).toList();
        for (String text : texts.subList(0, 4)) {
            sendAlone(factory, queue(), text, DeliveryMode.PERSISTENT);
        }
        Await.until("the last connection has left the line", () -> stat("blocked-producers") == 0);
        FutureTask<Void> sending = new FutureTask<>(() -> {
            for (String text : texts.subList(4, texts.size())) {
                sendAlone(factory, queue(), text, DeliveryMode.PERSISTENT);
            }
            return null;
        });

        new Thread(sending).start();

        Await.until("the sender waits or has ended", () -> sending.isDone() || stat("blocked-producers") > 0);
        assertThat(stat("messages")).isEqualTo(4);
        MessageConsumer consumer = session().createConsumer(queue());
        for (String text : texts) {
            assertThat(show(next(consumer))).isEqualTo(text);
        }
        sending.get();
    }

    /** The broker lets a producer wait in 16 lines. */
    @Test
    void oneSessionGetsNoCreditForAnyOfManyBlockingQueues() throws Exception {
        int queues = 20;
        ArtemisClient client =
                closing(new ArtemisClient(URI.create(url("")).getPort())).logIn();
        Session filling = session();
        for (int i = 0; i < queues; i++) {
            administer(AdminVerb.QUEUE_CREATE, Map.of("name", name + i, "max-messages", "1", "overflow", "block"));
            send(filling, filling.createQueue(name + i), "fits", "exceeds");
        }
        administer(AdminVerb.QUEUE_CREATE, Map.of("name", name));

        for (int i = 0; i < queues; i++) {
            client.write(CorePackets.packet(79, CorePackets.SESSION, 1, name + i));
        }

        for (int turn = 0; turn < 20; turn++) {
            client.write(CorePackets.packet(79, CorePackets.SESSION, 2, name));
            assertThat(client.read().orElseThrow().fields().getInt(0)).isEqualTo(2);
        }
        for (int i = 0; i < queues; i++) {
            administer(AdminVerb.QUEUE_ALTER, Map.of("name", name + i, "max-messages", "100"));
        }
        for (int i = 0; i < queues; i++) {
            assertThat(client.read().orElseThrow().fields().getInt(0)).isEqualTo(1);
        }
    }

    @Test
    void oneSessionLearnsOfEachOfManyFullQueues() throws JMSException {
        Session session = session("producerWindowSize=4000", Session.AUTO_ACKNOWLEDGE);
        List<MessageProducer> producers = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            administer(AdminVerb.QUEUE_CREATE, Map.of("name", name + "-" + i, "max-messages", "1"));
            producers.add(session.createProducer(session.createQueue(name + "-" + i)));
        }
        List<Integer> returned = new ArrayList<>();

        for (MessageProducer producer : producers) {
            producer.setDeliveryMode(DeliveryMode.NON_PERSISTENT);
            returned.add((int) IntStream.range(0, 50)
                    .takeWhile(i -> catchThrowable(() -> producer.send(session.createTextMessage(TEXT))) == null)
                    .count());
        }

        assertThat(returned).allMatch(count -> count < 50);
        for (int i = 0; i < producers.size(); i++) {
            assertThat(available(session.createConsumer(session.createQueue(name + "-" + i))))
                    .hasSize(returned.get(i));
        }
    }
}
