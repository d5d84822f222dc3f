package io.corduroy.membership;

import io.corduroy.transport.LinkOptions;
import io.corduroy.transport.ReloadingTls;
import io.corduroy.transport.SharedSecret;
import io.corduroy.transport.TlsOptions;
import java.io.IOException;
import java.net.Socket;
import java.util.Optional;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/** Where both ends of a connection show who they are, before JGroups hears a byte. Any thread. */
final class Door {
    /** For each thing that the other end has to say; a new process needs a while for its first certificate. */
    private static final int PATIENCE_MS = 2_000;

    private static final int WELCOME = 'W';

    private final Optional<ReloadingTls> tls;
    private final Optional<SharedSecret> secret;

    /** @throws IOException if a file that TLS needs cannot be used; the message says which and why */
    Door(LinkOptions links) throws IOException {
        Optional<TlsOptions> options = links.tls();
        tls = options.isPresent() ? Optional.of(ReloadingTls.listening(options.get())) : Optional.empty();
        secret = links.secret();
    }

    /**
     * Lets the other end in, or throws.
     *
     * @param socket connected, and not used yet
     * @param connects whether this end has opened the connection
     * @return whose streams to use from now on: the same socket, or one on top of it
     */
    Socket pass(Socket socket, boolean connects) throws IOException {
        socket.setSoTimeout(PATIENCE_MS);
        Socket passed = tls.isPresent() ? secured(tls.get().context().getSocketFactory(), socket, connects) : socket;
        if (secret.isPresent()) {
            secret.get().exchange(passed.getInputStream(), passed.getOutputStream(), connects);
        }
        socket.setSoTimeout(0);
        return passed;
    }

    private static Socket secured(SSLSocketFactory factory, Socket socket, boolean connects) throws IOException {
        String host = socket.getInetAddress().getHostAddress();
        SSLSocket secured = (SSLSocket)
                (connects
                        ? factory.createSocket(socket, host, socket.getPort(), true)
                        : factory.createSocket(socket, null, true));
        if (connects) {
            secured.startHandshake();
            // Since TLS 1.3 only the first thing that it hears tells this end that its certificate was refused.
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
