package io.corduroy.transport;

import io.corduroy.transport.codec.FrameBatch;
import io.corduroy.transport.codec.FrameCodec;
import io.corduroy.transport.loop.JdkChannel;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes to a socket past Netty's pipeline, from any thread. It uses the JDK's channel, which may be closed during a write;
 * a native descriptor could belong to another file by then. Callers take turns.
 */
final class DirectWriter {
    /** Frames up to this size together are encoded into one buffer, with their payload. */
    private static final int MAX_BYTES = FrameBatch.COPIED_PAYLOAD_BYTES - 1;

    private final SocketChannel socket;
    private final FrameBatch batch = new FrameBatch();
    private final @Nullable DirectTls tls;
    private int partBytes;

    private DirectWriter(SocketChannel socket, @Nullable DirectTls tls) {
        this.socket = socket;
        this.tls = tls;
    }

    /** Null if all writes have to pass through the channel's pipeline. Call it on the loop, after the TLS handshake. */
    static @Nullable DirectWriter of(Channel channel) {
        if (!(channel instanceof JdkChannel ours)) {
            return null;
        }
        SslHandler handler = channel.pipeline().get(SslHandler.class);
        DirectTls tls = handler == null ? null : new DirectTls(channel, handler.engine());
        if (tls != null) {
            channel.pipeline().addFirst(tls);
        }
        return new DirectWriter(ours.jdk(), tls);
    }

    /** Returns whether the socket took the frames whole. If not, they must follow through the pipeline, without {@link #partBytes}. */
    <F> boolean write(FrameCodec<F> codec, List<F> frames) {
        partBytes = 0;
        batch.clear();
        try {
            for (int i = 0; i < frames.size(); i++) {
                F frame = frames.get(i);
                if (batch.sizeBytes() + codec.sizeOf(frame) > MAX_BYTES) {
                    return false;
                }
                batch.add(codec, frame);
            }
        } catch (RuntimeException e) {
            return false; // the loop repeats the attempt, and closes the link with the reason
        }
        ByteBuffer bytes = batch.fields();
        boolean whole = write(bytes);
        partBytes = bytes.position();
        return whole;
    }

    /** Returns whether the socket took all bytes. If not, a write of the remaining ones must follow through the pipeline, even of none. */
    boolean write(ByteBuffer bytes) {
        try {
            if (tls == null) {
                socket.write(bytes);
            }
            return (tls == null || tls.write(bytes, socket)) && !bytes.hasRemaining();
        } catch (IOException e) {
            return false; // Netty repeats the attempt, and the link closes with the reason
        }
    }

    int partBytes() {
        return partBytes;
    }
}
