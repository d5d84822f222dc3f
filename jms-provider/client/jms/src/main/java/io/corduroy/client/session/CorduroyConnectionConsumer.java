package io.corduroy.client.session;

import io.corduroy.client.CorduroyDestination;
import io.corduroy.client.config.ClientOptions;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.ConsumerSpec;
import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.error.JmsExceptions;
import io.corduroy.client.link.CloseDeadline;
import io.corduroy.client.link.ConnectionCore;
import io.corduroy.client.link.DeliveryTarget;
import io.corduroy.client.receive.ActiveGroups;
import io.corduroy.client.receive.ConsumerQueue;
import io.corduroy.client.receive.SerialTask;
import io.corduroy.client.spi.ContainerServerSession;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LaneRangeSet;
import io.corduroy.transport.loop.Log;
import jakarta.jms.ConnectionConsumer;
import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSException;
import jakarta.jms.ServerSession;
import jakarta.jms.ServerSessionPool;
import jakarta.jms.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Feeds the messages of a queue or subscription to an application server's sessions (Jakarta Messaging 3.1, 11.2.4). A
 * borrowed thread gets a ServerSession from the pool, which may block, loads it and starts it.
 *
 * <p>An internal engine session consumes; the loaded sessions acknowledge. Every ServerSession is started, even with
 * nothing to load, because only that returns it to its pool.
 */
final class CorduroyConnectionConsumer implements ConnectionConsumer, DeliveryTarget {

    private static final Log LOG = Log.of(CorduroyConnectionConsumer.class);

    /** First delay after a failure of the pool or a session; it doubles with each failure. */
    private static final long FIRST_PAUSE_MS = 100;

    private static final long LONGEST_PAUSE_MS = 10_000;

    private final CorduroyConnection connection;
    private final ConnectionCore core;
    private final CorduroyDestination destination;
    private final ServerSessionPool pool;
    private final int maxMessages;
    private final int id;
    private final int sessionId;
    private final int prefetch;
    private final int closeTimeoutMs;

    private final Object lock = new Object();

    /** Runs with this library's class loader, because server threads inherit it from the thread that submits their work. */
    private final SerialTask task;

    /** Used only by the task. */
    private long nextPauseMs = FIRST_PAUSE_MS;

    /** Whether a batch has left the buffer and is not yet in its session. */
    private volatile boolean handingOver;

    // Guarded by the lock
    private final ConsumerQueue queue;
    /** Loaded, and neither acknowledged nor released. */
    private final LaneRangeSet loaded = new LaneRangeSet();

    private final ActiveGroups groups = new ActiveGroups();
    private boolean started;
    /** Whether the connection's stop has begun since the last start. */
    private boolean stopping;

    private boolean closed;
    /** Whether the broker has closed it too, and taken the unseen messages back. */
    private boolean closedAtBroker;

    private boolean sessionEnded;
    private boolean pulled;
    /** Whether the task has found messages, and may be waiting for a session. */
    private boolean loading;

    private int pauses;
    /** Whether busy groups have ever blocked the whole buffer. The window then does not shrink, so that free groups are found. */
    private boolean searchesGroups;
    /** The number of buffered messages that the engine already counts as taken. */
    private int putBackCount;

    CorduroyConnectionConsumer(
            CorduroyConnection connection,
            ConnectionCore core,
            ClientOptions options,
            CorduroyDestination destination,
            ServerSessionPool pool,
            int maxMessages,
            ConsumerSpec spec) {
        this.connection = connection;
        this.core = core;
        this.destination = destination;
        this.pool = pool;
        this.maxMessages = maxMessages;
        this.id = spec.consumerId();
        this.sessionId = spec.sessionId();
        this.prefetch = spec.prefetch();
        this.closeTimeoutMs = options.closeTimeoutMs();
        this.task = new SerialTask(lock, this::hasWork, this::serve, core::onError);
        this.queue = new ConsumerQueue(lock, () -> {}, task::wake);
        queue.keepAtRecall(head -> !loading && maySend() && groups.isFree(head));
    }

    int id() {
        return id;
    }

    int prefetch() {
        return prefetch;
    }

    CorduroyDestination destination() {
        return destination;
    }

    boolean isOpen() {
        synchronized (lock) {
            return !closed;
        }
    }

    // Start, pause, close

    void open(boolean start) {
        synchronized (lock) {
            started = start;
        }
        task.wake();
    }

    void start() {
        synchronized (lock) {
            started = true;
            stopping = false;
        }
        task.wake();
    }

    /** The connection begins to stop. A consumer that has nothing to load goes on for messages that are on their way. */
    void stopUnlessIdle() {
        synchronized (lock) {
            stopping = true;
            started &= !loading && queue.isEmpty();
        }
    }

    /** Waits until a session has taken the message that a recall has left, and loads no further ones. */
    void awaitHandOver(CloseDeadline deadline) {
        synchronized (lock) {
            deadline.awaitWhile(lock, () -> handingOver || (maySend() && queue.hasKept()));
            started &= !stopping;
        }
    }

    /** Loads no more messages, and releases the one that a recall has left. */
    void endDelivery() {
        synchronized (lock) {
            started = false;
            queue.pollKept().forEach(kept -> core.release(kept, false));
        }
    }

    /** Suspends loading until a matching call of {@link #resume}. */
    void pause() {
        synchronized (lock) {
            pauses++;
        }
    }

    void resume() {
        synchronized (lock) {
            pauses--;
        }
        task.wake();
    }

    @Override
    public ServerSessionPool getServerSessionPool() throws JMSException {
        core.status().requireAlive();
        synchronized (lock) {
            if (closed) {
                throw new IllegalStateException("the connection consumer of " + destination + " is closed");
            }
        }
        return pool;
    }

    /** Loaded messages stay with their sessions, which may acknowledge them; the others are released. */
    @Override
    public void close() throws JMSException {
        closeNow(true, new CloseDeadline(closeTimeoutMs, core.status()));
    }

    void closeNow(boolean reachable, CloseDeadline deadline) throws JMSException {
        List<LaneRange> unseen;
        synchronized (lock) {
            if (closed) {
                return;
            }
            closed = true;
            unseen = queue.close();
        }
        try {
            if (reachable) {
                core.askToClose(deadline, (engine, completion) -> engine.closeConsumer(id, unseen, completion));
            }
        } finally {
            core.unregister(id);
            onClosedAtBroker();
        }
    }

    private void onClosedAtBroker() {
        synchronized (lock) {
            closedAtBroker = true;
        }
        task.close();
        endIfSettled();
    }

    /** Closes the engine session once no message is left to acknowledge or release. */
    private void endIfSettled() {
        synchronized (lock) {
            if (!closedAtBroker || sessionEnded || !loaded.isEmpty()) {
                return;
            }
            sessionEnded = true;
        }
        core.post(engine -> engine.closeSession(sessionId, Completion.ignored()));
        connection.connectionConsumers.onEnded(this);
    }

    // On the loop

    @Override
    public boolean offer(Delivery delivery, Executor wakeUps) {
        synchronized (lock) {
            pulled = false;
            return queue.offer(delivery, wakeUps);
        }
    }

    /** Includes loaded messages that no listener has seen. */
    @Override
    public List<LaneRange> revoke(Predicate<Delivery> which) {
        LaneRangeSet unseen = new LaneRangeSet();
        for (CorduroySession session : connection.sessions()) {
            session.loaded().unload(this, which).forEach(each -> unseen.add(each.lane(), each.sequence()));
        }
        onSettled(unseen.toList());
        unseen.addAll(onRemoved(queue.revoke(which)));
        return unseen.toList();
    }

    @Override
    public List<LaneRange> recall(Predicate<Delivery> which) {
        synchronized (lock) {
            return onRemoved(queue.recall(which));
        }
    }

    /** Messages have left the queue. If some were put back, their redeliveries must still count as taken, or credit stops. */
    private List<LaneRange> onRemoved(List<LaneRange> removed) {
        synchronized (lock) {
            putBackCount = (int) Math.max(
                    0,
                    putBackCount - removed.stream().mapToLong(LaneRange::count).sum());
        }
        return removed;
    }

    @Override
    public long bufferedBytes() {
        return queue.bufferedBytes();
    }

    @Override
    public void discard() {
        queue.discard();
    }

    @Override
    public void onBrowsed() {}

    @Override
    public void onClosed(Failure failure) {
        synchronized (lock) {
            closed = true;
            queue.onClosed(failure);
            loaded.clear(); // they can no longer be acknowledged
        }
        onClosedAtBroker();
        if (failure.kind() == Failure.Kind.REFUSED) { // otherwise the connection has ended and reports that itself
            connection.exceptions.report(JmsExceptions.of(failure));
        }
    }

    // Loaded messages

    /** Takes back loaded messages that no listener has seen. */
    void putBack(List<Delivery> unseen) {
        if (unseen.isEmpty()) {
            return;
        }
        synchronized (lock) {
            unseen.forEach(each -> loaded.remove(each.range()));
            unseen.forEach(each -> groups.remove(each.range()));
            if (!closed) {
                putBackCount += unseen.size();
                queue.putBack(unseen);
                return;
            }
        }
        LaneRangeSet ranges = new LaneRangeSet();
        unseen.forEach(each -> ranges.add(each.lane(), each.sequence()));
        core.post(engine -> engine.release(id, false, ranges.toList(), Completion.ignored()));
        endIfSettled();
    }

    /** Unblocks a message's group after its listener has returned. */
    void onShown(LaneRange one) {
        synchronized (lock) {
            groups.remove(one);
        }
        task.wake();
    }

    /** Removes acknowledged or released messages. */
    void onSettled(List<LaneRange> ranges) {
        synchronized (lock) {
            loaded.removeAll(ranges);
            ranges.forEach(groups::remove);
        }
        task.wake();
        endIfSettled();
    }

    // Serving

    private boolean hasWork() {
        return !closed && (!queue.isEmpty() || (started && (queue.isRecalled() || (prefetch == 0 && !pulled))));
    }

    private void serve() {
        try {
            serveUntilIdle();
        } catch (RuntimeException | Error e) {
            core.onError(e instanceof Error error ? error : new AssertionError(e));
        }
    }

    private void serveUntilIdle() {
        while (findMessages()) {
            try {
                serveOne(pool.getServerSession());
                nextPauseMs = FIRST_PAUSE_MS;
            } catch (JMSException e) {
                fail(e);
            } catch (RuntimeException | Error e) {
                JMSException reported = new JMSException("the application server failed to take messages of "
                        + destination + ": " + e + "; they are offered again");
                reported.initCause(e);
                fail(reported);
            }
        }
    }

    private void fail(JMSException why) {
        long pauseMs = nextPauseMs;
        nextPauseMs = Math.min(2 * pauseMs, LONGEST_PAUSE_MS);
        if (!isOpen()) {
            LOG.debug("the pool of a closed connection consumer has failed: destination={}", destination, why);
            return;
        }
        LOG.warn(
                "connection consumer cannot deliver, backing off: destination={} pauseMs={}",
                destination,
                pauseMs,
                why);
        connection.exceptions.report(why);
        long deadlineNs = System.nanoTime() + pauseMs * 1_000_000;
        synchronized (lock) {
            for (long leftMs = pauseMs; !closed && leftMs > 0; leftMs = (deadlineNs - System.nanoTime()) / 1_000_000) {
                waitOnce(leftMs);
            }
        }
    }

    /** Whether there are messages to load. If not, asks for more and gives the thread up. */
    private boolean findMessages() {
        synchronized (lock) {
            loading = false;
            if (!closed) {
                releaseExpired();
                if (maySend() && queue.hasAny(groups::isFree)) {
                    loading = true;
                    return true;
                }
                if (maySend() && !queue.isEmpty() && !searchesGroups) {
                    searchesGroups = true;
                    core.post(engine -> engine.restoreWindow(id));
                }
                if (started && queue.endRecall()) {
                    core.post(engine -> engine.wanted(id));
                }
                if (prefetch == 0 && started && queue.isEmpty() && !pulled) {
                    pulled = true;
                    core.post(engine -> engine.pull(id));
                }
            }
            task.onIdle();
            return false;
        }
    }

    private boolean maySend() {
        return started && pauses == 0;
    }

    @SuppressWarnings("WaitNotInLoop") // the loops are the callers'
    private void waitOnce(long timeoutMs) {
        try {
            lock.wait(timeoutMs);
        } catch (InterruptedException e) {
            LOG.deferred().debug("the thread of connection consumer {} was interrupted and continues", id);
        }
    }

    private void releaseExpired() {
        long nowMs = core.wallClockMs();
        for (Delivery each : queue.pollAll(Integer.MAX_VALUE, delivery -> queue.releasesAsExpired(delivery, nowMs))) {
            core.release(each, false);
        }
    }

    private void serveOne(@Nullable ServerSession server) throws JMSException {
        if (server == null) {
            throw new JMSException("the ServerSessionPool of " + destination + " has returned null (11.2.3)");
        }
        CorduroySession session = sessionOf(server);
        List<Delivery> batch = takeBatch(session.deliveries.gate.isStarted());
        try {
            session.loaded().load(this, batch);
        } catch (IllegalStateException e) {
            putBack(batch);
            throw e;
        } finally {
            handingOver = false;
        }
        try {
            if (server instanceof ContainerServerSession container) {
                container.start(holdGroups(batch));
            } else {
                server.start();
            }
        } catch (JMSException | RuntimeException | Error e) {
            putBack(session.loaded().unload(this));
            throw e;
        }
    }

    /** Returns the action that ends the hold. */
    private Runnable holdGroups(List<Delivery> batch) {
        List<String> held;
        synchronized (lock) {
            held = groups.hold(batch);
        }
        return () -> {
            synchronized (lock) {
                held.forEach(groups::free);
            }
            task.wake();
        };
    }

    private CorduroySession sessionOf(ServerSession server) throws JMSException {
        Session session = server.getSession();
        if (!(session instanceof CorduroySession ours) || !ours.isOf(connection)) {
            throw new IllegalStateException("the session of a ServerSession must belong to the connection that the"
                    + " connection consumer of " + destination + " uses (11.2.2), but is " + session);
        }
        return ours;
    }

    /** Messages of one group are not in two sessions at a time, but may be in one together. */
    private List<Delivery> takeBatch(boolean sessionIsStarted) {
        synchronized (lock) {
            started &= sessionIsStarted || !stopping; // a stopped session would keep them from other consumers
            List<Delivery> batch = new ArrayList<>();
            if (!maySend() || closed) {
                return batch;
            }
            handingOver = true;
            batch.addAll(queue.pollAll(maxMessages, groups::isFree));
            batch.forEach(each -> loaded.add(each.lane(), each.sequence()));
            batch.forEach(groups::add);
            int before = Math.min(putBackCount, batch.size());
            putBackCount -= before;
            int taken = batch.size() - before;
            if (searchesGroups) {
                core.post(engine -> engine.taken(id, taken));
            } else {
                core.post(engine -> engine.taken(id, taken, ConnectionCore.nowMs()));
            }
            return batch;
        }
    }
}
