package io.corduroy.client.link;

import java.util.concurrent.TimeUnit;

/**
 * Shortens the queue of unconfirmed sends while it holds up consumers. Their acknowledgments and credit wait behind those sends, in the
 * event loop, the socket and the broker. A quiet or slow consumer hardly waits, and so costs a producer little.
 * Shared by the connections of one factory on one event loop. Thread-safe.
 */
public final class SendPacing {
    /** A quarter of the default prefetch, so that a consumer gains on a producer in each round trip. */
    public static final int MIN_UNCONFIRMED = 256;

    /** Sends in transit hold up nothing. A round trip that was timed on a busy machine looks long, so this allows only 25,000 a second. */
    private static final long TRANSIT_NS_PER_SEND = TimeUnit.MICROSECONDS.toNanos(40);

    /** A wait adds this multiple to the paced time, which therefore grows while consumers wait for over a quarter of theirs. */
    private static final int PACED_PER_WAITED = 4;

    /** Each such part of the remaining paced time halves the limit. Short waits have no effect, and the limit returns gradually. */
    private static final long HALVING_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final int MAX_UNCONFIRMED = 8_192;

    /** Consumers count as busy in proportion to what they take, and all the time from 10,000 messages a second. */
    private static final long BUSY_NS_PER_CREDIT = TimeUnit.MICROSECONDS.toNanos(100);

    private static final long MAX_PACED_NS = TimeUnit.SECONDS.toNanos(2);

    private volatile long untilNs;
    private volatile long busyUntilNs;
    private volatile long shortestRoundTripNs = Long.MAX_VALUE;

    public SendPacing(long nowNs) {
        untilNs = nowNs;
        busyUntilNs = nowNs;
    }

    /** A consumer could have taken further messages, but has waited for the broker. Only the time beyond a round trip counts. */
    public synchronized void onConsumerWaited(long sinceNs, long nowNs) {
        long queuedNs = nowNs - sinceNs - Math.min(nowNs - sinceNs, shortestRoundTripNs);
        untilNs = nowNs + Math.min(MAX_PACED_NS, Math.max(0, untilNs - nowNs) + PACED_PER_WAITED * queuedNs);
    }

    /** A consumer has made room for further messages. */
    synchronized void onCredit(int count, long nowNs) {
        busyUntilNs = nowNs + Math.min(MAX_PACED_NS, Math.max(0, busyUntilNs - nowNs) + count * BUSY_NS_PER_CREDIT);
    }

    synchronized void onRoundTrip(long tookNs) {
        shortestRoundTripNs = Math.min(shortestRoundTripNs, tookNs);
    }

    /**
     * Whether a session with so many unconfirmed sends should wait for a confirmation. NON_PERSISTENT sends have no fsync to hide, and
     * one full queue of them leaves a busy consumer a lasting backlog, so their limit falls at once.
     */
    public boolean holdsBack(int unconfirmed, boolean persistent, long nowNs) {
        long halvings = (untilNs - nowNs) / HALVING_NS;
        boolean atOnce = !persistent && (untilNs - nowNs > 0 || busyUntilNs - nowNs > 0);
        return (atOnce || (halvings > 0 && unconfirmed >= MAX_UNCONFIRMED >> halvings))
                && unconfirmed >= MIN_UNCONFIRMED
                && unconfirmed >= shortestRoundTripNs / TRANSIT_NS_PER_SEND;
    }
}
