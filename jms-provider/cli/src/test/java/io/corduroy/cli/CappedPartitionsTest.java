package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import jakarta.jms.JMSContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

@Tag("slow")
class CappedPartitionsTest {
    @Test
    void theServerWarnsWhenAQueueGetsFewerPartitionsThanConfigured() throws Exception {
        Logger logger = (Logger) LoggerFactory.getLogger("io.corduroy.broker.journal.NewLayouts");
        ListAppender<ILoggingEvent> events = new ListAppender<>();
        events.start();
        logger.setLevel(Level.WARN);
        logger.addAppender(events);
        try (Node node = Node.start(NodeConfig.defaults()
                        .withAssignment("listen.address=127.0.0.1:0")
                        .withAssignment("log.segment-size=8MiB")
                        .withAssignment("node.partitions=2")
                        .withAssignment("destinations.defaults.partitions=12"));
                JMSContext context = new CorduroyConnectionFactory(node.listen()).createContext()) {
            context.createProducer().send(context.createQueue("wide"), "text");
        } finally {
            logger.detachAppender(events);
            logger.setLevel(null);
        }

        assertThat(events.list)
                .anySatisfy(
                        event -> assertThat(event.getFormattedMessage()).contains("wide", "2 of its 12 partitions"));
    }
}
