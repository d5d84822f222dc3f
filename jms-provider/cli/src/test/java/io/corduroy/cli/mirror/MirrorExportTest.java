package io.corduroy.cli.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.cli.CommandRun;
import io.corduroy.cli.MirrorFixture;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.server.Node;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a lost site has confirmed after the cut reaches the promoted one exactly once. */
@Tag("slow")
class MirrorExportTest extends MirrorFixture {
    private static final byte[] BINARY_KEY = {-1, 0};

    private final String kafka = "127.0.0.1:" + LocalPorts.reserve();

    private String command(String words) {
        CommandRun run = CommandRun.of((words + " --url " + url).split(" "));
        assertThat(run.status()).as(run.err()).isZero();
        return run.out();
    }

    private CommandRun export(String data, String cut) {
        return CommandRun.of(
                "mirror",
                "export",
                directory + "/out",
                "--data",
                directory + "/" + data,
                "--cut",
                directory + "/mirror/" + cut);
    }

    /** Leaves the promoted server running at the source's address. */
    private void promoteAndImport() throws IOException {
        assertThat(mirror("promote").status()).isZero();
        assertThat(export("mirror", "promoted-cut").err()).contains("is not the source");
        assertThat(export("source", "node").err()).contains("is damaged");
        CommandRun exported = export("source", "promoted-cut");
        assertThat(exported.status()).as(exported.err()).isZero();
        serve("mirror", "kafka.address=" + kafka);
        exported.out()
                .lines()
                .skip(1)
                .map(row -> row.split(" +", -1))
                .forEach(row -> command("message import " + row[0] + " " + row[1]));
    }

    private static List<String> drain(JMSConsumer consumer) {
        return Stream.generate(() -> consumer.receiveBodyNoWait(String.class))
                .takeWhile(Objects::nonNull)
                .toList();
    }

    @Test
    void queuesSubscriptionsAndDelayedMessages() throws Exception {
        Node source = serve("source", "node.partitions=2");
        String large = "x".repeat(3 << 20);
        command("queue create moved --layout 1");
        command("queue create elsewhere --layout 2");
        command("topic create news.eu");
        command("subscription create news.eu one --shared");
        command("subscription create news.eu two --shared");

        try (JMSContext context = new CorduroyConnectionFactory(url + "?routing=true").createContext();
                JMSContext transacted = context.createContext(JMSContext.SESSION_TRANSACTED)) {
            context.createSharedDurableConsumer(context.createTopic("news.*"), "all")
                    .close();
            Consumer<String> sendEverywhere = text -> context.createProducer()
                    .send(context.createQueue("orders"), text)
                    .send(context.createQueue("moved"), text)
                    .send(context.createTopic("news.eu"), text)
                    .send(context.createTopic("news.us"), text)
                    .setDeliveryDelay(3_600_000)
                    .send(context.createQueue("delayed"), text);
            transacted.createProducer().send(context.createQueue("orders"), "committed after");
            sendEverywhere.accept("before");
            new Running().awaitCut().close();
            sendEverywhere.accept("after");
            transacted.commit();
            transacted.createProducer().send(context.createQueue("orders"), "rolled back");
            command("message move moved elsewhere");
            context.createProducer().send(context.createQueue("bytes"), large.getBytes(StandardCharsets.UTF_8));
            send("large", large);
            send("consumed", "done");
            assertThat(drain(context.createConsumer(context.createQueue("consumed"))))
                    .hasSize(1);
        }
        source.close();

        promoteAndImport();

        try (JMSContext context = new CorduroyConnectionFactory(url + "?routing=true").createContext()) {
            Function<String, List<String>> queue = name -> drain(context.createConsumer(context.createQueue(name)));
            assertThat(queue.apply("orders")).containsExactly("before", "after", "committed after");
            assertThat(queue.apply("moved")).containsExactly("before");
            assertThat(queue.apply("elsewhere")).containsExactly("after");
            assertThat(queue.apply("large").equals(List.of(large))).isTrue();
            assertThat(context.createConsumer(context.createQueue("bytes")).receiveBody(byte[].class, 60_000))
                    .hasSize(large.length());
            assertThat(queue.apply("consumed")).isEmpty();
            assertThat(command("queue stat delayed")).containsPattern("DELAYED +2\\b");
            assertThat(drain(context.createSharedDurableConsumer(context.createTopic("news.eu"), "two")))
                    .containsExactly("before", "after");
            assertThat(drain(context.createSharedDurableConsumer(context.createTopic("news.*"), "all")))
                    .containsExactlyInAnyOrder("before", "before", "after", "after");
        }
    }

    private KafkaProducer<byte[], String> transaction(String id) throws Exception {
        KafkaProducer<byte[], String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", kafka, "transactional.id", id, "compression.type", "gzip"),
                new ByteArraySerializer(),
                new StringSerializer());
        running.push(() -> producer.close(Duration.ZERO));
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("events", 1, BINARY_KEY, id)).get();
        return producer;
    }

    @Test
    void committedKafkaRecordsKeepTheirPartitionAndBinaryKey() throws Exception {
        Node source = serve("source", "node.partitions=2", "kafka.address=" + kafka);
        command("stream create events --partitions 2");
        KafkaProducer<byte[], String> across = transaction("across");
        transaction("before").commitTransaction();
        new Running().awaitCut().close();
        transaction("open");
        transaction("aborted").abortTransaction();
        across.commitTransaction();
        transaction("after").commitTransaction();
        source.close();

        promoteAndImport();

        transaction("end").commitTransaction();
        List<String> values = new ArrayList<>();
        try (KafkaConsumer<byte[], String> consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        kafka,
                        "auto.offset.reset",
                        "earliest",
                        "isolation.level",
                        "read_committed"),
                new ByteArrayDeserializer(),
                new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition("events", 1)));
            while (!values.contains("end")) {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> {
                    assertThat(record.key()).isEqualTo(BINARY_KEY);
                    values.add(record.value());
                });
            }
        }
        assertThat(values).containsExactly("before", "across", "after", "end");
    }
}
