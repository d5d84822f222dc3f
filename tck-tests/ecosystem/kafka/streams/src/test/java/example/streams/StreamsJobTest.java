package example.streams;

import static io.corduroy.interop.KillScenario.MESSAGES;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Program;
import io.corduroy.interop.Cluster;
import io.corduroy.interop.CommittedRecords;
import io.corduroy.interop.KillScenario;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs the Streams example over JMS messages on three nodes, with the rights that the manual names. */
@Tag("full")
class StreamsJobTest {
    private static final int ORDERS_BEFORE_STATE_LOSS = MESSAGES / 10 * 9;

    @Test
    void countsWindowsAndJoinsExactlyOnce(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        Path state = directory.resolve("state");
        try (Cluster cluster = Cluster.withOperator(directory);
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            createStreams(cluster, admin);
            try (Shop shop = new Shop(cluster.url());
                    CommittedRecords counts = new CommittedRecords(cluster.bootstrap(), "order-counts");
                    CommittedRecords revenue = new CommittedRecords(cluster.bootstrap(), "revenue");
                    CommittedRecords paid = new CommittedRecords(cluster.bootstrap(), "paid-orders");
                    KillScenario scenario = new KillScenario(
                            cluster,
                            paid,
                            () -> new Program(
                                    directory,
                                    "job",
                                    Program.javaOfModule(directory),
                                    OrderStatistics.class.getName(),
                                    cluster.bootstrap(),
                                    state))) {
                scenario.run(ORDERS_BEFORE_STATE_LOSS, shop);
                checkTotals(scenario, counts, shop.counts);
                checkTotals(scenario, revenue, shop.revenue);
                scenario.await("Streams has purged a repartition topic", () -> isPurged(admin));

                scenario.restart(() -> {
                    Utils.delete(state.toFile());
                    return state;
                });
                scenario.awaitKeys(shop.write(ORDERS_BEFORE_STATE_LOSS, MESSAGES));
                checkTotals(scenario, counts, shop.counts);
                checkTotals(scenario, revenue, shop.revenue);
                checkTotals(scenario, paid, shop.paid);
                checkThroughJms(cluster, shop.paid);
            }
        }
    }

    private static void createStreams(Cluster cluster, Admin admin) throws Exception {
        admin.createTopics(Stream.of("orders", "payments", "order-counts", "revenue", "paid-orders")
                        .map(name -> new NewTopic(name, 4, (short) 3))
                        .toList())
                .all()
                .get();
        cluster.grantOnly(Map.of(
                "statistics-*", "send,consume,manage",
                "orders", "send,consume",
                "payments", "send,consume",
                "order-counts", "send,consume",
                "revenue", "send,consume",
                "paid-orders", "send,consume"));
    }

    /** Every committed result of a key must exceed the one before: a repeated or an aborted result would not. */
    private static void checkTotals(KillScenario scenario, CommittedRecords results, Map<String, Long> expected)
            throws Exception {
        Map<String, Long> totals = new HashMap<>();
        scenario.await("the results reach their totals", () -> {
            totals.clear();
            for (var result : results.read()) {
                long value = Long.parseLong(result.value());
                assertThat(value).as("%s", result).isGreaterThan(totals.getOrDefault(result.key(), 0L));
                totals.put(result.key(), value);
            }
            return sum(totals) >= sum(expected);
        });
        assertThat(totals).isEqualTo(expected);
    }

    private static long sum(Map<String, Long> totals) {
        return totals.values().stream().mapToLong(Long::longValue).sum();
    }

    private static boolean isPurged(Admin admin) throws Exception {
        List<String> repartitioned = admin.listTopics().names().get().stream()
                .filter(name -> name.endsWith("-repartition"))
                .toList();
        assertThat(repartitioned).hasSize(2);
        TopicPartition partition = new TopicPartition(repartitioned.get(0), 0);
        var start = admin.listOffsets(Map.of(partition, OffsetSpec.earliest())).partitionResult(partition);
        return start.get().offset() > 0;
    }

    private static void checkThroughJms(Cluster cluster, Map<String, Long> expected) throws Exception {
        try (JMSContext context = new CorduroyConnectionFactory(cluster.url()).createContext();
                JMSConsumer consumer =
                        context.createConsumer(context.createTopic("paid-orders?stream.start=earliest"))) {
            Map<String, Long> received = new HashMap<>();
            for (int count = 0; count < expected.size(); count++) {
                Message message = consumer.receive(300_000);
                assertThat(message).as("message %d", count).isNotNull();
                received.put(
                        message.getStringProperty("JMSXGroupID"),
                        Long.valueOf(new String(message.getBody(byte[].class), UTF_8)));
            }
            assertThat(received).isEqualTo(expected);
        }
    }
}
