package io.corduroy.conversion;

import io.corduroy.cli.brokerconfig.ConfigImport;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.server.Node;
import io.corduroy.server.admin.AdministrationBean;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.login.PasswordHash;
import io.corduroy.server.login.Users;
import io.corduroy.server.port.ListenerProtocol;
import jakarta.jms.ConnectionFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.activemq.artemis.core.config.impl.SecurityConfiguration;
import org.apache.activemq.artemis.core.postoffice.QueueBinding;
import org.apache.activemq.artemis.core.server.ActiveMQServer;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;
import org.apache.activemq.artemis.core.settings.impl.AddressSettings;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.activemq.artemis.spi.core.security.ActiveMQJAASSecurityManager;
import org.apache.activemq.artemis.spi.core.security.jaas.InVMLoginModule;
import org.apache.activemq.broker.BrokerFactory;
import org.apache.activemq.broker.BrokerService;
import org.apache.activemq.broker.region.policy.PolicyEntry;
import org.apache.activemq.command.ActiveMQDestination;
import org.apache.activemq.command.ActiveMQQueue;

/**
 * An embedded broker that has read its own configuration file.
 *
 * @param queues the addresses of its present queues
 * @param settings those of a queue whose effect only a clock would show
 */
record RunningBroker(
        ConnectionFactory factory,
        Callable<List<String>> queues,
        Function<String, List<Object>> settings,
        AutoCloseable stop) {
    static RunningBroker artemis(Path file, int port) throws Exception {
        SecurityConfiguration users = new SecurityConfiguration();
        Map.of("root", "all", "ada", "some").forEach((user, role) -> {
            users.addUser(user, "secret");
            users.addRole(user, role);
        });
        EmbeddedActiveMQ embedded = new EmbeddedActiveMQ()
                .setConfigResourcePath(file.toUri().toString())
                .setSecurityManager(new ActiveMQJAASSecurityManager(InVMLoginModule.class.getName(), users))
                .start();
        ActiveMQServer server = embedded.getActiveMQServer();
        ActiveMQConnectionFactory factory =
                new ActiveMQConnectionFactory("tcp://127.0.0.1:" + port + "?blockOnNonDurableSend=true");
        return new RunningBroker(
                factory,
                () -> server.getPostOffice()
                        .getAllBindings()
                        .filter(QueueBinding.class::isInstance)
                        .map(queue -> queue.getAddress() + "::" + queue.getUniqueName())
                        .filter(name -> !name.matches("(events|Virtual.*|(.*\\.)?t)::.*"))
                        .toList(),
                name -> {
                    AddressSettings settings =
                            server.getAddressSettingsRepository().getMatch(name);
                    return Stream.<Object>concat(
                                    Stream.of(server.locateQueue(name).isExclusive()),
                                    IntStream.of(0, 1, 9)
                                            .mapToObj(step -> Math.min(settings.getMaxRedeliveryDelay(), (long)
                                                    (settings.getRedeliveryDelay()
                                                            * Math.pow(settings.getRedeliveryMultiplier(), step)))))
                            .toList();
                },
                () -> {
                    factory.close();
                    embedded.stop();
                });
    }

    static RunningBroker classic(Path file, int port) throws Exception {
        BrokerService broker = BrokerFactory.createBroker("xbean:" + file + "?validate=false", true);
        return new RunningBroker(
                openWire("127.0.0.1:" + port),
                () -> Stream.of(broker.getBroker().getDestinations())
                        .filter(ActiveMQDestination::isQueue)
                        .map(ActiveMQDestination::getPhysicalName)
                        .toList(),
                name -> {
                    PolicyEntry entry = Objects.requireNonNullElseGet(
                            broker.getDestinationPolicy().getEntryFor(new ActiveMQQueue(name)), PolicyEntry::new);
                    boolean deletes =
                            entry.isGcInactiveDestinations() && broker.getSchedulePeriodForDestinationPurge() > 0;
                    return List.of(
                            entry.isAllConsumersExclusiveByDefault(),
                            deletes ? entry.getInactiveTimeoutBeforeGC() / 60_000 + "m" : "never");
                },
                broker::stop);
    }

    /** Classic's applications keep their client, and Artemis's get Corduroy's. */
    static RunningBroker converted(ConfigImport result, Path directory, boolean classic) throws Exception {
        for (Map.Entry<String, String> file : result.files().entrySet()) {
            Files.writeString(directory.resolve(file.getKey()), file.getValue());
        }
        Users users = Users.none();
        for (Map.Entry<String, String> user :
                result.passwords().orElse(Map.of()).entrySet()) {
            users = users.with(user.getKey(), PasswordHash.of(user.getValue(), 1, new SecureRandom()));
        }
        users.write(directory.resolve(ConfigImport.USERS));
        NodeConfig config = NodeConfig.read(directory.resolve(ConfigImport.CONFIGURATION))
                .withAssignment("listen.address=127.0.0.1:0")
                .withAssignment("artemis.address=")
                .withAssignment("openwire.address=127.0.0.1:0");
        Node node = Node.start(config);
        String url = node.listen();
        return new RunningBroker(
                classic
                        ? openWire(node.address(ListenerProtocol.OPENWIRE).orElseThrow())
                        : new CorduroyConnectionFactory(url + "?routing=true&sendSync=true"),
                () -> new AdministrationBean(node.administration())
                        .execute("queue.list", "").stream()
                                .map(row -> row.getOrDefault("name", ""))
                                .filter(name -> !name.startsWith(DestinationName.OUTBOX_PREFIX))
                                .toList(),
                name -> {
                    DestinationSettings settings =
                            config.settingsOf(new DestinationName(DestinationName.Kind.QUEUE, name));
                    return classic
                            ? List.of(settings.exclusive(), settings.toMap().getOrDefault("delete-after-idle", ""))
                            : List.of(
                                    settings.exclusive(),
                                    settings.delayAfterDeliveriesMs(1),
                                    settings.delayAfterDeliveriesMs(2),
                                    settings.delayAfterDeliveriesMs(10));
                },
                node);
    }

    private static ConnectionFactory openWire(String address) {
        return new org.apache.activemq.ActiveMQConnectionFactory(
                "tcp://" + address
                        + "?jms.alwaysSyncSend=true&jms.redeliveryPolicy.initialRedeliveryDelay=0&jms.redeliveryPolicy.redeliveryDelay=0");
    }
}
