package io.corduroy.simulation.history;

import io.corduroy.protocol.ClientInstanceId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Which messages the broker dispatched to more than one of the competing consumers of a subscription. */
public final class Reassignments {
    private record Receiver(ClientInstanceId client, int consumerId) {}

    private record Message(String subscription, long number) {}

    private final Map<String, Receiver> competing = new HashMap<>();
    private final Map<Receiver, Set<Long>> reassigned = new HashMap<>();
    private final Map<Message, Set<Receiver>> receivers = new HashMap<>();

    private final Map<Receiver, Set<Receiver>> onTheWire = new HashMap<>();

    Reassignments() {}

    /** A consumer received a frame under a number: it has one for each share on a partition. */
    public void onReceivedAs(ClientInstanceId client, int consumerId, int wireId) {
        onTheWire
                .computeIfAbsent(new Receiver(client, consumerId), any -> new HashSet<>())
                .add(new Receiver(client, wireId));
    }

    /** An application opens a consumer on a queue or a shared subscription. */
    public void onCompetingConsumer(String name, ClientInstanceId client, int consumerId) {
        competing.put(name, new Receiver(client, consumerId));
    }

    /** The broker dispatched a message, whether or not it arrived. */
    public void onDispatched(String subscription, long number, ClientInstanceId client, int consumerId) {
        Receiver receiver = new Receiver(client, consumerId);
        Set<Receiver> all = receivers.computeIfAbsent(new Message(subscription, number), any -> new HashSet<>());
        all.add(receiver);
        if (all.size() > 1) {
            reassigned.computeIfAbsent(receiver, any -> new HashSet<>()).add(number);
        }
    }

    /** Whether a competitor had the message before this consumer got it. */
    boolean cameFromCompetitor(String consumer, long number) {
        Receiver receiver = competing.get(consumer);
        return receiver != null
                && onTheWire.getOrDefault(receiver, Set.of(receiver)).stream()
                        .anyMatch(
                                each -> reassigned.getOrDefault(each, Set.of()).contains(number));
    }
}
