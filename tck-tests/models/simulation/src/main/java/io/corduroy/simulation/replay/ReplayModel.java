package io.corduroy.simulation.replay;

import io.corduroy.client.engine.Delivery;
import io.corduroy.protocol.value.MessageIdentity;
import io.corduroy.simulation.history.Outcome;
import io.corduroy.simulation.history.TestMessage;
import io.corduroy.simulation.world.World;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Knows which messages a consumer must get, in which order, and that it must get no others. */
final class ReplayModel {
    /** Above the numbers of the ledger's messages. */
    private static final long FIRST_NUMBER = 1L << 40;

    private final World world;
    private final Map<Long, Sent> messages = new TreeMap<>();
    private final Set<Long> allowed = new TreeSet<>();
    private final Set<Long> required = new TreeSet<>();
    private final Set<Long> seen = new TreeSet<>();
    private final Map<String, Long> lastOfLane = new TreeMap<>();
    private boolean rewound;

    /** A message. If its send has an unknown outcome, its first delivery confirms it. */
    static final class Sent {
        final long number;
        final long timeMs;
        final String lane;
        Outcome outcome = Outcome.UNKNOWN;
        /** Empty until it is consumed from the source. */
        String id = "";

        private String place = "";

        Sent(long number, long timeMs, String lane) {
            this.number = number;
            this.timeMs = timeMs;
            this.lane = lane;
        }
    }

    ReplayModel(World world) {
        this.world = world;
    }

    Sent sending(int queuePartition, int priority) {
        Sent message = new Sent(FIRST_NUMBER + messages.size(), world.nowMs(), queuePartition + "/" + priority);
        messages.put(message.number, message);
        return message;
    }

    List<Sent> consumed() {
        return messages.values().stream().filter(each -> !each.id.isEmpty()).toList();
    }

    List<Sent> unconsumed() {
        return messages.values().stream()
                .filter(each -> each.id.isEmpty() && each.outcome != Outcome.VOID)
                .toList();
    }

    /** The next consumer gets these messages. */
    void expect(List<Sent> expected, boolean afterRewind) {
        rewound = afterRewind;
        Stream.of(allowed, required, seen).forEach(Set::clear);
        lastOfLane.clear();
        for (Sent each : expected) {
            allowed.add(each.number);
            if (each.outcome == Outcome.CONFIRMED) {
                required.add(each.number);
            }
        }
    }

    /** A full disk discards the oldest retained messages: only those after the first one seen in a lane are required. */
    void allowDiscardedPrefix() {
        Set<String> started = new TreeSet<>();
        for (Sent each : messages.values()) {
            if (seen.contains(each.number)) {
                started.add(each.lane);
            } else if (!started.contains(each.lane)) {
                required.remove(each.number);
            }
        }
    }

    void onSeen(Delivery delivery, boolean fromSource) {
        long number = TestMessage.numberOf(delivery.message());
        Sent message = messages.get(number);
        if (message == null || !allowed.contains(number)) {
            world.violated("replay: message " + number + " was not selected, or came again after its acknowledgment");
            return;
        }
        message.outcome = Outcome.CONFIRMED;
        boolean first = seen.add(number);
        if (first && lastOfLane.merge(message.lane, number, Math::max) != number) {
            world.violated("replay: message " + number + " came after " + lastOfLane.get(message.lane));
        }
        if ((rewound || !first) && delivery.deliveryCount() < 2) {
            world.violated("replay: message " + number + " came again without the redelivered flag");
        }
        String id = new MessageIdentity(delivery.logId(), delivery.producer(), delivery.producerSequence()).toString();
        String place = delivery.partition() + "/" + delivery.lane() + "/" + delivery.sequence();
        if (!message.id.isEmpty() && (!message.id.equals(id) || (fromSource && !message.place.equals(place)))) {
            world.violated("replay: " + message.id + " at " + message.place + " came again as " + id + " at " + place);
        } else if (fromSource) {
            message.id = id;
            message.place = place;
        }
    }

    void onAcknowledged(Delivery delivery) {
        allowed.remove(TestMessage.numberOf(delivery.message()));
    }

    /** The destination is empty; returns how many different messages came. */
    int onDrained() {
        required.removeAll(seen);
        if (!required.isEmpty()) {
            world.violated("replay: lost " + required);
        }
        return seen.size();
    }
}
