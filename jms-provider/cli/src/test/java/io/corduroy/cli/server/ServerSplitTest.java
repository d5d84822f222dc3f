package io.corduroy.cli.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.broker.split.LogSplit;
import io.corduroy.broker.storage.RestoredLog;
import io.corduroy.cli.CommandRun;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.log.LogConfig;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.storage.FileStorage;
import io.corduroy.log.storage.Storage;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.value.MessageIdentity;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import io.corduroy.server.offline.DirectorySplit;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code corduroy server split} on the directories of nodes in this process. */
@Tag("slow")
class ServerSplitTest {
    private static final int LOGS = 3;
    private static final long WAIT_MS = 60_000;

    @TempDir
    private Path directory;

    private final List<Node> running = new ArrayList<>();
    private final String address = "127.0.0.1:" + LocalPorts.reserve();
    private final CorduroyConnectionFactory factory =
            new CorduroyConnectionFactory("corduroy://" + address + "?routing=true");

    @BeforeEach
    void configure() throws IOException {
        Files.writeString(directory.resolve("small.yaml"), "log:\n  segment-size: 8MiB\n");
    }

    @AfterEach
    void stop() {
        running.forEach(Node::close);
        running.clear();
    }

    private void start(String name, String... settings) throws IOException {
        NodeConfig config = NodeConfig.defaults()
                .with(Settings.NODE_DATA, Optional.of(directory.resolve(name)))
                .with(Settings.LOG_SEGMENT_SIZE, 8L << 20)
                .withAssignment("listen.address=" + address);
        for (String setting : settings) {
            config = config.withAssignment(setting);
        }
        running.add(Node.start(config));
        running.get(0).listen();
    }

    private String ask(String command) {
        return succeeded(CommandRun.of((command + " --url corduroy://" + address).split(" ", -1)));
    }

    private static String succeeded(CommandRun run) {
        assertThat(run.status()).as(run.err()).isZero();
        return run.out();
    }

    private CommandRun split(String from, String to, String... options) {
        return CommandRun.of(Stream.concat(
                        Stream.of(
                                "server",
                                "split",
                                "--partitions=" + LOGS,
                                "--config=" + directory.resolve("small.yaml"),
                                "--data=" + directory.resolve(from),
                                "--to=" + directory.resolve(to)),
                        Stream.of(options))
                .toArray(String[]::new));
    }

    private void splitAndStart(String... settings) throws IOException {
        stop();
        succeeded(split("old", "new", "--allow-gathering"));
        start("new", settings);
    }

    private static int homeOf(String name) {
        return MetadataImage.partitionOf(new DestinationName(DestinationName.Kind.QUEUE, name), LOGS);
    }

    /** A name that will hash to a log. */
    private static String on(int log, String prefix) {
        return IntStream.range(0, 100)
                .mapToObj(number -> prefix + number)
                .filter(name -> homeOf(name) == log)
                .findFirst()
                .orElseThrow();
    }

    private static String send(JMSContext context, String queue) throws JMSException {
        Message message = context.createTextMessage(queue);
        context.createProducer().send(context.createQueue(queue), message);
        return message.getJMSMessageID();
    }

    private Map<Path, String> filesOf(String name) throws IOException {
        Map<Path, String> found = new TreeMap<>();
        try (Stream<Path> files = Files.walk(directory.resolve(name))) {
            for (Path file : files.filter(each -> !each.endsWith("lock")).toList()) {
                found.put(file, Files.size(file) + " " + Files.getLastModifiedTime(file));
            }
        }
        return found;
    }

    @Test
    void aDeadLetterIsTracedAndRetriedAcrossLogsAndTheSourceStaysUnchanged() throws Exception {
        String queue = on(homeOf("DLQ") % LOGS + 1, "orders");
        String id;
        start("old");
        ask("queue create " + queue + " --max-deliveries 1");
        try (JMSContext context = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
            id = send(context, queue);
            context.commit();
            assertThat(context.createConsumer(context.createQueue(queue)).receive(WAIT_MS))
                    .isNotNull();
            context.rollback();
        }
        Await.until(
                "it is a dead letter", WAIT_MS, () -> ask("message trace " + id).contains("dead-lettered"));
        assertThat(split("old", "new").err()).contains("Stop that server first");
        stop();
        Map<Path, String> before = filesOf("old");

        assertThat(succeeded(split("old", "new", "--dry-run")))
                .contains("log partition " + homeOf("DLQ") + ": 1 destinations, 1 messages");
        assertThat(directory.resolve("new")).doesNotExist();
        splitAndStart();

        assertThat(filesOf("old")).isEqualTo(before);
        assertThat(ask("message trace " + id))
                .containsOnlyOnce("sent")
                .containsOnlyOnce("dead-lettered")
                .containsOnlyOnce("waiting")
                .doesNotContain("unknown");
        ask("message retry DLQ");
        try (JMSContext context = factory.createContext()) {
            assertThat(context.createConsumer(context.createQueue(queue))
                            .receive(WAIT_MS)
                            .getJMSMessageID())
                    .isEqualTo(id);
            assertThat(ask("message trace " + send(context, "other")))
                    .containsOnlyOnce("sent")
                    .doesNotContain("unknown");
        }
        stop();
        assertThat(split("old", "new").err()).contains("is not empty");
        assertThat(split("old", "old/inside").err()).contains("must be a directory outside");
        assertThat(split("new", "again").err()).contains("has 3 log partitions");
    }

    @Test
    @Tag("full")
    void patternsKeepTheirOrderAndSeeNewTopicsOnEveryLog() throws Exception {
        List<String> topics = List.of(on(2, "a."), on(3, "a."), on(2, "a.stream"));
        List<String> later = List.of(on(2, "b."), on(3, "b."));
        start("old");
        ask("stream create " + topics.get(2) + " --partitions 1");
        try (JMSContext context = factory.createContext()) {
            context.createSharedDurableConsumer(context.createTopic("a.*"), "all")
                    .close();
            publish(context, topics);
            publish(context, later);
        }
        stop();
        CommandRun refused = split("old", "new");
        assertThat(refused.status()).isEqualTo(ExitCode.CONFLICT);
        assertThat(refused.err()).contains("--allow-gathering");
        assertThat(refused.out()).contains(topics).doesNotContain(later);
        assertThat(split("old", "new", "--gather=b.*").out()).contains(later);

        splitAndStart();

        ask("topic create a.new --layout 3");
        try (JMSContext context = factory.createContext()) {
            publish(context, topics);
            try (JMSConsumer all = context.createSharedDurableConsumer(context.createTopic("a.*"), "all")) {
                expect(all, topics);
                expect(all, topics);
                publish(context, List.of("a.new"));
                expect(all, List.of("a.new"));
            }
            context.createConsumer(context.createTopic("b.*"));
            later.forEach(topic -> assertThat(ask("topic stat " + topic)).containsPattern("LAYOUT\\s+(1|gathered)"));
        }
    }

    @Test
    @Tag("full")
    void nothingStartsOnAnInterruptedSplitUntilItIsRepeated() throws Exception {
        start("old");
        ask("message send orders --text tea");
        stop();
        DirectorySplit plan = DirectorySplit.plan(
                NodeConfig.defaults(), FileStorage.readOnly(directory.resolve("old")), LOGS + 1, List.of(), 1);
        try (Storage target = FileStorage.open(directory.resolve("new"))) {
            assertThatThrownBy(() -> plan.write(target, bytes -> {
                        throw new IllegalStateException("killed");
                    }))
                    .hasMessage("killed");
        }

        assertThatThrownBy(() -> start("new")).hasMessageContaining("was interrupted");
        for (String verb : List.of("found", "recover")) {
            assertThat(CommandRun.of("cluster", verb, "--data=" + directory.resolve("new"))
                            .err())
                    .contains("server split");
        }

        splitAndStart();
        assertThat(ask("message consume orders --count 1")).contains("tea");
        stop();
        succeeded(CommandRun.of("cluster", "found", "--data=" + directory.resolve("old")));
        assertThat(split("old", "other").err()).contains("cluster recover --alone");
    }

    @Test
    @Tag("full")
    void thePlanListsEveryTopicThatGatheringKeepsFromSpreading() throws Exception {
        start("old");
        ask("stream create a.wide --partitions 3");
        ask("topic create placed --layout 1");
        try (JMSContext context = factory.createContext()) {
            context.createSharedDurableConsumer(context.createTopic("a.*"), "all")
                    .close();
        }
        stop();

        assertThat(succeeded(split("old", "new", "--dry-run")))
                .containsOnlyOnce("a.wide")
                .contains("placed");
    }

    @Test
    @Tag("full")
    void aGatherPatternMustMatchATopic() throws Exception {
        start("old");
        ask("topic create orders.paid");
        ask("queue create billing");
        stop();

        CommandRun run = split(
                "old", "new", "--allow-gathering", "--gather=orders.*", "--gather=topic:orders.*", "--gather=billing");

        assertThat(run.status()).isEqualTo(ExitCode.CONFLICT);
        assertThat(run.err())
                .contains("--gather topic:orders.*", "--gather billing")
                .doesNotContain("--gather orders");
    }

    @Test
    @Tag("full")
    void raisingThePartitionsOfASingleLogPointsToTheSplit() throws Exception {
        start("old");
        stop();

        assertThatThrownBy(() -> start("old", "node.partitions=3")).hasMessageContaining("server split");
    }

    @Test
    @Tag("full")
    void aPartitionThatOutgrowsItsHeapShareIsReported() throws Exception {
        String topic = on(2, "news");
        start("old", "node.partition-memory=96MiB");
        try (JMSContext context = factory.createContext()) {
            for (int i = 0; i < 80; i++) {
                context.createSharedDurableConsumer(
                                context.createTopic(topic), "s" + i, "a = '" + "x".repeat(4_000) + "'")
                        .close();
            }
        }
        stop();
        Files.writeString(
                directory.resolve("small.yaml"), "node:\n  partition-memory: 32MiB\n", StandardOpenOption.APPEND);

        Map<Path, String> before = filesOf("old");
        CommandRun dry = split("old", "new", "--dry-run");
        CommandRun run = split("old", "new");

        assertThat(filesOf("old")).isEqualTo(before);
        assertThat(dry.err()).containsOnlyOnce("memory limit");
        assertThat(run.err()).contains(dry.err());
        start("new", "node.partition-memory=32MiB");
        try (JMSContext context = factory.createContext()) {
            assertThatThrownBy(() -> send(context, on(2, "q"))).hasMessageContaining("memory limit");
        }
        assertThat(run.err())
                .containsOnlyOnce("memory limit")
                .contains("partition 2 ", "destinations and subscriptions");
    }

    @Test
    @Tag("full")
    void pendingFencesAndTooLittleSpaceAreRefusedBeforeAnythingIsWritten() throws Exception {
        start("old");
        stop();
        Path old = directory.resolve("old");
        Path toFence = Files.createFile(old.resolve("source-to-fence"));
        assertThat(split("old", "new").err()).contains("has not fenced its former source");
        Files.delete(toFence);

        LogSplit plan = DirectorySplit.plan(NodeConfig.defaults(), FileStorage.readOnly(old), LOGS, List.of(), 1)
                .log();
        new ServerSplit().requirePossible(plan, plan.neededBytes());
        assertThatThrownBy(() -> new ServerSplit().requirePossible(plan, plan.neededBytes() - 1))
                .hasMessageContaining("choose another disk");

        succeeded(CommandRun.of("mirror", "fence", "--data=" + old));
        assertThat(split("old", "new").err()).contains("is fenced");
        assertThat(directory.resolve("new")).doesNotExist();
    }

    private static void publish(JMSContext context, List<String> topics) {
        topics.forEach(topic ->
                context.createProducer().setProperty("JMSXGroupID", "g").send(context.createTopic(topic), topic));
    }

    private static void expect(JMSConsumer consumer, List<String> bodies) {
        bodies.forEach(
                body -> assertThat(consumer.receiveBody(String.class, WAIT_MS)).isEqualTo(body));
    }

    @Test
    @Tag("full")
    void aCappedQueueStaysWholeAndAnExplicitLayoutSpreads() throws Exception {
        String wide = on(2, "wide");
        start("old");
        ask("queue create capped --partitions 3 --layout hashed");
        ask("message send capped --text hello");
        ask("queue create " + wide + " --partitions 4");

        splitAndStart();

        assertThat(ask("queue stat capped")).containsPattern("PARTITIONS\\s+1");
        assertThat(ask("queue stat " + wide)).contains("2,3,1,2");
    }

    @Test
    @Tag("full")
    void aRestoreOfASplitSiteKeepsIdsApart() throws Exception {
        start("old");
        ask("backup first");
        stop();
        succeeded(split("old/backups/first", "new"));
        // An interrupted restore has reached only the first log.
        try (Storage files = FileStorage.open(directory.resolve("new"))) {
            OpenedLog first = PartitionLog.open(files.directory("partition-1"), LogConfig.durable());
            RestoredLog.append(first, List.of(), System.currentTimeMillis());
            first.log().close();
        }
        succeeded(CommandRun.of("server", "mark-restored", "--data=" + directory.resolve("new")));

        start("new");

        try (JMSContext context = factory.createContext()) {
            for (int log = 1; log <= LOGS; log++) {
                assertThat(MessageIdentity.parse(send(context, on(log, "q")))
                                        .orElseThrow()
                                        .producer()
                                >>> 53)
                        .isEqualTo(log);
            }
        }
    }

    @Test
    @Tag("full")
    void kafkaTopicsKeepTheirIdsAndOffsetsAndNewOnesGetTheirOwn() throws Exception {
        String kafka = "127.0.0.1:" + LocalPorts.reserve();
        List<String> names = List.of(on(1, "s"), on(2, "s"), on(3, "s"), on(2, "matched."));
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        Map<Uuid, String> ids = new HashMap<>();
        start("old", "kafka.address=" + kafka);
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", kafka));
                JMSContext context = factory.createContext()) {
            context.createSharedDurableConsumer(context.createTopic("matched.*"), "all")
                    .close();
            for (String name : names) {
                ids.put(create(admin, name, name.startsWith("s") ? 4 : 1), name);
                offsets.put(new TopicPartition(name, 0), new OffsetAndMetadata(7));
            }
            for (String group : names) {
                admin.alterConsumerGroupOffsets(group, offsets).all().get();
            }
        }

        splitAndStart("kafka.address=" + kafka);

        try (Admin admin = Admin.create(Map.of("bootstrap.servers", kafka))) {
            for (String sameHashCode : List.of("AaAaAa", "AaAaBB", "AaBBAa", "AaBBBB", "BBAaAa", "BBAaBB")) {
                assertThat(ids.put(create(admin, sameHashCode, 1), sameHashCode))
                        .isNull();
            }
            assertThat(admin.listTopics().names().get()).containsExactlyInAnyOrderElementsOf(ids.values());
            admin.describeTopics(TopicCollection.ofTopicIds(ids.keySet()))
                    .allTopicIds()
                    .get()
                    .forEach((id, topic) -> assertThat(topic.name()).isEqualTo(ids.get(id)));
            for (String group : names) {
                assertThat(admin.listConsumerGroupOffsets(group)
                                .partitionsToOffsetAndMetadata()
                                .get())
                        .isEqualTo(offsets);
            }
        }
    }

    private static Uuid create(Admin admin, String name, int partitions) throws Exception {
        return admin.createTopics(List.of(new NewTopic(name, partitions, (short) 1)))
                .topicId(name)
                .get();
    }
}
