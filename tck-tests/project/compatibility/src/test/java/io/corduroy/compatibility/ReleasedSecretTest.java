package io.corduroy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A released cluster without a secret is upgraded and gets one by the steps of the manual, while a released client sends. */
@Tag("full")
@Tag("ci")
final class ReleasedSecretTest {
    private static final String SECRET = "cluster.secret: known-to-all-three-nodes\n";
    private static final List<String> STEPS =
            List.of(SECRET + "cluster.authentication: off", SECRET + "cluster.authentication: optional", SECRET);

    private int sent;

    @Test
    void keepsItsQuorumAndItsMessages(@TempDir Path directory) throws Exception {
        Build released = Release.newest().build();
        Path config = Files.writeString(directory.resolve("corduroy.yaml"), "");
        try (Nodes nodes = new Nodes(directory, "--config=" + config)) {
            nodes.runAll(released);
            nodes.awaitHealthy(released); // the first election of each log partition needs all nodes
            try (JMSContext client =
                    released.client(nodes.url() + "?connectAttempts=100").createContext()) {
                Queue orders = client.createQueue("orders");
                for (String step : STEPS) {
                    Files.writeString(config, step);
                    for (int id : Nodes.IDS) {
                        nodes.stop(id);
                        client.createProducer().send(orders, "order " + sent++); // needs both other nodes
                        nodes.run(id, Build.current());
                        nodes.awaitHealthy(Build.current());
                    }
                }

                JMSConsumer consumer = client.createConsumer(orders);
                for (int i = 0; i < sent; i++) {
                    assertThat(consumer.receiveBody(String.class)).isEqualTo("order " + i);
                }
            }
        }
    }
}
