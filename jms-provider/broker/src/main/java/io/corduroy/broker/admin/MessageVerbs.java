package io.corduroy.broker.admin;

import io.corduroy.broker.attachment.RequestRefused;
import io.corduroy.broker.delivery.DeliveryPort;
import io.corduroy.broker.delivery.Dispatcher;
import io.corduroy.broker.destination.DestinationPlacement;
import io.corduroy.broker.destination.OutboxMover;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.journal.PartitionContext;
import io.corduroy.broker.record.DelayedChange;
import io.corduroy.broker.record.MoveReason;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.message.DelayedScan;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.destination.SubscriptionAddress;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.LaneRange;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Purges, moves and retries the messages of a queue or durable subscription on one partition. */
final class MessageVerbs {
    private final PartitionContext context;
    private final int partition;
    private final PartitionState state;
    private final Journal journal;
    private final Dispatcher dispatcher;
    private final DeliveryPort port;
    private final IncrementalTasks chores;
    private final AdminTables tables;
    private final DestinationPlacement placement;
    private final OutboxMover outboxes;
    private final DestinationParts parts;
    private final DestinationVerbs destinations;

    MessageVerbs(
            PartitionContext context, DestinationParts parts, IncrementalTasks chores, DestinationVerbs destinations) {
        this.context = context;
        this.partition = context.partition();
        this.state = context.state();
        this.journal = context.journal();
        this.dispatcher = parts.dispatcher();
        this.port = parts.port();
        this.chores = chores;
        this.parts = parts;
        this.tables = parts.tables();
        this.placement = parts.placement();
        this.outboxes = parts.outboxes();
        this.destinations = destinations;
    }

    /** The task of a purge that is no step of an operation. */
    IncrementalTasks.SteppedTask purge(AdminCall call) throws RequestRefused {
        if (call.request().flag(AdminArgument.DELAYED_ONLY)) {
            return changeDelayed(call, DelayedChange.Action.DELETE);
        }
        MessageRemoval available = purge(call, count -> respondAffected(call, count));
        if (call.request().flag(AdminArgument.DRY_RUN)) {
            available.onlyCount((ends, count) -> respondAffected(call, count));
        }
        return delayedFirst(call, delayedEnds(call), available);
    }

    /** The task of a move that is no step of an operation. */
    IncrementalTasks.SteppedTask move(AdminCall call) throws RequestRefused {
        return call.request().flag(AdminArgument.DELAYED_ONLY)
                ? changeDelayed(call, DelayedChange.Action.MOVE)
                : move(call, AdminArgument.TO, true);
    }

    /** The delayed messages that a request removes beside the available ones; empty if it leaves them. */
    Optional<DelayedScan.Ends> delayedEnds(AdminCall call) throws RequestRefused {
        if (call.verb() != AdminVerb.MESSAGE_PURGE
                || call.request().flag(AdminArgument.AVAILABLE_ONLY)
                || call.request().count(AdminArgument.LIMIT).isPresent()) {
            return Optional.empty();
        }
        Destination queue = destinations.source(call).destination();
        return state.replays().obstacleToDeleting(queue).isPresent()
                ? Optional.empty()
                : Optional.of(state.delayed().endsOf(queue));
    }

    /** Delayed messages go first, so that they do not become due while a long backlog is purged. */
    IncrementalTasks.SteppedTask delayedFirst(AdminCall call, Optional<DelayedScan.Ends> ends, MessageRemoval available)
            throws RequestRefused {
        if (ends.isEmpty()) {
            return available;
        }
        DelayedRemoval.Order order = new DelayedRemoval.Order(
                destinations.source(call),
                ends.get(),
                DelayedChange.Action.DELETE,
                Optional.empty(),
                count -> chores.add(available.after(count)));
        return new DelayedRemoval(state, journal, parts, chores, call, order);
    }

    /** The task of a request that concerns only delayed messages. */
    DelayedRemoval changeDelayed(AdminCall call, DelayedChange.Action action) throws RequestRefused {
        if (call.request().flag(AdminArgument.AVAILABLE_ONLY)) {
            throw RequestRefused.invalid("\"delayed\" and \"available-only\" exclude each other");
        }
        boolean moves = action == DelayedChange.Action.MOVE;
        Subscription from = destinations.source(call);
        Destination queue = from.destination();
        Optional<String> obstacle = action == DelayedChange.Action.DELIVER
                ? Optional.empty()
                : state.replays().obstacleToDeleting(queue);
        if (obstacle.isPresent()) {
            throw new RequestRefused(ErrorCode.IN_USE, queue.name() + " has " + obstacle.get());
        }
        Optional<DestinationName> to = moves ? Optional.of(targetOf(call, queue, AdminArgument.TO)) : Optional.empty();
        Optional<MoveRoom> room = to.flatMap(local -> roomAt(call, AdminArgument.TO, local));
        MessageRemoval.Outcome outcome =
                to.isPresent() ? respondWhenForwarded(call, to.get(), room) : count -> respondAffected(call, count);
        DelayedRemoval removal = new DelayedRemoval(
                state,
                journal,
                parts,
                chores,
                call,
                new DelayedRemoval.Order(from, state.delayed().endsOf(queue), action, to, outcome));
        return room.map(removal::within).orElse(removal);
    }

    /**
     * One step of a retry: a count by origin, or the move to one queue.
     *
     * @param withinLimits as for a move
     */
    MessageRemoval retry(AdminCall call, boolean withinLimits) throws RequestRefused {
        if (state.replays().isFork(destinations.source(call).destination())) {
            throw RequestRefused.invalid(
                    "a fork holds copies, so a retry would duplicate messages; use \"corduroy message move\"");
        }
        Optional<String> only = call.request()
                .text(AdminArgument.ONLY_TO)
                .map(name -> SubscriptionAddress.parse(name)
                        .map(String::valueOf)
                        .orElseGet(() -> Origin.textOf(new DestinationName(DestinationName.Kind.QUEUE, name))));
        Predicate<Origin> wanted =
                origin -> only.map(origin.destination()::equals).orElse(true);
        if (call.request().flag(AdminArgument.DRY_RUN)) {
            return countRetry(call, wanted);
        }
        if (only.isEmpty()) {
            throw RequestRefused.invalid("a retry on one partition requires dry-run or only-to");
        }
        return move(call, AdminArgument.ONLY_TO, withinLimits).restrictTo(wanted);
    }

    /** Counts by origin. If the request names one queue, its row also says how many messages would not fit there. */
    private MessageRemoval countRetry(AdminCall call, Predicate<Origin> wanted) throws RequestRefused {
        Destination from = destinations.source(call).destination();
        Optional<MoveRoom> room = call.request()
                .text(AdminArgument.ONLY_TO)
                .map(name -> new DestinationName(DestinationName.Kind.QUEUE, name))
                .filter(target -> !target.isOutbox() && call.link().isInternal())
                .map(target -> outboxes.canForward() ? outboxes.localNameFor(from, target) : target)
                .flatMap(local -> roomAt(call, AdminArgument.ONLY_TO, local));
        OriginCounts counts = new OriginCounts();
        MessageRemoval counting = purge(call, none -> {})
                .onlyCount((ends, fitting) ->
                        call.respond(counts.rows(room.map(MoveRoom::skipped).orElse(0L))))
                .restrictTo(origin -> {
                    boolean counted = wanted.test(origin);
                    if (counted) {
                        counts.add(origin);
                    }
                    return counted && room.isPresent(); // without a target, the limit must not end the count
                });
        return room.map(counting::within).orElse(counting);
    }

    MessageRemoval purge(AdminCall call, MessageRemoval.Outcome outcome) throws RequestRefused {
        return purge(call, destinations.source(call), outcome);
    }

    MessageRemoval purge(AdminCall call, Subscription from, MessageRemoval.Outcome outcome) throws RequestRefused {
        return removal(call, from, outcome, new MessageRemoval.Removal() {
            @Override
            public void remove(Subscription subscription, List<LaneRange> ranges) {
                journal.append(
                        ranges,
                        part -> journal.write.acknowledged(subscription.id(), 0, part),
                        journal.fsyncs(subscription.destination()));
            }

            @Override
            public void removeTransient(Subscription subscription, List<LaneRange> ranges) {
                ranges.forEach(range -> state.transientChanges().acknowledge(subscription, range));
            }
        });
    }

    private DestinationName targetOf(AdminCall call, Destination from, AdminArgument goal) throws RequestRefused {
        if (call.request().subscriptionIn(goal).isPresent()) {
            return inboxOrOutbox(call, from);
        }
        DestinationName target =
                new DestinationName(DestinationName.Kind.QUEUE, call.request().required(goal));
        if (target.isOutbox()) {
            throw RequestRefused.invalid(OutboxMover.RESERVED);
        }
        DestinationName to = localQueue(call, from, target, goal);
        if (from.name().equals(to)) {
            throw RequestRefused.invalid("cannot move messages from " + to + " to itself");
        }
        return to;
    }

    /** The administration service has found the inbox of the target subscription, and has created it. */
    private DestinationName inboxOrOutbox(AdminCall call, Destination from) throws RequestRefused {
        DestinationName inbox =
                new DestinationName(DestinationName.Kind.QUEUE, call.address().inbox());
        if (!call.link().isInternal() || !inbox.isInbox() || !outboxes.canForward()) {
            throw RequestRefused.invalid("a move to a subscription must be sent to partition 0");
        }
        if (placement.isHere(inbox) && state.destination(inbox) == null) {
            throw new RequestRefused(ErrorCode.SUBSCRIPTION_UNKNOWN, "the target subscription was deleted");
        }
        return outboxes.localQueueFor(from, inbox);
    }

    /** Empty for a subscription, which takes moved messages beyond its limits. */
    private Optional<MoveRoom> roomAt(AdminCall call, AdminArgument goal, DestinationName local) {
        DestinationName target =
                new DestinationName(DestinationName.Kind.QUEUE, call.request().required(goal));
        return call.request().subscriptionIn(goal).isPresent()
                ? Optional.empty()
                : Optional.of(new MoveRoom(context, parts, chores, target, local));
    }

    private MessageRemoval.Outcome respondWhenForwarded(AdminCall call, DestinationName to, Optional<MoveRoom> room) {
        return count -> outboxes.whenForwarded(
                to,
                stuck -> stuck.ifPresentOrElse(
                        why -> call.fail(ErrorCode.INTERNAL, why),
                        () -> call.respond(List.of(tables.moved(
                                call.verb(),
                                count,
                                room.map(MoveRoom::skipped).orElse(0L),
                                room.map(MoveRoom::detail).orElse(""))))));
    }

    /** @param withinLimits false for a step of an atomic operation, which is used only for a target without limits */
    MessageRemoval move(AdminCall call, AdminArgument goal, boolean withinLimits) throws RequestRefused {
        Subscription source = destinations.source(call);
        Destination from = source.destination();
        DestinationName to = targetOf(call, from, goal);
        if (dispatcher.of(source).isWithholding()) {
            throw new RequestRefused(
                    ErrorCode.IN_USE,
                    from.name()
                            + " is waiting for its consumers to reconnect, which may be processing these messages; retry after delivery.grace-period");
        }

        // The messages of a stray queue partition are in their queue already.
        Optional<MoveRoom> room = withinLimits
                        && !(from.isQueue()
                                && from.name().name().equals(call.request().required(goal)))
                ? roomAt(call, goal, to)
                : Optional.empty();
        MessageRemoval removal =
                removal(call, source, respondWhenForwarded(call, to, room), new MessageRemoval.Removal() {
                    @Override
                    public void remove(Subscription subscription, List<LaneRange> ranges) {
                        outboxes.move(MoveReason.COMMAND, subscription, ranges, List.of(), to);
                    }

                    @Override
                    public void removeTransient(Subscription subscription, List<LaneRange> ranges) {
                        outboxes.move(MoveReason.COMMAND, subscription, List.of(), ranges, to);
                    }
                });
        return room.map(removal::within).orElse(removal);
    }

    /** Only the administration service moves to other partitions: it has checked that the target exists. */
    private DestinationName localQueue(AdminCall call, Destination from, DestinationName target, AdminArgument goal)
            throws RequestRefused {
        boolean missingOrTemporary = placement.isHere(target) && state.destination(target) == null;
        // The records of a fork name its source, where a later retry would duplicate them.
        boolean leavesFork = state.replays().isFork(from)
                && outboxes.canForward()
                && !from.name().equals(target);
        if (call.link().isInternal() && outboxes.canForward() && !missingOrTemporary) {
            if (leavesFork) {
                return outboxes.openFrom(from.name(), target);
            }
            return from.name().equals(target) ? outboxes.open(target) : outboxes.localQueueFor(from, target);
        }
        requireHere(target);
        Destination local = destinations.destination(call, goal);
        if (local.hasLayout()) {
            throw RequestRefused.invalid("a move to " + target + " must be sent to partition 0");
        }
        if (leavesFork && local.name().kind().isTemporary()) {
            throw RequestRefused.invalid("the messages of a fork cannot be moved to a temporary queue");
        }
        return leavesFork ? outboxes.openFrom(from.name(), target) : local.name();
    }

    void respondAffected(AdminCall call, long count) {
        call.respond(List.of(tables.affected(call.verb(), count)));
    }

    private void requireHere(DestinationName target) throws RequestRefused {
        if (!placement.isHere(target) && state.destination(target) == null) { // otherwise it has a queue partition here
            throw RequestRefused.invalid(target + " lives on partition " + placement.partitionOf(target)
                    + ", the messages on partition " + partition
                    + ": only the administration service moves them between partitions, and not to a temporary queue");
        }
    }

    private MessageRemoval removal(
            AdminCall call, Subscription from, MessageRemoval.Outcome applied, MessageRemoval.Removal removal)
            throws RequestRefused {
        MessageRemoval.Outcome outcome = count -> journal.whenApplied(() -> applied.onRemoved(count));
        return new MessageRemoval(
                        from, call.selector(), call.request().limit(), port, dispatcher, chores, removal, outcome)
                .among(ChosenMessages.of(call, from.destination(), false));
    }
}
