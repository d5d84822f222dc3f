package io.corduroy.broker.delivery;

import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.waiting.GroupHolder;
import io.corduroy.broker.waiting.ListOwner;
import io.corduroy.broker.waiting.WaitingConsumer;
import io.corduroy.broker.waiting.WaitingLists;
import io.corduroy.selector.Selector;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Connects a subscription's dispatch with its {@link WaitingLists}, which exist once a consumer needs them. */
final class DispatchLists implements ListOwner {
    private final Dispatcher dispatcher;
    private final SubscriptionDelivery delivery;
    private final InFlightTracker holdings;

    /** Null until a consumer has a selector, or has to pass a message of a group. */
    private @Nullable WaitingLists lists;

    /** The exclusive consumer of the last turn, while it is open. */
    private @Nullable Consumer exclusive;

    /** The alarm for unused lists. */
    private long dueMs = Long.MAX_VALUE;

    DispatchLists(Dispatcher dispatcher, SubscriptionDelivery delivery, InFlightTracker holdings) {
        this.dispatcher = dispatcher;
        this.delivery = delivery;
        this.holdings = holdings;
    }

    private final class ConsumerWaiter extends WaitingConsumer {
        private final Consumer consumer;

        ConsumerWaiter(Consumer consumer) {
            this.consumer = consumer;
        }

        @Override
        protected @Nullable Selector selector() {
            return consumer.selector();
        }

        /** An only consumer waits for a group that is being rolled back, so that it sees all groups in send order. */
        @Override
        protected boolean mayTry(long group) {
            return holdings.mayTake(consumer, group)
                    || (holdings.isReturning(group) && delivery.consumers().isOnlyOpen(consumer));
        }

        @Override
        protected long scannedTo(int lane) {
            return consumer.scannedTo(lane);
        }

        @Override
        protected void scanFrom(int lane, long sequence) {
            consumer.scanned(lane, sequence - 1);
        }

        @Override
        protected void wakeIfIdle() {
            delivery.consumers().turns.wakeIfIdle(consumer);
        }
    }

    /** @param holder null rules no consumer out */
    private record HeldBy(@Nullable MessageHolder holder) implements GroupHolder {
        @Override
        public boolean mayBeFollowedBy(WaitingConsumer waiter) {
            return holder == null || holder.isFollowedBy(((ConsumerWaiter) waiter).consumer);
        }
    }

    WaitingConsumer waiterOf(Consumer consumer) {
        consumer.waiter = consumer.waiter == null ? new ConsumerWaiter(consumer) : consumer.waiter;
        return consumer.waiter;
    }

    // For steps and turns

    /** From now on, a consumer finds its messages in waiting lists. */
    void attach(Consumer consumer) {
        if (lists == null) {
            lists = new WaitingLists(this, dispatcher.listMemory, dispatcher.indexMemory, dispatcher.selectorBudget);
            lists.setExclusive(exclusive == null ? null : waiterOf(exclusive));
        }
        lists.attach(waiterOf(consumer));
    }

    /** The waiting lists, if a consumer uses them. */
    @Nullable
    WaitingLists of(Consumer consumer) {
        if (lists != null && lists.servesAll() && !consumer.usesLists()) {
            attach(consumer);
        }
        return consumer.usesLists() ? lists : null;
    }

    /** Whether the waiting lists lack an available message of a lane. */
    boolean hasUnread(int lane, LaneProgress progress) {
        return lists == null || lists.hasUnread(lane, progress);
    }

    boolean hasWaitingGroups() {
        return lists != null && lists.hasWaitingGroups();
    }

    /** @param active the exclusive consumer; null if there is none */
    void beginTurn(@Nullable Consumer active) {
        exclusive = active == null || active.isClosed() ? null : active;
        if (lists != null) {
            lists.setExclusive(exclusive == null ? null : waiterOf(exclusive));
            lists.wakeConsumers();
        }
    }

    /** Wakes the consumers that have got messages. Returns false if there can be none. */
    boolean wakeConsumers() {
        if (lists != null) {
            lists.wakeConsumers();
        }
        return lists != null;
    }

    void onIdle(Consumer consumer) {
        if (consumer.usesLists()) {
            Objects.requireNonNull(lists).onIdle(waiterOf(consumer));
        }
    }

    // Events

    void onClosed(Consumer consumer) {
        exclusive = exclusive == consumer ? null : exclusive;
        if (lists != null) {
            lists.onClosed(waiterOf(consumer));
            dropUnused(lists);
        }
    }

    void onAlarm(long alarmMs) {
        if (alarmMs == dueMs && lists != null) {
            dueMs = Long.MAX_VALUE;
            dropUnused(lists);
        }
    }

    private void dropUnused(WaitingLists existing) {
        long nextMs = existing.dropUnused();
        if (dueMs == Long.MAX_VALUE) {
            dueMs = nextMs;
            dispatcher.signalAt(nextMs, delivery);
        }
    }

    void onSettled(int lane) {
        if (lists != null) {
            lists.onSettled(lane);
        }
    }

    void onReturned(int lane, long sequence) {
        if (lists != null) {
            lists.onReturned(lane, sequence);
        }
    }

    void onGroupChanged(long group) {
        if (lists != null) {
            lists.onGroupChanged(group);
        }
    }

    void onGroupsChanged() {
        if (lists != null) {
            lists.onGroupsChanged();
        }
    }

    void onDeleted() {
        if (lists != null) {
            lists.clear();
            lists = null;
        }
    }

    // For the lists

    @Override
    public boolean isFree(long group) {
        return holdings.isFree(group);
    }

    @Override
    public boolean isDelayed(long group) {
        return holdings.isDelayed(group);
    }

    @Override
    public @Nullable WaitingConsumer takerOf(long group, boolean overridden) {
        Consumer taker = holdings.takerOf(group, overridden);
        return taker == null ? null : waiterOf(taker);
    }

    @Override
    public GroupHolder holderOf(long group) {
        return new HeldBy(holdings.holderOf(group));
    }

    @Override
    public boolean isScannedPast(int lane, long sequence) {
        return delivery.consumers().isScannedPast(lane, sequence);
    }

    @Override
    public void offerToIdle() {
        delivery.consumers().turns.offerToIdle();
    }

    @Override
    public void onRewound(int lane, long sequence) {
        delivery.consumers().onReturned(lane, sequence);
    }

    @Override
    public void schedule() {
        delivery.schedule();
    }

    @Override
    public void countVisit() {
        dispatcher.countVisit();
    }

    @Override
    public long nowMs() {
        return dispatcher.port.nowMs();
    }
}
