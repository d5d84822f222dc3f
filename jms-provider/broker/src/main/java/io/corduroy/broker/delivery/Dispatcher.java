package io.corduroy.broker.delivery;

import io.corduroy.broker.port.LeaderTask;
import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.message.LargeMessage;
import io.corduroy.broker.state.selector.SelectorBudget;
import io.corduroy.broker.state.selector.SelectorView;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.broker.waiting.ListMemory;
import io.corduroy.log.WantedBatches;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.PriorityQueue;

/** Schedules dispatch turns for the subscriptions and browsers of a partition. */
public final class Dispatcher implements LeaderTask {
    public final ReplayWaits replayWaits = new ReplayWaits();

    final DeliveryPort port;
    final BatchReads reads;
    final DeliveryBudget budget;
    final GroupOwners groupOwners;
    final ListMemory listMemory;
    final ListMemory indexMemory;
    final SelectorBudget selectorBudget;

    /** Shared by all turns: it refers to a whole log batch, which an idle subscription or browser must not keep. */
    final MessageRecord message = new MessageRecord();

    /** Shared like {@link #message}. */
    final SelectorView view = new SelectorView();

    private final ArrayDeque<Turn> ready = new ArrayDeque<>();

    /** Turns that spent the selector budget. One of them runs per round, so that they do not delay the others. */
    private final ArrayDeque<Turn> costly = new ArrayDeque<>();

    private final PriorityQueue<Alarm> alarms = new PriorityQueue<>(Comparator.comparingLong(Alarm::timeMs));
    private boolean stopped;
    private long visits;

    /** A dispatch task. */
    interface Turn {
        /** Examines at most {@code budget} messages, and enqueues itself again if there may be more. */
        void run(int budget);
    }

    private record Alarm(long timeMs, SubscriptionDelivery delivery) {}

    /** A callback for a batch read. */
    public interface ReadWaiter {
        /** Called when the read completes or fails. */
        void onReadEnded();
    }

    /** Creates a dispatcher with limits derived from the partition's heap budget. */
    public Dispatcher(DeliveryPort port, long memoryBytes) {
        this.port = port;
        selectorBudget = new SelectorBudget(port.tuning());
        reads = new BatchReads(port);
        budget = new DeliveryBudget(memoryBytes);
        groupOwners = new GroupOwners(memoryBytes, port.tuning());
        listMemory = new ListMemory(memoryBytes, port.tuning());
        indexMemory = new ListMemory(memoryBytes, port.tuning());
    }

    public Tuning tuning() {
        return port.tuning();
    }

    /** Derives the limits from a new heap budget. */
    public void resize(long memoryBytes) {
        budget.resize(memoryBytes);
        groupOwners.resize(memoryBytes);
        listMemory.resize(memoryBytes);
        indexMemory.resize(memoryBytes);
    }

    /** Dispatch or expiry has looked at an entry, or at a consumer that had nothing to take. */
    public void countVisit() {
        visits++;
    }

    /** The number of calls of {@link #countVisit}. */
    public long visits() {
        return visits;
    }

    /** The heap that the waiting lists and selector indexes take. */
    public long cacheBytes() {
        return listMemory.usedBytes() + indexMemory.usedBytes();
    }

    /** Nothing is dispatched from now on. */
    public void stop() {
        stopped = true;
    }

    /** Returns a subscription's dispatch state, creating it if necessary. */
    public SubscriptionDelivery of(Subscription subscription) {
        Subscription.Watcher watcher = subscription.watcher();
        if (watcher instanceof SubscriptionDelivery delivery) {
            return delivery;
        }
        SubscriptionDelivery created = new SubscriptionDelivery(this, subscription);
        subscription.watch(created);
        return created;
    }

    boolean isExpired(long expirationMs) {
        return expirationMs != 0 && expirationMs <= port.wallClockMs();
    }

    /** The body length of a large message; 0 for other messages. */
    long bodyBytes(int lane, MessageRecord message) {
        if (message.chunks() == 0) {
            return 0;
        }
        LargeMessage large = port.largeMessages(lane).of(message.producer(), message.sequence());
        if (large == null) {
            throw new IllegalStateException("send " + message.sequence() + " of producer " + message.producer()
                    + " is needed and its " + message.chunks() + " chunks are not");
        }
        return large.bodyBytes();
    }

    /** Starts browsing a queue's available messages. */
    public void browse(Subscription subscription, Consumer consumer, BrowseOrder order) {
        consumer.browse(new Browser(this, subscription.destination(), subscription, consumer, order));
    }

    /** Starts browsing all messages of a destination. */
    public void browse(Destination destination, Consumer consumer, BrowseOrder order) {
        consumer.browse(new Browser(this, destination, null, consumer, order));
    }

    void enqueue(Turn turn) {
        (selectorBudget.isSpent() ? costly : ready).add(turn);
    }

    /** Sets an alarm; {@link Long#MAX_VALUE} means never. */
    void signalAt(long timeMs, SubscriptionDelivery delivery) {
        if (timeMs != Long.MAX_VALUE) {
            alarms.add(new Alarm(timeMs, delivery));
        }
    }

    /** The time of the next alarm, or {@link Long#MAX_VALUE}. */
    @Override
    public long nextDueMs() {
        Alarm next = alarms.peek();
        return next == null ? Long.MAX_VALUE : next.timeMs();
    }

    /** Runs a limited number of dispatch turns. */
    @Override
    public boolean run(Conditions conditions) {
        if (!conditions.mayDispatch()) {
            return false;
        }
        for (Alarm due = alarms.peek(); due != null && due.timeMs() <= port.nowMs(); due = alarms.peek()) {
            alarms.remove();
            due.delivery().onAlarm(due.timeMs());
        }
        if (stopped) {
            return false;
        }
        int maxTurns = port.tuning().get(Threshold.DISPATCH_TURNS);
        Turn slow = costly.poll();
        for (int turn = 0; turn < maxTurns && !ready.isEmpty() && !selectorBudget.isSpent(); turn++) {
            ready.remove().run(port.tuning().get(Threshold.DISPATCH_BUDGET));
        }
        selectorBudget.renew();
        if (slow != null) {
            slow.run(port.tuning().get(Threshold.DISPATCH_BUDGET));
            selectorBudget.renew();
        }
        return reads.admitDeferred() || !ready.isEmpty() || !costly.isEmpty();
    }

    /** Reads an uncached batch and the following ones, then notifies the waiter. */
    public void awaitRead(ReadWaiter waiter, int lane, long position) {
        reads.await(waiter, lane, position, true);
    }

    /** Reads an uncached batch, and the following ones if {@code onwards}. */
    public void awaitRead(ReadWaiter waiter, int lane, long position, boolean onwards) {
        reads.await(waiter, lane, position, onwards);
    }

    /** Reads batches that are neither cached nor {@linkplain #isLoading loading} in one task, then notifies the waiter. */
    public void awaitRead(ReadWaiter waiter, int lane, WantedBatches batches) {
        reads.await(waiter, lane, batches);
    }

    /** Creates the read-ahead for one reader of backlogs. */
    public ReadAhead readAhead(ReadWaiter waiter) {
        return new ReadAhead(this, waiter);
    }

    /**
     * Notifies the waiter after a read that {@code start} submits, unless one from that position is pending.
     *
     * @param endPosition the read loads the batches that begin below it
     */
    public void awaitRead(ReadWaiter waiter, int lane, long position, long endPosition, Runnable start) {
        reads.await(waiter, lane, position, endPosition, start);
    }

    /** Whether a pending read loads a batch. */
    public boolean isLoading(int lane, long position) {
        return reads.isLoading(lane, position);
    }

    /** Notifies the waiter after the pending read of a batch; false if there is none. */
    public boolean joinRead(ReadWaiter waiter, int lane, long position) {
        return reads.join(waiter, lane, position);
    }

    /** Notifies the waiters of a completed or failed read. */
    public void onRead(boolean transientLog, long position) {
        reads.onRead(transientLog, position);
    }

    /** Whether a subscription waits for clients of the previous epoch, which may hold its messages. */
    public boolean isWithholding(Subscription subscription) {
        return subscription.watcher() instanceof SubscriptionDelivery delivery && delivery.awaitsClients();
    }
}
