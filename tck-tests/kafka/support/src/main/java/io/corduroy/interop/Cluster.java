package io.corduroy.interop;

import io.corduroy.harness.BrokerProcess;
import io.corduroy.harness.Program;
import io.corduroy.transport.LocalPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;

/** One or more processes of {@code corduroy.jar} with Kafka listeners. A single node runs standalone. */
public final class Cluster implements AutoCloseable {
    private static final String OPERATOR = "operator";
    private static final String OPERATOR_PASSWORD = "operator-of-a-test";

    private final Path directory;
    private final List<BrokerProcess> nodes = new ArrayList<>();
    private final List<Integer> kafkaPorts = new ArrayList<>();

    /** Starts the nodes with default settings, apart from addresses and the given {@code NAME=VALUE} settings. */
    public Cluster(Path directory, int size, String... settings) throws Exception {
        this.directory = directory;
        List<String> peers = new ArrayList<>();
        for (int id = 1; id <= size; id++) {
            peers.add(id + "=127.0.0.1:" + LocalPorts.reserve(2));
        }
        for (int id = 1; id <= size; id++) {
            int port = LocalPorts.reserve(2);
            kafkaPorts.add(port);
            List<String> all = new ArrayList<>(List.of(settings));
            all.add("kafka.address=127.0.0.1:" + port);
            all.add("kafka.initial-rebalance-delay=0s");
            if (size > 1) {
                all.addAll(List.of("node.id=" + id, "cluster.nodes=" + String.join(",", peers)));
            }
            BrokerProcess node = new BrokerProcess(
                    List.of(),
                    "127.0.0.1:" + (port + 1),
                    directory.resolve("node-" + id),
                    List.of("-Xmx512m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"),
                    all.stream().map(setting -> "--set=" + setting).toList());
            node.useJar(Checkout.jar());
            nodes.add(node);
        }
        startTogether();
    }

    private void startTogether() throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (Future<Long> start : threads.invokeAll(
                    nodes.stream().<Callable<Long>>map(node -> node::start).toList())) {
                start.get();
            }
        } catch (ExecutionException e) {
            close();
            throw e;
        } finally {
            threads.shutdown();
        }
    }

    /** Returns the node with this ID, from 1. */
    public BrokerProcess node(int id) {
        return nodes.get(id - 1);
    }

    int kafkaPort(int id) {
        return kafkaPorts.get(id - 1);
    }

    /** Returns the value for {@code bootstrap.servers}. */
    public String bootstrap() {
        return kafkaPorts.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
    }

    /** Returns the URL for JMS clients. */
    public String url() {
        return nodes.stream()
                .map(node -> node.url().replace("corduroy://", ""))
                .collect(Collectors.joining(",", "corduroy://", ""));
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
        nodes.forEach(BrokerProcess::close);
    }
}
