package io.corduroy.client.engine;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.destination.MetadataImage.PartitionInfo;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LogPoint;
import io.corduroy.transport.loop.Log;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A connection's open sessions, producers, consumers and destinations. Iteration order is deterministic. */
final class ResourceRegistry {
    private static final Log LOG = Log.of(ResourceRegistry.class);

    /** Consumer numbers from here on are for queue partitions that may have a partition in common. */
    private static final int FIRST_WIRE_ID = 2_000_000_000;

    EngineTuning tuning = EngineTuning.DEFAULTS;

    private final NavigableMap<Integer, SessionState> sessions = new TreeMap<>();
    /** By number and queue partition; see {@link #key}. */
    private final NavigableMap<Long, ConsumerState> consumers = new TreeMap<>();
    /** Consumers with unconfirmed releases. */
    private final Set<ConsumerState> releasing = new LinkedHashSet<>();

    /** By partition, then by number. */
    private final Map<Integer, Map<Long, ProducerState>> producersByNumber = new TreeMap<>();

    /** The key of a home is its name; see {@link #keyOfQueuePartition} for the others. */
    private final Map<DestinationName, DestinationState> destinations = new LinkedHashMap<>(16, 0.75f, true);

    private final Set<DestinationState> foreignTemporaries = new LinkedHashSet<>();

    /** Consumers that the broker ended while their sessions held messages that still exist; by {@link #key}. */
    private final NavigableMap<Long, ConsumerState> lostConsumers = new TreeMap<>();

    /** Consumers whose number in frames differs from their ID. */
    private final Map<Integer, ConsumerState> byWireId = new LinkedHashMap<>();

    /** By partition; an image names none while a partition has no first leader. */
    private final Map<Integer, Long> logIds = new TreeMap<>();

    private final Map<Integer, LogPoint> seenByPartition = new HashMap<>();

    private int lastWireId = Integer.MAX_VALUE;

    private MetadataImage image = new MetadataImage(-1, List.of());
    private boolean flowing;

    /**
     * The first queue partition that was looked up last, while it is in {@link #consumers}. Saves boxing a key per
     * message.
     */
    private @Nullable ConsumerState recent;

    MetadataImage image() {
        return image;
    }

    void onImage(MetadataImage newer) {
        image = newer;
        for (PartitionInfo info : newer.partitions()) {
            Long before = info.logId() == 0 ? null : logIds.put(info.partition(), info.logId());
            if (before != null && before != info.logId()) {
                LOG.warn("the broker has started without its earlier messages: partition={}", info.partition());
                seenByPartition.remove(info.partition());
                destinationsOn(info.partition()).forEach(DestinationState::onLogReplaced);
            }
        }
    }

    void onLogReached(int partition, LogPoint point) {
        seenByPartition.put(partition, point);
    }

    LogPoint seenOf(int partition) {
        return seenByPartition.getOrDefault(partition, LogPoint.NONE);
    }

    List<Integer> partitions() {
        return image.partitions().stream().map(PartitionInfo::partition).toList();
    }

    long logIdOf(int partition) {
        for (int i = 0; i < image.partitions().size(); i++) {
            PartitionInfo info = image.partitions().get(i);
            if (info.partition() == partition) {
                return info.logId();
            }
        }
        return 0;
    }

    boolean isFlowing() {
        return flowing;
    }

    void startFlowing() {
        flowing = true;
    }

    /**
     * Drops the transient sends, deliveries and acknowledgments of a partition's previous epoch. They are not resent,
     * since they may have reached consumers (Jakarta Messaging 3.1, 3.4.10).
     */
    void onEpochChanged(int partition) {
        for (SessionState session : sessions.values()) {
            session.undecided().forEach(transaction -> transaction.onEpochChanged(partition));
        }
        producersOn(partition).forEach(ProducerState::onEpochChanged);
        consumersOn(partition).forEach(ConsumerState::onEpochChanged);
    }

    // Sessions

    List<SessionState> sessions() {
        return List.copyOf(sessions.values());
    }

    void add(SessionState session) {
        sessions.put(session.id, session);
    }

    SessionState session(int sessionId) {
        SessionState found = sessions.get(sessionId);
        if (found == null) {
            throw new IllegalStateException("session " + sessionId + " is not open");
        }
        return found;
    }

    /** Whether a session accepts new requests. */
    boolean isOpen(int sessionId) {
        SessionState session = sessions.get(sessionId);
        return session != null && !session.isClosing();
    }

    Optional<SessionState> findSession(int sessionId) {
        return Optional.ofNullable(sessions.get(sessionId));
    }

    void removeSession(SessionState session) {
        sessions.remove(session.id);
        lostConsumers.values().removeIf(consumer -> consumer.spec.sessionId() == session.id);
        consumers.values().removeIf(consumer -> consumer.spec.sessionId() == session.id);
        byWireId.values().removeIf(consumer -> consumer.spec.sessionId() == session.id);
        releasing.removeIf(consumer -> consumer.spec.sessionId() == session.id);
        producersByNumber
                .values()
                .forEach(each -> each.values().removeIf(producer -> producer.sessionId == session.id));
        recent = null;
        session.producers.values().forEach(producer -> producer.failAll(Failure.sessionClosed()));
    }

    // Producers

    List<ProducerState> producersOn(int partition) {
        List<ProducerState> found = new ArrayList<>();
        for (SessionState session : sessions.values()) {
            ProducerState producer = session.producers.get(partition);
            if (producer != null) {
                found.add(producer);
            }
        }
        return found;
    }

    Optional<ProducerState> producer(int partition, long number) {
        return Optional.ofNullable(
                producersByNumber.getOrDefault(partition, Map.of()).get(number));
    }

    void onProducerNumber(ProducerState producer) {
        Map<Long, ProducerState> byNumber =
                producersByNumber.computeIfAbsent(producer.partition, any -> new TreeMap<>());
        byNumber.values().remove(producer);
        byNumber.put(producer.identity().number(), producer);
    }

    // Consumers

    private static long key(int consumerId, int queuePartition) {
        return (long) consumerId << 8 | queuePartition;
    }

    private @Nullable ConsumerState firstQueuePartition(int consumerId) {
        if (recent == null || recent.id() != consumerId) {
            recent = consumers.get(key(consumerId, 0));
        }
        return recent;
    }

    void add(ConsumerState consumer) {
        recent = null;
        if (consumer.destination.storedName.queuePartition() > 0) {
            do {
                lastWireId = lastWireId == Integer.MAX_VALUE ? FIRST_WIRE_ID : lastWireId + 1;
            } while (byWireId.putIfAbsent(lastWireId, consumer) != null);
            consumer.useWireId(lastWireId);
        }
        consumers.put(key(consumer.id(), consumer.queuePartition()), consumer);
    }

    /** A consumer's state on one queue partition. */
    Optional<ConsumerState> queuePartition(int consumerId, int queuePartition) {
        return Optional.ofNullable(consumers.get(key(consumerId, queuePartition)));
    }

    /** Resolves the consumer number in a partition's frame. */
    Optional<ConsumerState> consumer(int consumerId, int partition) {
        return Optional.ofNullable(findConsumer(consumerId, partition));
    }

    @Nullable
    ConsumerState findConsumer(int consumerId, int partition) {
        if (consumerId >= FIRST_WIRE_ID) {
            return byWireId.get(consumerId);
        }
        ConsumerState first = firstQueuePartition(consumerId);
        if (first != null && (first.partition() == partition || !first.window.isOfSeveral())) {
            return first;
        }
        return queuePartitions(consumerId).stream()
                .filter(each -> each.partition() == partition && each.wireId() == consumerId)
                .findFirst()
                .orElse(null);
    }

    /** A consumer's state on all its queue partitions; empty if it is unknown. */
    List<ConsumerState> queuePartitions(int consumerId) {
        return List.copyOf(
                consumers.subMap(key(consumerId, 0), key(consumerId + 1, 0)).values());
    }

    /** Any of {@link #queuePartitions}, for the state they have in common. */
    Optional<ConsumerState> anyQueuePartition(int consumerId) {
        Map.Entry<Long, ConsumerState> next = consumers.ceilingEntry(key(consumerId, 0));
        return next == null || next.getValue().id() != consumerId ? Optional.empty() : Optional.of(next.getValue());
    }

    /** Runs an action for each of {@link #queuePartitions}. The action must not add or remove queue partitions. */
    void forEachQueuePartition(int consumerId, Consumer<ConsumerState> action) {
        ConsumerState first = firstQueuePartition(consumerId);
        if (first != null && !first.window.isOfSeveral()) {
            action.accept(first);
        } else {
            consumers
                    .subMap(key(consumerId, 0), key(consumerId + 1, 0))
                    .values()
                    .forEach(action);
        }
    }

    List<ConsumerState> consumers() {
        return List.copyOf(consumers.values());
    }

    List<ConsumerState> consumersOn(int partition) {
        List<ConsumerState> found = new ArrayList<>();
        for (ConsumerState consumer : consumers.values()) {
            if (consumer.partition() == partition) {
                found.add(consumer);
            }
        }
        return found;
    }

    List<ConsumerState> consumersOf(int sessionId) {
        List<ConsumerState> found = new ArrayList<>();
        for (ConsumerState consumer : consumers.values()) {
            if (consumer.spec.sessionId() == sessionId) {
                found.add(consumer);
            }
        }
        return found;
    }

    void onConsumerLost(ConsumerState consumer) {
        lostConsumers.put(key(consumer.id(), consumer.queuePartition()), consumer);
    }

    Optional<ConsumerState> lostConsumers(int consumerId, int queuePartition) {
        return Optional.ofNullable(lostConsumers.get(key(consumerId, queuePartition)));
    }

    void remove(ConsumerState consumer) {
        recent = null;
        byWireId.remove(consumer.wireId(), consumer);
        consumers.remove(key(consumer.id(), consumer.queuePartition()));
        releasing.remove(consumer);
    }

    /** Removes a closed consumer once its session holds none of its messages. */
    void removeIfDone(ConsumerState consumer) {
        if (consumer.state == ConsumerState.State.CLOSED && (consumer.isSettled() || consumer.isBrowser())) {
            remove(consumer);
        }
    }

    boolean isReleasing() {
        return !releasing.isEmpty();
    }

    /** Updates the set of consumers with unconfirmed releases. */
    void onReleasing(ConsumerState consumer) {
        if (consumer.isReleasing()) {
            releasing.add(consumer);
        } else {
            releasing.remove(consumer);
        }
    }

    /** Removes a delivered message from all unconfirmed releases, or two consumers would claim it after a reconnect. */
    void onDelivered(ConsumerState consumer, Delivery delivery) {
        if (!releasing.isEmpty()) {
            long sequence = PartitionedSequence.inLane(delivery.sequence());
            LaneRange one = new LaneRange(delivery.lane(), sequence, sequence);
            releasing.forEach(each -> each.onRedelivered(consumer, one));
        }
    }

    // Destinations

    /** Negative, so that it equals no name. */
    private static DestinationName keyOfQueuePartition(DestinationName name, int queuePartition) {
        return name.withQueuePartition(-1 - queuePartition);
    }

    @Nullable
    DestinationState findHome(DestinationName name) {
        return destinations.get(name);
    }

    @Nullable
    DestinationState findQueuePartition(DestinationName name, int queuePartition) {
        return destinations.get(keyOfQueuePartition(name, queuePartition));
    }

    void add(DestinationState destination) {
        if (destinations.size() >= tuning.rememberedDestinations()) {
            forgetOldest(destinations.values());
        }
        if (destination.name.kind().isTemporary() && !destination.create) {
            if (foreignTemporaries.size() >= tuning.foreignTemporaries()) {
                forgetOldest(foreignTemporaries);
            }
            foreignTemporaries.add(destination);
        }
        destinations.put(
                destination.isHome()
                        ? destination.name
                        : keyOfQueuePartition(destination.name, destination.queuePartition),
                destination);
    }

    void forget(DestinationName name) {
        foreignTemporaries.remove(destinations.remove(name));
    }

    /** Forgets a destination unless it is being resolved, in which case a fresh response is on its way. */
    void invalidate(DestinationName name) {
        DestinationState known = findHome(name);
        if (known != null && known.waiting.isEmpty() && known.state != DestinationState.State.OPENING) {
            if (known.isStream()
                    && consumers.values().stream().anyMatch(each -> each.destination.isQueuePartitionOf(known))) {
                known.invalidate(); // its consumers learn of new queue partitions through this entry
            } else {
                forget(name);
            }
        }
    }

    /** Fails all requests that wait for a destination to open. */
    void failWaitingForDestinations(Failure failure) {
        for (DestinationState destination : List.copyOf(destinations.values())) {
            if (!destination.waiting.isEmpty()) {
                destination.onFailed(failure);
            }
        }
    }

    /** Those of the consumers and the unconfirmed sends, in order of discovery. Some may have been evicted. */
    Set<DestinationState> destinationsInUseOn(int partition) {
        Set<DestinationState> used = new LinkedHashSet<>();
        consumersOn(partition).forEach(consumer -> used.add(consumer.destination));
        producersOn(partition).forEach(producer -> used.addAll(producer.destinationsInUse()));
        return used;
    }

    List<DestinationState> destinationsOn(int partition) {
        List<DestinationState> found = new ArrayList<>();
        for (DestinationState destination : destinations.values()) {
            if (destination.partition == partition) {
                found.add(destination);
            }
        }
        return found;
    }

    /**
     * Evicts the oldest cache entry; its users keep the object. This connection's temporary destinations and
     * partitioned destinations, which are few, are never evicted.
     */
    private void forgetOldest(Iterable<DestinationState> candidates) {
        for (DestinationState destination : candidates) {
            boolean own = destination.create && destination.name.kind().isTemporary();
            if (!own
                    && destination.waiting.isEmpty()
                    && destination.state != DestinationState.State.OPENING
                    && !destination.isPartitioned()) {
                forget(destination.name);
                return;
            }
        }
    }
}
