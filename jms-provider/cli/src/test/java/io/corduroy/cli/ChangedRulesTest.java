package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.InProcessNodes;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a restart with other destination rules does to the destinations that exist. */
@Tag("slow")
class ChangedRulesTest {
    private static final String PROBLEM = "rules-not-applied";

    private final Path directory;
    private InProcessNodes<Node> nodes;

    ChangedRulesTest(@TempDir Path directory) {
        this.directory = directory;
        nodes = nodes(1);
    }

    private InProcessNodes<Node> nodes(int count) {
        return new ClusterBuilder(directory, count)
                .set("node.partitions=2", "log.segment-size=8MiB")
                .inProcess(TestNodes::start);
    }

    /** Starts a node, or restarts it with other settings for all destinations. */
    private void start(int id, String settings) throws IOException {
        NodeConfig rules = NodeConfig.parse("test", "destinations.rules: [{match: 'orders*', " + settings + "}]");
        nodes.start(id, own -> TestNodes.listening(Node.start(TestNodes.config(rules, own))));
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private CommandRun run(String line) {
        return CommandRun.of((line + " --url " + nodes.url()).split(" ", -1));
    }

    private String must(String line) {
        CommandRun run = run(line);
        assertThat(run.status()).as("%s: %s", line, run.err()).isZero();
        return run.out();
    }

    private Map<String, String> queue(String name) throws JMSException {
        try (AdminConnection connection =
                (AdminConnection) new CorduroyConnectionFactory(nodes.url()).createConnection()) {
            return connection
                    .administer(AdminVerb.QUEUE_STAT, Map.of("name", name))
                    .get(0);
        }
    }

    private void awaitHealthy() {
        Await.until("a healthy cluster", () -> run("cluster status --check").status() == 0);
    }

    @Test
    void aNewExpiryQueueGetsEvenWhatExpiredDuringTheRestart() throws Exception {
        start(1, "max-deliveries: 3");
        must("queue create orders.wide --partitions 2");
        must("queue create orders.pinned --max-deliveries 4");
        long expiredMs;
        try (JMSContext context =
                new CorduroyConnectionFactory(nodes.url()).createContext(JMSContext.SESSION_TRANSACTED)) {
            for (String queue : List.of("orders", "orders.wide")) {
                context.createProducer().setTimeToLive(3_000).send(context.createQueue(queue), queue);
            }
            context.commit();
            expiredMs = System.currentTimeMillis() + 3_000;
        }
        nodes.stop(1);
        Await.until("the messages have expired", () -> System.currentTimeMillis() > expiredMs);

        start(1, "max-deliveries: 5, expiry-queue: expired");

        assertThat(queue("orders")).containsEntry("expiry-queue", "expired").containsEntry("max-deliveries", "5");
        assertThat(queue("orders.pinned"))
                .containsEntry("expiry-queue", "expired")
                .containsEntry("max-deliveries", "4");
        Await.until(
                "both are kept", () -> run("message peek expired").out().lines().count() == 3);
        assertThat(must("cluster problems")).doesNotContain(PROBLEM);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            retention-time             | retention-time: 1d                         | retention-time: 1h
            expiry-queue               | expiry-queue: expired                      | exclusive: false
            dead-letter-queue          | dead-letter-queue: dead                    | dead-letter-queue: ''
            max-deliveries             | dead-letter-queue: '', max-deliveries: 9   | dead-letter-queue: '', max-deliveries: 2
            dead-letter-non-persistent | exclusive: false                           | dead-letter-non-persistent: false
            overflow                   | max-messages: 5                            | max-messages: 5, overflow: drop-oldest
            max-messages               | exclusive: false                           | max-messages: 5, overflow: drop-oldest
            """, quoteCharacter = '"')
    void aChangeThatCanDeleteMessagesIsAProblemUntilItIsApplied(String key, String before, String after)
            throws Exception {
        start(1, before);
        must("message send orders --text x");
        String stored = queue("orders").get(key);

        start(1, after + ", redelivery-delay: 7s");

        assertThat(queue("orders")).containsEntry(key, stored).containsEntry("redelivery-delay", "7s");
        assertThat(must("cluster problems")).contains(PROBLEM, "apply-rules");
        assertThat(must("destination apply-rules")).contains(key, "can delete messages");
        assertThat(queue("orders").get(key)).isNotEqualTo(stored);
        Await.until("the problem has ended", () -> !must("cluster problems").contains(PROBLEM));
    }

    @Test
    void aClusterAppliesRulesOnceAllNodesHaveThem() throws Exception {
        int count = 3;
        nodes = nodes(count);
        for (int id = 1; id <= count; id++) {
            start(id, "max-deliveries: 3");
        }
        awaitHealthy();
        must("queue create orders.a --partitions 2");
        must("queue create orders.b");

        for (int id = 1; id < count; id++) {
            start(id, "max-deliveries: 5");
            awaitHealthy();
        }
        must("cluster drain 3");
        Await.until(
                "a node waits for node 3",
                () -> run("cluster problems").out().contains("other rules, or do not respond: [3]"));
        assertThat(queue("orders.a")).containsEntry("max-deliveries", "3");
        assertThat(queue("orders.b")).containsEntry("max-deliveries", "3");

        start(3, "max-deliveries: 5");

        for (String name : List.of("orders.a", "orders.b")) {
            Await.until(name + " follows the rule", () -> "5".equals(queue(name).get("max-deliveries")));
        }
        Await.until("the problem has ended", () -> !must("cluster problems").contains(PROBLEM));
    }
}
