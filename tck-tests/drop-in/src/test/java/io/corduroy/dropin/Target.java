package io.corduroy.dropin;

import io.corduroy.harness.OpenWireCluster;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.TextMessage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.broker.BrokerService;
import org.apache.activemq.command.ActiveMQQueue;

/** What an application of ActiveMQ Classic connects to. A Classic broker has one URL for all three nodes. */
record OpenWireBroker(String name, List<String> urls, Stop stop) implements AutoCloseable {
    /** The source of a parameterized class: Classic shows that a test is right, then Corduroy takes it. */
    static final String BOTH = "io.corduroy.dropin.OpenWireBroker#both";

    static final int WAIT_MS = 60_000;

    interface Stop {
        void run() throws Exception;
    }

    /** Each starts when its turn comes. */
    static Stream<OpenWireBroker> both() {
        return Stream.<Callable<OpenWireBroker>>of(OpenWireBroker::classic, OpenWireBroker::corduroy)
                .map(start -> {
                    try {
                        return start.call();
                    } catch (Exception e) {
                        throw new IllegalStateException(e);
                    }
                });
    }

    private static OpenWireBroker classic() throws Exception {
        BrokerService classic = new BrokerService();
        classic.setPersistent(false);
        classic.setUseJmx(false);
        classic.setUseShutdownHook(false);
        String url = "tcp://127.0.0.1:" + LocalPorts.reserve();
        classic.addConnector(url);
        classic.start();
        return new OpenWireBroker("Classic", List.of(url, url, url), classic::stop);
    }

    private static OpenWireBroker corduroy() throws Exception {
        Path directory = Files.createTempDirectory(Path.of("target"), "openwire");
        OpenWireCluster cluster = new OpenWireCluster(directory);
        return new OpenWireBroker("Corduroy", cluster.urls(), cluster::close);
    }

    /** The URL of a node, from 1. */
    String url(int node) {
        return urls.get(node - 1);
    }

    String failoverUrl() {
        return "failover:(" + String.join(",", urls) + ")?randomize=false";
    }

    /** Consumes through the third node: waits for this many texts, and adds any that follow at once. */
    List<String> drain(String queue, int expected) throws JMSException {
        try (Connection connection = new ActiveMQConnectionFactory(url(3)).createConnection()) {
            connection.start();
            MessageConsumer consumer = connection.createSession().createConsumer(new ActiveMQQueue(queue));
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
