package io.corduroy.server.operation;

import io.corduroy.client.engine.ClientEngine;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.admin.VerbSpec;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.destination.SubscriptionAddress;
import io.corduroy.protocol.value.ErrorCode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/** One administrative request, carried out as requests to the partitions and queue partitions concerned. */
public final class AdminOperation {
    private static final String NAME = AdminArgument.NAME.key();

    private final ClientEngine engine;
    private final Completion<List<Map<String, String>>> completion;

    private final AdminSteps steps;
    private Timer timer = (delayMs, task) -> task.run();

    /** Runs a task later, on the engine's thread. */
    @FunctionalInterface
    public interface Timer {
        /** Runs the task after a delay. */
        void schedule(long delayMs, Runnable task);
    }

    /** An operation that has not started. The engine is one of the node's own clients. */
    public AdminOperation(ClientEngine engine, Completion<List<Map<String, String>>> completion) {
        this.engine = engine;
        this.completion = completion;
        this.steps = new AdminSteps(engine, completion);
    }

    /** Lets the operation pause while it waits for clients. */
    public AdminOperation withTimer(Timer given) {
        timer = given;
        return this;
    }

    /**
     * Whether a request needs a dedicated client, so that partitions can tell its steps from those of other requests.
     */
    public static boolean needsOwnClient(AdminRequest request) {
        return switch (request.verb()) {
            case QUEUE_ALTER, TOPIC_ALTER -> request.namesLayout();
            case QUEUE_DELETE, TOPIC_DELETE -> !request.flag(AdminArgument.FORCE);
            default -> false;
        };
    }

    /** Carries out any request but those about the cluster. */
    public void execute(AdminRequest request) {
        AdminVerb verb = request.verb();
        switch (VerbSpec.of(verb).route()) {
            case EACH_LOG, SERVICE -> steps.askAll(verb, request.arguments(), completion::onDone);
            case MERGED_LIST ->
                steps.askAll(verb, request.arguments(), rows -> steps.finish(ListRows.merge(request, rows)));
            case EACH_QUEUE_PARTITION -> askQueuePartitions(request);
            case STEPS -> takeSteps(verb, request);
        }
    }

    private void takeSteps(AdminVerb verb, AdminRequest request) {
        DestinationName name = request.destination();
        switch (verb) {
            case QUEUE_CREATE, TOPIC_CREATE -> new DestinationChanges(steps, request, timer).create(name);
            case QUEUE_STAT, TOPIC_STAT ->
                steps.stat(name, found -> steps.finish(List.of(PartitionedRows.merge(found.rows()))));
            case QUEUE_ALTER, TOPIC_ALTER, QUEUE_PAUSE, QUEUE_RESUME -> {
                if (request.subscription().isPresent()) {
                    askQueuePartitions(request);
                } else {
                    exclusively(request, AtomicChanges::alter);
                }
            }
            case QUEUE_DELETE, TOPIC_DELETE -> exclusively(request, AtomicChanges::delete);
            case SUBSCRIPTION_CREATE -> exclusively(request, AtomicChanges::createSubscription);
            case SUBSCRIPTION_DELETE -> exclusively(request, AtomicChanges::deleteSubscription);
            case SUBSCRIPTION_STAT -> steps.statHome(name, new PartitionedSubscription(steps, request)::stat);
            case TOPIC_BIND, TOPIC_UNBIND ->
                RoutingSteps.changeBinding(steps, request, step -> new AdminOperation(engine, step).withTimer(timer));
            case TOPIC_LAYOUT -> readLayouts(request);
            case MESSAGE_PURGE, MESSAGE_DELIVER ->
                steps.stat(name, queue -> remove(request, name, queue.queuePartitions()));
            case MESSAGE_MOVE -> moveTo(request, request.required(AdminArgument.TO));
            case QUEUE_REWIND, SUBSCRIPTION_REWIND, QUEUE_FORK -> replay(request, name);
            case STREAM_TRIM -> steps.statHome(name, stream -> trim(request, stream));
            case MESSAGE_TRACE -> steps.askAll(verb, request.arguments(), rows -> steps.finish(TraceRows.merge(rows)));
            case MESSAGE_RETRY ->
                new DeadLetterRetry(request, step -> new AdminOperation(engine, step), completion).start();
            case CONNECTION_CLOSE -> executeOnConnections(request, List.of());
            default -> throw new IllegalStateException(verb + " declares steps, but has none");
        }
    }

    private void readLayouts(AdminRequest request) {
        Map<String, String> arguments = new LinkedHashMap<>(request.arguments());
        arguments.remove(AdminArgument.PARTITION.key());
        Optional<Long> only = request.text(AdminArgument.PARTITION)
                .map(Long::valueOf)
                .or(() -> request.text(AdminArgument.NAME).map(topic -> (long) engine.partitionOfName(topic)));
        if (only.isEmpty()) {
            steps.askAll(request.verb(), arguments, steps::finish);
        } else if (only.get() >= 1 && only.get() <= engine.partitions().size()) {
            steps.ask(Recipient.on(only.get().intValue()), request.verb(), arguments, steps::finish);
        } else {
            completion.onFailed(Failure.invalid("there is no log partition " + only.get()));
        }
    }

    /** Returns the rows of all partitions, for {@link ListRows#merge}. */
    public void collect(AdminRequest request) {
        steps.askAll(request.verb(), request.arguments(), steps::finish);
    }

    /** Carries out an alteration that unsets settings, provided that none of them was set by a command. */
    public void followRules(AdminRequest alteration) {
        exclusively(alteration, AtomicChanges::followRules);
    }

    /** A change of a destination or its subscriptions, which waits for earlier ones. */
    private void exclusively(AdminRequest request, BiConsumer<AtomicChanges, DestinationName> change) {
        DestinationName name = request.destination();
        atomically(
                name,
                AtomicAttempt.Lock.CHANGE,
                attempt -> change.accept(new AtomicChanges(attempt, request, timer), name));
    }

    private void atomically(DestinationName name, AtomicAttempt.Lock lock, Consumer<AtomicAttempt> work) {
        new AtomicAttempt.Order(steps, name, lock, work).start();
    }

    private void replay(AdminRequest request, DestinationName name) {
        if (request.flag(AdminArgument.DRY_RUN) || request.flag(AdminArgument.CHECK)) {
            steps.statHome(name, new ReplayOperation(engine, request, completion)::start);
            return;
        }
        // Two forks could both prepare the creation of the same queue, so a fork locks the new name at its home.
        boolean forks = request.verb() == AdminVerb.QUEUE_FORK;
        atomically(
                forks ? queue(request.required(AdminArgument.FORK_NAME)) : name,
                AtomicAttempt.Lock.changeIf(forks),
                attempt -> attempt.steps()
                        .statHome(
                                name,
                                source -> new ReplayOperation(
                                                engine, request, attempt.steps().completion())
                                        .start(source, attempt)));
    }

    /**
     * Deletes a durable subscription on all queue partitions, if its first queue partition is on the partition that
     * asks.
     */
    public void unsubscribe(AdminRequest deletion, int partition, String ticket) {
        new Unsubscription(steps, deletion, partition, ticket).start();
    }

    /** Creates the missing queue partitions of a destination. */
    public void openQueuePartitions(DestinationName name) {
        steps.openQueuePartitions(name, () -> steps.finish(List.of()));
    }

    /** Sends a request to one partition. */
    public void executeAt(int partition, AdminRequest request) {
        steps.ask(Recipient.on(partition), request.verb(), request.arguments(), completion::onDone);
    }

    /**
     * Closes a connection on every partition, or collects the rows of a list of connections for {@link ListRows#merge}.
     *
     * @param ofNodes the rows that the nodes returned for the same request
     */
    public void executeOnConnections(AdminRequest request, List<Map<String, String>> ofNodes) {
        steps.askAll(request.verb(), request.arguments(), rows -> {
            rows.addAll(0, ofNodes);
            if (request.verb().isList()) {
                completion.onDone(rows);
            } else if (rows.isEmpty()) {
                completion.onFailed(Failure.invalid("unknown connection \"" + request.required(AdminArgument.CONNECTION)
                        + "\"; see \"corduroy connection list\""));
            } else {
                completion.onDone(List.of());
            }
        });
    }

    private static DestinationName queue(String name) {
        return new DestinationName(DestinationName.Kind.QUEUE, name);
    }

    /** Collects the rows of all queue partitions of the verb's queue or topic. */
    void askQueuePartitions(AdminRequest request) {
        steps.stat(request.destination(), found -> {
            Runnable ask =
                    () -> steps.askEach(found.queuePartitions(), request.verb(), request.arguments(), steps::finish);
            if (found.layout().isExplicit()
                    && found.rows().size() <= found.others().size()) {
                steps.openQueuePartitions(found.name(), ask); // its creation was interrupted
            } else {
                ask.run();
            }
        });
    }

    private void trim(AdminRequest request, DestinationInfo stream) {
        List<Recipient> queuePartitions = stream.queuePartitions();
        String only = request.text(AdminArgument.REWIND_PARTITION).orElse(null);
        if (only != null) {
            int number = only.matches("[0-9]{1,9}") ? Integer.parseInt(only) : Integer.MAX_VALUE;
            if (number >= queuePartitions.size()) {
                steps.refuse(
                        ErrorCode.DESTINATION_UNKNOWN,
                        stream.name(),
                        "has no partition " + only + "; stream-partition must be from 0 to "
                                + (queuePartitions.size() - 1));
                return;
            }
            queuePartitions = List.of(queuePartitions.get(number));
        }
        if (queuePartitions.size() > 1 && request.required(AdminArgument.BEFORE).matches("[0-9]+")) {
            steps.refuse(
                    ErrorCode.INVALID_ARGUMENT,
                    stream.name(),
                    "has " + queuePartitions.size()
                            + " partitions, each with its own offsets; give stream-partition or a time");
            return;
        }
        (request.flag(AdminArgument.DRY_RUN) ? steps : steps.changing())
                .askEach(queuePartitions, request.verb(), request.arguments(), steps::finish);
    }

    /** Returns the row of the home, with the highest number of messages and of bytes that any queue partition has. */
    public void statFullestQueuePartition(DestinationName name) {
        steps.stat(name, found -> steps.finish(List.of(PartitionedRows.fullest(found.rows()))));
    }

    /**
     * As {@link #confirmHome}, for a queue partition on a partition. An added partition first gets a topic's wildcard
     * subscribers.
     */
    public void confirmQueuePartition(DestinationName name, int partition, boolean create) {
        if (name.kind() == DestinationName.Kind.TOPIC && partition > engine.hashModulus()) {
            new WildcardCoverage(steps, timer, name, partition).await(() -> confirmHome(name, create));
        } else {
            confirmHome(name, create);
        }
    }

    /** Moves the messages of the verb's queue or subscription to another. */
    void moveTo(AdminRequest request, String target) {
        Optional<SubscriptionAddress> subscription = SubscriptionAddress.parse(target);
        if (subscription.isEmpty()) {
            steps.stat(request.destination(), from -> steps.stat(queue(target), to -> move(request, from, to)));
        } else if (subscription.equals(request.subscription())) {
            completion.onFailed(Failure.invalid(target + " is both source and target"));
        } else {
            steps.stat(
                    request.destination(),
                    from -> openInbox(target, inbox -> {
                        Map<String, String> arguments = new LinkedHashMap<>(request.arguments());
                        arguments.put(AdminRequest.INBOX, inbox);
                        removeInTurn(
                                steps.removing(request),
                                new AdminRequest(request.verb(), arguments),
                                from.queuePartitions(),
                                List.of());
                    }));
        }
    }

    private void openInbox(String subscription, Consumer<String> then) {
        Completion<List<Map<String, String>>> found = completion.after(rows -> {
            String inbox = AdminColumn.INBOX.textIn(rows.get(0));
            if (inbox.isEmpty()) {
                completion.onFailed(Failure.invalid(
                        subscription + " takes no messages: " + AdminColumn.DETAIL.textIn(rows.get(0))));
            } else {
                engine.openDestination(queue(inbox), true, completion.after(open -> then.accept(inbox)));
            }
        });
        new AdminOperation(engine, found).execute(AdminRequest.statOf(subscription));
    }

    /** If a queue does not extend to a partition, moves its messages from there into the queue and deletes what is left. */
    public void removeStrayQueuePartition(String name, int partition) {
        steps.statHome(queue(name), queue -> {
            QueueLayout layout = queue.layout();
            if (layout.isExplicit()
                    ? layout.partitionOf(0) == partition
                    : layout.partitions().contains(partition)) {
                steps.finish(List.of());
                return;
            }
            steps.ask(
                    Recipient.on(partition),
                    AdminVerb.MESSAGE_MOVE,
                    Map.of(AdminArgument.FROM.key(), name, AdminArgument.TO.key(), name),
                    moved -> steps.ask(
                            Recipient.on(partition), AdminVerb.QUEUE_DELETE, Map.of(NAME, name), steps::finish));
        });
    }

    /**
     * Returns the settings at a destination's home. An alteration without changes goes first: it proves that the responding node
     * still leads the home, and cancels announced changes.
     *
     * @param create whether to create a missing queue, or gathered topic, first
     */
    public void confirmHome(DestinationName name, boolean create) {
        Recipient home = steps.homeOf(name);
        Runnable confirm = () -> steps.ask(
                home,
                name.kind().isQueue() ? AdminVerb.QUEUE_ALTER : AdminVerb.TOPIC_ALTER,
                AdminSteps.named(name),
                altered -> steps.statHome(name, found -> steps.finish(List.of(found.settings()))));
        boolean queue = name.kind() == DestinationName.Kind.QUEUE;
        if (create && !name.kind().isTemporary()) {
            steps.askEach(
                    List.of(home),
                    queue ? AdminVerb.QUEUE_CREATE : AdminVerb.TOPIC_CREATE,
                    queue
                            ? AdminSteps.named(name)
                            : Map.of(NAME, name.name(), DestinationSetting.LAYOUT.key(), QueueLayout.GATHERED),
                    Set.of(ErrorCode.DESTINATION_CONFLICT, ErrorCode.RESOURCE_EXHAUSTED, ErrorCode.INVALID_ARGUMENT),
                    created -> confirm.run());
        } else {
            confirm.run();
        }
    }

    private void move(AdminRequest request, DestinationInfo from, DestinationInfo to) {
        if (from.name().equals(to.name())) {
            steps.refuse(ErrorCode.INVALID_ARGUMENT, from.name(), "is both source and target");
            return;
        }
        boolean canForward = !AdminColumn.KIND.textIn(to.rows().get(0)).startsWith("temporary");
        IntPredicate reaches =
                partition -> canForward || to.layout().partitions().contains(partition);
        for (Map<String, String> queuePartition : from.rows()) {
            int partition = (int) AdminColumn.PARTITION.numberIn(queuePartition);
            if (!reaches.test(partition)
                    && (AdminColumn.MESSAGES.numberIn(queuePartition) > 0
                            || request.subscription().isPresent())) {
                steps.refuse(
                        ErrorCode.INVALID_ARGUMENT,
                        to.name(),
                        "is on partitions " + to.layout().partitions() + ", but there are messages on partition "
                                + partition
                                + ": to a temporary queue, they are moved within a partition only");
                return;
            }
        }
        List<Recipient> sources = from.queuePartitions().stream()
                .filter(each -> reaches.test(each.partition()))
                .toList();
        // A target with limits is filled from one queue partition at a time, under a lock. Concurrent steps, or
        // another move, would each count the same free room.
        Runnable move = to.isLimited()
                ? () -> atomically(
                        to.name(),
                        AtomicAttempt.Lock.ROOM,
                        turn -> removeInTurn(turn.once().removing(request), request, sources, List.of()))
                : () -> remove(request, from.name(), sources);
        if (to.others().isEmpty()) {
            move.run();
        } else {
            steps.openQueuePartitions(to.name(), move);
        }
    }

    private void remove(AdminRequest request, DestinationName queue, List<Recipient> queuePartitions) {
        if (request.flag(AdminArgument.DRY_RUN)) {
            removeInTurn(steps, request, queuePartitions, List.of());
            return;
        }
        // Delayed messages have no sequences, so a prepared step could not record which of them it takes.
        // Messages that the request names need no prepared step, because repeating the request takes no others.
        // A prepared step cannot name a subscription either.
        if (queuePartitions.size() < 2
                || request.subscription().isPresent()
                || request.text(AdminArgument.MESSAGES).isPresent()
                || request.verb() == AdminVerb.MESSAGE_DELIVER
                || request.flag(AdminArgument.DELAYED_ONLY)) {
            removeInTurn(steps.removing(request), request, queuePartitions, List.of());
            return;
        }
        long limit = request.limit();
        atomically(
                queue,
                AtomicAttempt.Lock.NONE,
                attempt -> new AtomicChanges(attempt, request, timer).remove(queuePartitions, limit));
    }

    /** Takes messages from one queue partition after the other, up to the limit. */
    private static void removeInTurn(
            AdminSteps steps,
            AdminRequest request,
            List<Recipient> queuePartitions,
            List<Map<String, String>> earlier) {
        long left = request.limit() - AdminColumn.AFFECTED.sumOf(earlier) - AdminColumn.SKIPPED.sumOf(earlier);
        if (queuePartitions.isEmpty() || left <= 0) {
            steps.finish(List.of(PartitionedRows.affected(request.verb(), earlier)));
            return;
        }
        Map<String, String> arguments = new LinkedHashMap<>(request.arguments());
        arguments.replace(AdminArgument.LIMIT.key(), String.valueOf(left));
        steps.askEach(
                queuePartitions.subList(0, 1),
                request.verb(),
                arguments,
                rows -> removeInTurn(
                        steps,
                        request,
                        queuePartitions.subList(1, queuePartitions.size()),
                        Stream.concat(earlier.stream(), rows.stream()).toList()));
    }
}
