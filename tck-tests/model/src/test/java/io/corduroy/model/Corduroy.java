package io.corduroy.model;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.harness.BrokerProcess;
import io.corduroy.model.History.Layout;
import io.corduroy.model.History.Redelivery;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;

/** Corduroy servers in child processes, and clients with default settings but for {@code routing}. */
final class Corduroy implements Provider {
    private static final List<String> JVM =
            List.of(System.getProperty("model.jvm", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx768m")
                    .split(" "));

    private final List<BrokerProcess> nodes = new ArrayList<>();
    private final Map<Redelivery, CorduroyXAConnectionFactory> factories = new EnumMap<>(Redelivery.class);
    private final int partitions;
    private final AdminConnection admin;

    Corduroy(Path directory, int nodeCount, int partitions) throws IOException, JMSException, InterruptedException {
        this.partitions = partitions;
        StringJoiner peers = new StringJoiner(",");
        for (int id = 1; id <= nodeCount; id++) {
            peers.add(id + "=127.0.0.1:" + LocalPorts.reserve(2));
        }
        StringJoiner url = new StringJoiner(",", "corduroy://", "?routing=true");
        for (int id = 1; id <= nodeCount; id++) {
            List<String> settings = new ArrayList<>(List.of(
                    "node.id=" + id,
                    "node.partitions=" + partitions,
                    "destinations.defaults.max-deliveries=unlimited",
                    "destinations.defaults.redelivery-backoff=1.0",
                    "delivery.grace-period=30s")); // on a busy machine, too, every client is back in time
            if (nodeCount > 1) {
                settings.add("cluster.nodes=" + peers);
            }
            List<String> options = settings.stream().map("--set="::concat).toList();
            nodes.add(new BrokerProcess(directory.resolve("node" + id), JVM, options));
            url.add(nodes.get(id - 1).url().substring("corduroy://".length()));
        }
        String delayed = url + "&redeliveryDelayMs=" + History.REDELIVERY_DELAY_MS;
        factories.put(Redelivery.IMMEDIATE, new CorduroyXAConnectionFactory(url.toString()));
        factories.put(Redelivery.DELAYED, new CorduroyXAConnectionFactory(delayed));
        try {
            startMissing();
            admin = (AdminConnection) new CorduroyXAConnectionFactory(url + "&connectAttempts=100").createConnection();
        } catch (JMSException | RuntimeException e) {
            nodes.forEach(BrokerProcess::close);
            throw e;
        }
    }

    /** Starts the nodes that do not run, all at once, because a new cluster waits for all. */
    void startMissing() {
        CompletableFuture.allOf(nodes.stream()
                        .filter(node -> !node.isRunning())
                        .map(node -> CompletableFuture.runAsync(() -> start(node), task -> new Thread(task).start()))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
    }

    private static void start(BrokerProcess node) {
        try {
            node.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Stops or kills a node. A single server starts again at once; a cluster goes on without the node. */
    Runner.Fault fault(int round, boolean crash) {
        return new Runner.Fault() {
            @Override
            public boolean isCrash() {
                return crash;
            }

            @Override
            public void inject() throws IOException, InterruptedException {
                BrokerProcess victim = nodes.get(round % nodes.size());
                if (crash) {
                    victim.kill();
                } else {
                    victim.terminate(Driver.PATIENCE_MS);
                }
                if (nodes.size() == 1) {
                    victim.start();
                }
            }
        };
    }

    @Override
    public Connection connect(History history, boolean xa) throws JMSException {
        CorduroyXAConnectionFactory factory = Objects.requireNonNull(factories.get(history.redelivery()));
        return xa ? factory.createXAConnection() : factory.createConnection();
    }

    static boolean runs(History history) {
        return history.redelivery() != Redelivery.BLOCKING;
    }

    @Override
    public void prepare(History history, String prefix) throws JMSException {
        String count = String.valueOf(history.partitioned() ? partitions : 1);
        if (history.layout() == Layout.STREAM) {
            admin.administer(
                    AdminVerb.TOPIC_CREATE, Map.of("name", prefix + ".a.x", "stream", "true", "partitions", count));
        } else if (history.partitioned()) {
            admin.administer(AdminVerb.QUEUE_CREATE, Map.of("name", prefix + ".q", "partitions", count));
        }
    }

    @Override
    public int partitions() {
        return partitions;
    }

    @Override
    public void close() {
        try {
            admin.close();
        } catch (JMSException e) {
            throw new IllegalStateException("the administration connection does not close", e);
        } finally {
            nodes.forEach(BrokerProcess::close);
        }
    }
}
