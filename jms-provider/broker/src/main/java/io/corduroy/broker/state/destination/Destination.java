package io.corduroy.broker.state.destination;

import io.corduroy.broker.lane.ByteCounting;
import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.lane.LaneBytes;
import io.corduroy.broker.lane.LaneMemory;
import io.corduroy.broker.lane.LaneOwner;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.broker.record.CompactionMark;
import io.corduroy.broker.record.IdleSettings;
import io.corduroy.broker.record.SettingOrigins;
import io.corduroy.broker.state.client.ClientState;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.destination.OverflowPolicy;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.destination.SubscriptionLimits;
import io.corduroy.protocol.routing.VirtualQueue;
import io.corduroy.protocol.stream.Streams;
import io.corduroy.protocol.value.LaneRange;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** A queue or topic: its lanes, each created with its first message, and its subscriptions. */
public final class Destination implements LaneOwner {
    private boolean grouped;
    private final int id;
    private final DestinationName name;
    private final long owner;
    private final @Nullable Lane[] lanes = new Lane[LaneRange.LANES];
    public final SubscriptionTable table;
    private final DestinationCounters traffic = new DestinationCounters();
    private final LaneMemory laneMemory;
    private DestinationSettings settings;
    private SettingOrigins origins;
    private Map<String, String> storedSettings = Map.of();
    private SubscriptionLimits subscriptionLimits = SubscriptionLimits.NONE;
    private boolean dropsOldest;
    private boolean limitsStopSends;
    private @Nullable StreamIndex streamIndex;
    private CompactionMark compactionMark = CompactionMark.NONE;
    private boolean deleted;
    private @Nullable Subscription relay;
    private boolean relayHome;
    private boolean abandoned;
    private long firstClientAfterMove;
    private long durableDelayedCount;
    private long transientDelayedCount;
    private long durableDelayedBytes;
    private long transientDelayedBytes;
    private long discardingCount;
    private long discardingBytes;
    private int blockedProducerCount;

    private long usedMs;
    private boolean idleCandidate;

    @Nullable
    Subscription recipient;

    public Destination(
            int id,
            DestinationName name,
            long owner,
            DestinationSettings settings,
            SettingOrigins origins,
            LaneMemory laneMemory) {
        this.id = id;
        this.origins = origins;
        this.name = name;
        this.owner = owner;
        this.settings = settings;
        this.laneMemory = laneMemory;
        this.table = new SubscriptionTable(name.kind().isQueue());
        alter(settings);
    }

    public int id() {
        return id;
    }

    public DestinationName name() {
        return name;
    }

    /** Number of the client that a temporary destination belongs to, 0 for others. */
    public long owner() {
        return owner;
    }

    public DestinationSettings settings() {
        return settings;
    }

    public SettingOrigins origins() {
        return origins;
    }

    /** Call it before {@link #alter}. */
    public void setOrigins(SettingOrigins changed) {
        origins = changed;
    }

    /** The settings that differ from the defaults, and their origins. A checkpoint needs those of all destinations in one step. */
    public Map<String, String> storedSettings() {
        return storedSettings;
    }

    public void alter(DestinationSettings newSettings) {
        settings = newSettings;
        Map<String, String> stored = settings.differencesFrom(DestinationSettings.DEFAULTS);
        origins.putInto(stored);
        storedSettings = Map.copyOf(stored);
        subscriptionLimits = isQueue()
                ? SubscriptionLimits.NONE
                : SubscriptionLimits.parse(settings.subscriptionLimits()).orElseThrow();
        dropsOldest = settings.overflow() == OverflowPolicy.DROP_OLDEST
                || subscriptionLimits.uses(OverflowPolicy.DROP_OLDEST);
        limitsStopSends =
                subscriptionLimits.uses(OverflowPolicy.REJECT) || subscriptionLimits.uses(OverflowPolicy.BLOCK);
        updateByteCounting();
    }

    private void updateByteCounting() {
        for (Lane lane : lanes) {
            if (lane != null) {
                lane.countBytes(byteCounting());
            }
        }
    }

    /** Messages on their way to a queue count toward its limit, so bindings and outboxes know their bytes too. */
    private ByteCounting byteCounting() {
        if (settings.maxBytes() > 0) {
            return ByteCounting.ALL;
        }
        return TopicRoutes.feedsQueues(this) || name.isOutbox() ? ByteCounting.ARRIVING : ByteCounting.OFF;
    }

    public SubscriptionLimits subscriptionLimits() {
        return subscriptionLimits;
    }

    /** Whether it, or one of its subscriptions, has the overflow policy {@code drop-oldest}. */
    public boolean dropsOldest() {
        return dropsOldest;
    }

    /** Whether the limit of a subscription, or that of a bound queue, may keep a send out. */
    public boolean subscriptionsMayStopSends() {
        return limitsStopSends || hasBindings();
    }

    /** Producers that wait for room to send here; leader only. */
    public int blockedProducerCount() {
        return blockedProducerCount;
    }

    public void setBlockedProducerCount(int count) {
        blockedProducerCount = count;
    }

    /** For errors and logs: names the subscription of a topic that is furthest behind. Empty for a queue. */
    public String describeSlowestSubscription(ToLongFunction<Subscription> backlog) {
        Subscription slowest = null;
        long most = 0;
        for (Subscription each : isQueue() ? List.<Subscription>of() : table.all) {
            long depth = backlog.applyAsLong(each);
            if (depth > most) {
                slowest = each;
                most = depth;
            }
        }
        return slowest == null ? "" : "; " + slowest.describe() + " is " + most + " messages behind";
    }

    /** The settings that clients need to find the queue or stream partitions; empty if there can be only one. */
    public Map<String, String> settingsForClients() {
        if (settings.partitions() == 1 && !hasLayout() && !settings.stream()) {
            return Map.of();
        }
        Map<String, String> all = settings.toMap();
        ClusterLevel.removeNewerDefaults(all, ClusterLevel.L1); // the client may pass them to an older node
        return all;
    }

    /** Whether its layout is explicit. */
    public boolean hasLayout() {
        return !settings.layout().isEmpty();
    }

    /** Whether this entry only records the layout, because queue or stream partition 0 is on another log partition. */
    public boolean isOnlyLayoutOn(int partition) {
        return hasLayout() && name.queuePartition() == 0 && !QueueLayout.startsOn(settings.layout(), partition);
    }

    /** Whether this is the home of a topic that was gathered after its creation. */
    public boolean hasMoved() {
        return firstClientAfterMove != 0;
    }

    /** Whether it {@link #hasMoved} while a client was attached. That client's sends here all began before the move. */
    public boolean hasMovedDuring(ClientState client) {
        return client.number() < firstClientAfterMove;
    }

    public long firstClientAfterMove() {
        return firstClientAfterMove;
    }

    public void onMoved(long nextClient) {
        firstClientAfterMove = nextClient;
    }

    /** Number of delayed messages, which no subscription sees before they are due. */
    public int scheduledCount() {
        return (int) Math.min(Integer.MAX_VALUE, delayedCount());
    }

    public long delayedCount() {
        return durableDelayedCount + transientDelayedCount;
    }

    public long durableDelayedBytes() {
        return durableDelayedBytes;
    }

    public long durableDelayedCount() {
        return durableDelayedCount;
    }

    public void addScheduled(boolean transientLog, long change, long changeBytes) {
        if (transientLog) {
            transientDelayedCount += change;
            transientDelayedBytes += changeBytes;
        } else {
            durableDelayedCount += change;
            durableDelayedBytes += changeBytes;
        }
    }

    public void clearScheduled() {
        addScheduled(false, -durableDelayedCount, -durableDelayedBytes);
        addScheduled(true, -transientDelayedCount, -transientDelayedBytes);
    }

    /** What counts toward its limits. */
    public MessageLoad backlog() {
        return new MessageLoad(waitingCount() - discardingCount, Math.max(0, waitingBytes() - discardingBytes));
    }

    /** Number of unconsumed and delayed messages, each counted once however many subscriptions need it. */
    public long waitingCount() {
        long count = delayedCount();
        for (Lane lane : lanes) {
            count += lane == null ? 0 : lane.waitingCount();
        }
        return count;
    }

    /** The length of those messages. It is too low, and never too high, unless it {@link #hasCountedBytes}. */
    public long waitingBytes() {
        return durableDelayedBytes + transientDelayedBytes + sumOfLanes(LaneBytes::waiting);
    }

    private long sumOfLanes(ToLongFunction<LaneBytes> total) {
        long sum = 0;
        for (Lane lane : lanes) {
            LaneBytes bytes = lane == null ? null : lane.bytes();
            sum += bytes == null ? 0 : total.applyAsLong(bytes);
        }
        return sum;
    }

    /** Whether it has {@code max-bytes}, and {@link #waitingBytes} covers all messages. */
    public boolean hasCountedBytes() {
        return settings.maxBytes() > 0 && sumOfLanes(bytes -> bytes.isComplete() ? 0 : 1) == 0;
    }

    /** Whether it has {@code max-bytes}, and messages that {@link #waitingBytes} lacks. */
    public boolean hasUncountedBytes() {
        return settings.maxBytes() > 0 && !hasCountedBytes();
    }

    /** The progress of all subscriptions in a lane that exists. */
    public List<LaneProgress> progressIn(int lane) {
        return table.all.stream()
                .map(each -> Objects.requireNonNull(each.lane(lane)))
                .toList();
    }

    @Override
    public List<LaneProgress> progressIn(Lane lane) {
        return progressIn(Arrays.asList(lanes).indexOf(lane));
    }

    /** Counts waiting messages that every selector has rejected, and whose removal is not applied yet; leader only. */
    public void addDiscarding(long change, long changeBytes) {
        discardingBytes += changeBytes;
        discardingCount += change;
    }

    /** Number of messages that only retention keeps. */
    public long retainedCount() {
        long count = 0;
        for (Lane lane : lanes) {
            count += lane == null ? 0 : lane.retainedCount();
        }
        return count;
    }

    /** Total known length of those messages, including large-message chunks. */
    public long retainedBytes() {
        long bytes = 0;
        for (Lane lane : lanes) {
            bytes += lane == null ? 0 : lane.retainedBytes();
        }
        return bytes;
    }

    /** Number of retained entries of unknown length. */
    public long unmeasuredCount() {
        long count = 0;
        for (Lane lane : lanes) {
            count += lane == null ? 0 : lane.unmeasuredCount();
        }
        return count;
    }

    public Tuning tuning() {
        return laneMemory.tuning();
    }

    /** The time index; for streams only. */
    public StreamIndex streamIndex() {
        if (streamIndex == null) {
            streamIndex = new StreamIndex(tuning());
        }
        return streamIndex;
    }

    /** The result of the last compaction pass. */
    public CompactionMark compactionMark() {
        return compactionMark;
    }

    public void onCompacted(CompactionMark mark) {
        compactionMark = mark;
    }

    /** How many offsets of a compacted stream no pass has covered; 0 for other destinations. */
    public long uncompactedCount() {
        return settings.compacts() ? endOffset() - Math.max(startOffset(), compactionMark.compactedTo()) : 0;
    }

    /** The oldest offset that a stream retains, or its end offset. */
    public long startOffset() {
        Lane lane = lanes[Streams.LANE];
        return lane == null ? 0 : Math.min(lane.retainedFrom(), lane.nextSequence());
    }

    /** The offset that the next message of a stream will get. */
    public long endOffset() {
        Lane lane = lanes[Streams.LANE];
        return lane == null ? 0 : lane.nextSequence();
    }

    /** The lowest offset of a stream that is undecided, or aborted and not yet discarded; otherwise the end offset. */
    public long stableOffset() {
        Lane lane = lanes[Streams.LANE];
        return lane == null ? 0 : lane.stableSequence();
    }

    /** The lane for a message in the partition's log. */
    public int durableLane(int priority) {
        return settings.stream() ? Streams.LANE : priority;
    }

    /** When it was last created, opened, sent to, read or left by a consumer; see {@link UseClock}. */
    public long usedMs() {
        return usedMs;
    }

    public void onUsed(UseClock clock) {
        usedMs = clock.nowMs();
        idleCandidate = false;
    }

    /** Whether its deletion for being idle has begun, and no use has cancelled that; leader only. */
    public boolean isIdleCandidate() {
        return idleCandidate;
    }

    public void setIdleCandidate(boolean candidate) {
        idleCandidate = candidate;
    }

    /** Its {@code delete-after-idle}; 0 if that does not apply to it. */
    public long deleteAfterIdleMs() {
        return IdleSettings.isDeletable(name, settings) ? settings.deleteAfterIdleMs() : 0;
    }

    /** Message counters since the leader took over. */
    public DestinationCounters traffic() {
        return traffic;
    }

    public boolean isQueue() {
        return name.kind().isQueue();
    }

    public boolean isDeleted() {
        return deleted;
    }

    /** On the leader: it is idle or its owner has deleted it, and the record is not applied yet. */
    public boolean isAbandoned() {
        return abandoned;
    }

    public void abandon() {
        abandoned = true;
    }

    public void markDeleted() {
        deleted = true;
        if (streamIndex != null) {
            streamIndex.signal();
        }
    }

    /** Durable and non-durable subscriptions, in creation order. */
    public List<Subscription> subscriptions() {
        return table.all;
    }

    /** The subscription whose {@linkplain Inboxes inbox} this is; null for other destinations, and once that is deleted. */
    public @Nullable Subscription recipient() {
        return recipient;
    }

    /** Whether a subscription has a {@link Subscription#boundQueue}. */
    public boolean hasBindings() {
        return table.bindingCount > 0;
    }

    /** Whether this queue may hold messages that bindings have moved here. */
    public boolean isBound() {
        return isQueue() && (settings.bound() || VirtualQueue.of(name.name()).isPresent());
    }

    /** The number of subscriptions without the {@link #relay}. */
    public int subscriptionCount() {
        return table.all.size() - (relay == null ? 0 : 1);
    }

    /** The subscription that passes messages to this topic's entry on another partition; see {@link RelayDirection}. */
    public @Nullable Subscription relay() {
        return relay;
    }

    /** Whether this is the home of a gathered topic, and still has the relay for clients of release 1. */
    public boolean isRelayHome() {
        return relayHome;
    }

    /** Whether persistent messages must survive a restart, for retention or a durable subscription. */
    public boolean keepsPersistentMessages() {
        return settings.retains() || hasDurableSubscription();
    }

    /** A durable message with a group was sent or moved here. */
    public void onGroup() {
        grouped = true;
    }

    /** Whether any durable message here may ever have had a group. */
    public boolean hasHadGroups() {
        return grouped;
    }

    public boolean hasDurableSubscription() {
        return table.durableCount > 0;
    }

    /** Whether any subscription, durable or not, needs a message in the durable log. */
    public boolean hasMessagesInLog() {
        for (int number = 0; number < LaneRange.FIRST_TRANSIENT; number++) {
            Lane lane = lanes[number];
            if (lane != null && lane.waitingCount() > 0) {
                return true;
            }
        }
        return false;
    }

    /** The lane of a number, null if nothing was ever sent to it. */
    public @Nullable Lane laneIfPresent(int number) {
        return lanes[number];
    }

    /** The lane of a number, created with the given first sequence if it is missing. */
    public Lane lane(int number, long firstSequence) {
        Lane lane = lanes[number];
        if (lane == null) {
            lane = number < LaneRange.FIRST_TRANSIENT
                    ? new Lane(laneMemory, this)
                    : new Lane(laneMemory.withoutBound());
            lane.skipTo(firstSequence, 0);
            if (settings.retains() && number < LaneRange.FIRST_TRANSIENT) {
                lane.retain();
            }
            lane.countBytes(byteCounting());
            lanes[number] = lane;
            for (Subscription each : table.all) {
                each.addLane(number, new LaneProgress(lane, each.slot(), 0));
            }
        }
        return lane;
    }

    @FunctionalInterface
    public interface LaneVisitor {
        void visit(int number, Lane lane);
    }

    /** Visits the lanes whose messages are in the partition's log. */
    public void forEachLaneInLog(LaneVisitor visitor) {
        for (int number = 0; number < LaneRange.FIRST_TRANSIENT; number++) {
            Lane lane = lanes[number];
            if (lane != null) {
                visitor.visit(number, lane);
            }
        }
    }

    /** The subscriptions that the selector index cannot rule out, which include all that have no selector. */
    public List<Subscription> unindexed() {
        return table.unindexed();
    }

    @Override
    public int slotCount() {
        return table.slotCount;
    }

    public void remove(Subscription subscription) {
        table.remove(subscription);
        if (subscription.isRelay()) {
            relay = null;
            relayHome = false;
        }
        updateByteCounting();
    }

    /** Adds a subscription that starts at the end of each lane. */
    public void add(Subscription subscription) {
        table.add(subscription);
        boolean fromHome = RelayDirection.FROM_HOME.matches(subscription);
        if (fromHome || RelayDirection.TO_HOME.matches(subscription)) {
            relay = subscription;
            relayHome = fromHome;
        }
        updateByteCounting();
        for (int number = 0; number < lanes.length; number++) {
            Lane lane = lanes[number];
            if (lane != null) {
                subscription.addLane(number, new LaneProgress(lane, subscription.slot(), lane.nextSequence()));
            }
        }
    }
}
