package io.corduroy.broker.state;

import io.corduroy.broker.collection.NumberMap;
import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.record.MalformedRecordException;
import io.corduroy.broker.record.Varints;
import io.corduroy.broker.schedule.DelayedMessage;
import io.corduroy.broker.state.checkpoint.ItemType;
import io.corduroy.broker.state.checkpoint.ItemWriter;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.message.LaneStore;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Adds entries to a forked queue that refer to the records of its source. A delayed message stays in the source's schedule,
 * and enters the fork when it is due.
 */
final class ForkApplier {
    private final PartitionState state;
    /** By source ID, the forks that wait for its delayed messages. A fork is younger than its source, so there is no cycle. */
    private final NumberMap<NumberMap<Destination>> waiting = new NumberMap<>();

    /** The queues that were created by a fork, by ID. */
    private final NumberMap<Destination> created = new NumberMap<>();

    ForkApplier(PartitionState state) {
        this.state = state;
    }

    /** Returns false if the source no longer has the message. */
    boolean copy(Destination source, int number, long sequence, Destination target) {
        Lane lane = source.lane(number, 0);
        if (lane.referencesOf(sequence) == 0) {
            return false;
        }
        long position = lane.positionOf(sequence);
        int index = lane.recordIndexOf(sequence);
        long recordBytes = lane.lengthOf(sequence) - state.largeMessages(false).bodyBytesAt(position, index);
        state.lanes.enqueuer.enqueueStored(
                target, number, position, index, (int) Math.max(0, recordBytes), lane.expirationOf(sequence), null);
        if (lane.moveReasonOf(sequence) != 0) {
            target.lane(number, 0).setMoveReasonOfLast(lane.moveReasonOf(sequence));
        }
        onCopied(source, target);
        return true;
    }

    private void onCopied(Destination source, Destination target) {
        state.lanes.deletedSources.onShared(source, false);
        if (source.hasHadGroups()) {
            target.onGroup();
        }
    }

    void awaitDelayed(Destination source, Destination target) {
        if (target.id() <= source.id()) {
            return;
        }
        NumberMap<Destination> targets = waiting.get(source.id());
        if (targets == null) {
            targets = new NumberMap<>();
            waiting.put(source.id(), targets);
        }
        targets.put(target.id(), target);
    }

    /** Passes a message on to the forks that were created after it was scheduled. */
    void onDue(Destination source, DelayedMessage message) {
        NumberMap<Destination> targets = waiting.get(source.id());
        if (targets == null || LaneStore.isTransient(message.lane())) {
            return;
        }
        targets.forEach(target -> {
            if (!target.isDeleted()
                    && !message.concerns(target.subscriptions().get(0).id())) {
                state.lanes.enqueuer.enqueue(target, message);
                onCopied(source, target);
                onDue(target, message);
            }
        });
    }

    /** A fork that has yet to get delayed messages from a queue, or through it. */
    Optional<Destination> dependentOf(Destination source) {
        NumberMap<Destination> targets = waiting.get(source.id());
        List<Destination> forks = new ArrayList<>();
        if (targets != null) {
            targets.forEach(forks::add);
        }
        return forks.stream()
                .filter(fork -> !fork.isDeleted() && awaitsDelayed(fork))
                .findFirst();
    }

    boolean awaitsDelayed(Destination fork) {
        if (!isFork(fork)) {
            return false;
        }
        int subscription = fork.subscriptions().get(0).id();
        for (long id : waiting.sortedKeys()) {
            Destination source = state.destination(id);
            if (source != null
                    && Objects.requireNonNull(waiting.get(id)).get(fork.id()) != null
                    && (hasDelayedBefore(source, subscription) || awaitsDelayed(source))) {
                return true;
            }
        }
        return false;
    }

    private boolean hasDelayedBefore(Destination source, int subscription) {
        return source.delayedCount() > 0
                && state.schedules.of(false).anyMatch(source.id(), message -> !message.concerns(subscription));
    }

    void onStarted(Destination target) {
        created.put(target.id(), target);
    }

    boolean isFork(Destination queue) {
        return created.get(queue.id()) != null;
    }

    void write(ItemWriter writer) {
        created.forEach(fork -> {
            if (fork.isDeleted()) {
                created.remove(fork.id());
            } else {
                writer.item(ItemType.FORK_TARGET, fork.id());
            }
        });
        for (long source : waiting.sortedKeys()) {
            NumberMap<Destination> targets = Objects.requireNonNull(waiting.get(source));
            targets.forEach(target -> {
                if (target.isDeleted() || state.destination(source) == null) {
                    targets.remove(target.id());
                } else {
                    writer.item(ItemType.FORKED, source, target.id());
                }
            });
            if (targets.isEmpty()) {
                waiting.remove(source);
            }
        }
    }

    void read(ByteBuffer in) {
        Destination source = state.destination(Varints.get(in));
        Destination target = state.destination(Varints.get(in));
        if (source == null || target == null) {
            throw new MalformedRecordException("a fork whose source or target does not exist");
        }
        awaitDelayed(source, target);
    }
}
