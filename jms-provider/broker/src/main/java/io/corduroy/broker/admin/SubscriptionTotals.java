package io.corduroy.broker.admin;

import io.corduroy.broker.delivery.SubscriptionDelivery;
import io.corduroy.broker.state.destination.Subscription;
import java.util.List;

/** The sums over some subscriptions. */
final class SubscriptionTotals {
    long messages;
    long delayed;
    long inFlight;
    long consumers;

    static SubscriptionTotals of(List<Subscription> subscriptions, long wallClockMs) {
        SubscriptionTotals totals = new SubscriptionTotals();
        subscriptions.forEach(each -> totals.add(each, wallClockMs));
        return totals;
    }

    /** Creates no dispatch state for a subscription that has none. */
    static int consumersOf(Subscription subscription) {
        return subscription.watcher() instanceof SubscriptionDelivery delivery
                ? delivery.consumers().openCount()
                : 0;
    }

    void add(Subscription subscription, long wallClockMs) {
        messages += subscription.depth();
        subscription.forEachDelayedRedelivery(wallClockMs, (key, untilMs) -> delayed++);
        if (subscription.watcher() instanceof SubscriptionDelivery delivery) {
            inFlight += delivery.consumers().heldCount();
            consumers += delivery.consumers().openCount();
        }
    }
}
