package io.corduroy.scale.isolation;

import static io.corduroy.harness.AmqpClient.encode;
import static io.corduroy.harness.AmqpClient.frame;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.AmqpClient;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.qpid.protonj2.types.Binary;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.messaging.Accepted;
import org.apache.qpid.protonj2.types.messaging.AmqpValue;
import org.apache.qpid.protonj2.types.messaging.ApplicationProperties;
import org.apache.qpid.protonj2.types.messaging.Data;
import org.apache.qpid.protonj2.types.messaging.Header;
import org.apache.qpid.protonj2.types.messaging.Released;
import org.apache.qpid.protonj2.types.messaging.Source;
import org.apache.qpid.protonj2.types.messaging.TerminusDurability;
import org.apache.qpid.protonj2.types.security.SaslCode;
import org.apache.qpid.protonj2.types.transactions.TransactionalState;
import org.apache.qpid.protonj2.types.transport.Attach;
import org.apache.qpid.protonj2.types.transport.Close;
import org.apache.qpid.protonj2.types.transport.Detach;
import org.apache.qpid.protonj2.types.transport.Disposition;
import org.apache.qpid.protonj2.types.transport.End;
import org.apache.qpid.protonj2.types.transport.Flow;
import org.apache.qpid.protonj2.types.transport.Open;
import org.apache.qpid.protonj2.types.transport.Performative;
import org.apache.qpid.protonj2.types.transport.Role;
import org.apache.qpid.protonj2.types.transport.Transfer;

/** The frames of AMQP clients. */
final class AmqpInputs extends StreamSocketInputs {
    private static final int PAYLOAD_BYTES = 60_000;
    private static final String LONGEST = "€" + "x".repeat(PAYLOAD_BYTES);

    @Override
    public Set<String> entryPoints() {
        return Stream.concat(
                        Stream.of("SASL"),
                        Stream.of(Performative.PerformativeType.values()).map(Enum::name))
                .collect(Collectors.toSet());
    }

    @Override
    List<CostlyInput> ownInputs() {
        return List.of(
                input("OPEN", "the most nested values", AmqpInputs::nested),
                input("SASL", "the longest passwords", AmqpInputs::passwords),
                input("TRANSFER", "the most properties and values", AmqpInputs::values),
                input("TRANSFER", "unfinished on many links", AmqpInputs::interleaved),
                input("DISPOSITION FLOW DETACH END CLOSE", "the widest ranges", this::ranges),
                input("FLOW", "the smallest frames and windows", this::windows),
                input("BEGIN ATTACH", "long texts, never closed", AmqpInputs::neverClosed)
                        .spoilingServer());
    }

    @Override
    String protocol() {
        return "AMQP";
    }

    @Override
    InetSocketAddress address(Target target) {
        return target.amqpAddress();
    }

    private static ByteBuffer afterLogin(Stream<byte[]> frames) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.writeBytes(encode(
                AmqpClient.header(AmqpClient.AMQP), frame(0, open()), frame(0, AmqpClient.begin(Integer.MAX_VALUE))));
        frames.forEach(all::writeBytes);
        return ByteBuffer.wrap(all.toByteArray());
    }

    private static Open open() {
        return new Open().setContainerId("costly");
    }

    private static Flow flow() {
        return new Flow()
                .setNextIncomingId(0)
                .setIncomingWindow(Integer.MAX_VALUE)
                .setNextOutgoingId(0)
                .setOutgoingWindow(1);
    }

    private static Transfer transfer(int handle, int id) {
        return new Transfer()
                .setHandle(handle)
                .setDeliveryId(id)
                .setDeliveryTag(new byte[1])
                .setMessageFormat(0)
                .setSettled(true);
    }

    private static byte[] message(int bodyBytes) {
        return encode(new Header().setDurable(true), new Data(new byte[bodyBytes]));
    }

    @Override
    ByteBuffer script(String queue, int messages, int bodyBytes) {
        byte[] message = message(bodyBytes);
        List<byte[]> frames = new ArrayList<>(List.of(frame(0, AmqpClient.sender(0, queue))));
        for (int id = 0; id < messages; id++) {
            for (int from = 0; from < message.length; from += PAYLOAD_BYTES) {
                int to = Math.min(message.length, from + PAYLOAD_BYTES);
                frames.add(
                        frame(0, transfer(0, id).setMore(to < message.length), Arrays.copyOfRange(message, from, to)));
            }
        }
        return afterLogin(frames.stream());
    }

    @Override
    ByteBuffer browsers(String queue, int count) {
        return afterLogin(IntStream.range(0, count)
                .mapToObj(i -> encode(
                        frame(0, browser(i, queue)),
                        frame(0, flow().setHandle(i).setDeliveryCount(0).setLinkCredit(Integer.MAX_VALUE)))));
    }

    private static Attach browser(int handle, String queue) {
        return AmqpClient.receiver(handle, queue)
                .setSource(new Source().setAddress(queue).setDistributionMode(Symbol.valueOf("copy")));
    }

    @Override
    ByteBuffer echoes(int count) {
        return afterLogin(Collections.nCopies(count, frame(0, flow().setEcho(true))).stream());
    }

    @Override
    ByteBuffer largestLogin() {
        return ByteBuffer.wrap(encode(AmqpClient.header(AmqpClient.AMQP), frame(0, open().setHostname(LONGEST))));
    }

    @Override
    void requireService(Target target, int bodyBytes) throws IOException {
        assertThat(roundTrip(target, message(bodyBytes))).isGreaterThan(bodyBytes);
    }

    /** Returns the size of the delivery. */
    private static int roundTrip(Target target, byte[] message) throws IOException {
        try (AmqpClient client = logIn(target)) {
            String queue = "served" + UUID.randomUUID();
            client.attach(AmqpClient.sender(0, queue));
            assertThat(client.ask(client.transfer(0), message)).isInstanceOf(Accepted.class);
            client.attach(AmqpClient.receiver(1, queue));
            client.send(client.flow(1, 1));
            int bytes = 0;
            for (boolean more = true; more; ) {
                AmqpClient.Frame frame = client.nextFrame(Transfer.class);
                bytes += frame.payload().getLength();
                more = ((Transfer) frame.performative()).getMore();
            }
            return bytes;
        }
    }

    static AmqpClient logIn(Target target) throws IOException {
        return new AmqpClient(target.amqpAddress()).logIn();
    }

    /** Lists with equal hash codes have no order, so a map of them takes quadratic time. */
    private static void nested(Target target) throws Exception {
        IdentityHashMap<Object, Object> colliding = new IdentityHashMap<>();
        for (int i = 0; i < 3_000; i++) {
            colliding.put(List.of(i, -31 * i), true);
        }
        byte[] frames = encode(
                AmqpClient.header(AmqpClient.AMQP),
                frame(0, open().setProperties(Map.of(Symbol.valueOf("a"), colliding))),
                frame(0, new Close()));
        AdminCalls.inParallel(20, Target.size(20, 1_000), number -> {
            try (AmqpClient client = new AmqpClient(target.amqpAddress())) {
                client.write(frames);
                client.readHeader();
                assertThat(client.awaitClose()).contains("decode-error", "values");
            }
        });
    }

    private static void passwords(Target target) throws Exception {
        AdminCalls.inParallel(100, Target.size(200, 2_000), number -> {
            try (AmqpClient client = new AmqpClient(target.amqpAddress())) {
                assertThat(client.authenticate("PLAIN", "\0ann\0" + LONGEST)).isEqualTo(SaslCode.AUTH);
            }
        });
    }

    private static void values(Target target) throws Exception {
        Map<String, Object> properties = new HashMap<>();
        for (int i = 0; i < 10_000; i++) {
            properties.put(KafkaInputs.colliding(i), true);
        }
        for (byte[] message : List.of(
                encode(new ApplicationProperties(properties), new AmqpValue<>("")),
                encode(Collections.nCopies(10_000, new Data(new byte[1])).toArray()),
                encode(new AmqpValue<>(Collections.nCopies(200_000, "x".repeat(39)))),
                encode(new AmqpValue<>(Collections.nCopies(LARGEST_BYTES / 2, true))))) {
            AdminCalls.inParallel(
                    4, 4, number -> assertThat(roundTrip(target, message)).isGreaterThanOrEqualTo(message.length));
        }
    }

    private static void interleaved(Target target) throws IOException {
        try (AmqpClient client = logIn(target)) {
            for (int i = 0; i < 20; i++) {
                client.attach(AmqpClient.sender(i, "costly"));
                client.write(client.transfer(i).setMore(true), new byte[LARGEST_BYTES / 2]);
            }
            assertThat(client.next(Detach.class).getError().getDescription()).contains("unfinished");
        }
        TransactionalState state = new TransactionalState().setTxnId(new Binary(new byte[PAYLOAD_BYTES]));
        assertThat(untilClosed(
                        target,
                        i -> encode(
                                frame(0, AmqpClient.sender(i, "")),
                                frame(0, transfer(i, i).setMore(true).setState(state)))))
                .contains("32 bytes");
        state.setTxnId(new Binary(new byte[32]));
        byte[] tag = new byte[PAYLOAD_BYTES];
        assertThat(untilClosed(
                        target,
                        i -> encode(
                                frame(0, AmqpClient.sender(i, "")),
                                frame(
                                        0,
                                        transfer(i, i)
                                                .setDeliveryTag(tag)
                                                .setMore(true)
                                                .setState(state)))))
                .containsAnyOf(CROWDED, "tag");
    }

    private void ranges(Target target) throws Exception {
        int count = Target.size(3_000, 20_000);
        try (AmqpClient client = logIn(target)) {
            client.attach(AmqpClient.receiver(0, fill(target, count, 1)));
            client.send(client.flow(0, 0xffff_ffffL));
            for (int i = 0; i < count; i++) {
                client.receive();
            }
            Disposition all =
                    new Disposition().setRole(Role.RECEIVER).setFirst(0).setLast(Integer.MAX_VALUE);
            client.send(Collections.nCopies(MANY, all).toArray());
            client.send(all.setSettled(true).setState(Released.getInstance()));
            for (int i = 0; i < count; i++) {
                client.receive();
            }
            client.send(new Detach().setHandle(0), new End(), new Close());
            assertThat(client.awaitClose()).isEmpty();
        }
    }

    private void windows(Target target) throws Exception {
        String queue = fill(target, 1, LARGEST_BYTES);
        try (AmqpClient client =
                new AmqpClient(target.amqpAddress()).logIn(open().setMaxFrameSize(512), AmqpClient.begin(0))) {
            client.send(browser(0, queue), client.flow(0, 1));
            assertThat(client.receive().bytes().getLength()).isGreaterThan(LARGEST_BYTES);
            for (int i = 1; i < 40; i++) {
                client.send(browser(i, queue), client.flow(i, 1).setIncomingWindow(0));
            }
            for (int i = 0; i < 40; i++) {
                client.next(Attach.class);
            }
            requireService(target, 100_000);
            client.send(client.flow());
            for (int ended = 1; ended < 40; ) {
                ended += client.next(Transfer.class).getMore() ? 0 : 1;
            }
        }
    }

    private static void neverClosed(Target target) throws IOException {
        Source durable = new Source().setAddress("topic://costly").setDurable(TerminusDurability.UNSETTLED_STATE);
        for (IntFunction<byte[]> frames : List.<IntFunction<byte[]>>of(
                i -> frame(i + 1, AmqpClient.begin(1)),
                i -> frame(0, AmqpClient.sender(i, "costly")),
                i -> frame(0, AmqpClient.receiver(i, "costly")),
                i -> frame(0, AmqpClient.receiver(i, "")),
                i -> frame(0, AmqpClient.receiver(i, "").setSource(durable).setName(LONGEST + i)))) {
            assertThat(untilClosed(target, frames)).contains(CROWDED);
        }
    }

    /** Returns the error. */
    private static String untilClosed(Target target, IntFunction<byte[]> frames) throws IOException {
        try (AmqpClient client = logIn(target)) {
            for (int from = 0; from < 60_000; from += 50) {
                client.write(
                        encode(IntStream.range(from, from + 50).mapToObj(frames).toArray()));
                client.send(client.flow().setEcho(true));
                while (client.next(Flow.class).hasHandle()) {
                    client.take(Attach.class);
                }
                client.take(Performative.class);
            }
            return "";
        } catch (EOFException closed) {
            return String.valueOf(closed.getMessage());
        }
    }
}
