package io.corduroy.transport.loop;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.SocketChannel;
import java.util.concurrent.ThreadFactory;

/** Code that the JVM cannot verify without Netty's optional epoll module. Used only with {@link Sockets#EPOLL}. */
final class EpollSockets {
    private EpollSockets() {}

    static SocketChannel newChannel() {
        return new EpollSocketChannel();
    }

    @SuppressWarnings("deprecation") // the replacement exists in 4.2 only
    static EventLoopGroup startOnNetty41(int count, ThreadFactory threads) {
        return new io.netty.channel.epoll.EpollEventLoopGroup(count, threads);
    }
}
