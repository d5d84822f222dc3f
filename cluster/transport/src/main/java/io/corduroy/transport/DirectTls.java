package io.corduroy.transport;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;

/**
 * Encrypts for a {@link DirectWriter}. It sits between the socket and Netty's TLS handler, whose engine it shares, and keeps the
 * records of both in the order of their encryption.
 */
final class DirectTls extends ChannelDuplexHandler {

    private final Channel channel;
    private final SSLEngine engine;

    /** The loop holds it while it decrypts, because TLS may respond with records of its own. */
    private final ReentrantLock lock = new ReentrantLock();

    /** The latest record. What the socket has not taken of it remains. Guarded by the lock. */
    private final ByteBuffer record;

    private volatile boolean incomplete;

    DirectTls(Channel channel, SSLEngine engine) {
        this.channel = channel;
        this.engine = engine;
        record = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
    }

    /**
     * Writes at most one record, and advances the buffer's position by what that holds. The pipeline's next write completes it.
     *
     * @return whether the socket has taken the whole record
     */
    boolean write(ByteBuffer plain, SocketChannel socket) throws IOException {
        if (lock.isLocked() || !lock.tryLock()) {
            return false;
        }
        try {
            if (incomplete || hasUnwritten() || engine.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING) {
                return false;
            }
            SSLEngineResult result = engine.wrap(plain, record.clear());
            record.flip();
            try {
                socket.write(record);
            } finally {
                incomplete = record.hasRemaining();
            }
            return !incomplete && result.getStatus() == SSLEngineResult.Status.OK;
        } finally {
            lock.unlock();
        }
    }

    private boolean hasUnwritten() {
        ChannelOutboundBuffer unwritten = channel.unsafe().outboundBuffer();
        return unwritten == null || unwritten.totalPendingWriteBytes() > 0;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object input) {
        lock.lock();
        try {
            ctx.fireChannelRead(input);
        } finally {
            lock.unlock();
        }
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // the promise reports the result of both
    public void write(ChannelHandlerContext ctx, Object output, ChannelPromise promise) {
        if (incomplete) {
            ctx.write(Unpooled.copiedBuffer(record));
            incomplete = false;
        }
        ctx.write(output, promise);
    }
}
