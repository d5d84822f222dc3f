package io.corduroy.client;

import io.corduroy.client.engine.BrokerTwin;
import io.corduroy.protocol.codec.ProtocolCodec;
import io.corduroy.protocol.embedded.EmbeddedNodes;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.transport.CloseReason;
import io.corduroy.transport.InVmTransport;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.LinkOptions;
import io.corduroy.transport.loop.Loop;
import io.corduroy.transport.loop.Loops;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A broker's twin for one connection, reached as an embedded node is.
 *
 * <p>With the setting {@code max-unconfirmed} it announces that send window in protocol version 2. With
 * {@code withholds-confirmations} it confirms no send until the client opens a consumer.
 */
public final class TwinNodes implements EmbeddedNodes {

    /** For the service loader. */
    public TwinNodes() {}

    @Override
    public Handle open(String directory, Map<String, String> options) throws IOException {
        if (options.containsKey("bad")) {
            throw new IllegalArgumentException("unknown setting bad");
        }
        Loops loops = Loops.start("twin", 1);
        InVmTransport<Frame> transport = new InVmTransport<>(ProtocolCodec.ofServer(1 << 20), LinkOptions.defaults());
        BrokerTwin broker = new BrokerTwin();
        broker.takesBackDuringFetch = options.containsKey("takes-back");
        transport.listen("twin", loops, accepted -> new LinkHandler<>() {
            private final List<ServerFrame> withheld = new ArrayList<>();
            private boolean withholds = options.containsKey("withholds-confirmations");

            @Override
            public void onOpen(Link<Frame> link) {
                String maxUnconfirmed = options.get("max-unconfirmed");
                broker.responseTo(response -> {
                    if (maxUnconfirmed != null && response instanceof ServerFrame.Welcome welcome) {
                        link.send(announcing(welcome, Integer.parseInt(maxUnconfirmed)));
                    } else if (withholds && response instanceof ServerFrame.SendConfirmed) {
                        withheld.add(response);
                    } else {
                        link.send(response);
                    }
                });
            }

            @Override
            public void onFrame(Link<Frame> link, Frame frame) {
                if (withholds && frame instanceof ClientFrame.OpenConsumer) {
                    withholds = false;
                    withheld.forEach(link::send);
                }
                if (frame instanceof ClientFrame said) {
                    broker.handle(said);
                }
            }

            @Override
            public void onClosed(Link<Frame> link, CloseReason reason) {}
        });
        return new Handle() {
            @Override
            public Link<Frame> connect(Loop loop, LinkHandler<Frame> handler) {
                return transport.connect(loop, "twin", handler);
            }

            @Override
            public void close() {
                loops.close();
            }
        };
    }

    private static ServerFrame.Welcome announcing(ServerFrame.Welcome welcome, int maxUnconfirmed) {
        return new ServerFrame.Welcome(
                welcome.version(),
                welcome.node(),
                welcome.image(),
                welcome.maxFrameBytes(),
                welcome.maxMessageBytes(),
                welcome.wholeBytes(),
                welcome.chunkBytes(),
                welcome.heartbeatMs(),
                welcome.user(),
                welcome.userIdRequired(),
                System.currentTimeMillis(),
                maxUnconfirmed,
                false);
    }
}
