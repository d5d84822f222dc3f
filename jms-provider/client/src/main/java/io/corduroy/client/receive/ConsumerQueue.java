package io.corduroy.client.receive;

import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.link.DeliveryTarget;
import io.corduroy.protocol.LaneRange;
import io.corduroy.protocol.LaneRangeSet;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/**
 * What waits for one consumer, between the loop that puts it in and the session's threads that take it out. Guarded by the
 * session's lock, which nobody holds while waiting for anything else.
 */
public final class ConsumerQueue implements DeliveryTarget {

    private final Object lock;
    private final Runnable onChange;
    private final ArrayDeque<Delivery> waiting = new ArrayDeque<>();
    private final LaneRangeSet returnedAsExpired = new LaneRangeSet();
    private boolean closed;
    private boolean browsed;
    private boolean wakeUpDue;
    private boolean recalled;
    private int recallCount;
    /** What was revoked since something was taken last. */
    private Predicate<Delivery> revoked = ConsumerQueue::isNothing;

    private Optional<Failure> failure = Optional.empty();

    public ConsumerQueue(Object lock) {
        this(lock, () -> {});
    }

    /** @param onChange told with the lock held when something has come, or come back, or was recalled, or the broker closed the consumer */
    public ConsumerQueue(Object lock, Runnable onChange) {
        this.lock = lock;
        this.onChange = onChange;
    }

    // On the loop

    @Override
    public boolean offer(Delivery delivery) {
        return offer(delivery, Runnable::run);
    }

    @Override
    public boolean offer(Delivery delivery, Executor wakeUps) {
        synchronized (lock) {
            if (closed) {
                return false;
            }
            delivery.addTo(waiting);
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
    }

    @Override
    public void offerAll(List<Delivery> deliveries) {
        synchronized (lock) {
            if (!closed) {
                waiting.addAll(deliveries);
                signal();
            }
        }
    }

    @Override
    public List<LaneRange> revoke(Predicate<Delivery> which) {
        synchronized (lock) {
            revoked = revoked.or(which);
            return rangesOf(pollAll(Integer.MAX_VALUE, which));
        }
    }

    @Override
    public List<LaneRange> recall(Predicate<Delivery> which) {
        synchronized (lock) {
            recalled = true;
            recallCount++;
            signal(); // who waits here says again that it wants something
            return rangesOf(pollAll(Integer.MAX_VALUE, which));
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
            if (!closed) { // else by this side: whoever waits here has not failed
                failure = Optional.of(why);
            }
            closed = true;
            waiting.clear();
            signal();
        }
    }

    // With the lock held

    private void signal() {
        onChange.run();
        lock.notifyAll();
    }

    public Optional<Delivery> poll() {
        revoked = ConsumerQueue::isNothing;
        return Optional.ofNullable(waiting.poll());
    }

    /**
     * What was taken last and not shown to the application comes before what waits; not if it was revoked since, for the broker
     * sends again then what it still has.
     */
    public void putBack(Delivery unshown) {
        if (!revoked.test(unshown)) {
            waiting.addFirst(unshown);
            signal();
        }
    }

    /** Takes what a condition holds for, in order, and leaves the rest. */
    public List<Delivery> pollAll(int atMost, Predicate<Delivery> condition) {
        List<Delivery> taken = new ArrayList<>();
        waiting.removeIf(each -> taken.size() < atMost && condition.test(each) && taken.add(each));
        return taken;
    }

    /** Whether a condition holds for something that waits. */
    public boolean hasAny(Predicate<Delivery> condition) {
        return waiting.stream().anyMatch(condition);
    }

    /** What was taken and not shown to the application comes before what waits. */
    public void putBack(List<Delivery> unshown) {
        for (int i = unshown.size() - 1; i >= 0; i--) {
            waiting.addFirst(unshown.get(i));
        }
        signal();
    }

    /** Whether the broker has to be told that messages are wanted, since it has recalled what was here; once. */
    public boolean endRecall() {
        boolean was = recalled && waiting.isEmpty();
        recalled &= !was;
        return was;
    }

    /** Whether the broker has still to be told that messages are wanted again. */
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
     * Decides whether a message that is past its expiration by our clock is given back for the broker to expire it. One that
     * comes again has not expired by the broker's clock, which counts (3.4.9).
     */
    public boolean givesBackExpired(Delivery delivery, long nowMs) {
        if (delivery.expirationMs() == 0 || delivery.expirationMs() > nowMs || delivery.readByOffset()) {
            return false;
        }
        if (returnedAsExpired.contains(delivery.lane(), delivery.sequence())) {
            return false;
        }
        returnedAsExpired.add(delivery.lane(), delivery.sequence());
        return true;
    }

    /** Takes nothing more; what waits was never seen by the application. */
    public List<LaneRange> close() {
        closed = true;
        lock.notifyAll();
        return takeUnseen();
    }

    private static boolean isNothing(Delivery any) {
        return false;
    }

    private List<LaneRange> takeUnseen() {
        return rangesOf(pollAll(Integer.MAX_VALUE, any -> true));
    }

    private static List<LaneRange> rangesOf(List<Delivery> deliveries) {
        LaneRangeSet ranges = new LaneRangeSet();
        deliveries.forEach(delivery -> ranges.add(delivery.lane(), delivery.sequence()));
        return ranges.toList();
    }
}
