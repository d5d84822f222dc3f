package io.corduroy.broker.destination;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.collection.NumberMap;
import io.corduroy.broker.delivery.Dispatcher;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.value.ErrorCode;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Deletes or replaces a destination only if it is unused, without losing a message that arrives meanwhile. The check waits
 * until earlier records are applied and fails if anything arrives in between; after it, sends are rejected.
 */
public final class DestinationDeleter {
    private final PartitionState state;
    private final Journal journal;
    private final Dispatcher dispatcher;
    private final LayoutFence fence;
    private final NumberMap<Phase> phases = new NumberMap<>();

    private enum Phase {
        CHECKING,
        MESSAGE_ARRIVED,
        DELETING
    }

    public DestinationDeleter(PartitionState state, Journal journal, Dispatcher dispatcher, LayoutFence fence) {
        this.fence = fence;
        this.state = state;
        this.journal = journal;
        this.dispatcher = dispatcher;
    }

    public void delete(Destination destination, Runnable whenDeleted, AttachedClient.LinkSide link, long requestId) {
        ifUnused(
                destination,
                whenDeleted,
                link,
                requestId,
                false,
                () -> journal.write.destinationDeleted(destination.id()));
    }

    /** The new destination has another ID, so clients that cached the old one resolve it again. */
    public void replace(
            Destination destination,
            Map<String, String> settings,
            Runnable whenDeleted,
            AttachedClient.LinkSide link,
            long requestId) {
        ifUnused(
                destination,
                whenDeleted,
                link,
                requestId,
                true,
                () -> journal.write.destinationReplaced(destination.id(), destination.name(), settings));
    }

    /** A message is about to be appended for a destination; false if the destination may be gone before it is consumed. */
    public boolean admit(Destination destination) {
        destination.onUsed(state.uses());
        Phase phase = phases.get(destination.id());
        if (phase == Phase.CHECKING) {
            phases.put(destination.id(), Phase.MESSAGE_ARRIVED);
        }
        return phase != Phase.DELETING
                && !destination.isAbandoned()
                && !state.operations().blocks(destination.name());
    }

    private void ifUnused(
            Destination destination,
            Runnable whenDeleted,
            AttachedClient.LinkSide link,
            long requestId,
            boolean replacing,
            Supplier<ByteBuffer> record) {
        int id = destination.id();
        if (phases.get(id) != null) {
            link.failed(
                    requestId,
                    ErrorCode.IN_USE,
                    destination.name() + " is being deleted or altered by another request");
            return;
        }
        phases.put(id, Phase.CHECKING);
        journal.whenApplied(() -> {
            journal.applyTransient();
            Optional<String> use = useOf(destination).or(() -> fence.obstacle(link.instance(), destination, replacing));
            if (use.isPresent()) {
                phases.remove(id);
                link.failed(requestId, ErrorCode.IN_USE, destination.name() + " has " + use.get());
                return;
            }
            phases.put(id, Phase.DELETING);
            journal.append(record.get());
            journal.whenApplied(() -> {
                phases.remove(id);
                whenDeleted.run();
                link.done(requestId);
            });
        });
    }

    /** What prevents deleting a destination even with {@code --force}. */
    public Optional<String> obstacleToForcing(Destination destination) {
        return destination.subscriptions().stream().anyMatch(Subscription::hasPendingMoves)
                ? Optional.of("dead letters that have not reached their queue yet; try again")
                : state.replays().obstacleToDeleting(destination);
    }

    /** What prevents deleting a destination without {@code --force}. */
    public Optional<String> useOf(Destination destination) {
        if (destination.scheduledCount() > 0) {
            return Optional.of(destination.scheduledCount() + " messages that are not due yet");
        }
        if (state.replays().awaitsDelayed(destination)) {
            return Optional.of("messages from its source that are not due yet");
        }
        if (!destination.isQueue() && destination.subscriptionCount() > 0) {
            return Optional.of(destination.subscriptionCount() + " subscriptions");
        }
        if (destination.relay() != null) {
            return Optional.of("messages that are still being relayed; try again");
        }
        for (Subscription each : destination.subscriptions()) {
            int consumers = dispatcher.of(each).consumers().openCount();
            if (consumers > 0 || each.depth() > 0) {
                return Optional.of(consumers + " consumers and " + each.depth() + " messages");
            }
        }
        boolean subscribed =
                state.routes().any(destination, each -> !each.subscriptions().isEmpty());
        if (subscribed && phases.get(destination.id()) == Phase.MESSAGE_ARRIVED) {
            return Optional.of("just received a message");
        }
        return subscribed && state.hasUncommittedSends(destination)
                ? Optional.of("messages in an open transaction")
                : Optional.empty();
    }
}
