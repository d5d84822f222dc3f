package io.corduroy.faults.outage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@code sendTimeoutMs} limits every wait of a synchronous send, and the session works again after the outage. */
class SendTimeoutTest extends OutageFixture {
    private static final String NOT_SENT = "not sent";

    private final Session session = connect("sendTimeoutMs=100&sendWindow=1").createSession();
    private final MessageProducer producer = session.createProducer(null);

    SendTimeoutTest() throws IOException, JMSException {}

    @Test
    void theFirstSendToADestinationTimesOut() throws Exception {
        proxy.hold();

        assertTimesOut("refused", NOT_SENT);
        assertThat(storedAfterTheOutage()).isEmpty();
    }

    @Test
    void aSendBehindAFullWindowTimesOut() throws Exception {
        sendOnce("first");
        proxy.hold();
        assertTimesOut("in doubt", "sendTimeoutMs");

        assertTimesOut("refused", NOT_SENT);
        assertThat(storedAfterTheOutage()).startsWith("first").doesNotContain("refused");
    }

    @Test
    void aLargeMessageTimesOutBetweenItsChunks() throws Exception {
        sendOnce("first");
        proxy.hold();

        assertTimesOut("x".repeat(3 << 20), NOT_SENT);
        assertThat(storedAfterTheOutage()).containsExactly("first");
    }

    private void assertTimesOut(String text, String outcome) {
        assertReturns(() -> assertThatThrownBy(() -> producer.send(queue, session.createTextMessage(text)))
                .hasFieldOrPropertyWithValue("errorCode", "SEND_TIMEOUT")
                .hasMessageContaining(outcome));
    }

    /** A busy machine can miss the timeout without an outage. */
    private void sendOnce(String text) throws JMSException {
        try {
            producer.send(queue, session.createTextMessage(text));
        } catch (JMSException e) {
            assertThat(e.getErrorCode()).isEqualTo("SEND_TIMEOUT");
            if (String.valueOf(e.getMessage()).contains(NOT_SENT)) {
                sendOnce(text);
            }
        }
    }

    private List<String> storedAfterTheOutage() throws Exception {
        proxy.release();
        sendOnce("last");
        MessageConsumer consumer = directSession.createConsumer(queue);
        List<String> texts = new ArrayList<>();
        while (!texts.remove("last")) {
            texts.add(consumer.receive().getBody(String.class));
        }
        return texts;
    }
}
