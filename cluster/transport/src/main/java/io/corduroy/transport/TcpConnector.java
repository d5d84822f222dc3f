package io.corduroy.transport;

import io.corduroy.transport.CloseReason.Kind;
import io.corduroy.transport.loop.ErrorText;
import io.corduroy.transport.loop.JdkChannel;
import io.corduroy.transport.loop.Log;
import io.corduroy.transport.loop.NettyLoop;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.ssl.SslHandler;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;

/** Connects one link: looks up the name away from the loop, then tries one address after the other. */
final class TcpConnector {

    private static final Log LOG = Log.of(TcpConnector.class);

    private final NettyLoop loop;
    private final TcpLink<?> link;
    private final String peer;
    private final Bootstrap bootstrap;
    private final Deque<InetSocketAddress> untried = new ArrayDeque<>();

    TcpConnector(NettyLoop loop, LinkOptions options, TcpLink<?> link, TcpTransport.SocketSetup setup) {
        this.loop = loop;
        this.link = link;
        this.peer = link.peer();
        this.bootstrap = new Bootstrap()
                .group(loop.netty())
                .channelFactory((ChannelFactory<Channel>) loop.sockets()::newChannel)
                .option(ChannelOption.TCP_NODELAY, true)
                // Lets a local server that restarts bind its port even if the system gave it to this socket meanwhile.
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, options.connectTimeoutMs())
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel socket) {
                        socket.pipeline().addLast(new SelfConnectionGuard());
                        setup.prepare(socket);
                        // TLS would keep and extend the buffer.
                        if (socket instanceof JdkChannel && socket.pipeline().get(SslHandler.class) == null) {
                            socket.config().setRecvByteBufAllocator(loop.readBuffer());
                        }
                    }
                });
    }

    /** On the loop. */
    void connect(InetSocketAddress address) {
        if (!address.isUnresolved()) {
            untried.add(address);
            tryNext("no address");
            return;
        }
        CompletableFuture<?> unused = NameLookups.SYSTEM
                .addressesOf(address.getHostString())
                .thenAccept(found -> {
                    try {
                        loop.execute(() -> onResolved(found, address));
                    } catch (RejectedExecutionException e) {
                        LOG.debug("the event loop stopped during a name lookup", e);
                    }
                });
    }

    private void onResolved(List<InetAddress> found, InetSocketAddress address) {
        found.forEach(ip -> untried.add(new InetSocketAddress(ip, address.getPort())));
        tryNext("unknown host " + address.getHostString());
    }

    private void tryNext(String failure) {
        InetSocketAddress address = untried.poll();
        if (link.isClosed()) {
            return;
        }
        if (address == null) {
            link.end(new CloseReason(Kind.CONNECT_FAILED, "cannot connect to " + peer + ": " + failure));
            return;
        }
        ChannelFuture connected = bootstrap.connect(address);
        connected.addListener(done -> {
            if (!done.isSuccess()) {
                tryNext(describe(done.cause(), address));
            }
        });
    }

    /**
     * A socket connects to itself if no local server listens and the system picks the target port as its source port (TCP
     * simultaneous open). The link must see that as a refused connection, not read its own frames as the server's.
     */
    private final class SelfConnectionGuard extends ChannelInboundHandlerAdapter {
        @Override
        public void channelActive(ChannelHandlerContext context) {
            Channel socket = context.channel();
            if (socket.localAddress() == null || !socket.localAddress().equals(socket.remoteAddress())) {
                context.pipeline().remove(this);
                context.pipeline().fireChannelActive();
                return;
            }
            socket.config().setOption(ChannelOption.SO_LINGER, 0); // no TIME_WAIT on the server's port
            ChannelFuture unused = context.close().addListener(closed -> tryNext("Connection refused"));
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            // The link has never seen this socket.
        }
    }

    private static String describe(Throwable cause, InetSocketAddress address) {
        return cause instanceof ConnectTimeoutException
                ? "no response from " + TcpErrors.text(address) + " in time"
                : ErrorText.of(cause);
    }
}
