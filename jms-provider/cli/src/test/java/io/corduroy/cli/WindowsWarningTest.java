package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.directory.NodeLogs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

@Isolated("changes os.name")
@DisabledOnOs(OS.WINDOWS)
class WindowsWarningTest {

    private static final String WARNING = "cannot fsync a directory";

    @Test
    void aNodeWithADataDirectoryWarnsOnWindowsOnly(@TempDir Path directory) throws IOException {
        NodeConfig config = NodeConfig.defaults().withAssignment("node.data=" + directory);
        String realName = System.getProperty("os.name");

        // First, so that the libraries have seen the real name.
        assertThat(logOfStart(config)).noneMatch(line -> line.contains(WARNING));
        System.setProperty("os.name", "Windows 11");
        try {
            assertThat(logOfStart(config)).anyMatch(line -> line.contains(WARNING));
        } finally {
            System.setProperty("os.name", realName);
        }
    }

    private static List<String> logOfStart(NodeConfig config) throws IOException {
        Logger logger = (Logger) LoggerFactory.getLogger(NodeLogs.class);
        ListAppender<ILoggingEvent> events = new ListAppender<>();
        events.start();
        logger.addAppender(events);
        try {
            Node.start(config).close();
        } finally {
            logger.detachAppender(events);
        }
        return events.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }
}
