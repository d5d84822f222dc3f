package io.corduroy.transport;

import io.corduroy.transport.loop.Loops;
import io.corduroy.transport.loop.NettyLoop;
import io.netty.bootstrap.ServerBootstrapConfig;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.ArrayList;
import java.util.List;

/**
 * Puts a few of a listener's sockets on the {@linkplain Loops#home home loop}, which saves each frame a hand-off between
 * threads. Netty spreads the others over all loops, so that many sockets use many processors. On the listener's loop only.
 */
final class SocketPlacement extends ChannelInboundHandlerAdapter {
    /** The peers in a cluster of five nodes. */
    static final int MAX_AT_HOME = 4;

    private final Loops loops;
    private final ServerBootstrapConfig listener;
    private final List<Channel> atHome = new ArrayList<>();

    SocketPlacement(Loops loops, ServerBootstrapConfig listener) {
        this.loops = loops;
        this.listener = listener;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
        NettyLoop home = loops.home();
        atHome.removeIf(socket -> !socket.isOpen());
        if (home == null || atHome.size() == MAX_AT_HOME) {
            context.fireChannelRead(accepted);
            return;
        }
        Channel socket = (Channel) accepted;
        atHome.add(socket);
        try {
            socket.pipeline().addLast(listener.childHandler());
            socket.config().setOptions(listener.childOptions());
        } finally {
            ChannelFuture unused = home.netty().register(socket); // closes the socket if it fails
        }
    }
}
