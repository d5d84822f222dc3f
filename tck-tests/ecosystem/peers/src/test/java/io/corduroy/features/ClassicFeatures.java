package io.corduroy.features;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.ObjectMessage;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The features of ActiveMQ Classic's JMS client. Those in destination names are in the routing tests. */
abstract class ClassicFeatures extends CommonFeatures {
    @Override
    Dialect dialect() {
        return new Dialect(
                4,
                "jms.prefetchPolicy.all=0",
                "jms.useCompression=true",
                "jms.clientID",
                "failover:(tcp://127.0.0.1:PORT)");
    }

    private Session transacted(long delayMs, String options) throws JMSException {
        return session(
                "jms.redeliveryPolicy.initialRedeliveryDelay=" + delayMs + "&jms.redeliveryPolicy.redeliveryDelay="
                        + delayMs + options,
                Session.SESSION_TRANSACTED);
    }

    @Test
    void aRedeliveryPolicyKeepsLaterMessagesBehindTheOneThatFailed() throws Exception {
        send(queue, "create", "update", "delete");
        Session transacted = transacted(200, "");
        MessageConsumer consumer = transacted.createConsumer(queue);
        expect(consumer, "create");

        transacted.rollback();

        expect(consumer, "create", "update", "delete");
    }

    @Test
    void nonBlockingRedeliveryLetsLaterMessagesPass() throws Exception {
        send(queue, "create", "update", "delete");
        Session transacted = transacted(3_600_000, "&jms.nonBlockingRedelivery=true");
        MessageConsumer consumer = transacted.createConsumer(queue);
        expect(consumer, "create");

        transacted.rollback();

        expect(consumer, "update", "delete");
    }

    @Test
    void anOutageCostsOneMessageItsAttemptsWithBackoff() throws Exception {
        Queue limited = session.createQueue("limited." + name);
        send(limited, "1", "2");
        Session transacted = transacted(
                20, "&jms.redeliveryPolicy.maximumRedeliveries=2&jms.redeliveryPolicy.useExponentialBackOff=true");
        MessageConsumer consumer = transacted.createConsumer(limited);
        long startMs = System.currentTimeMillis();

        for (int attempt = 0; attempt < 3; attempt++) {
            expect(consumer, "1");
            transacted.rollback();
        }

        assertThat(System.currentTimeMillis() - startMs).isGreaterThanOrEqualTo(20 + 5 * 20 - 2);
        assertThat(next(consumer).getJMSRedelivered()).isFalse();
        expect(session.createConsumer(session.createQueue("dead")), "1");
    }

    @Test
    void aScheduledDelayHoldsAMessageBackAndIsNotDelivered() throws Exception {
        send(queue, "later", Map.of("AMQ_SCHEDULED_DELAY", 3_600_000L));
        send(queue, "soon", Map.of("AMQ_SCHEDULED_DELAY", "50", "kept", true));

        Message due = next(session.createConsumer(queue, "AMQ_SCHEDULED_DELAY IS NULL"));

        assertThat(((TextMessage) due).getText()).isEqualTo("soon");
        assertThat(due.propertyExists("AMQ_SCHEDULED_DELAY")).isFalse();
        List<Object> names = new ArrayList<>(Collections.list((Enumeration<?>) due.getPropertyNames()));
        assertThat(names).contains("kept").doesNotContain("AMQ_SCHEDULED_DELAY");
    }

    @Test
    void aRepeatingScheduleDeliversMessagesWithTheirOwnIds() throws Exception {
        send(queue, "later", Map.of("AMQ_SCHEDULED_PERIOD", 3_600_000L, "AMQ_SCHEDULED_REPEAT", 2));
        send(queue, "soon", Map.of("AMQ_SCHEDULED_PERIOD", 1L, "AMQ_SCHEDULED_REPEAT", 2));
        MessageConsumer consumer = session.createConsumer(queue);

        List<String> ids = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            Message due = next(consumer);
            assertThat(((TextMessage) due).getText()).isEqualTo("soon");
            assertThat(due.propertyExists("AMQ_SCHEDULED_REPEAT")).isFalse();
            ids.add(due.getJMSMessageID());
        }

        assertThat(ids).doesNotHaveDuplicates();
    }

    @Test
    void theUrlCanMakeConsumersExclusive() throws Exception {
        MessageConsumer first =
                session("jms.exclusiveConsumer=true", Session.AUTO_ACKNOWLEDGE).createConsumer(queue);
        session("jms.exclusiveConsumer=true", Session.AUTO_ACKNOWLEDGE).createConsumer(queue);

        send(queue, "1", "2", "3");

        expect(first, "1", "2", "3");
    }

    @Test
    void anObjectMessageNeedsATrustedPackage() throws Exception {
        session.createProducer(queue).send(session.createObjectMessage(new Order(1)));
        session.createProducer(queue).send(session.createObjectMessage(new Order(2)));
        MessageConsumer distrusting =
                session(dialect().noPrefetch(), Session.AUTO_ACKNOWLEDGE).createConsumer(queue);

        assertThatThrownBy(((ObjectMessage) next(distrusting))::getObject).isInstanceOf(JMSException.class);
        MessageConsumer trusting =
                session("jms.trustAllPackages=true", Session.AUTO_ACKNOWLEDGE).createConsumer(queue);
        assertThat(((ObjectMessage) next(trusting)).getObject()).isEqualTo(new Order(2));
    }

    @Test
    void aContextInIndividualModeCanAcknowledgeEverything() throws Exception {
        send(queue, "1", "2");
        try (JMSContext context =
                broker.factory(url("")).createContext(dialect().individualMode())) {
            var consumer = context.createConsumer(queue);
            assertThat(consumer.receive(TIMEOUT_MS)).isNotNull();
            assertThat(consumer.receive(TIMEOUT_MS)).isNotNull();

            context.acknowledge();
        }

        send(queue, "end");
        expect(session.createConsumer(queue), "end");
    }

    @Test
    void aMessageOfAClosedConsumerCannotBeAcknowledgedIndividually() throws Exception {
        send(queue, "1");
        MessageConsumer consumer = session("", dialect().individualMode()).createConsumer(queue);
        Message returned = next(consumer);

        consumer.close();

        assertThatThrownBy(returned::acknowledge).isInstanceOf(jakarta.jms.IllegalStateException.class);
    }

    @Test
    void aVmUrlStartsABrokerThatLaterConnectionsJoin() throws Exception {
        Session first = connect("vm://embedded?broker.persistent=false&broker.useJmx=false")
                .createSession(false, Session.AUTO_ACKNOWLEDGE);
        Session second = connect("vm://embedded?create=false").createSession(false, Session.AUTO_ACKNOWLEDGE);

        first.createProducer(queue).send(first.createTextMessage("1"));

        expect(second.createConsumer(queue), "1");
    }
}
