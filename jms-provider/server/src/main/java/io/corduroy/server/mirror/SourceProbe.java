package io.corduroy.server.mirror;

import io.corduroy.transport.loop.SharedThread;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether a source is alive, without credentials or certificates. It sends the first message of a TLS handshake,
 * which a TLS port continues or rejects with an alert, and a plaintext port rejects with a frame. An accepted connection alone
 * proves nothing: a proxy accepts it for a lost site too.
 */
public final class SourceProbe {
    private static final Logger LOG = LoggerFactory.getLogger(SourceProbe.class);
    private static final int TIMEOUT_MS = 5_000;

    private SourceProbe() {}

    /** Whether any of the addresses sends a byte. Blocks while it tries them all at once. */
    public static boolean responds(List<String> addresses) {
        List<CompletableFuture<Boolean>> probes = addresses.stream()
                .map(address -> CompletableFuture.supplyAsync(() -> respondsAt(address), SourceProbe::start))
                .toList();
        return probes.stream().anyMatch(CompletableFuture::join);
    }

    private static void start(Runnable probe) {
        SharedThread.of(probe, "corduroy-probe").start();
    }

    private static boolean respondsAt(String address) {
        int colon = address.lastIndexOf(':');
        String host = address.substring(0, colon).replaceAll("[\\[\\]]", "");
        int port = Integer.parseInt(address.substring(colon + 1));
        ByteBuffer hello = clientHello(host, port);
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), TIMEOUT_MS);
            socket.setSoTimeout(TIMEOUT_MS);
            Channels.newChannel(socket.getOutputStream()).write(hello);
            return socket.getInputStream().read() >= 0;
        } catch (IOException e) {
            LOG.info("the source does not respond: address={} reason={}", address, e.toString());
            return false;
        }
    }

    private static ByteBuffer clientHello(String host, int port) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[0], null); // the handshake never gets to a certificate
            SSLEngine engine = context.createSSLEngine(host, port);
            engine.setUseClientMode(true);
            ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
            engine.wrap(ByteBuffer.allocate(0), hello);
            return hello.flip();
        } catch (GeneralSecurityException | SSLException e) {
            throw new IllegalStateException("this Java runtime cannot begin a TLS handshake", e);
        }
    }
}
