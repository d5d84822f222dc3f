package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.cli.transfer.MigrateTest;
import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.harness.Program;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.activemq.broker.BrokerService;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows a real broker, while that broker, Corduroy and the command are restarted {@code -Dfollow.rounds} times each. */
@Tag("full")
@Timeout(900)
@NullMarked
@SuppressWarnings("NullAway.Init") // set by JUnit and the test
class MigrateFollowTest {
    private static final int BURST = 1_500;

    private final String from = "tcp://127.0.0.1:" + LocalPorts.reserve();
    private final String address = "127.0.0.1:" + LocalPorts.reserve();
    private boolean artemis;
    private AutoCloseable source;
    private Node target;
    private Program follower;
    private int sent;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable part : Arrays.asList(follower, target, source)) {
            if (part != null) {
                part.close();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"artemis, URL?reconnectAttempts=-1", "classic, URL", "classic, failover:(URL)"})
    void everyMessageArrivesOnceAndInOrder(String kind, String url) throws Exception {
        artemis = kind.equals("artemis");
        List<String> command =
                new ArrayList<>(Program.java("-cp", System.getProperty("java.class.path"), Main.class.getName()));
        command.addAll(MigrateTest.command("orders", kind, url.replace("URL", from)));
        command.addAll(List.of("--follow", "--url", "corduroy://" + address));
        startSource();
        startTarget();
        send(1);
        follower = new Program(directory, "first", command);
        awaitLine("migrated 1 messages; the source is empty");
        limitTarget("1");
        send(5);
        awaitLine("interrupted, trying again");
        limitTarget("unlimited");
        awaitDepth(sent);
        source.close();
        startSource();
        if (artemis) {
            scheduleForTomorrow();
        }

        for (int round = 0; round < Integer.getInteger("follow.rounds", 1); round++) {
            beginBurst();
            source.close();
            startSource();
            beginBurst();
            target.close();
            send(10);
            startTarget();
            beginBurst();
            follower.diagnostics().forEach(System.out::println);
            follower.close();
            send(10);
            follower = new Program(directory, "round" + round, command);
        }
        awaitDepth(sent);
        awaitLine(artemis ? "may be scheduled" : "the source is empty");
        follower.stop();

        assertThat(follower.output()).singleElement().asString().startsWith("migrated ");
        try (JMSContext context = new CorduroyConnectionFactory("corduroy://" + address).createContext()) {
            JMSConsumer consumer = context.createConsumer(context.createQueue("orders"));
            for (int n = 0; n < sent; n++) {
                assertThat(consumer.receiveBody(String.class, 60_000)).isEqualTo("m" + n);
            }
            assertThat(consumer.receiveNoWait()).isNull();
        }
    }

    /** Returns when the command has moved the first of many messages. */
    private void beginBurst() throws Exception {
        send(1);
        awaitDepth(sent);
        send(BURST);
        awaitDepth(sent - BURST + 1);
    }

    private void awaitDepth(int least) throws Exception {
        try (AdminConnection admin =
                (AdminConnection) new CorduroyConnectionFactory("corduroy://" + address).createConnection()) {
            Await.until(
                    least + " messages have arrived",
                    () -> Long.parseLong(admin.administer(AdminVerb.QUEUE_STAT, Map.of("name", "orders"))
                                    .get(0)
                                    .get("messages"))
                            >= least);
        }
    }

    private void limitTarget(String messages) throws JMSException {
        try (AdminConnection admin =
                (AdminConnection) new CorduroyConnectionFactory("corduroy://" + address).createConnection()) {
            admin.administer(AdminVerb.QUEUE_ALTER, Map.of("name", "orders", "max-messages", messages));
        }
    }

    private void awaitLine(String text) throws IOException {
        Await.until(
                "the command prints: " + text,
                () -> follower.diagnostics().stream().anyMatch(line -> line.contains(text)));
    }

    private void send(int count) throws JMSException {
        ConnectionFactory factory =
                artemis ? new ActiveMQConnectionFactory(from) : new org.apache.activemq.ActiveMQConnectionFactory(from);
        try (Connection connection = factory.createConnection()) {
            Session session = connection.createSession(true, Session.SESSION_TRANSACTED);
            MessageProducer producer = session.createProducer(session.createQueue("orders"));
            for (int i = 0; i < count; i++) {
                producer.send(session.createTextMessage("m" + sent++));
            }
            session.commit();
        }
    }

    /** Such a message must not keep the command from resuming. */
    private void scheduleForTomorrow() {
        try (var factory = new ActiveMQConnectionFactory(from);
                JMSContext context = factory.createContext()) {
            context.createProducer().setDeliveryDelay(86_400_000).send(context.createQueue("orders"), "later");
        }
    }

    private void startTarget() throws IOException {
        target = Node.start(
                NodeConfig.parse("test", "node.partitions: 3\nlog.segment-size: 8MiB\nlisten.address: " + address)
                        .withAssignment("node.data=" + directory.resolve("target")));
        target.listen();
    }

    private void startSource() throws Exception {
        if (artemis) {
            ConfigurationImpl configuration = new ConfigurationImpl();
            configuration.setBrokerInstance(directory.toFile());
            configuration
                    .setSecurityEnabled(false)
                    .setJMXManagementEnabled(false)
                    .setMaxDiskUsage(-1)
                    .addAcceptorConfiguration("tcp", from);
            source = new EmbeddedActiveMQ().setConfiguration(configuration).start()::stop;
        } else {
            BrokerService classic = new BrokerService();
            classic.setUseJmx(false);
            classic.setDataDirectoryFile(directory.toFile());
            classic.addConnector(from);
            source = classic::stop;
            classic.start();
        }
    }
}
