package io.corduroy.artemis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.protocol.AdminVerb;
import jakarta.jms.BytesMessage;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.StreamMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.api.core.client.ClientMessage;
import org.apache.activemq.artemis.api.core.client.ClientProducer;
import org.apache.activemq.artemis.api.core.client.ClientRequestor;
import org.apache.activemq.artemis.api.core.client.ClientSession;
import org.apache.activemq.artemis.api.jms.ActiveMQJMSConstants;
import org.apache.activemq.artemis.jms.client.ActiveMQQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A message arrives in the form, with the headers and under the ID that it has on Artemis. */
@Tag("slow")
class AsSentTest extends CoreFixture {
    private static final int WAIT_MS = 20_000;

    @ParameterizedTest
    @CsvSource({
        "ours,1048576",
        "compressLargeMessage=true,300000",
        "compressLargeMessage=true,3000000",
        "minLargeMessageSize=4000000,200000",
        "minLargeMessageSize=4000000,3000000"
    })
    void aBodyThatWasSentWholeOutlastsTheNextReceiveAndItsConsumer(String sender, int bytes) throws JMSException {
        byte[] body = new byte[bytes];
        new Random(1).ints(1_000, 0, bytes).forEach(at -> body[at] = (byte) at);
        Session sending = sender.equals("ours") ? ours("").createSession() : session(sender, Session.AUTO_ACKNOWLEDGE);
        for (int i = 0; i < 2; i++) {
            BytesMessage message = sending.createBytesMessage();
            message.writeBytes(body);
            sending.createProducer(sending.createQueue(name)).send(message);
        }

        List<Message> batch = new ArrayList<>();
        try (MessageConsumer consumer = session().createConsumer(queue())) {
            batch.add(next(consumer));
            batch.add(next(consumer));
        }

        for (Message message : batch) {
            assertThat(message.propertyExists("_AMQ_LARGE_COMPRESSED")).isEqualTo(sender.startsWith("compress"));
            assertThat(message.getBody(byte[].class)).isEqualTo(body);
        }
    }

    @Test
    void aMessageWithoutRoutingTypeOrIdGetsNeitherAndCanBeForwardedToAQueue() throws Exception {
        ClientSession session = coreSession();
        session.createQueue(QueueConfiguration.of(name + "router").setAddress(name + "events"));
        session.createQueue(QueueConfiguration.of(name).setRoutingType(RoutingType.ANYCAST));
        ClientProducer producer = session.createProducer();
        producer.send(name + "events", session.createMessage(true));

        ClientMessage received = session.createConsumer(name + "router").receive(WAIT_MS);

        assertThat(received.getPropertyNames()).isEmpty();
        assertThat(received.getUserID()).isNull();
        producer.send(name, received);
        assertThat(session.createConsumer(name).receive(WAIT_MS)).isNotNull();
    }

    @Test
    void aRequestorGetsTheReplyToItsBareAddress() throws Exception {
        ClientSession service = coreSession();
        service.createQueue(QueueConfiguration.of(name).setRoutingType(RoutingType.ANYCAST));
        ClientProducer replier = service.createProducer();
        service.createConsumer(name).setMessageHandler(request -> {
            try {
                replier.send(request.getReplyTo(), service.createMessage(true));
            } catch (Exception e) {
                throw new AssertionError(e);
            }
        });
        ClientSession caller = coreSession();

        assertThat(new ClientRequestor(caller, name).request(caller.createMessage(false), WAIT_MS))
                .isNotNull();
    }

    @Test
    void aJmsReplyToABareAddressReachesTheQueue() throws Exception {
        ClientSession caller = coreSession();
        caller.createQueue(QueueConfiguration.of(name).setRoutingType(RoutingType.ANYCAST));
        caller.createQueue(QueueConfiguration.of(name + ".replies").setRoutingType(RoutingType.ANYCAST));
        caller.createProducer(name).send(caller.createMessage(true).putStringProperty("JMSReplyTo", name + ".replies"));
        Session service = session();

        send(service, next(service.createConsumer(queue())).getJMSReplyTo(), "reply");

        assertThat(caller.createConsumer(name + ".replies").receive(WAIT_MS)).isNotNull();
    }

    @Test
    void aDeadLetterNamesItsOriginalAndCanBeSentToAnAddressOfEitherKind() throws Exception {
        Message sent = deadLetter(session());

        ClientMessage dead = coreSession().createConsumer(name + ".dead").receive(WAIT_MS);

        assertThat("ID:" + dead.getUserID()).isEqualTo(sent.getJMSMessageID());
        assertThat(dead.getObjectProperty("_AMQ_ORIG_MESSAGE_ID")).isInstanceOf(Long.class);
        assertThat(dead.getObjectProperty("_AMQ_ORIG_ROUTING_TYPE")).isEqualTo(RoutingType.ANYCAST.getType());
        assertThat(dead.getRoutingType()).isNull();
    }

    private Message deadLetter(Session sending) throws JMSException {
        administer(
                AdminVerb.QUEUE_CREATE,
                Map.of("name", name, "max-deliveries", "1", "dead-letter-queue", name + ".dead"));
        Message sent = sending.createTextMessage("bad");
        sending.createProducer(sending.createQueue(name)).send(sent);
        try (Session failing = session("", Session.SESSION_TRANSACTED)) {
            next(failing.createConsumer(queue()));
            failing.rollback();
        }
        return sent;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '"',
            value = {
                "JMSMessageID = '%1$s';b",
                "'%1$s' = JMSMessageID;b",
                "JMSMessageID <> '%1$s';ac",
                "JMSMessageID IN ('%1$s', '%2$s');bc",
                "JMSMessageID NOT IN ('%1$s', '%2$s');a"
            })
    void aSelectorFindsAnotherClientsMessageByTheIdThatCoreShows(String selector, String found) throws JMSException {
        Session ours = ours("").createSession();
        send(ours, ours.createQueue(name), "a", "b", "c");
        Session session = session();
        String filled = selector.formatted(browsedId(session, 1), browsedId(ours, 2));

        assertThat(String.join("", available(session.createConsumer(queue(), filled))))
                .isEqualTo(found);
    }

    private String browsedId(Session session, int index) throws JMSException {
        try (var browser = session.createBrowser(session.createQueue(name))) {
            var messages = browser.getEnumeration();
            for (int i = 0; i < index; i++) {
                messages.nextElement();
            }
            return ((Message) messages.nextElement()).getJMSMessageID();
        }
    }

    @Test
    void traceAndRetryFindAnotherClientsMessageByTheIdThatCoreShows() throws JMSException {
        deadLetter(ours("").createSession());
        String id;
        try (Session peeking = session("", ActiveMQJMSConstants.INDIVIDUAL_ACKNOWLEDGE)) {
            id = next(peeking.createConsumer(new ActiveMQQueue(name + ".dead"))).getJMSMessageID();
        }

        assertThat(administer(AdminVerb.MESSAGE_TRACE, Map.of("id", id)))
                .extracting(row -> row.get("event"))
                .contains("sent");
        administer(AdminVerb.MESSAGE_RETRY, Map.of("name", name + ".dead", "selector", "JMSMessageID = '" + id + "'"));
        assertThat(next(session().createConsumer(queue())).getJMSMessageID()).isEqualTo(id);
    }

    @Test
    void aStreamThatGrowsBeyondTwiceTheLimitIsLeftToOtherConsumers() throws JMSException {
        Session ours = ours("").createSession();
        StreamMessage zeros = ours.createStreamMessage();
        for (int i = 0; i < 1_000_000; i++) {
            zeros.writeLong(0);
        }
        ours.createProducer(ours.createQueue(name)).send(zeros);
        send(ours, ours.createQueue(name), "last");

        assertThat(next(session().createConsumer(queue()))).isNotInstanceOf(StreamMessage.class);
        assertThat(next(ours.createConsumer(ours.createQueue(name)))).isInstanceOf(StreamMessage.class);
    }

    @Test
    void aTextThatIsTooLargeAsItIsStoredIsRefused() throws JMSException {
        assertThatThrownBy(() -> send("あ".repeat(1_500_000))).hasMessageContaining("gateway.max-message-size");
    }

    @Test
    void aTextThatIsTooLargeAsOpenWireWouldDeliverItIsRefused() throws JMSException {
        String emoji = Character.toString(0x1f600);
        send(emoji.repeat((4 << 20) / 6));

        assertThatThrownBy(() -> send(emoji.repeat((4 << 20) / 6 + 1)))
                .hasMessageContaining("gateway.max-message-size");
    }

    @Test
    void aStreamThatIsTooLargeAsOpenWireWouldDeliverItIsRefused() throws JMSException {
        Session session = session();
        MessageProducer producer = session.createProducer(queue());
        StreamMessage zeros = session.createStreamMessage();
        zeros.writeBytes(new byte[3 << 20]);
        StreamMessage emoji = session.createStreamMessage();
        emoji.writeString(Character.toString(0x1f600).repeat((3 << 20) / 4));

        producer.send(zeros);

        assertThatThrownBy(() -> producer.send(emoji)).hasMessageContaining("gateway.max-message-size");
    }

    @ParameterizedTest
    @ValueSource(strings = {"x", "あ"})
    void aTextThatFitsAsItIsStoredIsDelivered(String character) throws JMSException {
        String text = character.repeat((4 << 20) / (character.equals("x") ? 1 : 3));
        Session ours = ours("").createSession();

        send(ours, ours.createQueue(name), text, "last");

        assertThat(show(next(session().createConsumer(queue()))).equals(text)).isTrue();
    }
}
