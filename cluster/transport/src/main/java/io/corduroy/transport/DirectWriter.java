package io.corduroy.transport;

import io.netty.channel.Channel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import org.jspecify.annotations.Nullable;

/**
 * Writes small frames to a socket from outside its event loop. It uses the JDK's channel, which may be closed during a write;
 * a native descriptor could belong to another file by then. Callers take turns.
 */
final class DirectWriter {
    /** Frames up to this size are encoded into one buffer, with their payload. */
    static final int MAX_FRAME_BYTES = FrameBatch.COPIED_PAYLOAD_BYTES - 1;

    private final SocketChannel socket;
    private final FrameBatch batch = new FrameBatch();
    private int writtenBytes;

    /** Netty's channel, with access to the JDK's. */
    static final class JdkChannel extends NioSocketChannel {
        private SocketChannel jdk() {
            return javaChannel();
        }
    }

    private DirectWriter(SocketChannel socket) {
        this.socket = socket;
    }

    /** Null if all writes have to pass through the channel's pipeline. */
    static @Nullable DirectWriter of(Channel channel) {
        return channel instanceof JdkChannel ours && channel.pipeline().get(SslHandler.class) == null
                ? new DirectWriter(ours.jdk())
                : null;
    }

    /** Returns whether the socket took the whole frame; if not, it took {@link #writtenBytes}. */
    <F> boolean write(FrameCodec<F> codec, F frame) {
        writtenBytes = 0;
        try {
            batch.clear();
            batch.add(codec, frame);
            writtenBytes = socket.write(batch.fields());
            return writtenBytes == batch.sizeBytes();
        } catch (IOException | RuntimeException e) {
            return false; // the loop repeats the attempt, and closes the link with the reason
        }
    }

    int writtenBytes() {
        return writtenBytes;
    }
}
