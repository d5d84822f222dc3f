package io.corduroy.broker.consume;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.delivery.Consumer;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.journal.LingerPolicy;
import io.corduroy.broker.port.LeaderTask;
import io.corduroy.protocol.frame.ClientFrame.Receipt;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LaneRangeSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects {@link Receipt}s, and acknowledges in bulk those whose client has not done so in time. See
 * {@code decisions/0083-receipts.md}.
 */
public final class ReceiptCollector implements LeaderTask {
    private static final int MAX_WAIT_MS = LingerPolicy.MAX_MS;

    /** Acknowledges those of the messages that the consumer still holds. */
    interface Settlement {
        void acknowledge(AttachedClient client, Consumer consumer, List<LaneRange> ranges);
    }

    private record Sender(AttachedClient client, LaneRangeSet messages) {}

    private final Journal journal;
    private final Settlement settlement;
    private final Map<Consumer, Sender> senders = new LinkedHashMap<>();
    private long sinceMs;

    ReceiptCollector(Journal journal, Settlement settlement) {
        this.journal = journal;
        this.settlement = settlement;
    }

    /** A receipt for a message that the consumer does not hold is left to the acknowledgment, which gets a response. */
    public void onReceipt(AttachedClient client, Receipt receipt) {
        Consumer consumer = client.consumers.get(receipt.consumerId());
        if (consumer != null
                && receipt.sequence() <= LaneRanges.MAX_SEQUENCE
                && consumer.holds(receipt.lane(), receipt.sequence())) {
            if (senders.isEmpty()) {
                sinceMs = journal.nowMs();
            }
            senders.computeIfAbsent(consumer, first -> new Sender(client, new LaneRangeSet()))
                    .messages
                    .add(receipt.lane(), receipt.sequence());
        }
    }

    /** Settles all receipts if the oldest is due, or if the clock was set back. */
    @Override
    public boolean run(Conditions conditions) {
        if (!senders.isEmpty() && journal.nowMs() >= nextDueMs()) {
            settleAll();
        }
        return false;
    }

    @Override
    public long nextDueMs() {
        return senders.isEmpty() ? Long.MAX_VALUE : sinceMs + MAX_WAIT_MS;
    }

    /** Call before a link or the epoch ends. A client's unfinished request comes first: it may be returning the messages. */
    public void settleAll() {
        senders.forEach((consumer, sender) -> {
            Runnable settle = () -> settlement.acknowledge(sender.client, consumer, sender.messages.toList());
            if (sender.client.work.isIdle()) {
                settle.run();
            } else {
                sender.client.work.then(settle);
            }
        });
        senders.clear();
    }
}
