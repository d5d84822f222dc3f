package io.corduroy.membership;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * A JGroups connection, usable after the {@link PeerHandshake} handshake.
 *
 * <p>It closes without TLS {@code close_notify}, which could block on an unresponsive peer. It also closes as soon as
 * the peer does, or JGroups would send a graceful close to a dead process and log an error.
 */
final class PeerSocket extends Socket {
    private final PeerSockets all;
    private volatile @Nullable InputStream in;
    private volatile @Nullable OutputStream out;

    PeerSocket(PeerSockets all) {
        this.all = all;
    }

    /** Connects and performs the handshake. */
    @Override
    public void connect(SocketAddress to, int timeoutMs) throws IOException {
        super.connect(to, timeoutMs);
        try {
            handshake(true);
        } catch (IOException e) {
            close();
            throw all.onOutgoingRejected(to, e);
        }
    }

    void handshake(boolean connects) throws IOException {
        PeerHandshake.Streams passed = all.handshake().authenticate(this, connects);
        in = new Hearing(passed.in());
        out = passed.out();
    }

    @Override
    public InputStream getInputStream() throws IOException {
        InputStream passed = in;
        return passed == null ? super.getInputStream() : passed;
    }

    @Override
    public OutputStream getOutputStream() throws IOException {
        OutputStream passed = out;
        return passed == null ? super.getOutputStream() : passed;
    }

    @Override
    public synchronized void close() throws IOException {
        all.forget(this);
        super.close();
    }

    /** Closes the socket at the end of the stream or on an error. */
    private final class Hearing extends FilterInputStream {
        Hearing(InputStream peer) {
            super(peer);
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] to, int offset, int length) throws IOException {
            int count = -1;
            try {
                count = super.read(to, offset, length);
                return count;
            } finally {
                if (count < 0) {
                    PeerSocket.this.close();
                }
            }
        }
    }
}
