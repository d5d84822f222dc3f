package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.corduroy.harness.Await;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class LogLevelTest {
    private static final Logger LOG = (Logger) LoggerFactory.getLogger(LogLevelTest.class);
    private static final String OF_TEST = " --logger " + LOG.getName();

    private final SecuredNode node = new SecuredNode();

    LogLevelTest() throws IOException {}

    @AfterAll
    void stop() throws Exception {
        node.close();
    }

    @Test
    void aLevelIsAuditedListedAndReset() {
        Logger audit = (Logger) LoggerFactory.getLogger("io.corduroy.audit");
        ListAppender<ILoggingEvent> entries = new ListAppender<>();
        entries.start();
        audit.addAppender(entries);
        try {
            node.administer("node set-log-level debug" + OF_TEST);
        } finally {
            audit.detachAppender(entries);
        }
        CommandRun again = node.run("admin", "node set-log-level trace --node 1" + OF_TEST);

        assertThat(LOG.isTraceEnabled()).isTrue();
        assertThat(again.out()).containsPattern("1 +" + LOG.getName() + " +trace +\\S+Z");
        assertThat(node.run("admin", "node log-levels").out()).contains("ROOT", LOG.getName());
        assertThat(entries.list)
                .anySatisfy(entry ->
                        assertThat(entry.getFormattedMessage()).contains("admin", "node.set-log-level", "debug"));
        node.administer("node set-log-level reset" + OF_TEST);
        assertThat(LOG.getLevel()).isNull();
    }

    @Test
    void aLevelEndsByItself() throws Exception {
        assertThat(node.run("admin", "node set-log-level trace --for 1s" + OF_TEST)
                        .out())
                .contains("trace");

        Await.until("the configured level is back", () -> LOG.getLevel() == null);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            loud                             | allowed: error, warn
            debug --logger io.cordury        | no logger is named
            error --logger io.corduroy.audit | audit log cannot be changed
            debug --for 2d                   | at most 1d
            debug --node 7                   | there is no node 7
            """)
    void mistakesAreRefused(String arguments, String error) {
        CommandRun run = node.run("admin", "node set-log-level " + arguments);

        assertThat(run.status()).isNotZero();
        assertThat(run.err()).contains(error);
    }
}
