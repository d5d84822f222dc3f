package io.corduroy.transport;

import io.netty.channel.Channel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes small frames to a socket from outside its event loop. It uses the JDK's channel, which may be closed during a write;
 * a native descriptor could belong to another file by then. Callers take turns.
 */
final class DirectWriter {
    /** Frames up to this size together are encoded into one buffer, with their payload. */
    private static final int MAX_BYTES = FrameBatch.COPIED_PAYLOAD_BYTES - 1;

    private final SocketChannel socket;
    private final FrameBatch batch = new FrameBatch();
    private int partBytes;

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

    /** Returns how many frames the socket took whole. Of the next one it took {@link #partBytes}. */
    <F> int write(FrameCodec<F> codec, List<F> frames) {
        partBytes = 0;
        long estimateBytes = 0;
        for (F frame : frames) {
            estimateBytes += codec.sizeOf(frame);
        }
        if (estimateBytes > MAX_BYTES) {
            return 0;
        }
        int[] ends = new int[frames.size()];
        int writtenBytes;
        try {
            batch.clear();
            for (int i = 0; i < ends.length; i++) {
                batch.add(codec, frames.get(i));
                ends[i] = (int) batch.sizeBytes();
            }
            writtenBytes = socket.write(batch.fields());
        } catch (IOException | RuntimeException e) {
            return 0; // the loop repeats the attempt, and closes the link with the reason
        }
        int whole = 0;
        while (whole < ends.length && ends[whole] <= writtenBytes) {
            whole++;
        }
        partBytes = whole == 0 ? writtenBytes : writtenBytes - ends[whole - 1];
        return whole;
    }

    int partBytes() {
        return partBytes;
    }
}
