package io.corduroy.transport.loop;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.RejectedExecutionHandlers;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;

/**
 * Starts event loops on Netty 4.1 or 4.2, whichever the application's dependency management chose. The rest of this
 * module uses only the API that both versions have.
 */
final class EventLoopGroups {

    private EventLoopGroups() {}

    static EventLoopGroup start(Sockets sockets, int count, ThreadFactory threads, LoopFailure failure) {
        return hasIoHandlers()
                ? ShortTurns.start(sockets, count, threads, failure)
                : startOnNetty41(sockets, count, threads);
    }

    private static boolean hasIoHandlers() {
        try {
            Class.forName("io.netty.channel.IoHandlerFactory", false, EventLoopGroup.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    /** Netty 4.1 gives tasks as much time as I/O took, so its turns are short without help. */
    @SuppressWarnings("deprecation") // the replacements exist in 4.2 only
    private static EventLoopGroup startOnNetty41(Sockets sockets, int count, ThreadFactory threads) {
        if (sockets == Sockets.EPOLL) {
            return EpollSockets.startOnNetty41(count, threads);
        }
        return new io.netty.channel.nio.NioEventLoopGroup(count, threads);
    }

    /**
     * Netty 4.2 event loops that poll their sockets and flush after at most a millisecond of tasks, instead of Netty's
     * second: under a steady stream of tasks a turn would otherwise not end.
     */
    private static final class ShortTurns extends MultiThreadIoEventLoopGroup {

        private static final long MAX_TASKS_MS = 1;

        private ShortTurns(int count, ThreadFactory threads, IoHandlerFactory handlers, LoopFailure failure) {
            super(count, threads, handlers, failure);
        }

        static EventLoopGroup start(Sockets sockets, int count, ThreadFactory threads, LoopFailure failure) {
            return new ShortTurns(
                    count,
                    threads,
                    sockets == Sockets.EPOLL ? EpollIoHandler.newFactory() : NioIoHandler.newFactory(),
                    failure);
        }

        @Override
        protected IoEventLoop newChild(Executor executor, IoHandlerFactory sockets, Object... arguments) {
            LoopFailure failure = (LoopFailure) arguments[0];
            return new SingleThreadIoEventLoop(
                    this, executor, sockets, Integer.MAX_VALUE, RejectedExecutionHandlers.reject(), MAX_TASKS_MS) {
                /** Netty ends a loop at an error that escapes its guards, as when logging finds no memory. */
                @Override
                protected void run() {
                    while (true) {
                        try {
                            super.run();
                            return;
                        } catch (Error e) {
                            failure.set(e);
                            if (isShuttingDown()) {
                                throw e;
                            }
                        }
                    }
                }
            };
        }
    }
}
