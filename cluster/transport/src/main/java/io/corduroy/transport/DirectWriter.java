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
    private int partBytes;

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
        batch.clear();
        try {
            for (int i = 0; i < frames.size(); i++) {
                F frame = frames.get(i);
                if (batch.sizeBytes() + codec.sizeOf(frame) > MAX_BYTES) {
                    return 0;
                }
                batch.add(codec, frame);
            }
        } catch (RuntimeException e) {
            return 0; // the loop repeats the attempt, and closes the link with the reason
        }
        ByteBuffer bytes = batch.fields();
        write(bytes);
        if (!bytes.hasRemaining()) {
            return frames.size();
        }
        int whole = 0;
        int start = 0;
        for (; start + Integer.BYTES + bytes.getInt(start) <= bytes.position(); whole++) {
            start += Integer.BYTES + bytes.getInt(start);
        }
        partBytes = bytes.position() - start;
        return whole;
    }

    /** Advances the buffer's position by what the socket takes. */
    void write(ByteBuffer bytes) {
        try {
            socket.write(bytes);
        } catch (IOException e) {
            // Netty repeats the attempt, and the link closes with the reason.
        }
    }

    int partBytes() {
        return partBytes;
    }
}
