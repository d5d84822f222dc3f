package io.corduroy.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Program;
import io.corduroy.harness.Tools;
import io.corduroy.server.EmbeddedBroker;
import jakarta.jms.JMSContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the Python and Node programs of the AMQP and STOMP pages. Only the port is changed. */
@Tag("full")
@Tag("ci")
class QueueExamplesTest {
    @ParameterizedTest
    @CsvSource({"amqp, 5672, proton", "stomp, 61613, stomp"})
    void nodeConsumesAfterARestartWhatPythonHasSent(
            String protocol, String port, String library, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        Page page = Page.named("docs/" + protocol + ".md");
        Map<String, String> settings = Map.of(protocol + ".address", "127.0.0.1:0");

        try (EmbeddedBroker broker = EmbeddedBroker.onDirectory(directory.resolve("data"), settings)) {
            Path script = Files.writeString(directory.resolve("send.py"), program(page, "python", port, broker));
            run(directory, Tools.python(script, library));
        }
        try (EmbeddedBroker broker = EmbeddedBroker.onDirectory(directory.resolve("data"), settings);
                JMSContext jms = new CorduroyConnectionFactory(broker.url()).createContext()) {
            Path script = Files.writeString(directory.resolve(protocol + ".js"), program(page, "js", port, broker));

            assertThat(run(directory, Tools.node(script))).containsExactly("2 coffees");
            jms.createProducer().send(jms.createQueue("orders"), "1 tea");
            assertThat(run(directory, Tools.node(script))).containsExactly("1 tea");
        }
    }

    private static String program(Page page, String language, String port, EmbeddedBroker broker) {
        String address = broker.amqpAddress().or(broker::stompAddress).orElseThrow();
        assertThat(page.blocks(language)).singleElement().asString().contains("127.0.0.1", port);
        return page.blocks(language).get(0).replace(port, address.replaceFirst(".*:", ""));
    }

    private static List<String> run(Path directory, List<String> command) throws Exception {
        try (Program program = new Program(directory, "example", command)) {
            return program.finish();
        }
    }
}
