package io.corduroy.transport;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.SocketChannel;
import io.netty.util.AttributeKey;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;

/**
 * Limits the sockets that listeners have accepted. A further one is closed as it is accepted, before any handshake, so it
 * holds no file descriptor. Thread-safe.
 */
public final class SocketLimit {
    private enum Cause {
        TOO_MANY_SOCKETS
    }

    static final String IN_USE = "the clients' share of the open-file limit is in use";

    /** The count that includes a socket. */
    private static final AttributeKey<AtomicInteger> COUNT = AttributeKey.valueOf(SocketLimit.class, "count");

    private final AtomicInteger open;
    private final IntSupplier max;

    /** A limit that may change; sockets that are open stay open. */
    public SocketLimit(IntSupplier max) {
        this(new AtomicInteger(), max);
    }

    private SocketLimit(AtomicInteger open, IntSupplier max) {
        this.open = open;
        this.max = max;
    }

    /** Accepts every socket. */
    public static SocketLimit none() {
        return new SocketLimit(() -> Integer.MAX_VALUE);
    }

    /** Counts the same sockets, but leaves the last eighth to the other listeners. */
    public SocketLimit withoutLastEighth() {
        return new SocketLimit(open, () -> max.getAsInt() - max.getAsInt() / 8);
    }

    /** Whether the next socket would be closed. */
    public boolean isReached() {
        int count = open.get();
        return count > 0 && count >= max.getAsInt();
    }

    /** Counts a socket until it closes, in place of any limit that did so far; false if there is no room. */
    boolean admit(Channel socket) {
        if (open.incrementAndGet() > max.getAsInt()) {
            open.decrementAndGet();
            return false;
        }
        AtomicInteger before = socket.attr(COUNT).getAndSet(open);
        if (before == null) {
            ChannelFuture unused = socket.closeFuture()
                    .addListener(closed -> socket.attr(COUNT).get().decrementAndGet());
        } else {
            before.decrementAndGet();
        }
        return true;
    }

    /** The handler for a listening channel. Each message is an accepted socket that no loop owns yet. */
    ChannelHandler gate(RefusalLog refusals) {
        return new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object accepted) {
                SocketChannel socket = (SocketChannel) accepted;
                int most = max.getAsInt();
                if (admit(socket)) {
                    context.fireChannelRead(socket);
                    return;
                }
                String peer = TcpErrors.text(socket.remoteAddress());
                socket.unsafe().closeForcibly();
                refusals.refused(
                        peer,
                        Cause.TOO_MANY_SOCKETS,
                        "this port's share of the open-file limit, " + most + " sockets, is in use");
            }
        };
    }
}
