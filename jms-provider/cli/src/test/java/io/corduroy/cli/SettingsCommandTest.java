package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.cli.command.ExitCode;
import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an operator sees of limits and settings, on a server with two logs. */
@Tag("slow")
class SettingsCommandTest {
    @TempDir
    private Path directory;

    private @Nullable Node node;
    private String url = "";

    /** Starts the server, or restarts it with another section {@code destinations}. */
    private void start(String... destinations) throws IOException {
        stop();
        node = Node.start(
                NodeConfig.parse("test", "destinations:\n  auto-create: true\n  " + String.join("\n  ", destinations))
                        .withAssignment("node.data=" + directory.resolve("data"))
                        .withAssignment("node.partitions=2")
                        .withAssignment("log.durability=os")
                        .withAssignment("log.segment-size=8MiB")
                        .withAssignment("listen.address=127.0.0.1:0"));
        url = node.listen();
    }

    @AfterEach
    void stop() {
        if (node != null) {
            node.close();
        }
    }

    private CommandRun run(String line, String... more) {
        return CommandRun.of(Stream.of(Stream.of(line.split(" ")), Stream.of(more), Stream.of("--url", url))
                .flatMap(words -> words)
                .toArray(String[]::new));
    }

    private String must(String line, String... more) {
        CommandRun run = run(line, more);
        assertThat(run.status()).as("%s: %s", line, run.err()).isZero();
        return run.out();
    }

    private Map<String, String> stat(AdminVerb verb, String name) throws JMSException {
        try (AdminConnection connection = (AdminConnection) new CorduroyConnectionFactory(url).createConnection()) {
            return connection.administer(verb, Map.of("name", name)).get(0);
        }
    }

    private Map<String, String> queue(String name) throws JMSException {
        return stat(AdminVerb.QUEUE_STAT, name);
    }

    /** Creates a queue on each log, and returns their names. */
    private List<String> queuesOnBothLogs(String settings) {
        must("queue create one --layout 1" + settings);
        must("queue create " + nameOnLog(2) + settings);
        must("queue create " + nameOnLog(1) + settings);
        return List.of(nameOnLog(1), nameOnLog(2), "one");
    }

    private static String nameOnLog(int log) {
        return IntStream.iterate(0, i -> i + 1)
                .mapToObj(i -> "q" + i)
                .filter(name ->
                        MetadataImage.partitionOf(new DestinationName(DestinationName.Kind.QUEUE, name), 2) == log)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void noRetentionTimeInTheDefaultsHoldsForStreams() throws Exception {
        start("defaults:", "  retention-time: none");
        must("stream create kept");
        start();
        must("stream create weekly");

        assertThat(stat(AdminVerb.TOPIC_STAT, "kept")).containsEntry("retention-time", "none");
        assertThat(stat(AdminVerb.TOPIC_STAT, "weekly").get("sources")).contains("retention-time=stream default");
        assertThat(NodeConfig.parse("printed", NodeConfig.defaults().toYaml())
                        .hasRetentionRule(new DestinationName(DestinationName.Kind.TOPIC, "any")))
                .as("a printed configuration sets it")
                .isFalse();
    }

    @Test
    void changedRulesThatCanDeleteReachExistingDestinationsOnCommand() throws Exception {
        start("rules:", "  - match: 'queue:orders.*'", "    max-deliveries: 3", "    retention-time: 1d");
        must("message send orders.eu --text x");
        must("queue create orders.us --max-deliveries 4 --partitions 2");
        start("rules:", "  - match: 'queue:orders.*'", "    max-deliveries: 5");
        assertThat(queue("orders.eu").get("sources")).contains("retention-time=earlier configuration");

        String plan = must("destination apply-rules --dry-run");
        assertThat(plan.lines().map(line -> line.replaceAll(" +", " ").strip()))
                .contains(
                        "orders.eu queue retention-time 1d none earlier configuration would-change can delete messages",
                        "orders.us queue max-deliveries 4 5 command kept to follow the configuration, alter it with --unset max-deliveries");
        assertThat(queue("orders.eu")).containsEntry("max-deliveries", "5").containsEntry("retention-time", "1d");
        must("destination apply-rules");

        assertThat(queue("orders.eu"))
                .containsEntry("sources", "max-deliveries=rule queue:orders.*")
                .containsEntry("warnings", "");
        assertThat(queue("orders.us")).containsEntry("max-deliveries", "4").containsEntry("retention-time", "none");
        must("queue alter orders.us --unset max-deliveries");
        assertThat(queue("orders.us")).containsEntry("max-deliveries", "5");
        assertThat(run("queue alter orders.us --unset partitions").err()).contains("cannot be unset");
        assertThat(run("queue alter orders.us --unset overflow --overflow block")
                        .err())
                .contains("both set and unset");
    }

    @Test
    void aMoveToAnotherLogCountsWhatForwardingAdds() throws Exception {
        start();
        must("queue create " + nameOnLog(2) + " --max-bytes 10000B --overflow drop-oldest");
        try (JMSContext context = new CorduroyConnectionFactory(url).createContext(JMSContext.SESSION_TRANSACTED)) {
            for (int i = 0; i < 200; i++) {
                context.createProducer().send(context.createQueue(nameOnLog(1)), new byte[100]);
            }
            context.commit();
        }

        assertThat(run("message move " + nameOnLog(1) + " " + nameOnLog(2)).status())
                .isEqualTo(4);

        assertThat(queue(nameOnLog(2))).containsEntry("dropped", "0");
        assertThat(Long.parseLong(queue(nameOnLog(2)).getOrDefault("bytes", "")))
                .isBetween(7_000L, 10_000L);
    }

    @Test
    void aBoundQueueOnAnotherLogRefusesOnlyWhenItIsFull() throws Exception {
        start();
        must("queue create work --layout 2 --max-messages 10");
        must("topic create news --layout 1");
        must("topic bind news work");
        try (JMSContext sending = new CorduroyConnectionFactory(url).createContext();
                JMSContext working = sending.createContext(JMSContext.SESSION_TRANSACTED)) {
            Runnable send = () -> sending.createProducer().send(sending.createTopic("news"), "x");
            JMSConsumer worker = working.createConsumer(working.createQueue("work"));
            for (int round = 0; round < 100; round++) {
                IntStream.range(0, 8).forEach(i -> send.run());
                IntStream.range(0, 8)
                        .forEach(i -> assertThat(worker.receive(60_000)).isNotNull());
                working.commit();
            }
            IntStream.range(0, 10).forEach(i -> send.run());

            assertThatThrownBy(send::run).hasMessageContaining("is full");
        }
    }

    @Test
    void settingsWithoutEffectSaySo() throws Exception {
        start();

        assertThat(run("queue create q --overflow block --redelivery-delay 2h").err())
                .contains(
                        "overflow=block has no effect without max-messages or max-bytes",
                        "redelivery-delay=2h is capped at redelivery-max-delay=1h");
        assertThat(
                        run("stream create s --kafka-configs segment.ms=5;max.message.bytes=99999999;retention.ms=5000;flush.ms=0 --durability os")
                                .err())
                .contains("segment.ms=5 is stored, and has no effect", "max.message.bytes=99999999 is capped")
                .contains(
                        "retention.ms=5000 is overruled by retention-time=7d",
                        "flush.ms=0 is overruled by durability=os");
        assertThat(run("queue create plain --max-messages 5 --overflow block").err())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"drop-oldest", "reject", "block"})
    void aMoveStopsAtTheLimitAndFails(String overflow) throws Exception {
        start();
        must("queue create source --partitions 2");
        for (String target : queuesOnBothLogs(" --max-messages 300 --overflow " + overflow)) {
            must("message send " + target + " --text waiting --count 10");
            for (String group : List.of("a", "b", "c", "d")) {
                must("message send source --text moved --count 100 --group " + group);
            }

            CommandRun move = run("message move source " + target);

            assertThat(move.status()).isEqualTo(ExitCode.CONFLICT);
            assertThat(move.err()).contains("110 messages were not moved", "max-messages is 300");
            assertThat(queue(target)).containsEntry("messages", "300").containsEntry("dropped", "0");
            assertThat(must("message purge source")).contains("110");
        }
    }

    @Test
    void aRetryDestroysNothingAtARing() throws Exception {
        start();
        must("queue create failed");
        must("queue create jobs --max-messages 10 --overflow drop-oldest --expiry-queue failed");
        for (int sent = 10; sent <= 30; sent += 10) {
            must("message send jobs --text old --count 10 --ttl 1ms");
            String expected = String.valueOf(sent);
            Await.until("they expire", () -> expected.equals(queue("jobs").get("expired")));
        }
        must("message send jobs --text new --count 5");
        Await.until("they arrive", () -> "30".equals(queue("failed").get("messages")));

        CommandRun retry = run("message retry failed");

        assertThat(retry.status()).isEqualTo(ExitCode.CONFLICT);
        assertThat(queue("jobs")).containsEntry("messages", "10").containsEntry("dropped", "0");
        assertThat(queue("failed")).containsEntry("messages", "25");
    }

    @Test
    void anImportStopsBeforeARingDropsAndResumes() throws Exception {
        start();
        String file = directory.resolve("export.jsonl").toString();
        must("message send source --text x --count 25");
        must("message export source", file);
        must("queue create ring --max-messages 10 --overflow drop-oldest");

        assertThat(run("message import ring", file).err()).contains("drop-oldest would delete messages");
        assertThat(queue("ring")).containsEntry("messages", "10");
        must("queue alter ring --max-messages 25");
        must("message import ring", file);

        assertThat(queue("ring")).containsEntry("messages", "25").containsEntry("dropped", "0");
    }

    @Test
    void aStreamFeedsQueuesOnAllLogsInTheSameOrder() throws Exception {
        start();
        must("stream create events");
        List<String> queues = queuesOnBothLogs("");
        queues.forEach(queue -> must("topic bind events " + queue));

        must("message send topic:events --text created --priority 4");
        must("message send topic:events --text cancelled --priority 8");

        try (JMSContext jms = new CorduroyConnectionFactory(url).createContext()) {
            for (String name : queues) {
                Await.until("both arrive", () -> "2".equals(queue(name).get("messages")));
                JMSConsumer consumer = jms.createConsumer(jms.createQueue(name));
                assertThat(consumer.receiveBody(String.class)).isEqualTo("created");
                Message second = consumer.receive();
                assertThat(second.getJMSPriority()).isEqualTo(8);
                assertThat(second.getStringProperty(Origin.REASON_PROPERTY)).isEqualTo("COMMAND");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"topic create events", "stream create events --partitions 2"})
    void aSelectorChangesWithoutAGap(String creation) throws Exception {
        start();
        must(creation);
        must("queue create billing");
        must("topic bind events billing --selector", "n >= 0");
        assertThat(run("topic bind events billing").err()).contains("--replace");
        AtomicBoolean replacing = new AtomicBoolean(true);
        CompletableFuture<Integer> sent = CompletableFuture.supplyAsync(() -> {
            try (JMSContext jms = new CorduroyConnectionFactory(url).createContext(JMSContext.SESSION_TRANSACTED)) {
                int count = 0;
                while (replacing.get()) {
                    jms.createProducer().setProperty("n", count++).send(jms.createTopic("events"), "x");
                    jms.commit();
                }
                return count;
            }
        });

        for (int i = 1; i <= 10; i++) {
            must("topic bind events billing --replace --selector", "n > -" + i);
        }
        replacing.set(false);
        String expected = String.valueOf(sent.join());
        must("topic bind events billing --replace --selector", "n IS NULL");
        start();
        must("message send topic:events --text other --property n=1");

        assertThat(must("topic bindings")).contains("n IS NULL");
        Await.until("all arrive", () -> expected.equals(queue("billing").get("messages")));
    }
}
