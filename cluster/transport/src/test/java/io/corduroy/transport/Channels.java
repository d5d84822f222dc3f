package io.corduroy.transport;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Function;

/** A multiplexing listener and the links to it. */
final class Channels implements Wire.Road {
    /** The frame with which a server says that it multiplexes. */
    static final Note WELCOME = Note.of(7, "welcome");

    /** Notes behind a zero byte, since a multiplexed frame must not start with a high one. */
    static final FrameCodec<Note> CODEC = new Prefixed(new Note.Codec(16 << 20));

    private final MultiplexedTransport<Note> transport;
    private final TcpListener listener;

    Channels(Loops loops, LinkOptions options, long maxHeldBytes, Function<Link<Note>, LinkHandler<Note>> acceptor)
            throws IOException {
        transport = new MultiplexedTransport<>(CODEC, options);
        listener = transport.listen(
                loops, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), maxHeldBytes, acceptor);
    }

    int port() {
        return listener.port();
    }

    @Override
    public Link<Note> connect(Loop loop, LinkHandler<Note> handler) {
        return connect(loop, port(), Optional.of(this), handler);
    }

    Link<Note> connect(Loop loop, int port, Optional<?> group, LinkHandler<Note> handler) {
        return transport.connect(
                loop, InetSocketAddress.createUnresolved("localhost", port), group, WELCOME::equals, handler);
    }

    /** Ends the handshake as a server does. */
    static void welcome(Link<Note> link) {
        link.raiseFrameLimit();
        link.send(WELCOME);
    }

    /** A client's handler that ends the handshake when it is welcomed. */
    static Recorder client() {
        return new Recorder((link, note) -> link.raiseFrameLimit());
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
