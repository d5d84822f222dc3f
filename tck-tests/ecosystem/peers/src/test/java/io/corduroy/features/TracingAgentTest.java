package io.corduroy.features;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.CommandProcess;
import io.opentelemetry.javaagent.OpenTelemetryAgent;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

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
    void eachSendAndReceiveHasOneSpan() throws Exception {
        Path agent = Path.of(OpenTelemetryAgent.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());

        List<String> lines;
        try (Broker broker = Brokers.corduroy()) {
            CommandProcess application = CommandProcess.runMain(
                    List.of(
                            "-XX:TieredStopAtLevel=1",
                            "-javaagent:" + agent,
                            "-Dotel.traces.exporter=console",
                            "-Dotel.metrics.exporter=none",
                            "-Dotel.logs.exporter=none",
                            "-Dotel.java.enabled.resource.providers=none",
                            "-Dotel.instrumentation.common.default-enabled=false",
                            "-Dotel.instrumentation.jms.enabled=true"),
                    Application.class,
                    "corduroy://127.0.0.1:" + broker.port());
            lines = (application.succeeded() + application.errors()).lines().toList();
        }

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
