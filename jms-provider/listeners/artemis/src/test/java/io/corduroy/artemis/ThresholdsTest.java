package io.corduroy.artemis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.gateway.Gateway;
import io.corduroy.harness.ArtemisClient;
import io.corduroy.harness.Await;
import io.corduroy.harness.CorePackets;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.EmbeddedBroker;
import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageEOFException;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.StreamMessage;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TextMessage;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.apache.activemq.artemis.api.core.Message;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.api.core.client.ClientMessage;
import org.apache.activemq.artemis.api.core.client.ClientProducer;
import org.apache.activemq.artemis.api.core.client.ClientSession;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.activemq.artemis.jms.client.ActiveMQSession;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Seeded sends that go beyond the listener's bounds. What they leave is read after a restart. */
@Tag("full")
class ThresholdsTest {
    private static final String UNCONFIRMED = "blockOnDurableSend=false&";

    private final Random random = new Random(Long.getLong("seed", 1));
    private final List<AutoCloseable> opened = new ArrayList<>();
    private final Map<String, String> settings = new TreeMap<>(
            Map.of("artemis.address", "127.0.0.1:0", "node.partitions", "2", "gateway.max-message-size", "4MiB"));
    private Path directory = Path.of("");
    private EmbeddedBroker broker;

    @BeforeEach
    void start(@TempDir Path data) throws IOException {
        directory = data;
        broker = EmbeddedBroker.onDirectory(data, settings);
    }

    @AfterEach
    void stop() throws Exception {
        while (!opened.isEmpty()) {
            opened.remove(opened.size() - 1).close();
        }
        broker.close();
    }

    private void restart() throws Exception {
        stop();
        start(directory);
    }

    private Session session(String options) throws JMSException {
        return connect(options).createSession();
    }

    private Session ownSession() throws JMSException {
        Connection connection = new CorduroyConnectionFactory(broker.url()).createConnection();
        opened.add(connection);
        connection.start();
        return connection.createSession();
    }

    private Connection connect(String options) throws JMSException {
        ActiveMQConnectionFactory factory =
                new ActiveMQConnectionFactory("tcp://" + broker.artemisAddress().orElseThrow() + "?" + options);
        Connection connection = factory.createConnection();
        opened.addAll(List.of(factory, connection));
        connection.start();
        return connection;
    }

    private List<Map<String, String>> administer(AdminVerb verb, Map<String, String> arguments) {
        try (Connection connection = new CorduroyConnectionFactory(broker.url()).createConnection()) {
            return ((AdminConnection) connection).administer(verb, arguments);
        } catch (JMSException e) {
            throw new AssertionError(e);
        }
    }

    private static List<Integer> numbersOf(MessageConsumer consumer) throws JMSException {
        try (consumer) {
            return CoreFixture.available(consumer).stream()
                    .map(text -> Integer.valueOf(text.strip()))
                    .toList();
        }
    }

    /** Each lookup is an administrative request, of which a small partition admits a few hundred at a time. */
    @Test
    void thousandsOfQueriesAtOnceWaitInsteadOfBeingRefused() throws Exception {
        int queries = 3_000;
        administer(AdminVerb.QUEUE_CREATE, Map.of("name", "queue-" + (queries - 1)));
        settings.put("node.partition-memory", "32MiB");
        restart();
        int port = URI.create("tcp://" + broker.artemisAddress().orElseThrow()).getPort();
        try (ArtemisClient client = new ArtemisClient(port).logIn()) {
            byte[] all = CorePackets.join(IntStream.range(0, queries)
                    .mapToObj(i -> CorePackets.packet(45, CorePackets.SESSION, "queue-" + i))
                    .toArray());
            new Thread(new FutureTask<>(() -> client.write(all))).start();

            for (int i = 0; i < queries; i++) {
                ArtemisClient.Packet response = client.next();
                assertThat(response.error()).isEmpty();
                boolean exists = response.fields().get(0) != 0;
                assertThat(exists).as("queue-%d exists", i).isEqualTo(i == queries - 1);
            }
        }
    }

    @Test
    void moreAddressesThanAreRememberedGainASecondKindWhileSendsGoOn() throws Exception {
        int addresses = 2 * AddressResolver.REMEMBERED;
        Map<String, List<Integer>> queued = new TreeMap<>();
        Map<String, List<Integer>> published = new TreeMap<>();
        Session session = session(UNCONFIRMED);
        ClientSession core = ((ActiveMQSession) session(UNCONFIRMED)).getCoreSession();
        ClientProducer producer = core.createProducer();
        for (int number = 0; number < 20 * addresses; number++) {
            String address = "a" + random.nextInt(random.nextBoolean() ? addresses : 5);
            boolean isQueue = random.nextBoolean();
            Map<String, List<Integer>> kind = isQueue ? queued : published;
            if (!kind.containsKey(address) && random.nextInt(4) == 0) {
                core.addressQuery(SimpleString.of(address)); // the earlier sends are stored
                (isQueue
                                ? session.createConsumer(session.createQueue(address))
                                : session.createSharedDurableConsumer(session.createTopic(address), "s" + address))
                        .close();
                kind.put(address, new ArrayList<>());
            }
            ClientMessage message = core.createMessage(Message.TEXT_TYPE, true);
            message.getBodyBuffer().writeNullableSimpleString(SimpleString.of(String.valueOf(number)));
            producer.send(address, message);
            queued.getOrDefault(address, new ArrayList<>()).add(number);
            published.getOrDefault(address, new ArrayList<>()).add(number);
        }

        restart();

        Session reader = session("");
        for (Map.Entry<String, List<Integer>> each : queued.entrySet()) {
            assertThat(numbersOf(reader.createConsumer(reader.createQueue(each.getKey()))))
                    .isEqualTo(each.getValue());
        }
        for (Map.Entry<String, List<Integer>> each : published.entrySet()) {
            assertThat(numbersOf(
                            reader.createSharedDurableConsumer(reader.createTopic(each.getKey()), "s" + each.getKey())))
                    .isEqualTo(each.getValue());
        }
    }

    @Test
    void aStreamOfSeveralPartsIsStoredWhole() throws Exception {
        List<Long> values = random.longs(30_000).boxed().toList();
        Session session = session("");
        MessageProducer producer = session.createProducer(session.createQueue("q"));
        StreamMessage sent = session.createStreamMessage();
        for (long value : values) {
            sent.writeLong(value);
        }

        producer.send(sent);
        restart();

        Session reader = session("");
        StreamMessage received =
                (StreamMessage) reader.createConsumer(reader.createQueue("q")).receive();
        for (long value : values) {
            assertThat(received.readLong()).isEqualTo(value);
        }
        assertThat(catchThrowable(received::readLong)).isInstanceOf(MessageEOFException.class);
    }

    @Test
    void aStreamThatIsTooLargeInCoresEncodingWaitsForAnotherClient() throws Exception {
        int values = 1_000_000 + random.nextInt(1_000);
        Session own = ownSession();
        StreamMessage zeros = own.createStreamMessage();
        for (int i = 0; i < values; i++) {
            zeros.writeLong(0);
        }
        own.createProducer(own.createQueue("q")).send(zeros);
        CoreFixture.send(own, own.createQueue("q"), "last");
        Session core = session("");
        assertThat(CoreFixture.show(CoreFixture.next(core.createConsumer(core.createQueue("q")))))
                .isEqualTo("last");

        restart();

        Session reader = ownSession();
        StreamMessage received = (StreamMessage) CoreFixture.next(reader.createConsumer(reader.createQueue("q")));
        for (int i = 0; i < values; i++) {
            received.readLong();
        }
        assertThat(catchThrowable(received::readLong)).isInstanceOf(MessageEOFException.class);
    }

    /** The sizes lie on both sides of a quarter of the largest message, of 1 MiB, and of a consumer's window and its overdraft. */
    @Test
    void largeBodiesOfManySessionsAtOnceAreDeliveredWholeWithAnyWindow() throws Exception {
        List<byte[]> bodies = new ArrayList<>();
        List<FutureTask<Void>> sends = new ArrayList<>();
        Connection uploading = connect("");
        for (int i = 0; i < 3 * UploadTurns.MAX_TURNS; i++) {
            byte[] body = new byte[(1 + i % 3) * (1 << 20) + random.nextInt(4_000) - 2_000];
            random.nextBytes(body);
            bodies.add(body);
            Session session = i % 4 == 3 ? ownSession() : uploading.createSession();
            MessageProducer producer = session.createProducer(session.createQueue("q" + i));
            BytesMessage message = session.createBytesMessage();
            message.writeBytes(body);
            sends.add(new FutureTask<>(() -> {
                producer.send(message);
                return null;
            }));
        }
        sends.forEach(send -> new Thread(send).start());
        for (FutureTask<Void> send : sends) {
            send.get();
        }
        Gateway gateway = ObservedListener.newest();
        Session unread = connect("consumerWindowSize=0").createSession(Session.SESSION_TRANSACTED);
        CoreFixture.next(unread.createConsumer(unread.createQueue("q2")));
        Await.until("the rest of a body has left the heap", () -> gateway.chargedBytes() < 100_000);

        restart();

        for (int i = 0; i < bodies.size(); i++) {
            Session reader = session(
                    "consumerWindowSize=" + List.of(0, 100_000, 1 << 20, -1).get(random.nextInt(4)));
            byte[] received = CoreFixture.next(reader.createConsumer(reader.createQueue("q" + i)))
                    .getBody(byte[].class);
            assertThat(Arrays.mismatch(received, bodies.get(i)))
                    .as("body %d", i)
                    .isEqualTo(-1);
        }
    }

    @Test
    void subscribersWhoseBatchesExceedTheirShareMissNothing() throws Exception {
        long percent = Math.max(1, (16L << 20) * 100 / Runtime.getRuntime().maxMemory());
        long subscribers =
                ((Runtime.getRuntime().maxMemory() / 100 * percent) >> 20) / 2; // a MiB tracks 768 messages at most
        int count = 3_000;
        settings.put("node.heap-share", String.valueOf(percent));
        restart();
        List<MessageConsumer> consumers = subscribe(subscribers);
        Session sending = connect("").createSession(Session.SESSION_TRANSACTED);
        CoreFixture.send(
                sending,
                sending.createTopic("t"),
                IntStream.range(0, count).mapToObj(String::valueOf).toArray(String[]::new));
        sending.commit();
        int taken = 2_000 + random.nextInt(500);
        for (int number = 0; number < taken; number++) {
            for (MessageConsumer consumer : consumers) {
                assertThat(CoreFixture.show(CoreFixture.next(consumer))).isEqualTo(String.valueOf(number));
            }
        }

        restart();

        for (MessageConsumer consumer : subscribe(subscribers)) {
            assertThat(numbersOf(consumer))
                    .isEqualTo(IntStream.range(taken, count).boxed().toList());
        }
    }

    private List<MessageConsumer> subscribe(long count) throws JMSException {
        Connection connection = connect("");
        List<MessageConsumer> consumers = new ArrayList<>();
        while (consumers.size() < count) {
            Session session = connection.createSession(Session.DUPS_OK_ACKNOWLEDGE);
            consumers.add(session.createSharedDurableConsumer(session.createTopic("t"), "s" + consumers.size()));
        }
        return consumers;
    }

    @Test
    void requestsThatNameMoreLostTemporaryQueuesThanAreReplacedAllArrive() throws Exception {
        int count = TemporaryQueueTable.MAX_REPLACED + 1 + random.nextInt(20);
        Connection requester = connect("reconnectAttempts=-1&retryInterval=10");
        Session session = requester.createSession();
        List<TemporaryQueue> lost = new ArrayList<>();
        while (lost.size() < count) {
            lost.add(session.createTemporaryQueue());
        }
        AddressResolverTest.reconnect(requester);
        Await.until(
                "the temporary queues have ended",
                () -> administer(AdminVerb.QUEUE_LIST, Map.of()).isEmpty());
        MessageProducer producer = session.createProducer(session.createQueue("q"));
        for (int i = 0; i < count; i++) {
            TextMessage request = session.createTextMessage(String.valueOf(i));
            request.setJMSReplyTo(lost.get(i));
            producer.send(request);
        }

        restart();

        Session reader = session("");
        assertThat(numbersOf(reader.createConsumer(reader.createQueue("q"))))
                .isEqualTo(IntStream.range(0, count).boxed().toList());
        assertThat(administer(AdminVerb.QUEUE_LIST, Map.of()))
                .hasSizeLessThanOrEqualTo(1 + TemporaryQueueTable.MAX_REPLACED);
    }

    @Test
    void oneSessionThatWaitsAtMoreQueuesThanItHasLinesLosesNothing() throws Exception {
        int queues = 2 * 16 + 1 + random.nextInt(8); // two log partitions, each with 16 lines for a producer
        Session session = session("");
        for (int i = 0; i < queues; i++) {
            administer(AdminVerb.QUEUE_CREATE, Map.of("name", "q" + i, "max-messages", "1", "overflow", "block"));
            CoreFixture.send(session, session.createQueue("q" + i), "0", "1");
        }
        int port = URI.create("tcp://" + broker.artemisAddress().orElseThrow()).getPort();
        try (ArtemisClient client = new ArtemisClient(port).logIn()) {
            for (int i = 0; i < queues; i++) {
                client.write(CorePackets.packet(79, CorePackets.SESSION, 1, "q" + i));
            }
            for (int i = queues - 1; i >= 0; i--) {
                administer(AdminVerb.QUEUE_ALTER, Map.of("name", "q" + i, "max-messages", "3"));
                assertThat(client.read().orElseThrow().fields().getInt(0))
                        .as("credit")
                        .isEqualTo(1);
                CoreFixture.send(session, session.createQueue("q" + i), "2");
            }
        }

        restart();

        Session reader = session("");
        for (int i = 0; i < queues; i++) {
            assertThat(numbersOf(reader.createConsumer(reader.createQueue("q" + i))))
                    .containsExactly(0, 1, 2);
        }
    }

    @Test
    void aBlockingQueueLosesNothingOfMoreSendsThanMayExceedItsLimitOrWait() throws Exception {
        int count = ProducerCredit.MAX_BEYOND_LIMIT + 2 * CoreReplyWriter.MAX_WAITING + random.nextInt(100);
        administer(AdminVerb.QUEUE_CREATE, Map.of("name", "q", "max-messages", "10", "overflow", "block"));
        Session session = session(UNCONFIRMED + "producerWindowSize=1000000000");
        FutureTask<Void> sending = new FutureTask<>(() -> {
            CoreFixture.send(
                    session,
                    session.createQueue("q"),
                    IntStream.range(0, count).mapToObj(String::valueOf).toArray(String[]::new));
            session.close();
            return null;
        });
        new Thread(sending).start();
        Await.until("the queue is beyond its limit", () -> {
            Map<String, String> row =
                    administer(AdminVerb.QUEUE_STAT, Map.of("name", "q")).get(0);
            return Integer.parseInt(row.getOrDefault("messages", "")) >= ProducerCredit.MAX_BEYOND_LIMIT;
        });
        administer(AdminVerb.QUEUE_ALTER, Map.of("name", "q", "max-messages", String.valueOf(2 * count)));
        sending.get();

        restart();

        Session reader = session("");
        assertThat(numbersOf(reader.createConsumer(reader.createQueue("q"))))
                .isEqualTo(IntStream.range(0, count).boxed().toList());
    }

    @Test
    void manyFullQueuesKeepTheOrderOfWhatTheyAccept() throws Exception {
        int queues = 20;
        int sessions = 6;
        int number = 0;
        for (int each = 0; each < sessions; each++) {
            Session session = session(UNCONFIRMED + "minLargeMessageSize=1000000");
            List<MessageProducer> producers = new ArrayList<>();
            for (int queue = 0; queue < queues; queue++) {
                administer(AdminVerb.QUEUE_CREATE, Map.of("name", each + "q" + queue, "max-messages", "2"));
                producers.add(session.createProducer(session.createQueue(each + "q" + queue)));
            }
            for (int send = 0; send < 12 * queues; send++) {
                int queue = send < 2 * queues ? send % queues : random.nextInt(queues);
                String text = ++number + " ".repeat(random.nextInt(80_000));
                Throwable thrown = catchThrowable(() -> producers.get(queue).send(session.createTextMessage(text)));
                assertThat(thrown == null || String.valueOf(thrown.getMessage()).contains("is full"))
                        .isTrue();
                if (send >= 6 * queues && random.nextInt(10) == 0) {
                    administer(
                            AdminVerb.QUEUE_ALTER,
                            Map.of("name", each + "q" + queue, "max-messages", String.valueOf(send / queues - 3)));
                }
            }
        }

        restart();

        Session reader = session("");
        for (int each = 0; each < sessions; each++) {
            for (int queue = 0; queue < queues; queue++) {
                int first = each * 12 * queues + queue + 1;
                assertThat(numbersOf(reader.createConsumer(reader.createQueue(each + "q" + queue))))
                        .startsWith(first, first + queues)
                        .isSorted()
                        .doesNotHaveDuplicates();
            }
        }
    }
}
