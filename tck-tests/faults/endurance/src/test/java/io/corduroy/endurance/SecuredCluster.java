package io.corduroy.endurance;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.harness.BrokerProcess;
import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.CommandProcess;
import io.corduroy.harness.Delay;
import io.corduroy.harness.Servers;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.login.PasswordHash;
import io.corduroy.server.login.Users;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Three server processes with TLS, passwords and access rules on every listener. Nodes are numbered from 1. */
final class SecuredCluster implements AutoCloseable {
    static final List<Integer> NODES = List.of(1, 2, 3);
    static final String USER = "application";
    static final String PASSWORD = "endurance-password";

    static final String ADMIN = "admin";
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
    private final Servers servers;
    private final SSLContext tls = SSLContext.getInstance("TLS");

    SecuredCluster(Path directory) throws Exception {
        this.directory = directory;
        createCertificate();
        PasswordHash hash = PasswordHash.of(PASSWORD, 1_000, new SecureRandom());
        Users.none().with(ADMIN, hash).with(USER, hash).write(directory.resolve("users"));
        servers = new ClusterBuilder(directory, NODES.size())
                .setEach(node -> settings())
                .listeners("kafka", "openwire", "amqp", "stomp", "http")
                .processes(JVM_OPTIONS);
    }

    private void createCertificate() throws Exception {
        List<String> command = new ArrayList<>(
                List.of("-genkeypair", "-keyalg", "EC", "-groupname", "secp256r1", "-dname", "CN=node"));
        command.addAll(List.of("-ext", "SAN=dns:localhost,ip:127.0.0.1", "-validity", "365"));
        command.addAll(List.of("-keystore", keyStore().toString(), "-storepass", PASSWORD));
        CommandProcess.runJdkTool("keytool", command).succeeded();
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(KeyStore.getInstance(keyStore().toFile(), PASSWORD.toCharArray()));
        tls.init(null, trust.getTrustManagers(), null);
    }

    private List<String> settings() {
        List<String> settings = new ArrayList<>(List.of(
                "node.partitions=3",
                "node.loops=3",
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
        return settings;
    }

    void start() throws IOException, JMSException {
        servers.start();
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
        return servers.url().replace("corduroy:", "corduroy+ssl:")
                + "?connectAttempts=20&reconnectTimeoutMs=-1&tls.trustStore=" + keyStore() + "&tls.trustStorePassword="
                + PASSWORD;
    }

    /** A listener's addresses on all nodes, each after a prefix, with commas between them. */
    String addresses(String prefix, String listener) {
        return String.join(",", servers.layout().addresses(prefix, listener));
    }

    int port(String listener, int node) {
        return servers.layout().port(listener, node);
    }

    BrokerProcess process(int node) {
        return servers.node(node);
    }

    Path data(int node) {
        return servers.layout().data(node);
    }

    /** The nodes' common key and certificate. Clients use the file as their trust store. */
    Path keyStore() {
        return directory.resolve("node.p12");
    }

    SSLContext tls() {
        return tls;
    }

    @Override
    public void close() {
        servers.close();
    }
}
