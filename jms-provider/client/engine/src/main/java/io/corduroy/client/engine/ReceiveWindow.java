package io.corduroy.client.engine;

import java.util.ArrayList;
import java.util.List;

/**
 * One consumer's prefetch window, for all its queue partitions together.
 *
 * <p>It starts small and grows while the application empties it faster than it fills, up to the prefetch count and, by
 * average message size, the prefetch bytes. It follows the application's {@link ConsumptionRate} down. Free space is
 * granted to the queue partitions in equal parts, at least one each, so an empty queue partition ties up only its part.
 * After a recall the window grants nothing until the application wants messages again, and then restarts small.
 */
final class ReceiveWindow {
    /** Whether queue partitions were added after the application got the consumer. */
    boolean extended;

    /** The most messages that may be buffered or on their way, whatever the size. */
    int limit = Integer.MAX_VALUE;

    /** The least room within that limit, whatever the size. */
    int leastRoom;

    /**
     * Whether {@link ExactCredit} divides it. The next two are a queue partition's index, and a count of the frames
     * that may make a drain incomplete.
     */
    boolean exact;

    int lastServed;
    long exchanges;

    /** The queue partitions that wait for a loan from {@link ByteGrants}, in order, and those that have one. */
    final List<ConsumerState> borrowers = new ArrayList<>(0);

    final List<ConsumerState> debtors = new ArrayList<>(0);

    final ConsumptionRate pace = new ConsumptionRate();

    /** The time of the latest delivery or report from the application. */
    long nowMs;

    private static final int UNCONFIRMED_WINDOWS = 8;

    private final List<Runnable> whenUnthrottled = new ArrayList<>(0);
    private final int firstWindow;
    private final int hoardedWindows;
    private final int prefetch;
    private final int prefetchBytes;
    private int queuePartitions;
    private int size;
    private long buffered;
    private long averageBytes = 1;
    /** Whether a queue partition has used all its credit since the window last grew. */
    private boolean usedUp;

    private long unconfirmedCount;
    private boolean pulling;
    private int requested;
    private boolean ended;
    private boolean paused;

    ReceiveWindow(int prefetch, int prefetchBytes, int queuePartitions, EngineTuning tuning) {
        this.firstWindow = tuning.firstWindow();
        this.hoardedWindows = tuning.hoardedWindows();
        this.prefetch = prefetch;
        this.prefetchBytes = prefetchBytes;
        this.queuePartitions = queuePartitions;
        this.size = Math.min(prefetch, firstWindow);
    }

    /** Whether this is the total number of queue partitions; some may be missing while the consumer opens. */
    boolean isOf(int count) {
        return queuePartitions == count;
    }

    int queuePartitions() {
        return queuePartitions;
    }

    void widen(int count) {
        queuePartitions = count;
    }

    /** Marks the consumer as closed, even if some queue partitions are still opening. */
    void end() {
        ended = true;
    }

    boolean hasEnded() {
        return ended;
    }

    /** Whether it serves several queue partitions. */
    boolean isOfSeveral() {
        return queuePartitions > 1;
    }

    /**
     * The credit to grant to a queue partition now, 0 if it is not worth a frame yet.
     *
     * @param granted the queue partition's outstanding credit
     * @param atOnce whether to grant even a single credit
     */
    long dueTo(long granted, boolean atOnce) {
        long room = room();
        if (room <= 0) {
            return 0;
        }
        long due = (room + queuePartitions - 1) / queuePartitions - granted;
        return due <= 0 || (!atOnce && due < Math.max(1, (room + buffered) / queuePartitions / 2)) ? 0 : due;
    }

    /** How many more messages may be on their way; 0 or less for none. */
    long room() {
        long wanted = prefetch == 0 ? (pulling ? 1 : 0) : Math.min(Math.max(size, buffered + leastRoom), limit);
        return paused || isThrottled() ? 0 : wanted - buffered;
    }

    /**
     * Counts a delivery.
     *
     * @param last whether it used the last credit of its queue partition
     */
    void onDelivered(int sizeBytes, boolean last) {
        if (buffered == 0) {
            pace.restart(nowMs);
        }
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

    void restore() {
        fit(Math.max(size, firstWindow));
    }

    void onTaken(long count) {
        buffered = Math.max(0, buffered - count);
        // Credit that is renewed as messages arrive is never used up, even if it is the limit.
        boolean outrun = count > 0 && !paused && pace.recentAfter(count, nowMs) > size;
        if (buffered == 0 && (usedUp || outrun)) {
            usedUp = false;
            fit(2L * size);
        }
    }

    /** Like {@link #onTaken(long)}, and fits the window to the application's pace. Returns whether that has made it smaller. */
    boolean onTaken(long count, long timeMs) {
        nowMs = timeMs;
        boolean counts = count > 0 && buffered > 0 && prefetch > 0 && !paused;
        onTaken(count);
        int before = size;
        if (counts) {
            fit(pace.windowAfter(count, size, timeMs));
        }
        return size < before;
    }

    /** Whether the buffer holds seconds of work, by the period that has just ended. */
    boolean hoards() {
        return pace.isSteady() && !paused && buffered > Math.max(2L * firstWindow, (long) hoardedWindows * size);
    }

    /** How much of a queue partition's credit is far beyond the window. */
    long surplusOf(long granted) {
        long part = ((long) size + queuePartitions - 1) / queuePartitions;
        return granted > 2 * part ? granted - part : 0;
    }

    /** Accounts for the release of one queue partition's buffered messages. */
    void onReturned(long count) {
        buffered = isOfSeveral() ? Math.max(0, buffered - count) : 0;
        pulling |= prefetch == 0 && count > 0; // the receiver is still waiting
    }

    void onRecalled() {
        // With less, exact credit leaves every queue partition watching, and a competitor with credit gets all
        // messages.
        size = Math.min(size, exact ? queuePartitions : 1);
        pace.restart(nowMs);
        paused = true;
    }

    /** Resumes granting credit after a recall. */
    void onWanted() {
        paused = false;
    }

    /** Accounts for messages dropped from the prefetch buffer. */
    void onDropped(long count) {
        buffered = Math.max(0, buffered - count);
        pulling |= prefetch == 0 && count > 0; // the receiver is still waiting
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

    /** The queue partition that a pull asks first, round robin. */
    int nextToAsk() {
        requested = (requested + 1) % queuePartitions;
        return requested;
    }

    /** Whether a delivery is wanted: without prefetch, only during a pull. */
    boolean wants() {
        return prefetch > 0 || pulling;
    }

    void onAcknowledgmentSent(long count) {
        unconfirmedCount += count;
    }

    void onAcknowledgmentResponse(long count) {
        unconfirmedCount -= count;
    }

    /** Whether unconfirmed acknowledgments are close to holding credit back. */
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

    /** Runs the deferred actions, after the credit due for a confirmation has been sent. */
    void onCreditGranted() {
        if (!whenUnthrottled.isEmpty() && !isThrottled()) {
            List<Runnable> due = List.copyOf(whenUnthrottled);
            whenUnthrottled.clear();
            due.forEach(Runnable::run);
        }
    }
}
