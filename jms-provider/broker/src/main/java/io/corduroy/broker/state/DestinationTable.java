package io.corduroy.broker.state;

import io.corduroy.broker.collection.NumberMap;
import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.lane.LaneMemory;
import io.corduroy.broker.record.CompactionMark;
import io.corduroy.broker.record.NameFields;
import io.corduroy.broker.record.RecordFields;
import io.corduroy.broker.record.SettingOrigins;
import io.corduroy.broker.record.SettingsText;
import io.corduroy.broker.record.SplitRecord;
import io.corduroy.broker.record.Varints;
import io.corduroy.broker.state.client.ClientState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.DestinationCounters;
import io.corduroy.broker.state.destination.Inboxes;
import io.corduroy.broker.state.destination.RelayDirection;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.destination.UnfilteredWatcher;
import io.corduroy.broker.state.message.DelayedMessageStore;
import io.corduroy.broker.state.message.DuplicateDetector;
import io.corduroy.broker.state.message.LaneStore;
import io.corduroy.broker.state.message.RetentionState;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.protocol.value.LaneRange;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalInt;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** The partition's queues, topics and subscriptions. */
final class DestinationTable {
    private final LaneStore lanes;
    private final LaneMemory laneMemory;
    private final RetentionState retention;
    private final DelayedMessageStore schedules;
    private final ClientTable attachments;
    private final DuplicateDetector duplicates;
    final DestinationCounters traffic = new DestinationCounters();
    final TopicHistory topicHistory = new TopicHistory(this);
    final TemporaryOwners temporaryOwners = new TemporaryOwners();
    IntConsumer whenMovedTopicRelays = id -> {};
    SplitRecord split = SplitRecord.NONE;
    long nextDestination = 1;
    long nextSubscription = 1;
    private int nextTransientSubscription = -1;
    final NumberMap<Destination> all = new NumberMap<>();
    final NumberMap<Subscription> subscriptions = new NumberMap<>();
    private final Inboxes inboxes = new Inboxes(subscriptions);
    /** The {@link MovableTopics} by ID. */
    final NavigableMap<Integer, Destination> movable = new TreeMap<>();
    /** Those that have either idle time, by ID. */
    final NavigableMap<Integer, Destination> withIdleTime = new TreeMap<>();
    // For look-ups only, never iterated.
    private final Map<DestinationName, Destination> byName = new HashMap<>();
    private final Map<Long, SortedSet<Integer>> idsByOwner = new HashMap<>();
    /** The subscriptions that share a name are neighbors, whatever their client IDs. */
    private final NavigableMap<SubscriptionName, List<Subscription>> subscriptionsByName = new TreeMap<>();

    /** Durable and non-durable subscriptions have separate name spaces (Jakarta Messaging 3.1, 4.2). */
    private record SubscriptionName(boolean durable, String clientId, String name)
            implements Comparable<SubscriptionName> {
        static SubscriptionName of(SubscriptionSpec spec) {
            return new SubscriptionName(spec.kind().isDurable(), spec.clientId(), spec.name());
        }

        @Override
        public int compareTo(SubscriptionName other) {
            int order = name.compareTo(other.name);
            order = order != 0 ? order : clientId.compareTo(other.clientId);
            return order != 0 ? order : Boolean.compare(durable, other.durable);
        }
    }

    private UnfilteredWatcher unfilteredWatcher = UnfilteredWatcher.NONE;

    DestinationTable(
            LaneStore lanes,
            LaneMemory laneMemory,
            RetentionState retention,
            DelayedMessageStore schedules,
            ClientTable attachments,
            DuplicateDetector duplicates) {
        this.duplicates = duplicates;
        this.lanes = lanes;
        this.laneMemory = laneMemory;
        this.retention = retention;
        this.schedules = schedules;
        this.attachments = attachments;
    }

    @Nullable
    Destination get(long id) {
        return all.get(id);
    }

    @Nullable
    Destination get(DestinationName name) {
        return byName.get(name);
    }

    @Nullable
    Subscription subscription(long id) {
        return subscriptions.get(id);
    }

    @Nullable
    Subscription subscription(SubscriptionSpec spec, int queuePartition) {
        for (Subscription each : subscriptionsNamed(spec)) {
            if (each.destination().name().queuePartition() == queuePartition) {
                return each;
            }
        }
        return null;
    }

    List<Subscription> subscriptionsNamed(SubscriptionSpec spec) {
        return List.copyOf(subscriptionsByName.getOrDefault(SubscriptionName.of(spec), List.of()));
    }

    List<Subscription> subscriptionsNamed(String name) {
        return subscriptionsByName
                .subMap(new SubscriptionName(false, "", name), new SubscriptionName(false, "", name + '\0'))
                .values()
                .stream()
                .flatMap(List::stream)
                .toList();
    }

    /** The next non-durable subscription ID; these count down from −1. */
    int nextTransientSubscription() {
        return nextTransientSubscription;
    }

    void onEpochStarted() {
        subscriptions.forEach(Subscription::onEpochStarted);
    }

    // Destinations

    void applyCreated(ByteBuffer record) {
        DestinationName name = NameFields.get(record);
        long owner = Varints.get(record);
        Map<String, String> recorded = record.hasRemaining() ? SettingsText.get(record) : new HashMap<>();
        SettingOrigins origins = SettingOrigins.UNKNOWN.takeFrom(recorded);
        DestinationSettings settings = recorded.isEmpty()
                ? DestinationSettings.DEFAULTS
                : RecordFields.settings(DestinationSettings.DEFAULTS, recorded);
        if (byName.containsKey(name) || (owner != 0 && attachments.clients.get(owner) == null)) {
            return;
        }
        if (settings.stream()) { // a Kafka topic ID consists of this ID and the log's, which the logs of a split share
            nextDestination += Math.floorMod(split.partition() - nextDestination, split.count());
        }
        int id = (int) nextDestination++;
        Destination destination = new Destination(id, name, owner, withHomeId(settings, id), origins, laneMemory);
        add(destination);
        rememberOwner(destination, attachments.clients.get(owner));
        if (destination.isQueue()) {
            add(new Subscription((int) nextSubscription++, destination, SubscriptionSpec.OF_QUEUE, "", null, null));
        }
    }

    /** Completes a layout ID that was recorded with 0 for the destination ID; see {@link QueueLayout#idWithHome}. */
    private static DestinationSettings withHomeId(DestinationSettings settings, int id) {
        String layout = settings.layout();
        if (!QueueLayout.homeIdIn(QueueLayout.idIn(layout)).equals(OptionalInt.of(0))) {
            return settings;
        }
        String digits = HexFormat.of().toHexDigits(id);
        try {
            return settings.with(Map.of(
                    DestinationSetting.LAYOUT.key(), layout.substring(0, layout.length() - digits.length()) + digits));
        } catch (InvalidArgumentException e) {
            throw new IllegalStateException("only digits of the layout " + layout + " were replaced", e);
        }
    }

    void add(Destination destination) {
        all.put(destination.id(), destination);
        byName.put(destination.name(), destination);
        if (destination.owner() != 0) {
            idsByOwner
                    .computeIfAbsent(destination.owner(), owner -> new TreeSet<>())
                    .add(destination.id());
        }
        retention.onCreated(destination);
        lanes.routes.onCreated(destination);
        inboxes.onCreated(destination);
        destination.traffic().contributeTo(traffic);
        destination.onUsed(lanes.uses);
        indexIdleTime(destination);
    }

    private void indexIdleTime(Destination destination) {
        if (destination.deleteAfterIdleMs() > 0
                || (!destination.isQueue() && destination.settings().subscriptionIdleMs() > 0)) {
            withIdleTime.put(destination.id(), destination);
        } else {
            withIdleTime.remove(destination.id());
        }
    }

    /** The new destination inherits the duplicate IDs, unless they were turned off. */
    void applyReplaced(ByteBuffer record) {
        long id = Varints.get(record);
        Destination old = all.get(id);
        int next = (int) nextDestination;
        if (old != null && duplicates.hasAny(old, false)) {
            duplicates.durable.transfer(old.id(), next);
        }
        applyDeleted(id);
        applyCreated(record);
        if (nextDestination > next + 1L) { // a stream has skipped some IDs
            duplicates.durable.transfer(next, (int) nextDestination - 1);
        }
    }

    void applyAltered(ByteBuffer record) {
        Destination destination = all.get(Varints.get(record));
        if (destination != null) {
            alter(destination, record);
        }
    }

    /** Changes the settings that a record or checkpoint item lists. */
    void alter(Destination destination, ByteBuffer changes) {
        Map<String, String> recorded = SettingsText.get(changes);
        destination.setOrigins(destination.origins().takeFrom(recorded));
        retention.alter(destination, RecordFields.settings(destination.settings(), recorded));
        if (destination.hasUncountedBytes()) {
            lanes.uncounted.add(destination);
        }
        indexIdleTime(destination);
    }

    void applyCompacted(ByteBuffer record) {
        Destination stream = all.get(Varints.get(record));
        if (stream != null) {
            stream.onCompacted(CompactionMark.read(record));
        }
    }

    void applyDeleted(long id) {
        Destination destination = all.remove(id);
        if (destination == null) {
            return;
        }
        rememberOwner(destination, attachments.clients.get(destination.owner()));
        byName.remove(destination.name());
        movable.remove(destination.id());
        withIdleTime.remove(destination.id());
        SortedSet<Integer> owned = idsByOwner.get(destination.owner());
        if (owned != null && owned.remove(destination.id()) && owned.isEmpty()) {
            idsByOwner.remove(destination.owner());
        }
        if (!destination.isQueue() && lanes.routes.any(destination, each -> each != destination)) {
            lanes.deletedSources.onShared(destination, false);
        }
        lanes.deletedSources.onDeleted(destination);
        destination.markDeleted();
        topicHistory.onDeleted(destination);
        for (int number = 0; number < LaneRange.LANES; number++) {
            Lane lane = destination.laneIfPresent(number);
            // Dropping a lane visits all large messages of the partition, which is too costly for a short lane.
            if (lane != null && lane.liveCount() > laneMemory.entriesPerChunk()) {
                lanes.drop(destination, number, lane);
            }
        }
        retention.onDeleted(destination);
        schedules.drop(destination);
        lanes.routes.onDeleted(destination);
        inboxes.onDeleted(destination);
        lanes.uncounted.remove(destination);
        duplicates.onDeleted(destination);
        for (Subscription each : List.copyOf(destination.subscriptions())) {
            remove(each);
        }
    }

    /** Deletes a client's temporary destinations. */
    void deleteOwnedBy(ClientState client) {
        SortedSet<Integer> owned = idsByOwner.remove(client.number());
        if (owned != null) {
            for (int id : owned) {
                rememberOwner(all.get(id), client);
                applyDeleted(id);
            }
        }
    }

    private void rememberOwner(@Nullable Destination destination, @Nullable ClientState owner) {
        if (destination != null && owner != null) {
            temporaryOwners.remember(destination.name(), owner.user);
        }
    }

    // Subscriptions

    void applySubscriptionCreated(ByteBuffer record) {
        Destination destination = all.get(Varints.get(record));
        SubscriptionSpec spec = RecordFields.subscriptionSpec(record);
        String selector = Varints.getString(record);
        if (destination != null && subscription(spec, destination.name().queuePartition()) == null) {
            add(new Subscription(
                    (int) nextSubscription++, destination, spec, selector, LaneStore.parsed(selector), null));
            if (destination.hasMoved() && spec.equals(RelayDirection.FROM_HOME.specFor(destination))) {
                whenMovedTopicRelays.accept(destination.id());
            }
        }
    }

    void applySelectorChanged(ByteBuffer record) {
        Subscription binding = subscriptions.get(Varints.get(record));
        String selector = Varints.getString(record);
        if (binding != null) {
            binding.setSelector(selector, LaneStore.parsed(selector));
        }
    }

    void add(Subscription subscription) {
        subscription.unfilteredWatcher = unfilteredWatcher;
        subscription.onUsed(lanes.uses);
        subscriptions.put(subscription.id(), subscription);
        subscription.destination().add(subscription);
        inboxes.onCreated(subscription);
        if (subscription.isRelay()) {
            lanes.routes.relays.add(subscription);
        }
        if (!subscription.spec().name().isEmpty()) {
            // A subscription has the same owner on all stream partitions.
            subscriptionsNamed(subscription.spec()).forEach(other -> subscription.user = other.user);
            subscriptionsByName
                    .computeIfAbsent(SubscriptionName.of(subscription.spec()), name -> new ArrayList<>(1))
                    .add(subscription);
        }
    }

    /** Creates a non-durable subscription, which is neither logged nor checkpointed. */
    Subscription addTransient(
            Destination destination, SubscriptionSpec spec, String selector, ClientInstanceId subscriber) {
        Subscription subscription = new Subscription(
                nextTransientSubscription--, destination, spec, selector, LaneStore.parsed(selector), subscriber);
        subscription.startedLate = spec.kind().isShared()
                && TopicPattern.of(destination.name())
                        .filter(topicHistory::mayInclude)
                        .isPresent();
        add(subscription);
        return subscription;
    }

    void watchUnfiltered(UnfilteredWatcher watcher) {
        unfilteredWatcher = watcher;
        subscriptions.forEach(each -> each.unfilteredWatcher = watcher);
    }

    void applySubscriptionDeleted(long id) {
        Subscription subscription = subscriptions.get(id);
        if (subscription != null) {
            remove(subscription);
        }
    }

    void freeName(Subscription subscription) {
        if (!subscription.spec().name().isEmpty()) {
            subscriptionsByName.computeIfPresent(SubscriptionName.of(subscription.spec()), (name, named) -> {
                named.remove(subscription);
                return named.isEmpty() ? null : named;
            });
        }
    }

    void remove(Subscription subscription) {
        subscriptions.remove(subscription.id());
        freeName(subscription);
        lanes.releaseAll(subscription);
        lanes.routes.onDeleted(subscription);
        inboxes.onDeleted(subscription);
        subscription.destination().remove(subscription);
        subscription.markDeleted();
    }

    // Checking

    void assertInvariants() {
        all.forEach(destination -> {
            for (int number = 0; number < LaneRange.LANES; number++) {
                Lane lane = destination.laneIfPresent(number);
                if (lane != null) {
                    lanes.assertInvariants(destination, number, lane, retention.isEnding(destination));
                }
            }
        });
    }
}
