package io.corduroy.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.corduroy.client.AdminConnection;
import io.corduroy.protocol.AdminVerb;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** A non-durable subscription ends with more dead letters than the server copies at a time. */
class DeadLetterCopyLimitTest {
    private static final int MESSAGES = 6_000;
    private final Broker broker = Broker.withPartitions(1);
    private final Logger log = (Logger) LoggerFactory.getLogger("io.corduroy.broker.destination.DeadLetterCopies");
    private final AtomicLong reported = new AtomicLong();
    private final AppenderBase<ILoggingEvent> warnings = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            reported.addAndGet((Long) event.getArgumentArray()[1]);
        }
    };

    @AfterEach
    void close() throws JMSException {
        log.detachAppender(warnings);
        broker.close();
    }

    @Test
    void everyDeadLetterArrives() throws JMSException {
        warnings.start();
        log.addAppender(warnings);
        Connection connection = broker.connect();
        ((AdminConnection) connection)
                .administer(AdminVerb.TOPIC_CREATE, Map.of("name", "news", "max-deliveries", "1"));
        try (Session session = connection.createSession(Session.SESSION_TRANSACTED)) {
            MessageConsumer subscriber = session.createConsumer(session.createTopic("news"));
            MessageProducer producer = session.createProducer(session.createTopic("news"));
            for (int i = 0; i < MESSAGES; i++) {
                producer.send(session.createTextMessage("x".repeat(2_000)));
            }
            session.commit();
            for (int i = 0; i < MESSAGES; i++) {
                assertThat(subscriber.receive(10_000)).isNotNull();
            }
            session.rollback();
        }

        Session session = connection.createSession(Session.DUPS_OK_ACKNOWLEDGE);
        MessageConsumer dead = session.createConsumer(session.createQueue("DLQ"));
        long arrived = 0;
        while (arrived + reported.get() < MESSAGES && dead.receive(20_000) != null) {
            arrived++;
        }

        assertThat(arrived).isEqualTo(MESSAGES);
        assertThat(reported).hasValue(0);
    }
}
