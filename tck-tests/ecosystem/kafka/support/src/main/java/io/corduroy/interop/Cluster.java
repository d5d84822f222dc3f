package io.corduroy.interop;

import io.corduroy.harness.BrokerProcess;
import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.Program;
import io.corduroy.harness.Servers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** One or more processes of {@code corduroy.jar} with Kafka listeners. A single node runs standalone. */
public final class Cluster implements AutoCloseable {
    private static final String OPERATOR = "operator";
    private static final String OPERATOR_PASSWORD = "operator-of-a-test";

    private final Path directory;
    private final Servers servers;

    /** Starts the nodes with default settings, apart from addresses and the given {@code NAME=VALUE} settings. */
    public Cluster(Path directory, int size, String... settings) throws Exception {
        this.directory = directory;
        servers = new ClusterBuilder(directory, size)
                .set(settings)
                .set("kafka.initial-rebalance-delay=0s")
                .listeners("kafka")
                .processes(List.of("-Xmx512m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"))
                .useJar(Checkout.jar())
                .startTogether();
    }

    /** Returns the node with this ID, from 1. */
    public BrokerProcess node(int id) {
        return servers.node(id);
    }

    int kafkaPort(int id) {
        return servers.layout().port("kafka", id);
    }

    /** Returns the value for {@code bootstrap.servers}. */
    public String bootstrap() {
        return String.join(",", servers.layout().addresses("", "kafka"));
    }

    /** Returns the URL for JMS clients. */
    public String url() {
        return servers.url();
    }

    /** Creates a stream on the command line. */
    public void createStream(String name, int partitions) throws Exception {
        run("stream", "create", name, "--partitions", partitions, "--url", url());
    }

    /** Starts three nodes with three log partitions, so that transactions span nodes, and with an administrator. */
    public static Cluster withOperator(Path directory) throws Exception {
        Path users = addUser(directory, OPERATOR, OPERATOR_PASSWORD);
        return new Cluster(directory, 3, "node.partitions=3", "login.users=" + users, "login.anonymous=true");
    }

    /** Starts one node that enforces access rules. Anonymous clients administer it, and the users have no rights. */
    public static Cluster withUsers(Path directory, List<String> names, String password) throws Exception {
        for (String name : names) {
            addUser(directory, name, password);
        }
        Cluster cluster =
                new Cluster(directory, 1, "login.users=" + directory.resolve("users"), "login.anonymous=true");
        try {
            cluster.run("acl", "grant", "anonymous", "admin", "--url", cluster.url());
            cluster.run("acl", "enable", "--url", cluster.url());
            return cluster;
        } catch (IOException e) {
            cluster.close();
            throw e;
        }
    }

    private static Path addUser(Path directory, String name, String password) throws Exception {
        Path users = directory.resolve("users");
        try (Program add = command(directory, "user", "add", name, "--users", users, "--password-stdin")) {
            add.input(List.of(password));
            add.finish();
        }
        return users;
    }

    /**
     * Enforces access rules that give anonymous clients only these rights, such as {@code send,consume}, per topic
     * pattern. The cluster must come from {@link #withOperator}.
     */
    public void grantOnly(Map<String, String> rightsByPattern) throws Exception {
        String grants = rightsByPattern.entrySet().stream()
                .map(grant -> """
                        {"principal": "anonymous", "rights": "%s", "on": "topic:%s"}
                        """.formatted(grant.getValue(), grant.getKey()))
                .collect(Collectors.joining(","));
        Path definitions = Files.writeString(directory.resolve("definitions.json"), """
                {"version": 1, "enforce-access-rules": true,
                 "grants": [{"principal": "user:%s", "rights": "admin"}, %s]}
                """.formatted(OPERATOR, grants));
        run(
                "definitions",
                "import",
                definitions,
                "--url",
                url(),
                "--user",
                OPERATOR,
                "--password=" + OPERATOR_PASSWORD);
    }

    private void run(Object... arguments) throws Exception {
        try (Program command = command(directory, arguments)) {
            command.finish();
        }
    }

    private static Program command(Path directory, Object... arguments) throws IOException {
        return new Program(directory, "command", Program.java("-jar", Checkout.jar()), arguments);
    }

    /** Starts a single-file JMS example, with the URL of node 1 before the arguments. */
    public Program jmsExample(String file, Object... arguments) throws IOException {
        return new Program(
                directory, file, Program.java("-cp", Checkout.jar(), Checkout.example(file), node(1).url()), arguments);
    }

    @Override
    public void close() {
        servers.close();
    }
}
