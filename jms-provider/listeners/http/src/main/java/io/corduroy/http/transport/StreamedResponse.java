package io.corduroy.http.transport;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.nio.ByteBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a response in chunks, one at a time, and then closes the connection.
 *
 * @param onProgress runs on the channel's loop before each chunk
 */
record StreamedResponse(Channel channel, BodyStream body, Runnable onProgress) {
    private static final Logger LOG = LoggerFactory.getLogger(StreamedResponse.class);

    void start(Response response) {
        HttpResponse head =
                new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(response.status()));
        response.headers().forEach(head.headers()::set);
        HttpUtil.setTransferEncodingChunked(head, true);
        HttpUtil.setKeepAlive(head, false);
        write(head, false);
    }

    private void write(Object part, boolean last) {
        if (!channel.isActive()) {
            end();
            return;
        }
        onProgress.run();
        channel.writeAndFlush(part).addListener(written -> {
            if (last || !written.isSuccess()) {
                end();
            } else {
                var unused = body.next().whenCompleteAsync(this::onPart, channel.eventLoop());
            }
        });
    }

    private void onPart(ByteBuffer part, Throwable failure) {
        if (failure != null) {
            LOG.info("HTTP response ended early: peer={} cause={}", channel.remoteAddress(), failure.toString());
            end();
        } else if (part.hasRemaining()) {
            write(new DefaultHttpContent(Unpooled.wrappedBuffer(part)), false);
        } else {
            write(LastHttpContent.EMPTY_LAST_CONTENT, true);
        }
    }

    private void end() {
        body.close();
        var unused = channel.close();
    }
}
