package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.server.EmbeddedBroker;
import jakarta.jms.JMSContext;
import jakarta.jms.Topic;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

class ReplacedSubscriptionTest {
    @ParameterizedTest
    @ValueSource(strings = {"1", "4"})
    void theBacklogThatAChangedSelectorDeletesIsAudited(String logPartitions) throws Exception {
        Logger logger = (Logger) LoggerFactory.getLogger("io.corduroy.audit");
        ListAppender<ILoggingEvent> audit = new ListAppender<>();
        audit.list = new CopyOnWriteArrayList<>();
        audit.start();
        logger.addAppender(audit);
        try (EmbeddedBroker broker = EmbeddedBroker.inMemory(Map.of("node.partitions", logPartitions));
                JMSContext context = new CorduroyConnectionFactory(broker.url()).createContext()) {
            Topic prices = context.createTopic("prices");
            context.createSharedDurableConsumer(prices, "shop", "JMSPriority > 1")
                    .close();
            context.createProducer().send(prices, "tea").send(prices, "coffee");
            context.createSharedDurableConsumer(prices, "shop", "JMSPriority > 2")
                    .close();
        } finally {
            logger.detachAppender(audit);
        }

        assertThat(audit.list)
                .map(ILoggingEvent::getFormattedMessage)
                .filteredOn(line -> line.contains("subscription.replace"))
                .singleElement()
                .asString()
                .contains("shop", "prices", "its 2 waiting messages");
    }
}
