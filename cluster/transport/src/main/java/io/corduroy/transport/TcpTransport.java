package io.corduroy.transport;

import io.corduroy.transport.budget.BufferBudget;
import io.corduroy.transport.codec.FrameCodec;
import io.corduroy.transport.loop.ErrorText;
import io.corduroy.transport.loop.Loop;
import io.corduroy.transport.loop.Loops;
import io.corduroy.transport.loop.NettyLoop;
import io.corduroy.transport.secret.SecretHandler;
import io.corduroy.transport.secret.SharedSecret;
import io.corduroy.transport.tls.ReloadingTls;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * Links over TCP, with TLS and a shared secret if the options say so.
 *
 * @param <F> the type of the frames
 */
public final class TcpTransport<F> {

    private final FrameCodec<F> codec;
    private final LinkOptions options;
    private volatile int tlsTimeoutMs;
    private volatile boolean acceptsAtHome;
    private final @Nullable ReloadingTls connectingTls;
    private final @Nullable SocketLimit guestSockets;
    private volatile @Nullable GuestProtocol guest;
    private volatile SharedPort.@Nullable Chooser chooser;

    /**
     * For links of these options in either direction.
     *
     * @throws IOException if the files that the TLS options name cannot be read or used; the message says which and why
     */
    public TcpTransport(FrameCodec<F> codec, LinkOptions options) throws IOException {
        this(codec, options, null);
    }

    /**
     * The same for a {@link GuestProtocol}.
     *
     * @param guestSockets counts its sockets in both directions; null for a protocol that has its own port
     */
    public TcpTransport(FrameCodec<F> codec, LinkOptions options, @Nullable SocketLimit guestSockets)
            throws IOException {
        this.guestSockets = guestSockets;
        this.codec = codec;
        this.options = options;
        this.connectingTls = options.tls().isPresent()
                ? ReloadingTls.connecting(options.tls().get())
                : null;
    }

    /**
     * Listens at one address.
     *
     * @param loops own the accepted links, round-robin unless {@link #acceptAtHome} was called
     * @param address port 0 takes a free one
     * @param acceptor creates a link's handler just before it opens, on the link's loop
     * @throws IOException if the address cannot be bound, or TLS has no usable identity
     */
    public TcpListener listen(Loops loops, InetSocketAddress address, Function<Link<F>, LinkHandler<F>> acceptor)
            throws IOException {
        return listen(loops, address, null, acceptor);
    }

    /**
     * The same for links that share a budget.
     *
     * @param budget null for none
     */
    public TcpListener listen(
            Loops loops,
            InetSocketAddress address,
            @Nullable BufferBudget budget,
            Function<Link<F>, LinkHandler<F>> acceptor)
            throws IOException {
        return listen(loops, address, budget, SocketLimit.none(), acceptor);
    }

    /** The same for a limited number of sockets. */
    public TcpListener listen(
            Loops loops,
            InetSocketAddress address,
            @Nullable BufferBudget budget,
            SocketLimit limit,
            Function<Link<F>, LinkHandler<F>> acceptor)
            throws IOException {
        ReloadingTls tls =
                options.tls().isPresent() ? ReloadingTls.listening(options.tls().get()) : null;
        RefusalLog refusals = new RefusalLog();
        ServerBootstrap listener = KeepAlive.enable(new ServerBootstrap(), loops.sockets());
        ChannelFuture bound = listener.group(loops.group())
                .channel(loops.sockets().listening())
                .option(ChannelOption.SO_REUSEADDR, true)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel port) {
                        port.pipeline().addLast(limit.gate(refusals));
                        if (acceptsAtHome) {
                            port.pipeline().addLast(new SocketPlacement(loops, listener.config()));
                        }
                    }
                })
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.AUTO_CLOSE, false) // a failed write leaves the input readable
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel socket) {
                        NettyLoop loop = loops.loopOf(socket.eventLoop());
                        TcpLink<F> link = accepting(loop, budget, acceptor, refusals);
                        prepare(socket, tls == null ? null : tls.current().newHandler(socket.alloc()), link, false);
                    }
                })
                .bind(address)
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException(
                    "cannot listen on " + TcpErrors.text(address) + ": " + ErrorText.of(bound.cause()), bound.cause());
        }
        return new TcpListener(bound.channel(), loops);
    }

    /** Like {@link #listen}, on the port of the transport that {@linkplain #host hosts} the result. */
    public GuestProtocol asGuest(BufferBudget budget, Function<Link<F>, LinkHandler<F>> acceptor) {
        RefusalLog refusals = new RefusalLog();
        return new GuestProtocol(
                Objects.requireNonNull(guestSockets, "not a guest's transport"),
                loop -> accepting(loop, budget, acceptor, refusals));
    }

    /** Lets the sockets that are accepted from now on select another protocol. */
    public void host(GuestProtocol protocol) {
        guest = protocol;
    }

    void chooseWith(SharedPort.Chooser protocols) {
        chooser = protocols;
    }

    TcpLink<F> accepting(
            NettyLoop loop,
            @Nullable BufferBudget budget,
            Function<Link<F>, LinkHandler<F>> acceptor,
            RefusalLog refusals) {
        return TcpLink.accepting(loop, codec, options, budget, acceptor, refusals);
    }

    /**
     * Connects asynchronously; {@code onOpen} or {@code onClosed} reports the result. A host's addresses are tried in
     * turn.
     *
     * @param loop one of a {@link Loops}; owns the link
     * @param address preferably {@linkplain InetSocketAddress#createUnresolved unresolved}, so that the lookup does not
     *     block the caller; TLS verifies the certificate against its name
     * @throws java.util.concurrent.RejectedExecutionException if the loop has been stopped
     */
    public Link<F> connect(Loop loop, InetSocketAddress address, LinkHandler<F> handler) {
        NettyLoop owner = NettyLoop.of(loop);
        TcpLink<F> link = TcpLink.connecting(owner, codec, options, TcpErrors.text(address), handler);
        owner.execute(() -> {
            link.onConnecting();
            new TcpConnector(owner, options, link, socket -> prepare(socket, clientTls(socket, address), link, true))
                    .connect(address);
        });
        return link;
    }

    private @Nullable SslHandler clientTls(Channel socket, InetSocketAddress address) {
        if (connectingTls == null) {
            return null;
        }
        SslHandler tls = connectingTls.current().newHandler(socket.alloc(), address.getHostString(), address.getPort());
        // Set on the engine: Netty 4.1 does not verify host names by default, and 4.2 does.
        SSLParameters parameters = tls.engine().getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm(
                options.tls().orElseThrow().verifyHostName() ? "HTTPS" : "");
        tls.engine().setSSLParameters(parameters);
        return tls;
    }

    /** Makes later listeners keep a few sockets on the {@linkplain Loops#home home loop}. */
    public void acceptAtHome() {
        acceptsAtHome = true;
    }

    /** Gives the TLS handshakes of later connections more time than {@link LinkOptions#connectTimeoutMs()}. */
    public void raiseTlsTimeout(int timeoutMs) {
        tlsTimeoutMs = timeoutMs;
    }

    /** Builds a socket's pipeline: TLS, the shared-secret handshake, then the link. */
    private void prepare(Channel socket, @Nullable SslHandler tls, TcpLink<F> link, boolean connects) {
        if (tls != null) {
            tls.setHandshakeTimeoutMillis(Math.max(options.connectTimeoutMs(), tlsTimeoutMs));
            socket.pipeline().addLast(tls);
        }
        Optional<SharedSecret> secret = options.secret().filter(each -> each.guards(connects));
        secret.ifPresent(each -> socket.pipeline().addLast(new SecretHandler(each, connects, tls != null)));
        socket.pipeline()
                .addLast(new SocketEvents(link, tls != null || secret.isPresent())
                        .hosting(connects ? null : guest)
                        .choosing(chooser)
                        .selectingGuest(connects && guestSockets != null));
        if (connects && guestSockets != null && !guestSockets.admit(socket)) {
            link.end(new CloseReason(CloseReason.Kind.CONNECT_FAILED, SocketLimit.IN_USE));
            ChannelFuture unused = socket.close();
        }
    }

    /** What a connector does to a new socket's pipeline. */
    interface SocketSetup {
        void prepare(Channel socket);
    }
}
