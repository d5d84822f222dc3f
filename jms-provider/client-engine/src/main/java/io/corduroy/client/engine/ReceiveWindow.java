package io.corduroy.client.engine;

import java.util.ArrayList;
import java.util.List;

/**
 * How much may wait on this side for one consumer, from all partitions that it consumes from.
 *
 * <p>It begins small and grows to the prefetch, as long as the average message leaves room for it in the prefetch bytes, while
 * the application empties it faster than it is filled. What room there is is granted to the shares of the consumer in equal parts,
 * at least one to each: so a share that has nothing keeps only its part of it. After a recall, for others were idle, it rests until the
 * application wants messages again, and begins anew with a small window.
 */
final class ReceiveWindow {
    /** Whether shares were added after the application got the consumer. */
    boolean extended;

    private static final int FIRST_WINDOW = 32;
    private static final int UNCONFIRMED_WINDOWS = 8;

    private final List<Runnable> whenUnthrottled = new ArrayList<>(0);
    private final int prefetch;
    private final int prefetchBytes;
    private int shares;
    private int size;
    private long buffered;
    private long averageBytes = 1;
    /** All that was granted to a share has come since the window was last found too small. */
    private boolean usedUp;

    private long unconfirmedCount;
    private boolean pulling;
    private int asked;
    private boolean ended;
    private boolean resting;

    ReceiveWindow(int prefetch, int prefetchBytes, int shares) {
        this.prefetch = prefetch;
        this.prefetchBytes = prefetchBytes;
        this.shares = shares;
        this.size = Math.min(prefetch, FIRST_WINDOW);
    }

    /** Whether so many shares are all: while a consumer is being opened some of it may be missing. */
    boolean isOf(int count) {
        return shares == count;
    }

    int shares() {
        return shares;
    }

    void widen(int count) {
        shares = count;
    }

    /** The consumer is over, though it may not be open everywhere yet. */
    void end() {
        ended = true;
    }

    boolean hasEnded() {
        return ended;
    }

    /** Whether it is for several partitions. */
    boolean isOfSeveral() {
        return shares > 1;
    }

    /**
     * What to grant to a share now, 0 if it is not worth a frame yet.
     *
     * @param granted what is still to come from it
     * @param atOnce whether even one is worth a frame
     */
    long dueTo(long granted, boolean atOnce) {
        if (resting || isThrottled()) {
            return 0;
        }
        long wanted = prefetch == 0 ? (pulling ? 1 : 0) : size;
        long room = wanted - buffered;
        if (room <= 0) {
            return 0;
        }
        long due = (room + shares - 1) / shares - granted;
        return due <= 0 || (!atOnce && due < Math.max(1, wanted / shares / 2)) ? 0 : due;
    }

    /**
     * A message has come.
     *
     * @param last whether the share that it is from has nothing left of what was granted
     */
    void onDelivered(int sizeBytes, boolean last) {
        usedUp |= last;
        buffered++;
        pulling = false;
        averageBytes += (sizeBytes - averageBytes) / 8 + 1;
        fit(size);
    }

    private void fit(long wanted) {
        long fitting = Math.max(1, prefetchBytes / Math.max(1, averageBytes));
        size = (int) Math.min(Math.min(prefetch, wanted), fitting);
    }

    /** The application has taken messages. */
    void onTaken(long count) {
        buffered = Math.max(0, buffered - count);
        if (buffered == 0 && usedUp) {
            usedUp = false;
            fit(2L * size);
        }
    }

    /** What waited from one share goes back: all there is, if it is the only one. */
    void onReturned(long count) {
        buffered = isOfSeveral() ? Math.max(0, buffered - count) : 0;
        pulling |= prefetch == 0 && count > 0; // the receiver that asked for it still waits
    }

    void onRecalled() {
        size = Math.min(size, 1);
        resting = true;
    }

    /** The application takes messages. */
    void onWanted() {
        resting = false;
    }

    /** The application will not see some of what waited for it. */
    void onDropped(long count) {
        buffered = Math.max(0, buffered - count);
        pulling |= prefetch == 0 && count > 0; // whoever asked for it still waits
    }

    void onPull() {
        pulling = true;
    }

    void onPullEnded() {
        pulling = false;
    }

    boolean isPulling() {
        return pulling;
    }

    /** The share that a pull asks first: each in its turn. */
    int nextToAsk() {
        asked = (asked + 1) % shares;
        return asked;
    }

    /** Whether somebody waits for what arrives: without prefetch, only while pulled. */
    boolean wants() {
        return prefetch > 0 || pulling;
    }

    void onAcknowledgmentSent(long count) {
        unconfirmedCount += count;
    }

    void onAcknowledgmentAnswered(long count) {
        unconfirmedCount -= count;
    }

    /** Whether credit will wait soon for acknowledgments to be confirmed. */
    boolean needsConfirmations() {
        return unconfirmedCount > (long) UNCONFIRMED_WINDOWS / 2 * Math.max(size, 1);
    }

    /** Whether it grants no credit until acknowledgments are confirmed. */
    private boolean isThrottled() {
        return unconfirmedCount > (long) UNCONFIRMED_WINDOWS * Math.max(size, 1);
    }

    /** Runs an action now, or from {@link #onCreditGranted} once unconfirmed acknowledgments no longer hold credit back. */
    void whenUnthrottled(Runnable action) {
        if (isThrottled()) {
            whenUnthrottled.add(action);
        } else {
            action.run();
        }
    }

    /** The credit that was due after a confirmation has been sent. */
    void onCreditGranted() {
        if (!whenUnthrottled.isEmpty() && !isThrottled()) {
            List<Runnable> due = List.copyOf(whenUnthrottled);
            whenUnthrottled.clear();
            due.forEach(Runnable::run);
        }
    }
}
