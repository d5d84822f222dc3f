package io.corduroy.simulation.meaning;

import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.schedule.DelayedMessage;
import io.corduroy.broker.schedule.Schedule;
import io.corduroy.broker.schedule.ScheduleCursor;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.client.ClientState;
import io.corduroy.broker.state.client.ProducerSequences;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.message.LargeMessage;
import io.corduroy.broker.state.transaction.Transaction;
import io.corduroy.broker.state.transaction.TransactionName;
import io.corduroy.protocol.value.LaneRange;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the durable part of a state means to applications, read through the queries that the broker decides by. It uses no
 * code that writes a checkpoint, so it shows a fault that a writer and a reader have in common.
 */
public final class StateMeaning {
    private static final int SESSIONS = 8;

    /** Records are counted in windows of the log, which stand for its segments. */
    private static final long WINDOW_BYTES = 4 << 10;

    final PartitionState state;
    final Rows rows = new Rows();

    /** These also count the messages of the transient log, so they are known only while it has none that is delayed. */
    private final Rows delayedTotals = new Rows();

    private final boolean hasDelayedTotals;
    private final TreeMap<Long, Long> recordsByBatch = new TreeMap<>();
    private final Set<LargeMessage> bodies = new HashSet<>();

    /** Reads a state that has no leftovers. It pages every chunk in, and out again as far as the state's memory requires. */
    public StateMeaning(PartitionState state) {
        this.state = state;
        hasDelayedTotals = state.nextTransientDueMs() == Schedule.NEVER;
        rows.add(
                "the log", state.logId(), state.epoch(), state.level(), state.nextTransaction(), state.batchProducer());
        state.clients().forEach(this::client);
        state.destinations().forEach(this::destination);
        delayedMessages();
        state.transactions().forEach(this::transaction);
        state.holders().visitPendingSends(false, 0, Long.MAX_VALUE, (holder, owner, part, item, position, index) -> {
            rows.add("the sends of transactions", owner, item, position, index);
            holds(position, state.largeMessages(false).at(position, index));
        });
        state.largeMessages(false).forEach(body -> {
            if (body.isOpen()) {
                body(body);
            }
        });
        coordination();
        kafka();
    }

    private void client(ClientState client) {
        String name = "client " + client.number();
        rows.add(name, client.instance(), client.clientId(), client.resumable(), client.user());
        Arrays.stream(state.dispatchHistory().subscriptionsOf(client))
                .filter(subscription -> subscription > 0)
                .forEach(durable -> rows.add(name, "may hold messages of", durable));
        rows.add(name, state.earlyRegistrations().wasLost(client.number() - 1));
        for (int session = 1; session <= SESSIONS; session++) {
            long decided = client.lastDecided(session);
            rows.add(name, session, decided, String.valueOf(client.outcome(session, decided)));
            rows.add(name, state.preparations().isDenied(new TransactionName(client.instance(), session, decided)));
            ProducerSequences producer = client.producer(session);
            if (producer != null && producer.lastSequence() > 0) { // a new one may be only promised
                long last = producer.lastSequence();
                rows.add(name, producer.number(), last, producer.has(last - 1), producer.has(last / 2));
            }
        }
    }

    private void destination(Destination destination) {
        String name = destination.name() + " (" + destination.id() + ")";
        rows.add(
                name,
                destination.settings(),
                destination.owner(),
                destination.hasHadGroups(),
                destination.hasMoved(),
                destination.compactionMark(),
                state.movableTopics().contains(destination),
                state.replays().isFork(destination),
                state.replays().awaitsDelayed(destination),
                state.horizons().of(destination),
                state.hasDuplicateIds(destination, false));
        if (destination.settings().stream()) {
            long end = destination.endOffset();
            rows.add(name, destination.startOffset(), destination.stableOffset(), end);
            long newestMs = destination.streamIndex().highestMs(0, end);
            rows.add(name, newestMs, destination.streamIndex().candidates(newestMs, 0, end));
            rows.add(name, state.batches().describeProducers(destination));
        }
        delayedTotals.add(name, destination.scheduledCount());
        for (Subscription each : destination.subscriptions()) {
            if (each.isDurable()) {
                rows.add(name, each.id(), each.spec(), each.selectorText(), each.user());
                rows.add(name, state.replays().wasRewound(each));
                delayedTotals.add(name, each.id(), each.delayed());
            }
        }
        for (int number = 0; number < LaneRange.FIRST_TRANSIENT; number++) {
            Lane lane = destination.laneIfPresent(number);
            if (lane != null && lane.nextSequence() > 0) {
                new LaneMeaning(this, destination, number, lane).read();
            }
        }
    }

    private void delayedMessages() {
        ScheduleCursor cursor = state.delayed().durableInOrder();
        for (DelayedMessage next = cursor.peek(); next != null; next = cursor.peek()) {
            rows.add(
                    "the delayed messages",
                    next.dueMs(),
                    next.position(),
                    next.recordIndex(),
                    next.recordBytes(),
                    next.destination(),
                    next.lane(),
                    next.expirationMs(),
                    next.subscriptionsBelow(),
                    String.valueOf(next.sender()));
            holds(next.position(), state.largeMessages(false).at(next.position(), next.recordIndex()));
            cursor.pass();
        }
        rows.add("the next due time", state.nextDueMs());
    }

    private void transaction(Transaction transaction) {
        String name = "transaction " + transaction.id();
        rows.add(name, transaction.name(), String.valueOf(transaction.prepared()), transaction.sendCount());
        transaction.forEachAcknowledged((id, range) -> {
            Subscription subscription = state.subscription(id);
            LaneProgress progress = subscription == null ? null : subscription.lane(range.lane());
            long first = progress == null ? -1 : progress.nextPending(range.firstSequence());
            rows.add(name, id, range);
            if (progress != null && first >= 0 && first <= range.lastSequence()) {
                rows.add("the first message that a transaction keeps from consumers", first, progress.isTaken(first));
            }
        });
    }

    private void coordination() {
        state.preparations().decisions().forEach(each -> rows.add("the decisions", each));
        state.preparations().branches().forEachHeuristic(each -> rows.add("the heuristic outcomes", each));
        state.operations().decided().forEach(each -> rows.add("the operations", each));
        state.operations().prepared().forEach(each -> rows.add("the steps of operations", each));
        state.replays().running().forEach(each -> {
            rows.add("the replays", each.subscription().id(), each.kind(), each.count());
        });
        rows.add(
                "the mirrors",
                Map.copyOf(state.mirrors().positions()),
                state.mirrors().fence());
        rows.add(
                "the access policy",
                state.access().policy().version(),
                state.access().policy().text());
        rows.add("the split", state.split().partition(), state.split().position());
        rows.add("the end of the epoch", state.dispatchHistory().isEpochEnding());
    }

    private void kafka() {
        state.groups().all().forEach(each -> {
            rows.add(
                    "the groups",
                    each.generation(),
                    each.owner(),
                    each.offsets().all());
        });
        state.transactionalIds().after("").forEach(each -> rows.add("the transactional IDs", each));
        rows.add("the idempotent producers", state.batches().producers().size());
        state.joinedProducers().open().forEach(each -> {
            rows.add(
                    "the Kafka transactions",
                    each.producerId(),
                    each.epoch(),
                    each.number(),
                    Map.copyOf(each.offsetsByGroup()));
        });
        rows.add("the Kafka batches", state.batches().hasHadKafkaBatches());
    }

    /** Notes a record that must stay in the log, and its body if it is a large message. */
    void holds(long position, @Nullable LargeMessage body) {
        recordsByBatch.merge(position, 1L, Long::sum);
        if (body != null) {
            rows.add("the large messages", position, body.producer(), body.sequence());
            body(body);
        }
    }

    private void body(LargeMessage body) {
        if (bodies.add(body)) {
            rows.add("the large bodies", body.producer(), body.sequence(), body.isOpen(), body.bodyBytes());
            for (int chunk = 0; chunk < body.chunks(); chunk++) {
                rows.add("the large bodies", body.positionOf(chunk), body.recordIndexOf(chunk));
                holds(body.positionOf(chunk), null);
            }
        }
    }

    /** The number of values that were read. */
    public int size() {
        return rows.size();
    }

    /** The first thing that another state means differently. */
    public Optional<String> differenceFrom(StateMeaning other) {
        return rows.differenceFrom(other.rows)
                .or(() -> hasDelayedTotals && other.hasDelayedTotals
                        ? delayedTotals.differenceFrom(other.delayedTotals).map(text -> "the delayed totals of " + text)
                        : Optional.empty());
    }

    /** Whether recovery, which asks a state that was just read, would keep other records than this state needs. */
    public Optional<String> differenceFromNeedsOf(PartitionState restored) {
        Map<Long, Long> needed = new TreeMap<>();
        recordsByBatch.forEach((position, count) -> needed.merge(windowOf(position), count, Long::sum));
        Map<Long, Long> counted = new TreeMap<>();
        restored.holders().visitNeeds((lowest, highest, count) -> {
            boolean inOneWindow = windowOf(lowest) == windowOf(highest);
            if (inOneWindow) {
                counted.merge(windowOf(lowest), count, Long::sum);
            }
            return inOneWindow;
        });
        return difference(needed, counted);
    }

    /** Like a segment, a window holds whole batches. */
    private long windowOf(long address) {
        return Objects.requireNonNullElse(recordsByBatch.floorKey(address), address) & -WINDOW_BYTES;
    }

    /** Compares the needed records with a count for each batch position. */
    public Optional<String> differenceFromLiveRecords(Map<Long, Long> byPosition) {
        return difference(recordsByBatch, byPosition);
    }

    private static Optional<String> difference(Map<Long, Long> needed, Map<Long, Long> counted) {
        return Stream.concat(needed.keySet().stream(), counted.keySet().stream())
                .filter(position -> !Objects.equals(needed.get(position), counted.get(position)))
                .findFirst()
                .map(position -> "at position " + position + ", " + needed.getOrDefault(position, 0L)
                        + " records are needed and " + counted.getOrDefault(position, 0L) + " are counted");
    }
}
