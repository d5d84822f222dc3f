package io.corduroy.endurance;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.harness.BrokerProcess;
import io.corduroy.harness.Delay;
import io.corduroy.harness.Program;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.login.PasswordHash;
import io.corduroy.server.login.Users;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Three server processes with TLS, passwords and access rules on every listener. Nodes are numbered from 1. */
final class SecuredCluster implements AutoCloseable {
    static final List<Integer> NODES = List.of(1, 2, 3);
    static final String USER = "application";
    static final String PASSWORD = "endurance-password";

    static final String ADMIN = "admin";
    private static final List<String> LISTENERS = List.of("kafka", "openwire", "amqp", "stomp", "http");
    private static final List<String> JVM_OPTIONS = List.of(
            "-Xmx256m",
            "-XX:+ExitOnOutOfMemoryError",
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-XX:MarkSweepDeadRatio=0", // a full collection then leaves no garbage
            "-XX:NativeMemoryTracking=summary");

    /** With the defaults, logs and their caches would take hours of this load to reach their final sizes. */
    private static final List<String> SMALL_LOGS = List.of(
            "log.segment-size=8MiB",
            "log.checkpoint-bytes=2MiB",
            "cluster.keep-for-absent=8MiB",
            "log.read-cache=1MiB");

    private final Path directory;
    private final List<BrokerProcess> processes = new ArrayList<>();
    private final Map<String, List<Integer>> ports = new LinkedHashMap<>();
    private final SSLContext tls = SSLContext.getInstance("TLS");

    SecuredCluster(Path directory) throws Exception {
        this.directory = directory;
        createCertificate();
        PasswordHash hash = PasswordHash.of(PASSWORD, 1_000, new SecureRandom());
        Users.none().with(ADMIN, hash).with(USER, hash).write(directory.resolve("users"));
        for (String listener : LISTENERS) {
            ports.put(listener, NODES.stream().map(node -> LocalPorts.reserve()).toList());
        }
        String peers = join(node -> node + "=127.0.0.1:" + LocalPorts.reserve(2));
        for (int node : NODES) {
            List<String> options = settings(node, peers).stream()
                    .flatMap(each -> Stream.of("--set", each))
                    .toList();
            processes.add(new BrokerProcess(data(node), JVM_OPTIONS, options));
        }
    }

    private void createCertificate() throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString()));
        command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-groupname", "secp256r1", "-dname", "CN=node"));
        command.addAll(List.of("-ext", "SAN=dns:localhost,ip:127.0.0.1", "-validity", "365"));
        try (Program keytool =
                new Program(directory, "keytool", command, "-keystore", keyStore(), "-storepass", PASSWORD)) {
            keytool.finish();
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(KeyStore.getInstance(keyStore().toFile(), PASSWORD.toCharArray()));
        tls.init(null, trust.getTrustManagers(), null);
    }

    private List<String> settings(int node, String peers) {
        List<String> settings = new ArrayList<>(List.of(
                "node.id=" + node,
                "node.partitions=3",
                "node.loops=3",
                "cluster.nodes=" + peers,
                "cluster.secret=" + PASSWORD,
                "login.users=" + directory.resolve("users"),
                "login.superusers=" + ADMIN,
                "kafka.initial-rebalance-delay=0ms",
                "destinations.defaults.max-deliveries=unlimited",
                "destinations.defaults.delete-after-idle=15s"));
        settings.addAll(SMALL_LOGS);
        for (String section : List.of("tls", "cluster.tls")) {
            settings.add(section + ".enabled=true");
            settings.add(section + ".key-store=" + keyStore());
            settings.add(section + ".key-store-password=" + PASSWORD);
        }
        LISTENERS.forEach(listener -> settings.add(listener + ".address=127.0.0.1:" + port(listener, node)));
        return settings;
    }

    void start() throws IOException, JMSException {
        for (BrokerProcess process : processes) {
            process.start();
        }
        Await.until("each node leads a log partition", this::isBalanced);
        administer(AdminVerb.ACL_GRANT, Map.of("principal", "user:" + ADMIN, "rights", "admin"));
        for (String rights : List.of("send,consume,browse,create", "use-group", "use-transactional-id")) {
            administer(AdminVerb.ACL_GRANT, Map.of("principal", "user:" + USER, "rights", rights, "on", "*"));
        }
        administer(AdminVerb.ACL_ENABLE, Map.of());
    }

    /** Whether each node leads a log partition. */
    boolean isBalanced() {
        Delay.forMs(2_000); // each look opens a connection
        try {
            return administer(AdminVerb.CLUSTER_STATUS, Map.of()).stream()
                            .filter(row -> !row.getOrDefault("leads", "").isEmpty())
                            .count()
                    == NODES.size();
        } catch (JMSException noLeader) {
            return false;
        }
    }

    List<Map<String, String>> administer(AdminVerb verb, Map<String, String> arguments) throws JMSException {
        try (AdminConnection admin = connectAsAdmin()) {
            return admin.administer(verb, arguments);
        }
    }

    AdminConnection connectAsAdmin() throws JMSException {
        return (AdminConnection) new CorduroyConnectionFactory(url()).createConnection(ADMIN, PASSWORD);
    }

    /** For Corduroy's client. */
    String url() {
        return "corduroy+ssl://" + join(node -> URI.create(process(node).url()).getAuthority())
                + "?connectAttempts=20&reconnectTimeoutMs=-1&tls.trustStore=" + keyStore() + "&tls.trustStorePassword="
                + PASSWORD;
    }

    /** A listener's addresses on all nodes, each after a prefix, with commas between them. */
    String addresses(String prefix, String listener) {
        return join(node -> prefix + "127.0.0.1:" + port(listener, node));
    }

    int port(String listener, int node) {
        return Objects.requireNonNull(ports.get(listener)).get(node - 1);
    }

    BrokerProcess process(int node) {
        return processes.get(node - 1);
    }

    Path data(int node) {
        return directory.resolve("node-" + node);
    }

    /** The nodes' common key and certificate. Clients use the file as their trust store. */
    Path keyStore() {
        return directory.resolve("node.p12");
    }

    SSLContext tls() {
        return tls;
    }

    private static String join(Function<Integer, String> ofNode) {
        return NODES.stream().map(ofNode).collect(Collectors.joining(","));
    }

    @Override
    public void close() {
        processes.forEach(BrokerProcess::close);
    }
}
