package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.corduroy.server.EmbeddedBroker;
import io.corduroy.server.SharedNodes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

class EmbeddedSettingsTest {
    @Test
    void anEmbeddedBrokerWarnsOfTheSettingsThatItIgnores(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(
                directory.resolve("corduroy.yaml"),
                "node.data: " + directory.resolve("data") + "\nlisten.address: 127.0.0.1:0\n");
        Logger logger = (Logger) LoggerFactory.getLogger(SharedNodes.class);
        ListAppender<ILoggingEvent> events = new ListAppender<>();
        events.start();
        logger.addAppender(events);
        try {
            EmbeddedBroker.inMemory(Map.of("config", file.toString())).close();
        } finally {
            logger.detachAppender(events);
        }

        assertThat(events.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .anyMatch(line -> line.contains("ignores node.data") && line.contains("in memory"))
                .anyMatch(line -> line.contains("ignores listen.address"));
    }
}
