package io.corduroy.client.receive;

import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.link.DeliveryTarget;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LaneRangeSet;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A consumer's prefetch buffer, filled by the event loop and drained by the session's threads. Guarded by the session's
 * lock, which no thread holds while it waits for anything else.
 */
public final class ConsumerQueue implements DeliveryTarget {

    private final Object lock;
    private final Runnable onChange;
    private final Runnable onWakeUp;
    private final ArrayDeque<Delivery> waiting = new ArrayDeque<>();
    private final LaneRangeSet returnedAsExpired = new LaneRangeSet();
    private long bytes;
    private boolean closed;
    private boolean browsed;
    private boolean wakeUpDue;
    private boolean recalled;
    private int recallCount;
    /** The message that the latest recall has left, until it is taken. */
    private @Nullable Delivery kept;
    /** Matches the messages revoked since the last poll. */
    private Predicate<Delivery> revoked = ConsumerQueue::isNothing;

    private Predicate<Delivery> awaited = ConsumerQueue::isNothing;

    private Optional<Failure> failure = Optional.empty();

    /**
     * @param onChange runs with the lock held when a message is added, put back or recalled, or the broker closes the
     *     consumer
     * @param onWakeUp wakes a reader that does not wait on the lock; runs after changes, with or without the lock
     */
    public ConsumerQueue(Object lock, Runnable onChange, Runnable onWakeUp) {
        this.lock = lock;
        this.onChange = onChange;
        this.onWakeUp = onWakeUp;
    }

    /**
     * A recall leaves the first message if the application is about to take it. On a slow link the recall comes right behind
     * the message, which would otherwise go from consumer to consumer for ever.
     *
     * @param isAwaited runs with the lock held
     */
    public void keepAtRecall(Predicate<Delivery> isAwaited) {
        awaited = isAwaited;
    }

    // On the loop

    @Override
    public boolean offer(Delivery delivery, Executor wakeUps) {
        synchronized (lock) {
            if (closed) {
                return false;
            }
            delivery.addTo(waiting);
            bytes += delivery.sizeBytes();
            onChange.run();
            if (!wakeUpDue) {
                wakeUpDue = true;
                wakeUps.execute(this::wakeUp);
            }
            return true;
        }
    }

    private void wakeUp() {
        synchronized (lock) {
            wakeUpDue = false;
            lock.notifyAll();
        }
        onWakeUp.run();
    }

    @Override
    public void offerAll(List<Delivery> deliveries) {
        synchronized (lock) {
            if (!closed) {
                waiting.addAll(deliveries);
                bytes += sizeOf(deliveries);
                signal();
            }
        }
    }

    @Override
    public List<LaneRange> revoke(Predicate<Delivery> which) {
        synchronized (lock) {
            revoked = revoked.or(which);
            return remove(which);
        }
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public List<LaneRange> recall(Predicate<Delivery> which) {
        synchronized (lock) {
            recalled = true;
            recallCount++;
            Delivery head = waiting.peek();
            boolean keepsHead = head != null && awaited.test(head);
            if (head != null && which.test(head)) {
                kept = keepsHead ? head : null;
            }
            signal(); // a waiting receiver renews its demand
            return remove(keepsHead ? which.and(each -> each != head) : which);
        }
    }

    @Override
    public long bufferedBytes() {
        synchronized (lock) {
            return bytes;
        }
    }

    @Override
    public void discard() {
        synchronized (lock) {
            waiting.clear();
            kept = null;
            bytes = 0;
        }
    }

    @Override
    public void onBrowsed() {
        synchronized (lock) {
            browsed = true;
            lock.notifyAll();
        }
    }

    @Override
    public void onClosed(Failure why) {
        synchronized (lock) {
            if (!closed) { // a close by the application is no failure
                failure = Optional.of(why);
            }
            closed = true;
            discard();
            signal();
        }
    }

    // With the lock held

    private void signal() {
        onChange.run();
        lock.notifyAll();
        onWakeUp.run();
    }

    public @Nullable Delivery poll() {
        revoked = ConsumerQueue::isNothing;
        kept = null;
        Delivery first = waiting.poll();
        bytes -= first == null ? 0 : first.sizeBytes();
        return first;
    }

    /** Puts the last polled, unseen message back at the head, unless it was revoked since: the broker resends those. */
    public void putBack(Delivery unshown) {
        if (!revoked.test(unshown)) {
            waiting.addFirst(unshown);
            bytes += unshown.sizeBytes();
            signal();
        }
    }

    /** Whether the last polled message was revoked since. */
    public boolean isRevoked(Delivery polled) {
        return revoked.test(polled);
    }

    /** Removes and returns matching messages, in order. */
    public List<Delivery> pollAll(int atMost, Predicate<Delivery> condition) {
        List<Delivery> taken = new ArrayList<>();
        waiting.removeIf(each -> taken.size() < atMost && condition.test(each) && taken.add(each));
        bytes -= sizeOf(taken);
        if (kept != null && taken.stream().anyMatch(this::isKept)) {
            kept = null;
        }
        return taken;
    }

    /** Whether a message that a recall has left is still waiting for the application. */
    public boolean hasKept() {
        return kept != null;
    }

    /** Removes and returns that message, if there is one. The broker does not repeat its recall. */
    public List<Delivery> pollKept() {
        return hasKept() ? pollAll(1, this::isKept) : List.of();
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean isKept(Delivery delivery) {
        return delivery == kept;
    }

    /** Whether a buffered message matches. */
    public boolean hasAny(Predicate<Delivery> condition) {
        return waiting.stream().anyMatch(condition);
    }

    /** Puts polled, unseen messages back at the head. */
    public void putBack(List<Delivery> unshown) {
        for (int i = unshown.size() - 1; i >= 0; i--) {
            waiting.addFirst(unshown.get(i));
        }
        bytes += sizeOf(unshown);
        signal();
    }

    /** Ends a recall once the buffer is empty; returns true if the caller must now ask the broker for messages. */
    public boolean endRecall() {
        boolean was = recalled && waiting.isEmpty();
        recalled &= !was;
        return was;
    }

    /** Whether the consumer has not asked for messages since a recall. */
    public boolean isRecalled() {
        return recalled;
    }

    /** Changes with every recall. */
    public int recallCount() {
        return recallCount;
    }

    public boolean isEmpty() {
        return waiting.isEmpty();
    }

    public boolean isClosed() {
        return closed;
    }

    public boolean isBrowsed() {
        return browsed;
    }

    public Optional<Failure> failure() {
        return failure;
    }

    /**
     * Whether to release a message that has expired by the client's clock, so that the broker expires it. If it is
     * redelivered, it has not expired by the broker's clock, which is authoritative (3.4.9).
     */
    public boolean releasesAsExpired(Delivery delivery, long nowMs) {
        if (delivery.expirationMs() == 0 || delivery.expirationMs() > nowMs || delivery.readByOffset()) {
            return false;
        }
        if (returnedAsExpired.contains(delivery.lane(), delivery.sequence())) {
            return false;
        }
        returnedAsExpired.add(delivery.lane(), delivery.sequence());
        return true;
    }

    /** Closes the buffer and returns its unseen messages. */
    public List<LaneRange> close() {
        closed = true;
        lock.notifyAll();
        return remove(any -> true);
    }

    private static long sizeOf(List<Delivery> deliveries) {
        long sum = 0;
        for (Delivery each : deliveries) {
            sum += each.sizeBytes();
        }
        return sum;
    }

    private static boolean isNothing(Delivery any) {
        return false;
    }

    private List<LaneRange> remove(Predicate<Delivery> which) {
        LaneRangeSet ranges = new LaneRangeSet();
        pollAll(Integer.MAX_VALUE, which).forEach(delivery -> ranges.add(delivery.lane(), delivery.sequence()));
        return ranges.toList();
    }
}
