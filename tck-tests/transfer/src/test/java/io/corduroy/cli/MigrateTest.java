package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.transport.LocalPorts;
import jakarta.jms.Connection;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.security.CheckType;
import org.apache.activemq.artemis.core.security.Role;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;
import org.apache.activemq.artemis.core.settings.impl.AddressSettings;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.activemq.artemis.spi.core.security.ActiveMQSecurityManager;
import org.apache.activemq.broker.BrokerService;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Migrates {@code -Dmigrate.messages} from real brokers. The javax client is killed, and the jakarta client resumes. */
@Tag("full")
@Timeout(900)
@NullMarked
class MigrateTest extends TransferFixture {
    private static final int COUNT = Integer.getInteger("migrate.messages", 3000);
    private static final int CLASSIC_COUNT = Integer.getInteger("migrate.classic.messages", 3000);
    private static final String CLASS_PATH = System.getProperty("java.class.path");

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
        BrokerService classic = new BrokerService();
        classic.setPersistent(false);
        classic.setUseJmx(false);
        classic.setDataDirectoryFile(directory.toFile());
        String from = freeAddress();
        classic.addConnector(from);
        broker = classic::stop;
        classic.start();
        try (Connection source = new org.apache.activemq.ActiveMQConnectionFactory(from + "?jms.useCompression=true")
                .createConnection()) {
            Samples.send(source, "classic", CLASSIC_COUNT);
        }

        killAndResume("classic", from, CLASSIC_COUNT);
    }

    @Test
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

        run(1, command.toArray());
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
        assertThat(run(2, stating(0, command))).contains("-1 or at least 1");
        assertThat(run(2, stating(10, command("secured", "classic", from)))).contains("only to Artemis");
        assertThat(run(4, stating(1, command))).contains("1 delivery attempts");
        run(3, "queue", "stat", "secured");

        run(0, stating(10, command));
        assertHasSamples("secured", 3);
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
        EmbeddedActiveMQ artemis =
                new EmbeddedActiveMQ().setConfiguration(configuration).setSecurityManager(new DenyManagement());
        broker = artemis::stop;
        artemis.start();
        return address;
    }

    private static String freeAddress() {
        return "tcp://127.0.0.1:" + LocalPorts.reserve();
    }

    private static List<String> command(String queue, String kind, String from) {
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
