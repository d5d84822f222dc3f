package io.corduroy.simulation.history;

import io.corduroy.protocol.value.ClientInstanceId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Which messages the broker dispatched to a consumer after a competitor that had them closed or was dropped. */
public final class Reassignments {
    private record Receiver(ClientInstanceId client, int consumerId) {}

    private record Message(String subscription, long number) {}

    /** The time for which the broker knows a consumer; a dropped client opens it again under the same number. */
    private static final class Tenure {
        boolean ended;
    }

    private final Map<String, Receiver> competing = new HashMap<>();
    private final Map<Receiver, Set<Long>> reassigned = new HashMap<>();
    /** Those that came from a competitor, ended or not, and that the consumer has not received since. */
    private final Map<Receiver, Set<Long>> viaCompetitor = new HashMap<>();
    /** For each consumer that has had a message, whether it has ended since. */
    private final Map<Message, Map<Receiver, Tenure>> receivers = new HashMap<>();

    private final Map<Message, Receiver> lastReceivers = new HashMap<>();
    private final Map<Receiver, Tenure> tenures = new HashMap<>();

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

    /** A consumer is closed. */
    public void onClosed(ClientInstanceId client, int consumerId) {
        Tenure lease = tenures.remove(new Receiver(client, consumerId));
        if (lease != null) {
            lease.ended = true;
        }
    }

    /** Clients have closed or were dropped, with all their consumers. */
    public void onClientsEnded(Predicate<ClientInstanceId> which) {
        List.copyOf(tenures.keySet()).stream()
                .filter(each -> which.test(each.client))
                .forEach(each -> onClosed(each.client, each.consumerId));
    }

    /**
     * The broker dispatched a message, whether or not it arrived.
     *
     * @param dropped whether the broker may have dropped a client that has not heard of it yet
     */
    public void onDispatched(
            String subscription,
            long number,
            ClientInstanceId client,
            int consumerId,
            Predicate<ClientInstanceId> dropped) {
        Receiver receiver = new Receiver(client, consumerId);
        Message message = new Message(subscription, number);
        Receiver last = lastReceivers.put(message, receiver);
        if (last != null && !last.equals(receiver)) {
            viaCompetitor.computeIfAbsent(receiver, any -> new HashSet<>()).add(number);
        }
        Map<Receiver, Tenure> all = receivers.computeIfAbsent(message, any -> new HashMap<>());
        all.forEach((earlier, lease) -> {
            if (!earlier.equals(receiver) && (lease.ended || dropped.test(earlier.client))) {
                reassigned.computeIfAbsent(receiver, any -> new HashSet<>()).add(number);
            }
        });
        all.put(receiver, tenures.computeIfAbsent(receiver, any -> new Tenure()));
    }

    /** Whether a competitor had the message and ended before this consumer got it. */
    boolean cameFromEndedCompetitor(String consumer, long number) {
        return isIn(reassigned, consumer, number);
    }

    /** Whether a competitor has had the message since this consumer last received it. */
    boolean cameFromCompetitor(String consumer, long number) {
        return isIn(viaCompetitor, consumer, number);
    }

    /** The application has received the message, so the way it came explains no later delivery. */
    void onReceived(String consumer, long number) {
        setsOf(viaCompetitor, consumer).forEach(numbers -> numbers.remove(number));
    }

    private boolean isIn(Map<Receiver, Set<Long>> messages, String consumer, long number) {
        return setsOf(messages, consumer).anyMatch(numbers -> numbers.contains(number));
    }

    private Stream<Set<Long>> setsOf(Map<Receiver, Set<Long>> messages, String consumer) {
        return Stream.ofNullable(competing.get(consumer))
                .flatMap(receiver -> onTheWire.getOrDefault(receiver, Set.of(receiver)).stream())
                .flatMap(each -> Stream.ofNullable(messages.get(each)));
    }
}
