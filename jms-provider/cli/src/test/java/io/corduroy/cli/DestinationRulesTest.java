package io.corduroy.cli;

import static io.corduroy.protocol.AdminVerb.MESSAGE_RETRY;
import static io.corduroy.protocol.AdminVerb.QUEUE_CREATE;
import static io.corduroy.protocol.AdminVerb.QUEUE_DELETE;
import static io.corduroy.protocol.AdminVerb.QUEUE_LIST;
import static io.corduroy.protocol.AdminVerb.QUEUE_PAUSE;
import static io.corduroy.protocol.AdminVerb.QUEUE_STAT;
import static io.corduroy.protocol.AdminVerb.SUBSCRIPTION_LIST;
import static io.corduroy.protocol.AdminVerb.TOPIC_BIND;
import static io.corduroy.protocol.AdminVerb.TOPIC_BINDINGS;
import static io.corduroy.protocol.AdminVerb.TOPIC_CREATE;
import static io.corduroy.protocol.AdminVerb.TOPIC_LIST;
import static io.corduroy.protocol.AdminVerb.TOPIC_UNBIND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.ControlledBroker;
import io.corduroy.server.config.NodeConfig;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Templates, bindings and automatic deletion, with destinations on all of four log partitions. */
@Tag("slow")
class DestinationRulesTest {

    private static final long WAIT_MS = 60_000;
    private static final List<String> QUEUES = List.of("a", "b", "c", "d", "e", "f");

    private final ControlledBroker broker;
    private final CorduroyConnectionFactory factory;
    private final JMSContext jms;

    DestinationRulesTest(@TempDir Path directory) throws IOException {
        broker = ControlledBroker.start(
                directory,
                Map.of(
                        "node.partitions",
                        "4",
                        "destinations.defaults.max-deliveries",
                        "1",
                        "destinations.defaults.dead-letter-queue",
                        "DLQ.{name}",
                        "destinations.defaults.expiry-queue",
                        "{name}.expired",
                        "destinations.defaults.delete-after-idle",
                        "1h",
                        "destinations.defaults.subscription-idle-time",
                        "1h"));
        factory = new CorduroyConnectionFactory(broker.url());
        jms = factory.createContext(JMSContext.SESSION_TRANSACTED);
    }

    @AfterEach
    void stop() {
        try (broker) {
            jms.close();
        }
    }

    @Test
    void eachDestinationHasItsOwnDeadLetterQueueAndThatHasNone() throws Exception {
        List<JMSConsumer> subscribers = List.of(
                jms.createSharedDurableConsumer(topic("t"), "one"), jms.createSharedDurableConsumer(topic("t"), "two"));
        Queue temporary = jms.createTemporaryQueue();
        jms.createProducer().send(topic("t"), "twice").send(temporary, "reply");
        jms.createProducer().setTimeToLive(1).send(queue("a"), "late");
        jms.commit();

        subscribers.forEach(each -> assertThat(each.receive(WAIT_MS)).isNotNull());
        fail(temporary);
        fail(queue("DLQ.t"));

        expect("DLQ.t", "twice", "twice");
        expect("DLQ", "reply");
        expect("a.expired", "late");
        assertThat(run(QUEUE_STAT, "name", "a.expired").get(0)).containsEntry("dead-letter-queue", "a.expired");
    }

    @Test
    void commandsExpandTemplatesAndRefuseSettingsThatCannotWork() throws Exception {
        run(QUEUE_CREATE, "name", "a", "dead-letter-queue", "{name}.failed");
        run(QUEUE_CREATE, "name", "x".repeat(1_024));

        assertThat(run(QUEUE_STAT, "name", "a").get(0)).containsEntry("dead-letter-queue", "a.failed");
        assertThat(run(QUEUE_STAT, "name", "x".repeat(1_024)).get(0)).containsEntry("dead-letter-queue", "DLQ");
        assertThatThrownBy(() -> run(TOPIC_CREATE, "name", "t", "expiry-queue", "{name}"))
                .hasMessageContaining("with other text");
        assertThatThrownBy(() -> NodeConfig.defaults().withAssignment("destinations.defaults.expiry-queue={name}"))
                .hasMessageContaining("DLQ.{name}");
        assertThatThrownBy(() -> run(QUEUE_CREATE, "name", "b", "partitions", "2", "delete-after-idle", "1m"))
                .hasMessageContaining("must be never");
        assertThatThrownBy(() -> run(QUEUE_CREATE, "name", "b", "subscription-idle-time", "1s"))
                .hasMessageContaining("applies to topics");
    }

    @Test
    void boundQueuesGetWhatTheirSelectorAcceptsAlsoAfterACommitADelayAndARestart() throws Exception {
        bindAll("selector", "region = 'EU'");
        broker.restart();
        String large = "x".repeat(3 << 20);

        for (String region : List.of("US", "EU")) {
            jms.createProducer()
                    .setProperty("region", region)
                    .send(topic("t"), region)
                    .send(topic("t"), large);
            jms.createProducer()
                    .setProperty("region", region)
                    .setDeliveryDelay(600_000)
                    .send(topic("t"), "delayed " + region);
        }
        jms.commit();
        broker.advanceClock(Duration.ofMinutes(11));

        QUEUES.forEach(name -> expect(name, "EU", large, "delayed EU"));
    }

    @Test
    void aRetriedDeadLetterReturnsOnlyToItsBoundQueue() throws Exception {
        bindAll();
        jms.createProducer().send(topic("t"), "x");
        jms.commit();

        for (String name : QUEUES) {
            fail(queue(name));
            awaitDepth("DLQ." + name, 1);
            assertThat(column(run(MESSAGE_RETRY, "name", "DLQ." + name), "affected"))
                    .containsExactly("1");
        }

        QUEUES.forEach(name -> expect(name, "x"));
    }

    @Test
    void unbindingPassesOnEarlierMessagesAndDeletingAQueueUnbindsIt() throws Exception {
        bindAll("selector", "n >= 0");
        run(TOPIC_CREATE, "name", "s", "stream", "true", "partitions", "3");
        run(TOPIC_BIND, "topic", "s", "queue", "b");
        assertThat(column(run(TOPIC_BINDINGS, "queue", "b"), "topic")).containsExactlyInAnyOrder("s", "t");
        for (String name : QUEUES.subList(1, QUEUES.size())) {
            run(QUEUE_DELETE, "name", name);
        }
        assertThat(column(run(TOPIC_BINDINGS), "queue")).containsExactly("a");

        for (int n = 0; n < 9_000; n++) {
            jms.createProducer().setProperty("n", n % 3 - 1).send(topic("t"), "x");
        }
        jms.commit();
        run(TOPIC_UNBIND, "topic", "t", "queue", "a");

        awaitDepth("a", 6_000);
        assertThat(run(SUBSCRIPTION_LIST)).isEmpty();
    }

    @Test
    void aFullBoundQueueStopsPublishers() throws Exception {
        run(TOPIC_CREATE, "name", "t");
        run(QUEUE_CREATE, "name", "t", "max-messages", "1");
        run(TOPIC_BIND, "topic", "t", "queue", "t");

        try (JMSContext plain = factory.createContext()) {
            plain.createProducer().send(topic("t"), "x");
            assertThatThrownBy(() -> plain.createProducer().send(topic("t"), "y"))
                    .hasMessageContaining("full");
        }
    }

    @Test
    void mistakesInBindingsAreRefused() throws Exception {
        bindAll();

        assertThatThrownBy(() -> run(TOPIC_BIND, "topic", "t", "queue", "a")).hasMessageContaining("already bound");
        assertThatThrownBy(() -> run(TOPIC_BIND, "topic", "t", "queue", "missing"))
                .hasMessageContaining("does not exist");
        assertThatThrownBy(() -> run(TOPIC_BIND, "topic", "missing", "queue", "a"))
                .hasMessageContaining("does not exist");
        assertThatThrownBy(() -> run(TOPIC_UNBIND, "topic", "t", "queue", "missing"))
                .hasMessageContaining("not bound");
        try (JMSContext other = factory.createContext()) {
            other.setClientID("corduroy.binding");
            assertThatThrownBy(() -> other.createSharedDurableConsumer(topic("t"), "t -> secret"))
                    .hasMessageContaining("reserved");
        }
    }

    @Test
    void onlyWhatIsAutomaticEmptyAndUnusedIsDeleted() throws Exception {
        run(QUEUE_CREATE, "name", "declared");
        run(QUEUE_CREATE, "name", "asked", "delete-after-idle", "1h");
        Stream.of("paused", "bound", "left")
                .forEach(name -> jms.createConsumer(queue(name)).close());
        run(QUEUE_PAUSE, "name", "paused");
        jms.createConsumer(queue("consumed"));
        jms.createProducer()
                .send(queue("full"), "x")
                .send(topic("unheard"), "x")
                .send(topic("source"), "x");
        jms.createProducer().setDeliveryDelay(Duration.ofDays(1).toMillis()).send(queue("delayed"), "x");
        jms.commit();
        run(TOPIC_BIND, "topic", "source", "queue", "bound");
        jms.createProducer().send(queue("uncommitted"), "x");

        broker.advanceClock(Duration.ofHours(2));

        awaitNames(QUEUE_LIST, "name", "declared", "paused", "bound", "consumed", "full", "delayed", "uncommitted");
        awaitNames(TOPIC_LIST, "name", "source");
        jms.createProducer().send(queue("left"), "again").send(topic("unheard"), "again");
        jms.commit();
        expect("left", "again");
        expect("uncommitted", "x");
    }

    @Test
    void deadLettersOfADeletedQueueStillNameIt() throws Exception {
        QUEUES.forEach(name -> jms.createProducer().send(queue(name), "x"));
        jms.commit();
        QUEUES.forEach(name -> fail(queue(name)));
        for (String name : QUEUES) {
            awaitDepth("DLQ." + name, 1);
        }

        broker.advanceClock(Duration.ofHours(2));
        awaitNames(
                QUEUE_LIST, "name", QUEUES.stream().map(name -> "DLQ." + name).toArray(String[]::new));

        for (String name : QUEUES) {
            assertThat(jms.createConsumer(queue("DLQ." + name))
                            .receive(WAIT_MS)
                            .getStringProperty("JMS_CORDUROY_OriginalDestination"))
                    .isEqualTo("queue://" + name);
        }
    }

    @Test
    void anIdleSubscriptionGoesWithItsBacklogOnAllPartitions() throws Exception {
        run(TOPIC_CREATE, "name", "s", "stream", "true", "partitions", "3");
        for (String name : List.of("s", "t", "corduroy.wildcard:*")) {
            jms.createSharedDurableConsumer(topic(name), "idle " + name).close();
        }
        jms.createSharedDurableConsumer(topic("t"), "active");
        jms.createProducer().send(topic("s"), "x").send(topic("t"), "x");
        jms.commit();

        broker.advanceClock(Duration.ofHours(2));

        awaitNames(SUBSCRIPTION_LIST, "subscription", "active");
    }

    @Test
    @Tag("full")
    void thousandsOfFailingQueuesLoseNoDeadLetter() throws Exception {
        List<String> names = IntStream.range(0, 5_000).mapToObj(n -> "q" + n).toList();
        names.forEach(name -> jms.createProducer().send(queue(name), name));
        jms.commit();

        names.forEach(name -> fail(queue(name)));

        names.forEach(name -> expect("DLQ." + name, name));
    }

    private void bindAll(String... more) throws JMSException {
        run(TOPIC_CREATE, "name", "t");
        for (String name : QUEUES) {
            run(QUEUE_CREATE, "name", name);
            run(
                    TOPIC_BIND,
                    Stream.concat(Stream.of("topic", "t", "queue", name), Stream.of(more))
                            .toArray(String[]::new));
        }
    }

    private void fail(Queue queue) {
        try (JMSConsumer consumer = jms.createConsumer(queue)) {
            assertThat(consumer.receive(WAIT_MS)).isNotNull();
            jms.rollback();
        }
    }

    private void expect(String name, String... bodies) {
        try (JMSConsumer consumer = jms.createConsumer(queue(name))) {
            for (String body : bodies) {
                assertThat(consumer.receiveBody(String.class, WAIT_MS)).isEqualTo(body);
            }
            assertThat(consumer.receiveNoWait()).isNull();
            jms.commit();
        }
    }

    private void awaitDepth(String name, int depth) throws Exception {
        Await.until(
                name + " holds " + depth,
                () -> column(run(QUEUE_LIST, "pattern", name), "messages").equals(List.of(String.valueOf(depth))));
    }

    private void awaitNames(AdminVerb list, String column, String... names) throws Exception {
        Await.until(
                "only " + List.of(names) + " are left", () -> List.of(names).containsAll(column(run(list), column)));
        assertThat(column(run(list), column)).containsExactlyInAnyOrder(names);
    }

    private Queue queue(String name) {
        return jms.createQueue(name);
    }

    private Topic topic(String name) {
        return jms.createTopic(name);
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

    private static List<String> column(List<Map<String, String>> rows, String column) {
        return rows.stream().map(row -> row.getOrDefault(column, "")).toList();
    }
}
