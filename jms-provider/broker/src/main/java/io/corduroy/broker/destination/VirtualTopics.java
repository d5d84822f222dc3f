package io.corduroy.broker.destination;

import io.corduroy.broker.delivery.RangeBuilder;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.port.LeaderTask;
import io.corduroy.broker.record.MoveReason;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.MessageLoad;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.destination.TopicRoutes;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.value.LaneRange;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToLongBiFunction;

/**
 * Moves the messages of each {@linkplain Subscription#boundQueue binding} to its queue: by reference within the partition, otherwise
 * through an outbox. Messages wait in the binding until the move is committed, so a new leader simply continues. A topic's
 * {@linkplain Destination#relay relay} and the subscriptions on its home are emptied in the same way; see {@link RelayMigration}.
 * So is the {@linkplain Subscription#inbox inbox} of a subscription.
 */
public final class VirtualTopics implements LeaderTask {
    private static final int SCAN_MS = 10_000;

    private final PartitionState state;
    private final Journal journal;
    private final OutboxMover outboxes;
    private final BoundQueueDepths depths;

    private final Set<Subscription> due = new LinkedHashSet<>();
    private final ToLongBiFunction<Subscription, Integer> filteredBelow;
    /** Bindings with messages that their selectors have yet to see. */
    private final Set<Subscription> filtering = new LinkedHashSet<>();

    private long nextScanMs;

    /** {@code filteredBelow} gives the sequence of a lane up to which a subscription holds only what its selector accepts. */
    public VirtualTopics(
            PartitionState state,
            Journal journal,
            OutboxMover outboxes,
            BoundQueueDepths depths,
            ToLongBiFunction<Subscription, Integer> filteredBelow) {
        this.filteredBelow = filteredBelow;
        this.depths = depths;

        this.state = state;
        this.journal = journal;
        this.outboxes = outboxes;
    }

    @Override
    public boolean run(Conditions conditions) {
        depths.run();
        state.routes().drainVirtualArrivals(due);
        if (!filtering.isEmpty()) {
            due.addAll(filtering);
            filtering.clear();
        }
        if (journal.nowMs() >= nextScanMs) { // for messages from a checkpoint, or whose queue vanished during the move
            nextScanMs = journal.nowMs() + SCAN_MS;
            Set<DestinationName> bound = new HashSet<>();
            state.destinations().forEach(each -> {
                if (TopicRoutes.feedsQueues(each)) {
                    each.subscriptions().stream()
                            .filter(Subscription::feedsQueue)
                            .forEach(due::add);
                    each.subscriptions().stream()
                            .map(Subscription::boundQueue)
                            .filter(Objects::nonNull)
                            .forEach(bound::add);
                }
            });
            depths.retainAll(bound);
        }
        if (due.isEmpty() || !outboxes.canForward()) {
            due.clear();
            return false;
        }
        long atMost = (long) state.tuning().get(Threshold.MOVES_PER_TURN)
                * state.tuning().get(Threshold.MESSAGES_PER_MOVE);
        long moved = 0;
        while (!due.isEmpty() && moved < atMost) {
            Subscription binding = due.iterator().next();
            due.remove(binding);
            boolean isOrphan = binding.destination().name().isInbox() && !binding.feedsQueue();
            int count = binding.isDeleted() || binding.destination().isDeleted() || isOrphan ? 0 : moveSome(binding);
            if (count == state.tuning().get(Threshold.MESSAGES_PER_MOVE)) {
                due.add(binding);
            }
            moved += count;
        }
        return moved > 0;
    }

    @Override
    public long nextDueMs() {
        return depths.nextDueMs();
    }

    /** Returns how many messages it has moved. */
    private int moveSome(Subscription binding) {
        DestinationName queue = binding.boundQueue();
        state.countVisits(1);
        RangeBuilder durable = new RangeBuilder();
        RangeBuilder volatiles = new RangeBuilder();
        int count = 0;
        long bytesBefore = binding.untaken().bytes();
        // From the last lane: a session's PERSISTENT messages in the transient log precede its durable ones.
        for (int lane = LaneRange.LANES - 1; lane >= 0; lane--) {
            LaneProgress progress = binding.lane(lane);
            if (progress == null) {
                continue;
            }
            long end = filteredBelow.applyAsLong(binding, lane);
            if (end != Long.MAX_VALUE) {
                filtering.add(binding);
            }
            for (long s = progress.nextAvailable(0);
                    s >= 0
                            && s < end
                            && !progress.awaitsReplay(s)
                            && count < state.tuning().get(Threshold.MESSAGES_PER_MOVE);
                    s = progress.nextAvailable(s + 1)) {
                progress.take(s);
                (binding.isDurable(lane) ? durable : volatiles).add(lane, s);
                count++;
            }
        }
        if (count > 0) {
            MessageLoad moved =
                    new MessageLoad(count, bytesBefore - binding.untaken().bytes());
            outboxes.move(MoveReason.COMMAND, binding, durable.build(), volatiles.build(), localTargetOf(binding));

            journal.requestFlush();
            if (queue != null) {
                depths.onMoved(queue, moved);
            }
        }
        return count;
    }

    private DestinationName localTargetOf(Subscription binding) {
        Destination source = binding.destination();
        DestinationName queue = binding.boundQueue();
        if (source.name().isInbox()) {
            return source.name();
        }
        if (binding.isRelay()) {
            return outboxes.openForRelay(source);
        }
        return queue == null ? outboxes.openBacklogOf(binding) : outboxes.localQueueFor(source, queue);
    }
}
