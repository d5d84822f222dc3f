package io.corduroy.broker.state;

import io.corduroy.broker.record.DecidedOperation;
import io.corduroy.broker.record.PreparedStep;
import io.corduroy.broker.record.Varints;
import io.corduroy.broker.state.checkpoint.ItemType;
import io.corduroy.broker.state.checkpoint.ItemWriter;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The unfinished administrative operations that this partition has decided, and the steps that it has prepared. */
public final class OperationState {
    /** Follows the destination name in the error for a command that a prepared step blocks. */
    public static final String BLOCKED = " is being changed by an administrator; try again";

    private final Map<String, DecidedOperation> decided = new TreeMap<>();
    private final Map<PreparedStep.Key, PreparedStep> prepared = new TreeMap<>();
    // For look-ups only, never iterated.
    private final Map<DestinationName, List<PreparedStep>> byQueuePartition = new HashMap<>();

    OperationState() {}

    public Collection<DecidedOperation> decided() {
        return decided.values();
    }

    public boolean isDecided(String id) {
        return decided.containsKey(id);
    }

    public Collection<PreparedStep> prepared() {
        return prepared.values();
    }

    public Optional<PreparedStep> prepared(PreparedStep.Key key) {
        return Optional.ofNullable(prepared.get(key));
    }

    public List<PreparedStep> preparedOn(DestinationName queuePartition) {
        return byQueuePartition.getOrDefault(queuePartition, List.of());
    }

    /** Whether a prepared step blocks sends to a queue or stream partition. */
    public boolean blocks(DestinationName queuePartition) {
        return !prepared.isEmpty() && preparedOn(queuePartition).stream().anyMatch(PreparedStep::blocksQueuePartition);
    }

    /** Whether a purge of a queue partition is prepared. */
    public boolean purges(DestinationName queuePartition) {
        return preparedOn(queuePartition).stream().anyMatch(step -> step.verb().equals(AdminVerb.MESSAGE_PURGE.key()));
    }

    void applyDecided(ByteBuffer in) {
        DecidedOperation operation = DecidedOperation.read(in);
        decided.put(operation.id(), operation);
    }

    void applyEnded(ByteBuffer in) {
        decided.remove(Varints.getString(in));
    }

    void applyPrepared(ByteBuffer in) {
        PreparedStep step = PreparedStep.read(in);
        if (prepared.putIfAbsent(step.key(), step) == null) {
            byQueuePartition
                    .computeIfAbsent(step.queuePartition(), queuePartition -> new ArrayList<>(1))
                    .add(step);
        }
    }

    void applyReleased(ByteBuffer in) {
        PreparedStep step = prepared.remove(PreparedStep.Key.read(in));
        if (step != null) {
            byQueuePartition.computeIfPresent(step.queuePartition(), (queuePartition, steps) -> {
                steps.remove(step);
                return steps.isEmpty() ? null : steps;
            });
        }
    }

    void write(ItemWriter items) {
        decided().forEach(each -> write(items, ItemType.OPERATION_DECIDED, each.decided()));
        prepared().forEach(each -> write(items, ItemType.STEP_PREPARED, each.prepared()));
    }

    private static void write(ItemWriter items, int type, ByteBuffer record) {
        items.begin(type, record.remaining());
        items.out.put(record.position(1));
    }
}
