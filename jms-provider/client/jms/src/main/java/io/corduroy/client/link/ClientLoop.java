package io.corduroy.client.link;

import io.corduroy.transport.loop.Log;
import io.corduroy.transport.loop.Loop;
import io.corduroy.transport.loop.Loops;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** An event loop, and what its connections share to wake it less often. Thread-safe. */
public final class ClientLoop {
    private static final Log LOG = Log.of(ClientLoop.class);
    private static final long DEFERRAL_MS = 1;

    final Loops group;
    final ErrorWatch watch;

    private final Loop loop;
    private final Map<Object, SendPacing> pacings = new WeakHashMap<>();
    private final AtomicInteger blockingSends = new AtomicInteger();
    private final ConcurrentLinkedQueue<Runnable> deferred = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean timerSet = new AtomicBoolean();

    ClientLoop(Loop loop, Loops group, ErrorWatch watch) {
        this.group = group;
        this.watch = watch;
        this.loop = loop;
        loop.execute(() -> Log.deferOnThisThread(true));
    }

    public Loop loop() {
        return loop;
    }

    /** Equal factories have the same. */
    synchronized SendPacing pacingOf(Object factory) {
        return pacings.computeIfAbsent(factory, any -> new SendPacing(System.nanoTime()));
    }

    /** A lone blocking send writes to the socket itself. Concurrent ones go through the loop, which writes them together. */
    public boolean hasBlockingSends() {
        return blockingSends.get() > 0;
    }

    public void beginBlockingSend() {
        blockingSends.incrementAndGet();
    }

    public void endBlockingSend() {
        blockingSends.decrementAndGet();
    }

    /** Runs a task on the loop in about a millisecond. All tasks share one timer, since setting one wakes the loop. */
    void defer(Runnable task) {
        deferred.add(task);
        if (timerSet.compareAndSet(false, true)) {
            try {
                loop.schedule(DEFERRAL_MS, this::runDeferred);
            } catch (RejectedExecutionException e) {
                LOG.debug("the loop has been stopped; the connection is closed", e);
            } catch (Error e) {
                timerSet.set(false);
                throw e;
            }
        }
    }

    private void runDeferred() {
        timerSet.set(false);
        for (Runnable task = deferred.poll(); task != null; task = deferred.poll()) {
            task.run();
        }
    }
}
