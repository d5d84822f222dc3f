package io.corduroy.scale.isolation;

import static io.corduroy.harness.CorePackets.BYTES;
import static io.corduroy.harness.CorePackets.SESSION;
import static io.corduroy.harness.CorePackets.TEXT;
import static io.corduroy.harness.CorePackets.chunk;
import static io.corduroy.harness.CorePackets.createConsumer;
import static io.corduroy.harness.CorePackets.createQueue;
import static io.corduroy.harness.CorePackets.greeting;
import static io.corduroy.harness.CorePackets.head;
import static io.corduroy.harness.CorePackets.join;
import static io.corduroy.harness.CorePackets.packet;
import static io.corduroy.harness.CorePackets.ping;
import static io.corduroy.harness.CorePackets.send;
import static io.corduroy.harness.CorePackets.session;
import static io.corduroy.harness.CorePackets.sized;
import static io.corduroy.harness.CorePackets.string;
import static io.corduroy.harness.CorePackets.unlimitedCredit;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.artemis.wire.CoreRequest;
import io.corduroy.artemis.wire.CoreWireMessage;
import io.corduroy.harness.ArtemisClient;
import io.corduroy.harness.ArtemisClient.Packet;
import io.corduroy.harness.Await;
import io.corduroy.harness.CorePackets;
import io.corduroy.protocol.AdminVerb;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The packets of Artemis' Core clients. */
final class CoreInputs extends StreamSocketInputs {
    private static final byte[] LOGIN = join(greeting(), session(SESSION));
    private static final Map<String, Object> ANYCAST = Map.of("_AMQ_ROUTING_TYPE", (byte) 1);
    private static final String LONG_NAME = "€" + "x".repeat(8_000);
    private static final String LONG_FILTER = "a = '€" + "x".repeat(60_000) + "'";
    private static final String LONG_PASSWORD = "x".repeat(30_000);
    private static final String COMPRESSED = "_AMQ_LARGE_COMPRESSED";
    private static final long LAST_PING_MS = 3_600_000;

    @Override
    public Set<String> entryPoints() {
        return Stream.of(CoreRequest.class.getPermittedSubclasses())
                .map(Class::getSimpleName)
                .collect(Collectors.toSet());
    }

    @Override
    List<CostlyInput> ownInputs() {
        return List.of(
                input("Ping SubscribeTopology CheckFailover Reattach", "many before the login", CoreInputs::anonymous),
                input("CreateSession", "long texts, never closed", CoreInputs::sessions),
                input("Send", "the widest texts, maps and streams", CoreInputs::bodies),
                input("Send", "the most properties", CoreInputs::properties),
                input("Send", "small frames that inflate", CoreInputs::bombs),
                input("Send", "compressed bodies with large properties", CoreInputs::compressedWithProperties),
                input("Send", "management requests with large properties", CoreInputs::management),
                input("Send", "the most repeats of a large body", CoreInputs::repeats),
                input("Send ProducerCredit", "rejected in many sessions, and not awaited", CoreInputs::rejected),
                input("SendLarge SendChunk", "unfinished in many sessions", CoreInputs::uploads),
                input("Oversized", "many packets beyond the limit", CoreInputs::oversized),
                input("ProducerCredit", "for many addresses", CoreInputs::credit),
                input("QueryAddress QueryQueue", "many names", CoreInputs::queries),
                input("QueryQueue ForceDelivery", "behind a send that waits", CoreInputs::waitingResponses),
                input("CreateQueue CreateAddress", "long texts in many sessions", CoreInputs::createdInSessions)
                        .spoilingServer(),
                input("Acknowledge Expired Commit Rollback ConsumerCredit Signal", "the widest ranges", this::ranges),
                input("Xa", "branches that never end", CoreInputs::branches),
                input(
                                "CreateConsumer CloseConsumer DeleteQueue Metadata",
                                "long texts, never closed",
                                CoreInputs::neverClosed)
                        .spoilingServer());
    }

    @Override
    String protocol() {
        return "Core";
    }

    @Override
    InetSocketAddress address(Target target) {
        return target.artemisAddress();
    }

    @Override
    ByteBuffer script(String queue, int messages, int bodyBytes) {
        byte[] send = packet(71, SESSION, bodyBytes + 13, new byte[bodyBytes], head(queue, BYTES, ANYCAST), false);
        return ByteBuffer.wrap(join(LOGIN, repeat(messages, i -> send)));
    }

    @Override
    ByteBuffer browsers(String queue, int count) {
        return ByteBuffer.wrap(join(
                LOGIN,
                repeat(count, i -> join(createConsumer(SESSION, i, queue, "", true), unlimitedCredit(SESSION, i)))));
    }

    @Override
    ByteBuffer echoes(int count) {
        return ByteBuffer.wrap(join(LOGIN, repeat(count, i -> ping(-1))));
    }

    @Override
    ByteBuffer largestLogin() {
        return ByteBuffer.wrap(join(greeting(), session(SESSION, 132, "x".repeat(48_000), "", false, true)));
    }

    @Override
    void requireService(Target target, int bodyBytes) throws IOException {
        String queue = "served" + Long.toHexString(UUID.randomUUID().getLeastSignificantBits());
        try (ArtemisClient client = connect(target).logIn()) {
            client.must(send(SESSION, head(queue, BYTES, ANYCAST), new byte[bodyBytes]));
            client.must(createConsumer(SESSION, 0, queue, "", false));
            Packet first = client.must(unlimitedCredit(SESSION, 0));
            int received = first.type() == 75 ? first.fields().getInt(0) - 13 : 0;
            while (first.type() == 76 && received < bodyBytes) {
                received += client.next().fields().getInt(0);
            }
            assertThat(received).isEqualTo(bodyBytes);
        }
    }

    private static ArtemisClient connect(Target target) throws IOException {
        return new ArtemisClient(target.artemisAddress().getPort());
    }

    private static byte[] repeat(int count, IntFunction<byte[]> packets) {
        return join(IntStream.range(0, count).mapToObj(packets).toArray());
    }

    private static long channel(int number) {
        return SESSION + 1 + number;
    }

    private static byte[] longSession(int number) {
        return session(channel(number), 132, LONG_PASSWORD, LONG_NAME, false, true);
    }

    /** Writes without waiting for responses, until the server has read all, refuses one or closes the socket. Returns the error. */
    private static String flood(Target target, byte[] start, int count, IntFunction<byte[]> packets) throws Exception {
        try (ArtemisClient client = connect(target)) {
            new Thread(new FutureTask<>(() -> {
                        boolean open = client.write(start);
                        for (int i = 0; i < count && open; i++) {
                            open = client.write(packets.apply(i));
                        }
                        return client.write(ping(LAST_PING_MS));
                    }))
                    .start();
            for (Optional<Packet> next = client.read(); next.isPresent(); next = client.read()) {
                Packet packet = next.get();
                if (!packet.error().isEmpty()
                        || (packet.type() == 10 && packet.fields().getLong(0) == LAST_PING_MS)) {
                    return packet.error();
                }
            }
            return "";
        }
    }

    /** The server ends a connection that holds too much without an error packet, so that its client tries another node. */
    private static void untilCrowded(Target target, byte[] start, int count, IntFunction<byte[]> packets)
            throws Exception {
        assertThat(flood(target, start, count, packets))
                .satisfiesAnyOf(
                        error -> assertThat(error).isEmpty(),
                        error -> assertThat(error).containsAnyOf(CROWDED, "limit"));
    }

    private static void anonymous(Target target) throws Exception {
        byte[] all = join(ping(-1), packet(113, 0, false, 132), packet(-4, 1, false), packet(32, 1));
        assertThat(flood(target, greeting(), MANY, i -> all)).isEmpty();
    }

    private static void sessions(Target target) throws Exception {
        untilCrowded(target, greeting(), MANY, CoreInputs::longSession);
        untilCrowded(target, LOGIN, MANY, i -> session(channel(i)));
    }

    private static void bodies(Target target) throws Exception {
        Map<String, Object> entries = new HashMap<>();
        IntStream.range(0, 100_000).forEach(i -> entries.put(KafkaInputs.colliding(i) + (i >> 15), true));
        List<byte[]> sends = List.of(
                send(SESSION, head("texts", TEXT, ANYCAST), join(true, "€".repeat(LARGEST_BYTES / 2 - 3))),
                send(SESSION, head("maps", 5, ANYCAST), CorePackets.map(entries)),
                send(SESSION, head("streams", 6, ANYCAST), new byte[LARGEST_BYTES]),
                send(SESSION, head("unrouted", BYTES, Map.of()), new byte[LARGEST_BYTES]));
        AdminCalls.inParallel(16, 16, number -> {
            try (ArtemisClient client = connect(target).logIn()) {
                assertThat(client.call(sends.get(number % sends.size())).error())
                        .matches("|.*(limit|allow|large).*");
            }
        });
    }

    private static Map<String, Object> mostProperties(Object value) {
        Map<String, Object> properties = new HashMap<>(ANYCAST);
        IntStream.range(2, CoreWireMessage.MAX_PROPERTIES)
                .forEach(i -> properties.put("" + (char) (0x1000 + i), value));
        return properties;
    }

    private static void properties(Target target) throws Exception {
        byte[] send = send(SESSION, head("properties", BYTES, mostProperties(1)), new byte[0]);
        AdminCalls.inParallel(8, 8, number -> flood(target, LOGIN, Target.size(20, 200), i -> send));
    }

    private static void bombs(Target target) throws Exception {
        byte[] head = head("unrouted.bombs", BYTES, Map.of(COMPRESSED, true));
        byte[] tooLarge = send(SESSION, head, CorePackets.deflated(new byte[8 * LARGEST_BYTES]));
        byte[] largest = send(SESSION, head, CorePackets.deflated(new byte[LARGEST_BYTES]));
        AdminCalls.inParallel(8, 8, number -> {
            try (ArtemisClient client = connect(target).logIn()) {
                assertThat(client.call(join(tooLarge, largest, largest)).error())
                        .contains("max-message-size");
                assertThat(List.of(client.next().error(), client.next().error()))
                        .containsOnly("");
            }
        });
    }

    /** They wait behind messages that take long to inflate. */
    private static void compressedWithProperties(Target target) throws Exception {
        byte[] slow = send(
                SESSION,
                head("unrouted.compressed", BYTES, Map.of(COMPRESSED, true)),
                CorePackets.deflated(new byte[LARGEST_BYTES]));
        byte[] head = head("unrouted.compressed", BYTES, Map.of(COMPRESSED, true, "large", "€".repeat(1 << 20)));
        byte[] heavy = send(SESSION, head, CorePackets.deflated(new byte[1]));
        flood(target, join(LOGIN, repeat(30, i -> slow)), 60, i -> heavy);
    }

    private static void repeats(Target target) throws Exception {
        Map<String, Object> properties = new HashMap<>(ANYCAST);
        properties.putAll(Map.of("AMQ_SCHEDULED_REPEAT", 100, "AMQ_SCHEDULED_PERIOD", 3_600_000L));
        for (int bodyBytes : new int[] {Target.size(1_100_000, LARGEST_BYTES), 500_000}) {
            byte[] send = send(SESSION, head("repeated", BYTES, properties), new byte[bodyBytes]);
            AdminCalls.inParallel(4, 4, number -> {
                try (ArtemisClient client = connect(target).logIn()) {
                    assertThat(client.call(send).error()).isEmpty();
                }
            });
        }
    }

    /** A session keeps such a message, to learn when its destination has room. */
    private static void rejected(Target target) throws Exception {
        try (AdminCalls calls = new AdminCalls(target)) {
            calls.must(AdminVerb.QUEUE_CREATE, "name", "rejects", "max-messages", "1");
        }
        byte[] head = head("rejects", BYTES, ANYCAST);
        byte[] body = new byte[120_000];
        untilCrowded(
                target,
                LOGIN,
                1_500,
                i -> join(
                        session(channel(i)),
                        packet(79, channel(i), 1, "rejects"),
                        packet(71, channel(i), body.length + 13, body, head, false, -1L)));
    }

    private static void management(Target target) throws Exception {
        byte[] large = managementRequest("€".repeat(1 << 20));
        assertThat(flood(target, join(LOGIN, repeat(300, i -> managementRequest(""))), 60, i -> large))
                .isEmpty();
    }

    private static byte[] managementRequest(String padding) {
        Map<String, Object> properties = Map.of(
                "_AMQ_ResourceName", "broker",
                "_AMQ_OperationName", "createAddress",
                "JMSReplyTo", "queue://replies",
                "padding", padding);
        return send(SESSION, head("activemq.management", TEXT, properties), join(true, "[\"managed\"]"));
    }

    private static void uploads(Target target) throws Exception {
        byte[] heavy = head("unfinished", BYTES, mostProperties(true));
        assertThat(flood(target, LOGIN, 1_000, i -> join(session(channel(i)), packet(72, channel(i), heavy))))
                .contains("too many bytes");
        byte[] light = head("unfinished", BYTES, ANYCAST);
        untilCrowded(
                target,
                LOGIN,
                2_000,
                i -> join(
                        session(channel(i)),
                        packet(72, channel(i), light),
                        chunk(channel(i), new byte[100 << 10], false)));
    }

    private static void oversized(Target target) throws Exception {
        byte[] body = new byte[3 * LARGEST_BYTES];
        byte[] send = packet(71, SESSION, body.length + 13, body, head("skipped", BYTES, ANYCAST), false, -1L);
        assertThat(flood(target, LOGIN, 4, i -> send)).isEmpty();
    }

    private static void credit(Target target) throws Exception {
        assertThat(flood(target, LOGIN, MANY, i -> packet(79, SESSION, i % 2, i + LONG_NAME)))
                .isEmpty();
    }

    private static void queries(Target target) throws Exception {
        IntFunction<String> name = i -> i % 4 < 2 ? i + LONG_NAME : new UUID(i, i).toString();
        assertThat(flood(target, LOGIN, MANY / 2, i -> packet(i % 2 == 0 ? 45 : 49, SESSION, name.apply(i))))
                .isEmpty();
    }

    /** A session's responses keep their order, and a client without credit is slowed by the response to its send. */
    private static void waitingResponses(Target target) throws Exception {
        try (AdminCalls calls = new AdminCalls(target)) {
            calls.must(AdminVerb.QUEUE_CREATE, "name", "waits", "max-messages", "1", "overflow", "block");
        }
        IntFunction<byte[]> blocked = i -> {
            byte[] send = send(channel(i), head("waits", BYTES, ANYCAST), new byte[1]);
            return join(session(channel(i)), send, send);
        };
        int each = 4_000;
        for (IntFunction<byte[]> request : List.<IntFunction<byte[]>>of(
                i -> packet(45, channel(i), LONG_NAME), i -> packet(78, channel(i), 0L, 0L))) {
            int sessions = request.apply(0).length > 100 ? 4 : 600;
            untilCrowded(target, LOGIN, sessions, i -> {
                byte[] one = request.apply(i);
                return join(blocked.apply(i), repeat(each, same -> one));
            });
        }
    }

    /** A session remembers what it has created, for the consumer that follows. */
    private static void createdInSessions(Target target) throws Exception {
        untilCrowded(
                target,
                LOGIN,
                MANY,
                i -> join(
                        session(channel(i)),
                        createQueue(channel(i), "topic", "nonDurable." + i, LONG_FILTER, 0, false)));
        untilCrowded(
                target,
                LOGIN,
                MANY,
                i -> join(session(channel(i)), packet(-11, channel(i), LONG_NAME, sized(new byte[] {1}), true, true)));
        // The subscriptions are durable and can fill the memory for destinations, where the next client needs a queue.
        // The requests that the server has already read would fill it again.
        try (AdminCalls calls = new AdminCalls(target)) {
            Await.until(
                    "the flooding connections have ended",
                    () -> calls.must(AdminVerb.CONNECTION_LIST).stream()
                            .noneMatch(row -> "artemis".equals(row.get("protocol"))));
        }
        try (ArtemisClient client = connect(target).logIn()) {
            for (int i = 0; i < 10; i++) {
                client.must(packet(35, SESSION, "nonDurable." + i));
            }
        }
    }

    private void ranges(Target target) throws Exception {
        int count = Target.size(3_000, 10_000);
        String queue = fill(target, count, 1);
        try (ArtemisClient client = connect(target)) {
            client.must(join(greeting(), session(SESSION, 132, "", "", false, false)));
            client.must(createConsumer(SESSION, 0, queue, "", false));
            client.write(unlimitedCredit(SESSION, 0));
            for (boolean commits : List.of(false, true)) {
                long last = 0;
                for (int i = 0; i < count; i++) {
                    last = client.next().number();
                }
                client.must(packet(68, SESSION));
                byte[] acknowledge = packet(41, SESSION, 0L, last, false);
                byte[] expire = packet(42, SESSION, 0L, last);
                client.write(repeat(count, i -> join(acknowledge, expire)));
                client.must(commits ? packet(43, SESSION, 1L) : packet(44, SESSION, true));
                client.write(packet(67, SESSION));
            }
            client.must(packet(69, SESSION));
        }
    }

    private static void branches(Target target) throws Exception {
        untilCrowded(
                target,
                join(greeting(), session(SESSION, 132, "", "", true, false)),
                5 * MANY,
                i -> packet(i % 2 == 0 ? 51 : 39, SESSION, CorePackets.xid("%064d".formatted(i))));
    }

    private static void neverClosed(Target target) throws Exception {
        byte[] start = join(LOGIN, createQueue(SESSION, "costly", "costly", "", 1, false));
        List<IntFunction<byte[]>> requests = List.of(
                i -> createConsumer(SESSION, i, LONG_NAME + "::costly", "", false),
                i -> createConsumer(SESSION, i, "x::costly", LONG_FILTER, false),
                i -> createQueue(SESSION, "topic", "s" + i, LONG_FILTER, 0, true),
                i -> join(packet(74, SESSION, (long) i), packet(35, SESSION, i + LONG_NAME)),
                i -> packet(105, SESSION, string(i + LONG_NAME), string(LONG_NAME), true));
        for (IntFunction<byte[]> request : requests) {
            flood(target, start, 8_000, request);
        }
    }
}
