package io.corduroy.cli.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.cli.Main;
import io.corduroy.cli.Samples;
import io.corduroy.cli.TransferFixture;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.QueueBrowser;
import jakarta.jms.Session;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.api.core.client.ActiveMQClient;
import org.apache.activemq.artemis.api.core.client.ClientMessage;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.security.CheckType;
import org.apache.activemq.artemis.core.security.Role;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;
import org.apache.activemq.artemis.core.settings.impl.AddressSettings;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.activemq.artemis.spi.core.security.ActiveMQSecurityManager;
import org.apache.activemq.artemis.utils.DataConstants;
import org.apache.activemq.broker.BrokerService;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Migrates {@code -Dmigrate.messages} from real brokers. The javax client is killed, and the jakarta client resumes. */
@Tag("full")
@Timeout(900)
@NullMarked
public class MigrateTest extends TransferFixture {
    private static final int COUNT = Integer.getInteger("migrate.messages", 3000);
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    private final EmbeddedActiveMQ artemis = new EmbeddedActiveMQ();
    private AutoCloseable broker = () -> {};

    @AfterEach
    void stopBroker() throws Exception {
        broker.close();
    }

    @Test
    void survivesAKillWithArtemis() throws Exception {
        String from = startArtemis(new AddressSettings());
        try (var factory = new ActiveMQConnectionFactory(from);
                Connection source = factory.createConnection()) {
            Samples.send(source, "artemis", COUNT);
        }

        killAndResume("artemis", from, COUNT);
    }

    @Test
    void survivesAKillWithClassic() throws Exception {
        String from = startClassic();
        try (Connection source = new org.apache.activemq.ActiveMQConnectionFactory(from + "?jms.useCompression=true")
                .createConnection()) {
            Samples.send(source, "classic", COUNT);
        }

        killAndResume("classic", from, COUNT);
    }

    @Test
    @Tag("ci")
    void failedRunsLoseNothingAndScheduledMessagesAreReported() throws Exception {
        String from =
                startArtemis(new AddressSettings().setMaxDeliveryAttempts(2).setRedeliveryDelay(600_000));
        List<String> command = command("limited", "artemis", from);
        assertThat(run(3, command.toArray())).contains("no queue limited");
        try (var factory = new ActiveMQConnectionFactory(from + "?compressLargeMessage=true");
                Connection source = factory.createConnection();
                var context = factory.createContext()) {
            Samples.send(source, "limited", 600);
            context.createProducer().setDeliveryDelay(3_600_000).send(context.createQueue("limited"), "later");
        }
        run(0, "queue", "create", "limited", "--max-messages", 1);

        assertThat(run(4, command.toArray())).contains("last delivery attempt");
        run(1, Stream.concat(command.stream(), Stream.of("--ignore-delayed")).toArray());
        run(0, "queue", "alter", "limited", "--max-messages", "unlimited");
        assertThat(run(4, command.toArray())).contains(": 1 messages of the source are delayed");
        command.add("--ignore-delayed");

        assertThat(run(4, command.toArray())).contains("still has messages");
        assertHasSamples("limited", 600);
    }

    @Test
    void refusesASourceThatAKillWouldMakeDropMessages() throws Exception {
        String from = startArtemis(new AddressSettings().setMaxDeliveryAttempts(1));
        try (var factory = new ActiveMQConnectionFactory(from);
                Connection source = factory.createConnection()) {
            Samples.send(source, "strict", 1);
        }

        assertThat(run(4, command("strict", "artemis", from).toArray())).contains("max-delivery-attempts");
        assertThat(run(4, stating(-1, command("strict", "artemis", from)))).contains("1 delivery attempts");
    }

    @Test
    void anUnreadableDeliveryLimitMustBeStated() throws Exception {
        String from = startArtemis(new AddressSettings(), true);
        try (var factory = new ActiveMQConnectionFactory(from);
                Connection source = factory.createConnection()) {
            Samples.send(source, "secured", 3);
        }
        List<String> command = command("secured", "artemis", from);

        assertThat(run(2, command.toArray())).contains("cannot read", "--from-max-delivery-attempts");
        assertThat(run(2, Stream.concat(command.stream(), Stream.of("--follow")).toArray()))
                .contains("cannot read");
        assertThat(run(
                        2,
                        Stream.concat(command.stream(), Stream.of("--follow", "--wait=1s"))
                                .toArray()))
                .contains("--wait does not apply");
        assertThat(run(2, stating(0, command))).contains("-1 or at least 1");
        assertThat(run(2, stating(10, command("secured", "classic", from)))).contains("only to Artemis");
        assertThat(run(4, stating(1, command))).contains("1 delivery attempts");
        run(3, "queue", "stat", "secured");

        run(0, stating(10, command));
        assertHasSamples("secured", 3);
    }

    @Test
    @Tag("ci")
    void aDeadLetterOfClassicCanBeRetried() throws Exception {
        String from = startClassic();
        deadLetter(
                new org.apache.activemq.ActiveMQConnectionFactory(from + "?jms.redeliveryPolicy.maximumRedeliveries=0"),
                "payments",
                "ActiveMQ.DLQ");

        migrateAndRetry(command("ActiveMQ.DLQ", "classic", from), "payments");
    }

    @Test
    void aDeadLetterOfArtemisCanBeRetried() throws Exception {
        String from = startArtemis(
                new AddressSettings().setMaxDeliveryAttempts(3).setDeadLetterAddress(SimpleString.of("DLQ")));
        try (var factory = new ActiveMQConnectionFactory(from)) {
            deadLetter(factory, "invoices", "DLQ");
        }

        migrateAndRetry(command("DLQ", "artemis", from), "invoices");
    }

    /** Rolls one message back until a browser finds it in the dead-letter queue. */
    @SuppressWarnings("JdkObsolete") // the interface returns an Enumeration
    private static void deadLetter(ConnectionFactory factory, String queue, String deadLetters) throws JMSException {
        try (Connection connection = factory.createConnection()) {
            connection.start();
            Session session = connection.createSession(true, Session.SESSION_TRANSACTED);
            session.createProducer(session.createQueue(deadLetters)).send(session.createTextMessage("sent directly"));
            session.createProducer(session.createQueue(queue)).send(session.createTextMessage("failed"));
            session.commit();
            MessageConsumer consumer = session.createConsumer(session.createQueue(queue));
            for (int found = 0; found < 2; ) {
                consumer.receive(100);
                session.rollback();
                try (QueueBrowser browser = session.createBrowser(session.createQueue(deadLetters))) {
                    found = Collections.list((Enumeration<?>) browser.getEnumeration())
                            .size();
                }
            }
        }
    }

    private static void migrateAndRetry(List<String> command, String origin) throws JMSException {
        String deadLetters = origin + ".dead";
        command.addAll(List.of("--to", deadLetters, "--wait", "500ms"));
        run(0, command.toArray());
        run(0, "queue", "create", origin);

        assertThat(run(0, "message", "retry", deadLetters)).contains(origin, "sent directly");

        assertThat(depth(origin)).isOne();
        assertThat(depth(deadLetters)).isOne();
    }

    @Test
    void aNonDestructiveQueueIsRefusedUntilItIsAnOrdinaryOne() throws Exception {
        String from = startArtemis(new AddressSettings().setDefaultNonDestructive(true));
        try (var factory = new ActiveMQConnectionFactory(from);
                Connection source = factory.createConnection()) {
            Samples.send(source, "prices", 3);
        }

        assertThat(run(2, command("prices", "artemis", from).toArray())).contains("non-destructive");
        run(3, "queue", "stat", "prices");

        artemis.getActiveMQServer().updateQueue(QueueConfiguration.of("prices").setNonDestructive(false));
        run(0, command("prices", "artemis", from).toArray());
        assertHasSamples("prices", 3);
    }

    @ParameterizedTest
    @ValueSource(
            bytes = {
                ClientMessage.TEXT_TYPE,
                ClientMessage.MAP_TYPE,
                ClientMessage.STREAM_TYPE,
                ClientMessage.OBJECT_TYPE
            })
    void aCoreBodyThatJmsCannotReadWholeStaysAtTheSource(byte type) throws Exception {
        String from = startArtemis(new AddressSettings());
        String queue = "core" + type;
        sendOverCore(from, queue, type, message -> {
            switch (type) {
                case ClientMessage.TEXT_TYPE -> message.getBodyBuffer().writeString("quote for order 17");
                case ClientMessage.STREAM_TYPE ->
                    message.getBodyBuffer().writeBytes(new byte[] {DataConstants.LONG, 1});
                default -> message.getBodyBuffer().writeBytes(new byte[] {0, 0, 0, 0, 1, 7});
            }
        });

        assertThat(run(1, command(queue, "artemis", from).toArray())).contains("Core API", "another queue");

        assertThat(depth(queue)).isZero();
        assertThat(sourceDepth(queue)).isOne();
    }

    @Test
    void aBareReplyAddressAndPropertiesThatJmsHidesAreKept() throws Exception {
        String from = startArtemis(new AddressSettings());
        sendOverCore(
                from,
                "requests",
                ClientMessage.BYTES_TYPE,
                message -> message.putStringProperty("JMSReplyTo", "replies").putStringProperty("JMSRegion", "eu"));

        run(0, command("requests", "artemis", from).toArray());

        try (MessageConsumer consumer = session.createConsumer(session.createQueue("requests"))) {
            Message moved = consumer.receive(60_000);
            assertThat(moved.getJMSReplyTo()).isEqualTo(session.createQueue("replies"));
            assertThat(moved.getStringProperty("JMSRegion")).isEqualTo("eu");
        }
    }

    @Test
    void aBinaryPropertyBecomesTextOnlyOnRequest() throws Exception {
        String from = startArtemis(new AddressSettings());
        sendOverCore(from, "signed", ClientMessage.BYTES_TYPE, message -> message.putBytesProperty("mac", new byte[3]));
        List<String> command = command("signed", "artemis", from);

        assertThat(run(1, command.toArray())).contains("mac", "--properties-as-text");
        assertThat(sourceDepth("signed")).isOne();

        command.add("--properties-as-text");
        run(0, command.toArray());
        try (MessageConsumer consumer = session.createConsumer(session.createQueue("signed"))) {
            assertThat(consumer.receive(60_000).getStringProperty("mac")).isEqualTo("AAAA");
        }
    }

    @Test
    void aQualifiedNameMeansItsQueue() throws Exception {
        String from = startArtemis(new AddressSettings());
        sendOverCore(from, "jobs", ClientMessage.BYTES_TYPE, message -> {});

        run(0, command("jobs::jobs", "artemis", from).toArray());

        assertThat(depth("jobs")).isOne();
    }

    @Test
    void aSubscriptionIsRefused() throws Exception {
        String from = startArtemis(new AddressSettings());
        try (var factory = new ActiveMQConnectionFactory(from);
                var context = factory.createContext()) {
            context.setClientID("billing");
            context.createDurableConsumer(context.createTopic("events"), "invoices")
                    .close();
            context.createProducer().send(context.createTopic("events"), "event");
        }

        for (String name : List.of("events::billing.invoices", "billing.invoices")) {
            assertThat(run(2, command(name, "artemis", from).toArray())).contains("subscription", "--all");
        }

        List<String> toQueue = command("billing.invoices", "artemis", from);
        toQueue.addAll(List.of("--to", "chosen"));
        run(2, toQueue.toArray());
        assertThat(sourceDepth("billing.invoices")).isOne();

        run(0, "queue", "create", "chosen");
        run(0, toQueue.toArray());
        assertThat(depth("chosen")).isOne();
    }

    @Test
    void aTopicIsNoTargetAndAPatternIsNoSource() throws Exception {
        String from = startClassic();
        try (Connection source = new org.apache.activemq.ActiveMQConnectionFactory(from).createConnection()) {
            Samples.send(source, "parts.a", 2);
        }
        run(0, "topic", "create", "unread");
        List<String> toTopic = command("parts.a", "classic", from);
        toTopic.addAll(List.of("--to", "topic:unread"));

        assertThat(run(2, toTopic.toArray())).contains("queue or a stream");
        for (String name : List.of("parts.>", "parts.*", "parts.a,parts.b")) {
            assertThat(run(2, command(name, "classic", from).toArray())).contains("one queue");
        }

        run(0, command("parts.a", "classic", from).toArray());
        assertHasSamples("parts.a", 2);
    }

    @Test
    void aLastDeliveryAttemptIsFoundBehindTheFirstMessage() throws Exception {
        String from = startArtemis(new AddressSettings().setMaxDeliveryAttempts(2));
        try (var factory = new ActiveMQConnectionFactory(from);
                var context = factory.createContext(Session.SESSION_TRANSACTED)) {
            context.createProducer().send(context.createQueue("worn"), "fresh");
            context.createProducer().setProperty("fails", true).send(context.createQueue("worn"), "failed once");
            context.commit();
            context.createConsumer(context.createQueue("worn"), "fails = true").receive();
            context.rollback();
        }

        assertThat(run(4, command("worn", "artemis", from).toArray())).contains("max-delivery-attempts");

        assertThat(sourceDepth("worn")).isEqualTo(2);
    }

    private long sourceDepth(String queue) {
        return artemis.getActiveMQServer().locateQueue(queue).getMessageCount();
    }

    private static void sendOverCore(String from, String queue, byte type, Consumer<ClientMessage> content)
            throws Exception {
        try (var locator = ActiveMQClient.createServerLocator(from);
                var factory = locator.createSessionFactory();
                var core = factory.createSession(true, true, 0)) {
            core.createQueue(QueueConfiguration.of(queue).setRoutingType(RoutingType.ANYCAST));
            ClientMessage message = core.createMessage(type, true);
            content.accept(message);
            core.createProducer(queue).send(message);
        }
    }

    private static Object[] stating(int attempts, List<String> command) {
        return Stream.concat(command.stream(), Stream.of("--from-max-delivery-attempts", attempts))
                .toArray();
    }

    private static final class DenyManagement implements ActiveMQSecurityManager {
        @Override
        public boolean validateUser(String user, String password) {
            return true;
        }

        @Override
        public boolean validateUserAndRole(String user, String password, Set<Role> roles, CheckType check) {
            return check != CheckType.MANAGE;
        }
    }

    private String startClassic() throws Exception {
        BrokerService classic = new BrokerService();
        classic.setPersistent(false);
        classic.setUseJmx(false);
        classic.setDataDirectoryFile(directory.toFile());
        String address = freeAddress();
        classic.addConnector(address);
        broker = classic::stop;
        classic.start();
        return address;
    }

    private String startArtemis(AddressSettings settings) throws Exception {
        return startArtemis(settings, false);
    }

    private String startArtemis(AddressSettings settings, boolean denyManagement) throws Exception {
        String address = freeAddress();
        ConfigurationImpl configuration = new ConfigurationImpl();
        configuration.setBrokerInstance(directory.toFile());
        configuration
                .setSecurityEnabled(denyManagement)
                .setJMXManagementEnabled(false)
                .setMaxDiskUsage(-1)
                .addAcceptorConfiguration("tcp", address)
                .addAddressSetting("#", settings);
        artemis.setConfiguration(configuration).setSecurityManager(new DenyManagement());
        broker = artemis::stop;
        artemis.start();
        return address;
    }

    private static String freeAddress() {
        return "tcp://127.0.0.1:" + LocalPorts.reserve();
    }

    public static List<String> command(String queue, String kind, String from) {
        List<String> command = new ArrayList<>(List.of("migrate", queue, "--from", kind, "--from-url", from));
        Stream.of(CLASS_PATH.split(File.pathSeparator))
                .filter(jar -> jar.endsWith(".jar"))
                .forEach(jar -> command.add("--client-jar=" + jar));
        return command;
    }

    private void killAndResume(String kind, String from, int count) throws Exception {
        run(0, "queue", "create", kind);
        List<String> first = command(kind, kind, from);
        first.addAll(1, List.of("--client-jar=target/javax-clients", "--wait=5m", "--url", url));
        first.addAll(
                0,
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx128m",
                        "-cp",
                        CLASS_PATH,
                        Main.class.getName()));
        Path log = directory.resolve("log");
        Process process = new ProcessBuilder(first)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            while (depth(kind) < count / 3) {
                assertThat(process.waitFor(10, TimeUnit.MILLISECONDS))
                        .as(Files.readString(log))
                        .isFalse();
            }
        } finally {
            process.destroyForcibly().waitFor();
        }
        System.out.println(kind + ": killed after " + depth(kind) + " of " + count + " messages");

        run(0, command(kind, kind, from).toArray());

        assertHasSamples(kind, count);
    }
}
