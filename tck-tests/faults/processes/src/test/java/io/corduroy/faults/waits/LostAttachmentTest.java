package io.corduroy.faults.waits;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.log.storage.FileStorage;
import io.corduroy.server.ClockedNode;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.Connection;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LostAttachmentTest {
    private final long stoppedMs = System.currentTimeMillis();

    @Test
    void aTransactionSurvivesACrashThatLosesItsConnectionsRecords(@TempDir Path directory) throws Exception {
        String address = "127.0.0.1:" + LocalPorts.reserve();
        CorduroyXAConnectionFactory factory = new CorduroyXAConnectionFactory("corduroy://" + address);
        Path data = directory.resolve("data");
        Path crashed = directory.resolve("crashed");
        Node node = start(data, address);
        try {
            try (Connection first = factory.createConnection()) {
                Session session = first.createSession();
                session.createProducer(session.createQueue("orders"));
            }
            try (Connection connection = factory.createConnection()) {
                Session session = connection.createSession(Session.SESSION_TRANSACTED);
                Queue queue = session.createQueue("orders");
                Message sent = session.createMessage();
                session.createProducer(queue).send(sent);

                copy(data, crashed); // the clock stands still, so the records still linger
                node.close();
                node = start(crashed, address);
                session.commit();

                connection.start();
                MessageConsumer consumer = session.createConsumer(queue);
                assertThat(consumer.receive(20_000).getJMSMessageID()).isEqualTo(sent.getJMSMessageID());
                assertThat(consumer.receiveNoWait()).isNull();
                session.commit();
            }
        } finally {
            node.close();
        }
    }

    private Node start(Path data, String address) throws IOException {
        NodeConfig config = NodeConfig.defaults()
                .with("node.data", data.toString(), "test")
                .with("log.segment-size", "8MiB", "test")
                .with("listen.address", address, "test");
        Node node = ClockedNode.start(config, FileStorage.open(data), () -> stoppedMs);
        node.listen();
        return node;
    }

    private static void copy(Path from, Path to) throws IOException {
        try {
            Files.copy(from, to);
        } catch (NoSuchFileException e) {
            return; // a segment that was being prepared
        }
        if (Files.isDirectory(from)) {
            try (Stream<Path> children = Files.list(from)) {
                for (Path child : children.toList()) {
                    copy(child, to.resolve(child.getFileName()));
                }
            }
        }
    }
}
