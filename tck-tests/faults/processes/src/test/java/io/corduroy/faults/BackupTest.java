package io.corduroy.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.faults.cluster.Leaders;
import io.corduroy.harness.Await;
import io.corduroy.harness.BrokerProcess;
import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.Servers;
import io.corduroy.harness.Sizes;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminColumn;
import jakarta.jms.Connection;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Transactions move tokens between partitions, on one server or several, during backups. Every backup must have each
 * token exactly once.
 */
@Tag("slow")
class BackupTest {
    private static final int PARTITIONS = 3;
    private static final int TOKENS = 300;
    private static final int BACKUPS = Sizes.of(2, 3);
    private static final String HEAP = "-Xmx256m";
    private static final int MOVES_BETWEEN = Sizes.of(50, 200);
    private static final long TIMEOUT_MS = 20_000;
    private static final List<String> SETTINGS =
            List.of("--set", "node.loops=" + PARTITIONS, "--set", "delivery.grace-period=1s");

    private final List<String> queues = new QueuesByPartition(PARTITIONS).onEach("tokens");
    /** Where the backups are. */
    private final List<Path> copies = new ArrayList<>();

    private final AtomicBoolean moving = new AtomicBoolean(true);
    private final AtomicLong moves = new AtomicLong();

    private static Path directory() throws IOException {
        return Files.createTempDirectory(Path.of(System.getProperty("work.dir", "target")), "backup-");
    }

    @Test
    void hasWhatWasConfirmedAndEachTransactionWholeOrNotAtAll() throws Exception {
        List<String> options = new ArrayList<>(SETTINGS);
        options.addAll(List.of("--set", "node.partitions=" + PARTITIONS));
        try (BrokerProcess broker = new BrokerProcess(directory().resolve("data"), List.of(HEAP), options)) {
            broker.start();
            backUpWhileTokensMove(broker.url());
        }

        requireEverything();
    }

    @Test
    @Tag("full")
    void hasThePartitionsOfAllServersOfACluster() throws Exception {
        try (Servers servers = new ClusterBuilder(directory(), PARTITIONS)
                .set("node.partitions=" + PARTITIONS, "delivery.grace-period=1s")
                .processes(List.of(HEAP))) {
            servers.start();
            Await.until(
                    "each node leads a partition",
                    () -> Set.copyOf(Leaders.byPartition(servers.urls()).values())
                                    .size()
                            >= PARTITIONS);
            backUpWhileTokensMove(servers.url());
        }

        requireEverything();
    }

    private void backUpWhileTokensMove(String url) throws Exception {
        CorduroyConnectionFactory factory = new CorduroyConnectionFactory(url);
        try (JMSContext context = factory.createContext()) {
            for (int token = 0; token < TOKENS; token++) {
                context.createProducer().send(context.createQueue(queues.get(token % PARTITIONS)), "" + token);
            }
        }
        List<Thread> movers = IntStream.range(0, PARTITIONS)
                .mapToObj(number -> new Thread(() -> move(factory, number), "mover-" + number))
                .toList();
        movers.forEach(Thread::start);
        try {
            backUp(factory);
        } finally {
            moving.set(false);
            for (Thread mover : movers) {
                mover.join();
            }
        }
    }

    private void requireEverything() throws IOException {
        for (int backup = 0; backup < BACKUPS; backup++) {
            try (BrokerProcess restored = new BrokerProcess(copies.get(backup), List.of(HEAP), SETTINGS)) {
                restored.start();
                requireEverything(new CorduroyConnectionFactory(restored.url()), backup);
            }
        }
    }

    private void backUp(CorduroyConnectionFactory factory) throws JMSException {
        for (int backup = 0; backup < BACKUPS; backup++) {
            long enough = moves.get() + MOVES_BETWEEN;
            Await.until("the tokens have moved on", () -> moves.get() >= enough);
            try (JMSContext context = factory.createContext();
                    Connection connection = factory.createConnection()) {
                context.createProducer().send(context.createQueue("confirmed"), "before " + backup);

                List<Map<String, String>> rows = ((AdminConnection) connection)
                        .administer(AdminVerb.NODE_BACKUP, Map.of("label", "number-" + backup));

                assertThat(rows).hasSize(PARTITIONS);
                copies.add(Path.of(rows.get(0)
                        .getOrDefault(AdminColumn.DIRECTORY.key(), "")
                        .replaceFirst("node \\d+: ", "")));
            }
        }
    }

    /** Takes tokens from a queue and sends them to others, one or some in a transaction. */
    private void move(CorduroyConnectionFactory factory, int number) {
        Random random = new Random(number);
        try (JMSContext context = factory.createContext(JMSContext.SESSION_TRANSACTED);
                JMSConsumer consumer = context.createConsumer(context.createQueue(queues.get(number)))) {
            while (moving.get()) {
                for (int left = 1 + random.nextInt(3); left > 0; left--) {
                    Message token = consumer.receive(100);
                    if (token != null) {
                        String to = queues.get(random.nextInt(PARTITIONS));
                        context.createProducer().send(context.createQueue(to), token.getBody(String.class));
                    }
                }
                context.commit();
                moves.incrementAndGet();
            }
        } catch (JMSException e) {
            throw new JMSRuntimeException("a token cannot be read", e.getErrorCode(), e);
        }
    }

    private void requireEverything(CorduroyConnectionFactory factory, int backup) {
        List<Integer> tokens = new ArrayList<>();
        try (JMSContext context = factory.createContext()) {
            List<JMSConsumer> consumers = queues.stream()
                    .map(queue -> context.createConsumer(context.createQueue(queue)))
                    .toList();
            long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS);
            while (tokens.size() < TOKENS && System.nanoTime() < deadlineNs) {
                for (JMSConsumer consumer :
                        consumers) { // some are kept for the movers until their grace period is over
                    String token = consumer.receiveBody(String.class, 20);
                    while (token != null) {
                        tokens.add(Integer.parseInt(token));
                        token = consumer.receiveBody(String.class, 20);
                    }
                }
            }
            assertThat(tokens)
                    .as("tokens of backup %d", backup)
                    .containsExactlyInAnyOrderElementsOf(
                            IntStream.range(0, TOKENS).boxed().toList());
            for (JMSConsumer consumer : consumers) {
                assertThat(consumer.receiveNoWait()).as("what is there twice").isNull();
            }
            JMSConsumer confirmed = context.createConsumer(context.createQueue("confirmed"));
            for (int i = 0; i <= backup; i++) {
                assertThat(confirmed.receiveBody(String.class, TIMEOUT_MS)).isEqualTo("before " + i);
            }
        }
    }
}
