package io.corduroy.transport.loop;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import org.jspecify.annotations.Nullable;

/** An outgoing NIO socket. It exposes the JDK's channel. */
public final class JdkChannel extends NioSocketChannel {
    /** Lends one buffer to all sockets of an event loop. While a link holds on to it, the others use Netty's pool. */
    static final class ReadBuffer extends DefaultMaxMessagesRecvByteBufAllocator {
        private static final int BYTES = 64 << 10;
        private static final int READS_PER_TURN = 16;

        private @Nullable ByteBuf buffer;

        ReadBuffer() {
            super(READS_PER_TURN);
        }

        private ByteBuf lend(ByteBufAllocator pool) {
            if (buffer == null) {
                buffer = Unpooled.wrappedBuffer(ByteBuffer.allocateDirect(BYTES)); // freed by the garbage collector
            }
            return buffer.refCnt() == 1 ? buffer.clear().retain() : pool.ioBuffer(BYTES);
        }

        @Override
        public ExtendedHandle newHandle() {
            return new MaxMessageHandle() {
                @Override
                public int guess() {
                    return BYTES;
                }

                @Override
                public ByteBuf allocate(ByteBufAllocator pool) {
                    return lend(pool);
                }
            };
        }
    }

    public SocketChannel jdk() {
        return javaChannel();
    }
}
