package io.corduroy.transport.loop;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LogTest {
    private final Logger logger = (Logger) LoggerFactory.getLogger(Log.class);
    private final BlockingQueue<ILoggingEvent> events = new LinkedBlockingQueue<>();
    private final CompletableFuture<Boolean> unblocked = new CompletableFuture<>();

    @BeforeEach
    void attach() {
        AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                events.add(event);
                unblocked.join();
            }
        };
        appender.start();
        logger.setLevel(Level.WARN);
        logger.addAppender(appender);
        logger.setAdditive(false);
    }

    @AfterEach
    void detach() {
        unblocked.complete(true);
        logger.detachAndStopAllAppenders();
        logger.setAdditive(true);
    }

    @Test
    void anUnmarkedThreadLogsDirectly() {
        unblocked.complete(true);

        Log.of(Log.class).error("failed: {}", "{}", new IllegalStateException("cause"));

        assertThat(events.element().getFormattedMessage()).isEqualTo("failed: {}");
        assertThat(events.element().getThrowableProxy().getMessage()).isEqualTo("cause");
    }

    @Test
    void aBlockedAppenderGetsTheOldestEventsInOrderAndTheNumberOfTheRest() throws InterruptedException {
        Log log = Log.of(Log.class).deferred();
        log.warn("blocks the appender");
        events.take();

        for (int i = 0; i < Log.MAX_QUEUED + 7; i++) {
            log.warn("{}", i);
        }
        unblocked.complete(true);

        assertThat(events.take().getFormattedMessage()).startsWith("dropped 7 ");
        for (int i = 0; i < Log.MAX_QUEUED; i++) {
            assertThat(events.take().getFormattedMessage()).isEqualTo(Integer.toString(i));
        }
    }
}
