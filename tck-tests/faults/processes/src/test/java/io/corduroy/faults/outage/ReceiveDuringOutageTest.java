package io.corduroy.faults.outage;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.AdminVerb;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A receive with a timeout returns without the broker, and every message still arrives once and in order. */
@Tag("slow")
class ReceiveDuringOutageTest extends OutageFixture {
    private final List<Integer> received = new ArrayList<>();
    private @Nullable Message last;

    ReceiveDuringOutageTest() throws IOException, JMSException {}

    @ParameterizedTest
    @CsvSource({
        "CLOSED, 1, prefetch=100, 1",
        "SILENT, 2, prefetch=100, 4",
        "CLOSED, 3, prefetch=0, 1",
        "SILENT, 0, prefetch=0, 1",
        "CLOSED, 0, prefetch=0, 4",
        "SILENT, 1, ackSync=true, 1",
        "CLOSED, 1, ackSync=true, 4"
    })
    void timedReceivesKeepTheirTime(Outage outage, int mode, String option, int partitions) throws Exception {
        direct.administer(AdminVerb.QUEUE_CREATE, Map.of("name", name, "partitions", String.valueOf(partitions)));
        Session session = connect(option).createSession(mode);
        MessageConsumer consumer = session.createConsumer(queue);
        send(0, 3, "");
        receiveUntil(1, consumer);
        outage.begin(proxy);
        send(3, 8, "");

        pollRepeatedly(consumer);

        proxy.release();
        receiveUntil(8, consumer);
        assertThat(consumer.receiveNoWait()).isNull();
        assertThat(received).isEqualTo(IntStream.range(0, 8).boxed().toList());
        if (mode == Session.SESSION_TRANSACTED) {
            session.commit();
        } else if (last != null) {
            last.acknowledge();
        }
        session.close();
        assertThat(directSession.createConsumer(queue).receiveNoWait()).isNull();
    }

    @ParameterizedTest
    @EnumSource
    void aLargeMessageWhoseBodyCannotBeFetchedStaysTheNextOne(Outage outage) throws Exception {
        String body = "0123456789".repeat(700_000);
        Session session = connect("prefetch=100").createSession(Session.CLIENT_ACKNOWLEDGE);
        MessageConsumer consumer = session.createConsumer(queue);
        send(0, 1, "");
        send(1, 2, body);
        send(2, 3, "");
        receiveUntil(1, consumer);
        Enumeration<?> roundTrip = session.createBrowser(queue).getEnumeration();
        roundTrip.hasMoreElements(); // the other deliveries arrive before its response
        outage.begin(proxy);

        pollRepeatedly(consumer);

        assertThat(received).containsExactly(0);
        proxy.release();
        assertThat(receiveUntil(2, consumer).getBody(String.class).equals(body)).isTrue();
        receiveUntil(3, consumer);
        assertThat(received).containsExactly(0, 1, 2);
    }

    private void pollRepeatedly(MessageConsumer consumer) {
        assertReturns(() -> {
            for (int i = 0; i < 4; i++) {
                record(consumer.receive(20));
                record(consumer.receiveNoWait());
            }
        });
    }

    private Message receiveUntil(int count, MessageConsumer consumer) throws JMSException {
        Message message;
        do {
            message = consumer.receive(4 * WAIT_MS);
            assertThat(message).as("the message after %s", received).isNotNull();
            record(message);
        } while (received.size() < count);
        return message;
    }

    private void record(@Nullable Message message) throws JMSException {
        if (message != null) {
            assertThat(message.getJMSRedelivered()).isFalse();
            received.add(message.getIntProperty("n"));
            last = message;
        }
    }
}
