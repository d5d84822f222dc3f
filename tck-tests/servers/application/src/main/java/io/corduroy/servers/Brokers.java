package io.corduroy.servers;

import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.harness.BrokerProcess;
import io.corduroy.server.login.PasswordHash;
import io.corduroy.server.login.Users;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;

/** Starts brokers at the addresses that the application server uses, with logins for it and for the tests. */
final class Brokers {

    private static final String TEST = "test";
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
    static BrokerProcess one() throws IOException {
        return at(0, List.of());
    }

    /** @param place which of the addresses that the server knows, from 0 */
    static BrokerProcess at(int place, List<String> options) throws IOException {
        Path directory = Files.createTempDirectory(Path.of(System.getProperty("work.dir")), "broker-");
        Path users = directory.resolve("users");
        SecureRandom random = new SecureRandom();
        Users.none()
                .with(TEST, PasswordHash.of(TEST, QUICK_TO_CHECK, random))
                .with(
                        System.getProperty("broker.user"),
                        PasswordHash.of(System.getProperty("broker.password"), QUICK_TO_CHECK, random))
                .write(users);
        List<String> all = new ArrayList<>(options);
        all.addAll(List.of("--set", "login.users=" + users));
        return new BrokerProcess(List.of(), "127.0.0.1:" + port(place), directory.resolve("data"), List.of(), all);
    }

    static int port(int place) {
        return Integer.getInteger("broker.port") + place;
    }
}
