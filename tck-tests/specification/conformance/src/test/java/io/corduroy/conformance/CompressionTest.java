package io.corduroy.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.jms.BytesMessage;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Messages whose sender compresses their bodies are messages like others, to consumers that know nothing of it. */
@Tag("slow")
class CompressionTest {

    private static final String TEXT = "Knüppeldamm, corduroy road. ".repeat(200);

    private Broker broker = new Broker();

    @AfterEach
    void stop() throws JMSException {
        broker.close();
    }

    /** A session that compresses; sessions of later connections do not. */
    private Session compressing() throws JMSException {
        broker.factory.setCompression("lz4");
        Session session = broker.connect().createSession();
        broker.factory.setCompression("none");
        return session;
    }

    @ParameterizedTest
    @EnumSource
    void textsArriveAreBrowsedSelectedAndSentOn(Broker.Reach reach) throws JMSException, IOException {
        broker.close();
        broker = Broker.reached(reach);
        Session sending = compressing();
        Session session = broker.connect().createSession();
        Queue queue = session.createQueue("orders");
        MessageProducer producer = sending.createProducer(queue);
        String longText = TEXT.repeat(1_000); // would be chunked without compression
        for (String text : new String[] {"short", TEXT, longText}) {
            TextMessage message = sending.createTextMessage(text);
            message.setIntProperty("length", text.length());
            producer.send(message);
        }

        assertThat(Broker.browse(session, queue)).containsExactly("short", TEXT, longText);
        Message selected =
                session.createConsumer(queue, "length = " + TEXT.length()).receive(10_000);
        assertThat(Broker.text(selected)).isEqualTo(TEXT);
        selected.clearProperties();
        selected.setStringProperty("sent", "on");
        session.createProducer(queue).send(selected);
        MessageConsumer consumer = session.createConsumer(queue);
        assertThat(Broker.text(consumer.receive(10_000))).isEqualTo("short");
        assertThat(Broker.text(consumer.receive(10_000))).isEqualTo(longText);
        assertThat(Broker.text(consumer.receive(10_000))).isEqualTo(TEXT);
    }

    @ParameterizedTest
    @EnumSource
    void bodiesFromStreamsArriveAndAreSentOn(Broker.Reach reach) throws JMSException, IOException {
        broker.close();
        broker = Broker.reached(reach);
        byte[] body = new byte[30_000_000]; // longer than what a consumer keeps in memory
        for (int i = 0; i < body.length; i++) {
            body[i] = (byte) (i / 1_000);
        }
        Session sending = compressing();
        Queue queue = sending.createQueue("films");
        BytesMessage message = sending.createBytesMessage();
        message.setObjectProperty("JMS_CORDUROY_InputStream", new ByteArrayInputStream(body));
        sending.createProducer(queue).send(message);
        Session session = broker.connect().createSession();
        MessageConsumer consumer = session.createConsumer(queue);

        BytesMessage first = (BytesMessage) consumer.receive(20_000);
        session.createProducer(queue).send(first);
        BytesMessage second = (BytesMessage) consumer.receive(20_000);

        assertThat(first.getBodyLength()).isEqualTo(body.length);
        ByteArrayOutputStream saved = new ByteArrayOutputStream();
        second.setObjectProperty("JMS_CORDUROY_SaveStream", saved);
        assertThat(saved.toByteArray()).isEqualTo(body);
    }

    @Test
    void whatIsRolledBackComesAgain() throws JMSException {
        Queue queue = broker.connect().createSession().createQueue("orders");
        Session sending = compressing();
        sending.createProducer(queue).send(sending.createTextMessage(TEXT));
        Session session = broker.connect().createSession(Session.SESSION_TRANSACTED);
        MessageConsumer consumer = session.createConsumer(queue);

        assertThat(Broker.text(consumer.receive(10_000))).isEqualTo(TEXT);
        session.rollback();
        Message again = consumer.receive(10_000);

        assertThat(again.getJMSRedelivered()).isTrue();
        assertThat(Broker.text(again)).isEqualTo(TEXT);
        session.commit();
    }

    @Test
    void theLimitCountsWhatConsumersGet() throws JMSException {
        broker.factory.setUrl(broker.factory.getUrl() + "&node.message.max-size=100KiB");
        Session session = compressing();
        MessageProducer producer = session.createProducer(session.createQueue("orders"));
        byte[] body = new byte[200_000];
        BytesMessage inMemory = session.createBytesMessage();
        inMemory.writeBytes(body);
        BytesMessage streamed = session.createBytesMessage();
        streamed.setObjectProperty("JMS_CORDUROY_InputStream", new ByteArrayInputStream(body));

        for (BytesMessage message : new BytesMessage[] {inMemory, streamed}) {
            assertThatThrownBy(() -> producer.send(message))
                    .isInstanceOf(JMSException.class)
                    .hasMessageContaining("the broker takes at most 102400");
        }
    }

    @Test
    void whoWantsZstandardIsToldWhatToAdd() {
        broker.factory.setCompression("zstd");

        assertThatThrownBy(() -> broker.factory.createConnection())
                .isInstanceOf(JMSException.class)
                .hasMessageContaining("com.github.luben:zstd-jni");
    }
}
