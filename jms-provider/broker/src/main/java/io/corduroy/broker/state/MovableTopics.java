package io.corduroy.broker.state;

import io.corduroy.broker.record.Varints;
import io.corduroy.broker.state.checkpoint.ItemType;
import io.corduroy.broker.state.checkpoint.ItemWriter;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.nio.ByteBuffer;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The topics that may still be gathered: no layout was asked for them, and only clients that can follow a move have opened
 * them.
 */
public record MovableTopics(PartitionState state) {
    private static final Map<String, String> GATHERED =
            Map.of(DestinationSetting.LAYOUT.key(), QueueLayout.OF_GATHERED.text());

    public boolean contains(Destination destination) {
        return state.destinations.movable.containsKey(destination.id());
    }

    /** The one with the next higher ID; null if there is none. */
    public @Nullable Destination after(int id) {
        Map.Entry<Integer, Destination> next = state.destinations.movable.higherEntry(id);
        return next == null ? null : next.getValue();
    }

    /** Whether a topic is movable, and no replicated state ties it to this partition. */
    public boolean isFree(Destination topic) {
        return contains(topic)
                && !topic.settings().retains()
                && !state.routes().any(topic, Destination::hasDurableSubscription)
                && !state.hasDuplicateIds(topic, false)
                && state.operations().preparedOn(topic.name()).isEmpty();
    }

    /** Writes the checkpoint item of a destination that is movable or has moved. */
    void write(ItemWriter writer, Destination destination) {
        if (contains(destination)) {
            writer.begin(ItemType.MOVABLE, 0);
            Varints.put(writer.out, destination.id());
        } else if (destination.hasMoved()) {
            writer.begin(ItemType.GATHERED, 0);
            Varints.put(writer.out, destination.id());
            Varints.put(writer.out, destination.firstClientAfterMove());
        }
    }

    void add(Destination topic) {
        state.destinations.movable.put(topic.id(), topic);
    }

    void applyCreated(ByteBuffer record) {
        long id = state.destinations.nextDestination;
        state.destinations.applyCreated(record);
        Destination created = state.destination(id);
        if (created != null) { // otherwise it existed already
            add(created);
        }
    }

    void applyFixed(int id) {
        state.destinations.movable.remove(id);
    }

    /** The leader decided before the records ahead of this one were applied, so the check is repeated. */
    void applyGathered(int id) {
        Destination topic = state.destination(id);
        if (topic == null || !isFree(topic)) {
            return;
        }
        try {
            topic.alter(topic.settings().with(GATHERED));
        } catch (InvalidArgumentException e) {
            throw new IllegalStateException("the gathered layout is invalid for " + topic.name(), e);
        }
        topic.onMoved(state.attachments.clientNumbers.next);
        state.destinations.movable.remove(id);
    }
}
