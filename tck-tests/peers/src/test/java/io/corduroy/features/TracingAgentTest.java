package io.corduroy.features;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.opentelemetry.javaagent.OpenTelemetryAgent;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs an application of the simplified API under the OpenTelemetry Java agent, which logs its spans. */
@Tag("full")
class TracingAgentTest {
    /** Sends and receives three messages. */
    static final class Application {
        private Application() {}

        public static void main(String[] args) throws JMSException {
            try (JMSContext context = new CorduroyConnectionFactory(args[0]).createContext()) {
                Queue queue = context.createQueue("traced");
                context.createProducer().send(queue, "a").send(queue, "b").send(queue, "c");
                JMSConsumer consumer = context.createConsumer(queue);
                System.out.println("traceparent=" + consumer.receive().getStringProperty("traceparent"));
                consumer.receiveBody(String.class);
                consumer.receiveBody(String.class, 60_000);
            }
        }
    }

    @Test
    void eachSendAndReceiveHasOneSpan(@TempDir Path directory) throws Exception {
        Path agent = Path.of(OpenTelemetryAgent.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        Path output = directory.resolve("output");

        try (Broker broker = Brokers.corduroy()) {
            Process application = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-XX:TieredStopAtLevel=1",
                            "-javaagent:" + agent,
                            "-Dotel.traces.exporter=console",
                            "-Dotel.metrics.exporter=none",
                            "-Dotel.logs.exporter=none",
                            "-Dotel.java.enabled.resource.providers=none",
                            "-Dotel.instrumentation.common.default-enabled=false",
                            "-Dotel.instrumentation.jms.enabled=true",
                            "-cp",
                            System.getProperty("java.class.path"),
                            Application.class.getName(),
                            "corduroy://127.0.0.1:" + broker.port())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            try {
                assertThat(application.waitFor(5, TimeUnit.MINUTES)).isTrue();
            } finally {
                application.destroyForcibly();
            }
        }

        List<String> lines = Files.readAllLines(output);
        assertThat(lines).anyMatch(line -> line.startsWith("traceparent=00-"));
        assertThat(lines)
                .filteredOn(line -> line.contains("'traced publish'"))
                .as("%s", lines)
                .hasSize(3);
        assertThat(lines)
                .filteredOn(line -> line.contains("'traced receive'"))
                .as("%s", lines)
                .hasSize(3);
    }
}
