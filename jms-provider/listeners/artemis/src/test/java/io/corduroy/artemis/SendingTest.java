package io.corduroy.artemis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.corduroy.harness.Await;
import io.corduroy.protocol.AdminVerb;
import jakarta.jms.BytesMessage;
import jakarta.jms.CompletionListener;
import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.StreamMessage;
import jakarta.jms.Topic;
import jakarta.jms.TransactionRolledBackException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.api.core.client.ClientMessage;
import org.apache.activemq.artemis.api.core.client.ClientSession;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class SendingTest extends CoreFixture {
    @ParameterizedTest
    @ValueSource(strings = {"", "compressLargeMessages=true", "confirmationWindowSize=1000", "producerWindowSize=-1"})
    void aLargeBodyReachesBothClients(String options) throws JMSException {
        byte[] body = new byte[3 << 20];
        new Random(1).nextBytes(body);
        Session session = session(options, Session.AUTO_ACKNOWLEDGE);
        BytesMessage message = session.createBytesMessage();
        message.writeBytes(body);
        session.createProducer(queue()).send(message);
        session.createProducer(queue()).send(message);

        Session plain = ours("&prefetch=0").createSession();
        assertThat(next(plain.createConsumer(plain.createQueue(name))).getBody(byte[].class))
                .isEqualTo(body);
        assertThat(next(session.createConsumer(queue())).getBody(byte[].class)).isEqualTo(body);
    }

    @Test
    void eachScheduledRepeatHasItsOwnId() throws JMSException {
        Session session = session("", Session.AUTO_ACKNOWLEDGE);
        Message message = session.createMessage();
        message.setLongProperty("AMQ_SCHEDULED_PERIOD", 1);
        message.setIntProperty("AMQ_SCHEDULED_REPEAT", 2);
        session.createProducer(queue()).send(message);

        MessageConsumer consumer = session.createConsumer(queue());
        List<String> ids = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            ids.add(next(consumer).getJMSMessageID());
        }

        assertThat(ids).doesNotContainNull().doesNotHaveDuplicates().startsWith(message.getJMSMessageID());
    }

    @Test
    void sessionsOfOneConnectionSendMoreLargeMessagesThanFitAtOnce() throws Exception {
        Connection connection = connect("");
        List<CompletableFuture<?>> sends = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            Session session = connection.createSession();
            BytesMessage message = session.createBytesMessage();
            message.writeBytes(new byte[3 << 20]);
            sends.add(CompletableFuture.runAsync(
                    () -> {
                        try {
                            session.createProducer(queue()).send(message);
                        } catch (JMSException e) {
                            throw new AssertionError(e);
                        }
                    },
                    task -> new Thread(task).start()));
        }

        CompletableFuture.allOf(sends.toArray(CompletableFuture<?>[]::new)).get();

        assertThat(administer(AdminVerb.QUEUE_STAT, Map.of("name", name)).get(0))
                .containsEntry("messages", "8");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "compressLargeMessages=true"})
    void refusesABodyBeyondTheLimitAndGoesOn(String options) throws JMSException {
        Session session = session(options, Session.AUTO_ACKNOWLEDGE);

        assertThatThrownBy(() -> send(session, queue(), "x".repeat(3 << 20)))
                .hasMessageContaining("gateway.max-message-size");

        send(session, queue(), "a");
        assertThat(rest()).containsExactly("a");
    }

    @Test
    void aFailedSendFailsItsTransaction() throws JMSException {
        Session session = session("", Session.SESSION_TRANSACTED);
        send(session, queue(), "a", "x".repeat(3 << 20));

        assertThatThrownBy(session::commit).isInstanceOf(TransactionRolledBackException.class);

        send(session, queue(), "b");
        session.commit();
        assertThat(rest()).containsExactly("b");
    }

    @Test
    void aCompletionListenerLearnsEachOutcome() throws Exception {
        administer(AdminVerb.QUEUE_CREATE, Map.of("name", name, "max-messages", "2", "overflow", "reject"));
        Session session = session("confirmationWindowSize=1", Session.AUTO_ACKNOWLEDGE);
        List<Boolean> outcomes = new CopyOnWriteArrayList<>();
        CompletionListener listener = new CompletionListener() {
            @Override
            public void onCompletion(Message message) {
                outcomes.add(true);
            }

            @Override
            public void onException(Message message, Exception exception) {
                outcomes.add(false);
            }
        };
        MessageProducer producer = session.createProducer(queue());

        for (int i = 0; i < 4; i++) {
            producer.send(session.createTextMessage("m" + i), listener);
        }

        Await.until("all are reported", () -> outcomes.size() == 4);
        assertThat(outcomes).containsExactlyInAnyOrder(true, true, false, false);
        assertThat(rest()).containsExactly("m0", "m1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"max-messages=2", "max-bytes=4KiB"})
    void sendsThatWaitForNothingThrowUntilAFullQueueHasRoom(String limit) throws JMSException {
        String[] setting = limit.split("=", 2);
        administer(AdminVerb.QUEUE_CREATE, Map.of("name", name, setting[0], setting[1], "overflow", "reject"));
        Session session = session("producerWindowSize=4000&blockOnDurableSend=false", Session.AUTO_ACKNOWLEDGE);
        MessageProducer producer = session.createProducer(queue());
        Message message = session.createTextMessage("x".repeat(500));
        Await.until("a send throws", () -> catchThrowable(() -> producer.send(message)) != null);

        long returned = IntStream.range(0, 200)
                .filter(i -> catchThrowable(() -> producer.send(message)) == null)
                .count();

        assertThat(returned)
                .as("a race in the client can keep the credit of a refusal")
                .isLessThan(20);
        assertThat(rest()).isNotEmpty();
        Await.until("a send returns", () -> catchThrowable(() -> producer.send(message)) == null);
        next(session.createConsumer(queue()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"max-messages=2", "max-bytes=4KiB", "subscription-limits=durable=2:reject"})
    void sendsThatWaitForNothingThrowUntilAFullTopicHasRoom(String limit) throws JMSException {
        String[] setting = limit.split("=", 2);
        administer(AdminVerb.TOPIC_CREATE, Map.of("name", name, setting[0], setting[1]));
        Session session = session("producerWindowSize=4000&blockOnDurableSend=false", Session.AUTO_ACKNOWLEDGE);
        Topic topic = session.createTopic(name);
        session.createSharedDurableConsumer(topic, name).close();
        MessageProducer producer = session.createProducer(topic);
        AtomicInteger numbers = new AtomicInteger();
        BooleanSupplier returns = () -> catchThrowable(
                        () -> producer.send(session.createTextMessage("%500d".formatted(numbers.incrementAndGet()))))
                == null;
        Await.until("a send throws", () -> !returns.getAsBoolean());

        long returned =
                IntStream.range(0, 200).filter(i -> returns.getAsBoolean()).count();

        assertThat(returned)
                .as("a race in the client can keep the credit of a refusal")
                .isLessThan(20);
        MessageConsumer subscriber = session().createSharedDurableConsumer(topic, name);
        List<String> received = new ArrayList<>(available(subscriber));
        int whenEmpty = numbers.get();
        Await.until("a later message arrives", () -> {
            assertThatCode(() -> received.addAll(available(subscriber))).doesNotThrowAnyException();
            if (!returns.getAsBoolean()) {
                return false;
            }
            return Integer.parseInt(received.get(received.size() - 1).strip()) > whenEmpty;
        });
        assertThat(received).isSorted().doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "minLargeMessageSize=1000000"})
    void largeSendsThatWaitForNothingThrowUntilThereIsRoom(String options) throws JMSException {
        administer(AdminVerb.QUEUE_CREATE, Map.of("name", name, "max-messages", "1"));
        Session session = session("blockOnDurableSend=false&" + options, Session.AUTO_ACKNOWLEDGE);
        MessageProducer producer = session.createProducer(queue());
        String text = "x".repeat(128 << 10);
        BooleanSupplier returns = () -> catchThrowable(() -> producer.send(session.createTextMessage(text))) == null;
        Await.until("a send throws", () -> !returns.getAsBoolean());

        long returned =
                IntStream.range(0, 100).filter(i -> returns.getAsBoolean()).count();

        assertThat(returned)
                .as("a race in the client can keep the credit of a refusal")
                .isLessThan(20);
        assertThat(rest()).isNotEmpty();
        Await.until("the queue gets another message", () -> {
            boolean returnedNow = returns.getAsBoolean();
            return returnedNow || !stat("messages").equals("0");
        });
        next(session.createConsumer(queue()));
    }

    @Test
    void aFullQueueWithholdsCreditAndNotResponses() throws Exception {
        administer(AdminVerb.QUEUE_CREATE, Map.of("name", name, "max-messages", "2", "overflow", "block"));
        Connection connection = connect("producerWindowSize=4000");
        Session sending = connection.createSession();
        List<String> texts = IntStream.range(0, 100).mapToObj(i -> "m" + i).toList();
        Thread sender = new Thread(() -> {
            try {
                send(sending, queue(), texts.toArray(String[]::new));
            } catch (JMSException e) {
                throw new AssertionError(e);
            }
        });
        sender.start();

        Await.until(
                "the sender waits for credit",
                () -> Stream.of(sender.getStackTrace())
                                .anyMatch(frame -> frame.getMethodName().equals("actualAcquire"))
                        && !"0".equals(stat("blocked-producers")));
        assertThat(Integer.parseInt(stat("messages"))).isBetween(3, 30);

        MessageConsumer consumer = connection.createSession().createConsumer(queue());
        for (String text : texts) {
            assertThat(show(next(consumer))).isEqualTo(text);
        }
        sender.join();
    }

    private String stat(String column) {
        try {
            return administer(AdminVerb.QUEUE_STAT, Map.of("name", name)).get(0).getOrDefault(column, "");
        } catch (JMSException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void headersAndValuesCrossToCorduroysClientAndBack() throws JMSException {
        Session core = session();
        Session plain = ours("").createSession();
        MapMessage sent = core.createMapMessage();
        sent.setString("text", "é\u0000\ud83d\ude00".repeat(2_000));
        sent.setChar("char", 'ß');
        sent.setBytes("bytes", new byte[] {1, 2});
        sent.setJMSCorrelationID("c");
        sent.setJMSType("t");
        sent.setJMSReplyTo(core.createTopic("r"));
        sent.setStringProperty("JMSXGroupID", "g");
        sent.setDoubleProperty("d", 1.5);
        core.createProducer(queue()).send(sent, DeliveryMode.PERSISTENT, 7, 600_000);

        Message there = next(plain.createConsumer(plain.createQueue(name)));
        assertThat(there.getJMSMessageID()).isEqualTo(sent.getJMSMessageID());
        assertThat(there.getJMSExpiration()).isEqualTo(sent.getJMSExpiration());
        assertThat(there.getJMSPriority()).isEqualTo(7);
        plain.createProducer(plain.createQueue(name + ".back")).send(there);
        MapMessage back = (MapMessage) next(core.createConsumer(core.createQueue(name + ".back")));

        assertThat(back.getString("text")).isEqualTo(sent.getString("text"));
        assertThat(back.getChar("char")).isEqualTo('ß');
        assertThat(back.getBytes("bytes")).containsExactly(1, 2);
        assertThat(List.of(back.getJMSCorrelationID(), back.getJMSType(), back.getStringProperty("JMSXGroupID")))
                .containsExactly("c", "t", "g");
        assertThat(back.getJMSReplyTo()).isInstanceOf(Topic.class).isEqualTo(sent.getJMSReplyTo());
        assertThat(back.getDoubleProperty("d")).isEqualTo(1.5);
    }

    @Test
    void aStreamKeepsStringsOfEveryEncoding() throws JMSException {
        Session session = session();
        List<String> texts = IntStream.of(0, 8, 9, 4_094, 4_095)
                .mapToObj(n -> "a\u0000é€".repeat(n).substring(0, n))
                .toList();
        StreamMessage sent = session.createStreamMessage();
        for (String text : texts) {
            sent.writeString(text);
        }
        session.createProducer(queue()).send(sent);

        StreamMessage received = (StreamMessage) next(session.createConsumer(queue()));

        for (String text : texts) {
            assertThat(received.readString()).isEqualTo(text);
        }
    }

    @Test
    void theCoreApiKeepsItsOwnBodiesAndDuplicateIds() throws Exception {
        ClientSession session = coreSession();
        session.createQueue(QueueConfiguration.of(name).setRoutingType(RoutingType.ANYCAST));
        ClientMessage sent = session.createMessage(true);
        sent.getBodyBuffer().writeString("raw");
        sent.putBytesProperty("_AMQ_DUPL_ID", new byte[] {1});
        session.createProducer(name).send(sent);
        session.createProducer(name).send(sent);

        assertThat(session.queueQuery(SimpleString.of(name)).getMessageCount()).isEqualTo(1);
        ClientMessage received = session.createConsumer(name).receiveImmediate();
        assertThat(received.getType()).isZero();
        assertThat(received.getBodyBuffer().readString()).isEqualTo("raw");
        assertThat(received.getBytesProperty("_AMQ_DUPL_ID")).containsExactly(1);
    }

    @Test
    void refusesAQueueOptionByName() throws JMSException {
        Session session = session();

        assertThatThrownBy(() -> session.createProducer(session.createQueue(name + "?last-value=true")))
                .hasMessageContaining("last-value");
        assertThatThrownBy(() -> session.createConsumer(session.createQueue(name + "?consumer-priority=5")))
                .hasMessageContaining("consumer priority");
    }
}
