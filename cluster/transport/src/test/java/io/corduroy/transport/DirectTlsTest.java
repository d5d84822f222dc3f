package io.corduroy.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.transport.loop.Loops;
import io.corduroy.transport.tls.ReloadingTls;
import io.corduroy.transport.tls.TlsOptions;
import java.io.DataInputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Semaphore;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Direct writes beside the records that TLS writes by itself, as the JDK's blocking socket reads them. */
@Tag("slow")
final class DirectTlsTest {
    private static final int FRAMES = 3_000;

    @Test
    void framesArriveInOrderWhileTheServerRenewsItsKeys() throws Exception {
        TlsOptions trusting =
                TlsOptions.connecting().withTrusted(TestCertificates.trusting(TestCertificates.LISTENER, "PKCS12"));
        try (Loops loops = Loops.startForDirectWrites("direct-tls", 1, () -> {});
                ServerSocket port = ReloadingTls.listening(
                                TlsOptions.listening(TestCertificates.store(TestCertificates.LISTENER)))
                        .context()
                        .getServerSocketFactory()
                        .createServerSocket(0, 1, InetAddress.getLoopbackAddress())) {

            Recorder client = new Recorder();
            new TcpTransport<>(new Note.Codec(1_000), Recorder.PATIENT.withTls(trusting))
                    .connect(
                            loops.next(), InetSocketAddress.createUnresolved("localhost", port.getLocalPort()), client);
            try (SSLSocket socket = (SSLSocket) port.accept()) {
                socket.setSoTimeout(60_000);
                socket.startHandshake();
                Link<Note> link = client.link();
                Semaphore ahead = new Semaphore(8);
                Thread sender = new Thread(() -> {
                    for (int number = 0; number < FRAMES; number++) {
                        ahead.acquireUninterruptibly();
                        link.sendNow(List.of(Note.of(1, Integer.toString(number))));
                    }
                });
                sender.setDaemon(true);
                sender.start();

                DataInputStream in = new DataInputStream(socket.getInputStream());
                for (int number = 0; number < FRAMES; number++) {
                    byte[] frame = in.readNBytes(in.readInt());
                    assertThat(new String(frame, 1, frame.length - 1, StandardCharsets.UTF_8))
                            .isEqualTo(Integer.toString(number));
                    ahead.release();
                    if (number % 5 == 0) {
                        socket.startHandshake(); // sends a KeyUpdate, which the client must answer with its own
                    }
                }
            }
        }
    }
}
