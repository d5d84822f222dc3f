package io.corduroy.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.codec.ProtocolCodec;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.Heartbeat;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ProtocolVersion;
import io.corduroy.transport.CloseReason;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.LinkOptions;
import io.corduroy.transport.SocketLimit;
import io.corduroy.transport.TcpListener;
import io.corduroy.transport.channel.MultiplexedTransport;
import io.corduroy.transport.loop.Loops;
import jakarta.jms.Connection;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A client whose own heartbeat interval is an hour, and a server that only welcomes it. */
class HeartbeatTest {
    private static final int HOUR_MS = 3_600_000;

    private final Loops loops = Loops.start("server", 1);
    private final BlockingQueue<Link<Frame>> welcomed = new LinkedBlockingQueue<>();
    private final BlockingQueue<Link<Frame>> heartbeats = new LinkedBlockingQueue<>();

    @AfterEach
    void stop() {
        loops.close();
    }

    private CorduroyConnectionFactory factoryFor(int heartbeatMs) throws IOException {
        ServerFrame.Welcome welcome = new ServerFrame.Welcome(
                ProtocolVersion.NEWEST,
                1,
                new MetadataImage(1, List.of()),
                1 << 20,
                1_000,
                100,
                100,
                heartbeatMs,
                "",
                false,
                0,
                1_024,
                false);
        LinkHandler<Frame> server = new LinkHandler<>() {
            @Override
            public void onOpen(Link<Frame> link) {}

            @Override
            public void onFrame(Link<Frame> link, Frame frame) {
                if (frame instanceof ClientFrame.Hello) {
                    link.raiseFrameLimit();
                    link.send(welcome);
                    welcomed.add(link);
                } else if (frame instanceof Heartbeat) {
                    link.send(frame);
                    heartbeats.add(link);
                } else {
                    link.close("bye");
                }
            }

            @Override
            public void onClosed(Link<Frame> link, CloseReason reason) {}
        };
        TcpListener listener = new MultiplexedTransport<Frame>(ProtocolCodec.ofServer(1 << 20), LinkOptions.defaults())
                .listen(
                        loops,
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        1 << 20,
                        null,
                        SocketLimit.none(),
                        link -> server);
        return new CorduroyConnectionFactory("corduroy://127.0.0.1:" + listener.port() + "?heartbeatMs=" + HOUR_MS);
    }

    @Test
    void adoptsTheServersShorterIntervalAlsoAfterTheFirstConnectionOfASocketHasClosed() throws Exception {
        CorduroyConnectionFactory factory = factoryFor(200);
        Connection first = factory.createConnection();
        try (Connection second = factory.createConnection()) {
            first.start();
            second.start();
            first.close();
            heartbeats.clear();

            assertThat(heartbeats.take()).isIn(welcomed);
        }
    }
}
