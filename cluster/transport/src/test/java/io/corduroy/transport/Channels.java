package io.corduroy.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.transport.channel.MultiplexedTransport;
import io.corduroy.transport.codec.FrameCodec;
import io.corduroy.transport.codec.FrameOutput;
import io.corduroy.transport.codec.MalformedFrameException;
import io.corduroy.transport.loop.Loop;
import io.corduroy.transport.loop.Loops;
import io.corduroy.transport.loop.NettyLoop;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** A multiplexing listener and the links to it. */
public final class Channels implements Wire.Road {
    /** The frame with which a server says that it multiplexes. */
    public static final Note WELCOME = Note.of(7, "welcome");

    /** Notes behind a zero byte, since a multiplexed frame must not start with a high one. */
    public static final FrameCodec<Note> CODEC = new Prefixed(new Note.Codec(16 << 20));

    private final MultiplexedTransport<Note> transport;
    private final TcpListener listener;

    public Channels(
            Loops loops, LinkOptions options, long maxHeldBytes, Function<Link<Note>, LinkHandler<Note>> acceptor)
            throws IOException {
        transport = new MultiplexedTransport<>(CODEC, options);
        listener = transport.listen(
                loops,
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                maxHeldBytes,
                null,
                SocketLimit.none(),
                acceptor);
    }

    public int port() {
        return listener.port();
    }

    @Override
    public Link<Note> connect(Loop loop, LinkHandler<Note> handler) {
        return connect(loop, port(), Optional.of(this), handler);
    }

    public Link<Note> connect(Loop loop, int port, Optional<?> group, LinkHandler<Note> handler) {
        return transport.connect(
                loop,
                InetSocketAddress.createUnresolved("localhost", port),
                group,
                WELCOME::equals,
                frame -> false,
                handler);
    }

    /** Ends the handshake as a server does. */
    public static void welcome(Link<Note> link) {
        link.raiseFrameLimit();
        link.send(WELCOME);
    }

    /** A client's handler that ends the handshake when it is welcomed. */
    public static Recorder client() {
        return new Recorder((link, note) -> link.raiseFrameLimit());
    }

    public static void assertNoLinksOrTimers(Loop of) throws Exception {
        NettyLoop loop = NettyLoop.of(of);
        assertThat(CompletableFuture.supplyAsync(loop::linkCount, loop).get()).isZero();
        assertThat(loop.timerCount()).isZero();
    }

    @Override
    public void close() {
        listener.close();
    }

    private record Prefixed(FrameCodec<Note> notes) implements FrameCodec<Note> {
        @Override
        public int maxFrameBytes() {
            return notes.maxFrameBytes();
        }

        @Override
        public void encode(Note note, FrameOutput out) {
            out.writeByte(0);
            notes.encode(note, out);
        }

        @Override
        public Note decode(ByteBuffer frame) throws MalformedFrameException {
            if (frame.get() != 0) {
                throw new MalformedFrameException("not a note");
            }
            return notes.decode(frame);
        }

        @Override
        public int sizeOf(Note note) {
            return notes.sizeOf(note);
        }
    }
}
