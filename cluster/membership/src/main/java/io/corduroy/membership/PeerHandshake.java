package io.corduroy.membership;

import io.corduroy.transport.LinkOptions;
import io.corduroy.transport.secret.SharedSecret;
import io.corduroy.transport.tls.ReloadingTls;
import io.corduroy.transport.tls.TlsOptions;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.util.Optional;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/** The TLS and shared-secret handshake that authenticates a connection before JGroups uses it. Thread-safe. */
final class PeerHandshake {
    /** Timeout of each read. It is generous because a new JVM's first TLS handshake is slow. */
    private static final int READ_TIMEOUT_MS = 2_000;

    private static final int WELCOME = 'W';

    private final Optional<ReloadingTls> tls;
    private final Optional<SharedSecret> secret;

    /** @throws IOException if a TLS file cannot be used */
    PeerHandshake(LinkOptions links) throws IOException {
        Optional<TlsOptions> options = links.tls();
        tls = options.isPresent() ? Optional.of(ReloadingTls.listening(options.get())) : Optional.empty();
        secret = links.secret();
    }

    /** What a connection reads and writes after the handshake. */
    record Streams(InputStream in, OutputStream out) {}

    /**
     * Authenticates the peer, or throws.
     *
     * @param socket connected and unused
     * @param connects whether this end opened the connection
     */
    Streams authenticate(Socket socket, boolean connects) throws IOException {
        socket.setSoTimeout(READ_TIMEOUT_MS);
        Socket passed = tls.isPresent() ? secured(tls.get().context().getSocketFactory(), socket, connects) : socket;
        InputStream in = passed.getInputStream();
        OutputStream out = passed.getOutputStream();
        if (secret.isPresent()) {
            in = secret.get().exchange(in, out, connects);
        }
        socket.setSoTimeout(0);
        return new Streams(in, out);
    }

    private static Socket secured(SSLSocketFactory factory, Socket socket, boolean connects) throws IOException {
        String host = socket.getInetAddress().getHostAddress();
        SSLSocket secured = (SSLSocket)
                (connects
                        ? factory.createSocket(socket, host, socket.getPort(), true)
                        : factory.createSocket(socket, null, true));
        if (connects) {
            secured.startHandshake();
            // In TLS 1.3 the client learns that its certificate was rejected only on its first read.
            if (secured.getInputStream().read() != WELCOME) {
                throw new SSLHandshakeException("the peer closed the connection after receiving our certificate");
            }
        } else {
            secured.setNeedClientAuth(true);
            secured.startHandshake();
            secured.getOutputStream().write(WELCOME);
        }
        return secured;
    }
}
