package io.corduroy.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.Servers;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.MetadataImage;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** One of three servers loses its disk, comes back with an empty one, and soon everything depends on it. */
@Tag("full")
class ReplacedDiskTest {
    private static final long TIMEOUT_MS = 60_000;
    private static final int PARTITIONS = 3;

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void copiesEverythingAndLeadsWhenTheOthersFail() throws Exception {
        Path directory = Files.createTempDirectory(Path.of(System.getProperty("work.dir", "target")), "replaced-disk-");
        List<String> sent = new ArrayList<>();
        List<String> received = new ArrayList<>();
        try (Servers servers = new ClusterBuilder(directory, 3)
                .set(
                        "node.partitions=" + PARTITIONS,
                        "log.segment-size=8MiB",
                        "log.checkpoint-bytes=1MiB",
                        "cluster.keep-for-absent=0")
                .processes(List.of("-Xmx256m"))) {
            servers.start();
            try (JMSContext context = new CorduroyConnectionFactory(servers.url()).createContext()) {
                send(context, "before", sent);
                servers.kill(3);
                empty(directory.resolve("node-3"));
                consumeMuch(context);
                send(context, "while it is away", sent);
                servers.start(3);
                servers.awaitLogged("node 3 has a new disk identity and has a vote now", PARTITIONS + 1, TIMEOUT_MS);

                servers.kill(1);
                send(context, "without the first", sent);
                servers.kill(2);
                Path firstLog = directory.resolve("node-1.log");
                int linesBefore = Files.readAllLines(firstLog).size();
                servers.start(1); // which lacks the latest messages, so it cannot lead
                send(context, "without the second", sent);

                int partition =
                        MetadataImage.partitionOf(new DestinationName(DestinationName.Kind.QUEUE, "kept"), PARTITIONS);
                // Node 3 leads first, and may hand over once node 1 has caught up.
                assertThat(Files.readAllLines(firstLog).stream()
                                .skip(linesBefore)
                                .filter(line -> line.matches(".* (leading|following): partition=" + partition + " .*")))
                        .first()
                        .asString()
                        .contains("following:")
                        .endsWith("leader=3");
                receive(context, sent.size(), received);
            }
            servers.awaitLogged("full copy complete", 1, 1);
        }

        assertThat(received).isEqualTo(sent);
    }

    private static void empty(Path data) throws IOException {
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private static void send(JMSContext context, String text, List<String> sent) {
        Queue queue = context.createQueue("kept");
        for (int i = 0; i < 200; i++) {
            context.createProducer().send(queue, text + " " + i);
            sent.add(text + " " + i);
        }
    }

    /** Sends and consumes several segments' worth of messages. */
    private static void consumeMuch(JMSContext context) throws JMSException {
        Queue busy = context.createQueue("busy");
        byte[] body = new byte[64 << 10];
        try (var consumer = context.createConsumer(busy)) {
            for (int i = 0; i < 800; i++) {
                context.createProducer().send(busy, body);
                Message message = consumer.receive(TIMEOUT_MS);
                assertThat(message.getBody(byte[].class)).hasSameSizeAs(body);
            }
        }
    }

    private static void receive(JMSContext context, int count, List<String> received) throws JMSException {
        try (var consumer = context.createConsumer(context.createQueue("kept"))) {
            for (int i = 0; i < count; i++) {
                Message message = consumer.receive(TIMEOUT_MS);
                assertThat(message).as("message %d of %d", i, count).isNotNull();
                received.add(message.getBody(String.class));
            }
        }
    }
}
