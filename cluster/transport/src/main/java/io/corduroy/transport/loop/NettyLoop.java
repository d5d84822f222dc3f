package io.corduroy.transport.loop;

import io.corduroy.transport.codec.FrameBatch;
import io.netty.channel.EventLoop;
import io.netty.channel.SingleThreadEventLoop;
import io.netty.util.concurrent.Future;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A loop on a Netty event loop. A turn ends in two steps, end-of-turn tasks and then link flushes, so frames sent by
 * those tasks share a write with the rest of the turn.
 */
public final class NettyLoop implements Loop {

    private static final Log LOG = Log.of(NettyLoop.class);

    private final EventLoop netty;
    private final Sockets sockets;
    private final LoopFailure failure;
    private final Runnable endTurn = this::endTurn;
    private final AtomicInteger timers = new AtomicInteger();

    // Owned by the loop's thread.
    private final ArrayDeque<Runnable> atEndOfTurn = new ArrayDeque<>();
    private final ArrayDeque<Runnable> flushes = new ArrayDeque<>();
    private final Set<OwnedLink> links = new LinkedHashSet<>();
    private final FrameBatch batch = new FrameBatch();
    private final SpareBuffer spareBuffer = new SpareBuffer();
    private final JdkChannel.ReadBuffer readBuffer = new JdkChannel.ReadBuffer();
    private final InputTurn consumersTurn = new InputTurn(this, null);
    private final InputTurn producersTurn = new InputTurn(this, consumersTurn);
    private final OutputTurn outputTurn = new OutputTurn(this::askForEndOfTurn);
    private boolean endOfTurnAsked;

    /** What a loop closes before it stops. */
    public interface OwnedLink {
        void onLoopStopping();
    }

    NettyLoop(EventLoop netty, Sockets sockets, LoopFailure failure) {
        this.failure = failure;
        this.sockets = sockets;
        this.netty = netty;
    }

    /** Every loop there is comes from {@link Loops}. */
    public static NettyLoop of(Loop loop) {
        if (loop instanceof NettyLoop ours) {
            return ours;
        }
        throw new IllegalArgumentException("not an event loop created by Loops: " + loop);
    }

    public Sockets sockets() {
        return sockets;
    }

    public JdkChannel.ReadBuffer readBuffer() {
        return readBuffer;
    }

    public EventLoop netty() {
        return netty;
    }

    @Override
    public boolean inLoop() {
        return netty.inEventLoop();
    }

    @Override
    public void execute(Runnable task) {
        netty.execute(task); // logs what the task throws
    }

    @Override
    public void onOutOfMemory(OutOfMemoryError error) {
        failure.set(error);
    }

    /** Like {@link #execute}, but a stopped loop drops the task. */
    public void executeIfRunning(Runnable task) {
        try {
            execute(task);
        } catch (RejectedExecutionException e) {
            LOG.trace("task dropped: the event loop has stopped", e);
        }
    }

    /** Runs a task now if this is the loop's thread, and otherwise like {@link #executeIfRunning}. */
    public void runOnLoop(Runnable task) {
        if (inLoop()) {
            task.run();
        } else {
            executeIfRunning(task);
        }
    }

    @Override
    public Cancellable schedule(long delayMs, Runnable task) {
        Future<?> timer = netty.schedule(() -> onDue(task), delayMs, TimeUnit.MILLISECONDS);
        timers.incrementAndGet();
        return () -> {
            boolean prevented = timer.cancel(false);
            if (prevented) {
                timers.decrementAndGet();
            }
            return prevented;
        };
    }

    private void onDue(Runnable task) {
        timers.decrementAndGet();
        runGuarded(task); // Netty would hide the exception in an unread future
    }

    @Override
    public void atEndOfTurn(Runnable task) {
        requireInLoop();
        atEndOfTurn.add(task);
        askForEndOfTurn();
    }

    /** Runs a link's flush after everything that was asked for the end of this turn. On the loop's thread only. */
    public void flushAtEndOfTurn(Runnable flush) {
        flushes.add(flush);
        askForEndOfTurn();
    }

    /** Where this loop's links encode their frames; empty between uses. On the loop's thread only. */
    public FrameBatch batch() {
        return batch;
    }

    /** On the loop's thread only. */
    public SpareBuffer spareBuffer() {
        return spareBuffer;
    }

    /** A link's part of the input of each turn. Use it on the loop's thread only. */
    public InputAllowances inputAllowances(Runnable resume) {
        return new InputAllowances(producersTurn, consumersTurn, resume);
    }

    /** A link's part of the output of each turn. Use it on the loop's thread only. */
    public OutputTurn.Share outputShare(Runnable flush) {
        return outputTurn.new Share(() -> runGuarded(flush));
    }

    /** Timers that are neither due, done nor cancelled. */
    public int timerCount() {
        return timers.get();
    }

    /** Links that are open on this loop, or opening. On the loop's thread only. */
    public int linkCount() {
        return links.size();
    }

    public void add(OwnedLink link) {
        links.add(link);
    }

    public void remove(OwnedLink link) {
        links.remove(link);
    }

    void closeLinks() {
        try {
            execute(() -> {
                spareBuffer.close();
                new ArrayList<>(links).forEach(OwnedLink::onLoopStopping);
            });
        } catch (RejectedExecutionException e) {
            LOG.debug("the event loop is already stopped", e);
        }
    }

    private void requireInLoop() {
        if (!inLoop()) {
            throw new IllegalStateException(
                    "called on " + Thread.currentThread().getName() + ", not on the loop's thread");
        }
    }

    private void askForEndOfTurn() {
        if (!endOfTurnAsked && !netty.isShutdown()) { // a stopped loop still runs the tasks that were queued
            ((SingleThreadEventLoop) netty).executeAfterEventLoopIteration(endTurn);
            endOfTurnAsked = true; // not before, since asking needs memory
        }
    }

    private void endTurn() {
        try {
            outputTurn.renew();
            do {
                runAll(atEndOfTurn);
                runAll(flushes); // a flush may call onWritable, which may add an end-of-turn task
            } while (!atEndOfTurn.isEmpty());
        } finally {
            endOfTurnAsked = false;
        }
        if (outputTurn.isAwaited()) {
            executeIfRunning(this::askForEndOfTurn); // asking now would extend this turn
        }
    }

    private void runAll(ArrayDeque<Runnable> tasks) {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            runGuarded(task);
        }
    }

    /** A failing task must not stop the other tasks of this loop. */
    private void runGuarded(Runnable task) {
        try {
            task.run();
        } catch (OutOfMemoryError e) {
            failure.set(e);
            logFailure(task, e);
        } catch (RuntimeException | Error e) {
            logFailure(task, e);
        }
    }

    private void logFailure(Runnable task, Throwable cause) {
        try {
            LOG.error("an event loop task failed: task={}", task, cause);
        } catch (OutOfMemoryError e) {
            failure.set(e);
        } catch (RuntimeException | Error e) {
            // The logger is broken. The turn's other tasks and flushes must still run.
        }
    }
}
