package io.corduroy.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.codec.ProtocolCodec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.replication.wire.PeerCodec;
import io.corduroy.replication.wire.PeerFrame;
import io.corduroy.server.link.RawClient;
import io.corduroy.transport.CloseReason;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.LinkOptions;
import io.corduroy.transport.SocketLimit;
import io.corduroy.transport.TcpTransport;
import io.corduroy.transport.budget.BufferBudget;
import io.corduroy.transport.loop.Loops;
import io.corduroy.transport.secret.SharedSecret;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The client protocol as a guest on a port for peers. */
class PeerPortTest {
    private final Loops loops = Loops.start("peers", 1);
    private final SocketLimit peerSockets = new SocketLimit(() -> 1);
    private final BlockingQueue<RawClient> accepted = new LinkedBlockingQueue<>();

    @AfterEach
    void stop() {
        loops.close();
    }

    private int listen(LinkOptions options) throws IOException {
        TcpTransport<PeerFrame> peers = new TcpTransport<>(new PeerCodec(1_024), options);
        peers.host(new TcpTransport<>(ProtocolCodec.ofServer(1_024), options, new SocketLimit(() -> 2))
                .asGuest(new BufferBudget(1 << 20, 1 << 20), link -> {
                    RawClient end = new RawClient(handler -> link);
                    accepted.add(end);
                    return end;
                }));
        return peers.listen(
                        loops,
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        null,
                        peerSockets,
                        link -> new LinkHandler<>() {
                            @Override
                            public void onOpen(Link<PeerFrame> opened) {}

                            @Override
                            public void onFrame(Link<PeerFrame> from, PeerFrame frame) {}

                            @Override
                            public void onClosed(Link<PeerFrame> from, CloseReason reason) {}
                        })
                .port();
    }

    private RawClient greet(int port, LinkOptions options, SocketLimit limit) throws IOException {
        TcpTransport<Frame> transport = new TcpTransport<>(ProtocolCodec.ofClient(1_024), options, limit);
        RawClient client = new RawClient(handler -> transport.connect(
                loops.all().get(0), new InetSocketAddress(InetAddress.getLoopbackAddress(), port), handler));
        client.say(RawClient.hello(1, "x".repeat(100)));
        return client;
    }

    @Test
    void guestsCountTowardTheirOwnSocketLimitOnBothEnds() throws Exception {
        int port = listen(LinkOptions.defaults());
        SocketLimit outgoing = new SocketLimit(() -> 2);
        for (int i = 0; i < 2; i++) {
            greet(port, LinkOptions.defaults(), outgoing);
            accepted.take().expect(ClientFrame.Hello.class);
            assertThat(peerSockets.isReached()).isFalse();
        }

        RawClient unconnected = greet(port, LinkOptions.defaults(), outgoing);
        unconnected.expectEnd();
        greet(port, LinkOptions.defaults(), SocketLimit.none()).expectEnd();

        assertThat(unconnected.closeReason()).contains("open-file limit");
        assertThat(accepted).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "another secret"})
    void aGuestNeedsThePortsSecret(String secret) throws Exception {
        LinkOptions plain = LinkOptions.defaults();
        int port = listen(plain.withSecret(new SharedSecret("the secret", SharedSecret.Use.REQUIRED)));

        greet(
                        port,
                        secret.isEmpty()
                                ? plain
                                : plain.withSecret(new SharedSecret(secret, SharedSecret.Use.REQUIRED)),
                        SocketLimit.none())
                .expectEnd();

        assertThat(accepted).isEmpty();
    }
}
