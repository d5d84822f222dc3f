package io.corduroy.http.transport;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;

/** Reserves room for a request's body before it is collected. Without room the body is discarded, and the request refused. */
final class BodyAdmission extends ChannelInboundHandlerAdapter {
    private final BodyBudget budget;
    private final int maxBodyBytes;
    private long reserved;
    private boolean refused;

    BodyAdmission(BodyBudget budget, int maxBodyBytes) {
        this.budget = budget;
        this.maxBodyBytes = maxBodyBytes;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof HttpRequest request) {
            take().run(); // of a request that the aggregator has rejected
            long length = request.decoderResult().isFailure()
                    ? 0
                    : HttpUtil.isTransferEncodingChunked(request)
                            ? maxBodyBytes
                            : HttpUtil.getContentLength(request, 0L);
            long wanted = length > maxBodyBytes ? 0 : length; // the aggregator responds with 413
            refused = !budget.reserve(wanted);
            reserved = refused ? 0 : wanted;
        } else if (refused && message instanceof HttpContent content) {
            content.release();
            if (content instanceof LastHttpContent) {
                context.fireChannelRead(LastHttpContent.EMPTY_LAST_CONTENT);
            }
            return;
        }
        context.fireChannelRead(message);
    }

    /** Whether the body of the latest request was discarded. */
    boolean isRefused() {
        return refused;
    }

    /** Takes over the latest request's reservation; the result releases it. */
    Runnable take() {
        long bytes = reserved;
        reserved = 0;
        return () -> budget.release(bytes);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        take().run();
        context.fireChannelInactive();
    }
}
