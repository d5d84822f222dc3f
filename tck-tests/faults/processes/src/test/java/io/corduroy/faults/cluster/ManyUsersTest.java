package io.corduroy.faults.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.Delay;
import io.corduroy.harness.Servers;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.login.PasswordHash;
import io.corduroy.server.login.Users;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Applications with a user each, on Corduroy's client and on Classic's, go through a drain, a kill and a rolling restart. */
@Tag("full")
@Timeout(value = 40, unit = TimeUnit.MINUTES)
class ManyUsersTest {
    private static final int USERS = Integer.getInteger("users.count", 30);
    private static final int ROUNDS = Integer.getInteger("users.rounds", 10);
    private static final int NODES = 3;
    private static final String PASSWORD = "secret";
    private static final String LOGGING = """
            <configuration>
              <appender name="err" class="ch.qos.logback.core.ConsoleAppender">
                <target>System.err</target>
                <encoder><pattern>%d %level %logger{0} %msg%n</pattern></encoder>
              </appender>
              <logger name="io.corduroy.server.login.FileAuthenticator" level="debug"/>
              <root level="info"><appender-ref ref="err"/></root>
            </configuration>
            """;

    private final ExecutorService threads = Executors.newFixedThreadPool(16);
    private final List<Connection> connections = new CopyOnWriteArrayList<>();
    private final List<JMSException> reported = new CopyOnWriteArrayList<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    private interface Step {
        void run(Session session) throws JMSException;
    }

    @AfterEach
    void stopThreads() {
        threads.shutdownNow();
    }

    @Test
    void noConnectionFailsAndOurClientNeedsNoFurtherHash() throws Exception {
        List<String> ports = IntStream.range(0, NODES)
                .mapToObj(node -> "127.0.0.1:" + LocalPorts.reserve())
                .toList();
        try (Servers servers = prepare(ports)) {
            servers.start();
            awaitHealthy(servers);
            String failover = ports.stream().map("tcp://"::concat).collect(Collectors.joining(",", "failover:(", ")"));
            List<Session> ours = open(new CorduroyConnectionFactory(servers.url()), "ours", true);
            List<Session> classics =
                    open(new ActiveMQConnectionFactory(failover + "?maxReconnectDelay=1000"), "classic", false);
            each(ours, ManyUsersTest::send);
            each(classics, ManyUsersTest::send);
            long firstHashes = report(servers, "the first logins");

            drain(servers, false);
            servers.awaitLogged("this drained node has ended its", 1, 120_000);
            each(ours, Session::commit);
            each(classics, ManyUsersTest::send);
            report(servers, "a drain");
            drain(servers, true);

            servers.kill(2);
            sendOnAll(ours, classics);
            report(servers, "a kill");
            servers.start(2);
            awaitHealthy(servers);

            for (int node = 1; node <= NODES; node++) {
                servers.stop(node);
                servers.start(node);
                awaitHealthy(servers);
            }
            sendOnAll(ours, classics);

            assertThat(report(servers, "a rolling restart")).isEqualTo(firstHashes);
            assertThat(firstHashes).isGreaterThanOrEqualTo(USERS);
            assertThat(reported).isEmpty();
            for (Connection connection : connections) {
                connection.close();
            }
        }
    }

    private Servers prepare(List<String> openWireAddresses) throws IOException {
        PasswordHash hash = PasswordHash.of(PASSWORD, ROUNDS, new SecureRandom());
        Users users = Users.none().with("admin", PasswordHash.of("admin", 10, new SecureRandom()));
        for (int i = 0; i < USERS; i++) {
            users = users.with("ours" + i, hash).with("classic" + i, hash);
        }
        Path file = directory.resolve("users");
        users.write(file);
        Path logging = Files.writeString(directory.resolve("logback.xml"), LOGGING);
        return new ClusterBuilder(directory, NODES)
                .setEach(node -> List.of(
                        "node.partitions=3",
                        "log.segment-size=8MiB",
                        "login.users=" + file,
                        "openwire.address=" + openWireAddresses.get(node - 1)))
                .processes(List.of("-Xmx512m", "-Dlogback.configurationFile=" + logging));
    }

    private List<Session> open(ConnectionFactory factory, String prefix, boolean transacted) throws Exception {
        return inParallel(IntStream.range(0, USERS)
                .<Callable<Session>>mapToObj(i -> () -> {
                    Connection connection = factory.createConnection(prefix + i, PASSWORD);
                    connections.add(connection);
                    connection.setExceptionListener(reported::add);
                    return connection.createSession(transacted ? Session.SESSION_TRANSACTED : Session.AUTO_ACKNOWLEDGE);
                })
                .toList());
    }

    /** Sends to every log partition. */
    private static void send(Session session) throws JMSException {
        try (MessageProducer producer = session.createProducer(null)) {
            for (int i = 0; i < 2 * NODES; i++) {
                producer.send(session.createQueue("q" + i), session.createMessage());
            }
        }
    }

    private void sendOnAll(List<Session> ours, List<Session> classics) throws Exception {
        each(ours, session -> {
            send(session);
            session.commit();
        });
        each(classics, ManyUsersTest::send);
    }

    private void each(List<Session> sessions, Step step) throws Exception {
        inParallel(sessions.stream()
                .<Callable<Session>>map(session -> () -> {
                    step.run(session);
                    return session;
                })
                .toList());
    }

    private List<Session> inParallel(List<Callable<Session>> calls) throws Exception {
        List<Session> results = new ArrayList<>();
        for (Future<Session> result : threads.invokeAll(calls)) {
            results.add(result.get());
        }
        return results;
    }

    private static void drain(Servers servers, boolean undo) throws JMSException {
        try (Connection admin = new CorduroyConnectionFactory(servers.url()).createConnection("admin", "admin")) {
            ((AdminConnection) admin)
                    .administer(AdminVerb.CLUSTER_DRAIN, Map.of("node", "1", "undo", String.valueOf(undo)));
        }
    }

    private static void awaitHealthy(Servers servers) {
        List<String> urls = servers.urls().stream()
                .map(url -> url + "?user=admin&password=admin")
                .toList();
        Await.until("each node is healthy and leads", 600_000, () -> {
            Delay.forMs(500); // each look opens a connection
            return Leaders.ask(urls, AdminVerb.CLUSTER_STATUS).stream()
                            .filter(row -> "".equals(row.get("problems")) && !"".equals(row.get("leads")))
                            .count()
                    == NODES;
        });
    }

    /** Prints the hashes so far, and returns those for our client. */
    private static long report(Servers servers, String after) throws IOException {
        long ours = hashes(servers, "ours");
        System.out.printf(
                "hashes after %s: %d for our client, %d for Classic's%n", after, ours, hashes(servers, "classic"));
        return ours;
    }

    private static long hashes(Servers servers, String prefix) throws IOException {
        long count = 0;
        for (int node = 1; node <= NODES; node++) {
            count += Files.readString(servers.node(node).log())
                    .lines()
                    .filter(line -> line.contains("hashing the password of " + prefix))
                    .count();
        }
        return count;
    }
}
