package io.corduroy.faults.model;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.harness.TcpProxy;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import jakarta.jms.XAConnection;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

/**
 * Runs {@code -Dhistories} histories, from seed {@code -Dmodel.seed} on, concurrently against in-memory brokers with four
 * partitions. One in four connects over TCP, through a proxy that stalls and drops the connection.
 */
@Tag("slow")
@Timeout(value = 3, unit = TimeUnit.HOURS)
class JmsModelTest {
    private static final int HISTORIES = Integer.getInteger("histories", 120);
    private static final long FIRST_SEED = Long.getLong("model.seed", 1);
    private static final int CONCURRENCY = 24;
    private static final int MAX_FAILURES = 10;

    /** 0 runs without the option, as clients that predate it have to. */
    private static final int SEND_TIMEOUT_MS = 2;

    private static final String EMBEDDED = "corduroy:embedded:?node.name=model&node.id=7101&node.partitions=4";

    private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "history");
        thread.setDaemon(true); // one that hangs must not keep the JVM alive
        return thread;
    });
    private final List<String> failures = new CopyOnWriteArrayList<>();

    /** Injected faults are logged by the thousand. */
    private final Logger log = (Logger) LoggerFactory.getLogger("io.corduroy");

    private final @Nullable Level level = log.getLevel();

    @BeforeEach
    void silence() {
        log.setLevel(HISTORIES == 1 ? Level.INFO : Level.OFF);
    }

    @AfterEach
    void stop() {
        log.setLevel(level);
        threads.shutdownNow();
    }

    @Test
    void nothingIsLostHalfCommittedLeakedOrHung() throws Exception {
        Set<Thread> threadsBefore = sessionThreads();
        try (Node server = Node.start(NodeConfig.defaults()
                .with("node.id", "7102", "test")
                .with("node.partitions", "4", "test")
                .with("listen.address", "127.0.0.1:0", "test"))) {
            String url = server.listen();
            try (AdminConnection embedded = prepare(EMBEDDED);
                    AdminConnection remote = prepare(url)) {
                runAll(embedded, remote, URI.create(url).getPort());

                assertThat(failures)
                        .as("replay one with -Dhistories=1 -Dmodel.seed=SEED")
                        .isEmpty();
                checkNothingLeft(embedded);
                checkNothingLeft(remote);
            }
        }
        for (Thread thread : sessionThreads()) {
            if (!threadsBefore.contains(thread)) {
                thread.join(Operator.WAIT_MS);
                assertThat(thread.isAlive()).as("leaked %s", thread).isFalse();
            }
        }
    }

    private static Set<Thread> sessionThreads() {
        Set<Thread> all = new HashSet<>(Thread.getAllStackTraces().keySet());
        all.removeIf(thread -> !thread.getName().startsWith("corduroy-session-"));
        return all;
    }

    private static AdminConnection prepare(String url) throws JMSException {
        AdminConnection admin = (AdminConnection) new CorduroyConnectionFactory(url).createConnection();
        admin.start();
        admin.administer(AdminVerb.QUEUE_CREATE, Map.of("name", "full", "max-messages", "1"));
        try (Session session = admin.createSession()) {
            session.createProducer(session.createQueue("full")).send(session.createMessage());
        }
        return admin;
    }

    private static void checkNothingLeft(AdminConnection admin) throws JMSException {
        assertThat(admin.administer(AdminVerb.QUEUE_LIST, Map.of()))
                .extracting(row -> row.get("name"))
                .containsExactly("full");
        // A coordinator lists a commit until all participants have confirmed it.
        Await.atMost(
                Operator.WAIT_MS,
                () -> admin.administer(AdminVerb.TRANSACTION_LIST, Map.of()).isEmpty());
        assertThat(admin.administer(AdminVerb.TRANSACTION_LIST, Map.of())).isEmpty();
    }

    private void runAll(AdminConnection embedded, AdminConnection remote, int port) throws Exception {
        AtomicInteger next = new AtomicInteger();
        Callable<Boolean> worker = () -> {
            for (int i = next.getAndIncrement();
                    i < HISTORIES && failures.size() < MAX_FAILURES;
                    i = next.getAndIncrement()) {
                long seed = FIRST_SEED + i;
                List<String> trace = new CopyOnWriteArrayList<>();
                Future<?> history = threads.submit(() -> {
                    try (TcpProxy proxy = seed % 4 == 0 ? new TcpProxy(port) : null) {
                        run(seed, proxy == null ? embedded : remote, proxy, trace);
                    }
                    return seed;
                });
                try {
                    history.get(3 * Operator.WAIT_MS, TimeUnit.MILLISECONDS);
                } catch (TimeoutException e) {
                    failures.add("seed " + seed + ": hung after " + trace);
                } catch (ExecutionException e) {
                    failures.add("seed " + seed + ": "
                            + String.valueOf(e.getCause()).replaceAll("\\s+", " ") + " after " + trace);
                }
            }
            return true;
        };
        for (Future<Boolean> each : threads.invokeAll(Collections.nCopies(CONCURRENCY, worker))) {
            each.get();
        }
    }

    private void run(long seed, AdminConnection admin, @Nullable TcpProxy proxy, List<String> trace) throws Exception {
        SplittableRandom random = new SplittableRandom(seed);
        String options = "sendWindow=" + (1 + random.nextInt(3)) + "&prefetch="
                + List.of(0, 1, 3, 256).get(random.nextInt(4)) + "&ackSync=" + (random.nextInt(4) == 0)
                + (random.nextInt(3) == 0 && SEND_TIMEOUT_MS > 0 ? "&sendTimeoutMs=" + SEND_TIMEOUT_MS : "");
        trace.add(options);
        CorduroyXAConnectionFactory factory =
                new CorduroyXAConnectionFactory((proxy == null ? EMBEDDED + "&" : proxy.url() + "?") + options);
        Faults faults = new Faults(random.split(), threads, proxy, trace);
        List<XAConnection> opened = new ArrayList<>();
        while (opened.isEmpty()) {
            faults.attempt("open connection", () -> opened.add(factory.createXAConnection()));
        }
        try (Operator operator = new Operator(admin, seed, random);
                XAConnection connection = opened.get(0)) {
            new History(connection, operator, faults, random).run();
            faults.complete("close connection", connection::close);
        }
    }
}
