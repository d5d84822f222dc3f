package io.corduroy.broker.destination;

import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.port.PartitionEffects;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.MessageLoad;
import io.corduroy.log.Durability;
import io.corduroy.protocol.DestinationName;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How full the queues are that this partition's bindings reach on other partitions, and how durable.
 *
 * <p>Such a queue is polled while messages go there, and then for as long as it has both a limit and messages. Its last report
 * and the messages that have left since give an upper bound. A send is admitted while that bound leaves room. Otherwise it
 * waits for a new report, so that a queue whose consumers keep up refuses nothing.
 */
public final class BoundQueueDepths {
    private static final int POLL_MS = 500;

    /** The interval while sends meet the limit. */
    private static final int QUICK_POLL_MS = 50;

    /** A send that waits for a report asks for it at once, but no more often than this. */
    private static final int QUICKEST_POLL_MS = 2;

    /** How long a report is current, how long polls stay quick, and how long a send waits for a response. */
    private static final int CURRENT_MS = 2_000;

    private final PartitionState state;
    private final Journal journal;
    private final OutboxMover outboxes;
    private final PartitionEffects shell;
    private final Map<DestinationName, Watch> watches = new HashMap<>(); // for look-ups only
    private final Set<Watch> polled = new LinkedHashSet<>();
    private long nextPollMs = Long.MAX_VALUE;
    private long asked;

    private static final class Watch {
        /** The configured settings and no messages, until there is a report. */
        Backlog reported;

        long reportedMs = Long.MIN_VALUE;
        long reportNumber;
        long askedMs = Long.MIN_VALUE;
        long quickFromMs = Long.MAX_VALUE;
        long quickUntilMs = Long.MIN_VALUE;
        boolean asking;
        boolean changed;

        /** All that the bindings have passed on. */
        MessageLoad moved = MessageLoad.NONE;

        /** The part of it that the report is sure to reflect. */
        MessageLoad reflected = MessageLoad.NONE;

        Watch(Backlog assumed) {
            reported = assumed;
        }
    }

    public BoundQueueDepths(PartitionState state, Journal journal, OutboxMover outboxes, PartitionEffects shell) {
        this.state = state;
        this.journal = journal;
        this.outboxes = outboxes;
        this.shell = shell;
    }

    /** The queue, if this partition holds all of it. */
    @Nullable
    Destination wholeHere(DestinationName queue) {
        Destination here = state.destination(queue);
        return here != null && !here.hasLayout() && here.settings().partitions() == 1 ? here : null;
    }

    private Watch watchOf(DestinationName queue) {
        return watches.computeIfAbsent(
                queue, any -> new Watch(new Backlog(queue, journal.settings.configured(queue), MessageLoad.NONE)));
    }

    /** The durability that a queue elsewhere requires. Without a current report, that may be an fsync. */
    Durability durabilityOf(DestinationName queue) {
        Watch watch = watchOf(queue);
        return isCurrent(watch) ? journal.durabilityOf(watch.reported.settings()) : Durability.FSYNCED;
    }

    private boolean isCurrent(Watch watch) {
        return watch.reportedMs > journal.nowMs() - CURRENT_MS;
    }

    /**
     * The limit of a queue elsewhere that leaves no room for a message; null if there is room.
     *
     * @param sure the messages on this partition that will enter it, apart from those in its outbox
     * @param possible further ones that may
     */
    @Nullable
    ExceededLimit overflow(
            AdmissionControl.Request request, DestinationName queue, MessageLoad sure, MessageLoad possible) {
        ArrivalKind arrival = request.arrival();
        long bytes = request.bytes();
        Watch watch = watchOf(queue);
        if (!mayLimit(queue, arrival)) {
            return null;
        }
        Backlog atMost = watch.reported.plus(sure).plus(possible).plus(watch.moved.minus(watch.reflected));
        if (isCurrent(watch) && atMost.overflow(arrival, bytes) == null) {
            return null;
        }
        hurry(watch, watch.reported.limits(arrival));
        Destination outbox = outboxes.existingOutboxOf(queue);
        MessageLoad forwarding = outbox == null
                ? MessageLoad.NONE
                : outbox.subscriptions().get(0).untaken();
        ExceededLimit full = watch.reported.plus(sure).plus(forwarding).overflow(arrival, bytes);
        boolean unresponsive = watch.asking && watch.askedMs <= journal.nowMs() - CURRENT_MS;
        boolean confirmed = full != null
                && (full.blocks()
                        ? watch.reportedMs >= watch.quickFromMs
                        : watch.reportNumber > request.reportsBefore());
        return arrival != ArrivalKind.SEND || unresponsive || confirmed ? full : ExceededLimit.untilKnown(queue);
    }

    /** Whether a queue elsewhere has a limit that keeps such messages out, or has yet to report that it has none. */
    boolean mayLimit(DestinationName queue, ArrivalKind arrival) {
        Watch watch = watchOf(queue);
        return (watch.reported.limits(arrival) || watch.reportedMs == Long.MIN_VALUE) && outboxes.canForward();
    }

    long asked() {
        return asked;
    }

    private void hurry(Watch watch, boolean staysQuick) {
        if (staysQuick) {
            watch.quickFromMs = watch.quickUntilMs < journal.nowMs() ? journal.nowMs() : watch.quickFromMs;
            watch.quickUntilMs = journal.nowMs() + CURRENT_MS;
        }
        if (!watch.asking && watch.askedMs <= journal.nowMs() - QUICKEST_POLL_MS) {
            poll(watch);
        }
    }

    /** A binding has appended a move of some messages toward a queue. */
    void onMoved(DestinationName queue, MessageLoad load) {
        if (wholeHere(queue) == null) {
            Watch watch = watchOf(queue);
            journal.whenApplied(() -> {
                watch.moved = watch.moved.plus(load);
                watch.changed = true;
                schedule(watch);
            });
        }
    }

    /** Forgets the queues that are no longer bound. */
    void retainAll(Set<DestinationName> bound) {
        watches.keySet().retainAll(bound);
        polled.removeIf(watch -> watches.get(watch.reported.name()) != watch);
    }

    private void schedule(Watch watch) {
        if (!watch.asking) {
            polled.add(watch);
            nextPollMs = Math.min(nextPollMs, dueMs(watch));
        }
    }

    private long dueMs(Watch watch) {
        return watch.askedMs + (watch.quickUntilMs >= journal.nowMs() ? QUICK_POLL_MS : POLL_MS);
    }

    /** When {@link #run} is due without any other event. */
    long nextDueMs() {
        return nextPollMs == Long.MAX_VALUE ? nextPollMs : Math.max(nextPollMs, journal.nowMs());
    }

    void run() {
        if (journal.nowMs() < nextPollMs) {
            return;
        }
        List<Watch> candidates = List.copyOf(polled);
        polled.clear();
        nextPollMs = Long.MAX_VALUE;
        for (Watch each : candidates) {
            if (dueMs(each) <= journal.nowMs() + QUICK_POLL_MS / 2) { // together, to visit the set less often
                poll(each);
            } else {
                schedule(each);
            }
        }
    }

    private void poll(Watch watch) {
        DestinationName queue = watch.reported.name();
        Destination outbox = outboxes.existingOutboxOf(queue);
        MessageLoad arrived = outbox == null ? watch.moved : watch.moved.minus(outbox.backlog());
        polled.remove(watch);
        watch.asking = true;
        long number = ++asked;
        watch.askedMs = journal.nowMs();
        watch.changed = outboxes.isForwardingTo(queue);
        shell.forwarder().orElseThrow().readFullestQueuePartition(queue, row -> {
            watch.asking = false;
            watch.reportedMs = journal.nowMs();
            watch.reportNumber = number;
            watch.reflected = arrived;
            // A missing queue is about to be created, and one that did not respond keeps its settings.
            watch.reported = row.map(cells -> Backlog.parse(queue, cells))
                    .orElse(new Backlog(queue, watch.reported.settings(), MessageLoad.NONE));
            boolean mayBeFull = watch.reported.limits(ArrivalKind.SEND)
                    && watch.reported.load().count() > 0;
            if (watch.changed || mayBeFull || watch.quickUntilMs >= journal.nowMs()) {
                schedule(watch);
            }
        });
    }
}
