package io.corduroy.faults.cluster;

import io.corduroy.faults.ClientProcess;
import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.ClusterBuilder.Place;
import io.corduroy.harness.Servers;
import io.corduroy.server.login.PasswordHash;
import io.corduroy.server.login.Users;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Three nodes with the settings of the Kubernetes manifest, each on a host whose address can change, and a host with the name
 * server and the applications.
 */
final class Pods implements AutoCloseable {
    static final List<Integer> NODES = List.of(1, 2, 3);
    static final int APPLICATION_HOST = 4;

    /** The last bytes of the nodes' addresses. There are few, so that a node often gets one that another has had. */
    static final List<Integer> ADDRESSES = List.of(1, 2, 3, 5, 6);

    static final String USER = "admin";
    static final String PASSWORD = "secret";

    final Net net;
    final NameServer dns;
    final Servers servers;
    private final Path directory;

    /** Prepares the nodes and publishes their names, without starting them. */
    Pods(Net net) throws IOException {
        this.net = net;
        directory = WatchedCluster.newDirectory();
        writeSecrets();
        dns = new NameServer(net, APPLICATION_HOST, directory);
        for (int node : NODES) {
            publish(node);
        }
        servers = new ClusterBuilder(
                        NODES.size(),
                        node -> new Place(dns.enter(node), name(node), 9750, 9760, directory.resolve("node-" + node)))
                .listenOn("0.0.0.0")
                .setEach(this::settings)
                .processes();
    }

    static String name(int node) {
        return "node-" + node + ".test";
    }

    void publish(int node) throws IOException {
        dns.publish(name(node), net.address(node));
    }

    private List<String> settings(int node) {
        List<String> settings = new ArrayList<>(List.of(
                "node.partitions=" + NODES.size(),
                "log.segment-size=8MiB",
                "cluster.bind=0.0.0.0:9760",
                "cluster.secret=" + "0123456789abcdef".repeat(2),
                "listen.advertised=" + name(node) + ":9750",
                "kafka.address=0.0.0.0:9093",
                "kafka.advertised=" + name(node) + ":9093",
                "login.users=" + directory.resolve("users"),
                "login.superusers=" + USER));
        for (String port : List.of("tls", "cluster.tls")) {
            settings.add(port + ".enabled=true");
            settings.add(port + ".key-store=" + directory.resolve("keys.p12"));
            settings.add(port + ".key-store-password=" + PASSWORD);
        }
        return settings;
    }

    private void writeSecrets() throws IOException {
        Users.none()
                .with(USER, PasswordHash.of(PASSWORD, 1_000, new SecureRandom()))
                .write(directory.resolve("users"));
        String names = NODES.stream().map(node -> "dns:" + name(node)).collect(Collectors.joining(","))
                + ADDRESSES.stream().map(last -> ",ip:" + Net.SUBNET + last).collect(Collectors.joining());
        keytool("-genkeypair", "-keyalg", "EC", "-dname", "CN=nodes", "-ext", "SAN=" + names);
        Files.writeString(directory.resolve("trusted.pem"), keytool("-exportcert", "-rfc") + "\n");
    }

    private String keytool(String... arguments) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        command.addAll(List.of(arguments));
        command.addAll(List.of("-keystore", directory.resolve("keys.p12").toString(), "-storepass", PASSWORD));
        return Tool.run(command.toArray(String[]::new));
    }

    /** Starts {@link PodApplications}, with the DNS cache that the manual recommends. */
    ClientProcess startApplications() throws IOException {
        List<String> options = new ArrayList<>(WatchedCluster.JVM_OPTIONS);
        options.add("-Dsun.net.inetaddr.ttl=2");
        return new ClientProcess(
                dns.enter(APPLICATION_HOST),
                options,
                PodApplications.class,
                directory.resolve("trusted.pem").toString());
    }

    @Override
    public void close() {
        servers.close();
        dns.close();
    }
}
