package io.corduroy.model;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.harness.BrokerProcess;
import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.Servers;
import io.corduroy.model.History.Layout;
import io.corduroy.model.History.Redelivery;
import io.corduroy.protocol.AdminVerb;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Corduroy servers in child processes. Clients have default settings, but their close waits out a restart. */
final class Corduroy implements Provider {
    private final Servers nodes;
    private final Map<String, CorduroyXAConnectionFactory> factories = new ConcurrentHashMap<>();
    private final AtomicLong elections = new AtomicLong();
    private final AtomicLong dismissals = new AtomicLong();
    private final String url;
    private final int partitions;
    private final AdminConnection admin;
    private boolean hasBindings;

    /** Servers that delete a destination as soon as it is idle, and have bindings in place of virtual topics. */
    static Corduroy withRules(Path directory, int nodeCount, int partitions)
            throws IOException, JMSException, InterruptedException {
        Corduroy corduroy = new Corduroy(
                directory,
                Collections.nCopies(nodeCount, List.of("destinations.defaults.delete-after-idle=1ms")),
                partitions,
                false);
        corduroy.hasBindings = true;
        return corduroy;
    }

    Corduroy(Path directory, int nodeCount, int partitions, boolean longLived)
            throws IOException, JMSException, InterruptedException {
        this(directory, Collections.nCopies(nodeCount, List.of()), partitions, longLived);
    }

    /** Takes each node's own settings. Only servers that are {@code longLived} repay the optimizing compiler. */
    Corduroy(Path directory, List<List<String>> ownSettings, int partitions, boolean longLived)
            throws IOException, JMSException, InterruptedException {
        this.partitions = partitions;
        int nodeCount = ownSettings.size();
        List<String> jvm = List.of("-XX:TieredStopAtLevel=" + (longLived ? 4 : 1), "-XX:+UseSerialGC", "-Xmx768m");
        nodes = new ClusterBuilder(directory, nodeCount)
                .set(
                        "node.partitions=" + partitions,
                        "destinations.defaults.max-deliveries=unlimited",
                        "destinations.defaults.redelivery-backoff=1.0",
                        "delivery.grace-period=30s") // on a busy machine, too, every client is back in time
                .setEach(id -> ownSettings.get(id - 1))
                .processes(jvm);
        for (int id = 1; nodeCount > 1 && id <= nodeCount; id++) {
            nodes.node(id).onOutput(this::count);
        }
        url = nodes.url() + "?closeTimeoutMs=" + Driver.TIMEOUT_MS;
        try {
            startMissing();
            admin = (AdminConnection) new CorduroyXAConnectionFactory(url + "&connectAttempts=100").createConnection();
        } catch (JMSException | RuntimeException e) {
            nodes.close();
            throw e;
        }
    }

    private void count(String line) {
        elections.addAndGet(line.contains(": this node leads, epoch ") ? 1 : 0);
        dismissals.addAndGet(line.contains("this drained node has ended its") ? 1 : 0);
    }

    /** Starts the nodes that do not run, all at once, because a new cluster waits for all. */
    void startMissing() throws IOException, InterruptedException {
        nodes.startTogether();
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
                BrokerProcess victim = nodes.node(1 + round % nodes.layout().size());
                if (crash) {
                    victim.kill();
                } else {
                    victim.terminate(Driver.TIMEOUT_MS);
                }
                if (nodes.layout().size() == 1) {
                    victim.start();
                }
            }
        };
    }

    /** Moves a node's leaders away, and may then stop it. */
    Runner.Fault drain(int node, boolean stops) {
        return () -> {
            String number = String.valueOf(node);
            long before = dismissals.get();
            create(AdminVerb.CLUSTER_DRAIN, Map.of("node", number));
            Await.until("node " + node + " leads no partition", () -> !leads(number));
            if (stops) {
                nodes.node(node).terminate(Driver.TIMEOUT_MS);
            } else {
                Await.until("node " + node + " has sent its clients away", () -> dismissals.get() > before);
            }
        };
    }

    private boolean leads(String node) {
        try {
            return admin.administer(AdminVerb.CLUSTER_PARTITIONS, Map.of()).stream()
                    .anyMatch(row -> node.equals(row.get("leader")));
        } catch (JMSException e) {
            return true; // asked again
        }
    }

    void undrain(int node) throws JMSException {
        create(AdminVerb.CLUSTER_DRAIN, Map.of("node", String.valueOf(node), "undo", "true"));
    }

    @Override
    public Connection connect(History history, boolean xa) throws JMSException {
        String options = (history.layout().isRouted() ? "&routing=true" : "")
                + (history.redelivery() == Redelivery.IMMEDIATE
                        ? ""
                        : "&redeliveryDelayMs=" + History.REDELIVERY_DELAY_MS)
                + (history.redelivery() == Redelivery.BLOCKING ? "&redeliveryBlocking=true" : "");
        CorduroyXAConnectionFactory factory =
                factories.computeIfAbsent(url + options, key -> new CorduroyXAConnectionFactory(key));
        return xa ? factory.createXAConnection() : factory.createConnection();
    }

    @Override
    public int individualMode(History history) {
        return history.seed() % 2 == 0 ? 4 : 101;
    }

    @Override
    public void prepare(History history, String prefix) throws JMSException {
        String count = String.valueOf(history.partitioned() ? partitions : 1);
        if (history.layout() == Layout.STREAM) {
            create(AdminVerb.TOPIC_CREATE, Map.of("name", prefix + ".a.x", "stream", "true", "partitions", count));
        } else if (history.layout() == Layout.WILDCARD) {
            // The topics are older than the patterns. Those without groups stay apart, so that a subscription spans
            // partitions.
            for (List<String> topic : history.targets()) {
                String name = prefix + "." + topic.get(0);
                create(
                        AdminVerb.TOPIC_CREATE,
                        history.groups() == 0 ? Map.of("name", name, "layout", "hashed") : Map.of("name", name));
            }
        } else if (history.layout() == Layout.VIRTUAL_TOPIC && hasBindings) {
            bind(history, prefix);
        } else if (history.partitioned()) {
            create(AdminVerb.QUEUE_CREATE, Map.of("name", prefix + ".q", "partitions", count));
        }
    }

    @Override
    public boolean hasBindings() {
        return hasBindings;
    }

    private void bind(History history, String prefix) throws JMSException {
        create(AdminVerb.TOPIC_CREATE, Map.of("name", prefix + ".a.x", "layout", "gathered"));
        for (History.Source source : history.sources()) {
            String topic = (source.name().contains("*") ? "corduroy.wildcard:" : "") + prefix + "." + source.name();
            String queue = Names.boundQueue(prefix, source);
            create(AdminVerb.QUEUE_CREATE, Map.of("name", queue));
            create(AdminVerb.TOPIC_BIND, Map.of("topic", topic, "queue", queue, "selector", "JMSPriority >= 0"));
        }
    }

    /** Gives a prepared history's only destination its redelivery delay, for clients that cannot ask for one. */
    void delayRedeliveries(History history, String prefix) throws JMSException {
        boolean exists = history.partitioned() || history.layout() == Layout.STREAM;
        AdminVerb ofQueue = exists ? AdminVerb.QUEUE_ALTER : AdminVerb.QUEUE_CREATE;
        AdminVerb ofTopic = exists ? AdminVerb.TOPIC_ALTER : AdminVerb.TOPIC_CREATE;
        create(
                history.layout() == Layout.QUEUE ? ofQueue : ofTopic,
                Map.of(
                        "name", prefix + "." + history.targets().get(0).get(0),
                        "redelivery-delay", History.REDELIVERY_DELAY_MS + "ms",
                        "redelivery-blocking", String.valueOf(history.redelivery() == Redelivery.BLOCKING)));
    }

    /** A command that loses its response to a fault is not repeated by the client. */
    private void create(AdminVerb verb, Map<String, String> arguments) throws JMSException {
        for (int attempt = 1; ; attempt++) {
            try {
                admin.administer(verb, arguments);
                return;
            } catch (JMSException e) {
                if (attempt > 1 && String.valueOf(e.getErrorCode()).endsWith("_CONFLICT")) {
                    return;
                }
                if (attempt == 5) {
                    throw e;
                }
            }
        }
    }

    @Override
    public long elections() {
        return elections.get();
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
            nodes.close();
        }
    }
}
