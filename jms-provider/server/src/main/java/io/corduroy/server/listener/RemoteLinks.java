package io.corduroy.server.listener;

import io.corduroy.protocol.codec.FrameCheck;
import io.corduroy.protocol.codec.ProtocolCodec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.Heartbeat;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.cluster.PeerPort;
import io.corduroy.server.link.ClientAcceptor;
import io.corduroy.server.link.ForwardedLogin;
import io.corduroy.server.link.GatewayClient;
import io.corduroy.server.login.Authentication;
import io.corduroy.server.partition.LoopTasks;
import io.corduroy.transport.CloseReason;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.LinkOptions;
import io.corduroy.transport.SocketLimit;
import io.corduroy.transport.budget.BufferBudget;
import io.corduroy.transport.channel.MultiplexedTransport;
import io.corduroy.transport.loop.Cancellable;
import io.corduroy.transport.loop.Loop;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Carries gateway clients' links between nodes: as native clients' links, up to 64 on a socket, but to the peer port. Any thread.
 */
public final class RemoteLinks {
    /** Hello's client identifier, user and forwarded login have up to 64 KiB each. */
    private static final int MAX_HELLO_BYTES = 200 << 10;

    /** The engine keeps to the limit that each node announces. */
    private static final ProtocolCodec CODEC = ProtocolCodec.ofClient(1 << 30);

    /** A node closes the link when it has handled Bye, which a rate limit or a full log can delay. */
    private static final int BYE_TIMEOUT_MS = 30_000;

    private final PeerPort port;
    private final LongSupplier clusterId;
    private final LinkOptions options;
    private final SocketLimit sockets;
    private final MultiplexedTransport<Frame> transport;

    /**
     * Connects to nothing yet.
     *
     * @param clients the options of native clients' links
     * @param sockets counts the sockets in both directions
     */
    public RemoteLinks(PeerPort port, LongSupplier clusterId, LinkOptions clients, SocketLimit sockets)
            throws IOException {
        this.port = port;
        this.clusterId = clusterId;
        this.sockets = sockets;
        this.options = port.security()
                .withHandshake(clients.handshake().timeoutMs(), MAX_HELLO_BYTES)
                .withIdle(clients.idle().readMs(), clients.idle().writeMs())
                .withWaterMarks(
                        clients.waterMarks().lowBytes(), clients.waterMarks().highBytes());
        this.transport = new MultiplexedTransport<>(CODEC, options, sockets);
    }

    /** Accepts the links of other nodes, with the codec and the budgets of native clients. */
    public void serve(ClientAcceptor acceptor, ProtocolCodec codec, long maxHeldBytes, BufferBudget buffers)
            throws IOException {
        port.host(new MultiplexedTransport<>(codec, options, sockets)
                .asGuest(maxHeldBytes, buffers, link -> acceptor.acceptForwarded(clusterId.getAsLong())));
    }

    /** Connects an engine whose own node has accepted it. */
    EngineChannel connect(Loop loop, int node, GatewayClient client, EngineChannel engine) {
        Outgoing outgoing = new Outgoing(node, client, engine);
        port.addressOf(node)
                .ifPresentOrElse(
                        address -> outgoing.link = Optional.of(transport.connect(
                                loop,
                                InetSocketAddress.createUnresolved(address.host(), address.port()),
                                Optional.of(this),
                                frame -> true,
                                frame -> true,
                                outgoing)),
                        () -> LoopTasks.queue(loop, () -> engine.close("the address of node " + node + " is unknown")));
        return outgoing;
    }

    /** The engine's end of a link. It adds the login and the heartbeats. On the engine's loop. */
    private final class Outgoing implements EngineChannel, LinkHandler<Frame> {
        private final int node;
        private final GatewayClient client;
        private final EngineChannel engine;
        private Optional<Link<Frame>> link = Optional.empty();
        private Optional<Cancellable> byeTimer = Optional.empty();

        Outgoing(int node, GatewayClient client, EngineChannel engine) {
            this.node = node;
            this.client = client;
            this.engine = engine;
        }

        @Override
        public void send(Frame frame) {
            if (frame instanceof ClientFrame.Hello hello) {
                link.ifPresent(open -> logIn(open, hello));
            } else if (link.isPresent()) {
                link.get().send(frame);
            }
        }

        private void logIn(Link<Frame> open, ClientFrame.Hello own) {
            Authentication login =
                    client.authentication().get().toCompletableFuture().getNow(Authentication.REJECTED);
            if (!login.isAccepted()) {
                refuse(login.reasonOr("the client has not logged in"));
                return;
            }
            ForwardedLogin forwarded = new ForwardedLogin(
                    clusterId.getAsLong(),
                    node,
                    client.protocol(),
                    client.peer(),
                    login.lifetimeMs(),
                    login.identity());
            ClientFrame.Hello hello = new ClientFrame.Hello(
                    own.minVersion(),
                    own.maxVersion(),
                    own.instance(),
                    own.clientId(),
                    login.identity().isAnonymous() ? client.user() : "",
                    forwarded.encode(),
                    options.idle().writeMs(),
                    own.resumable(),
                    own.product());
            if (FrameCheck.problemOf(hello, MAX_HELLO_BYTES).isPresent()) { // it would close the shared socket
                refuse("the user's name and groups exceed 64 KiB, or are not valid text");
            } else {
                open.send(hello);
            }
        }

        private void refuse(String reason) {
            engine.send(new ServerFrame.Refused(ErrorCode.AUTHENTICATION_FAILED, reason));
        }

        @Override
        public void close(String reason) {
            link.ifPresent(open -> open.close(reason));
        }

        @Override
        public void closeAfter(Frame lastFrame, String reason) {
            if (link.filter(Link::isOpen).isEmpty()) { // a node that is still being dialed has not seen Hello
                close(reason);
                return;
            }
            send(lastFrame);
            byeTimer = link.map(open -> open.loop().schedule(BYE_TIMEOUT_MS, () -> close(reason)));
        }

        @Override
        public void onOpen(Link<Frame> opened) {}

        @Override
        public void onFrame(Link<Frame> from, Frame frame) {
            if (frame instanceof ServerFrame.Welcome welcome) {
                from.raiseFrameLimit();
                from.setReadIdle(Heartbeat.MISSED_AT_MOST * welcome.heartbeatMs());
                from.lowerWriteIdle(welcome.heartbeatMs());
            }
            engine.send(frame);
        }

        @Override
        public void onIdle(Link<Frame> from) {
            from.send(Heartbeat.INSTANCE);
        }

        @Override
        public void onClosed(Link<Frame> from, CloseReason reason) {
            byeTimer.ifPresent(Cancellable::cancel);
            engine.close("node " + node + ": " + reason.text());
        }
    }
}
