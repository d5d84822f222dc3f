package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.login.Authenticator;
import io.corduroy.server.login.Authenticators;
import io.corduroy.server.login.PasswordHash;
import io.corduroy.server.login.Users;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Nodes with every listener and fixed ports, which share a users file that has "admin". */
final class UserNodes implements AutoCloseable {
    private static final List<String> LISTENERS =
            List.of("listen", "openwire", "amqp", "stomp", "artemis", "kafka", "http");
    private static final int PORTS = LISTENERS.size() + 2;

    final Path file;
    private final Path directory;
    private final int count;
    private final int firstPort;
    private final Map<Integer, Node> nodes = new TreeMap<>();
    private final Map<Integer, Authenticator> authenticators = new TreeMap<>();
    private final List<AutoCloseable> clients = new ArrayList<>();

    UserNodes(Path directory, int count) throws IOException {
        this.directory = directory;
        this.count = count;
        firstPort = LocalPorts.reserve(count * PORTS);
        file = directory.resolve("users");
        Users.none().with("admin", cheapHash("admin")).write(file);
        for (int id = 1; id <= count; id++) {
            start(id, data(id));
        }
        awaitHealthy();
    }

    /** Takes a turn on the hashing threads, but no time. */
    static PasswordHash cheapHash(String password) {
        return PasswordHash.of(password, 10, new SecureRandom());
    }

    Path data(int id) {
        return directory.resolve("node-" + id);
    }

    void start(int id, Path data) throws IOException {
        List<String> settings = new ArrayList<>(List.of(
                "node.id=" + id,
                "node.data=" + data,
                "node.partitions=" + count,
                "log.segment-size=8MiB",
                "login.users=" + file));
        LISTENERS.forEach(listener -> settings.add(listener + ".address=" + address(id, listener)));
        if (count > 1) {
            settings.add(IntStream.rangeClosed(1, count)
                    .mapToObj(each -> each + "=127.0.0.1:" + (firstPort + each * PORTS - 2))
                    .collect(Collectors.joining(",", "cluster.nodes=", "")));
        }
        NodeConfig config = NodeConfig.defaults();
        for (String setting : settings) {
            config = config.withAssignment(setting);
        }
        Authenticator authenticator = Authenticators.of(config);
        Node node = Node.start(config, authenticator);
        nodes.put(id, node);
        authenticators.put(id, authenticator);
        node.listen();
    }

    void stop(int id) {
        Objects.requireNonNull(nodes.remove(id)).close();
    }

    void awaitHealthy() {
        String check = count == 1 ? "queue list" : "cluster status --check";
        Await.until("the nodes are healthy", () -> run(check).status() == 0);
    }

    int port(int id, String listener) {
        return firstPort + (id - 1) * PORTS + LISTENERS.indexOf(listener);
    }

    String address(int id, String listener) {
        return "127.0.0.1:" + port(id, listener);
    }

    String url() {
        return IntStream.rangeClosed(1, count)
                .mapToObj(id -> address(id, "listen"))
                .collect(Collectors.joining(",", "corduroy://", ""));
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
        nodes.values().forEach(Node::close);
    }
}
