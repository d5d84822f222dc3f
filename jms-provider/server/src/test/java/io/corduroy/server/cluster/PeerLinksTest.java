package io.corduroy.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.replication.PeerMessage;
import io.corduroy.replication.PeerMessage.TakeOver;
import io.corduroy.replication.Release;
import io.corduroy.replication.wire.PeerCodec;
import io.corduroy.replication.wire.PeerFrame;
import io.corduroy.replication.wire.PeerFrame.Hello;
import io.corduroy.replication.wire.PeerFrame.Said;
import io.corduroy.server.config.ListenAddress;
import io.corduroy.transport.CloseReason;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.LinkOptions;
import io.corduroy.transport.TcpListener;
import io.corduroy.transport.TcpTransport;
import io.corduroy.transport.loop.Loops;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PeerLinksTest {
    private static final int MAX_FRAME_BYTES = 1 << 20;

    private final Loops loops = Loops.start("peers", 1);

    /** Responds to any Hello as a given node, and reports what it receives next. */
    private static final class Responding implements LinkHandler<PeerFrame> {
        private final int node;
        private final CompletableFuture<String> outcome;

        Responding(int node, CompletableFuture<String> outcome) {
            this.node = node;
            this.outcome = outcome;
        }

        @Override
        public void onOpen(Link<PeerFrame> link) {}

        @Override
        public void onFrame(Link<PeerFrame> link, PeerFrame frame) {
            if (frame instanceof Said) {
                outcome.complete("heard a replica");
            } else {
                link.send(hello(node));
            }
        }

        @Override
        public void onClosed(Link<PeerFrame> link, CloseReason reason) {
            outcome.complete("was left alone");
        }
    }

    private static Hello hello(int node) {
        return new Hello(Release.present("test"), 0, "test", node, 1, node, "", 0);
    }

    private static final class Deaf implements PeerTransport.Listener {
        @Override
        public void onMessage(int from, int partition, PeerMessage message) {}

        @Override
        public void onNote(int from, int subject, ByteBuffer text) {}
    }

    /** Node 1 connects to node 3's address, where a peer with the given node ID responds. */
    private String speakTo3Where(int responding) throws Exception {
        CompletableFuture<String> outcome = new CompletableFuture<>();
        LinkOptions options = LinkOptions.defaults();
        TcpListener there = new TcpTransport<>(new PeerCodec(MAX_FRAME_BYTES), options)
                .listen(
                        loops,
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        link -> new Responding(responding, outcome));
        Map<Integer, ListenAddress> nodes =
                Map.of(1, new ListenAddress("127.0.0.1", 0), 3, new ListenAddress("127.0.0.1", there.port()));
        try (PeerLinks links = new PeerLinks(hello(1), nodes, loops, options, MAX_FRAME_BYTES, new Deaf())) {
            links.listen();
            while (true) { // what is said before there is a link is lost
                links.send(3, 1, new TakeOver(1));
                try {
                    return outcome.get(20, TimeUnit.MILLISECONDS);
                } catch (TimeoutException e) {
                    // not yet
                }
            }
        } finally {
            there.close();
        }
    }

    @AfterEach
    void close() {
        loops.close();
    }

    @Test
    void reachesANodeThatIsNotConfiguredAtTheAddressThatItAdvertisedLast() throws Exception {
        LinkOptions options = LinkOptions.defaults();
        TcpListener there = new TcpTransport<>(new PeerCodec(MAX_FRAME_BYTES), options)
                .listen(
                        loops,
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        link -> new Responding(3, new CompletableFuture<>()));
        TcpListener former = new TcpTransport<>(new PeerCodec(MAX_FRAME_BYTES), options)
                .listen(
                        loops,
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        link -> new Responding(2, new CompletableFuture<>()));
        Map<Integer, ListenAddress> nodes = Map.of(1, new ListenAddress("127.0.0.1", 0));
        try (PeerLinks links = new PeerLinks(hello(1), nodes, loops, options, MAX_FRAME_BYTES, new Deaf())) {
            links.listen();

            links.meet(3, "127.0.0.1:" + former.port());
            links.meet(3, "127.0.0.1:" + there.port());

            while (!links.reaches(3)) {
                Thread.sleep(10);
            }
            assertThat(links.addressOf(3)).contains(new ListenAddress("127.0.0.1", there.port()));
        } finally {
            former.close();
            there.close();
        }
    }

    @Test
    void saysNothingToANodeThatRespondsWhereAnotherOneIsLookedFor() throws Exception {
        assertThat(speakTo3Where(3)).isEqualTo("heard a replica");
        assertThat(speakTo3Where(2)).isEqualTo("was left alone");
    }
}
