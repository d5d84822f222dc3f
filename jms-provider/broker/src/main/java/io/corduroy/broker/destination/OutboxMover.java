package io.corduroy.broker.destination;

import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.journal.PartitionContext;
import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.port.LeaderTask;
import io.corduroy.broker.port.PartitionEffects;
import io.corduroy.broker.record.MoveReason;
import io.corduroy.broker.state.OriginResolver;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.PartitionSet;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.destination.SubscriptionAddress;
import io.corduroy.protocol.value.LaneRange;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves messages to a queue. If that queue is on another partition, they first move into an outbox, which is a local
 * queue whose {@code dead-letter-queue} setting names the target. The {@code Forwarder} then empties the outbox. It is
 * the only durable state, so a new leader simply continues.
 */
public final class OutboxMover implements LeaderTask {
    private static final Logger LOG = LoggerFactory.getLogger(OutboxMover.class);
    public static final String RESERVED =
            "queue names that start with \"" + DestinationName.OUTBOX_PREFIX + "\" are reserved for the server";
    private static final int RETRY_MS = 500;
    private static final int SCAN_MS = 10_000;

    /** Forwarding that has failed for this long is reported. */
    private static final int REPORT_MS = 30_000;

    /** Longer target names are shortened in the outbox's name. */
    private static final int MAX_TARGET_LENGTH = 900;

    private final int partition;
    private final PartitionState state;
    private final Journal journal;
    private final DestinationPlacement placement;
    private final DestinationDeleter deletions;
    private final PartitionEffects shell;
    private final Map<DestinationName, Active> active = new LinkedHashMap<>();
    private final ArrayDeque<DestinationName> queuePartitionsToCheck = new ArrayDeque<>();
    private boolean checkingQueuePartition;
    private int running;
    private long nextScanMs;

    /** An outbox that may hold messages. */
    private static final class Active {
        final List<Waiter> waiters = new ArrayList<>();
        int unappliedMoves;
        boolean running;
        long retryAtMs;
        long reportAtMs = Long.MAX_VALUE;
    }

    /** Waits until the outbox has no message below these sequences, by lane. */
    private record Waiter(List<Long> ends, Consumer<Optional<String>> whenEnded) {}

    public OutboxMover(PartitionContext context, DestinationPlacement placement, DestinationDeleter deletions) {
        this.partition = context.partition();
        this.state = context.state();
        this.journal = context.journal();
        this.placement = placement;
        this.deletions = deletions;
        this.shell = context.shell();
    }

    public boolean canForward() {
        return shell.forwarder().isPresent();
    }

    /** The queue on this partition that takes messages for a target: the target itself if it can, else its outbox. */
    public DestinationName localQueueFor(Destination source, DestinationName target) {
        return isDirect(source, target, deletions::admit) ? target : open(target);
    }

    /** The same name for a dry run, which creates no outbox and does not count as a use of the target. */
    public DestinationName localNameFor(Destination source, DestinationName target) {
        return isDirect(source, target, any -> true) ? target : outboxOf(target);
    }

    private boolean isDirect(Destination source, DestinationName target, Predicate<Destination> admits) {
        Destination here = state.destination(target);
        boolean direct = here == null
                ? placement.isHere(target) && !journal.creator.mayGetLayout(target)
                : admits.test(here)
                        && !here.hasLayout()
                        && (here.settings().partitions() == 1 || !mayHaveGroups(source));
        // Groups have a fixed partition, and no message may overtake those in the outbox.
        return direct && !isInUse(outboxOf(target));
    }

    /** The state records groups of persistent messages only. */
    private static boolean mayHaveGroups(Destination source) {
        for (int number = LaneRange.FIRST_TRANSIENT; number < LaneRange.LANES; number++) {
            Lane lane = source.laneIfPresent(number);
            if (lane != null && lane.liveCount() > 0) {
                return true;
            }
        }
        return source.hasHadGroups() || source.scheduledCount() > 0;
    }

    /** The outbox of a target, created if necessary. */
    public DestinationName open(DestinationName target) {
        return open(outboxOf(target), target, Map.of());
    }

    /**
     * An outbox whose messages reach the target with a given queue as their original destination. Its
     * {@code expiry-queue} setting only stores that name; nothing expires in an outbox.
     */
    public DestinationName openFrom(DestinationName source, DestinationName target) {
        String pair = target.name() + "." + UUID.nameUUIDFromBytes(source.name().getBytes(StandardCharsets.UTF_8));
        return open(
                outboxOf(new DestinationName(target.kind(), pair)),
                target,
                Map.of(DestinationSetting.EXPIRY_QUEUE.key(), source.name()));
    }

    /**
     * An outbox whose messages reach the target with the address of a subscription. Empty if the address is too long for the
     * {@code expiry-queue} setting, which stores it.
     */
    Optional<DestinationName> openFrom(SubscriptionAddress source, DestinationName target) {
        return Optional.of(DestinationName.OUTBOX_PREFIX + source)
                .filter(stored -> stored.length() <= DestinationName.MAX_NAME_LENGTH)
                .map(stored -> openFrom(new DestinationName(DestinationName.Kind.QUEUE, stored), target));
    }

    /** The outbox that leads to a gathered topic's entry on the other partition. */
    DestinationName openForRelay(Destination topic) {
        return open(RelayOutbox.nameOf(topic, placement), topic.name(), Map.of());
    }

    /** The queue on this partition that takes the messages of a subscription of release 1. */
    DestinationName openBacklogOf(Subscription subscription) {
        return localQueueFor(
                subscription.destination(), RelayMigration.openQueue(subscription, placement, state, journal));
    }

    private DestinationName open(DestinationName name, DestinationName target, Map<String, String> extraSettings) {
        Destination outbox = state.destination(name);
        if (outbox == null || !deletions.admit(outbox)) {
            Map<String, String> settings = new TreeMap<>(extraSettings);
            settings.put(DestinationSetting.DEAD_LETTER_QUEUE.key(), target.name());
            settings.put(DestinationSetting.MAX_DELIVERIES.key(), "unlimited");
            journal.append(journal.write.destinationCreated(name, 0, settings));
        }
        return name;
    }

    /** After a restart an outbox holds messages before the first scan has activated it. */
    private boolean isInUse(DestinationName name) {
        Destination outbox = state.destination(name);
        return active.containsKey(name) || (outbox != null && !isEmpty(outbox));
    }

    private DestinationName outboxOf(DestinationName target) {
        String name = target.name();
        if (name.length() > MAX_TARGET_LENGTH) {
            name = name.substring(0, MAX_TARGET_LENGTH) + UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
        }
        return placement.numberedQueueHere(DestinationName.OUTBOX_PREFIX + name);
    }

    /** Moves taken messages to a queue on this partition, which is created if necessary and forwarded if it is an outbox. */
    public void move(
            MoveReason reason,
            Subscription from,
            List<LaneRange> durable,
            List<LaneRange> volatiles,
            DestinationName wanted) {
        moveBy(wanted, to -> {
            if (!durable.isEmpty()) {
                journal.append(durable, part -> journal.write.moved(reason, from.id(), to, part), needsFsync(from, to));
            }
            if (!volatiles.isEmpty()) {
                state.transientChanges().beginMove(from);
                journal.whenApplied(() -> {
                    state.transientChanges().move(reason, from, volatiles, to);
                    state.transientChanges().endMove(from);
                });
            }
        });
    }

    /** A binding needs none: its message was stored as durably as its queue requires, and a lost move is repeated. */
    private boolean needsFsync(Subscription from, DestinationName to) {
        Destination target = to.isOutbox() ? null : state.destination(to);
        return from.boundQueue() == null
                && (journal.fsyncs(from.destination()) || (target != null && journal.fsyncs(target)));
    }

    /** Lets a caller append a move of its own. It is given the queue that takes the messages. */
    public void moveBy(DestinationName wanted, Consumer<DestinationName> append) {
        DestinationName to = state.operations().blocks(wanted) ? open(wanted) : wanted;
        prepare(to);
        append.accept(to);
        onMoved(to);
    }

    /** The queue that is about to receive messages; null if it does not exist yet, in which case it is created. */
    @Nullable
    Destination prepare(DestinationName queue) {
        Destination target = state.destination(queue);
        if (target != null && deletions.admit(target)) {
            return target;
        }
        if (queue.kind() == DestinationName.Kind.QUEUE && !queue.isOutbox() && placement.isHere(queue)) {
            journal.creator.create(queue, 0, Map.of());
        }
        return null;
    }

    /** An outbox is active from the append of a move, so that no direct move overtakes it. */
    void onMoved(DestinationName to) {
        if (to.isOutbox()) {
            Active outbox = activate(to);
            outbox.unappliedMoves++;
            journal.whenApplied(() -> outbox.unappliedMoves--);
        }
    }

    private Active activate(DestinationName outbox) {
        return active.computeIfAbsent(outbox, name -> new Active());
    }

    /** Calls back when the messages now in an outbox, or in that of a target, have arrived, or with the reason why they are stuck. */
    public void whenForwarded(DestinationName target, Consumer<Optional<String>> whenEnded) {
        Destination outbox = state.destination(target.isOutbox() ? target : outboxOf(target));
        if (outbox == null) {
            whenEnded.accept(Optional.empty());
            return;
        }
        List<Long> ends = new ArrayList<>();
        for (int number = 0; number < LaneRange.LANES; number++) {
            Lane lane = outbox.laneIfPresent(number);
            ends.add(lane == null ? 0 : lane.nextSequence());
        }
        activate(outbox.name()).waiters.add(new Waiter(ends, whenEnded));
    }

    /** Starts the transfers that are due. */
    @Override
    public boolean run(Conditions conditions) {
        boolean scan = journal.nowMs() >= nextScanMs;
        if ((!scan && active.isEmpty()) || !canForward()) {
            return false;
        }
        if (scan) {
            scan();
        }
        for (DestinationName name : List.copyOf(active.keySet())) {
            Active each = activate(name);
            if (!each.running) {
                resume(name, each);
            }
        }
        return false;
    }

    private void resume(DestinationName name, Active each) {
        Destination outbox = state.destination(name);
        for (Waiter waiter : List.copyOf(each.waiters)) {
            if (outbox == null || hasPassed(outbox, waiter.ends())) {
                each.waiters.remove(waiter);
                waiter.whenEnded().accept(Optional.empty());
            }
        }
        if (outbox == null || isEmpty(outbox) || RelayOutbox.isOrphan(outbox, placement, state)) {
            if (each.unappliedMoves == 0) {
                active.remove(name);
            }
        } else if (!name.isInbox()
                && running < state.tuning().get(Threshold.MAX_RUNNING_OUTBOXES)
                && journal.nowMs() >= each.retryAtMs) {
            if (hasUndecidedTransfer(outbox)) {
                onFailed(name, each, "an earlier transfer is still in doubt");
            } else {
                start(outbox, each);
            }
        }
    }

    private void start(Destination outbox, Active each) {
        each.running = true;
        running++;
        active.remove(outbox.name());
        active.put(outbox.name(), each); // the other outboxes come first next time
        DestinationName target = OriginResolver.targetOfOutbox(outbox);
        String source =
                OriginResolver.subscriptionOfOutbox(outbox).map(String::valueOf).orElse("");
        shell.forwarder().orElseThrow().forward(outbox.name(), target, source, failure -> {
            each.running = false;
            running--;
            failure.ifPresentOrElse(why -> onFailed(outbox.name(), each, why), () -> each.reportAtMs = Long.MAX_VALUE);
        });
    }

    private void onFailed(DestinationName name, Active each, String why) {
        LOG.debug("forwarding failed: outbox={} reason={}", name, why);
        each.retryAtMs = journal.nowMs() + RETRY_MS;
        each.reportAtMs = Math.min(each.reportAtMs, journal.nowMs() + REPORT_MS);
        if (journal.nowMs() >= each.reportAtMs) {
            LOG.warn("cannot forward messages, still retrying: partition={} outbox={} reason={}", partition, name, why);
            each.reportAtMs = Long.MAX_VALUE;
            each.waiters.forEach(waiter -> waiter.whenEnded()
                    .accept(Optional.of(
                            "the messages wait in " + name + " and the server keeps trying to deliver them: " + why)));
            each.waiters.clear();
        }
    }

    /** A transfer that may still roll back must not be overtaken. */
    private boolean hasUndecidedTransfer(Destination outbox) {
        Set<Integer> subscriptions = new HashSet<>();
        state.transactions()
                .forEach(transaction -> transaction.forEachAcknowledged((id, range) -> subscriptions.add(id)));
        return subscriptions.contains(outbox.subscriptions().get(0).id());
    }

    private static boolean isEmpty(Destination queue) {
        return queue.subscriptions().get(0).depth() == 0;
    }

    private static boolean hasPassed(Destination outbox, List<Long> ends) {
        for (int number = 0; number < ends.size(); number++) {
            LaneProgress progress = outbox.subscriptions().get(0).lane(number);
            long first = progress == null ? -1 : progress.nextPending(0);
            if (first >= 0 && first < ends.get(number)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Finds outboxes of an earlier leader, and queue partitions that hold messages: a client that cached a queue's
     * former partition count can create one that no consumer opens.
     */
    private void scan() {
        nextScanMs = journal.nowMs() + SCAN_MS;
        List<Destination> orphans = new ArrayList<>();
        state.destinations().forEach(each -> {
            if (RelayOutbox.isOrphan(each, placement, state) || (each.name().isInbox() && each.recipient() == null)) {
                journal.append(journal.write.destinationDeleted(each.id()));
            } else if (each.name().isOutbox() && !isEmpty(each)) {
                activate(each.name());
            } else if (isOrphan(each)) {
                orphans.add(each);
            } else if (!checkingQueuePartition
                    && each.isQueue()
                    && !each.hasLayout()
                    && each.settings().partitions() > 1
                    && !isEmpty(each)
                    && !placement.isHere(each.name())) {
                queuePartitionsToCheck.add(each.name());
            }
        });
        if (journal.isAllApplied()) { // otherwise a source may be about to be created again
            orphans.forEach(each -> journal.append(journal.write.destinationDeleted(each.id())));
        }
        if (!checkingQueuePartition) {
            checkNextQueuePartition();
        }
    }

    private void checkNextQueuePartition() {
        DestinationName next = queuePartitionsToCheck.poll();
        checkingQueuePartition = next != null;
        if (next != null) {
            shell.forwarder().orElseThrow().checkQueuePartition(next, partition, failure -> checkNextQueuePartition());
        } // the next scan retries
    }

    /** Whether this is the idle outbox of a source that has been deleted. */
    private boolean isOrphan(Destination outbox) {
        Optional<SubscriptionAddress> subscription = OriginResolver.subscriptionOfOutbox(outbox);
        if (subscription.isPresent()) {
            return !isInUse(outbox.name())
                    && state.subscriptionsNamed(subscription.get().spec()).isEmpty();
        }
        return OriginResolver.sourceOfOutbox(outbox)
                .filter(source -> !isInUse(outbox.name())
                        && IntStream.range(
                                        0,
                                        source.kind().isQueue() ? PartitionSet.MOST : QueueLayout.MAX_QUEUE_PARTITIONS)
                                .allMatch(queuePartition ->
                                        state.destination(source.withQueuePartition(queuePartition)) == null))
                .isPresent();
    }

    /** The outbox of a target; null if there is none. */
    @Nullable
    Destination existingOutboxOf(DestinationName target) {
        return state.destination(outboxOf(target));
    }

    /** Whether messages are on their way to a target. */
    boolean isForwardingTo(DestinationName target) {
        return isInUse(outboxOf(target));
    }
}
