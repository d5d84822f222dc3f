package io.corduroy.server.listener;

import io.corduroy.protocol.frame.Frame;
import io.corduroy.server.link.ClientAcceptor;
import io.corduroy.server.link.GatewayClient;
import io.corduroy.server.login.Authenticator;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import java.util.Optional;
import java.util.function.Consumer;

/** Connects the engines of gateway clients to nodes, each with the rights and limits of its user. Any thread. */
public final class UserLinks {
    private final int node;
    private final ClientAcceptor acceptor;
    private final Authenticator authenticator;
    private final Optional<RemoteLinks> remote;

    /** For a standalone node. */
    public UserLinks(int node, ClientAcceptor acceptor, Authenticator authenticator) {
        this(node, acceptor, authenticator, Optional.empty());
    }

    /** The same for a node of a cluster. */
    public UserLinks with(RemoteLinks others) {
        return new UserLinks(node, acceptor, authenticator, Optional.of(others));
    }

    private UserLinks(int node, ClientAcceptor acceptor, Authenticator authenticator, Optional<RemoteLinks> remote) {
        this.remote = remote;
        this.node = node;
        this.acceptor = acceptor;
        this.authenticator = authenticator;
    }

    /** This node's number, which is the only address that an engine is configured with. */
    public int node() {
        return node;
    }

    /**
     * A client whose credentials are checked once. Call it on the socket's loop.
     *
     * @param user empty for the socket's certificate, or anonymous access
     * @param password may be an access token; the engine fails when it expires
     */
    public GatewayClient clientOf(Link<?> socket, String protocol, String user, String password) {
        SingleLogin login = new SingleLogin(
                authenticator,
                new Authenticator.Login(user, password, socket.peer(), socket.peerCertificate()),
                socket.loop()::nowNs);
        return new GatewayClient(protocol, socket.peer(), user, login::authenticate);
    }

    /**
     * The dialer for that client's engine, which runs on the socket's loop and has no credentials of its own.
     *
     * @param onLocal receives the server's side of each link to this node
     */
    public EngineHost.Dialer dialerFor(Link<?> socket, GatewayClient client, Consumer<LinkHandler<Frame>> onLocal) {
        return (to, engine) -> {
            if (to != node) {
                return remote.orElseThrow().connect(socket.loop(), to, client, engine);
            }
            LinkHandler<Frame> server = acceptor.acceptGateway(client);
            onLocal.accept(server);
            return LocalLink.behind(socket, server, engine);
        };
    }
}
