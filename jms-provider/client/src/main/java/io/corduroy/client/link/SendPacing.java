package io.corduroy.client.link;

import java.util.concurrent.TimeUnit;

/**
 * Shortens the queue of unconfirmed sends while it holds up consumers. Their acknowledgments and credit wait behind those sends, in the
 * event loop, the socket and the broker. A consumer that is quiet, slow or keeping up does not wait, and so costs a producer nothing.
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

    private static final long MAX_PACED_NS = TimeUnit.SECONDS.toNanos(2);

    private volatile long untilNs;
    private volatile long shortestRoundTripNs = Long.MAX_VALUE;

    public SendPacing(long nowNs) {
        untilNs = nowNs;
    }

    /** A consumer could have taken further messages, but has waited for the broker. Only the time beyond a round trip counts. */
    public synchronized void onConsumerWaited(long sinceNs, long nowNs) {
        long queuedNs = nowNs - sinceNs - Math.min(nowNs - sinceNs, shortestRoundTripNs);
        untilNs = nowNs + Math.min(MAX_PACED_NS, Math.max(0, untilNs - nowNs) + PACED_PER_WAITED * queuedNs);
    }

    synchronized void onRoundTrip(long tookNs) {
        shortestRoundTripNs = Math.min(shortestRoundTripNs, tookNs);
    }

    /** Whether a session with so many unconfirmed sends should wait for a confirmation. */
    public boolean holdsBack(int unconfirmed, long nowNs) {
        long halvings = (untilNs - nowNs) / HALVING_NS;
        return halvings > 0
                && unconfirmed >= Math.max(MIN_UNCONFIRMED, MAX_UNCONFIRMED >> halvings)
                && unconfirmed >= shortestRoundTripNs / TRANSIT_NS_PER_SEND;
    }
}
