package io.corduroy.transport;

import io.corduroy.transport.loop.Sockets;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.socket.nio.NioChannelOption;
import java.io.IOException;
import java.net.SocketOption;
import java.nio.channels.SocketChannel;
import java.util.Map;

/**
 * Has the kernel probe accepted sockets, so that a peer without heartbeats is found a minute after its machine has vanished. The
 * kernel's default is over two hours. There is no TCP_USER_TIMEOUT, because it would also disconnect a live peer that does not read.
 */
final class KeepAlive {

    private static final int IDLE_SECONDS = 30;
    private static final int INTERVAL_SECONDS = 10;
    private static final int PROBES = 3;

    private KeepAlive() {}

    static ServerBootstrap enable(ServerBootstrap listener, Sockets sockets) throws IOException {
        listener.childOption(ChannelOption.SO_KEEPALIVE, true);
        if (sockets == Sockets.EPOLL) {
            return listener.childOption(EpollChannelOption.TCP_KEEPIDLE, IDLE_SECONDS)
                    .childOption(EpollChannelOption.TCP_KEEPINTVL, INTERVAL_SECONDS)
                    .childOption(EpollChannelOption.TCP_KEEPCNT, PROBES);
        }
        // By name, because a runtime may lack the module jdk.net, and a platform these options.
        Map<String, Integer> wanted =
                Map.of("TCP_KEEPIDLE", IDLE_SECONDS, "TCP_KEEPINTERVAL", INTERVAL_SECONDS, "TCP_KEEPCOUNT", PROBES);
        try (SocketChannel sample = SocketChannel.open()) {
            for (SocketOption<?> option : sample.supportedOptions()) {
                Integer value = wanted.get(option.name());
                if (value != null) {
                    set(listener, option, value);
                }
            }
        }
        return listener;
    }

    private static <T> void set(ServerBootstrap listener, SocketOption<T> option, Object value) {
        listener.childOption(NioChannelOption.of(option), option.type().cast(value));
    }
}
