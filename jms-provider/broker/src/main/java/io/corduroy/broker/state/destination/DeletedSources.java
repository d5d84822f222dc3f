package io.corduroy.broker.state.destination;

import io.corduroy.broker.collection.NumberMap;
import io.corduroy.broker.record.NameFields;
import io.corduroy.broker.record.Varints;
import io.corduroy.broker.state.checkpoint.ItemType;
import io.corduroy.broker.state.checkpoint.ItemWriter;
import io.corduroy.protocol.DestinationName;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The names of deleted destinations whose messages may be elsewhere, for example dead letters. The record of such a message has only
 * the destination's ID, so the name is kept until the logs have no segment left that could hold one.
 *
 * <p>It depends on the replica's segments, so the state hash omits it and applying a record never reads it.
 */
public final class DeletedSources {
    private static final long NONE = -1;

    /** By destination ID: those that other destinations have got messages from, deleted or not. */
    private final NumberMap<Source> sources = new NumberMap<>();

    /** A checkpoint does not say which destinations are sources, so all that are in it count. */
    private long firstIdAfterCheckpoint;

    private LongSupplier firstPosition = () -> 0;
    private LongSupplier firstTransientPosition = () -> 0;
    private long position;
    private long transientPosition;

    private static final class Source {
        /** Null until it is deleted. */
        @Nullable
        DestinationName name;

        /** No record of its messages is in a later batch. */
        long lastPosition = Long.MAX_VALUE;

        long lastTransientPosition = NONE;
    }

    /** Sets where the partition's log and its transient log begin. */
    public void watch(LongSupplier first, LongSupplier firstTransient) {
        firstPosition = first;
        firstTransientPosition = firstTransient;
    }

    public void onCheckpointRead(long nextDestination) {
        firstIdAfterCheckpoint = nextDestination;
    }

    public void onBatch(boolean transientLog, long batchPosition) {
        if (transientLog) {
            transientPosition = batchPosition;
        } else {
            position = batchPosition;
        }
    }

    /** Another destination gets a message of this one. */
    public void onShared(Destination destination, boolean transientLog) {
        Source source = sourceOf(destination.id());
        if (transientLog) {
            source.lastTransientPosition = Long.MAX_VALUE;
        }
    }

    private Source sourceOf(long id) {
        Source source = sources.get(id);
        if (source == null) {
            source = new Source();
            sources.put(id, source);
        }
        return source;
    }

    public void onDeleted(Destination destination) {
        if (destination.name().kind().isTemporary() || destination.name().isOutbox()) { // no message can return to it
            sources.remove(destination.id());
        } else if (destination.id() < firstIdAfterCheckpoint || sources.get(destination.id()) != null) {
            Source source = sourceOf(destination.id());
            source.name = destination.name();
            source.lastPosition = position;
            source.lastTransientPosition = Math.min(source.lastTransientPosition, transientPosition);
        }
    }

    /** The batch that is being applied has a copy of a message that was sent to a destination. */
    public void onRelocated(boolean transientLog, long destination) {
        Source source = sources.get(destination);
        if (source != null && transientLog) {
            source.lastTransientPosition = Math.max(source.lastTransientPosition, transientPosition);
        } else if (source != null) {
            source.lastPosition = Math.max(source.lastPosition, position);
        }
    }

    public boolean isEmpty() {
        return sources.isEmpty();
    }

    public @Nullable DestinationName nameOf(long id) {
        Source source = sources.get(id);
        return source == null ? null : source.name;
    }

    /** Forgets the names that no record can need. */
    public void prune() {
        long first = firstPosition.getAsLong();
        long firstTransient = firstTransientPosition.getAsLong();
        for (long id : sources.sortedKeys()) {
            Source source = Objects.requireNonNull(sources.get(id));
            if (source.lastPosition < first && source.lastTransientPosition < firstTransient) {
                sources.remove(id);
            }
        }
    }

    public void write(ItemWriter items) {
        for (long id : sources.sortedKeys()) {
            Source source = Objects.requireNonNull(sources.get(id));
            if (source.name != null) {
                items.begin(ItemType.DELETED_SOURCE, 3 * source.name.name().length());
                Varints.put(items.out, id);
                Varints.put(items.out, source.lastPosition);
                NameFields.put(items.out, source.name);
            }
        }
    }

    public void read(ByteBuffer in) {
        Source source = sourceOf(Varints.get(in));
        source.lastPosition = Varints.get(in);
        source.name = NameFields.get(in);
    }
}
