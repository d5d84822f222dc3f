package io.corduroy.broker.state.destination;

import io.corduroy.selector.SelectorTable;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The subscriptions of one destination, with their slots in its lanes and the index of their selectors. */
public final class SubscriptionTable {
    /** In creation order. */
    final List<Subscription> all = new ArrayList<>(1);

    int bindingCount;
    int durableCount;

    /** Exclusive upper bound of the subscriptions' slots. */
    int slotCount;

    /** Null for a queue, whose only subscription has slot 0. */
    private final @Nullable BitSet usedSlots;

    /** Null until a subscription has a selector. */
    private @Nullable SelectorTable<Subscription> bySelector;

    SubscriptionTable(boolean ofQueue) {
        usedSlots = ofQueue ? null : new BitSet();
    }

    void add(Subscription subscription) {
        all.add(subscription);
        count(subscription, 1);
        onSlotUsed(subscription.slot());
        if (bySelector != null) {
            bySelector.add(subscription);
        } else if (subscription.selector() != null) {
            indexSelectors();
        }
    }

    void remove(Subscription subscription) {
        if (all.remove(subscription)) {
            count(subscription, -1);
            onSlotFreed(subscription.slot());
            if (bySelector != null) {
                bySelector.remove(subscription);
            }
        }
    }

    private void count(Subscription subscription, int sign) {
        bindingCount += subscription.boundQueue() == null ? 0 : sign;
        durableCount += subscription.isDurable() ? sign : 0;
    }

    /** Builds {@link #bySelector} anew. */
    void indexSelectors() {
        SelectorTable<Subscription> table =
                new SelectorTable<>(Subscription::selector, Comparator.comparingInt(Subscription::id));
        all.forEach(table::add);
        bySelector = table;
    }

    public @Nullable SelectorTable<Subscription> bySelector() {
        return bySelector;
    }

    /** How many subscriptions a send visits at most, if it looks them up. */
    int fanOut() {
        return bySelector == null ? all.size() : bySelector.mostVisited();
    }

    /** The subscriptions that the selector index cannot rule out, which include all that have no selector. */
    List<Subscription> unindexed() {
        return bySelector == null ? all : bySelector.unindexed();
    }

    void onSlotUsed(int slot) {
        slotCount = Math.max(slotCount, slot + 1);
        if (usedSlots != null) {
            usedSlots.set(slot);
        }
    }

    void onSlotFreed(int slot) {
        if (usedSlots != null) {
            usedSlots.clear(slot);
        }
    }

    int freeSlot() {
        return usedSlots == null ? all.size() : usedSlots.nextClearBit(0);
    }
}
