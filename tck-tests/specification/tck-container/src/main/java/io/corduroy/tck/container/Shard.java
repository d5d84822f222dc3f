package io.corduroy.tck.container;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * A broker and the server's connection factories for it. Shards run test classes side by side, which use the same destination names.
 * Shard 0 is the adapter's default broker and has the TCK's own JNDI names.
 */
final class Shard implements AutoCloseable {

    static final String ADAPTER = "corduroy-ra";
    private static final String DURABLE_FACTORY = "jms/DURABLE_SUB_CONNECTION_FACTORY";

    private final int number;
    private final Node node;
    private final String url;
    private final Set<String> factories = new HashSet<>();

    Shard(int number, Path users) throws IOException {
        this.number = number;
        this.node = Node.start(NodeConfig.defaults()
                .with("node.id", String.valueOf(number + 1), "the harness")
                .with("listen.address", GlassFish.HOST + ":0", "the harness")
                .with("login.users", users.toString(), "the harness")
                .with("login.anonymous", "true", "the harness"));
        this.url = node.listen();
    }

    /** A name in the server that is this shard's own. */
    String own(String name) {
        return number == 0 ? name : "shard" + number + "-" + name;
    }

    String url() {
        return url;
    }

    /** The {@code Url} property as asadmin takes it. */
    String urlProperty() {
        return "Url=\"" + url.replace(":", "\\\\:") + "\"";
    }

    /** Creates the factory unless it exists, and returns its JNDI name. */
    String factory(String name, GlassFish server) throws IOException, InterruptedException {
        if (factories.add(name)) {
            boolean durable = name.contains("DURABLE");
            String type = name.contains("Queue") ? "Queue" : name.contains("Topic") || durable ? "Topic" : "";
            String clientId = name.equals(DURABLE_FACTORY) ? "cts" : name.substring("jms/".length());
            server.run("create-connector-connection-pool --raname " + ADAPTER
                    + " --transactionsupport XATransaction --connectiondefinition jakarta.jms." + type
                    + "ConnectionFactory --property " + urlProperty() + (durable ? ":ClientId=" + clientId : "") + " "
                    + poolOf(name));
            server.run("create-connector-resource --poolname " + poolOf(name) + " " + own(name));
        }
        return own(name);
    }

    /** Deletes the factory whose pool holds the client identifier {@code cts}, so that an application client can have it. */
    void releaseClientId(GlassFish server) throws IOException, InterruptedException {
        if (factories.remove(DURABLE_FACTORY)) {
            server.run("delete-connector-connection-pool --cascade=true " + poolOf(DURABLE_FACTORY));
        }
    }

    String poolOf(String factory) {
        return own(factory.replace('/', '-'));
    }

    /** Deletes the messages and durable subscriptions that tests have left. */
    void clear() throws JMSException {
        try (AdminConnection admin = (AdminConnection) new CorduroyConnectionFactory(url).createConnection()) {
            for (Map<String, String> queue : admin.administer(AdminVerb.QUEUE_LIST, Map.of())) {
                admin.administer(AdminVerb.MESSAGE_PURGE, Map.of("name", String.valueOf(queue.get("name"))));
            }
            for (Map<String, String> topic : admin.administer(AdminVerb.TOPIC_LIST, Map.of())) {
                admin.administer(
                        AdminVerb.TOPIC_DELETE, Map.of("name", String.valueOf(topic.get("name")), "force", "true"));
            }
        }
    }

    @Override
    public void close() {
        node.close();
    }
}
