package io.corduroy.transport.secret;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.util.List;

/** Runs the {@link SharedSecret} handshake in front of a link, then removes itself from the pipeline. */
public final class SecretHandler extends ByteToMessageDecoder {
    /** Fired to later handlers when the handshake has succeeded. */
    public static final Object PASSED = new Object();

    private final Challenge challenge;
    private final boolean afterTls;

    /** Whether the peer's first byte is still to show if it wants the handshake. */
    private boolean undecided;

    private boolean passed;

    public SecretHandler(SharedSecret secret, boolean connects, boolean afterTls) {
        this.challenge = secret.begin(connects);
        this.undecided = secret.leavesChoiceToPeer(connects);
        this.afterTls = afterTls;
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        ctx.fireChannelActive();
        if (!afterTls) {
            open(ctx);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof SslHandshakeCompletionEvent tls && tls.isSuccess()) {
            open(ctx);
        } else if (event instanceof SslCloseCompletionEvent) { // TLS close_notify precedes the TCP close
            ctx.fireExceptionCaught(UnauthenticatedPeerException.hungUp());
        } else {
            ctx.fireUserEventTriggered(event);
        }
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) throws UnauthenticatedPeerException {
        if (undecided) {
            undecided = false;
            if (!Challenge.beginsWith(in.getByte(in.readerIndex()))) {
                pass(ctx);
                return;
            }
            open(ctx);
        }
        if (in.readableBytes() < challenge.nextBytes()) {
            return;
        }
        byte[] heard = new byte[challenge.nextBytes()];
        in.readBytes(heard);
        say(ctx, challenge.respond(heard));
        if (challenge.isPassed()) {
            pass(ctx);
        }
    }

    private void open(ChannelHandlerContext ctx) {
        if (!undecided) {
            say(ctx, challenge.opening());
        }
    }

    private void pass(ChannelHandlerContext ctx) {
        passed = true;
        ctx.fireUserEventTriggered(PASSED);
        ctx.pipeline().remove(this); // forwards any buffered input
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) throws Exception {
        if (!passed) {
            ctx.fireExceptionCaught(UnauthenticatedPeerException.hungUp());
        }
        super.channelInactive(ctx);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the channel, which is reported
    private static void say(ChannelHandlerContext ctx, byte[] line) {
        if (line.length > 0) {
            ctx.writeAndFlush(Unpooled.wrappedBuffer(line));
        }
    }
}
