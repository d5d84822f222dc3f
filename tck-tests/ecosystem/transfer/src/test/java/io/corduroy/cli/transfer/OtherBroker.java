package io.corduroy.cli.transfer;

import io.corduroy.transport.LocalPorts;
import jakarta.jms.ConnectionFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.ActiveMQServer;
import org.apache.activemq.artemis.core.server.JournalType;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;
import org.apache.activemq.artemis.core.settings.impl.AddressSettings;
import org.apache.activemq.broker.BrokerService;
import org.apache.activemq.store.kahadb.KahaDBPersistenceAdapter;
import org.jolokia.jvmagent.JolokiaServer;
import org.jolokia.jvmagent.JolokiaServerConfig;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** An embedded Artemis or Classic with a store on disk, which serves all its protocols. */
@NullMarked
abstract class OtherBroker implements AutoCloseable {
    final Path directory;
    final int port = LocalPorts.reserve();
    final String url = "tcp://127.0.0.1:" + port;

    OtherBroker(Path directory) {
        this.directory = directory;
    }

    static OtherBroker of(String kind, Path directory) throws Exception {
        OtherBroker broker = kind.equals("artemis") ? new Artemis(directory) : new Classic(directory);
        broker.start();
        return broker;
    }

    abstract void start() throws Exception;

    abstract void stop() throws Exception;

    /** Its own client, for this broker or for Corduroy. */
    abstract ConnectionFactory factory(String at);

    abstract int amqpPort();

    abstract int stompPort();

    /** What {@code migrate --all} needs besides the URL. */
    abstract List<String> options(boolean asSource);

    @Override
    public void close() {
        try {
            stop();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    static final class Artemis extends OtherBroker {
        private EmbeddedActiveMQ server = new EmbeddedActiveMQ();

        Artemis(Path directory) {
            super(directory);
        }

        ActiveMQServer server() {
            return server.getActiveMQServer();
        }

        @Override
        void start() throws Exception {
            ConfigurationImpl configuration = new ConfigurationImpl();
            configuration.setBrokerInstance(directory.toFile());
            configuration
                    .setSecurityEnabled(false)
                    .setJMXManagementEnabled(false)
                    .setMaxDiskUsage(-1)
                    .setJournalType(JournalType.NIO)
                    .setJournalDatasync(false)
                    .setJournalBufferTimeout_NIO(100_000)
                    .addAcceptorConfiguration(
                            "all", url + "?anycastPrefix=/queue/;multicastPrefix=/topic/;supportAdvisory=false")
                    .addAddressSetting(
                            "#",
                            new AddressSettings().setMaxDeliveryAttempts(-1).setAutoDeleteQueues(false))
                    .addAddressSetting(
                            "failing.#",
                            new AddressSettings()
                                    .setMaxDeliveryAttempts(2)
                                    .setDeadLetterAddress(SimpleString.of("DLQ")))
                    .addQueueConfiguration(QueueConfiguration.of("DLQ").setRoutingType(RoutingType.ANYCAST));
            server = new EmbeddedActiveMQ().setConfiguration(configuration).start();
        }

        @Override
        void stop() throws Exception {
            server.stop();
        }

        @Override
        ConnectionFactory factory(String at) {
            return new org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory(at);
        }

        @Override
        int amqpPort() {
            return port;
        }

        @Override
        int stompPort() {
            return port;
        }

        @Override
        List<String> options(boolean asSource) {
            return asSource ? List.of("--shared", "subscription:*/shared*") : List.of("--amqp=none");
        }
    }

    static final class Classic extends OtherBroker {
        private final int amqpPort = LocalPorts.reserve();
        private final int stompPort = LocalPorts.reserve();
        private final int httpPort = LocalPorts.reserve();
        private BrokerService server = new BrokerService();
        private @Nullable JolokiaServer management;
        String noLocal = "subscription:*/noLocal*";

        Classic(Path directory) {
            super(directory);
        }

        @Override
        void start() throws Exception {
            server = new BrokerService();
            server.setBrokerName("broker" + port);
            server.setDataDirectoryFile(directory.toFile());
            server.setSchedulerDirectoryFile(scheduler().toFile());
            server.setSchedulerSupport(true);
            server.setUseShutdownHook(false);
            server.getManagementContext().setCreateConnector(false);
            ((KahaDBPersistenceAdapter) server.getPersistenceAdapter()).setJournalDiskSyncStrategy("never");
            server.addConnector(url);
            server.addConnector("amqp://127.0.0.1:" + amqpPort + "?transport.transformer=jms");
            server.addConnector("stomp://127.0.0.1:" + stompPort);
            server.start();
            management = new JolokiaServer(new JolokiaServerConfig(
                    Map.of("host", "127.0.0.1", "port", String.valueOf(httpPort), "discoveryEnabled", "false")));
            management.start();
        }

        Path scheduler() {
            return directory.resolve("scheduler");
        }

        @Override
        void stop() throws Exception {
            if (management != null) {
                management.stop();
                management = null;
            }
            server.stop();
        }

        @Override
        ConnectionFactory factory(String at) {
            org.apache.activemq.ActiveMQConnectionFactory factory =
                    new org.apache.activemq.ActiveMQConnectionFactory(at);
            factory.setTrustAllPackages(true);
            factory.getRedeliveryPolicy().setMaximumRedeliveries(1);
            factory.getRedeliveryPolicy().setInitialRedeliveryDelay(0);
            return factory;
        }

        @Override
        int amqpPort() {
            return amqpPort;
        }

        @Override
        int stompPort() {
            return stompPort;
        }

        @Override
        List<String> options(boolean asSource) {
            List<String> options =
                    new ArrayList<>(List.of("--management-url", "http://127.0.0.1:" + httpPort + "/jolokia/"));
            options.addAll(asSource ? List.of("--no-local", noLocal) : List.of());
            return options;
        }
    }
}
