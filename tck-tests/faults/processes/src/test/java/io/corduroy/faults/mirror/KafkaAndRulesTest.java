package io.corduroy.faults.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.harness.BrokerProcess;
import io.corduroy.harness.CommandProcess;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSSecurityRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A consumer group's offsets and the access rules reach the other site, from before the first copy and after it. */
@Tag("full")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class KafkaAndRulesTest {
    private static final String PASSWORD = "a-password-for-tests";
    private static final String STREAM = "events";
    private static final int STREAM_PARTITIONS = 3;
    private static final int RECORDS = 12;

    private final Path directory = Site.workDirectory("mirrored-rules-");
    private final String users = "login.users=" + directory.resolve("users.txt");
    private final String eastKafka = "127.0.0.1:" + LocalPorts.reserve();
    private final String westKafka = "127.0.0.1:" + LocalPorts.reserve();
    private final String northKafka = "127.0.0.1:" + LocalPorts.reserve();

    KafkaAndRulesTest() throws IOException {}

    @Test
    void groupsContinueAtTheirOffsetsAndTheRulesHoldAfterASwitchAndAPromotion() throws Exception {
        for (String user : List.of("ada", "shop")) {
            CommandProcess.feed(PASSWORD, "user", "add", user, "--users", directory + "/users.txt", "--password-stdin")
                    .succeeded();
        }
        try (BrokerProcess east = new BrokerProcess(
                        directory.resolve("east"),
                        MirrorProcess.SMALL_JVM,
                        MirrorProcess.options(settings(eastKafka)));
                MirrorProcess west = new MirrorProcess(directory.resolve("west"), settings(westKafka));
                MirrorProcess north = new MirrorProcess(directory.resolve("north"), settings(northKafka))) {
            east.start();
            administer(east, "stream", "create", STREAM, "--partitions", "" + STREAM_PARTITIONS);
            administer(east, "acl", "grant", "user:ada", "admin");
            administer(east, "acl", "grant", "user:shop", "send,create", "--on", "queue:early.*");
            administer(east, "acl", "grant", "user:shop", "send,create", "--on", "queue:revoked.*");
            administer(east, "acl", "enable");
            produce(eastKafka, 0);
            consume(eastKafka, "early", 0, 1);
            consume(eastKafka, "late", 0, 1);
            for (MirrorProcess mirror : List.of(west, north)) {
                mirror.process().startMirror(east.url(), "--user", "ada", "--password", PASSWORD);
                mirror.awaitNewCut();
            }
            administer(east, "acl", "grant", "user:shop", "send,create", "--on", "queue:late.*");
            administer(east, "acl", "revoke", "user:shop", "send,create", "--on", "queue:revoked.*");
            produce(eastKafka, 1);
            consume(eastKafka, "late", 1, 2);
            produce(eastKafka, 2);

            north.awaitNewCut();
            west.takeOver(); // first, because the promoted site fences the source
            north.promote("--force");
            north.awaitServing();

            requireEverything(north, northKafka);
            requireEverything(west, westKafka);
        }
    }

    private static void requireEverything(MirrorProcess server, String kafka) throws Exception {
        produce(kafka, 3);
        consume(kafka, "early", 1, 4);
        consume(kafka, "late", 2, 4);
        sendAsShop(server, "early.orders");
        sendAsShop(server, "late.orders");
        for (String denied : List.of("revoked.orders", "other")) {
            assertThatThrownBy(() -> sendAsShop(server, denied)).isInstanceOf(JMSSecurityRuntimeException.class);
        }
    }

    private String[] settings(String kafka) {
        return new String[] {"node.partitions=3", users, "kafka.address=" + kafka, "kafka.initial-rebalance-delay=0s"};
    }

    private static void administer(BrokerProcess server, String... words) throws IOException, InterruptedException {
        CommandProcess.run(Stream.concat(
                                Stream.of(words),
                                Stream.of("--url", server.url(), "--user", "ada", "--password", PASSWORD))
                        .toArray(String[]::new))
                .succeeded();
    }

    private static void sendAsShop(MirrorProcess server, String queue) {
        try (JMSContext context =
                new CorduroyConnectionFactory(server.process().url()).createContext("shop", PASSWORD)) {
            context.createProducer().send(context.createQueue(queue), "order");
        }
    }

    private static void produce(String address, int round) throws Exception {
        try (var producer = new KafkaProducer<>(client(address), new StringSerializer(), new StringSerializer())) {
            for (int number = round * RECORDS; number < (round + 1) * RECORDS; number++) {
                producer.send(new ProducerRecord<>(STREAM, number % STREAM_PARTITIONS, "key", "" + number))
                        .get();
            }
        }
    }

    /** A new member of a group must get exactly the records of some rounds. It commits its offsets. */
    private static void consume(String address, String group, int firstRound, int endRound) {
        Map<String, Object> settings = client(address);
        settings.putAll(Map.of("group.id", group, "enable.auto.commit", false, "auto.offset.reset", "earliest"));
        List<Integer> expected = IntStream.range(firstRound * RECORDS, endRound * RECORDS)
                .boxed()
                .toList();
        List<Integer> found = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(STREAM));
            Await.until("group " + group + " has its records", () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> found.add(Integer.valueOf(record.value())));
                return found.size() >= expected.size();
            });
            consumer.commitSync();
        }
        assertThat(found).as("the records of group %s", group).containsExactlyInAnyOrderElementsOf(expected);
    }

    private static Map<String, Object> client(String address) {
        return new HashMap<>(Map.of(
                "bootstrap.servers",
                address,
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"ada\" password=\""
                        + PASSWORD + "\";"));
    }
}
