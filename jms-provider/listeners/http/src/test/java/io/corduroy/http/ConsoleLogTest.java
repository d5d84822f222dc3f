package io.corduroy.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.harness.ClusterBuilder;
import io.corduroy.server.port.ListenerProtocol;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Replay, streams, consumer groups, growth and routing in the console. Names contain markup, which must stay text. */
@Tag("full")
class ConsoleLogTest {
    private static Browser browser;
    private TestNode node;

    @BeforeAll
    static void startBrowser() {
        browser = new Browser();
    }

    @AfterAll
    static void stopBrowser() {
        browser.close();
    }

    @BeforeEach
    void start() throws IOException {
        node = new TestNode("node.partitions=1", "kafka.address=127.0.0.1:0");
    }

    @AfterEach
    void stop() {
        browser.driver.get("about:blank");
        node.close();
        assertThat(browser.errors()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void rewindsForksAndTraces(Browser.Input input) throws IOException {
        browser.input = input;
        String name = "<i>orders";
        node.ok("queue/create", "name", name, "retention-time", "1h");
        List<String> ids = IntStream.range(0, 3)
                .mapToObj(n -> node.ok("message/send", "name", name, "properties", Map.of("n", n))
                        .field("id")
                        .toString())
                .toList();
        try (JMSContext jms = node.jms("")) {
            JMSConsumer consumer = jms.createConsumer(jms.createQueue(name));
            ids.forEach(id -> assertThat(consumer.receive(30_000)).isNotNull());
            browser.open(node, "queue?name=" + name)
                    .press("Rewind")
                    .type("to", "earliest")
                    .press("Dry run")
                    .sees("Would rewind 3 messages.")
                    .screenshot("rewind")
                    .press("confirm", "Rewind");
            TestNode.await(
                    () -> "the refusal",
                    () -> browser.script("return document.querySelector('dialog .error').textContent")
                            .contains("has consumers"));
        }
        // An edit withdraws the dry run and the confirmation.
        browser.type("selector", "n>0")
                .press("Dry run")
                .sees("Would rewind 2 messages.")
                .press("Rewind");
        assertThat(node.stat(name, "messages")).isEqualTo("0");
        browser.press("confirm", "Rewind").sees("Rewound 2 messages.", "Messages 1–2");

        browser.press("Fork")
                .type("new", "<b>copy")
                .type("from", "earliest")
                .press("Dry run")
                .sees("Would fork 3 messages.");
        assertThat(node.ok("queue/list").column("name")).containsExactly(name);
        browser.press("Fork").sees("Forked 3 messages into <b>copy.");
        assertThat(node.ok("message/browse", "name", "<b>copy").column("id")).isEqualTo(ids);

        browser.press("Inspect", "Trace")
                .sees("Acknowledged", "Rewound", "Waiting", name)
                .screenshot("trace");
        browser.type("message-id", "<u>").press("Trace").sees("<u>");
        browser.type("message-id", ids.get(0)).press("Trace").sees("Acknowledged", "<b>copy");
    }

    @ParameterizedTest
    @EnumSource
    void managesAStream(Browser.Input input) throws IOException {
        browser.input = input;
        browser.open(node, "topics")
                .press("Create stream")
                .type("name", "<i>s")
                .type("partitions", "2")
                .screenshot("create-stream")
                .press("Create stream")
                .sees("Created <i>s.", "<i>s Stream");
        try (JMSContext jms = node.jms("")) {
            IntStream.range(0, 4)
                    .forEach(n -> jms.createProducer().send(jms.createTopic("<i>s?stream.partition=1"), "event " + n));
        }
        node.ok("subscription/create", "topic", "<i>s", "subscription", "<b>audit", "shared", true);
        browser.press("<i>s").sees("1\t0\t4\t4", "Messages 1–4", "No durable JMS subscription is behind.");
        browser.press("Add partitions")
                .type("partitions", "3")
                .press("confirm", "Add partitions")
                .sees("has 3 partitions.", "2\t0\t0\t0");
        browser.press("Rewind")
                .type("to", "1")
                .type("stream-partition", "1")
                .press("Dry run")
                .sees("Would rewind 3 messages.")
                .press("confirm", "Rewind")
                .sees("Rewound 3 messages.", "<b>audit\t–\t1\t4\t3");

        browser.type("stream-partition", "1")
                .type("from", "2")
                .press("Browse")
                .sees("Messages 1–2", "event 2")
                .screenshot("stream");
        browser.type("from", "2999-01-01T00:00Z").press("Browse").sees("No messages to show.");
        browser.type("from", "9").press("Browse").sees("start offset 0 and end offset 4");
    }

    @Test
    void compactsAndTrimsAStream() throws IOException {
        browser.input = Browser.Input.KEYBOARD;
        browser.open(node, "topics")
                .press("Create stream")
                .type("name", "prices")
                .type("compact", "with-retention")
                .press("Create stream")
                .sees("Created prices.", "prices Stream Compacted");
        try (JMSContext jms = node.jms("")) {
            for (String key : List.of("tea", "tea", "milk", "tea")) {
                jms.createProducer().setProperty("JMSXGroupID", key).send(jms.createTopic("prices"), "4.20");
            }
        }
        browser.press("prices")
                .sees("compacted, with retention", "Last compaction", "0\t0\t4\t2")
                .screenshot("compacted");
        browser.press("Trim")
                .type("before", "3")
                .press("Dry run")
                .sees("Partition 0 would start at offset 3 and end at 4")
                .screenshot("trim")
                .press("confirm", "Trim")
                .sees("Trimmed prices.", "0\t3\t4\t1");
    }

    @ParameterizedTest
    @EnumSource
    void rollsBackAKafkaTransaction(Browser.Input input) throws IOException {
        browser.input = input;
        node.ok("topic/create", "name", "orders", "stream", true);
        try (var producer = KafkaTransactionsTest.inTransaction(node, "<i>billing-1")) {
            browser.open(node, "transactions")
                    .sees("kafka:<i>billing-1", "orders", "Open")
                    .screenshot("kafka-transactions")
                    .press("Roll back", "confirm", "Roll back")
                    .sees("The transaction is rolled back.", "No transaction is open");
            assertThatThrownBy(producer::commitTransaction).hasMessageContaining("fence");
        }
    }

    @ParameterizedTest
    @EnumSource
    void managesAKafkaGroup(Browser.Input input) throws IOException {
        browser.input = input;
        String group = "<i>billing&a=b";
        node.ok("topic/create", "name", "orders", "stream", true);
        IntStream.range(0, 5).forEach(n -> node.ok("message/send", "kind", "topic", "name", "orders"));
        node.ok("group/reset", "group", group, "topic", "orders", "position", 1);
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                node.node.address(ListenerProtocol.KAFKA).orElseThrow(),
                "group.id",
                group,
                "client.id",
                "<b>worker",
                "enable.auto.commit",
                false);
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            assertThat(consumer.poll(Duration.ofSeconds(60)).count()).isPositive();
            browser.open(node, "groups")
                    .sees("Stable\torders\t1\t4")
                    .press(group)
                    .sees("orders\t0\t1\t5\t4\t<b>worker")
                    .screenshot("group");
            browser.press("Delete", "confirm", "Delete")
                    .sees(node.post("group/delete", "group", group)
                            .field("message")
                            .toString())
                    .press("Close");
        }
        browser.press("Reset offsets")
                .type("position", "3")
                .press("Dry run")
                .sees("leaving a lag of 2.")
                .screenshot("reset");
        assertThat(node.ok("group/list").column("lag")).containsExactly("4");
        browser.press("confirm", "Reset offsets").sees("Reset 1 partition.", "orders\t0\t3\t5\t2");

        node.ok("topic/create", "name", "wide", "stream", true, "partitions", 26);
        node.ok("group/reset", "group", group, "topic", "wide", "position", "earliest");
        browser.sees("1–25 of 27").press("Next").sees("26–27 of 27");
        browser.press("Delete", "confirm", "Delete").sees("There are no consumer groups.");
    }

    @ParameterizedTest
    @EnumSource
    void growsANodeAndPlacesEvenly(Browser.Input input) {
        browser.input = input;
        node.ok("queue/create", "name", "old");
        browser.open(node, "nodes")
                .press("Add log partitions")
                .type("partition-count", "2")
                .press("confirm", "Add log partitions")
                .sees("Log partitions\n2");
        browser.press("Queues", "Create queue")
                .type("name", "new")
                .press("field-even-placement", "Create queue")
                .sees("Created new.");
        node.ok("message/send", "name", "new");
        assertThat(node.ok("message/browse", "name", "new").column("partition")).containsExactly("2");
    }

    @ParameterizedTest
    @EnumSource
    void growsAClusterAndChangesItsReplicationFactor(Browser.Input input, @TempDir Path directory) throws IOException {
        browser.input = input;
        ClusterBuilder cluster = new ClusterBuilder(directory, 3);
        try (TestNode first = new TestNode(cluster.settings(1));
                TestNode second = new TestNode(cluster.settings(2));
                TestNode third = new TestNode(cluster.settings(3))) {
            List.of(first, second, third).forEach(each -> each.awaitReadiness(200));
            browser.open(first, "nodes")
                    .press("Add log partitions")
                    .type("partition-count", "4")
                    .press("confirm", "Add log partitions")
                    .sees("Log partitions\n4", "No change is in progress.");
            first.ok("topic/create", "name", "s", "stream", true, "partitions", 4, "layout", "even");
            IntStream.range(0, 12)
                    .forEach(n -> second.ok("message/send", "kind", "topic", "name", "s", "group", "k" + n));
            browser.open(first, "topic?name=s").sees("Offsets", "Messages 1–12").press("Nodes");
            browser.press("Set replication factor")
                    .type("factor", "2")
                    .press("Set replication factor")
                    .sees("use “Force” to proceed")
                    .press("force", "Set replication factor")
                    .sees("Replication factor\n2")
                    .screenshot("growth");
        }
    }

    @ParameterizedTest
    @EnumSource
    void explainsWildcardsAndVirtualTopics(Browser.Input input) throws IOException {
        browser.input = input;
        String queue = "Consumer.A.VirtualTopic.Orders";
        try (JMSContext jms = node.jms("?routing=true")) {
            jms.createSharedDurableConsumer(jms.createTopic("VirtualTopic.>"), "<i>all")
                    .close();
            jms.createConsumer(jms.createQueue(queue)).close();
        }
        node.ok("message/send", "kind", "topic", "name", "VirtualTopic.Orders", "text", "order 1");

        browser.open(node, "topics")
                .sees("VirtualTopic.> Wildcard")
                .press("VirtualTopic.>")
                .sees("every topic that matches VirtualTopic.>", "<i>all", "durable\t1")
                .screenshot("wildcard");
        browser.open(node, "queue?name=" + queue)
                .sees("Bound Receives", "order 1")
                .screenshot("virtual-queue")
                .press("VirtualTopic.Orders")
                .sees("virtual-topic queue")
                .press("Unbind", "confirm", "Unbind")
                .sees("There are no subscriptions.");
        browser.open(node, "queue?name=" + queue).sees("Not bound", "order 1");
        node.ok("queue/create", "name", "Consumer.B.VirtualTopic.New");
        browser.open(node, "queue?name=Consumer.B.VirtualTopic.New")
                .sees("Not bound Receives nothing from VirtualTopic.New");
    }

    @ParameterizedTest
    @EnumSource
    void showsTwelvePartitionsOnOneLogAsOneQueue(Browser.Input input) throws IOException {
        browser.input = input;
        node.ok("queue/create", "name", "wide", "partitions", 12);
        IntStream.range(0, 9).forEach(n -> node.ok("message/send", "name", "wide", "group", "k" + n));

        browser.open(node, "queue?name=wide")
                .press("Send")
                .type("text", "last")
                .press("Send")
                .sees("Messages\n10", "Partitions\n12", "No consumer 10 messages.", "Messages 1–10", "last");
        assertThat(browser.text()).doesNotContain("Empty");
        browser.press("Inspect", "Purge", "confirm", "Purge").sees("Purged 1 message.", "Messages\n9", "Messages 1–9");
        try (JMSContext jms = node.jms("")) {
            jms.createConsumer(jms.createQueue("wide"), "n = 1");
            browser.sees("Consumers\n1\n", "No selector matches 9 messages.").screenshot("twelve");
            browser.sees("n = 1\t11\t1\tActive");
        }
    }
}
