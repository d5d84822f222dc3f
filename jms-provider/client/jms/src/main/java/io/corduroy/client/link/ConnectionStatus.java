package io.corduroy.client.link;

import io.corduroy.client.engine.Failure;
import io.corduroy.client.error.JmsExceptions;
import io.corduroy.transport.Link;
import io.corduroy.transport.loop.Log;
import jakarta.jms.JMSException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Lets application threads wait for the end of a reconnect or of the connection. The client loop reports the changes. */
public final class ConnectionStatus {
    private static final Log LOG = Log.of(ConnectionStatus.class);

    /** A first connect with unlimited attempts logs its reason after each run of this many failures. */
    private static final int FAILURES_PER_WARNING = 30;

    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile CountDownLatch reconnected = new CountDownLatch(0);
    private volatile long interruptedNs;
    private volatile boolean silent;
    private volatile @Nullable Failure end;

    /** Whether all links, or a log partition in use, are lost. */
    private volatile boolean inOutage;

    private volatile long outageStartNs;

    /** Rises with each frame outside an outage, and at the end of an outage. */
    private final AtomicLong progress = new AtomicLong();

    /** The progress at which a close last ran out of time. */
    private final AtomicLong closeOverdueAt = new AtomicLong(-1);

    /** The end of the latest pause that the rate limit has caused. */
    private volatile long throttledUntilNs = System.nanoTime();

    private final List<Link<?>> links = new CopyOnWriteArrayList<>();

    private boolean everConnected;
    private long failures;

    void onConnected() {
        everConnected = true;
    }

    void onLinkClosed(String reason) {
        if (!everConnected && ++failures % FAILURES_PER_WARNING == 0) {
            LOG.warn("not connected after {} attempts: {}", failures, reason);
        }
    }

    void onInterrupted() {
        if (reconnected.getCount() == 0) {
            interruptedNs = System.nanoTime();
            reconnected = new CountDownLatch(1);
        }
    }

    void onReconnected() {
        reconnected.countDown();
    }

    /** How long the current reconnect has lasted, at least 1; 0 if there is none. */
    public long reconnectingMs() {
        return reconnected.getCount() == 0 ? 0 : 1 + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - interruptedNs);
    }

    void onOutageBegun() {
        outageStartNs = System.nanoTime();
        inOutage = true;
    }

    void onOutageEnded() {
        inOutage = false;
        progress.incrementAndGet();
    }

    /** Like {@link #reconnectingMs}, but an unavailable log partition counts too. */
    long outageMs() {
        return inOutage ? 1 + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - outageStartNs) : 0;
    }

    /** Whether a log partition is unavailable while others may still serve. */
    boolean isPartlyServed() {
        return inOutage && reconnectingMs() == 0;
    }

    long progress() {
        return progress.get();
    }

    /** A close has run out of time. Outside an outage, that counts only if the broker was silent since the close began. */
    void onCloseOverdue(long progressAtStart) {
        long current = progress.get(); // first, since the outage may end now
        closeOverdueAt.accumulateAndGet(inOutage ? current : progressAtStart, Math::max);
    }

    /** Whether a close has run out of time, and the broker has not come back since. */
    boolean isCloseOverdue() {
        return closeOverdueAt.get() == progress.get();
    }

    void onThrottled(long pauseMs) {
        throttledUntilNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(pauseMs);
    }

    long throttledUntilNs() {
        return throttledUntilNs;
    }

    /** Whether the broker is not reading because of the user's rate limit. */
    public boolean isThrottled() {
        return !inOutage && throttledUntilNs - System.nanoTime() > 0;
    }

    /** An application thread has given up waiting for a response. */
    public void onResponseOverdue() {
        silent = true;
    }

    void onFrame() {
        if (!inOutage) {
            progress.lazySet(progress.get() + 1);
        }
        if (silent) {
            silent = false;
        }
    }

    void onLinkInUse(Link<?> link) {
        links.removeIf(each -> !each.isOpen());
        links.add(link);
    }

    /** Whether a response may be queued behind data that is arriving; see {@link Link#isReceivingFrame}. */
    public boolean isReceivingFrame(long withinMs) {
        return !inOutage && links.stream().anyMatch(link -> link.isReceivingFrame(withinMs));
    }

    /** Whether no frame has arrived since a response was overdue. */
    public boolean isSilent() {
        return silent;
    }

    void onEnding(Failure why) {
        if (end == null) {
            end = why;
        }
    }

    boolean isEnding() {
        return end != null;
    }

    /** Throws once the connection has failed permanently or was shut down. */
    public void requireAlive() throws jakarta.jms.IllegalStateException {
        Failure why = end;
        if (why != null) {
            throw JmsExceptions.afterEnd(why);
        }
    }

    /** The connection is closed or has failed permanently. */
    void onEnded() {
        ended.countDown();
        reconnected.countDown();
    }

    /**
     * Holds a send back during a reconnect. The message is not queued yet, so after an exception it is safe to resend.
     *
     * @param timeoutMs negative to return at once and let the engine queue the send
     */
    public void awaitBeforeSend(long timeoutMs) throws JMSException {
        CountDownLatch latch = reconnected;
        try {
            if (timeoutMs >= 0 && latch.getCount() > 0 && !latch.await(timeoutMs, TimeUnit.MILLISECONDS)) {
                throw new JMSException(
                        "message not sent: no broker was reachable within " + timeoutMs
                                + " ms (reconnectSendTimeoutMs); the connection keeps reconnecting",
                        "NOT_CONNECTED");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw JmsExceptions.withCause(
                    new JMSException("message not sent: interrupted during a reconnect", "INTERRUPTED"), e);
        }
    }

    /** Starts a non-daemon thread that ends with the connection. All other threads of the client are daemons. */
    public void keepJvmAlive() {
        Thread thread = new Thread(this::awaitEnd, "corduroy-keep-alive");
        thread.setDaemon(false);
        thread.start();
    }

    private void awaitEnd() {
        try {
            ended.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
