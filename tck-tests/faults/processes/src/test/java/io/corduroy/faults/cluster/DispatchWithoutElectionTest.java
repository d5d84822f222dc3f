package io.corduroy.faults.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.Delay;
import io.corduroy.harness.Servers;
import io.corduroy.protocol.AdminVerb;
import jakarta.jms.CompletionListener;
import jakarta.jms.Connection;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Selectors, groups and expiry at large sizes deliver correctly on three nodes, and never hold a loop long enough for an election. */
@Tag("full")
@Tag("alone")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
@SuppressWarnings("NullAway.Init")
class DispatchWithoutElectionTest {
    private static final List<String> JVM_OPTIONS = List.of("-Xmx1g", "-XX:-UseSerialGC", "-XX:+UseG1GC");
    private static final int BACKLOG = 500_000;
    private static final int PER_SESSION = 100;
    private static final int PER_TRANSACTION = 1_000;

    private Servers servers;
    private Connection connection;
    private List<String> leaderships;

    private interface Properties {
        void set(Message message, int number) throws JMSException;
    }

    @BeforeEach
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        servers = new ClusterBuilder(directory, WatchedCluster.NODES.size())
                .set("node.partitions=3")
                .processes(JVM_OPTIONS);
        servers.start();
        WatchedCluster.awaitHealthy(servers.urls());
        Await.until("the preferred replicas lead, so that no handover is due", () -> {
            Delay.forMs(500); // each look opens a connection
            return Leaders.ask(servers.urls(), AdminVerb.CLUSTER_PARTITIONS).stream()
                    .allMatch(row -> String.valueOf(row.get("replicas")).startsWith(row.get("leader") + " "));
        });
        leaderships = leaderships();
        connection = new CorduroyConnectionFactory(servers.url() + "?prefetch=32").createConnection();
        connection.setClientID("shops");
    }

    @AfterEach
    void noElectionHappened() throws Exception {
        try (Servers stopped = servers) {
            connection.close();
            assertThat(leaderships())
                    .as("logs in %s", stopped.node(1).log().getParent())
                    .containsExactlyElementsOf(leaderships);
        }
    }

    /** Each start of an epoch that a node has logged. No command lists those of the metadata partition. */
    private List<String> leaderships() throws IOException {
        List<String> all = new ArrayList<>();
        for (int node : WatchedCluster.NODES) {
            all.addAll(Files.readAllLines(servers.node(node).log()).stream()
                    .filter(line -> line.contains("leading: partition="))
                    .toList());
        }
        assertThat(all).hasSizeGreaterThan(WatchedCluster.NODES.size());
        for (Map<String, String> row : Leaders.ask(servers.urls(), AdminVerb.CLUSTER_PARTITIONS)) {
            all.add("partition " + row.get("partition") + " has epoch " + row.get("epoch"));
        }
        return all;
    }

    @Test
    void aBurstToSubscriptionsWithEqualitySelectors() throws Exception {
        burst(100_000, key -> "customer = '" + key + "/orders'");
    }

    @Test
    void aBurstToSubscriptionsWithLikeSelectors() throws Exception {
        burst(12_000, key -> "customer LIKE '" + key + "/%'");
    }

    private void burst(int messages, IntFunction<String> selector) throws Exception {
        int subscriptions = 10_000;
        Arrivals arrivals = new Arrivals(subscriptions);
        Session publishing = connection.createSession();
        Topic topic = publishing.createTopic("prices");
        for (int first = 0; first < subscriptions; first += PER_SESSION) {
            Session session = connection.createSession();
            for (int key = first; key < first + PER_SESSION; key++) {
                arrivals.listen(session.createDurableConsumer(topic, "shop-" + key, selector.apply(key), false), key);
            }
        }
        connection.start();

        MessageProducer producer = publishing.createProducer(topic);
        for (int number = 0; number < messages; number++) {
            Message message = numbered(publishing, number);
            message.setStringProperty("customer", number % subscriptions + "/orders");
            producer.send(message, arrivals);
        }

        arrivals.await(messages);
    }

    @Test
    void selectiveConsumersDrainABacklog() throws Exception {
        int consumers = 500;
        Arrivals arrivals = new Arrivals(consumers);
        Destination queue = connection.createSession().createQueue("jobs");
        fill(queue, BACKLOG, 0, (message, number) -> message.setIntProperty("customer", number % consumers));

        for (int key = 0; key < consumers; key++) {
            arrivals.listen(connection.createSession().createConsumer(queue, "customer = " + key), key);
        }
        connection.start();

        arrivals.await(BACKLOG);
    }

    /** Most of the workers have no group. A transaction has ten messages, and one message in a hundred fails once. */
    @Test
    void workersThatRollBackDrainGroups() throws Exception {
        int groups = 8;
        Arrivals arrivals = new Arrivals(groups);
        Destination queue = connection.createSession().createQueue("jobs");
        fill(queue, BACKLOG, 0, (message, number) -> {
            message.setStringProperty("JMSXGroupID", "account-" + number % groups);
            message.setBooleanProperty("fails", number / groups % 100 == 50);
            message.setBooleanProperty("commits", number / groups % 10 == 9);
        });

        for (int i = 0; i < 20; i++) {
            Session session = connection.createSession(Session.SESSION_TRANSACTED);
            List<Integer> uncommitted = new ArrayList<>();
            arrivals.listen(session.createConsumer(queue), message -> {
                uncommitted.add(message.getIntProperty("number"));
                if (message.getBooleanProperty("fails") && !message.getJMSRedelivered()) {
                    uncommitted.clear();
                    session.rollback();
                } else if (message.getBooleanProperty("commits")) {
                    uncommitted.forEach(number -> arrivals.add(number % groups, number));
                    uncommitted.clear();
                    session.commit();
                }
            });
        }
        connection.start();

        arrivals.await(BACKLOG);
    }

    @Test
    void aBacklogExpiresForOfflineSubscribers() throws Exception {
        int subscribers = 50;
        int expiring = 50_000;
        long timeToLiveMs = 5_000;
        Session session = connection.createSession();
        Topic topic = session.createTopic("prices");
        for (int i = 0; i < subscribers; i++) {
            session.createDurableConsumer(topic, "shop-" + i).close();
        }

        fill(topic, expiring, timeToLiveMs, (message, number) -> {});
        session.createProducer(topic).send(session.createTextMessage("lasting"));

        Await.until("each subscription has only the lasting message", () -> {
            Delay.forMs(500); // each look opens a connection
            return Leaders.ask(servers.urls(), AdminVerb.SUBSCRIPTION_LIST).stream()
                            .filter(row -> "1".equals(row.get("messages")))
                            .count()
                    == subscribers;
        });
        connection.start();
        for (int i = 0; i < subscribers; i++) {
            assertThat(session.createDurableConsumer(topic, "shop-" + i)
                            .receive()
                            .getBody(String.class))
                    .isEqualTo("lasting");
        }
    }

    private void fill(Destination destination, int messages, long timeToLiveMs, Properties properties)
            throws JMSException {
        try (Session session = connection.createSession(Session.SESSION_TRANSACTED)) {
            MessageProducer producer = session.createProducer(destination);
            producer.setTimeToLive(timeToLiveMs);
            for (int number = 0; number < messages; number++) {
                Message message = numbered(session, number);
                properties.set(message, number);
                producer.send(message);
                if ((number + 1) % PER_TRANSACTION == 0) {
                    session.commit();
                }
            }
        }
    }

    private static Message numbered(Session session, int number) throws JMSException {
        Message message = session.createTextMessage("x".repeat(100));
        message.setIntProperty("number", number);
        return message;
    }

    /** Requires each key's messages once and in order. A message's key is its number modulo the number of keys. */
    private static final class Arrivals implements CompletionListener {
        private final AtomicIntegerArray counts;
        private final CompletableFuture<Void> failure = new CompletableFuture<>();

        interface Handler {
            void handle(Message message) throws JMSException;
        }

        Arrivals(int keys) {
            counts = new AtomicIntegerArray(keys);
        }

        void listen(MessageConsumer consumer, int key) throws JMSException {
            listen(consumer, message -> add(key, message.getIntProperty("number")));
        }

        void listen(MessageConsumer consumer, Handler handler) throws JMSException {
            consumer.setMessageListener(message -> {
                try {
                    handler.handle(message);
                } catch (JMSException | RuntimeException e) {
                    failure.completeExceptionally(e);
                }
            });
        }

        void add(int key, int number) {
            int expected = counts.getAndIncrement(key) * counts.length() + key;
            if (number != expected) {
                throw new IllegalStateException("key " + key + " got message " + number + " instead of " + expected);
            }
        }

        void await(int messages) {
            Await.until(
                    messages + " messages have arrived",
                    TimeUnit.MINUTES.toMillis(15),
                    () -> failure.isDone() || total() >= messages);
            failure.getNow(null);
            assertThat(total()).isEqualTo(messages);
        }

        private int total() {
            return IntStream.range(0, counts.length()).map(counts::get).sum();
        }

        @Override
        public void onCompletion(Message message) {}

        @Override
        public void onException(Message message, Exception exception) {
            failure.completeExceptionally(exception);
        }
    }
}
