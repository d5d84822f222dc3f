package io.corduroy.scale.isolation;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.codec.ProtocolCodec;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.BodyType;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.ProtocolVersion;
import io.corduroy.transport.codec.FrameOutput;
import io.corduroy.transport.codec.MalformedFrameException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** A client that sends any frames it likes, attached to partition 1. Its session 1 is the one that sends. */
final class FramePeer extends Peer {
    /** The request ID of all requests whose responses are only counted. */
    static final long ID = 1;

    static final int LANE = 4;
    static final String CLOSED = "closed";

    private static final long LAST_ID = Long.MAX_VALUE;
    private static final ProtocolCodec CODEC = ProtocolCodec.ofClient(Integer.MAX_VALUE);
    private static final AtomicLong INSTANCES = new AtomicLong();

    final ServerFrame.Welcome welcome;
    final long client;
    private long producer;
    private long sequence;

    FramePeer(Target target) throws IOException {
        this(target, "");
    }

    FramePeer(Target target, String token) throws IOException {
        super(target.clientAddress());
        ClientInstanceId instance = new ClientInstanceId(1, INSTANCES.incrementAndGet());
        int version = ProtocolVersion.NEWEST;
        welcome = call(
                new ClientFrame.Hello(version, version, instance, "", "", token, 0, false, "x".repeat(3_000)),
                ServerFrame.Welcome.class);
        client = call(new ClientFrame.Attach(1, ID), ServerFrame.Attached.class).client();
        call(new ClientFrame.Resumed(1, ID), ServerFrame.Done.class);
    }

    static ByteBuffer message(int bodyBytes) {
        return MessageEncoder.encode(new MessageFields().body(BodyType.BYTES, ByteBuffer.allocate(bodyBytes)));
    }

    /** A consumer of a queue, in a session of the same number. */
    static OpenConsumer consumer(int id, int queue, int credit, List<LaneRange> claims) {
        return new OpenConsumer(
                1,
                ID,
                id,
                id,
                queue,
                SubscriptionSpec.OF_QUEUE,
                "",
                credit,
                OpenConsumer.Mode.SHARED,
                claims,
                Map.of());
    }

    int open(DestinationName.Kind kind, String name) throws IOException {
        return call(
                        new ClientFrame.OpenDestination(1, ID, new DestinationName(kind, name), true),
                        ServerFrame.DestinationOpened.class)
                .destinationId();
    }

    int queue(String name) throws IOException {
        return open(DestinationName.Kind.QUEUE, name);
    }

    int stream(String name) throws IOException {
        call(
                new ClientFrame.Admin(0, ID, "topic.create", Map.of("name", name, "stream", "true")),
                ServerFrame.Rows.class);
        return open(DestinationName.Kind.TOPIC, name);
    }

    long producer() throws IOException {
        if (producer == 0) {
            producer = call(new ClientFrame.OpenProducer(1, ID, 1, 0), ServerFrame.ProducerOpened.class)
                    .producer();
        }
        return producer;
    }

    /** Sends copies of a persistent message, in a transaction unless that is 0. */
    Tally send(int destination, int count, long transaction, ByteBuffer message) throws IOException {
        return send(destination, count, transaction, any -> message);
    }

    Tally send(int destination, int count, long transaction, IntFunction<ByteBuffer> messages) throws IOException {
        long from = producer();
        return flood(
                count,
                i -> new ClientFrame.Send(
                        1,
                        from,
                        ++sequence,
                        destination,
                        transaction,
                        true,
                        false,
                        LANE,
                        1,
                        0,
                        0,
                        "",
                        0,
                        Origin.HERE,
                        messages.apply(i),
                        false));
    }

    /** Sends runs with the most messages. */
    Tally sendRuns(int destination, int count, ByteBuffer message) throws IOException {
        long from = producer();
        return flood(
                count,
                i -> new ClientFrame.SendRun(IntStream.range(0, ClientFrame.SendRun.MAX_SENDS)
                        .mapToObj(each -> new ClientFrame.Send(
                                1,
                                from,
                                ++sequence,
                                destination,
                                0,
                                true,
                                false,
                                LANE,
                                1,
                                0,
                                0,
                                "",
                                0,
                                Origin.HERE,
                                message,
                                false))
                        .toList()));
    }

    /** Sends a frame and skips to the next response of a type. */
    <T> T call(Frame frame, Class<T> type) throws IOException {
        write(encode(1, i -> frame));
        return next(type);
    }

    <T> T next(Class<T> type) throws IOException {
        while (true) {
            Frame frame = next().orElseThrow(() -> new IOException("closed instead of " + type.getSimpleName()));
            if (type.isInstance(frame)) {
                return type.cast(frame);
            }
            if (frame instanceof ServerFrame.Failed || frame instanceof ServerFrame.Refused) {
                throw new IOException(frame + " instead of " + type.getSimpleName());
            }
        }
    }

    Tally ask(Frame... frames) throws IOException {
        return flood(frames.length, i -> frames[i]);
    }

    /** Sends frames without waiting, and counts the responses until the partition has applied all of them. */
    Tally flood(int count, IntFunction<Frame> frames) throws IOException {
        return flood(count, 0, frames);
    }

    /** The same, but it also waits for so many responses to requests with {@link #ID}. */
    Tally flood(int count, int responses, IntFunction<Frame> frames) throws IOException {
        // Sends are confirmed at the end of a turn, so a second round trip follows the first.
        Frame last = new ClientFrame.CloseSession(1, LAST_ID, Integer.MAX_VALUE);
        ByteBuffer bytes = encode(count + 1, i -> i < count ? frames.apply(i) : last);
        Thread writer = new Thread(() -> write(bytes), "flood");
        writer.setDaemon(true);
        writer.start();
        Tally tally = new Tally();
        int missing = responses;
        for (int ends = 0; ends < 2 || missing > 0; ) {
            Frame frame = next().orElse(null);
            if (frame == null) {
                return tally.add(CLOSED, 1);
            }
            long requestId = frame instanceof ServerFrame response ? response.requestId() : 0;
            missing -= requestId == ID ? 1 : 0;
            if (requestId != LAST_ID) {
                count(frame, tally);
            } else if (++ends == 1) {
                write(encode(1, i -> last));
            }
        }
        return tally;
    }

    /** Deliveries and notices are not counted, since their number depends on timing. */
    private static void count(Frame frame, Tally tally) {
        if (frame instanceof ServerFrame.Failed failed) {
            tally.add(failed.code().name(), 1);
        } else if (frame instanceof ServerFrame.Refused refused) {
            tally.add(refused.code().name(), 1);
        } else if (frame instanceof ServerFrame.SendRejected rejected) {
            tally.add(rejected.code().name(), 1);
        } else if (frame instanceof ServerFrame.SendConfirmed sent) {
            tally.add("SendConfirmed", (int) (sent.lastSequence() - sent.firstSequence() + 1));
        } else if (frame instanceof ServerFrame response && response.requestId() != 0) {
            tally.add(frame.getClass().getSimpleName(), 1);
        }
    }

    private Optional<Frame> next() throws IOException {
        Optional<ByteBuffer> bytes = read();
        try {
            return bytes.isEmpty() ? Optional.empty() : Optional.of(CODEC.decode(bytes.get()));
        } catch (MalformedFrameException e) {
            throw new IOException(e);
        }
    }

    static ByteBuffer encode(int count, IntFunction<Frame> frames) {
        Output out = new Output();
        for (int i = 0; i < count; i++) {
            int start = out.bytes.position();
            out.writeInt(0);
            CODEC.encode(frames.apply(i), out);
            out.bytes.putInt(start, out.bytes.position() - start - Integer.BYTES);
        }
        return out.bytes.flip();
    }

    private static final class Output implements FrameOutput {
        ByteBuffer bytes = ByteBuffer.allocate(256);

        private ByteBuffer room(int count) {
            if (bytes.remaining() < count) {
                bytes = ByteBuffer.allocate(Math.max(bytes.position() + count + 256, 2 * bytes.capacity()))
                        .put(bytes.flip());
            }
            return bytes;
        }

        @Override
        public void writeByte(int value) {
            room(1).put((byte) value);
        }

        @Override
        public void writeShort(int value) {
            room(Short.BYTES).putShort((short) value);
        }

        @Override
        public void writeInt(int value) {
            room(Integer.BYTES).putInt(value);
        }

        @Override
        public void writeLong(long value) {
            room(Long.BYTES).putLong(value);
        }

        @Override
        public void writeBytes(byte[] source, int offset, int length) {
            room(length).put(source, offset, length);
        }

        @Override
        public void writePayload(ByteBuffer payload) {
            room(payload.remaining()).put(payload.duplicate());
        }
    }
}
