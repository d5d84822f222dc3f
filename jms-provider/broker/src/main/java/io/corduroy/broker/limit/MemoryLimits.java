package io.corduroy.broker.limit;

import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.limit.MeasuredMemory.Admits;
import io.corduroy.broker.state.HeapFootprint;
import io.corduroy.broker.state.HeapFootprint.Usage;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.kafka.ProducerStates;
import io.corduroy.protocol.frame.ClientFrame.Send;
import io.corduroy.protocol.value.LaneRange;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides on the leader, before anything is appended, whether a request may grow the state. Each {@code admit} method
 * returns the error text, or null after charging the request. Applying a record is never rejected, so replicas with
 * different heaps stay equal.
 */
public final class MemoryLimits {
    private static final Logger LOG = LoggerFactory.getLogger(MemoryLimits.class);

    /** A transaction, destination or connection with fewer messages or consumers than this may use a pool's reserve. */
    private static final int SMALL = 100;

    private static final int ENTRY_BYTES = 16;
    private static final int CHUNK_BYTES = 300;
    private static final long WARNING_INTERVAL_MS = 60_000;

    private final int partition;
    private final PartitionState state;
    private final HeapFootprint footprint;
    private final LongSupplier nowMs;
    private final Map<StateLimit, MeasuredMemory> pools = new EnumMap<>(StateLimit.class);
    private final List<MeasuredMemory> all;

    /** Cached by destination until the next measurement. */
    private final Map<Destination, Long> unpagedBytes = new HashMap<>();

    private final WarningRate backlogWarnings = new WarningRate();
    private long nextWarningMs = Long.MIN_VALUE;

    /**
     * Limits for a partition.
     *
     * @param memoryBytes its share of the heap
     * @param sessions measures clients, producers and consumers
     */
    public MemoryLimits(
            int partition, long memoryBytes, PartitionState state, Supplier<Usage> sessions, LongSupplier nowMs) {
        this.partition = partition;
        this.state = state;
        this.footprint = new HeapFootprint(state);
        this.nowMs = nowMs;
        for (StateLimit limit : StateLimit.values()) {
            Supplier<Usage> measurement = switch (limit) {
                case DESTINATIONS -> footprint::destinations;
                case SESSIONS -> sessions;
                case MESSAGE_INDEX -> footprint::messageIndex;
                case UNPAGED_BACKLOGS ->
                    () -> {
                        unpagedBytes.clear();
                        return footprint.unpagedBacklogs();
                    };
                case TRANSACTIONS -> footprint::transactions;
                case DELAYED -> footprint::delayed;
                case DUPLICATE_IDS -> footprint::duplicateIds;
            };
            pools.put(limit, new MeasuredMemory(limit.bytesOf(memoryBytes), measurement));
        }
        all = List.copyOf(pools.values());
    }

    /** Describes each limit at which a stopped log would reject requests from its start. */
    public static List<String> reachedBy(int partition, long memoryBytes, PartitionState state) {
        MemoryLimits limits = new MemoryLimits(partition, memoryBytes, state, Usage::new, () -> 0);
        List<String> reached = new ArrayList<>();
        for (StateLimit limit : List.of(StateLimit.DESTINATIONS, StateLimit.MESSAGE_INDEX, StateLimit.DELAYED)) {
            Admits admits = limits.pool(limit).admits(0);
            if (admits != Admits.ALL) {
                reached.add(limits.textOf(limit, admits));
            }
        }
        long producerBytes = ProducerStates.limitBytesOf(memoryBytes);
        if (state.batches().producers().isFilledByActive(producerBytes)) {
            reached.add("partition " + partition + " has reached a user's share of " + (producerBytes >> 10)
                    + " KiB for active idempotent producers; give the broker more heap (-Xmx, node.partition-memory)");
        }
        return reached;
    }

    /** Recomputes the limits for a new heap share. */
    public void resize(long memoryBytes) {
        for (StateLimit limit : StateLimit.values()) {
            pool(limit).setLimitBytes(limit.bytesOf(memoryBytes));
        }
    }

    /** A destination or subscription; temporary ones and those that an operator creates may use the reserve. */
    public @Nullable String admitDestination(long bytes, boolean mayUseReserve) {
        return admit(StateLimit.DESTINATIONS, bytes, mayUseReserve);
    }

    /** A producer or consumer of a connection that already has {@code openCount} open. */
    public @Nullable String admitEndpoint(long bytes, int openCount) {
        return admit(StateLimit.SESSIONS, bytes, openCount < SMALL);
    }

    /** A chunk of a large message. */
    public @Nullable String admitChunk(int chunk) {
        return admit(
                StateLimit.MESSAGE_INDEX,
                HeapFootprint.BODY_CHUNK_BYTES + (chunk == 0 ? HeapFootprint.LARGE_MESSAGE_BYTES : 0),
                false);
    }

    /**
     * A message.
     *
     * @param laneNumber the lane that it will enter
     * @param sendsBefore in its transaction, if it has one
     * @param mayUseReserve whatever the size of its destination
     */
    public @Nullable String admitSend(
            Send send,
            Destination destination,
            int laneNumber,
            long sendsBefore,
            boolean hasDuplicateId,
            boolean mayUseReserve) {
        String refusal = admitToLane(destination, laneNumber, mayUseReserve);
        for (Destination wildcard : state.routes().wildcardsOf(destination)) {
            refusal = refusal == null ? admitToLane(wildcard, laneNumber, mayUseReserve) : refusal;
        }
        if (refusal == null && send.deliveryDelayMs() > 0) {
            refusal = admit(StateLimit.DELAYED, ENTRY_BYTES, mayUseReserve || destination.scheduledCount() < SMALL);
        }
        return refusal == null && send.transaction() != 0 ? admitToTransaction(sendsBefore, hasDuplicateId) : refusal;
    }

    /** How many duplicate IDs fit. Further ones displace the oldest. */
    public int duplicateIdCount() {
        return (int) Math.min(
                Integer.MAX_VALUE, pool(StateLimit.DUPLICATE_IDS).limitBytes() / HeapFootprint.DUPLICATE_ID_BYTES);
    }

    /** A batch of messages for one lane. */
    public @Nullable String admitBatch(Destination destination, int laneNumber, int count) {
        String refusal = admitToLane(destination, laneNumber, false);
        if (refusal == null) {
            pool(StateLimit.UNPAGED_BACKLOGS).expect((count - 1L) * ENTRY_BYTES);
            MeasuredMemory index = pool(StateLimit.MESSAGE_INDEX);
            index.charge((count - 1L) * ENTRY_BYTES);
            index.expect(
                    (count - 1L) * (ENTRY_BYTES + destination.subscriptions().size() / 4));
        }
        for (Destination wildcard : state.routes().wildcardsOf(destination)) {
            refusal = refusal == null ? admitBatch(wildcard, laneNumber, count) : refusal;
        }
        return refusal;
    }

    /** A join, a range of offsets or pending group offsets of a Kafka transaction. */
    public @Nullable String admitToKafkaTransaction(long bytes, boolean mayUseReserve) {
        return admit(StateLimit.TRANSACTIONS, bytes, mayUseReserve);
    }

    private @Nullable String admitToLane(Destination destination, int number, boolean mayUseReserve) {
        Lane lane = destination.laneIfPresent(number);
        if (lane == null
                && HeapFootprint.laneCount(destination) > 0) { // the first one was charged with the destination
            String refusal = admit(StateLimit.DESTINATIONS, 0, true);
            if (refusal != null) {
                return refusal;
            }
            pool(StateLimit.DESTINATIONS).expect(HeapFootprint.laneBytes(destination));
        }
        long depth = lane == null ? 0 : lane.waitingCount();
        boolean small = mayUseReserve || depth < SMALL;
        boolean transientLane = number >= LaneRange.FIRST_TRANSIENT;
        String refusal = transientLane || !destination.isQueue() ? unpagedRefusal(destination, number, small) : null;
        if (refusal != null) {
            return refusal;
        }
        // Each subscription has two bits for it.
        long bytes = (depth == 0 ? CHUNK_BYTES : ENTRY_BYTES)
                + destination.subscriptions().size() / 4L;
        if (transientLane) {
            pool(StateLimit.UNPAGED_BACKLOGS).charge(ENTRY_BYTES);
        } else {
            refusal = admit(StateLimit.MESSAGE_INDEX, ENTRY_BYTES, small);
            pool(StateLimit.MESSAGE_INDEX).expect(refusal == null ? bytes : 0);
        }
        pool(StateLimit.UNPAGED_BACKLOGS).expect(transientLane || !destination.isQueue() ? bytes : 0);
        return refusal;
    }

    /**
     * Once the pool is in its reserve, a destination may use as much as is still free. The largest backlog thus stops
     * growing first, and each further one leaves half of the remainder to the others.
     */
    private @Nullable String unpagedRefusal(Destination destination, int number, boolean mayUseReserve) {
        MeasuredMemory pool = pool(StateLimit.UNPAGED_BACKLOGS);
        long now = nowMs.getAsLong();
        Admits admits = pool.admits(now);
        if (admits == Admits.ALL || (admits == Admits.SMALL_USERS && mayUseReserve)) {
            return null;
        }
        boolean transientLane = number >= LaneRange.FIRST_TRANSIENT;
        long ownBytes = unpagedBytes.computeIfAbsent(destination, HeapFootprint::unpagedBytes);
        if (ownBytes < pool.limitBytes() - pool.usedBytes() || (ownBytes == 0 && !transientLane)) {
            return null;
        }
        String slowest = destination.describeSlowestSubscription(each -> {
            LaneProgress progress = each.isDurable(number) ? null : each.lane(number);
            return progress == null ? 0 : progress.pendingCount();
        });
        String refusal = destination.name() + " takes " + (ownBytes >> 10) + " KiB" + slowest + "; "
                + textOf(StateLimit.UNPAGED_BACKLOGS, admits);
        if (backlogWarnings.allows(destination.id(), now)) {
            LOG.warn("rejecting sends to one destination: {}", refusal);
        }
        return refusal;
    }

    private @Nullable String admitToTransaction(long sendsBefore, boolean hasDuplicateId) {
        long bytes = HeapFootprint.sendBytes(hasDuplicateId) + (sendsBefore == 0 ? HeapFootprint.TRANSACTION_BYTES : 0);
        return admit(StateLimit.TRANSACTIONS, bytes, sendsBefore < SMALL);
    }

    private @Nullable String admit(StateLimit limit, long bytes, boolean mayUseReserve) {
        MeasuredMemory pool = pool(limit);
        long now = nowMs.getAsLong();
        Admits admits = pool.admits(now);
        if (admits == Admits.ALL || (admits == Admits.SMALL_USERS && mayUseReserve)) {
            pool.charge(bytes);
            return null;
        }
        String refusal = textOf(limit, admits);
        if (now >= nextWarningMs) {
            nextWarningMs = now + WARNING_INTERVAL_MS;
            LOG.warn("rejecting requests: {}", refusal);
        }
        return refusal;
    }

    private String textOf(StateLimit limit, Admits admits) {
        MeasuredMemory pool = pool(limit);
        return "partition " + partition + " has reached its memory limit for " + limit.subject + " ("
                + (pool.usedBytes() >> 10) + " of " + (pool.limitBytes() >> 10) + " KiB used"
                + (admits == Admits.NONE ? "" : ", the rest is reserved") + "); " + limit.remedy
                + ", or give the broker more heap (-Xmx, node.partition-memory)";
    }

    private MeasuredMemory pool(StateLimit limit) {
        return Objects.requireNonNull(pools.get(limit));
    }

    /**
     * Call it when all admitted requests are appended.
     *
     * @param onceApplied runs an action when they are applied and so become visible to measurements
     */
    public void onTurnEnd(Consumer<Runnable> onceApplied) {
        for (MeasuredMemory pool : all) {
            long bytes = pool.endTurn();
            if (bytes > 0) {
                onceApplied.accept(() -> pool.onApplied(bytes));
            }
        }
    }
}
