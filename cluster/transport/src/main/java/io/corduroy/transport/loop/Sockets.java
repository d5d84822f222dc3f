package io.corduroy.transport.loop;

import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.socket.ServerSocketChannel;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;

/**
 * The kind of sockets that the loops of this process have: epoll's where it can be had without a warning, which saves some system
 * calls for each message and a wake-up for each task; the JDK's elsewhere.
 */
public enum Sockets {
    EPOLL,
    NIO;

    private static final Log LOG = Log.of(Sockets.class);

    public Class<? extends ServerSocketChannel> listening() {
        return this == EPOLL ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
    }

    public SocketChannel newChannel() {
        return this == EPOLL ? EpollSockets.newChannel() : new JdkChannel();
    }

    /** The default of this process. */
    static Sockets best() {
        return Best.SOCKETS;
    }

    /** Decided when the first loop starts, and once: a library that cannot be loaded costs time to find out. */
    private static final class Best {
        static final Sockets SOCKETS = choose();

        private static Sockets choose() {
            try {
                return chooseWithEpollModule();
            } catch (LinkageError e) {
                LOG.debug("using JDK sockets: Netty's epoll module is missing or does not fit: {}", e.toString());
                return NIO;
            }
        }

        private static Sockets chooseWithEpollModule() {
            if (!isAlone() || !mayLoadLibraries()) {
                LOG.debug(
                        "using JDK sockets: epoll needs Netty on the class path, and --enable-native-access=ALL-UNNAMED");
                return NIO;
            }
            if (Epoll.isAvailable()) {
                return EPOLL;
            }
            LOG.debug("epoll is unavailable, using JDK sockets", Epoll.unavailabilityCause());
            return NIO;
        }

        /**
         * A copy of Netty in another class loader, as in application servers, unregisters our native methods when
         * collected.
         */
        private static boolean isAlone() {
            return Epoll.class.getClassLoader() == ClassLoader.getSystemClassLoader();
        }

        /** From JDK 24 on, loading a library without --enable-native-access prints a warning (JEP 472). */
        private static boolean mayLoadLibraries() {
            try {
                return Runtime.version().feature() < 24
                        || (boolean)
                                Module.class.getMethod("isNativeAccessEnabled").invoke(Epoll.class.getModule());
            } catch (ReflectiveOperationException e) {
                return false;
            }
        }
    }
}
