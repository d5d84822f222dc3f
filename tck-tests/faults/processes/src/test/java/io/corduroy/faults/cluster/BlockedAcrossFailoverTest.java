package io.corduroy.faults.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.Delay;
import io.corduroy.harness.Servers;
import io.corduroy.protocol.AdminVerb;
import jakarta.jms.CompletionListener;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.Message;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Producers that send as fast as they can are blocked by a queue with a slow consumer, while leaders are killed and stopped.
 * Prints the largest backlog that it saw.
 */
@Tag("full")
class BlockedAcrossFailoverTest {
    private static final int LIMIT = 500;
    private static final int ROUNDS = 4;
    private static final int PER_ROUND = 1_200;
    private static final int PRODUCERS = 3;
    private static final int PER_PRODUCER = (ROUNDS + 1) * PER_ROUND / PRODUCERS;

    private final ConcurrentLinkedQueue<Exception> failures = new ConcurrentLinkedQueue<>();
    private final int[] nextOfProducer = new int[PRODUCERS];
    private long largestBacklog;

    @Test
    void theBacklogStaysAtTheLimitAndNothingIsLost(@TempDir Path directory) throws Exception {
        try (Servers servers =
                new ClusterBuilder(directory, 3).set("node.partitions=1").processes(List.of("-Xmx256m"))) {
            servers.start();
            CorduroyConnectionFactory factory = new CorduroyConnectionFactory(servers.url());
            try (AdminConnection admin = (AdminConnection) factory.createConnection();
                    JMSContext context = factory.createContext()) {
                admin.administer(
                        AdminVerb.QUEUE_CREATE,
                        Map.of("name", "orders", "max-messages", String.valueOf(LIMIT), "overflow", "block"));
                List<FutureTask<Void>> producers = new ArrayList<>();
                for (int number = 0; number < PRODUCERS; number++) {
                    int producer = number;
                    producers.add(new FutureTask<>(() -> send(factory, producer), null));
                    new Thread(producers.get(number)).start();
                }
                JMSConsumer consumer = context.createConsumer(context.createQueue("orders"));

                for (int round = 0; round < ROUNDS; round++) {
                    awaitBlocked(admin);
                    receive(consumer, PER_ROUND / 4, admin);
                    int leader = Leaders.any(servers, new Random(round));
                    if (round % 2 == 0) {
                        servers.kill(leader);
                    } else {
                        servers.stop(leader);
                    }
                    receive(consumer, PER_ROUND - PER_ROUND / 4, admin);
                    servers.start(leader);
                    Await.until("each node sees all others", servers::areTogether);
                }
                receive(consumer, PER_ROUND, admin);

                for (FutureTask<Void> producer : producers) {
                    producer.get();
                }
                assertThat(consumer.receiveNoWait()).isNull();
            }
        }
        System.out.println("largest backlog " + largestBacklog + " at a limit of " + LIMIT);
        assertThat(failures).isEmpty();
        assertThat(largestBacklog).isEqualTo(LIMIT);
    }

    /** Producer 0 waits for each send; the others do not, and may fill their windows. */
    private void send(CorduroyConnectionFactory factory, int number) {
        try (JMSContext context = factory.createContext()) {
            JMSProducer producer = context.createProducer().setProperty("producer", number);
            CompletionListener listener = new CompletionListener() {
                @Override
                public void onCompletion(Message message) {}

                @Override
                public void onException(Message message, Exception exception) {
                    failures.add(exception);
                }
            };
            for (int i = 0; i < PER_PRODUCER; i++) {
                // The last send waits for all before it, so that close has nothing to store beyond the limit.
                producer.setAsync(number == 0 || i == PER_PRODUCER - 1 ? null : listener)
                        .send(context.createQueue("orders"), String.valueOf(i));
            }
        }
    }

    private void awaitBlocked(AdminConnection admin) {
        while ("0".equals(stat(admin).getOrDefault("blocked-producers", "0"))) {
            assertThat(Thread.currentThread().isInterrupted()).as("timed out").isFalse();
        }
    }

    /** Empty while a failover interrupts the request. */
    private Map<String, String> stat(AdminConnection admin) {
        try {
            Map<String, String> row = admin.administer(AdminVerb.QUEUE_STAT, Map.of("name", "orders"))
                    .get(0);
            largestBacklog = Math.max(largestBacklog, Long.parseLong(row.getOrDefault("messages", "0")));
            return row;
        } catch (JMSException e) {
            return Map.of();
        }
    }

    private void receive(JMSConsumer consumer, int count, AdminConnection admin) throws JMSException {
        for (int i = 0; i < count; i++) {
            Message message = consumer.receive(60_000);
            assertThat(message).isNotNull();
            assertThat(message.getBody(String.class))
                    .isEqualTo(String.valueOf(nextOfProducer[message.getIntProperty("producer")]++));
            stat(admin);
            Delay.forMs(2); // a consumer that is slower than the producers
        }
    }
}
