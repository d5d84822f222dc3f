package io.corduroy.broker.state;

import io.corduroy.broker.collection.NumberMap;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.lane.ReplayCursor;
import io.corduroy.broker.record.MalformedRecordException;
import io.corduroy.broker.record.RecordFields;
import io.corduroy.broker.record.ReplayKind;
import io.corduroy.broker.record.Varints;
import io.corduroy.broker.state.checkpoint.ItemType;
import io.corduroy.broker.state.checkpoint.ItemWriter;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.message.Replay;
import io.corduroy.protocol.value.LaneRange;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Applies rewinds and forks. They are replicated state, so a new leader continues them. A subscription has one at a time. */
public final class ReplayApplier {
    private final PartitionState state;
    private final NumberMap<Replay> running = new NumberMap<>();
    private final NumberMap<Subscription> rewound = new NumberMap<>();
    /** Destinations for which the leader is planning a replay; not replicated. */
    private final List<Destination> pinned = new ArrayList<>();

    final ForkApplier forks;

    ReplayApplier(PartitionState state) {
        this.state = state;
        this.forks = new ForkApplier(state);
    }

    /** The replays in progress, by subscription ID. */
    public NumberMap<Replay> running() {
        if (!running.isEmpty()) {
            running.forEach(replay -> {
                if (replay.isAborted()) {
                    end(replay);
                }
            });
        }
        return running;
    }

    /** Suspends the discarding of a destination's retained messages until {@link #unpin}. */
    public void pin(Destination destination) {
        pinned.add(destination);
    }

    public void unpin(Destination destination) {
        pinned.remove(destination);
    }

    /** Whether a replay needs the retained messages of a destination. */
    public boolean isPinned(Destination destination) {
        return pinned.contains(destination)
                || (!running.isEmpty()
                        && destination.subscriptions().stream().anyMatch(each -> running.get(each.id()) != null));
    }

    /** Whether a queue was created by a fork. */
    public boolean isFork(Destination queue) {
        return forks.isFork(queue);
    }

    /** Whether delayed messages of its source have yet to enter a fork. */
    public boolean awaitsDelayed(Destination fork) {
        return forks.awaitsDelayed(fork);
    }

    /** Why deleting a queue would make its forks lose messages. */
    public Optional<String> obstacleToDeleting(Destination queue) {
        if (queue.isQueue() && isPinned(queue) && (queue.scheduledCount() > 0 || awaitsDelayed(queue))) {
            return Optional.of("delayed messages and is being rewound or forked; retry when that has finished");
        }
        return forks.dependentOf(queue)
                .map(fork -> "delayed messages for its fork \"" + fork.name().name()
                        + "\"; wait until they are due, or delete the fork first");
    }

    public boolean wasRewound(Subscription subscription) {
        return rewound.get(subscription.id()) != null;
    }

    void applyStarted(ByteBuffer record) {
        Replay replay = readHead(record);
        if (replay == null || running().get(replay.subscription().id()) != null) {
            return;
        }
        for (int left = Varints.getInt(record); left > 0; left--) {
            startLane(replay, RecordFields.lane(record), Varints.get(record));
        }
        if (replay.kind().isFork()) {
            forks.onStarted(replay.target);
        }
        if (replay.kind() == ReplayKind.REWIND) {
            rewound.put(replay.subscription().id(), replay.subscription());
        } else if (replay.kind().isFork() && replay.selectorText.isEmpty()) {
            forks.awaitDelayed(replay.subscription().destination(), replay.target);
        }
        register(replay);
    }

    void applySubscriptionCreatedAt(ByteBuffer record) {
        int lane = RecordFields.lane(record);
        long from = Varints.get(record);
        long id = state.destinations.nextSubscription;
        state.destinations.applySubscriptionCreated(record);
        Subscription created = state.subscription(id);
        if (created != null) {
            Replay replay = new Replay(created, ReplayKind.START, created.destination(), "");
            startLane(replay, lane, from);
            register(replay);
        }
    }

    private @Nullable Replay readHead(ByteBuffer in) {
        Subscription subscription = state.subscription(Varints.get(in));
        ReplayKind kind = ReplayKind.of(Varints.get(in));
        Destination target = state.destination(Varints.get(in));
        String selector = Varints.getString(in);
        if (subscription == null) {
            return null;
        }
        target = kind.isFork() ? target : subscription.destination();
        return target == null ? null : new Replay(subscription, kind, target, selector);
    }

    private void startLane(Replay replay, int lane, long from) {
        state.retention().finishEnding(replay.subscription().destination());
        LaneProgress progress = replay.subscription().lane(lane);
        if (progress != null) {
            progress.startReplay(
                    replay.kind().isFork()
                            ? from
                            : Math.max(from, progress.lane().retainedFrom()));
            replay.subscription().signal(lane);
        }
    }

    private void register(Replay replay) {
        if (replay.nextLane() >= 0) {
            running.put(replay.subscription().id(), replay);
        }
    }

    void applyAdvanced(ByteBuffer record) {
        Replay replay = running().get(Varints.get(record));
        ReplayKind kind = ReplayKind.of(Varints.get(record));
        List<LaneRange> ranges = RecordFields.ranges(record);
        int lane = RecordFields.lane(record);
        long next = Varints.get(record);
        if (replay == null) {
            return;
        }
        state.retention().finishEnding(replay.subscription().destination());
        LaneProgress progress = state.lanes.progress(replay.subscription(), lane);
        progress.advanceReplay(next);
        for (LaneRange range : ranges) {
            for (long s = range.firstSequence(); s <= range.lastSequence(); s++) {
                boolean done = kind.isFork()
                        ? forks.copy(replay.subscription().destination(), lane, s, replay.target)
                        : progress.unacknowledge(s, kind == ReplayKind.REWIND);
                replay.count += done ? 1 : 0;
            }
        }
        replay.subscription().signal(lane);
        state.routes().onAvailable(replay.subscription()); // a virtual topic's binding follows the cursor
        if (replay.nextLane() < 0) {
            replay.complete = true;
            end(replay);
        }
    }

    private void end(Replay replay) {
        running.remove(replay.subscription().id());
        for (int lane = replay.nextLane(); lane >= 0; lane = replay.nextLane()) {
            state.lanes.progress(replay.subscription(), lane).restoreReplay(ReplayCursor.NONE);
            replay.subscription().signal(lane);
        }
    }

    /** Follows the lanes in a checkpoint. There is nothing to write below cluster level 2. */
    void write(ItemWriter writer) {
        running().forEach(replay -> {
            writer.begin(
                    ItemType.REPLAY,
                    3 * (replay.selectorText.length() + LaneRange.FIRST_TRANSIENT * Varints.MAX_BYTES));
            Varints.put(writer.out, replay.subscription().id());
            Varints.put(writer.out, replay.kind().number());
            Varints.put(writer.out, replay.target.id());
            Varints.putString(writer.out, replay.selectorText);
            Varints.put(writer.out, replay.count);
            for (int lane = 0; lane < LaneRange.FIRST_TRANSIENT; lane++) {
                ReplayCursor cursor = replay.cursor(lane);
                Varints.put(writer.out, cursor.next());
                Varints.put(writer.out, cursor.end());
                Varints.put(writer.out, cursor.joinedAt());
            }
        });
        rewound.forEach(subscription -> {
            if (subscription.isDeleted()) {
                rewound.remove(subscription.id());
            } else {
                writer.item(ItemType.REWOUND, subscription.id());
            }
        });
        forks.write(writer);
    }

    void readReplay(ByteBuffer in) {
        Replay replay = readHead(in);
        if (replay == null) {
            throw new MalformedRecordException("a replay whose subscription or target does not exist");
        }
        replay.count = Varints.get(in);
        for (int lane = 0; lane < LaneRange.FIRST_TRANSIENT; lane++) {
            ReplayCursor cursor = new ReplayCursor(Varints.get(in), Varints.get(in), Varints.get(in));
            if (cursor.isActive()) {
                state.lanes.progress(replay.subscription(), lane).restoreReplay(cursor);
            }
        }
        register(replay);
    }

    void readRewound(ByteBuffer in) {
        Subscription subscription = state.subscription(Varints.get(in));
        if (subscription == null) {
            throw new MalformedRecordException("a rewound subscription that does not exist");
        }
        rewound.put(subscription.id(), subscription);
    }
}
