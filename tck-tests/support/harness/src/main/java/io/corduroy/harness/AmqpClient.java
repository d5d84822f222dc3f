package io.corduroy.harness;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.qpid.protonj2.buffer.ProtonBuffer;
import org.apache.qpid.protonj2.buffer.ProtonBufferAllocator;
import org.apache.qpid.protonj2.codec.CodecFactory;
import org.apache.qpid.protonj2.codec.Decoder;
import org.apache.qpid.protonj2.codec.Encoder;
import org.apache.qpid.protonj2.types.Binary;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.messaging.AmqpValue;
import org.apache.qpid.protonj2.types.messaging.Header;
import org.apache.qpid.protonj2.types.messaging.Source;
import org.apache.qpid.protonj2.types.messaging.Target;
import org.apache.qpid.protonj2.types.security.SaslCode;
import org.apache.qpid.protonj2.types.security.SaslInit;
import org.apache.qpid.protonj2.types.security.SaslOutcome;
import org.apache.qpid.protonj2.types.security.SaslPerformative;
import org.apache.qpid.protonj2.types.transport.Attach;
import org.apache.qpid.protonj2.types.transport.Begin;
import org.apache.qpid.protonj2.types.transport.Close;
import org.apache.qpid.protonj2.types.transport.DeliveryState;
import org.apache.qpid.protonj2.types.transport.Disposition;
import org.apache.qpid.protonj2.types.transport.Flow;
import org.apache.qpid.protonj2.types.transport.Open;
import org.apache.qpid.protonj2.types.transport.Role;
import org.apache.qpid.protonj2.types.transport.Transfer;
import org.jspecify.annotations.Nullable;

/** Sends AMQP 1.0 frames in any order, without threads. It tracks the session on channel 0. Needs {@code protonj2}. */
public final class AmqpClient implements AutoCloseable {
    /** The protocol header. */
    public static final long AMQP = 0x414d5150_00010000L;

    /** The header of the SASL layer. */
    public static final long SASL = 0x414d5150_03010000L;

    private static final int TIMEOUT_MS = 60_000;
    private static final int PAYLOAD_BYTES = 60_000;

    /** A received frame. The performative of a heartbeat is an empty string. */
    public record Frame(int sizeBytes, int channel, Object performative, Binary payload) {}

    /** A received message, with its first transfer. */
    public record Delivery(Transfer transfer, Binary bytes) {
        /** The first section of a type. */
        public <S> Optional<S> section(Class<S> type) {
            ProtonBuffer in = ProtonBufferAllocator.defaultAllocator().copy(bytes.asByteArray());
            while (in.isReadable()) {
                Object section = decode(CodecFactory.getDecoder(), in);
                if (type.isInstance(section)) {
                    return Optional.of(type.cast(section));
                }
            }
            return Optional.empty();
        }

        /** The body's value, with a star for each failed delivery. */
        public String show() {
            long failed = section(Header.class).map(Header::getDeliveryCount).orElse(0L);
            return section(AmqpValue.class).orElseThrow().getValue() + "*".repeat((int) failed);
        }
    }

    private final Socket socket;
    private final DataInputStream in;
    private final List<Frame> skipped = new ArrayList<>();
    private final Map<Long, Integer> deliveryCounts = new HashMap<>();
    private int nextDeliveryId;
    private int nextIncomingId;
    private int nextOutgoingId;

    /** Connects, and sends nothing. */
    public AmqpClient(InetSocketAddress address) throws IOException {
        this(new Socket(), address);
    }

    /** The same with an unconnected socket, for TLS. */
    public AmqpClient(Socket socket, InetSocketAddress address) throws IOException {
        this.socket = socket;
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TIMEOUT_MS);
        socket.setReceiveBufferSize(64 << 10);
        socket.connect(address);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    }

    /** Builds a session with a window for the server's transfers. */
    public static Begin begin(int window) {
        return new Begin().setNextOutgoingId(0).setIncomingWindow(window).setOutgoingWindow(Integer.MAX_VALUE);
    }

    /** Builds a sending link. */
    public static Attach sender(int handle, String address) {
        return link(handle, Role.SENDER).setInitialDeliveryCount(0).setTarget(new Target().setAddress(address));
    }

    /** Builds a receiving link. */
    public static Attach receiver(int handle, String address) {
        return link(handle, Role.RECEIVER).setSource(new Source().setAddress(address));
    }

    private static Attach link(int handle, Role role) {
        return new Attach()
                .setName("link" + handle)
                .setHandle(handle)
                .setRole(role)
                .setSource(new Source())
                .setTarget(new Target());
    }

    /** Builds the first transfer of a new delivery. */
    public Transfer transfer(int handle) {
        int id = nextDeliveryId++;
        return new Transfer()
                .setHandle(handle)
                .setDeliveryId(id)
                .setMessageFormat(0)
                .setDeliveryTag(ByteBuffer.allocate(Integer.BYTES).putInt(id).array());
    }

    /** Builds a flow that opens the session's window. */
    public Flow flow() {
        return new Flow()
                .setNextIncomingId(nextIncomingId)
                .setIncomingWindow(Integer.MAX_VALUE)
                .setNextOutgoingId(nextOutgoingId)
                .setOutgoingWindow(Integer.MAX_VALUE);
    }

    /** Builds a flow with credit beyond the deliveries that were read from the socket. */
    public Flow flow(long handle, long credit) {
        return flow().setHandle(handle).setLinkCredit(credit).setDeliveryCount(deliveryCounts.getOrDefault(handle, 0));
    }

    /** Builds a receiver's settlement. */
    public static Disposition settled(Delivery delivery, @Nullable DeliveryState state) {
        return new Disposition()
                .setRole(Role.RECEIVER)
                .setFirst(delivery.transfer().getDeliveryId())
                .setSettled(true)
                .setState(state);
    }

    /** Encodes a durable text message. */
    public static byte[] text(String body) {
        return encode(new Header().setDurable(true), new AmqpValue<>(body));
    }

    /** Encodes values, such as a message's sections. A byte array is copied as it is. */
    public static byte[] encode(Object... values) {
        ProtonBuffer out = ProtonBufferAllocator.defaultAllocator().allocate();
        for (Object value : values) {
            if (value instanceof byte[] bytes) {
                out.writeBytes(bytes);
            } else {
                Encoder encoder =
                        value instanceof SaslPerformative ? CodecFactory.getSaslEncoder() : CodecFactory.getEncoder();
                encoder.writeObject(out, encoder.newEncoderState(), value);
            }
        }
        return bytesOf(out);
    }

    /** Encodes a frame of a performative and its payload. */
    public static byte[] frame(int channel, Object... content) {
        byte[] body = encode(content);
        boolean sasl = content.length > 0 && content[0] instanceof SaslPerformative;
        return ByteBuffer.allocate(8 + body.length)
                .putInt(8 + body.length)
                .put((byte) 2)
                .put((byte) (sasl ? 1 : 0))
                .putChar((char) channel)
                .put(body)
                .array();
    }

    /** Encodes a protocol header. */
    public static byte[] header(long header) {
        return ByteBuffer.allocate(Long.BYTES).putLong(header).array();
    }

    /** Reads a protocol header. */
    public long readHeader() throws IOException {
        return in.readLong();
    }

    /** Runs SASL. The response of PLAIN is "\0user\0password". */
    public SaslCode authenticate(String mechanism, String response) throws IOException {
        write(header(SASL));
        readHeader();
        send(new SaslInit()
                .setMechanism(Symbol.valueOf(mechanism))
                .setInitialResponse(new Binary(response.getBytes(StandardCharsets.UTF_8))));
        return next(SaslOutcome.class).getCode();
    }

    /** Opens the connection and a session, after or without SASL. */
    public AmqpClient logIn() throws IOException {
        return logIn(new Open().setContainerId(UUID.randomUUID().toString()), begin(Integer.MAX_VALUE));
    }

    /** The same with these frames. */
    public AmqpClient logIn(Open open, Begin begin) throws IOException {
        write(header(AMQP));
        readHeader();
        send(open, begin);
        nextOutgoingId = (int) begin.getNextOutgoingId();
        nextDeliveryId = nextOutgoingId;
        nextIncomingId = (int) next(Begin.class).getNextOutgoingId();
        return this;
    }

    /** Attaches a link, and returns the response. If that lacks the server's terminus, a detach follows. */
    public Attach attach(Attach request) throws IOException {
        send(request);
        return next(Attach.class);
    }

    /** Writes performatives at once, on channel 0. Returns false if the connection is closed. */
    public boolean send(Object... performatives) throws IOException {
        return write(encode(Stream.of(performatives).map(each -> frame(0, each)).toArray()));
    }

    /** The same for any bytes. */
    public boolean write(byte[] bytes) throws IOException {
        try {
            socket.getOutputStream().write(bytes);
            return true;
        } catch (SocketException e) {
            return false;
        }
    }

    /** The same for a message or a part of one, in as many frames as it needs. Ignores credit. */
    public boolean write(Transfer transfer, byte[] payload) throws IOException {
        for (int from = 0; ; from += PAYLOAD_BYTES) {
            int to = Math.min(payload.length, from + PAYLOAD_BYTES);
            nextOutgoingId++;
            boolean open = write(frame(
                    0,
                    to < payload.length ? transfer.copy().setMore(true) : transfer,
                    Arrays.copyOfRange(payload, from, to)));
            if (!open || to == payload.length) {
                return open;
            }
        }
    }

    /** Sends a message, and returns the state in the next disposition. */
    public DeliveryState ask(Transfer transfer, byte[] message) throws IOException {
        write(transfer, message);
        return next(Disposition.class).getState();
    }

    /** Waits for the next message. The frames of several links must not interleave. */
    public Delivery receive() throws IOException {
        Frame frame = nextFrame(Transfer.class);
        Transfer first = (Transfer) frame.performative();
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.write(frame.payload().asByteArray());
        while (((Transfer) frame.performative()).getMore()) {
            frame = nextFrame(Transfer.class);
            all.write(frame.payload().asByteArray());
        }
        return new Delivery(first, new Binary(all.toByteArray()));
    }

    /** Waits for the next performative of a type, and keeps the others. */
    public <P> P next(Class<P> type) throws IOException {
        return type.cast(nextFrame(type).performative());
    }

    /** The same with its frame. */
    public Frame nextFrame(Class<?> type) throws IOException {
        return find(type).orElseThrow(() -> new EOFException("closed: " + lastError()));
    }

    /** Takes the performatives of a type that other calls have read and kept. */
    public <P> List<P> take(Class<P> type) {
        List<P> found = skipped.stream()
                .map(Frame::performative)
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
        skipped.removeIf(each -> type.isInstance(each.performative()));
        return found;
    }

    /** Waits until the server closes the socket. Returns "condition: description" if it has sent an error. */
    public String awaitClose() throws IOException {
        find(Void.class);
        return lastError();
    }

    private String lastError() {
        return take(Close.class).stream()
                .map(Close::getError)
                .filter(Objects::nonNull)
                .map(error -> error.getCondition() + ": " + error.getDescription())
                .findFirst()
                .orElse("");
    }

    private Optional<Frame> find(Class<?> type) throws IOException {
        long startNs = System.nanoTime();
        try {
            for (int i = 0; Duration.ofNanos(System.nanoTime() - startNs).toMillis() < TIMEOUT_MS; i++) {
                if (i == skipped.size()) {
                    skipped.add(read());
                }
                if (type.isInstance(skipped.get(i).performative())) {
                    return Optional.of(skipped.remove(i));
                }
            }
        } catch (EOFException | SocketException e) {
            return Optional.empty();
        }
        throw new IOException("no " + type.getSimpleName() + " has arrived");
    }

    private Frame read() throws IOException {
        int size = in.readInt();
        int offset = in.readUnsignedByte() * Integer.BYTES;
        Decoder decoder = in.readByte() == 0 ? CodecFactory.getDecoder() : CodecFactory.getSaslDecoder();
        int channel = in.readChar();
        in.skipNBytes(offset - 8L);
        byte[] bytes = new byte[size - offset];
        in.readFully(bytes);
        ProtonBuffer body = ProtonBufferAllocator.defaultAllocator().copy(bytes);
        Object performative = body.isReadable() ? decode(decoder, body) : "";
        if (channel == 0) {
            track(performative);
        }
        return new Frame(size, channel, performative, new Binary(bytesOf(body)));
    }

    private void track(Object performative) {
        if (performative instanceof Transfer transfer) {
            nextIncomingId++;
            deliveryCounts.merge(transfer.getHandle(), transfer.hasDeliveryTag() ? 1 : 0, Integer::sum);
        } else if (performative instanceof Flow flow && flow.hasHandle()) {
            deliveryCounts.put(flow.getHandle(), (int) flow.getDeliveryCount());
        } else if (performative instanceof Attach attach) {
            deliveryCounts.put(attach.getHandle(), (int) attach.getInitialDeliveryCount());
        }
    }

    private static Object decode(Decoder decoder, ProtonBuffer bytes) {
        return decoder.readObject(bytes, decoder.newDecoderState());
    }

    private static byte[] bytesOf(ProtonBuffer buffer) {
        byte[] bytes = new byte[buffer.getReadableBytes()];
        buffer.readBytes(bytes, 0, bytes.length);
        return bytes;
    }

    /** Closes the socket as a crash would. */
    @Override
    public void close() throws IOException {
        socket.close();
    }
}
