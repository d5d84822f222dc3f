package io.corduroy.transport.secret;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.transport.CloseReason;
import io.corduroy.transport.CloseReason.Kind;
import io.corduroy.transport.LinkOptions;
import io.corduroy.transport.Note;
import io.corduroy.transport.Recorder;
import io.corduroy.transport.TcpListener;
import io.corduroy.transport.TcpTransport;
import io.corduroy.transport.TestCertificates;
import io.corduroy.transport.loop.Loops;
import io.corduroy.transport.tls.TlsOptions;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Who gets a link where a secret is demanded, and what the others are told. */
@Tag("slow")
final class SharedSecretTest {
    private static final LinkOptions OPEN = Recorder.PATIENT;
    private static final SharedSecret SECRET =
            new SharedSecret("correct horse battery staple", SharedSecret.Use.REQUIRED);
    private static final LinkOptions GUARDED = OPEN.withSecret(SECRET);

    private final Loops loops = Loops.start("secret", 2);
    private final BlockingQueue<Recorder> accepted = new LinkedBlockingQueue<>();

    @AfterEach
    void stop() {
        loops.close();
    }

    private InetSocketAddress listen(LinkOptions options) throws Exception {
        TcpListener listener = new TcpTransport<>(new Note.Codec(1_000), options)
                .listen(loops, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), link -> {
                    Recorder handler = Recorder.echo();
                    accepted.add(handler);
                    return handler;
                });
        return InetSocketAddress.createUnresolved("localhost", listener.port());
    }

    private Recorder connect(LinkOptions listening, LinkOptions connecting) throws Exception {
        Recorder handler = new Recorder();
        new TcpTransport<>(new Note.Codec(1_000), connecting)
                .connect(loops.next(), listen(listening), handler)
                .send(Note.of(1, "hello"));
        return handler;
    }

    @Test
    void acceptsANodeThatKnowsTheSecret() throws Exception {
        assertThat(connect(
                                GUARDED,
                                OPEN.withSecret(
                                        new SharedSecret("correct horse battery staple", SharedSecret.Use.REQUIRED)))
                        .next()
                        .text())
                .isEqualTo("hello");
    }

    @Test
    void isAskedForBehindTlsToo() throws Exception {
        TlsOptions tls = TlsOptions.listening(TestCertificates.store(TestCertificates.LISTENER))
                .withTrusted(TestCertificates.trusting(TestCertificates.LISTENER, "PKCS12"));

        assertThat(connect(GUARDED.withTls(tls), GUARDED.withTls(tls)).next().text())
                .isEqualTo("hello");
        assertThat(connect(
                                GUARDED.withTls(tls),
                                OPEN.withTls(tls).withSecret(new SharedSecret("different", SharedSecret.Use.REQUIRED)))
                        .reason()
                        .kind())
                .isEqualTo(Kind.UNAUTHENTICATED);
    }

    @Test
    void refusesAPeerWithAnotherSecret() throws Exception {
        CloseReason reason = connect(GUARDED, OPEN.withSecret(new SharedSecret("different", SharedSecret.Use.REQUIRED)))
                .reason();

        assertThat(reason.kind()).isEqualTo(Kind.UNAUTHENTICATED);
        assertThat(reason.text()).contains("shared secret");
        assertThat(accepted).isEmpty();
    }

    @Test
    void refusesAPeerWithoutASecret() throws Exception {
        connect(GUARDED, OPEN).reason();

        assertThat(accepted).isEmpty();
    }

    @Test
    void trustsNoPeerThatAsksForNone() throws Exception {
        CloseReason reason = connect(OPEN, GUARDED).reason();

        assertThat(reason.kind()).isEqualTo(Kind.UNAUTHENTICATED);
        assertThat(accepted.poll(Recorder.TIMEOUT_S, TimeUnit.SECONDS).reason().text())
                .startsWith("the peer requires a shared secret, and this side has none");
    }

    @Test
    void isProvedOnPlainSocketsInTheSameWay() throws Exception {
        InetSocketAddress address = listen(GUARDED);
        try (Socket socket = new Socket(address.getHostString(), address.getPort())) {
            SECRET.exchange(socket.getInputStream(), socket.getOutputStream(), true);
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            out.writeInt(1);
            out.writeByte(7);

            DataInputStream in = new DataInputStream(socket.getInputStream());
            assertThat(in.readInt()).isEqualTo(1);
            assertThat(in.readByte()).isEqualTo((byte) 7);
        }
    }

    @Test
    void isNotProvedByWhatOneWasTold() throws Exception {
        Challenge listens = SECRET.begin(false);
        Challenge connects = SECRET.begin(true);
        byte[] random = random(connects);
        listens.respond(greeting(connects));
        listens.respond(random);
        connects.respond(greeting(connects));
        byte[] ownProof = connects.respond(random); // a reflection attack

        assertThatThrownBy(() -> connects.respond(ownProof)).isInstanceOf(UnauthenticatedPeerException.class);
        assertThatThrownBy(() -> listens.respond(ownProof)).isInstanceOf(UnauthenticatedPeerException.class);
    }

    private static byte[] greeting(Challenge challenge) {
        return Arrays.copyOf(challenge.opening(), 4);
    }

    private static byte[] random(Challenge challenge) {
        return Arrays.copyOfRange(challenge.opening(), 4, 4 + Challenge.RANDOM_BYTES);
    }
}
