package io.corduroy.features;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.ConnectionFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;
import org.apache.activemq.artemis.core.settings.impl.AddressFullMessagePolicy;
import org.apache.activemq.artemis.core.settings.impl.AddressSettings;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.activemq.broker.BrokerService;
import org.apache.activemq.broker.region.policy.PolicyEntry;
import org.apache.activemq.broker.region.policy.PolicyMap;
import org.apache.activemq.broker.region.policy.SharedDeadLetterStrategy;
import org.apache.activemq.broker.region.policy.VMPendingQueueMessageStoragePolicy;
import org.apache.activemq.command.ActiveMQQueue;
import org.jspecify.annotations.Nullable;

/** Starts each broker, in memory unless it is to be restarted, configured as {@link Broker} says and as docs/migration.md translates it. */
public final class Brokers {
    private record Running(
            int port, Map<String, Integer> ports, Function<String, ConnectionFactory> factories, AutoCloseable stop)
            implements Broker {
        @Override
        public int portOf(String listener) {
            return ports.getOrDefault(listener, port);
        }

        @Override
        public ConnectionFactory factory(String url) {
            return factories.apply(url);
        }

        @Override
        public void close() throws IOException {
            try {
                stop.close();
            } catch (Exception e) {
                throw new IOException("the broker does not stop", e);
            }
        }
    }

    private Brokers() {}

    public static Broker corduroy() throws Exception {
        return corduroy(null, CorduroyConnectionFactory::new, "listen");
    }

    /** Corduroy with Classic's client. */
    public static Broker openWire() throws Exception {
        return corduroy(null, org.apache.activemq.ActiveMQConnectionFactory::new, "openwire");
    }

    /** Corduroy for the clients of Artemis, Classic, Qpid and STOMP. */
    public static Broker gateways(Path directory) throws Exception {
        return corduroy(directory, ActiveMQConnectionFactory::new, "artemis", "openwire", "amqp", "stomp");
    }

    private static Broker corduroy(
            @Nullable Path directory, Function<String, ConnectionFactory> factories, String... listeners)
            throws Exception {
        NodeConfig config = NodeConfig.parse("rules", """
                destinations:
                  rules:
                    - match: "queue:limited.*"
                      max-deliveries: 2
                      redelivery-delay: 100ms
                      dead-letter-queue: dead
                      expiry-queue: expired
                    - match: "queue:ring.*"
                      max-messages: 3
                      overflow: drop-oldest
                    - match: "queue:blocking.*"
                      max-bytes: 100KiB
                      overflow: block
                    - match: "queue:once.*"
                      max-deliveries: 1
                      dead-letter-queue: dead
                    - match: "queue:full.*"
                      max-bytes: 300KiB
                      overflow: reject
                """)
                .withAssignment("listen.address=127.0.0.1:0")
                .withAssignment("log.segment-size=8MiB")
                .withAssignment("node.partitions=2");
        if (directory != null) {
            config = config.withAssignment("node.data=" + directory);
        }
        Map<String, Integer> ports = new HashMap<>();
        for (String listener : listeners) {
            ports.put(listener, LocalPorts.reserve());
            config = config.withAssignment(listener + ".address=127.0.0.1:" + ports.get(listener));
        }
        Node node = Node.start(config);
        node.listen();
        return new Running(Objects.requireNonNull(ports.get(listeners[0])), ports, factories, node);
    }

    public static Broker classic(Path directory) throws Exception {
        return classic(directory, false);
    }

    public static Broker classic(Path directory, boolean persistent) throws Exception {
        SharedDeadLetterStrategy dead = new SharedDeadLetterStrategy();
        dead.setDeadLetterQueue(new ActiveMQQueue("dead"));
        PolicyEntry limited = new PolicyEntry();
        limited.setQueue("limited.*");
        limited.setDeadLetterStrategy(dead);
        PolicyEntry blocking = new PolicyEntry();
        blocking.setQueue("blocking.*");
        blocking.setMemoryLimit(100 << 10);
        blocking.setPendingQueuePolicy(new VMPendingQueueMessageStoragePolicy());
        PolicyEntry others = new PolicyEntry();
        others.setPrioritizedMessages(true);
        PolicyMap policies = new PolicyMap();
        policies.setPolicyEntries(List.of(limited, blocking));
        policies.setDefaultEntry(others);

        int port = LocalPorts.reserve();
        BrokerService classic = new BrokerService();
        classic.setBrokerName("features");
        classic.setPersistent(persistent);
        classic.setUseJmx(false);
        classic.setSchedulerSupport(!persistent);
        classic.setDestinationPolicy(policies);
        classic.setDataDirectoryFile(directory.toFile());
        classic.addConnector("tcp://127.0.0.1:" + port);
        classic.start();
        return new Running(port, Map.of(), org.apache.activemq.ActiveMQConnectionFactory::new, classic::stop);
    }

    public static Broker artemis(Path directory) throws Exception {
        return artemis(directory, false);
    }

    public static Broker artemis(Path directory, boolean persistent) throws Exception {
        int port = LocalPorts.reserve();
        ConfigurationImpl configuration = new ConfigurationImpl();
        configuration.setBrokerInstance(directory.toFile());
        configuration
                .setSecurityEnabled(false)
                .setPersistenceEnabled(persistent)
                .setMaxDiskUsage(-1)
                .setJMXManagementEnabled(false)
                .setMessageExpiryScanPeriod(100)
                .addQueueConfiguration(QueueConfiguration.of("dead").setRoutingType(RoutingType.ANYCAST))
                .addAcceptorConfiguration("tcp", "tcp://127.0.0.1:" + port)
                .addAddressSetting(
                        "once.*",
                        new AddressSettings().setMaxDeliveryAttempts(1).setDeadLetterAddress(SimpleString.of("dead")))
                .addAddressSetting(
                        "full.*",
                        new AddressSettings()
                                .setMaxSizeBytes(300 << 10)
                                .setAddressFullMessagePolicy(AddressFullMessagePolicy.FAIL))
                .addAddressSetting("ring.*", new AddressSettings().setDefaultRingSize(3))
                .addAddressSetting(
                        "blocking.*",
                        new AddressSettings()
                                .setMaxSizeBytes(100 << 10)
                                .setAddressFullMessagePolicy(AddressFullMessagePolicy.BLOCK))
                .addAddressSetting(
                        "limited.*",
                        new AddressSettings()
                                .setMaxDeliveryAttempts(2)
                                .setRedeliveryDelay(Broker.DELAY_MS)
                                .setDeadLetterAddress(SimpleString.of("dead"))
                                .setExpiryAddress(SimpleString.of("expired")));
        EmbeddedActiveMQ artemis =
                new EmbeddedActiveMQ().setConfiguration(configuration).start();
        return new Running(port, Map.of(), ActiveMQConnectionFactory::new, artemis::stop);
    }
}
