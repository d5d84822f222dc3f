package io.corduroy.transport.loop;

import io.corduroy.transport.Link;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A fixed number of loops, each a daemon thread called {@code name-0}, {@code name-1} … */
public final class Loops implements AutoCloseable {

    private static final long STOP_TIMEOUT_MS = 10_000;

    private final EventLoopGroup group;
    private final List<NettyLoop> loops;
    private final LoopFailure failure;
    private final AtomicInteger turn = new AtomicInteger();
    private volatile @Nullable NettyLoop home;

    private Loops(EventLoopGroup group, Sockets sockets, LoopFailure failure) {
        this.failure = failure;
        this.group = group;
        List<NettyLoop> found = new ArrayList<>();
        for (EventExecutor executor : group) {
            found.add(new NettyLoop((EventLoop) executor, sockets, failure));
        }
        this.loops = List.copyOf(found);
    }

    /**
     * Starts loops; they run until {@link #close()}.
     *
     * @param count 1 or more
     */
    public static Loops start(String name, int count) {
        NettyStart.withoutRecorder();
        return start(name, count, Sockets.best(), () -> {});
    }

    /**
     * Starts loops whose outgoing links support {@link Link#sendNow}.
     *
     * @param onFailure runs on a loop after its {@link #failure}, and must not allocate
     */
    public static Loops startForDirectWrites(String name, int count, Runnable onFailure) {
        NettyStart.withoutRecorder();
        return start(name, count, Sockets.NIO, onFailure);
    }

    private static Loops start(String name, int count, Sockets sockets, Runnable onFailure) {
        if (count < 1) {
            throw new IllegalArgumentException("a loop count of " + count + ", at least 1 is needed");
        }
        NettyVersions.warnOnceIfMixed();
        LoopFailure failure = new LoopFailure(onFailure);
        EventLoopGroup group = EventLoopGroups.start(sockets, count, daemonThreads(name, failure), failure);
        return new Loops(group, sockets, failure);
    }

    /**
     * Null unless a loop has run out of memory, or an error has escaped its tasks. On Netty 4.2 that loop continues; on 4.1 it may
     * have ended. Allocates nothing.
     */
    public @Nullable Error failure() {
        return failure.get();
    }

    /** The next loop, round-robin. */
    public Loop next() {
        return nextLoop();
    }

    /** Names the one loop to which all links hand their work, or null if there are several. It affects later sockets only. */
    public void setHome(@Nullable Loop loop) {
        home = loop == null ? null : NettyLoop.of(loop);
    }

    /** The loop on which a link needs no hand-offs; null if there is none. */
    public @Nullable NettyLoop home() {
        return home;
    }

    /** All of them, always in the same order. */
    public List<Loop> all() {
        return List.copyOf(loops);
    }

    /**
     * Closes the links on these loops and stops the threads; returns when they have ended, or at once if called on one
     * of them. Queued tasks still run, timers do not. Idempotent.
     */
    @Override
    public void close() {
        failure.onClosing();
        loops.forEach(NettyLoop::closeLinks);
        Future<?> ended = group.shutdownGracefully(0, STOP_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        if (!inAnyLoop()) {
            ended.awaitUninterruptibly(STOP_TIMEOUT_MS);
        }
    }

    /** Whether all threads have ended. */
    public boolean hasEnded() {
        return group.isTerminated();
    }

    /** Our loop on one of Netty's event loops of this group. */
    public NettyLoop loopOf(EventLoop netty) {
        for (NettyLoop loop : loops) {
            if (loop.netty() == netty) {
                return loop;
            }
        }
        throw new IllegalStateException("the event loop belongs to another group");
    }

    public Sockets sockets() {
        return loops.get(0).sockets();
    }

    public EventLoopGroup group() {
        return group;
    }

    public boolean inAnyLoop() {
        return loops.stream().anyMatch(NettyLoop::inLoop);
    }

    public NettyLoop nextLoop() {
        return loops.get(Math.floorMod(turn.getAndIncrement(), loops.size()));
    }

    private static ThreadFactory daemonThreads(String name, LoopFailure failure) {
        AtomicInteger number = new AtomicInteger();
        return task -> SharedThread.of(() -> run(task, failure), name + "-" + number.getAndIncrement());
    }

    private static void run(Runnable loop, LoopFailure failure) {
        try {
            loop.run();
            failure.onLoopEnded();
        } catch (Error e) {
            failure.set(e);
            throw e;
        }
    }
}
