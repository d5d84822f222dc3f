package io.corduroy.ra;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.ra.inbound.CorduroyActivationSpec;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import jakarta.jms.BytesMessage;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.io.BufferedReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A bean in a server that cannot store a large body. */
@Tag("slow")
class BeanStorageTest {
    private static final int BODY_BYTES = 20 << 20;

    @Test
    void keepsItsConnectionAndGetsTheMessageWhenThereIsRoom(@TempDir Path directory) throws Exception {
        Path temporary = Files.createFile(directory.resolve("temporary"));
        try (Node node = Node.start(NodeConfig.defaults().with("listen.address", "127.0.0.1:0", "test"))) {
            String url = node.listen();
            try (JMSContext context = new CorduroyConnectionFactory(url).createContext()) {
                context.createProducer().send(context.createQueue("orders"), new byte[BODY_BYTES]);
            }
            Process server = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-Xmx32m",
                            "-XX:TieredStopAtLevel=1",
                            "-Djava.io.tmpdir=" + temporary,
                            "-cp",
                            System.getProperty("java.class.path"),
                            Server.class.getName(),
                            url)
                    .redirectErrorStream(true)
                    .start();
            try (BufferedReader output = server.inputReader(StandardCharsets.UTF_8)) {
                String line = output.readLine();
                for (; line != null && !line.startsWith("received"); line = output.readLine()) {
                    assertThat(line).doesNotContain("lost its connection");
                    if (line.contains("has no room") && Files.isRegularFile(temporary)) {
                        Files.delete(temporary);
                        Files.createDirectory(temporary);
                    }
                }

                assertThat(temporary).isDirectory();
                assertThat(line).isEqualTo("received " + BODY_BYTES + " 1");
            } finally {
                server.destroyForcibly().waitFor();
            }
        }
    }

    /** Prints the length and the delivery count of the first message. It ends when its parent closes its input or dies. */
    static final class Server {
        private Server() {}

        public static void main(String[] args) throws Exception {
            CorduroyResourceAdapter adapter = new CorduroyResourceAdapter();
            adapter.setUrl(args[0]);
            adapter.start(new TestServer());
            CorduroyActivationSpec spec = DeployedBeans.spec("destination=orders", DeployedBeans.QUEUE);
            adapter.endpointActivation(new TestServer.Bean(true, Server::print), spec);
            System.in.readAllBytes();
            System.exit(1);
        }

        private static void print(Message message) {
            try {
                System.out.println("received " + ((BytesMessage) message).getBodyLength() + " "
                        + message.getIntProperty("JMSXDeliveryCount"));
            } catch (JMSException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
