package io.corduroy.simulation.history;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.IntToLongFunction;

/**
 * Checks one browse of a queue. Each message appears at most once. Unless a reconnect restarts the browse, messages
 * come by descending priority and in send order, and all that were queued at its start and not dispatched appear.
 */
public final class BrowseCheck {

    private record QueuePartition(int partition, int number) {}

    private record OrderKey(QueuePartition queuePartition, String session, int priority, boolean persistent) {}

    private final Ledger ledger;
    private final SubscriptionRecord queue;
    private final String browser;
    private final long beganTick;
    private final Set<Long> shown = new HashSet<>();
    private final Map<OrderKey, Long> lastInOrder = new HashMap<>();
    /** By share, because the shares of a partitioned queue are browsed interleaved. */
    private final Map<QueuePartition, Integer> lowestPriority = new HashMap<>();

    BrowseCheck(Ledger ledger, SubscriptionRecord queue, String browser, long beganTick) {
        this.ledger = ledger;
        this.queue = queue;
        this.browser = browser;
        this.beganTick = beganTick;
    }

    /** Records a browsed message; {@code whole} if there was no reconnect so far. */
    public void shown(Ledger.Observation sight, int partition, boolean whole) {
        ledger.totals().count("messages browsed");
        SentMessage message = ledger.messages.get(sight.number());
        if (message == null) {
            ledger.world.violated("nobody has sent what " + browser + " was shown as message " + sight.number());
            return;
        }
        if (!shown.add(message.number)) {
            ledger.world.violated("shown twice: " + message + " to " + browser);
        }
        if (message.attributes.destination().equals(queue.destination)) {
            ledger.judgeContent(new Consumption(message, queue), sight);
            if (whole) {
                judgeOrder(message, partition);
            }
        }
    }

    private void judgeOrder(SentMessage message, int partition) {
        SentMessage.Attributes attributes = message.attributes;
        QueuePartition queuePartition = new QueuePartition(partition, message.queuePartition());
        Integer lowest = lowestPriority.put(queuePartition, attributes.priority());
        if (lowest != null && attributes.priority() > lowest) {
            ledger.world.violated("shown after messages of priority " + lowest + ": " + message + " to " + browser);
        }
        if (attributes.deliveryDelayMs() > 0) {
            return;
        }
        OrderKey key =
                new OrderKey(queuePartition, attributes.session(), attributes.priority(), attributes.persistent());
        Long before = lastInOrder.put(key, message.number);
        if (before != null && before > message.number) {
            ledger.world.violated("shown out of order: " + message + " to " + browser + " after message " + before);
        }
    }

    /** The browse has ended without a reconnect. */
    public void ended(IntToLongFunction life) {
        ledger.totals().count("looks over a whole queue");
        for (SentMessage message : ledger.messages.values()) {
            boolean there = queue.isOwedIfItExists(message, life, ledger.world.nowMs() + ledger.world.clockErrorMs())
                    && message.wasConfirmedBefore(beganTick)
                    && !ledger.maybeCommittedLater(message)
                    && message.attributes.deliveryDelayMs() == 0;
            if (there && !message.dispatched && !shown.contains(message.number)) {
                ledger.world.violated("not shown: " + message + " to " + browser);
            }
        }
    }
}
