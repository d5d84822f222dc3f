package io.corduroy.faults.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.Servers;
import io.corduroy.harness.Sizes;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One consumer drains a backlog while leaders are stopped, then killed. Prints how long each failover delays sends and delivery. */
@Tag("full")
@Tag("ci")
class OrderAcrossFailoverTest {
    private static final int ROUNDS = Sizes.of(2, 6);
    private static final int PER_ROUND = 50;

    @Test
    void orderHoldsAndAPlannedStopFlagsNothing(@TempDir Path directory) throws Exception {
        try (Servers servers = new ClusterBuilder(directory, 3)
                .set("node.partitions=1", "log.segment-size=8MiB")
                .processes(List.of("-Xmx256m"))) {
            servers.start();
            try (JMSContext context = new CorduroyConnectionFactory(servers.url() + "?prefetch=8").createContext();
                    JMSContext sender = new CorduroyConnectionFactory(servers.url()).createContext()) {
                Queue probes = sender.createQueue("probes");
                sender.createProducer().send(probes, "before");
                JMSConsumer consumer = context.createConsumer(fill(context));
                receive(consumer, 0, true);
                for (int round = 1; round <= ROUNDS; round++) {
                    boolean planned = round <= ROUNDS / 2;
                    int leader = Leaders.any(servers, new Random(round));
                    long beginNs = System.nanoTime();
                    if (planned) {
                        servers.stop(leader);
                    } else {
                        servers.kill(leader);
                    }
                    CompletableFuture<Long> sentMs = CompletableFuture.supplyAsync(() -> {
                        sender.createProducer().send(probes, "after");
                        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNs);
                    });
                    receive(consumer, round * PER_ROUND, planned);
                    System.out.println("failover after " + (planned ? "SIGTERM" : "SIGKILL") + ": " + PER_ROUND
                            + " messages in " + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNs)
                            + " ms, first confirmed send in " + sentMs.get() + " ms");
                    servers.start(leader);
                    Await.until("each node sees all others", servers::areTogether);
                }
            }
        }
    }

    private static Queue fill(JMSContext context) {
        try (JMSContext sender = context.createContext(JMSContext.SESSION_TRANSACTED)) {
            Queue queue = sender.createQueue("orders");
            for (int i = 0; i < 20_000; i++) {
                sender.createProducer().send(queue, String.valueOf(i));
            }
            sender.commit();
            return queue;
        }
    }

    private static void receive(JMSConsumer consumer, int first, boolean unflagged) throws JMSException {
        for (int i = first; i < first + PER_ROUND; i++) {
            Message message = consumer.receive(60_000);
            assertThat(message.getBody(String.class)).isEqualTo(String.valueOf(i));
            if (unflagged) {
                assertThat(message.getJMSRedelivered())
                        .as("JMSRedelivered of message %d", i)
                        .isFalse();
            }
        }
    }
}
