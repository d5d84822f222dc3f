package io.corduroy.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.transport.CloseReason.Kind;
import io.corduroy.transport.loop.Loops;
import io.corduroy.transport.loop.NettyLoop;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Listening and connecting where it does not go as wished, and what an in-VM link passes on. */
final class ConnectTest {

    private static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private final Loops loops = Loops.start("connect", 1);
    private final Recorder handler = new Recorder();

    @AfterEach
    void stop() {
        loops.close();
    }

    private static TcpTransport<Note> tcp() throws IOException {
        return new TcpTransport<>(new Note.Codec(1_000), LinkOptions.defaults());
    }

    private static InVmTransport<Note> inVm() {
        return new InVmTransport<>(new Note.Codec(1_000), LinkOptions.defaults());
    }

    /** The system can assign a dead local server's port as the source port of a connection to it. */
    @Test
    void aSocketThatConnectsToItselfFailsAndLeavesThePortFree() throws Exception {
        InetSocketAddress dead = new InetSocketAddress(InetAddress.getLoopbackAddress(), LocalPorts.reserve());

        connectFrom(dead, dead);

        assertThat(handler.reason().kind()).isEqualTo(Kind.CONNECT_FAILED);
        assertThat(handler.opened).isNotDone();
        tcp().listen(loops, dead, link -> new Recorder()).close();
    }

    private void connectFrom(InetSocketAddress source, InetSocketAddress target) {
        NettyLoop loop = NettyLoop.of(loops.next());
        LinkOptions options = LinkOptions.defaults();
        TcpLink<Note> link = TcpLink.connecting(loop, new Note.Codec(1_000), options, "target", handler);
        ChannelHandler bindsSource = new ChannelOutboundHandlerAdapter() {
            @Override
            public void connect(
                    ChannelHandlerContext context, SocketAddress to, SocketAddress from, ChannelPromise done) {
                ChannelFuture unused = context.connect(to, source, done);
            }
        };
        loop.execute(() -> {
            link.onConnecting();
            new TcpConnector(
                            loop,
                            options,
                            link,
                            socket -> socket.pipeline().addLast(new SocketEvents(link, false), bindsSource))
                    .connect(target);
        });
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aServerCanBindAPortThatAnOutgoingLinkHasTaken() throws Exception {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            InetSocketAddress taken = new InetSocketAddress(InetAddress.getLoopbackAddress(), LocalPorts.reserve());
            connectFrom(taken, (InetSocketAddress) other.getLocalSocketAddress());
            try (Socket accepted = other.accept()) {
                assertThat(accepted.getPort()).isEqualTo(taken.getPort());

                tcp().listen(loops, taken, link -> new Recorder()).close();
            }
        }
    }

    @Test
    void noListener() throws Exception {
        InetSocketAddress reserved = new InetSocketAddress(InetAddress.getLoopbackAddress(), LocalPorts.reserve());
        TcpListener gone = tcp().listen(loops, reserved, link -> new Recorder());
        gone.close();
        gone.close();
        Link<Note> link = tcp().connect(loops.next(), localhost(gone.port()), handler);

        assertThat(handler.reason().kind()).isEqualTo(Kind.CONNECT_FAILED);
        assertThat(handler.reason().text())
                .matches("cannot connect to localhost:" + gone.port() + ": Connection (refused|reset).*");
        assertThat(handler.opened).isNotDone();
        assertThat(link.isOpen()).isFalse();
    }

    @Test
    void unknownHost() throws Exception {
        tcp().connect(loops.next(), InetSocketAddress.createUnresolved("no-such-host.invalid", 1), handler);

        assertThat(handler.reason())
                .isEqualTo(new CloseReason(
                        Kind.CONNECT_FAILED,
                        "cannot connect to no-such-host.invalid:1: unknown host no-such-host.invalid"));
    }

    @Test
    void closedBeforeItOpened() throws Exception {
        try (TcpListener listener = tcp().listen(loops, ANY_PORT, link -> new Recorder())) {
            tcp().connect(loops.next(), localhost(listener.port()), handler).close("changed our mind");

            assertThat(handler.reason()).isEqualTo(new CloseReason(Kind.LOCAL, "changed our mind"));
        }
    }

    @Test
    void aPortThatIsTaken() throws Exception {
        try (TcpListener listener = tcp().listen(loops, ANY_PORT, link -> new Recorder())) {
            assertThat(listener.address()).isEqualTo("127.0.0.1:" + listener.port());
            assertThatThrownBy(() -> tcp().listen(
                                    loops,
                                    new InetSocketAddress(InetAddress.getLoopbackAddress(), listener.port()),
                                    link -> new Recorder()))
                    .isInstanceOf(IOException.class)
                    .hasMessage("cannot listen on " + listener.address() + ": Address already in use");
        }
    }

    @Test
    void anAcceptorThatThrowsRefusesTheLink() throws Exception {
        try (TcpListener listener = tcp().listen(loops, ANY_PORT, link -> {
            throw new IllegalStateException("nobody home");
        })) {
            tcp().connect(loops.next(), localhost(listener.port()), handler);

            assertThat(handler.reason().kind()).isEqualTo(Kind.PEER);
        }
    }

    @Test
    void aFrameThatIsTooLargeToSendClosesTheLink() throws Exception {
        try (TcpListener listener = tcp().listen(loops, ANY_PORT, link -> new Recorder())) {
            tcp().connect(loops.next(), localhost(listener.port()), handler).send(Note.ofBytes(1, 1_000));

            assertThat(handler.reason().kind()).isEqualTo(Kind.HANDLER_ERROR);
            assertThat(handler.reason().text()).contains("a frame to send has 1001 bytes");
        }
    }

    @Test
    void noLoopNoLink() throws Exception {
        TcpTransport<Note> transport = tcp();
        InVmTransport<Note> inside = inVm();
        loops.close();

        assertThatThrownBy(() -> transport.connect(loops.next(), localhost(1), handler))
                .isInstanceOf(RejectedExecutionException.class);
        assertThatThrownBy(() -> inside.connect(loops.next(), "x", handler))
                .isInstanceOf(RejectedExecutionException.class);
    }

    @Test
    void aNameWithoutAListener() throws Exception {
        inVm().connect(loops.next(), "orders", handler);

        assertThat(handler.reason())
                .isEqualTo(new CloseReason(Kind.CONNECT_FAILED, "no in-VM listener named in-vm:orders"));
    }

    @Test
    void aNameThatIsTakenAndFreedAgain() throws Exception {
        InVmTransport<Note> transport = inVm();
        Listener first = transport.listen("orders", loops, link -> new Recorder());

        assertThatThrownBy(() -> transport.listen("orders", loops, link -> new Recorder()))
                .isInstanceOf(IOException.class)
                .hasMessage("a listener named in-vm:orders already exists");
        first.close();
        Listener second = transport.listen("orders", loops, link -> new Recorder());
        first.close();
        transport.connect(loops.next(), "orders", handler);
        assertThat(handler.link().peer()).isEqualTo(second.address());
    }

    @Test
    void inVmFramesAreHandedOverAsTheyAre() throws Exception {
        InVmTransport<Note> transport = inVm();
        BlockingQueue<Note> received = new LinkedBlockingQueue<>();
        transport.listen("orders", loops, link -> new Recorder((same, note) -> received.add(note)));
        Note sent = new Note(1, ByteBuffer.allocateDirect(5_000_000));
        transport.connect(loops.next(), "orders", handler).send(sent);

        assertThat(received.poll(Recorder.TIMEOUT_S, TimeUnit.SECONDS)).isSameAs(sent);
    }

    private static InetSocketAddress localhost(int port) {
        return InetSocketAddress.createUnresolved("localhost", port);
    }
}
