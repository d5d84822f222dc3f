package io.corduroy.http.transport;

import io.corduroy.transport.tls.ReloadingTls;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Accepts HTTP connections on an event loop that no partition uses. */
public final class HttpServer implements AutoCloseable {
    /** Surplus connections that may still be closing, which with TLS can wait for the peer. */
    private static final int MAX_CLOSING = 16;

    private static final int MAX_BODY_BYTES = 256 << 10;
    private static final int MAX_LINE_BYTES = 16 << 10;

    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("corduroy-http", true), NioIoHandler.newFactory());
    private final Set<HttpConnection> connections = new HashSet<>(); // on the loop only
    private final int maxConnections;
    private final int port;

    /**
     * Starts listening.
     *
     * @param bufferBytes what the request bodies in transit may take, and the responses again
     * @param tokenBytes additional room in the headers, for an access token
     * @param handler called on the event loop, so it must not block
     * @throws IOException if the address cannot be bound
     */
    public HttpServer(
            InetSocketAddress address,
            Optional<ReloadingTls> tls,
            int maxConnections,
            long bufferBytes,
            int tokenBytes,
            HttpRefusals refusals,
            Function<Request, CompletableFuture<Response>> handler)
            throws IOException {
        this.maxConnections = maxConnections;
        BodyBudget requests = new BodyBudget(bufferBytes);
        BodyBudget responses = new BodyBudget(bufferBytes);
        HttpDecoderConfig decoding = new HttpDecoderConfig()
                .setMaxInitialLineLength(MAX_LINE_BYTES)
                .setMaxHeaderSize(MAX_LINE_BYTES + tokenBytes)
                .setMaxChunkSize(MAX_LINE_BYTES)
                .setHeadersFactory(new LimitedHeaders())
                .setTrailersFactory(new LimitedHeaders());
        ChannelFuture bound = new ServerBootstrap()
                .group(loop)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        if (connections.size() >= maxConnections + MAX_CLOSING) {
                            ChannelFuture unused = channel.close();
                            return;
                        }
                        BodyAdmission bodies = new BodyAdmission(requests, MAX_BODY_BYTES);
                        HttpConnection connection = new HttpConnection(channel, bodies, responses, refusals, handler);
                        tls.ifPresent(keys -> channel.pipeline().addLast(new SslHandler(keys.newEngine())));
                        channel.pipeline()
                                .addLast(
                                        new HttpServerCodec(decoding),
                                        bodies,
                                        new HttpObjectAggregator(MAX_BODY_BYTES, true),
                                        connection);
                        connections.add(connection);
                        ChannelFuture unused =
                                channel.closeFuture().addListener(closed -> connections.remove(connection));
                        closeSurplus();
                    }
                })
                .bind(address)
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            close();
            throw new IOException(
                    "http.address: cannot listen on " + address + ": "
                            + bound.cause().getMessage(),
                    bound.cause());
        }
        port = ((InetSocketAddress) bound.channel().localAddress()).getPort();
    }

    /** Closes the longest idle connection, not the new one: idle clients must not lock out health probes. */
    private void closeSurplus() {
        if (connections.size() > maxConnections) {
            connections.stream()
                    .min(Comparator.comparingLong(HttpConnection::nanosToTimeout))
                    .ifPresent(idle -> idle.refuse(
                            HttpRefusals.Cause.TOO_MANY_CONNECTIONS,
                            "closed the longest idle of more than " + maxConnections + " connections"));
        }
    }

    /** The bound port. */
    public int port() {
        return port;
    }

    @Override
    public void close() {
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(5, TimeUnit.SECONDS);
    }
}
