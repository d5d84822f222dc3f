package io.corduroy.scale;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.codec.ProtocolCodec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.BodyType;
import io.corduroy.protocol.message.MessageBatch;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.ProtocolVersion;
import io.corduroy.transport.CloseReason;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.LinkOptions;
import io.corduroy.transport.TcpTransport;
import io.corduroy.transport.loop.Loops;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.LongFunction;

/** Fills a stream on partition 1 with batch appends. Each message begins with its offset, and is 1 ms after the previous one. */
final class BatchSender implements LinkHandler<Frame>, AutoCloseable {
    static final long FIRST_TIMESTAMP_MS = 1_700_000_000_000L;
    static final int BODY_BYTES = 100;

    private static final int PER_BATCH = 1_000;
    private static final int WINDOW = 32;

    private final BlockingQueue<Frame> responses = new LinkedBlockingQueue<>();
    private final Loops loops = Loops.start("fill", 1);
    private final Link<Frame> link;
    private final int stream;

    BatchSender(String url, String name) throws IOException, InterruptedException {
        URI address = URI.create(url);
        link = new TcpTransport<>(ProtocolCodec.ofClient(1 << 22), LinkOptions.defaults())
                .connect(loops.next(), new InetSocketAddress(address.getHost(), address.getPort()), this);
        expect(ServerFrame.Welcome.class);
        link.send(new ClientFrame.Attach(1, 1));
        expect(ServerFrame.Attached.class);
        link.send(new ClientFrame.OpenDestination(1, 2, new DestinationName(DestinationName.Kind.TOPIC, name), false));
        stream = expect(ServerFrame.DestinationOpened.class).destinationId();
    }

    void send(long first, long end) throws InterruptedException {
        ByteBuffer message =
                MessageEncoder.encode(new MessageFields().body(BodyType.BYTES, ByteBuffer.allocate(BODY_BYTES)));
        send(first, end, offset -> message);
    }

    /** The messages must have the same length, and end with a body of {@link #BODY_BYTES}. */
    void send(long first, long end, LongFunction<ByteBuffer> messages) throws InterruptedException {
        int entryBytes = MessageBatch.ENTRY_HEAD_BYTES + messages.apply(first).remaining();
        int pending = 0;
        for (long from = first; from < end; from += PER_BATCH) {
            ByteBuffer batch = ByteBuffer.allocate(PER_BATCH * entryBytes);
            for (long offset = from; offset < Math.min(end, from + PER_BATCH); offset++) {
                MessageBatch.put(batch, FIRST_TIMESTAMP_MS + offset, messages.apply(offset));
                batch.putLong(batch.position() - BODY_BYTES, offset);
            }
            link.send(new ClientFrame.Append(
                    1, 3 + from, stream, ClientFrame.Append.NO_PRODUCER, 0, 0, batch.flip(), false, false));
            for (pending++; pending > (from + PER_BATCH < end ? WINDOW : 0); pending--) {
                expect(ServerFrame.Appended.class);
            }
        }
    }

    private <F> F expect(Class<F> type) throws InterruptedException {
        Frame frame = responses.take();
        assertThat(frame).isInstanceOf(type);
        return type.cast(frame);
    }

    @Override
    public void onOpen(Link<Frame> opened) {
        opened.send(new ClientFrame.Hello(
                ProtocolVersion.OLDEST,
                ProtocolVersion.NEWEST,
                new ClientInstanceId(1, System.nanoTime()),
                "",
                "",
                "",
                0,
                false,
                "fill"));
    }

    @Override
    public void onFrame(Link<Frame> from, Frame frame) {
        if (frame instanceof ServerFrame.Welcome) {
            from.raiseFrameLimit(); // ends the handshake
        }
        if (frame instanceof ServerFrame
                && !(frame instanceof ServerFrame.Clock || frame instanceof ServerFrame.LogReached)) {
            responses.add(frame);
        }
    }

    @Override
    public void onClosed(Link<Frame> from, CloseReason reason) {
        responses.add(new ServerFrame.Refused(ErrorCode.INTERNAL, reason.text()));
    }

    @Override
    public void close() {
        loops.close();
    }
}
