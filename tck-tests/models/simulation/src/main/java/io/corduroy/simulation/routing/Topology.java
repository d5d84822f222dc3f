package io.corduroy.simulation.routing;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.routing.VirtualQueue;
import io.corduroy.simulation.script.MessageModel;
import io.corduroy.simulation.world.Chance;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The destinations of the routing workload, and which queues are bound to which virtual topics so far. */
final class Topology {
    final List<DestinationName> topics = new ArrayList<>();
    final List<DestinationName> plainQueues = new ArrayList<>();
    final List<VirtualQueue> virtualQueues = new ArrayList<>();
    private final Set<VirtualQueue> bound = new HashSet<>();

    Topology(Chance chance) {
        for (int i = chance.between(1, 2); i > 0; i--) {
            topics.add(new DestinationName(DestinationName.Kind.TOPIC, VirtualQueue.TOPIC_PREFIX + word(chance, i)));
            plainQueues.add(new DestinationName(DestinationName.Kind.QUEUE, "member " + word(chance, i)));
        }
        for (int i = chance.between(2, 3); i > 0; i--) {
            String topic = chance.oneIn(4)
                    ? VirtualQueue.TOPIC_PREFIX + "*"
                    : chance.pick(topics).name();
            virtualQueues.add(VirtualQueue.of(VirtualQueue.QUEUE_PREFIX + word(chance, i) + "." + topic)
                    .orElseThrow());
        }
    }

    /** Names vary, because they determine the partitions. */
    private static String word(Chance chance, int index) {
        return "n" + index + "x" + chance.between(0, 99);
    }

    /** What can be sent to. */
    List<DestinationName> targets() {
        return Stream.concat(topics.stream(), plainQueues.stream()).toList();
    }

    /** What is consumed from. */
    List<DestinationName> queues() {
        return Stream.concat(plainQueues.stream(), virtualQueues.stream().map(VirtualQueue::queue))
                .toList();
    }

    void onBound(VirtualQueue queue) {
        bound.add(queue);
    }

    /** Notes where a message that is about to be sent may arrive. It is owed to the queues whose binding is confirmed. */
    void route(MessageModel.Message message) {
        if (message.destination.kind().isQueue()) {
            message.routeTo(message.destination, true);
            return;
        }
        for (VirtualQueue each : virtualQueues) {
            if (each.topic().equals(message.destination) || !topics.contains(each.topic())) {
                message.routeTo(each.queue(), bound.contains(each));
            }
        }
    }
}
