package io.corduroy.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.faults.cluster.Leaders;
import io.corduroy.harness.Await;
import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.DeliveryHistory;
import io.corduroy.harness.InProcessNodes;
import io.corduroy.harness.InProcessNodes.Launcher;
import io.corduroy.log.storage.FileStorage;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.replication.Release;
import io.corduroy.replication.VersionRange;
import io.corduroy.server.Node;
import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.login.Authenticator;
import jakarta.jms.Connection;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

/**
 * Three nodes are replaced by those of the next release, one after the other, with the commands that an operator types and while applications work. This build plays both releases: one
 * speaks and reads a version more, and neither would read what the other must not write yet.
 */
@Tag("full")
class RollingUpgradeTest {
    private static final Release OLD = release(Release.LEVEL_FLOOR);
    private static final Release NEW = release(Release.LEVEL_FLOOR + 1);
    private static final List<Integer> NODES = List.of(1, 2, 3);
    private static final int PARTITIONS = 3;

    private final InProcessNodes<Node> nodes;
    private final Path directory;

    RollingUpgradeTest() throws IOException {
        directory = Files.createTempDirectory(Path.of(System.getProperty("work.dir", "target")), "upgrade-");
        nodes = new ClusterBuilder(directory, NODES.size())
                .set("node.partitions=" + PARTITIONS, "log.segment-size=8MiB")
                .inProcess(launcherOf(OLD));
    }

    private static Release release(int newest) {
        VersionRange versions = new VersionRange(1, newest);
        return new Release(newest + ".0", versions, versions);
    }

    private static Launcher<Node> launcherOf(Release release) {
        return settings -> {
            NodeConfig config = NodeConfig.defaults();
            for (String setting : settings) {
                config = config.withAssignment(setting);
            }
            Node node = Node.start(
                    config,
                    Authenticator.ANYBODY,
                    FileStorage.open(config.dataDirectory().orElseThrow()),
                    release);
            node.listen();
            return node;
        };
    }

    @AfterEach
    void stopAll() {
        nodes.close();
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void applicationsNoticeNothingAndTheOldReleaseStaysOutInTheEnd() throws Exception {
        nodes.startAll();
        DeliveryHistory history = new DeliveryHistory();
        try (Workload work = new Workload(
                new CorduroyConnectionFactory(url()), "orders", history, TimeUnit.MILLISECONDS.toNanos(5))) {
            work.startProducer("p1");
            work.startTransactedProducer("t1");
            work.startConsumer("auto", Session.AUTO_ACKNOWLEDGE);
            work.startConsumer("transacted", Session.SESSION_TRANSACTED);
            work(history);

            for (int node : NODES) {
                replace(node, NEW);
                work(history);
                useAPartitionedQueue("partitioned-" + node);
                assertThat(status(node, AdminColumn.LEVEL)).isEqualTo("8");
                if (node < NODES.size()) {
                    assertThatThrownBy(() -> corduroy(AdminVerb.CLUSTER_UPGRADE))
                            .hasMessageContaining("node " + (node + 1) + " runs 8.0")
                            .hasMessageContaining("upgrade it first");
                }
            }
            replace(2, OLD); // a downgrade is possible until the level is raised
            work(history);
            replace(2, NEW);
            assertThat(corduroy(AdminVerb.CLUSTER_UPGRADE)).containsExactly(Map.of(AdminColumn.LEVEL.key(), "9"));
            work(history);

            work.stopProducing();
            Await.until("all messages are delivered", () -> history.outstanding() == 0);
            assertThat(work.exceptions()).as("calls that threw").isZero();
        }
        assertThat(history.violations()).isEmpty();
        refuseTheOldRelease();
    }

    /** As {@code docs/upgrades.md} says. */
    private void replace(int node, Release release) throws Exception {
        corduroy(AdminVerb.CLUSTER_DRAIN, "node", Integer.toString(node));
        Await.until("node " + node + " is drained", () -> isRelieved(node));
        nodes.start(node, launcherOf(release));
        Await.until(
                "every node sees the new release of node " + node,
                () -> NODES.stream()
                        .allMatch(asked -> status(List.of(url(asked)), node, AdminColumn.RELEASE)
                                .equals(release.product())));
        corduroy(AdminVerb.CLUSTER_DRAIN, "node", Integer.toString(node), "undo", "true");
    }

    /** Whether others lead everything. */
    private boolean isRelieved(int node) {
        Map<Integer, Integer> leaders = Leaders.byPartition(List.of(url()));
        return leaders.size() == PARTITIONS && !leaders.containsValue(node);
    }

    /** Each share asks the home before it is created. */
    private void useAPartitionedQueue(String name) throws JMSException {
        corduroy(AdminVerb.QUEUE_CREATE, "name", name, "partitions", Integer.toString(PARTITIONS));
        try (Connection connection = new CorduroyConnectionFactory(url()).createConnection()) {
            connection.start();
            Session session = connection.createSession();
            Destination queue = session.createQueue(name);
            for (int group = 0; group < 12; group++) {
                Message message = session.createMessage();
                message.setStringProperty("JMSXGroupID", "group " + group);
                session.createProducer(queue).send(message);
            }
            MessageConsumer consumer = session.createConsumer(queue);
            for (int i = 0; i < 12; i++) {
                assertThat(consumer.receive(30_000)).isNotNull();
            }
        }
    }

    private void refuseTheOldRelease() throws IOException {
        nodes.stop(3);
        assertThatThrownBy(() -> nodes.start(3))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("a cluster that writes level 9, and this release, 8.0, reads level 1 to 8");

        try (Spoken spoken = new Spoken("io.corduroy.server.cluster.PeerLinks")) {
            nodes.start(3, "node.data=" + directory.resolve("another-3")); // which knows nothing of an upgrade
            Await.until(
                    "node 3 is rejected twice",
                    () -> spoken.count("node 3 runs 8.0 and reads level 1 to 8, and the cluster writes level 9") >= 2);
        }
        Await.until(
                "node 3 is reported gone",
                () -> status(3, AdminColumn.PRESENCE).equals("gone")); // its report is missed a moment later
    }

    /** Until some more messages have come. */
    private static void work(DeliveryHistory history) {
        long enough = history.deliveries() + 100;
        Await.until("100 more messages are delivered", () -> history.deliveries() >= enough);
    }

    private String url() {
        return nodes.layout().url();
    }

    private String url(int node) {
        return nodes.layout().url(node);
    }

    private List<Map<String, String>> corduroy(AdminVerb verb, String... arguments) throws JMSException {
        Map<String, String> named = new TreeMap<>();
        for (int i = 0; i < arguments.length; i += 2) {
            named.put(arguments[i], arguments[i + 1]);
        }
        try (Connection connection = new CorduroyConnectionFactory(url()).createConnection()) {
            return ((AdminConnection) connection).administer(verb, named);
        }
    }

    private String status(int node, AdminColumn column) {
        return status(List.of(url()), node, column);
    }

    /** Empty if no node responds or has the value. */
    private static String status(List<String> urls, int node, AdminColumn column) {
        return Leaders.ask(urls, AdminVerb.CLUSTER_STATUS).stream()
                .filter(row -> Integer.toString(node).equals(row.get(AdminColumn.NODE.key())))
                .map(row -> row.getOrDefault(column.key(), ""))
                .findFirst()
                .orElse("");
    }

    /** What is logged meanwhile. */
    private static final class Spoken extends AppenderBase<ILoggingEvent> implements AutoCloseable {
        private final Queue<String> lines = new ConcurrentLinkedQueue<>();
        private final Logger logger;

        Spoken(String name) {
            logger = (Logger) LoggerFactory.getLogger(name);
            start();
            logger.addAppender(this);
        }

        @Override
        protected void append(ILoggingEvent event) {
            lines.add(event.getFormattedMessage());
        }

        long count(String text) {
            return lines.stream().filter(line -> line.contains(text)).count();
        }

        @Override
        public void close() {
            logger.detachAppender(this);
        }
    }
}
