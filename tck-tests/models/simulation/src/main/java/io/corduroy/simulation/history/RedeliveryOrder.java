package io.corduroy.simulation.history;

import io.corduroy.protocol.DestinationName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the messages that a consumer received between releasing an earlier one and receiving that one again (Jakarta
 * Messaging 3.1, 6.2.10). It looks back from the redelivery, because a returned message may also go to a competitor,
 * expire or become a dead letter.
 */
final class RedeliveryOrder {
    /** @param group empty for the order across all groups */
    private record Key(
            Object receiver,
            SubscriptionRecord subscription,
            String sender,
            DestinationName destination,
            int partition,
            int priority,
            boolean persistent,
            Optional<String> group) {}

    private record Receipt(SentMessage message, long tick) {}

    /** For each key, the receipts that no later receipt exceeds: ticks rise and numbers fall. */
    private final Map<Key, List<Receipt>> peaks = new HashMap<>();

    void onReceived(Object receiver, Consumption consumption, long tick) {
        for (boolean acrossGroups : List.of(true, false)) {
            List<Receipt> receipts =
                    peaks.computeIfAbsent(keyOf(receiver, consumption, acrossGroups), any -> new ArrayList<>());
            while (!receipts.isEmpty()
                    && receipts.get(receipts.size() - 1).message.number <= consumption.message.number) {
                receipts.remove(receipts.size() - 1);
            }
            receipts.add(new Receipt(consumption.message, tick));
        }
    }

    /** A later message that the receiver got after it had released this one. */
    Optional<SentMessage> overtaker(Object receiver, Consumption consumption, boolean acrossGroups) {
        List<Receipt> receipts = peaks.getOrDefault(keyOf(receiver, consumption, acrossGroups), List.of());
        for (int i = receipts.size() - 1; i >= 0 && receipts.get(i).tick > consumption.returnedTick; i--) {
            if (receipts.get(i).message.number > consumption.message.number) {
                return Optional.of(receipts.get(i).message);
            }
        }
        return Optional.empty();
    }

    private static Key keyOf(Object receiver, Consumption consumption, boolean acrossGroups) {
        SentMessage message = consumption.message;
        SentMessage.Attributes attributes = message.attributes;
        return new Key(
                receiver,
                consumption.subscription,
                attributes.session(),
                attributes.destination().withQueuePartition(message.queuePartition()),
                message.partition,
                attributes.priority(),
                attributes.persistent(),
                acrossGroups ? Optional.empty() : Optional.of(attributes.group()));
    }
}
