package io.corduroy.artemis;

import static io.corduroy.harness.CorePackets.BYTES;
import static io.corduroy.harness.CorePackets.SESSION;
import static io.corduroy.harness.CorePackets.chunk;
import static io.corduroy.harness.CorePackets.deflated;
import static io.corduroy.harness.CorePackets.greeting;
import static io.corduroy.harness.CorePackets.head;
import static io.corduroy.harness.CorePackets.join;
import static io.corduroy.harness.CorePackets.packet;
import static io.corduroy.harness.CorePackets.ping;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.read.ListAppender;
import io.corduroy.harness.ArtemisClient;
import io.corduroy.harness.ArtemisClient.Packet;
import io.corduroy.harness.CorePackets;
import io.corduroy.harness.Sizes;
import io.corduroy.server.EmbeddedBroker;
import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Bad input ends its own connection or request, and nothing else. The fixture checks that no memory stays charged. */
@Tag("slow")
class BadInputTest extends CoreFixture {
    private static final int MAX_MESSAGE_BYTES = 4 << 20;
    private static final Map<String, Object> ANYCAST = Map.of("_AMQ_ROUTING_TYPE", (byte) 1);
    private static final long LONG_LIFE_MS = 3_600_000;

    private final Logger logger = (Logger) LoggerFactory.getLogger("io.corduroy");
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private Session bystander;

    @BeforeEach
    void watch() throws JMSException {
        log.list = new CopyOnWriteArrayList<>();
        log.start();
        logger.addAppender(log);
        bystander = session();
    }

    @AfterEach
    void requireNoHarm() throws JMSException {
        Queue queue = bystander.createQueue(name + ".bystander");
        send(bystander, queue, "unharmed");
        assertThat(show(next(bystander.createConsumer(queue)))).isEqualTo("unharmed");
        logger.detachAppender(log);
        assertThat(internalErrors()).isEmpty();
    }

    private List<String> internalErrors() {
        return log.list.stream()
                .filter(event -> event.getLevel().isGreaterOrEqual(Level.ERROR) || event.getThrowableProxy() != null)
                .map(event ->
                        event.getFormattedMessage() + " " + ThrowableProxyUtil.asString(event.getThrowableProxy()))
                .toList();
    }

    private ArtemisClient client() throws IOException {
        return closing(new ArtemisClient(URI.create(url("")).getPort()));
    }

    private static void requireEnd(ArtemisClient client, byte[] input, String error) throws IOException {
        assertThat(client.call(input).error()).contains(error);
        assertThat(client.readToEnd()).allMatch(packet -> packet.channel() == 0);
    }

    Stream<Arguments> beforeTheLogin() {
        return Stream.of(
                arguments("before the login", CorePackets.send(SESSION, head("early", BYTES, Map.of()), new byte[1])),
                arguments("before the login", packet(45, SESSION, "early")),
                arguments("before the login", join(1 << 20)),
                arguments("a packet has -1 bytes", join(-1)),
                arguments("a packet has 8 bytes", join(8, 0L)),
                arguments("before Artemis 2.7", packet(112, 0, false)),
                arguments("cannot form a cluster", packet(113, 0, true, 132)),
                arguments("cannot join, replicate or federate", packet(125, 3)),
                arguments("cannot join, replicate or federate", packet(-16, 4)),
                arguments("the channel 1 is in use", CorePackets.session(1)));
    }

    @ParameterizedTest(name = "{index}: {0}")
    @MethodSource
    void beforeTheLogin(String error, byte[] input) throws IOException {
        requireEnd(client(), join(greeting(), input), error);
    }

    Stream<Arguments> afterTheLogin() {
        return Stream.of(
                arguments("gateway.max-message-size", join(Integer.MAX_VALUE)),
                arguments("type 99 is not supported", packet(99, SESSION)),
                arguments("cannot join, replicate or federate", packet(111, 0)),
                arguments("the channel 10 is in use", CorePackets.session(SESSION)),
                arguments("which is not open", CorePackets.send(77, head("q", BYTES, Map.of()), new byte[1])),
                arguments("does not fit", packet(45, SESSION, Integer.MAX_VALUE)),
                arguments("does not fit", packet(71, SESSION, Integer.MIN_VALUE)),
                arguments("odd number", packet(45, SESSION, 1, true)),
                arguments("limit is 8192", packet(45, SESSION, "x".repeat(8_193))),
                arguments(
                        "limit is 10000",
                        packet(72, SESSION, 0L, false, false, true, true, 0L, 0L, true, true, 10_001)));
    }

    @ParameterizedTest(name = "{index}: {0}")
    @MethodSource
    void afterTheLogin(String error, byte[] input) throws IOException {
        requireEnd(client().logIn(), input, error);
    }

    Stream<Arguments> onlyTheRequestFails() {
        byte[] compressed = head("q", BYTES, Map.of("_AMQ_LARGE_COMPRESSED", true, "_AMQ_ROUTING_TYPE", (byte) 1));
        byte[] half = chunk(SESSION, new byte[MAX_MESSAGE_BYTES / 2], false);
        byte[] last = chunk(SESSION, new byte[1], true);
        return Stream.of(
                arguments("before Artemis 2.7", CorePackets.session(11, 129, "", "", false, true)),
                arguments("same user and password", CorePackets.session(11, 132, "other", "", false, true)),
                arguments("message not sent", CorePackets.send(SESSION, compressed, new byte[9])),
                arguments(
                        "gateway.max-message-size",
                        CorePackets.send(SESSION, compressed, deflated(new byte[2 * MAX_MESSAGE_BYTES]))),
                arguments(
                        "gateway.max-message-size",
                        join(packet(72, SESSION, head("q", BYTES, Map.of())), half, half, last)),
                arguments("beginning of its body is missing", last),
                arguments(
                        "empty name",
                        CorePackets.send(
                                SESSION, head("q", BYTES, Map.of("", 1, "_AMQ_ROUTING_TYPE", (byte) 1)), new byte[0])),
                arguments("Core bridge", CorePackets.send(SESSION, head("q", 7, ANYCAST), new byte[0])),
                arguments("name", CorePackets.send(SESSION, head("", BYTES, ANYCAST), new byte[0])),
                arguments("does not exist", CorePackets.createConsumer(SESSION, 1, "missing", "", false)),
                arguments("selector", CorePackets.createQueue(SESSION, "topic", "s", "a = (", 0, false)),
                arguments("no longer assigned", packet(41, SESSION, 1L, 1L, true)));
    }

    @ParameterizedTest(name = "{index}: {0}")
    @MethodSource
    void onlyTheRequestFails(String error, byte[] input) throws IOException {
        ArtemisClient client = client().logIn();

        assertThat(client.call(input).error()).contains(error);

        client.must(CorePackets.send(SESSION, head(name, BYTES, ANYCAST), new byte[1]));
    }

    /** Only that packet ends the calls of a client that is closing its connection just then. */
    @Test
    void theServerSaysThatItEndsAConnection() throws IOException {
        EmbeddedBroker stopping = EmbeddedBroker.inMemory(Map.of("artemis.address", "127.0.0.1:0"));
        int port =
                URI.create("tcp://" + stopping.artemisAddress().orElseThrow()).getPort();
        try (ArtemisClient client = new ArtemisClient(port).logIn()) {
            stopping.close();

            assertThat(client.readToEnd())
                    .extracting(ArtemisClient.Packet::type)
                    .endsWith(11); // Disconnect
        }
    }

    @Test
    void anotherProtocolIsToldItsPort() throws IOException {
        requireEnd(client(), "CONNECT\n\n\0".getBytes(StandardCharsets.UTF_8), "stomp.address");
    }

    @Test
    void aSilentClientIsPingedAndThenClosedAfterItsTimeToLive() throws IOException {
        ArtemisClient client = client().logIn();

        client.write(ping(1_500));

        assertThat(client.readToEnd()).isNotEmpty().allMatch(packet -> packet.type() == 10);
    }

    /** The server's own pings measure the time: it sends three in a time to live. */
    @Test
    void aPingMayBeAMomentLate() throws IOException {
        ArtemisClient client = client().logIn();

        client.write(ping(150));

        for (int i = 0; i < 8; i++) {
            assertThat(client.read()).isPresent();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {5 << 20, 6 << 20, 64 << 20})
    void anOversizedPacketFailsOnlyItsSend(int minLargeBytes) throws JMSException {
        Connection connection = connect("callTimeout=10000&minLargeMessageSize=" + minLargeBytes);
        Session session = connection.createSession();
        Session transacted = connection.createSession(Session.SESSION_TRANSACTED);
        BytesMessage message = session.createBytesMessage();
        message.writeBytes(new byte[11 << 20]);

        assertThatThrownBy(() -> session.createProducer(queue()).send(message))
                .hasMessageContaining("gateway.max-message-size");
        message.reset();
        transacted.createProducer(queue()).send(message);
        assertThatThrownBy(transacted::commit).hasMessageContaining("gateway.max-message-size");

        send(session, queue(), "a");
        assertThat(rest()).containsExactly("a");
    }

    @Test
    void theServerPingsByItself() throws IOException {
        ArtemisClient client = client().logIn();

        client.write(join(ping(300), ping(LONG_LIFE_MS)));

        for (int i = 0; i < 4; i++) { // two are responses
            assertThat(client.read().orElseThrow().type()).isEqualTo(10);
        }
    }

    /** {@code -Dcore.seeds=N} tries more. */
    @Test
    void randomPacketsOfALoggedInClient() throws IOException {
        for (int seed = 0; seed < Integer.getInteger("core.seeds", Sizes.of(60, 1_000)); seed++) {
            RandomPackets random = new RandomPackets(seed);
            try (ArtemisClient client = new ArtemisClient(URI.create(url("")).getPort()).logIn()) {
                client.write(random.prologue());
                for (int round = 0; round < 12; round++) {
                    client.write(random.wellFormed(6));
                    untilPong(client).forEach(random::onReceived);
                }
                client.write(random.damaged());
                client.endOutput();
                client.readToEnd();
            }
            assertThat(internalErrors()).as("seed " + seed).isEmpty();
        }
    }

    private static List<Packet> untilPong(ArtemisClient client) throws IOException {
        client.write(ping(LONG_LIFE_MS));
        List<Packet> packets = new ArrayList<>();
        for (Optional<Packet> next = client.read();
                next.isPresent() && next.get().type() != 10;
                next = client.read()) {
            packets.add(next.get());
        }
        return packets;
    }
}
