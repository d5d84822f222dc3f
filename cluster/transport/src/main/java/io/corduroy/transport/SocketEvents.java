package io.corduroy.transport;

import io.corduroy.transport.codec.MalformedFrameException;
import io.corduroy.transport.loop.ErrorText;
import io.corduroy.transport.loop.NettyLoop;
import io.corduroy.transport.secret.SecretHandler;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.util.Arrays;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Passes a socket's Netty events to its link. A link that tries several addresses has one per socket. */
final class SocketEvents extends ChannelInboundHandlerAdapter {

    private final boolean guarded;
    private TcpLink<?> link;

    /** What the first byte of an accepted socket may select; null after that byte. */
    private @Nullable GuestProtocol guest;

    /** On a shared port, until it has chosen. */
    private SharedPort.@Nullable Chooser chooser;

    private byte[] undecided = {};
    private boolean selectsGuest;

    /** @param guarded whether a connection alone is not enough: TLS or a secret comes first */
    SocketEvents(TcpLink<?> link, boolean guarded) {
        this.link = link;
        this.guarded = guarded;
    }

    SocketEvents hosting(@Nullable GuestProtocol protocol) {
        guest = protocol;
        return this;
    }

    SocketEvents choosing(SharedPort.@Nullable Chooser protocols) {
        chooser = protocols;
        return this;
    }

    SocketEvents selectingGuest(boolean selects) {
        selectsGuest = selects;
        return this;
    }

    private void onReady(ChannelHandlerContext ctx) {
        if (selectsGuest) {
            ChannelFuture unused =
                    ctx.writeAndFlush(ctx.alloc().buffer(1).writeByte(GuestProtocol.MARKER), ctx.voidPromise());
            selectsGuest = false;
        }
        link.onReady(ctx);
    }

    private void onFirstInput(ChannelHandlerContext ctx, ByteBuf in, GuestProtocol protocol) {
        guest = null;
        if (in.getByte(in.readerIndex()) == GuestProtocol.MARKER && link.isOpen()) {
            in.skipBytes(1);
            replaceLink(ctx, protocol.sockets, protocol.links);
        }
    }

    private void choose(ChannelHandlerContext ctx, ByteBuf in, SharedPort.Chooser protocols) {
        byte[] earlier = undecided;
        undecided = Arrays.copyOf(earlier, Math.min(SharedPort.FIRST_BYTES, earlier.length + in.readableBytes()));
        in.getBytes(in.readerIndex(), undecided, earlier.length, undecided.length - earlier.length);
        try {
            protocols.choose(undecided).ifPresent(protocol -> {
                chooser = null;
                replaceLink(ctx, protocol.sockets, protocol::newLink);
                if (earlier.length > 0) {
                    link.onInput(Unpooled.wrappedBuffer(earlier));
                }
            });
        } catch (MalformedFrameException e) {
            link.evict(ErrorText.of(e));
        }
    }

    private void replaceLink(ChannelHandlerContext ctx, SocketLimit sockets, Function<NettyLoop, TcpLink<?>> links) {
        if (!sockets.admit(ctx.channel())) {
            link.evict(SocketLimit.IN_USE);
            return;
        }
        link.leaveSocket();
        link = links.apply(NettyLoop.of(link.loop()));
        link.onConnected(ctx);
        link.onReady(ctx);
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        link.onConnected(ctx);
        if (!guarded) {
            onReady(ctx);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event == SecretHandler.PASSED) {
            onReady(ctx);
        } else if (event instanceof SslHandshakeCompletionEvent handshake) {
            if (handshake.isSuccess()) {
                onReady(ctx);
            } else {
                link.onSocketFailed(handshake.cause());
            }
        } else if (event instanceof SslCloseCompletionEvent) {
            link.onDisconnected(); // TLS close_notify precedes the TCP close
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object input) {
        if (guest != null && ((ByteBuf) input).isReadable()) {
            onFirstInput(ctx, (ByteBuf) input, guest);
        } else if (chooser != null && link.isOpen()) {
            choose(ctx, (ByteBuf) input, chooser);
        }
        link.onInput((ByteBuf) input);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        link.onInputEnd();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (ctx.channel().isWritable()) {
            link.onSocketWritable();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        link.onDisconnected();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        link.onSocketFailed(cause);
    }
}
