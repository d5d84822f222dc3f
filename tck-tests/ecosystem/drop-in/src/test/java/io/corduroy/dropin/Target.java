package io.corduroy.dropin;

import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.Servers;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import jakarta.jms.XAConnectionFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.ActiveMQXAConnectionFactory;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;
import org.apache.activemq.artemis.core.settings.impl.AddressSettings;
import org.apache.activemq.artemis.jms.client.ActiveMQJMSConnectionFactory;
import org.apache.activemq.broker.BrokerService;

/** What an application of Classic or Artemis connects to. Those brokers have one URL for all three nodes. */
record Target(String name, Client client, List<String> urls, Stop stop) implements AutoCloseable {
    /** The source of a parameterized class: a client's own broker shows that a test is right, then Corduroy takes it. */
    static final String ALL = "io.corduroy.dropin.Target#all";

    static final String OPENWIRE = "io.corduroy.dropin.Target#openWire";

    static final int WAIT_MS = 60_000;

    interface Stop {
        void run() throws Exception;
    }

    enum Client {
        CLASSIC,
        ARTEMIS;

        ConnectionFactory factory(String url) {
            return this == CLASSIC ? new ActiveMQConnectionFactory(url) : new ActiveMQJMSConnectionFactory(url);
        }

        XAConnectionFactory xaFactory(String url) {
            return this == CLASSIC ? new ActiveMQXAConnectionFactory(url) : new ActiveMQJMSConnectionFactory(url);
        }
    }

    static Stream<Target> openWire() {
        return inTurn(Target::classic, () -> corduroy(Client.CLASSIC, "openwire"));
    }

    static Stream<Target> all() {
        return Stream.concat(openWire(), inTurn(Target::artemis, () -> corduroy(Client.ARTEMIS, "artemis")));
    }

    /** Each starts when its turn comes. */
    private static Stream<Target> inTurn(Callable<Target> peer, Callable<Target> corduroy) {
        return Stream.of(peer, corduroy).map(start -> {
            try {
                return start.call();
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        });
    }

    private static Target classic() throws Exception {
        BrokerService classic = new BrokerService();
        classic.setPersistent(false);
        classic.setUseJmx(false);
        classic.setUseShutdownHook(false);
        String url = "tcp://127.0.0.1:" + LocalPorts.reserve();
        classic.addConnector(url);
        classic.start();
        return new Target("Classic", Client.CLASSIC, List.of(url, url, url), classic::stop);
    }

    private static Target artemis() throws Exception {
        String url = "tcp://127.0.0.1:" + LocalPorts.reserve();
        ConfigurationImpl configuration = new ConfigurationImpl();
        configuration.setBrokerInstance(
                Files.createTempDirectory(Path.of("target"), "artemis").toFile());
        configuration
                .setSecurityEnabled(false)
                .setPersistenceEnabled(false)
                .setJMXManagementEnabled(false)
                .addAcceptorConfiguration("core", url)
                // As in the broker.xml that `artemis create` writes.
                .addAddressSetting(
                        "#", new AddressSettings().setAutoDeleteQueues(false).setAutoDeleteAddresses(false));
        EmbeddedActiveMQ artemis =
                new EmbeddedActiveMQ().setConfiguration(configuration).start();
        return new Target("Artemis", Client.ARTEMIS, List.of(url, url, url), artemis::stop);
    }

    private static Target corduroy(Client client, String listener) throws Exception {
        Path directory = Files.createTempDirectory(Path.of("target"), listener);
        Servers cluster = new ClusterBuilder(directory, 3)
                .set("node.partitions=3")
                .listeners(listener)
                .processes()
                .startTogether();
        return new Target(
                "Corduroy at " + listener + ".address",
                client,
                cluster.layout().addresses("tcp://", listener),
                cluster::close);
    }

    /** The URL of a node, from 1. */
    String url(int node) {
        return urls.get(node - 1);
    }

    String failoverUrl() {
        String nodes = "(" + String.join(",", urls) + ")";
        return client == Client.CLASSIC
                ? "failover:" + nodes + "?randomize=false"
                : nodes + "?ha=true&reconnectAttempts=-1";
    }

    /** Consumes through the third node: waits for this many texts, and adds any that follow at once. */
    List<String> drain(String queue, int expected) throws JMSException {
        try (Connection connection = client.factory(url(3)).createConnection()) {
            connection.start();
            Session session = connection.createSession();
            MessageConsumer consumer = session.createConsumer(session.createQueue(queue));
            List<String> texts = new ArrayList<>();
            while (consumer.receive(texts.size() < expected ? WAIT_MS : 200) instanceof TextMessage message) {
                texts.add(message.getText());
            }
            return texts;
        }
    }

    static List<String> numbers(int count) {
        return IntStream.range(0, count).mapToObj(Integer::toString).toList();
    }

    @Override
    public void close() {
        try {
            stop.run();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
