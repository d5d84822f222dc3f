package io.corduroy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.harness.BrokerProcess;
import io.corduroy.protocol.AdminVerb;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSProducer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Topics that the first release's client has used. It could not follow a gathered topic, so later servers relayed those. */
@Timeout(1800)
@Tag("full")
final class ReleasedTopicsTest {
    private static final long TIMEOUT_MS = 90_000;
    private static final long DELAY_MS = 10_000;

    /** Gathered by a move, at its creation, and by hand. With four log partitions, none of them has the first as its home. */
    private static final List<String> TOPICS = List.of("shop.orders", "VirtualTopic.Orders", "shop.invoices");

    private static final int CONSUMED = 2;

    private final Build current = Build.current();

    /** The numbers that each subscription of a topic is owed, by topic and sender. */
    private final Map<String, List<Integer>> sent = new TreeMap<>();

    private int number;

    @TempDir
    Path directory;

    static Stream<Release> releasesThatRelay() {
        return Release.testedFromLevel(4);
    }

    @ParameterizedTest
    @MethodSource("releasesThatRelay")
    void theBacklogsOfRelayedSubscriptionsAreDeliveredFromQueues(Release release) throws Exception {
        Map<String, Build> senders = new TreeMap<>(Map.of("first", Release.FIRST.build(), "newer", release.build()));
        try (BrokerProcess server = release.build().server(directory.resolve("data"), "node.partitions=4")) {
            String url = server.url();
            server.start();
            gather(release.build(), url);
            subscribe(Release.FIRST.build(), release.build(), url);
            for (String sender : senders.keySet()) {
                Build client = senders.get(sender);
                new Branch(sender).prepare(client, url, xa -> publish(xa, xa.createProducer(), sender + " prepared"));
                try (JMSContext context = client.client(url).createContext(JMSContext.SESSION_TRANSACTED)) {
                    publish(context, context.createProducer().setDeliveryDelay(DELAY_MS), sender + " delayed");
                    for (int round = 0; round < 20; round++) {
                        publish(context, context.createProducer(), sender);
                    }
                    context.commit();
                }
            }
            server.kill(); // while the relay is at work

            server.useJar(current.jar());
            server.start();
            server.kill(); // and the migration
            server.start();
            for (String sender : senders.keySet()) {
                new Branch(sender).commit(current, url);
            }

            try (Admin admin = new Admin(current, url);
                    JMSContext context = current.client(url).createContext()) {
                Await.until(
                        "only the newer subscriptions are left",
                        () -> admin.ask(AdminVerb.SUBSCRIPTION_LIST, Map.of()).stream()
                                .allMatch(row ->
                                        row.getOrDefault("subscription", "").startsWith("newer")));
                for (String topic : TOPICS) {
                    expectAll(shared(context, topic, "newer"), topic, CONSUMED);
                    expectAll(backlog(admin, context, topic + ".first-" + topic), topic, 0);
                    expectAll(backlog(admin, context, topic + ".till." + topic), topic, CONSUMED);
                }
            }
            assertThat(Files.readString(server.log())).contains("is replaced by a queue");
        }
    }

    private static void gather(Build released, String url) throws Exception {
        released.corduroy("topic", "create", TOPICS.get(2), "--layout", "1", "--url", url)
                .succeeded();
        try (JMSContext context = released.client(url + "?routing=true").createContext()) {
            TOPICS.forEach(topic -> context.createProducer().send(context.createTopic(topic), "unheard"));
            context.createConsumer(context.createTopic("shop.>")).close();
        }
    }

    /** Each topic gets three subscriptions and some messages, which only the first release's shared subscription consumes. */
    private static void subscribe(Build first, Build released, String url) throws Exception {
        try (JMSContext old = first.client(url).createContext();
                JMSContext till = first.client(url).createContext();
                JMSContext newer = released.client(url).createContext()) {
            till.setClientID("till");
            for (String topic : TOPICS) {
                till.createDurableConsumer(till.createTopic(topic), topic).close();
                shared(newer, topic, "newer").close();
                try (JMSConsumer consumer = shared(old, topic, "first")) {
                    for (int i = 0; i < CONSUMED; i++) {
                        newer.createProducer().send(newer.createTopic(topic), "early=" + i);
                        assertThat(consumer.receiveBody(String.class, TIMEOUT_MS))
                                .isEqualTo("early=" + i);
                    }
                }
            }
        }
    }

    /** Every twenty-fifth message is a large one. */
    private void publish(JMSContext context, JMSProducer producer, String sender) {
        for (String topic : TOPICS) {
            String key = topic + " " + sender;
            sent.computeIfAbsent(key, any -> new ArrayList<>()).add(++number);
            producer.send(context.createTopic(topic), key + "=" + number + " ".repeat(number % 25 == 0 ? 2 << 20 : 0));
        }
    }

    /** Requires every message of a topic once, and those of each sender in order. */
    private void expectAll(JMSConsumer consumer, String topic, int early) {
        for (int i = 0; i < early; i++) {
            assertThat(consumer.receiveBody(String.class, TIMEOUT_MS)).isEqualTo("early=" + i);
        }
        Map<String, List<Integer>> expected = new TreeMap<>(sent);
        expected.keySet().removeIf(key -> !key.startsWith(topic));
        Map<String, List<Integer>> received = new TreeMap<>();
        for (int left = expected.values().stream().mapToInt(List::size).sum(); left > 0; left--) {
            String body = consumer.receiveBody(String.class, TIMEOUT_MS);
            assertThat(body).as("the message of %s after %s", topic, received).isNotNull();
            String[] parts = body.strip().split("=", -1);
            received.computeIfAbsent(parts[0], any -> new ArrayList<>()).add(Integer.valueOf(parts[1]));
        }
        assertThat(received).isEqualTo(expected);
        assertThat(consumer.receiveNoWait()).isNull();
    }

    private static JMSConsumer shared(JMSContext context, String topic, String side) {
        return context.createSharedDurableConsumer(context.createTopic(topic), side + "-" + topic);
    }

    private static JMSConsumer backlog(Admin admin, JMSContext context, String subscription) throws Exception {
        List<Map<String, String>> queues =
                admin.ask(AdminVerb.QUEUE_LIST, Map.of("pattern", "backlog." + subscription + "-*"));
        assertThat(queues).hasSize(1);
        return context.createConsumer(context.createQueue(queues.get(0).getOrDefault("name", "")));
    }

    @Test
    void aNewPatternReachesTheTopicsThatTheFirstReleaseHasStoredApart() throws Exception {
        Build first = Release.FIRST.build();
        try (BrokerProcess server = first.server(directory.resolve("data"), "node.partitions=4")) {
            server.start();
            try (JMSContext context = first.client(server.url()).createContext()) {
                TOPICS.forEach(topic -> shared(context, topic, "first").close());
                publish(context, context.createProducer(), "first");
            }
            server.terminate(TIMEOUT_MS);
            server.useJar(current.jar());
            server.start();

            try (JMSContext context =
                    current.client(server.url() + "?routing=true").createContext()) {
                JMSConsumer pattern = context.createConsumer(context.createTopic(">"));
                publish(context, context.createProducer(), "current");

                TOPICS.forEach(topic -> expectAll(shared(context, topic, "first"), topic, 0));
                sent.keySet().removeIf(key -> key.endsWith("first"));
                expectAll(pattern, "", 0);
            }
        }
    }
}
