package io.corduroy.broker.state.offline;

import io.corduroy.broker.collection.RangesByKey;
import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.schedule.DelayedMessage;
import io.corduroy.broker.state.OriginResolver;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.transaction.Transaction;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.MessageIdentity;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the messages that a former source has committed and its promoted mirror lacks: those that wait in a queue or for a durable
 * subscription, delayed ones, and the records of streams. It keeps their addresses in memory, and not their bodies.
 */
public final class StrandedMessages {
    /** The order of a queue's messages. */
    private enum Stage {
        ENQUEUED,
        IN_OUTBOX,
        IN_BINDING,
        COMMITTING,
        DELAYED
    }

    /** A message in a log. */
    public static final class Found {
        public final OfflineLog log;
        public final Origin origin;

        /** Unlike that of the record, 0 for a dead letter. */
        public final long expirationMs;

        private final long position;
        private final int index;

        private Found(OfflineLog log, long position, int index, Origin origin, long expirationMs) {
            this.log = log;
            this.position = position;
            this.index = index;
            this.origin = origin;
            this.expirationMs = expirationMs;
        }

        public MessageRecord read() throws IOException {
            return log.message(position, index);
        }

        public MessageIdentity identity() throws IOException {
            return read().identity(log.state.logId());
        }
    }

    /** Where messages belong: a queue, a topic, or one partition of a stream, which is the name's queue partition. */
    public record Target(DestinationName name, boolean isStream) {}

    private record Ranked(Found found, Stage stage, long timestampMs, long sequence) {}

    private final PromotedCut cut;
    private final DecidedOutcomes outcomes;
    private final Map<Target, Map<MessageIdentity, Ranked>> found =
            new TreeMap<>(Comparator.comparing(Target::name).thenComparing(Target::isStream));
    private final Set<BranchId> inDoubt = new LinkedHashSet<>();

    /** Searches the logs of a site, partition 1 first. */
    public StrandedMessages(List<OfflineLog> site, PromotedCut cut) throws IOException {
        this.cut = cut;
        outcomes = new DecidedOutcomes(site);
        for (OfflineLog log : site) {
            new Search(log).run();
        }
    }

    public List<Target> targets() {
        return List.copyOf(found.keySet());
    }

    /** In the order to send them in. A topic's are merged from its own entries and those of wildcard topics. */
    public List<Found> of(Target target) {
        Comparator<Ranked> order = target.isStream || target.name.kind().isQueue()
                ? Comparator.comparing(Ranked::stage)
                : Comparator.comparingLong(Ranked::timestampMs).thenComparingLong(Ranked::sequence);
        return found.getOrDefault(target, Map.of()).values().stream()
                .sorted(order)
                .map(Ranked::found)
                .toList();
    }

    /** The undecided XA branches with messages that the mirror lacks. These are left out. */
    public List<BranchId> inDoubt() {
        return List.copyOf(inDoubt);
    }

    private final class Search {
        private final OfflineLog log;
        private final PartitionState state;
        private final PromotedCut.Log mirrored;
        private final RangesByKey uncommitted;
        private final List<Transaction> committing;

        Search(OfflineLog log) {
            this.log = log;
            state = log.state;
            mirrored = cut.log(state.logId(), state.batchProducer());
            uncommitted = outcomes.uncommittedOffsets(state);
            committing = state.transactions().select(outcomes::isCommitted);
        }

        void run() throws IOException {
            List<Destination> all = new ArrayList<>(state.destinations().select(any -> true));
            all.sort(Comparator.comparing(
                    each -> TopicPattern.isWildcardTopic(each.name()))); // a stream's own order counts
            for (Destination destination : all) {
                for (int number = 0; number < LaneRange.FIRST_TRANSIENT; number++) {
                    Lane lane = destination.laneIfPresent(number);
                    for (long s = lane == null ? -1 : lane.nextLive(0);
                            lane != null && s >= 0;
                            s = lane.nextLive(s + 1)) {
                        searchEntry(destination, lane, number, s);
                        state.laneMemory().trim();
                    }
                }
                searchDelayed(destination);
            }
            for (Transaction transaction : state.transactions().select(open -> open.prepared() != null)) {
                searchSends(transaction);
            }
        }

        private void searchEntry(Destination destination, Lane lane, int number, long sequence) throws IOException {
            long position = lane.positionOf(sequence);
            boolean abortedThere = mirrored.missingOffsets().contains(destination.id(), sequence);
            if ((position < mirrored.completeBelow() && !abortedThere)
                    || uncommitted.contains(destination.id(), sequence)) {
                return;
            }
            int index = lane.recordIndexOf(sequence);
            MessageRecord message = log.message(position, index);
            if (!abortedThere && !cut.lacks(mirrored, message)) {
                return;
            }
            boolean isWildcard = TopicPattern.isWildcardTopic(destination.name());
            Destination sentTo = isWildcard
                    ? Objects.requireNonNullElse(state.destination(message.destination()), destination)
                    : destination;
            Origin origin =
                    isWildcard ? Origin.HERE : new OriginResolver(state).of(destination, lane, sequence, message);
            Found entry = new Found(log, position, index, origin, lane.expirationOf(sequence));
            if (destination.settings().stream()) {
                add(targetOf(destination), Stage.ENQUEUED, entry, message);
                return;
            }
            for (Subscription each : destination.subscriptions()) {
                LaneProgress progress = each.lane(number);
                if (progress != null
                        && progress.isPending(sequence)
                        && committing.stream().noneMatch(open -> open.acknowledges(each, number, sequence))) {
                    DestinationName bound = each.boundQueue();
                    if (bound != null) {
                        add(new Target(bound, false), Stage.IN_BINDING, entry, message);
                    } else {
                        add(
                                targetOf(sentTo),
                                sentTo.name().isOutbox() ? Stage.IN_OUTBOX : Stage.ENQUEUED,
                                entry,
                                message);
                    }
                }
            }
        }

        private void searchDelayed(Destination destination) throws IOException {
            List<DelayedMessage> candidates = new ArrayList<>();
            if (destination.scheduledCount() > 0) {
                state.schedules.of(false).anyMatch(destination.id(), each -> {
                    if (each.position() >= mirrored.completeBelow()) {
                        candidates.add(each);
                    }
                    return false; // so that it visits all
                });
            }
            candidates.sort(Comparator.comparingLong(DelayedMessage::dueMs).thenComparingLong(DelayedMessage::ordinal));
            for (DelayedMessage each : candidates) {
                addIfLacking(destination, Stage.DELAYED, each.position(), each.recordIndex());
            }
        }

        private void searchSends(Transaction transaction) throws IOException {
            Transaction.Sends sends = transaction.durableSends();
            Optional<BranchId> branch = outcomes.branchOf(transaction);
            for (int i = 0; i < sends.count; i++) {
                Destination destination = state.destination(sends.destinations[i]);
                if (destination != null && outcomes.isCommitted(transaction)) {
                    addIfLacking(destination, Stage.COMMITTING, sends.positions[i], sends.recordIndexes[i]);
                } else if (branch.isPresent()
                        && cut.lacks(mirrored, log.message(sends.positions[i], sends.recordIndexes[i]))) {
                    inDoubt.add(branch.get());
                }
            }
        }

        private void addIfLacking(Destination destination, Stage stage, long position, int index) throws IOException {
            MessageRecord message = log.message(position, index);
            if (cut.lacks(mirrored, message)) {
                add(
                        targetOf(destination),
                        stage,
                        new Found(log, position, index, message.origin(), message.expirationMs()),
                        message);
            }
        }

        private void add(Target target, Stage stage, Found entry, MessageRecord message) {
            if (!target.name.kind().isTemporary()) {
                found.computeIfAbsent(target, missing -> new LinkedHashMap<>())
                        .putIfAbsent(
                                message.identity(state.logId()),
                                new Ranked(entry, stage, message.timestampMs(), message.sequence()));
            }
        }
    }

    private static Target targetOf(Destination destination) {
        DestinationName name = destination.name();
        if (name.isOutbox()) {
            return new Target(OriginResolver.targetOfOutbox(destination), false);
        }
        return destination.settings().stream() ? new Target(name, true) : new Target(name.withQueuePartition(0), false);
    }
}
