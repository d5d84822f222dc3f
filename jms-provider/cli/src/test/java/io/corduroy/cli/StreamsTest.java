package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.harness.Delay;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.stream.Streams;
import io.corduroy.server.EmbeddedBroker;
import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import jakarta.jms.XAConnection;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Streams as JMS applications and operators use them. */
@Tag("slow")
class StreamsTest {
    private final EmbeddedBroker broker = EmbeddedBroker.inMemory(Map.of("node.partitions", "2"));
    private final Connection connection = new CorduroyConnectionFactory(broker.url()).createConnection();
    private final Session session = connection.createSession();

    StreamsTest() throws IOException, JMSException {
        connection.start();
    }

    @AfterEach
    void close() throws JMSException {
        connection.close();
        broker.close();
    }

    private CommandRun command(String line) {
        return CommandRun.of((line + " --url " + broker.url()).split(" ", -1));
    }

    private String run(String line) {
        CommandRun run = command(line);
        assertThat(run.status()).as(run.err()).isZero();
        return run.out();
    }

    private Topic from(String start) throws JMSException {
        return session.createTopic("s?stream.start=" + start);
    }

    /** Sends numbered messages with seven keys, and returns a time that is after them and not after later ones. */
    private String send(int first, int end) throws Exception {
        MessageProducer producer = session.createProducer(session.createTopic("s"));
        long lastMs = 0;
        for (int n = first; n < end; n++) {
            Message message = session.createTextMessage("m" + n);
            message.setIntProperty("n", n);
            message.setStringProperty("JMSXGroupID", "key" + n % 7);
            producer.send(message, DeliveryMode.PERSISTENT, n % 10, 0);
            lastMs = message.getJMSTimestamp();
        }
        Delay.forMs(5); // later messages must be younger than the returned time
        return Instant.ofEpochMilli(lastMs + 1).toString();
    }

    private static List<Integer> drain(MessageConsumer consumer) throws JMSException {
        List<Integer> numbers = new ArrayList<>();
        for (Message each = consumer.receiveNoWait(); each != null; each = consumer.receiveNoWait()) {
            numbers.add(each.getIntProperty("n"));
        }
        return numbers;
    }

    @Test
    void trimDeletesBeforeATimeOrTheOffsetOfOnePartition() throws Exception {
        run("stream create s --partitions 3");
        String time = send(0, 14);
        send(14, 21);

        assertThat(command("stream trim s 1").err()).contains("give stream-partition or a time");
        assertThat(command("stream trim s 1 --stream-partition 3").err()).contains("from 0 to 2");
        assertThat(run("stream trim s latest --dry-run").lines()).hasSize(4);
        run("stream trim s " + time);

        assertThat(drain(session.createConsumer(from("earliest"))))
                .containsExactlyInAnyOrder(14, 15, 16, 17, 18, 19, 20);
        run("topic alter s --compact true");
        assertThat(command("stream trim s latest").err()).contains("set compact to with-retention");
    }

    private long lag() throws JMSException {
        return ((AdminConnection) connection)
                .administer(AdminVerb.STREAM_LAG, Map.of("name", "s")).stream()
                        .mapToLong(row -> Long.parseLong(row.getOrDefault("lag", "")))
                        .sum();
    }

    @Test
    void readersAndNewSubscriptionsStartAtAnyPosition() throws Exception {
        run("stream create s");
        String time = send(0, 3);
        String end = send(3, 5);
        Map<String, Integer> firsts = new TreeMap<>(Map.of("earliest", 0, "2", 2, time, 3, end, 5, "latest", 5));
        Map<MessageConsumer, Integer> consumers = new LinkedHashMap<>();
        for (Map.Entry<String, Integer> each : firsts.entrySet()) {
            consumers.put(session.createConsumer(from(each.getKey())), each.getValue());
            consumers.put(
                    session.createSharedDurableConsumer(from(each.getKey()), "s" + consumers.size()), each.getValue());
        }

        send(5, 6);

        for (Map.Entry<MessageConsumer, Integer> each : consumers.entrySet()) {
            assertThat(drain(each.getKey()))
                    .isEqualTo(IntStream.range(each.getValue(), 6).boxed().toList());
        }
        assertThat(drain(session.createConsumer(from("earliest"), "n = 1 OR n = 4")))
                .containsExactly(1, 4);
        assertThat(run("stream read s --body-only --count 2 --from " + time).lines())
                .containsExactly("m3", "m4");
        assertThat(run("stream describe s --output json --at " + time))
                .containsPattern("\"offset\": \"?3")
                .containsPattern("\"end-offset\": \"?6");
    }

    @Test
    void messagesKeepTheirHeadersAndShowTheirPosition() throws Exception {
        run("stream create s --partitions 3");
        MessageConsumer subscriber = session.createConsumer(session.createTopic("s"));
        Message sent = session.createMessage();
        sent.setStringProperty(
                "JMSXGroupID",
                IntStream.range(0, 99)
                        .mapToObj(i -> "key" + i)
                        .filter(key -> QueueLayout.queuePartitionOfKey(
                                        new DestinationName(DestinationName.Kind.TOPIC, "s"), key, 3)
                                == 2)
                        .findFirst()
                        .orElseThrow());
        sent.setLongProperty(Streams.OFFSET_PROPERTY, 99); // as by a program that copies all properties

        session.createProducer(from("earliest")).send(sent, DeliveryMode.NON_PERSISTENT, 8, 600_000);

        for (MessageConsumer each : List.of(subscriber, session.createConsumer(from("0&stream.partition=2")))) {
            Message got = each.receive(30_000);
            assertThat(got.getObjectProperty(Streams.PARTITION_PROPERTY)).isEqualTo(2);
            assertThat(got.getObjectProperty(Streams.OFFSET_PROPERTY)).isEqualTo(0L);
            assertThat(got.getJMSPriority()).isEqualTo(8);
            assertThat(got.getJMSDeliveryMode()).isEqualTo(DeliveryMode.NON_PERSISTENT);
            assertThat(got.getJMSMessageID()).isEqualTo(sent.getJMSMessageID());
            assertThat(got.getJMSExpiration()).isEqualTo(sent.getJMSExpiration());
            assertThat(got.getJMSDestination()).isEqualTo(session.createTopic("s"));
        }
        assertThat(session.createConsumer(from("0&stream.partition=1")).receiveNoWait())
                .isNull();
    }

    @Test
    void aReaderRepeatsWhatWasRolledBackOrThrownOn() throws Exception {
        run("stream create s");
        send(0, 4);
        Session transacted = connection.createSession(Session.SESSION_TRANSACTED);
        MessageConsumer reader = transacted.createConsumer(from("earliest"));
        reader.receive();
        transacted.commit();
        reader.receive();
        transacted.rollback();
        assertThat(drain(reader)).containsExactly(1, 2, 3);
        reader.close();
        transacted.commit();

        BlockingQueue<String> seen = new LinkedBlockingQueue<>();
        session.createConsumer(from("2")).setMessageListener(message -> {
            String sight = sightOf(message);
            seen.add(sight);
            if (sight.equals("2/1")) {
                throw new IllegalStateException("the first attempt fails");
            }
        });
        for (String expected : List.of("2/1", "2/2", "3/1")) {
            assertThat(seen.poll(30, TimeUnit.SECONDS)).isEqualTo(expected);
        }
    }

    private static String sightOf(Message message) {
        try {
            return message.getIntProperty("n") + "/" + message.getIntProperty("JMSXDeliveryCount");
        } catch (JMSException e) {
            return e.toString();
        }
    }

    @Test
    void aSharedDurableSubscriptionIsAConsumerGroup() throws Exception {
        run("stream create s --partitions 3");
        send(0, 70);
        session.createSharedDurableConsumer(from("earliest"), "group").close();
        assertThat(lag()).isEqualTo(70);

        List<Integer> all = new ArrayList<>();
        try (Session one = connection.createSession();
                Session other = connection.createSession()) {
            List<MessageConsumer> members = List.of(
                    one.createSharedDurableConsumer(from("earliest"), "group"),
                    other.createSharedDurableConsumer(session.createTopic("s"), "group"));
            send(70, 140);
            for (int turn = 0; all.size() < 140; turn++) {
                all.addAll(drain(members.get(turn % 2)));
            }
        }

        IntStream.range(0, 7)
                .forEach(key -> assertThat(all)
                        .filteredOn(n -> n % 7 == key)
                        .hasSize(20)
                        .doesNotHaveDuplicates()
                        .isSorted());
        assertThat(lag()).isZero();
        assertThat(drain(session.createSharedDurableConsumer(from("earliest"), "group")))
                .isEmpty();
    }

    @Test
    void aReaderFollowsAddedPartitionsAndEndsWithTheStream() throws Exception {
        run("stream create s --partitions 2");
        MessageConsumer reader = session.createConsumer(from("latest"));

        run("topic alter s --partitions 5");
        send(0, 14);

        Set<Integer> partitions = new HashSet<>();
        for (int i = 0; i < 14; i++) {
            partitions.add(reader.receive(30_000).getIntProperty(Streams.PARTITION_PROPERTY));
        }
        assertThat(partitions).anyMatch(each -> each >= 2);
        run("topic delete s --force");
        assertThatThrownBy(() -> reader.receive(30_000)).isInstanceOf(InvalidDestinationException.class);
    }

    @Test
    void mistakesAreExplained() throws Exception {
        assertThat(command("stream read s").status()).isEqualTo(3);
        assertThatThrownBy(() -> session.createConsumer(from("earliest")))
                .hasMessageContaining("corduroy stream create");
        run("stream create s");
        run("topic create plain");

        Map.of(
                        "yesterday",
                        "allowed: earliest",
                        "7",
                        "end offset 0",
                        "0&stream.partition=1",
                        "partition",
                        "0&stream.strat=1",
                        "stream.strat")
                .forEach((start, text) -> {
                    assertThatThrownBy(() -> session.createConsumer(from(start)))
                            .hasMessageContaining(text);
                    assertThatThrownBy(() -> session.createSharedDurableConsumer(from(start), "group"))
                            .hasMessageContaining(text);
                });
        assertThatThrownBy(() -> session.createConsumer(from("0"), "n ="))
                .isInstanceOf(jakarta.jms.InvalidSelectorException.class);

        assertThatThrownBy(() -> session.createSharedDurableConsumer(
                        session.createTopic("plain?stream.start=earliest"), "group"))
                .hasMessageContaining("is not a stream");
        try (XAConnection xa = new CorduroyXAConnectionFactory(broker.url()).createXAConnection()) {
            assertThatThrownBy(() -> xa.createXASession().createConsumer(from("0")))
                    .hasMessageContaining("requires a durable subscription");
        }
    }
}
