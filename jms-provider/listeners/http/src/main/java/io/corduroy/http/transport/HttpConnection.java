package io.corduroy.http.transport;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.concurrent.ScheduledFuture;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves one request at a time. A client that pipelines gets its first response and a closed connection (RFC 9112,
 * 9.3.2).
 */
@SuppressWarnings("FutureReturnValueIgnored") // every failure ends in a closed channel
final class HttpConnection extends SimpleChannelInboundHandler<FullHttpRequest> {
    private static final Logger LOG = LoggerFactory.getLogger(HttpConnection.class);

    /** The time a client has to read a response and send its next complete request. */
    private static final int TIMEOUT_S = 75;

    private static final byte[] BUSY =
            "{\"code\":\"RESOURCE_EXHAUSTED\",\"message\":\"too many large bodies are in transit; try again later\"}\n"
                    .getBytes(StandardCharsets.UTF_8);

    private final SocketChannel channel;
    private final BodyAdmission bodies;
    private final BodyBudget responses;
    private final HttpRefusals refusals;
    private final String peer;
    private final Function<Request, CompletableFuture<Response>> handler;
    private ScheduledFuture<?> timeout;
    private boolean busy;
    private boolean keepAlive;

    HttpConnection(
            SocketChannel channel,
            BodyAdmission bodies,
            BodyBudget responses,
            HttpRefusals refusals,
            Function<Request, CompletableFuture<Response>> handler) {
        this.channel = channel;
        this.bodies = bodies;
        this.responses = responses;
        this.refusals = refusals;
        InetSocketAddress remote = channel.remoteAddress();
        this.peer = remote == null ? "unknown" : remote.getHostString() + ":" + remote.getPort();
        this.handler = handler;
        timeout = startTimeout();
    }

    private ScheduledFuture<?> startTimeout() {
        return channel.eventLoop().schedule(this::close, TIMEOUT_S, TimeUnit.SECONDS);
    }

    long nanosToTimeout() {
        return timeout.isCancelled() ? Long.MAX_VALUE : timeout.getDelay(TimeUnit.NANOSECONDS);
    }

    void close() {
        channel.close();
    }

    void refuse(HttpRefusals.Cause cause, String reason) {
        refusals.report(peer, cause, reason);
        close();
    }

    /** A peer that closes without a handshake, such as a port check, is not refused. */
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof SslHandshakeCompletionEvent handshake && handshake.cause() instanceof SSLException cause) {
            // The message of the former has all bytes of the request, including its credentials.
            String reason = cause instanceof NotSslRecordException
                    ? "the client does not use TLS"
                    : String.valueOf(cause.getMessage());
            refusals.report(peer, HttpRefusals.Cause.TLS_FAILED, reason);
        }
        context.fireUserEventTriggered(event);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest message) {
        if (busy) {
            keepAlive = false;
            channel.config().setAutoRead(false);
            return;
        }
        busy = true;
        timeout.cancel(false);
        Optional<Request> request = decode(message);
        if (request.isEmpty() && channel.isActive()) {
            refusals.report(peer, HttpRefusals.Cause.MALFORMED_REQUEST, "malformed HTTP request");
        }
        keepAlive = request.isPresent() && HttpUtil.isKeepAlive(message);
        Runnable release = bodies.take();
        request.map(bodies.isRefused() ? any -> CompletableFuture.completedFuture(busy()) : handler)
                .orElseGet(() -> CompletableFuture.completedFuture(Response.text(400, "malformed HTTP request")))
                .exceptionally(failure -> {
                    LOG.error("HTTP request failed: peer={}", channel.remoteAddress(), failure);
                    return Response.text(500, "internal error; see the server log");
                })
                .thenAcceptAsync(
                        response -> {
                            release.run();
                            respond(responses.reserve(response.length()) ? response : busy());
                        },
                        channel.eventLoop());
    }

    private static Response busy() {
        return Response.of(503, "application/json", BUSY);
    }

    private Optional<Request> decode(FullHttpRequest message) {
        if (message.decoderResult().isFailure()) {
            return Optional.empty();
        }
        Map<String, String> headers = new HashMap<>();
        message.headers()
                .forEach(each ->
                        headers.merge(each.getKey().toLowerCase(Locale.ROOT), each.getValue(), (a, b) -> a + "," + b));
        try {
            QueryStringDecoder uri = new QueryStringDecoder(message.uri());
            Map<String, String> query = new HashMap<>();
            uri.parameters().forEach((name, values) -> query.put(name, String.join(",", values)));
            return Optional.of(new Request(
                    message.method().name(),
                    uri.path(),
                    query,
                    headers,
                    ByteBuffer.wrap(ByteBufUtil.getBytes(message.content())),
                    peer,
                    certificate()));
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // invalid percent-encoding
        }
    }

    private Optional<X509Certificate> certificate() {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        try {
            return tls == null
                    ? Optional.empty()
                    : Optional.of((X509Certificate) tls.engine().getSession().getPeerCertificates()[0]);
        } catch (SSLPeerUnverifiedException e) {
            return Optional.empty();
        }
    }

    private void restartTimeout() {
        timeout.cancel(false);
        timeout = startTimeout();
    }

    private void respond(Response response) {
        if (response.stream().isPresent()) {
            new StreamedResponse(channel, response.stream().get(), this::restartTimeout).start(response);
            return;
        }
        int bytes = response.length();
        if (!channel.isActive()) {
            responses.release(bytes);
            return;
        }
        FullHttpResponse message = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1,
                HttpResponseStatus.valueOf(response.status()),
                Unpooled.wrappedBuffer(response.body().toArray(ByteBuffer[]::new)));
        response.headers().forEach(message.headers()::set);
        HttpUtil.setContentLength(message, response.length());
        HttpUtil.setKeepAlive(message, keepAlive);
        timeout = startTimeout();
        channel.writeAndFlush(message).addListener(written -> {
            responses.release(bytes);
            if (written.isSuccess() && keepAlive) {
                busy = false;
            } else {
                close();
            }
        });
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        timeout.cancel(false);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("HTTP connection failed: peer={}", channel.remoteAddress(), cause);
        close();
    }
}
