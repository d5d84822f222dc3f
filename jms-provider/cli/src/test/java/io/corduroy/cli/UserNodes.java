package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.InProcessNodes;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import io.corduroy.server.login.Authenticator;
import io.corduroy.server.login.Authenticators;
import io.corduroy.server.login.PasswordHash;
import io.corduroy.server.login.Users;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Nodes with every listener and fixed ports, which share a users file that has "admin". */
final class UserNodes implements AutoCloseable {

    final Path file;
    final ClusterBuilder layout;
    private final InProcessNodes<Node> nodes;
    private final Map<Integer, Authenticator> authenticators = new TreeMap<>();
    private final List<AutoCloseable> clients = new ArrayList<>();

    UserNodes(Path directory, int count) throws IOException {
        file = directory.resolve("users");
        Users.none().with("admin", cheapHash("admin")).write(file);
        layout = new ClusterBuilder(directory, count)
                .set("node.partitions=" + count, "log.segment-size=8MiB", "login.users=" + file)
                .listeners("openwire", "amqp", "stomp", "artemis", "kafka", "http");
        nodes = layout.inProcess(this::launch);
        nodes.startAll();
        awaitHealthy();
    }

    /** Takes a turn on the hashing threads, but no time. */
    static PasswordHash cheapHash(String password) {
        return PasswordHash.of(password, 10, new SecureRandom());
    }

    private Node launch(String... settings) throws IOException {
        NodeConfig config = TestNodes.config(NodeConfig.defaults(), settings);
        Authenticator authenticator = Authenticators.of(config);
        authenticators.put(config.get(Settings.NODE_ID), authenticator);
        return TestNodes.listening(Node.start(config, authenticator));
    }

    void start(int id, String... settings) throws IOException {
        nodes.start(id, settings);
    }

    void stop(int id) {
        nodes.stop(id);
    }

    void awaitHealthy() {
        String check = layout.size() == 1 ? "queue list" : "cluster status --check";
        Await.until("the nodes are healthy", () -> run(check).status() == 0);
    }

    String url() {
        return layout.url();
    }

    /** The slow hashes of the nodes' latest runs. */
    long hashCount() {
        return authenticators.values().stream()
                .mapToLong(Authenticator::hashCount)
                .sum();
    }

    /** Runs a command as "admin". Its words are separated by spaces. */
    CommandRun run(String command) {
        return CommandRun.of((command + " --url " + url() + "?user=admin&password=admin").split(" ", -1));
    }

    /** The output of a command that must succeed. */
    String must(String command) {
        CommandRun run = run(command);
        assertThat(run.status()).as(run.err()).isZero();
        return run.out().strip();
    }

    Connection connect(String user, String password) throws JMSException {
        return own(new CorduroyConnectionFactory(url()).createConnection(user, password));
    }

    /** Closes it before the nodes. */
    <T extends AutoCloseable> T own(T client) {
        clients.add(client);
        return client;
    }

    @Override
    public void close() {
        for (AutoCloseable client : clients) {
            try {
                client.close();
            } catch (Exception ended) {
                // Some tests end their clients' connections.
            }
        }
        nodes.close();
    }
}
