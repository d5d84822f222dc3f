package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

@Tag("slow")
class CappedPartitionsTest {
    @Test
    void aConfiguredQueueGetsMorePartitionsThanThereAreLogs() throws Exception {
        try (Node node = Node.start(NodeConfig.defaults()
                .withAssignment("listen.address=127.0.0.1:0")
                .withAssignment("log.segment-size=8MiB")
                .withAssignment("node.partitions=2")
                .withAssignment("destinations.defaults.partitions=12"))) {
            String address = node.listen();
            try (JMSContext context = new CorduroyConnectionFactory(address).createContext()) {
                Queue wide = context.createQueue("wide");
                for (int group = 0; group < 50; group++) {
                    context.createProducer()
                            .setProperty("JMSXGroupID", "g" + group)
                            .send(wide, "text");
                }

                assertThat(CommandRun.of("queue", "stat", "wide", "--url", address)
                                .out())
                        .containsPattern("PARTITIONS\\s+12");
                JMSConsumer consumer = context.createConsumer(wide);
                for (int i = 0; i < 50; i++) {
                    assertThat(consumer.receiveBody(String.class)).isEqualTo("text");
                }
            }
        }
    }

    @Test
    void theServerWarnsWhenAHashedQueueGetsFewerPartitionsThanConfigured() throws Exception {
        Logger logger = (Logger) LoggerFactory.getLogger("io.corduroy.broker.journal.NewLayouts");
        ListAppender<ILoggingEvent> events = new ListAppender<>();
        events.start();
        logger.setLevel(Level.WARN);
        logger.addAppender(events);
        try (Node node = Node.start(NodeConfig.defaults()
                        .withAssignment("listen.address=127.0.0.1:0")
                        .withAssignment("log.segment-size=8MiB")
                        .withAssignment("node.partitions=2")
                        .withAssignment("destinations.defaults.layout=hashed")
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
