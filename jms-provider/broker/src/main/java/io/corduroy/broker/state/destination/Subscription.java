package io.corduroy.broker.state.destination;

import io.corduroy.broker.collection.CountMap;
import io.corduroy.broker.collection.MessageKey;
import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.state.client.ClientState;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.routing.Binding;
import io.corduroy.protocol.routing.VirtualQueue;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.selector.Selector;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The consumption progress of a destination. A queue has one subscription for all its consumers; each subscription of a
 * topic has separate progress through the same lanes.
 */
public final class Subscription {
    private final int id;
    private final Destination destination;
    private final SubscriptionSpec spec;
    public String user = "";
    private int slot;
    private String selectorText;
    private final @Nullable DestinationName boundQueue;
    private @Nullable Selector selector;
    private final @Nullable ClientInstanceId subscriber;
    private final @Nullable LaneProgress[] lanes = new LaneProgress[LaneRange.LANES];
    /** Each count is tagged with its {@link #releaser}. */
    private final CountMap deliveryCounts = CountMap.tagged();
    /** The end of the redelivery delay, by {@link MessageKey}. */
    private final TreeMap<Long, Long> delayedUntilMs = new TreeMap<>();

    private @Nullable Watcher watcher;

    @Nullable
    Destination inbox;
    /** Separate flags for the durable and the transient log, because replay does not see the latter. */
    private boolean unfiltered;

    private boolean transientUnfiltered;
    public UnfilteredWatcher unfilteredWatcher = UnfilteredWatcher.NONE;
    private boolean deleted;
    private long discardingCount;
    private long usedMs;
    private long keptUntilMs = Long.MIN_VALUE;
    /** Moves in progress that need its messages; leader only. */
    public int pendingMoves;

    public boolean ending;

    public boolean startedLate;

    /** The delayed messages that were sent while it existed. */
    public MessageLoad delayed = MessageLoad.NONE;

    /** Notifies the subscription's dispatcher of possible work. */
    public interface Watcher {
        /** A message of a lane may have become available, or its dispatch mark was raised. */
        void onAvailable(int lane);

        /** A message was returned; it may lie before the dispatcher's scan position. */
        void onReturned(int lane, long sequence);

        /** A message was acknowledged or removed. */
        void onSettled(int lane, long sequence);

        /** Follows {@link #onSettled} for a message that has become a gap, although a consumer may hold it. */
        default void onDiscarded(int lane, long sequence) {}

        void onDeleted();
    }

    public Subscription(
            int id,
            Destination destination,
            SubscriptionSpec spec,
            String selectorText,
            @Nullable Selector selector,
            @Nullable ClientInstanceId subscriber) {
        this.id = id;
        this.destination = destination;
        this.spec = spec;
        this.slot = destination.table.freeSlot();
        this.selectorText = selectorText;
        this.selector = selector;
        this.subscriber = subscriber;
        this.boundQueue = VirtualQueue.boundBy(spec)
                .filter(virtual -> selector == null
                        && virtual.topic().equals(destination.name().withQueuePartition(0)))
                .map(VirtualQueue::queue)
                .or(() -> Binding.of(destination.name().name(), spec.clientId(), spec.name())
                        .map(Binding::target))
                .filter(any -> spec.kind().isDurable())
                .orElse(null);
    }

    /** The queue to which the broker moves its messages, for a virtual topic or a {@link #binding}; otherwise null. */
    public @Nullable DestinationName boundQueue() {
        return boundQueue;
    }

    /** Present if {@code topic bind} has created it. */
    public Optional<Binding> binding() {
        return boundQueue == null || !spec.clientId().equals(Binding.CLIENT_ID)
                ? Optional.empty()
                : Optional.of(new Binding(destination.name().name(), boundQueue.name()));
    }

    /** Positive for those in the log, negative for transient ones. */
    public int id() {
        return id;
    }

    public Destination destination() {
        return destination;
    }

    public SubscriptionSpec spec() {
        return spec;
    }

    /** For errors and logs. A connection has the ID that {@code connection list} shows. */
    public String describe() {
        return (isDurable() ? "durable" : "non-durable") + " subscription"
                + (spec.name().isEmpty() ? "" : " \"" + spec.name() + '"')
                + (spec.clientId().isEmpty() ? "" : " of client \"" + spec.clientId() + '"')
                + (spec.name().isEmpty() && subscriber != null ? " of connection " + subscriber : "");
    }

    public int slot() {
        return slot;
    }

    /** Call it before adding any lane. */
    public void restoreSlot(int newSlot) {
        destination.table.onSlotFreed(slot);
        slot = newSlot;
        destination.table.onSlotUsed(newSlot);
    }

    /** The selector of a topic subscription, or empty. Queue selectors belong to consumers. */
    public String selectorText() {
        return selectorText;
    }

    public @Nullable Selector selector() {
        return selector;
    }

    /** The selector that a pending message has to match. One that came through the inbox was meant for it, and has none. */
    public @Nullable Selector selectorOf(Lane lane, long sequence) {
        return lane.moveReasonOf(sequence) == 0 ? selector : null;
    }

    /** For a {@link #binding} only: no consumer depends on its selector. */
    public void setSelector(String text, @Nullable Selector parsed) {
        selectorText = text;
        selector = parsed;
        destination.table.indexSelectors();
    }

    public boolean isDurable() {
        return spec.kind().isDurable();
    }

    /** Whether changes to this subscription's messages in a lane are logged. */
    public boolean isDurable(int lane) {
        return isDurable() && lane < LaneRange.FIRST_TRANSIENT;
    }

    /** Whether it has lost its last consumer, and exists only until its dead letters have moved and its backlog is released. */
    public boolean isEnding() {
        return ending;
    }

    /** Whether dead letters or expired messages are about to be taken out of it, which no record says. */
    public boolean hasPendingMoves() {
        return pendingMoves > 0;
    }

    /** When it was created or its last consumer closed; see {@link UseClock}. */
    public long usedMs() {
        return usedMs;
    }

    public void onUsed(UseClock clock) {
        usedMs = clock.nowMs();
        destination.onUsed(clock);
    }

    /** When the leader next tries to delete it for being idle, by the {@link UseClock}. */
    public long keptUntilMs() {
        return keptUntilMs;
    }

    public void keepUntil(long timeMs) {
        keptUntilMs = timeMs;
    }

    public boolean isDeleted() {
        return deleted;
    }

    /** Whether this is its topic's {@link Destination#relay}. */
    public boolean isRelay() {
        return destination.relay() == this;
    }

    /** Whether the broker moves its messages on: to a {@link #boundQueue}, to a relay's outbox, or away from a relay's home or an inbox. */
    public boolean feedsQueue() {
        return boundQueue != null || isRelay() || destination.isRelayHome() || destination.recipient != null;
    }

    /** See {@link Inboxes}; null until it is needed. */
    public @Nullable Destination inbox() {
        return inbox;
    }

    /** Where the messages wait that have a delivery delay and are for it alone: in its queue or its inbox. */
    public @Nullable Destination scheduledIn() {
        return destination.isQueue() ? destination : inbox;
    }

    public boolean isPaused() {
        return destination.settings().paused()
                || (inbox != null && inbox.settings().paused());
    }

    public void markDeleted() {
        deleted = true;
        if (watcher != null) {
            watcher.onDeleted();
        }
    }

    /** Whether noLocal excludes this sender (3.1, 4.6: same connection, or same client identifier). */
    public boolean isLocal(@Nullable ClientState sender) {
        return sender != null && isLocal(sender.instance(), sender.clientId());
    }

    public boolean isLocal(ClientInstanceId sender, String clientId) {

        return spec.noLocal()
                && !isRelay()
                && (sender.equals(subscriber)
                        || (!spec.clientId().isEmpty() && spec.clientId().equals(clientId)));
    }

    /** Flags the possible deliveries of the previous epoch as redelivered. */
    public void onEpochStarted() {
        for (int lane = 0; lane < LaneRange.FIRST_TRANSIENT; lane++) {
            LaneProgress progress = lanes[lane];
            if (progress != null) {
                progress.onEpochStarted();
            }
        }
    }

    void addLane(int number, LaneProgress progress) {
        lanes[number] = progress;
    }

    /** Progress in a lane, null if nothing was ever sent to it. */
    public @Nullable LaneProgress lane(int number) {
        return lanes[number];
    }

    /** Number of counted failed deliveries of a pending message. */
    public int releasedCount(int lane, long sequence) {
        return deliveryCounts.get(MessageKey.of(lane, sequence));
    }

    /** Whether a message that was released and counted waits for its next delivery. */
    public boolean hasAvailableRedelivery() {
        return deliveryCounts.anyKey(key -> {
            LaneProgress progress = lanes[MessageKey.laneOf(key)];
            return progress != null && !progress.isTaken(MessageKey.sequenceOf(key));
        });
    }

    /** The fingerprint of the session that last released a message with a {@link #releasedCount}; 0 if it is unknown. */
    public long releaser(int lane, long sequence) {
        return deliveryCounts.tag(MessageKey.of(lane, sequence));
    }

    public void countRelease(int lane, long sequence, long releaser) {
        long key = MessageKey.of(lane, sequence);
        deliveryCounts.put(key, deliveryCounts.get(key) + 1);
        deliveryCounts.setTag(key, releaser);
    }

    public void forgetReleases(int lane, long sequence) {
        deliveryCounts.put(MessageKey.of(lane, sequence), 0);
    }

    public CountMap deliveryCounts() {
        return deliveryCounts;
    }

    /** When a message's redelivery delay ends, possibly in the past; 0 if it has none. */
    public long redeliveryDueMs(int lane, long sequence) {
        return delayedUntilMs.getOrDefault(MessageKey.of(lane, sequence), 0L);
    }

    public void setRedeliveryDueMs(int lane, long sequence, long untilMs) {
        if (untilMs != 0) {
            delayedUntilMs.put(MessageKey.of(lane, sequence), untilMs);
        } else if (!delayedUntilMs.isEmpty()) {
            delayedUntilMs.remove(MessageKey.of(lane, sequence));
        }
    }

    /** The next higher key of a message that has a redelivery delay; null if there is none. */
    public @Nullable Long delayedRedeliveryAfter(long key) {
        return delayedUntilMs.higherKey(key);
    }

    public int delayedRedeliveryCount() {
        return delayedUntilMs.size();
    }

    /** Receives messages that have a redelivery delay. */
    @FunctionalInterface
    public interface DelayedRedeliveryVisitor {
        /** A message, by its {@link MessageKey}, and the end of its delay. */
        void visit(long key, long untilMs);
    }

    /** Visits the messages whose redelivery delay ends after the given time. */
    public void forEachDelayedRedelivery(long nowMs, DelayedRedeliveryVisitor visitor) {
        delayedUntilMs.forEach((key, untilMs) -> {
            if (untilMs > nowMs) {
                visitor.visit(key, untilMs);
            }
        });
    }

    /** The delivery count of a message's next delivery; above 1 means JMSRedelivered. */
    public int nextDeliveryCount(int lane, long sequence) {
        LaneProgress progress = lanes[lane];
        boolean before = progress != null && sequence < progress.redeliveredBelow();
        int least = progress != null && progress.isFlagged(sequence) ? 2 : 1;
        return Math.max(least, 1 + releasedCount(lane, sequence) + (before ? 1 : 0));
    }

    /** How many messages have a {@link #releasedCount}. */
    public int countedMessages() {
        return deliveryCounts.size();
    }

    /** Flags all messages up to the end of a range as redelivered, without counting a delivery. Leader only. */
    public void flagUpTo(LaneRange range) {
        LaneProgress progress = lanes[range.lane()];
        if (progress != null) {
            progress.flagBelow(range.lastSequence() + 1);
        }
    }

    /** The same for only the messages of a range, as long as at most a number of them are flagged one by one. */
    public void flag(LaneRange range, int mostApart) {
        LaneProgress progress = lanes[range.lane()];
        if (progress != null) {
            progress.flag(range.firstSequence(), range.lastSequence(), mostApart);
        }
    }

    /** Whether a persistent message may be flagged only by {@link #flagUpTo}. */
    public boolean hasFlaggedWithoutCount() {
        for (int lane = 0; lane < LaneRange.FIRST_TRANSIENT && isDurable(); lane++) {
            LaneProgress progress = lanes[lane];
            long first = progress == null || progress.flaggedBelow() == 0 ? -1 : progress.nextPending(0);
            if (progress != null && first >= 0 && first < progress.flaggedBelow()) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether messages were enqueued unfiltered, so that dispatch must evaluate the selector. An example is a
     * transacted message, which may not be in memory at the commit.
     */
    public boolean hasUnfiltered() {
        return (unfiltered || transientUnfiltered) && selector != null;
    }

    public void markUnfiltered(int lane) {
        if (lane < LaneRange.FIRST_TRANSIENT) {
            unfiltered = true;
        } else {
            transientUnfiltered = true;
        }
        LaneProgress progress = lanes[lane];
        unfilteredWatcher.onUnfiltered(
                this, lane, progress == null ? 0 : progress.lane().nextSequence());
    }

    /** The durable part of {@link #hasUnfiltered}. */
    public boolean unfiltered() {
        return unfiltered;
    }

    public void watch(Watcher newWatcher) {
        watcher = newWatcher;
    }

    /** Null until dispatch has started for this subscription. */
    public @Nullable Watcher watcher() {
        return watcher;
    }

    public void signal(int lane) {
        if (watcher != null) {
            watcher.onAvailable(lane);
        }
    }

    public void signalSettled(int lane, long sequence) {
        if (watcher != null) {
            watcher.onSettled(lane, sequence);
        }
    }

    public void signalReturned(int lane, long sequence) {
        if (watcher != null) {
            watcher.onReturned(lane, sequence);
        }
    }

    /** Messages that are neither acknowledged nor gone. */
    public long depth() {
        long depth = 0;
        for (LaneProgress progress : lanes) {
            depth += progress == null ? 0 : progress.pendingCount();
        }
        return depth;
    }

    /** The part of its {@link #depth} that the selector has rejected, and whose removal is not applied yet; leader only. */
    public long discardingCount() {
        return discardingCount;
    }

    public void addDiscarding(long change) {
        discardingCount += change;
    }

    /** The messages of its {@link #depth}, with their counted bytes. */
    public MessageLoad pending() {
        long bytes = 0;
        for (LaneProgress progress : lanes) {
            bytes += progress == null ? 0 : progress.pendingBytes();
        }
        return new MessageLoad(depth(), bytes);
    }

    /** The part of {@link #pending} that is not taken. */
    public MessageLoad untaken() {
        MessageLoad sum = MessageLoad.NONE;
        for (LaneProgress progress : lanes) {
            if (progress != null) {
                sum = sum.plus(progress.pendingCount() - progress.takenCount(), progress.untakenBytes());
            }
        }
        return sum;
    }

    /** The delayed messages that a topic's durable subscription is sure to get. */
    public MessageLoad delayed() {
        return isSelective() ? MessageLoad.NONE : delayed;
    }

    /** Whether it takes only some of its topic's messages. */
    public boolean isSelective() {
        return selector != null || spec.noLocal();
    }

    /** The depth, and the retained messages that a replay has yet to restore. */
    public long lag() {
        long lag = depth();
        for (LaneProgress progress : lanes) {
            lag += progress == null ? 0 : progress.replayBacklog();
        }
        return lag;
    }

    /** Whether it is a shared non-durable wildcard subscription that may have begun here after a matching topic. */
    public boolean startedLate() {
        return startedLate;
    }

    /** The user who owns it; empty if none is recorded. */
    public String user() {
        return user;
    }
}
