package io.corduroy.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.AdminConnection;
import io.corduroy.harness.Delay;
import io.corduroy.protocol.AdminVerb;
import jakarta.jms.Connection;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Changing a queue's partition count while its producers stay connected. */
class RepartitioningTest {
    private final Broker broker = Broker.withPartitions(3);
    private Connection operator;
    private Session session;
    private Queue orders;

    @BeforeEach
    void create() throws JMSException {
        operator = broker.connect();
        session = broker.connect().createSession();
        orders = session.createQueue("orders");
        ((AdminConnection) operator).administer(AdminVerb.QUEUE_CREATE, Map.of("name", "orders", "partitions", "3"));
    }

    @AfterEach
    void close() throws JMSException {
        broker.close();
    }

    private void alter(String setting, Object value) throws JMSException {
        ((AdminConnection) operator)
                .administer(AdminVerb.QUEUE_ALTER, Map.of("name", "orders", setting, String.valueOf(value)));
    }

    private void purge() throws JMSException {
        ((AdminConnection) operator).administer(AdminVerb.MESSAGE_PURGE, Map.of("name", "orders"));
    }

    private void send(String text, Map<String, String> properties) throws JMSException {
        Message message = session.createTextMessage(text);
        for (Map.Entry<String, String> each : properties.entrySet()) {
            message.setStringProperty(each.getKey(), each.getValue());
        }
        for (int attempt = 1; ; attempt++) {
            try (MessageProducer producer = session.createProducer(orders)) {
                producer.send(message);
                return;
            } catch (InvalidDestinationException e) {
                if (attempt == 10) {
                    throw e;
                }
            }
        }
    }

    private List<String> contents() throws JMSException {
        try (Connection reader = broker.connect()) {
            return Broker.browse(reader.createSession(), orders);
        }
    }

    @Test
    void duplicateIdsSurvive() throws JMSException {
        send("first", Map.of("_AMQ_DUPL_ID", "a"));
        purge();

        alter("partitions", 2);
        send("repeated", Map.of("_AMQ_DUPL_ID", "a"));
        send("second", Map.of("_AMQ_DUPL_ID", "b"));

        assertThat(contents()).containsExactly("second");
    }

    @Test
    void duplicateIdsOfGroupsAreGivenUpOnlyOnRequest() throws JMSException {
        for (int group = 0; group < 6; group++) {
            Map<String, String> properties = Map.of("_AMQ_DUPL_ID", "a", "JMSXGroupID", "g" + group);
            int count = 2 + group % 2;
            send("first", properties);
            purge();

            assertThatThrownBy(() -> alter("partitions", count)).hasMessageContaining("set duplicate-ids to none");
            send("repeated", properties);
            assertThat(contents()).isEmpty();

            alter("duplicate-ids", "none");
            alter("partitions", count);
            alter("duplicate-ids", 100);
        }
    }

    @Test
    void messagesSentDuringTheChangeStayInOrder() throws Exception {
        for (int round = 0; round < 30; round++) {
            int count = 1 + round % 3;
            FutureTask<Boolean> change = new FutureTask<>(() -> {
                try {
                    alter("partitions", count);
                } catch (JMSException e) {
                    assertThat(e.getErrorCode()).as(e.getMessage()).isEqualTo("IN_USE");
                }
                return true;
            });
            new Thread(change).start();
            Delay.forNs(round % 29 * 300_000L); // the sends meet a different step of the change in each round
            List<String> sent = new ArrayList<>();
            for (int i = 0; i < 6; i++) {
                if (i == 3) {
                    change.get();
                }
                send("m" + i, round % 2 == 0 ? Map.of() : Map.of("JMSXGroupID", "g" + round));
                sent.add("m" + i);
            }

            assertThat(contents()).as("round " + round).isEqualTo(sent);
            purge();
        }
    }
}
