package io.corduroy.faults.outage;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** The client logs a reconnect, and no appender can hold that reconnect up. */
class LogAppenderTest extends OutageFixture {
    private final Logger logger = (Logger) LoggerFactory.getLogger("io.corduroy.client");
    private final CompletableFuture<Boolean> entered = new CompletableFuture<>();
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private final Session session = connect("").createSession();
    private final MessageProducer producer = session.createProducer(queue);

    LogAppenderTest() throws IOException, JMSException {}

    @AfterEach
    void detach() {
        ended.complete(true);
        logger.detachAndStopAllAppenders();
        logger.setLevel(null);
    }

    @Test
    void theClientReconnectsWhileAnAppenderIsBlocked() throws Exception {
        interruptWithAppender(Level.TRACE, text -> ended.join());

        assertReturns(() -> producer.send(session.createMessage()));
    }

    @Test
    void anAppenderSendsThroughTheConnectionThatLogs() throws Exception {
        MessageConsumer consumer = directSession.createConsumer(queue);

        interruptWithAppender(Level.WARN, text -> {
            try {
                producer.send(session.createTextMessage(text));
            } catch (JMSException e) {
                throw new IllegalStateException(e);
            }
        });

        assertThat(consumer.receive(WAIT_MS).getBody(String.class)).startsWith("lost the connection");
    }

    private void interruptWithAppender(Level level, Consumer<String> action) throws Exception {
        AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                entered.complete(true);
                action.accept(event.getFormattedMessage());
            }
        };
        appender.start();
        logger.setLevel(level);
        logger.addAppender(appender);
        proxy.refuse();
        entered.get(WAIT_MS, TimeUnit.MILLISECONDS);
        proxy.release();
    }
}
