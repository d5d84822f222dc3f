package io.corduroy.cli;

import static io.corduroy.protocol.AdminVerb.QUEUE_CREATE;
import static io.corduroy.protocol.AdminVerb.QUEUE_DELETE;
import static io.corduroy.protocol.AdminVerb.QUEUE_DELETE_IDLE;
import static io.corduroy.protocol.AdminVerb.QUEUE_LIST;
import static io.corduroy.protocol.AdminVerb.QUEUE_STAT;
import static io.corduroy.protocol.AdminVerb.SUBSCRIPTION_CREATE;
import static io.corduroy.protocol.AdminVerb.SUBSCRIPTION_DELETE_IDLE;
import static io.corduroy.protocol.AdminVerb.SUBSCRIPTION_LIST;
import static io.corduroy.protocol.AdminVerb.TOPIC_CREATE;
import static io.corduroy.protocol.AdminVerb.TOPIC_DELETE_IDLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.ControlledBroker;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class IdleDeletionTest {
    private static final Duration TWO_HOURS = Duration.ofHours(2);

    private final ControlledBroker broker;
    private final CorduroyConnectionFactory factory;
    private final JMSContext jms;

    IdleDeletionTest(@TempDir Path directory) throws IOException {
        broker = ControlledBroker.start(directory, Map.of("node.partitions", "4"));
        factory = new CorduroyConnectionFactory(broker.url());
        jms = factory.createContext();
    }

    @AfterEach
    void stop() {
        try (broker) {
            jms.close();
        }
    }

    @Test
    void onlyIdleQueuesThatMatchAreDeletedAndMessagesNeedAFlag() throws Exception {
        for (String name : List.of("t.empty", "t.full", "t.sent", "t.browsed", "t.left", "t.consumed", "other")) {
            run(QUEUE_CREATE, "name", name, "partitions", name.equals("t.full") ? "1" : "4");
        }
        send("t.full");
        send("t.sent");
        jms.createConsumer(queue("t.consumed"));
        JMSConsumer leaving = jms.createConsumer(queue("t.left"));
        broker.advanceClock(TWO_HOURS);
        send("t.sent"); // to one of its four partitions
        assertThat(jms.createBrowser(queue("t.browsed")).getEnumeration().hasMoreElements())
                .isFalse();
        leaving.close();
        run(QUEUE_CREATE, "name", "t.new");

        assertThat(deleteQueues("dry-run")).containsExactlyInAnyOrder("t.empty would-delete", "t.full kept");
        assertThat(run(QUEUE_LIST)).hasSize(8);
        assertThat(deleteQueues()).containsExactlyInAnyOrder("t.empty deleted", "t.full kept");
        assertThat(deleteQueues("with-messages")).containsExactly("t.full deleted");
        assertThat(table(run(QUEUE_LIST), "name"))
                .containsExactlyInAnyOrder("t.sent", "t.browsed", "t.left", "t.consumed", "t.new", "other");
    }

    @Test
    void aRestartNeverMakesAQueueLookIdleForLongerThanIsKnown() throws Exception {
        send("t.old");
        broker.advanceClock(TWO_HOURS);
        Map<String, String> before = run(QUEUE_STAT, "name", "t.old").get(0);
        send("t.old");

        broker.restart();

        Map<String, String> after = run(QUEUE_STAT, "name", "t.old").get(0);
        assertThat(Long.parseLong(before.get("idle-ms"))).isGreaterThanOrEqualTo(TWO_HOURS.toMillis());
        assertThat(before.get("last-used")).endsWith("Z");
        assertThat(Long.parseLong(after.get("idle-ms")))
                .isLessThan(Duration.ofHours(1).toMillis());
        assertThat(after.get("last-used")).isEmpty();
        assertThat(deleteQueues("with-messages")).isEmpty();
    }

    @Test
    void whatMayStillBeNeededIsKeptEvenWithTheFlag() throws Exception {
        jms.createProducer().setDeliveryDelay(Duration.ofDays(9).toMillis()).send(queue("t.delayed"), "x");
        run(QUEUE_CREATE, "name", "Consumer.t.VirtualTopic.a");
        send("t.received");
        send("t.held");
        try (JMSContext transacted = factory.createContext(JMSContext.SESSION_TRANSACTED);
                JMSContext holding = factory.createContext(JMSContext.CLIENT_ACKNOWLEDGE)) {
            transacted.createProducer().send(queue("t.sending"), "x");
            take(transacted, "t.received");
            take(holding, "t.held");
            Await.until(
                    "the send has arrived",
                    () -> table(run(AdminVerb.PRODUCER_LIST), "name").contains("t.sending"));
            broker.advanceClock(TWO_HOURS);

            assertThat(table(run(QUEUE_DELETE_IDLE, "pattern", "*", "idle", "1h", "with-messages", "true"), "outcome"))
                    .hasSize(5)
                    .containsOnly("kept");
            transacted.commit();
        }
    }

    @Test
    void eachDeletionChecksAgain() throws Exception {
        run(QUEUE_CREATE, "name", "t.a", "partitions", "4");
        broker.advanceClock(TWO_HOURS);
        assertThat(deleteQueues("dry-run")).containsExactly("t.a would-delete");

        send("t.a");

        assertThatThrownBy(() -> run(QUEUE_DELETE, "name", "t.a", "if-idle", "1h", "with-messages", "true"))
                .hasMessageMatching(".*(is in use|is known to be idle for only).*");
        assertThatThrownBy(() -> run(QUEUE_DELETE, "name", "t.a", "if-idle", "1h", "force", "true"))
                .hasMessageContaining("cannot be combined");
        assertThatThrownBy(() -> run(QUEUE_DELETE, "name", "t.a", "with-messages", "true"))
                .hasMessageContaining("needs \"if-idle\"");
        assertThatThrownBy(() -> run(QUEUE_DELETE_IDLE, "pattern", "*", "idle", "0"))
                .hasMessageContaining("1s to");
        assertThat(table(run(QUEUE_LIST), "name", "messages")).containsExactly("t.a 1");
    }

    @Test
    void noMessageThatIsSentDuringTheDeletionIsLost() throws Exception {
        int count = 30;
        for (int i = 0; i < count; i++) {
            run(QUEUE_CREATE, "name", "t." + i, "partitions", String.valueOf(1 + i % 2));
        }
        broker.advanceClock(TWO_HOURS);

        CompletableFuture<Void> sent = CompletableFuture.runAsync(() -> {
            for (int i = count - 1; i >= 0; i--) {
                send("t." + i);
            }
        });
        deleteQueues("with-messages");
        sent.get();

        assertThat(table(run(QUEUE_LIST), "messages")).hasSize(count).containsOnly("1");
    }

    @Test
    void aSubscriptionIsIdleWithoutConsumersAndKeepsItsTopic() throws Exception {
        run(TOPIC_CREATE, "name", "news");
        run(TOPIC_CREATE, "name", "quiet");
        run(TOPIC_CREATE, "name", "events", "stream", "true", "partitions", "3");
        run(SUBSCRIPTION_CREATE, "topic", "news", "subscription", "gone", "client-id", "app");
        run(SUBSCRIPTION_CREATE, "topic", "quiet", "subscription", "rare", "shared", "true");
        run(SUBSCRIPTION_CREATE, "topic", "events", "subscription", "wide", "shared", "true");
        jms.createSharedDurableConsumer(jms.createTopic("news"), "running");
        run(TOPIC_CREATE, "name", "unused");
        broker.advanceClock(TWO_HOURS);
        jms.createProducer().send(jms.createTopic("news"), "x");

        assertThat(table(
                        run(TOPIC_DELETE_IDLE, "pattern", "*", "idle", "1h", "with-messages", "true"),
                        "name",
                        "outcome"))
                .containsExactlyInAnyOrder("events kept", "quiet kept", "unused deleted");
        assertThat(table(run(SUBSCRIPTION_DELETE_IDLE, "pattern", "*", "idle", "1h"), "subscription", "outcome"))
                .containsExactlyInAnyOrder("gone kept", "rare deleted", "wide deleted");
        run(SUBSCRIPTION_DELETE_IDLE, "pattern", "*", "idle", "1h", "topic", "news", "with-messages", "true");
        assertThat(table(run(SUBSCRIPTION_LIST), "subscription", "idle-ms")).containsExactly("running 0");
    }

    private Queue queue(String name) {
        return jms.createQueue(name);
    }

    private void send(String name) {
        jms.createProducer().send(queue(name), "x");
    }

    private void take(JMSContext context, String name) {
        try (JMSConsumer consumer = context.createConsumer(queue(name))) {
            Message message = consumer.receive(30_000);
            assertThat(message).isNotNull();
        }
    }

    private List<String> deleteQueues(String... flags) throws JMSException {
        String[] arguments = Stream.concat(
                        Stream.of("pattern", "t.*", "idle", "1h"),
                        Stream.of(flags).flatMap(flag -> Stream.of(flag, "true")))
                .toArray(String[]::new);
        return table(run(QUEUE_DELETE_IDLE, arguments), "name", "outcome");
    }

    private List<Map<String, String>> run(AdminVerb verb, String... namesAndValues) throws JMSException {
        Map<String, String> arguments = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            arguments.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        try (AdminConnection admin = (AdminConnection) factory.createConnection()) {
            return admin.administer(verb, arguments);
        }
    }

    private static List<String> table(List<Map<String, String>> rows, String... columns) {
        return rows.stream()
                .map(row -> Stream.of(columns).map(row::get).collect(Collectors.joining(" ")))
                .toList();
    }
}
