package io.corduroy.features;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.TcpProxy;
import jakarta.jms.Connection;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** What both brokers offer, each under its own names. */
abstract class CommonFeatures extends FeatureFixture {
    /**
     * One broker's words.
     *
     * @param reconnecting a URL with a placeholder for the port
     */
    record Dialect(int individualMode, String noPrefetch, String compression, String clientId, String reconnecting) {}

    abstract Dialect dialect();

    @Test
    void individualAcknowledgmentLeavesTheOtherMessages() throws Exception {
        send(queue, "1", "2", "3", "4");
        Session individual = session("", dialect().individualMode());
        MessageConsumer consumer = individual.createConsumer(queue);
        List<Message> messages = List.of(next(consumer), next(consumer), next(consumer), next(consumer));

        messages.get(3).acknowledge();
        messages.get(1).acknowledge();
        assertThat(individual.getAcknowledgeMode()).isEqualTo(dialect().individualMode());
        individual.close();

        send(queue, "end");
        expect(session.createConsumer(queue), "1", "3", "end");
    }

    @Test
    void closingAConsumerInIndividualModeReturnsItsMessages() throws Exception {
        send(queue, "1", "2");
        MessageConsumer consumer = session("", dialect().individualMode()).createConsumer(queue);
        next(consumer);
        next(consumer).acknowledge();

        consumer.close();

        send(queue, "end");
        expect(session.createConsumer(queue), "1", "end");
    }

    @Test
    void closingInIndividualModeNeverMakesADeadLetter() throws Exception {
        Queue limited = session.createQueue("limited." + name);
        send(limited, "deferred");

        for (int round = 0; round < 9; round++) {
            Connection connection = connect(url(""));
            Session individual = connection.createSession(false, dialect().individualMode());
            MessageConsumer consumer = individual.createConsumer(limited);
            Message message = next(consumer);
            if (countsIndividualReturns()) {
                assertThat(message.getJMSRedelivered()).isEqualTo(round > 0);
                assertThat(message.getIntProperty("JMSXDeliveryCount")).isEqualTo(round + 1);
            }
            List.<AutoCloseable>of(consumer, individual, connection)
                    .get(round % 3)
                    .close();
        }

        expect(session.createConsumer(limited), "deferred");
    }

    boolean countsIndividualReturns() {
        return true;
    }

    @Test
    void anotherThreadCanAcknowledgeAListenersMessage() throws Exception {
        Session individual = session("", dialect().individualMode());
        BlockingQueue<Message> heard = new LinkedBlockingQueue<>();
        individual.createConsumer(queue).setMessageListener(heard::add);
        send(queue, "1", "2");

        heard.take();
        heard.take().acknowledge();
        individual.close();

        send(queue, "end");
        expect(session.createConsumer(queue), "1", "end");
    }

    @Test
    void recoverRedeliversWhatIsNotAcknowledgedIndividually() throws Exception {
        send(queue, "1", "2", "3");
        Session individual = session("", dialect().individualMode());
        MessageConsumer consumer = individual.createConsumer(queue);
        next(consumer);
        Message second = next(consumer);
        next(consumer);

        second.acknowledge();
        individual.recover();

        expect(consumer, "1", "3");
    }

    @Test
    void aListenerThatThrowsInIndividualModeGetsItsMessageAgain() throws Exception {
        AtomicBoolean failed = new AtomicBoolean();
        CompletableFuture<Message> again = new CompletableFuture<>();
        session("", dialect().individualMode()).createConsumer(queue).setMessageListener(message -> {
            if (!failed.getAndSet(true)) {
                throw new IllegalStateException("fails on purpose");
            }
            again.complete(message);
        });

        send(queue, "1");

        assertThat(again.get(TIMEOUT_MS, TimeUnit.MILLISECONDS).getJMSRedelivered())
                .isTrue();
    }

    @Test
    void aGroupStaysWithOneConsumerAndMovesWhenThatCloses() throws Exception {
        MessageConsumer owner = session("", Session.AUTO_ACKNOWLEDGE).createConsumer(queue);
        send(queue, "1", Map.of("JMSXGroupID", "g"));
        expect(owner, "1");
        MessageConsumer other = session("", Session.AUTO_ACKNOWLEDGE).createConsumer(queue);

        send(queue, "2", Map.of("JMSXGroupID", "g"));
        send(queue, "3", Map.of("JMSXGroupID", "g"));
        expect(owner, "2", "3");
        owner.close();
        send(queue, "4", Map.of("JMSXGroupID", "g"));

        expect(other, "4");
    }

    @Test
    void aNegativeSequenceClosesAGroup() throws Exception {
        MessageConsumer first = session("", Session.AUTO_ACKNOWLEDGE).createConsumer(queue, "phase = 1");
        MessageConsumer second = session("", Session.AUTO_ACKNOWLEDGE).createConsumer(queue, "phase = 2");
        send(queue, "1", Map.of("JMSXGroupID", "g", "phase", 1));
        send(queue, "last", Map.of("JMSXGroupID", "g", "phase", 1, "JMSXGroupSeq", -1));
        expect(first, "1", "last");

        send(queue, "2", Map.of("JMSXGroupID", "g", "phase", 2));

        expect(second, "2");
    }

    @Test
    void aSelectorDoesNotConvertStrings() throws Exception {
        send(queue, "string", Map.of("age", "21"));
        send(queue, "number", Map.of("age", 21));

        expect(session.createConsumer(queue, "age > 18 AND JMSPriority = 4"), "number");
    }

    @Test
    void aHigherPriorityOvertakesTheBacklog() throws Exception {
        MessageProducer producer = session.createProducer(queue);
        producer.send(session.createTextMessage("low"));
        producer.setPriority(9);
        producer.send(session.createTextMessage("high"));

        expect(session.createConsumer(queue), "high", "low");
    }

    @Test
    void aConsumerWithoutPrefetchLeavesTheNextMessageToOthers() throws Exception {
        send(queue, "1", "2");

        expect(session(dialect().noPrefetch(), Session.AUTO_ACKNOWLEDGE).createConsumer(queue), "1");

        expect(session.createConsumer(queue), "2");
    }

    @Test
    void aCompressedBodyNeedsNoOptionAtTheConsumer() throws Exception {
        Session compressing = session(dialect().compression(), Session.AUTO_ACKNOWLEDGE);
        String text = "x".repeat(300_000);

        compressing.createProducer(queue).send(compressing.createTextMessage(text));

        expect(session.createConsumer(queue), text);
    }

    @Test
    void theUrlCanSetTheClientId() throws Exception {
        assertThat(connect(url(dialect().clientId() + "=" + name)).getClientID())
                .isEqualTo(name);
    }

    @Test
    void aConsumerContinuesAfterItsConnectionIsCut() throws Exception {
        try (TcpProxy proxy = new TcpProxy(broker.port());
                Connection connection =
                        connect(dialect().reconnecting().replace("PORT", Integer.toString(proxy.port())))) {
            MessageConsumer consumer =
                    connection.createSession(false, Session.AUTO_ACKNOWLEDGE).createConsumer(queue);

            proxy.cut();
            send(queue, "after");

            expect(consumer, "after");
        }
    }
}
