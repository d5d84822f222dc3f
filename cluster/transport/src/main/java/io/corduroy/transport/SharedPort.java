package io.corduroy.transport;

import io.corduroy.transport.codec.ByteStream;
import io.corduroy.transport.codec.MalformedFrameException;
import io.corduroy.transport.loop.Loops;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Optional;

/** A port for several protocols whose clients speak first. A socket's first bytes, after TLS, choose its protocol. */
public final class SharedPort {
    /** A chooser decides with so many bytes at the latest. */
    public static final int FIRST_BYTES = 16;

    /** Called on the loops of all sockets. */
    public interface Chooser {
        /**
         * The protocol that begins so; empty if more bytes are needed.
         *
         * @throws MalformedFrameException to log its message and close the socket
         */
        Optional<PortProtocol<?>> choose(byte[] first) throws MalformedFrameException;
    }

    /** Until the choice, a socket has a link that only applies TLS and the handshake timeout. */
    private record Undecided(RefusalLog refusals) implements LinkHandler<ByteBuffer> {
        @Override
        public void onOpen(Link<ByteBuffer> link) {}

        @Override
        public void onFrame(Link<ByteBuffer> link, ByteBuffer bytes) {}

        @Override
        public void onFault(Link<ByteBuffer> link, CloseReason reason) {
            refusals.refused(link.peer(), reason.kind(), reason.text());
        }

        @Override
        public void onClosed(Link<ByteBuffer> link, CloseReason reason) {}
    }

    private SharedPort() {}

    /** Like {@link TcpTransport#listen}. The TLS options replace those of the protocols. */
    public static TcpListener listen(
            Loops loops, InetSocketAddress address, LinkOptions options, SocketLimit limit, Chooser chooser)
            throws IOException {
        TcpTransport<ByteBuffer> transport = new TcpTransport<>(new ByteStream(FIRST_BYTES), options.withIdle(0, 0));
        transport.chooseWith(chooser);
        Undecided undecided = new Undecided(new RefusalLog());
        return transport.listen(loops, address, null, limit, link -> undecided);
    }
}
