package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.corduroy.cli.definitions.StartupDefinitions;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** A name that looks like a kind and a name is taken literally, with a warning. */
@Tag("slow")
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
        "message send q:nine --text a, 0, did you mean \"queue:nine\"?",
        "message send temp-queue://ten --text a, 0, did you mean \"ten\"?",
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

    @ParameterizedTest
    @ValueSource(strings = {"temp-queue://*", "queue:/a", "queue/a", "q:a"})
    void anAccessRuleThatIsAcceptedWarns(String pattern) {
        CommandRun run = node.run("admin", "acl grant user:ann send --on " + pattern);

        assertThat(run.err()).contains("warning: ", pattern, "did you mean");
        assertThat(run.status()).as(run.err()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"temporary:*", "queue:a", "topic:a.*", "*"})
    void aCorrectAccessRuleDoesNotWarn(String pattern) {
        assertThat(node.run("admin", "acl grant user:ann send --on " + pattern).err())
                .doesNotContain("warning");
    }

    @ParameterizedTest
    @CsvSource({"queue://DLQ, \"DLQ\"?", "q:dead, \"dead\"?", "none, set the destination's dead-letter-queue"})
    void theClientsDeadLetterQueueWarnsOnce(String queue, String advice) {
        var factory = new CorduroyConnectionFactory("corduroy:embedded:?deadLetterQueue=" + queue);

        List<String> logged = logOf(() -> {
            factory.createContext().close();
            factory.createContext().close();
        });

        assertThat(logged)
                .filteredOn(line -> line.contains("deadLetterQueue"))
                .singleElement()
                .asString()
                .contains("\"" + queue + "\"", advice);
    }

    @Test
    void requestsOverHttpWarnInTheLogAndKeepTheirMeaning() throws IOException {
        NodeConfig config = NodeConfig.defaults()
                .withAssignment("listen.address=127.0.0.1:0")
                .withAssignment("http.address=127.0.0.1:0");
        try (Node open = Node.start(config)) {
            open.listen();

            List<String> logged = logOf(() -> {
                post(open, "queue/create", "{'name': 'q:a', 'expiry-queue': '-', 'dead-letter-queue': 'queue://d'}");
                post(open, "message/send", "{'name': 'q:a', 'text': 'x'}");
                post(open, "queue/create", "{'name': 'b', 'expiry-queue': 'old'}");
                assertThat(post(open, "queue/stat", "{'name': 'q:a'}")).contains("\"queue://d\"");
            });

            assertThat(logged)
                    .filteredOn(line -> line.contains("taken literally"))
                    .satisfiesExactly(
                            line -> assertThat(line).contains("queue.create", "name is \"q:a\""),
                            line -> assertThat(line).contains("queue.create", "expiry-queue is \"-\""),
                            line -> assertThat(line).contains("queue.create", "dead-letter-queue", "\"d\"?"));
        }
    }

    private static String post(Node server, String operation, String json) {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(server.httpUrl().orElseThrow() + "/api/v1/" + operation))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')))
                .build();
        HttpResponse<String> response = HttpClient.newHttpClient()
                .sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .join();
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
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
