package io.corduroy.transport;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.corduroy.transport.codec.FrameCodec;
import io.corduroy.transport.loop.Loop;
import io.corduroy.transport.loop.Loops;
import io.corduroy.transport.tls.TlsOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The ways in which two handlers can be linked, for tests that must hold for each. */
public enum Wire {
    TCP,
    TLS,
    IN_VM,
    /** The only channel of a socket. */
    FIRST_CHANNEL,
    /** A channel of a socket that has another. */
    LATER_CHANNEL;

    private static TlsOptions.@Nullable PemFiles identity;

    /** Where one side listens and the other connects. */
    public interface Road extends AutoCloseable {
        Link<Note> connect(Loop loop, LinkHandler<Note> handler);

        @Override
        void close();
    }

    public Road listen(Loops loops, LinkOptions options, Function<Link<Note>, LinkHandler<Note>> acceptor)
            throws Exception {
        FrameCodec<Note> codec = new Note.Codec(16 * 1024 * 1024);
        return switch (this) {
            case TCP -> tcp(loops, new TcpTransport<>(codec, options), acceptor);
            case TLS -> tcp(loops, new TcpTransport<>(codec, options.withTls(tls())), acceptor);
            case FIRST_CHANNEL -> alone(new Channels(loops, options, 0, acceptor));
            case LATER_CHANNEL -> new SharedRoad(loops, options, acceptor);
            case IN_VM -> inVm(loops, new InVmTransport<>(codec, options), acceptor);
        };
    }

    private static Road alone(Channels channels) {
        return new Road() {
            @Override
            public Link<Note> connect(Loop loop, LinkHandler<Note> handler) {
                return channels.connect(loop, channels.port(), Optional.empty(), handler);
            }

            @Override
            public void close() {
                channels.close();
            }
        };
    }

    /** Keeps one more link open, which a test does not see. */
    private static final class SharedRoad implements Road {
        private final Recorder near = Channels.client();
        private final Recorder far = new Recorder((link, note) -> Channels.welcome(link));
        private final Channels channels;

        SharedRoad(Loops loops, LinkOptions options, Function<Link<Note>, LinkHandler<Note>> acceptor)
                throws IOException {
            channels = new Channels(loops, options, 64 << 20, link -> far.opened.isDone() ? acceptor.apply(link) : far);
        }

        @Override
        public Link<Note> connect(Loop loop, LinkHandler<Note> handler) {
            if (!near.opened.isDone()) {
                channels.connect(loop, near).send(Note.of(0));
                assertThatCode(near::next).doesNotThrowAnyException();
            }
            return channels.connect(loop, handler);
        }

        @Override
        public void close() {
            near.opened.join().close("done");
            near.closed.join();
            far.closed.join();
            channels.close();
        }
    }

    /** PEM files, because each opening of a key store derives keys from its password. */
    private static synchronized TlsOptions tls() throws Exception {
        if (identity == null) {
            identity = TestCertificates.pem(TestCertificates.LISTENER);
        }
        return TlsOptions.listening(identity)
                .withTrusted(new TlsOptions.PemFiles(identity.certificates(), Optional.empty(), Optional.empty()));
    }

    private static Road tcp(Loops loops, TcpTransport<Note> transport, Function<Link<Note>, LinkHandler<Note>> acceptor)
            throws IOException {
        TcpListener listener =
                transport.listen(loops, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), acceptor);
        return new Road() {
            @Override
            public Link<Note> connect(Loop loop, LinkHandler<Note> handler) {
                return transport.connect(
                        loop, InetSocketAddress.createUnresolved("localhost", listener.port()), handler);
            }

            @Override
            public void close() {
                listener.close();
            }
        };
    }

    private static Road inVm(
            Loops loops, InVmTransport<Note> transport, Function<Link<Note>, LinkHandler<Note>> acceptor)
            throws IOException {
        Listener listener = transport.listen("notes", loops, acceptor);
        return new Road() {
            @Override
            public Link<Note> connect(Loop loop, LinkHandler<Note> handler) {
                return transport.connect(loop, "notes", handler);
            }

            @Override
            public void close() {
                listener.close();
            }
        };
    }
}
