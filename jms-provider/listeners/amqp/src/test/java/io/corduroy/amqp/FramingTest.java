package io.corduroy.amqp;

import static io.corduroy.harness.AmqpClient.encode;
import static io.corduroy.harness.AmqpClient.frame;
import static io.corduroy.harness.AmqpClient.receiver;
import static io.corduroy.harness.AmqpClient.sender;
import static io.corduroy.harness.AmqpClient.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.corduroy.harness.AmqpClient;
import io.corduroy.server.EmbeddedBroker;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.qpid.protonj2.types.Binary;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.messaging.Accepted;
import org.apache.qpid.protonj2.types.security.SaslChallenge;
import org.apache.qpid.protonj2.types.security.SaslCode;
import org.apache.qpid.protonj2.types.security.SaslInit;
import org.apache.qpid.protonj2.types.security.SaslOutcome;
import org.apache.qpid.protonj2.types.security.SaslResponse;
import org.apache.qpid.protonj2.types.transport.End;
import org.apache.qpid.protonj2.types.transport.Open;
import org.apache.qpid.protonj2.types.transport.SessionError;
import org.apache.qpid.protonj2.types.transport.Transfer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The handshake, and frames that break the rules. */
class FramingTest extends ListenerFixture {
    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits.replace(" ", ""));
    }

    private static byte[] nestedLists(int depth) {
        ByteBuffer all = ByteBuffer.allocate(9 * depth + 1);
        while (all.remaining() > 1) {
            all.put((byte) 0xd0).putInt(all.remaining() - 4).putInt(1);
        }
        return all.put((byte) 0x40).array();
    }

    static Stream<Arguments> badFrames() {
        String framing = "amqp:connection:framing-error";
        String decode = "amqp:decode-error";
        return Stream.of(
                arguments("too short", hex("00000004 02000000"), framing),
                arguments("too long", hex("7fffffff 02000000"), framing),
                arguments("size beyond 31 bits", hex("ffffffff 02000000"), framing),
                arguments("offset in the header", hex("00000008 01000000"), framing),
                arguments("unknown type", hex("00000008 02070000"), framing),
                arguments("no session", frame(5, new End()), framing),
                arguments("no performative", frame(0, "text"), decode),
                arguments("no mandatory fields", frame(0, hex("005312 45")), decode),
                arguments("declared size", frame(0, hex("005312 d0 7fffffff 00000001")), decode),
                arguments("declared count", frame(0, hex("d0 00000004 7ffffff0")), decode),
                arguments("declared inner size", frame(0, hex("c0 06 01 b0 7ffffff0")), decode),
                arguments("array of empty elements", frame(0, hex("f0 00000005 7ffffff0 44")), decode),
                arguments("nested lists", frame(0, nestedLists(7_000)), decode),
                arguments("nested descriptors", frame(0, new byte[60_000]), decode),
                arguments("second open", frame(0, new Open().setContainerId("c")), "amqp:illegal-state"),
                arguments("second attach", frame(0, sender(0, "q")), "amqp:session:handle-in-use"),
                arguments("a receiver's transfer", frame(0, new Transfer().setHandle(0)), "amqp:not-allowed"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("badFrames")
    void badInputEndsItsConnectionAlone(String name, byte[] bytes, String condition) throws Exception {
        AmqpClient other = attached(sender(0, queue));
        AmqpClient client = attached(receiver(0, queue));

        client.write(bytes);

        assertThat(client.awaitClose()).as(name).startsWith(condition);
        assertThat(other.ask(other.transfer(0), text("a"))).isInstanceOf(Accepted.class);
    }

    @Test
    void anUnknownHandleEndsOnlyItsSession() throws Exception {
        AmqpClient client = attached();

        client.send(client.flow(4, 1), receiver(0, queue), new End(), AmqpClient.begin(1), receiver(0, queue));

        assertThat(client.next(End.class).getError().getCondition()).isEqualTo(SessionError.UNATTACHED_HANDLE);
        assertThat(drain(client, 0)).isEmpty();
    }

    @Test
    void anotherProtocolGetsTheSupportedHeader() throws Exception {
        AmqpClient client = raw();

        client.write(hex("414d5150 00000901"));

        assertThat(client.readHeader()).isEqualTo(AmqpClient.SASL);
        assertThat(client.awaitClose()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "ANONYMOUS,trace,OK",
        "PLAIN,/u/p,OK",
        "PLAIN,u/u/p,OK",
        "PLAIN,other/u/p,AUTH",
        "PLAIN,u,AUTH",
        "EXTERNAL,'',AUTH",
        "CRAM-MD5,'',AUTH"
    })
    void takesOnlyOfferedMechanismsAndWellFormedResponses(String mechanism, String response, SaslCode code)
            throws Exception {
        assertThat(raw().authenticate(mechanism, response.replace('/', '\0'))).isEqualTo(code);
    }

    @Test
    void asksForAMissingPlainResponse() throws Exception {
        AmqpClient client = raw();
        client.write(encode(
                AmqpClient.header(AmqpClient.SASL), frame(0, new SaslInit().setMechanism(Symbol.valueOf("PLAIN")))));
        client.readHeader();
        client.next(SaslChallenge.class);

        client.send(new SaslResponse().setResponse(new Binary(new byte[] {0, 'u', 0, 'p'})));

        assertThat(client.next(SaslOutcome.class).getCode()).isEqualTo(SaslCode.OK);
        assertThat(client.logIn().attach(receiver(0, queue)).getSource()).isNotNull();
    }

    @Test
    void sendsHeartbeatsOnRequest() throws Exception {
        AmqpClient client = raw().logIn(new Open().setContainerId(queue).setIdleTimeout(50), AmqpClient.begin(1));

        assertThat(client.nextFrame(String.class).sizeBytes()).isEqualTo(8);
    }

    @Test
    void aClientThatNeedsALoginAndSkipsSaslGetsItsHeader(@TempDir Path directory) throws Exception {
        Map<String, String> settings = Map.of(
                "amqp.address",
                "127.0.0.1:0",
                "login.users",
                Files.createFile(directory.resolve("users")).toString());
        try (EmbeddedBroker secured = EmbeddedBroker.inMemory(settings);
                AmqpClient client = new AmqpClient(new InetSocketAddress(
                        InetAddress.getLoopbackAddress(),
                        URI.create("amqp://" + secured.amqpAddress().orElseThrow())
                                .getPort()))) {
            client.write(AmqpClient.header(AmqpClient.AMQP));

            assertThat(client.readHeader()).isEqualTo(AmqpClient.SASL);
            assertThat(client.awaitClose()).isEmpty();
        }
    }
}
