package io.corduroy.servers;

import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.harness.BrokerProcess;
import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.ClusterBuilder.Place;
import io.corduroy.server.login.PasswordHash;
import io.corduroy.server.login.Users;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;

/** Starts brokers at the addresses that the application server uses, with logins for it and for the tests. */
final class Brokers {

    private static final String TEST = "test";
    private static final int FIRST_PEER = 10; // each node has two ports for the others, after those for clients
    private static final int QUICK_TO_CHECK = 1_000;

    private Brokers() {}

    /** Connections of the tests themselves, which wait for a broker however long it is away. */
    static CorduroyXAConnectionFactory clients(String url) {
        CorduroyXAConnectionFactory factory = new CorduroyXAConnectionFactory(url);
        factory.setUser(TEST);
        factory.setPassword(TEST);
        factory.setReconnectTimeoutMs(-1);
        return factory;
    }

    /** A standalone broker. */
    static BrokerProcess one(String... settings) throws IOException {
        return cluster(1).set(settings).processes(List.of()).node(1);
    }

    /** Nodes at the addresses that the server knows. */
    static ClusterBuilder cluster(int size) throws IOException {
        Path directory = Files.createTempDirectory(Path.of(System.getProperty("work.dir")), "broker-");
        Path users = directory.resolve("users");
        SecureRandom random = new SecureRandom();
        Users.none()
                .with(TEST, PasswordHash.of(TEST, QUICK_TO_CHECK, random))
                .with(
                        System.getProperty("broker.user"),
                        PasswordHash.of(System.getProperty("broker.password"), QUICK_TO_CHECK, random))
                .write(users);
        int firstPort = Integer.getInteger("broker.port");
        return new ClusterBuilder(
                        size,
                        node -> new Place(
                                List.of(),
                                "127.0.0.1",
                                firstPort + node - 1,
                                firstPort + FIRST_PEER + 2 * (node - 1),
                                directory.resolve("node-" + node)))
                .set("login.users=" + users);
    }
}
