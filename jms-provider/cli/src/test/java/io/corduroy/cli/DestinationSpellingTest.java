package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.corduroy.cli.definitions.StartupDefinitions;
import io.corduroy.server.config.NodeConfig;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** A name that looks like a kind and a name is taken literally, with a warning. */
class DestinationSpellingTest {
    private static final String DEFINITIONS = """
            {"queues": [
              {"name": "queue://a"},
              {"name": "b",
               "expiry-queue": "none"}],
             "topics": [{"name": "news"}],
             "bindings": [{"topic": "news", "queue": "Queue: b"}]}
            """;

    private static SecuredNode node;

    @BeforeAll
    static void start() throws IOException {
        node = new SecuredNode();
    }

    @AfterAll
    static void stop() throws JMSException {
        node.close();
    }

    @ParameterizedTest
    @CsvSource({
        "queue create queue:one, 0, did you mean \"one\"?",
        "stream create stream://two, 0, did you mean \"two\"?",
        "queue create three --dead-letter-queue queue://DLQ, 0, did you mean \"DLQ\"?",
        "queue create four --expiry-queue none, 0, leave it empty",
        "queue list --pattern Queue:*, 0, did you mean \"*\"?",
        "message send queue://five --text a, 0, did you mean \"queue:five\"?",
        "message send Topic:six --text a, 0, did you mean \"topic:six\"?",
        "stream read stream:seven, 1, did you mean \"seven\"?"
    })
    void aCommandWarns(String command, int fails, String advice) {
        CommandRun run = node.run("admin", command);

        assertThat(run.err()).contains("warning: ", advice);
        assertThat(Integer.signum(run.status())).as(run.err()).isEqualTo(fails);
    }

    @ParameterizedTest
    @ValueSource(strings = {"queue create none", "queue create shop:eu", "message send queue:eight --text a"})
    void aCorrectCommandDoesNotWarn(String command) {
        assertThat(node.run("admin", command).err()).doesNotContain("warning");
    }

    @ParameterizedTest
    @ValueSource(strings = {"queue://x", "Queue:x", "stream:x", "queu:x"})
    void anAccessRuleIsRefused(String pattern) {
        assertThat(node.run("admin", "acl grant user:ann send --on " + pattern).err())
                .contains("invalid pattern");
    }

    @Test
    void definitionsWarnWithTheirLinesInAnImportAndAtTheStart(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("d.json"), DEFINITIONS);

        CommandRun run = node.run("admin", "definitions import --dry-run " + file);
        List<String> logged = logOf(() -> new StartupDefinitions().read(file));

        assertThat(List.of(run.err(), String.join("\n", logged)))
                .allSatisfy(text -> assertThat(text)
                        .containsSubsequence(
                                "d.json:2: name", "\"a\"?", "d.json:4: expiry-queue", "d.json:6: queue", "\"b\"?"));
    }

    @Test
    void aSettingFromAFlagOrVariableWarns() {
        List<String> logged = logOf(() -> NodeConfig.defaults()
                .withAssignment("destinations.defaults.expiry-queue=none")
                .withEnvironment(Map.of("CORDUROY_DESTINATIONS_DEFAULTS_DEAD_LETTER_QUEUE", "queue:DLQ")));

        assertThat(String.join("\n", logged))
                .containsSubsequence("--set: expiry-queue", "_DEAD_LETTER_QUEUE: dead-letter-queue", "\"DLQ\"?");
    }

    private static List<String> logOf(Runnable action) {
        Logger logger = (Logger) LoggerFactory.getLogger("io.corduroy");
        ListAppender<ILoggingEvent> events = new ListAppender<>();
        events.start();
        logger.addAppender(events);
        try {
            action.run();
        } finally {
            logger.detachAppender(events);
        }
        synchronized (events) {
            return events.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
        }
    }
}
