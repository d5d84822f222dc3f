package io.corduroy.broker.admin;

import io.corduroy.broker.access.Permissions;
import io.corduroy.broker.access.VerbRules;
import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.connection.AttachedClients;
import io.corduroy.broker.delivery.DeliveryPort;
import io.corduroy.broker.delivery.Dispatcher;
import io.corduroy.broker.destination.Deletions;
import io.corduroy.broker.destination.DurableSelectors;
import io.corduroy.broker.destination.LayoutFence;
import io.corduroy.broker.destination.Outboxes;
import io.corduroy.broker.destination.Placement;
import io.corduroy.broker.destination.WildcardTopics;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.port.Effects;
import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.broker.record.MoveReason;
import io.corduroy.broker.record.StreamSettings;
import io.corduroy.broker.replay.ReplayService;
import io.corduroy.broker.replay.Response;
import io.corduroy.broker.state.Destination;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.Subscription;
import io.corduroy.broker.stream.StreamReads;
import io.corduroy.broker.stream.StreamSelectors;
import io.corduroy.broker.transaction.XABranches;
import io.corduroy.protocol.AdminArgument;
import io.corduroy.protocol.AdminColumn;
import io.corduroy.protocol.AdminRequest;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.BranchId;
import io.corduroy.protocol.BranchState;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationSetting;
import io.corduroy.protocol.ErrorCode;
import io.corduroy.protocol.InvalidArgumentException;
import io.corduroy.protocol.LaneRange;
import io.corduroy.protocol.Origin;
import io.corduroy.protocol.ShareLayout;
import io.corduroy.protocol.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.selector.Selector;
import io.corduroy.selector.SelectorException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Carries out administrative requests on one partition. */
public final class Administration {
    private final int partition;
    private final PartitionState state;
    private final Journal journal;
    private final AttachedClients clients;
    private final Dispatcher dispatcher;
    private final DeliveryPort port;
    private final IncrementalTasks chores;
    private final AdminTables tables;
    private final ClientTables clientTables;
    private final TransactionTable transactions;
    private final XABranches branches;
    private final Placement placement;
    private final Deletions deletions;
    private final LayoutFence fence;
    private final StreamTables streams;
    private final LayoutChanges layouts;
    private final Outboxes outboxes;
    private final PolicyReplication policies;
    private final ReplayService replays;
    private final Effects shell;

    public Administration(
            int partition,
            PartitionState state,
            Journal journal,
            AttachedClients clients,
            Dispatcher dispatcher,
            DeliveryPort port,
            IncrementalTasks chores,
            AdminTables tables,
            TransactionTable transactions,
            XABranches branches,
            Placement placement,
            Deletions deletions,
            LayoutFence fence,
            Outboxes outboxes,
            PolicyReplication policies,
            StreamReads reads,
            ReplayService replays,
            Effects shell) {
        this.partition = partition;
        this.state = state;
        this.journal = journal;
        this.clients = clients;
        this.dispatcher = dispatcher;
        this.port = port;
        this.chores = chores;
        this.tables = tables;
        this.clientTables = new ClientTables(partition, clients);
        this.transactions = transactions;
        this.branches = branches;
        this.placement = placement;
        this.deletions = deletions;
        this.fence = fence;
        this.streams = new StreamTables(partition, dispatcher, reads);
        this.layouts = new LayoutChanges(state, journal, clients, placement, shell);
        this.outboxes = outboxes;
        this.policies = policies;
        this.replays = replays;
        this.shell = shell;
    }

    /** A request that cannot be done. */
    private static final class Refused extends Exception {
        private static final long serialVersionUID = 1L;
        final ErrorCode code;

        Refused(ErrorCode code, String text) {
            super(text);
            this.code = code;
        }
    }

    /** Whom to answer what. */
    private record Asked(
            AttachedClient.LinkSide link,
            long requestId,
            AdminRequest request,
            ShareAddress address,
            UnaryOperator<List<Map<String, String>>> filter) {
        AdminVerb verb() {
            return request.verb();
        }
    }

    public void onAdmin(AttachedClient client, ClientFrame.Admin command) {
        try {
            Map<String, String> arguments = new LinkedHashMap<>(command.arguments());
            ShareAddress address = ShareAddress.takeFrom(arguments);
            AdminRequest request = AdminVerb.named(command.verb()).parse(arguments);
            Optional<String> denial = AdminAccess.denial(state, client, request, journal.nowMs());
            if (denial.isPresent()) {
                throw new Refused(ErrorCode.NOT_AUTHORIZED, denial.get());
            }
            Permissions user = client.access.permissions(state);
            execute(new Asked(
                    client.link,
                    command.requestId(),
                    VerbRules.beforeFilter(user, request),
                    address,
                    rows -> VerbRules.filter(user, request, rows)));
        } catch (InvalidArgumentException e) {
            client.link.failed(command.requestId(), ErrorCode.INVALID_ARGUMENT, String.valueOf(e.getMessage()));
        } catch (Refused e) {
            client.link.failed(command.requestId(), e.code, String.valueOf(e.getMessage()));
        }
    }

    private void execute(Asked asked) throws Refused, InvalidArgumentException {
        switch (asked.verb()) {
            case QUEUE_CREATE -> createDestination(asked, DestinationName.Kind.QUEUE);
            case TOPIC_CREATE -> createDestination(asked, DestinationName.Kind.TOPIC);
            case QUEUE_ALTER, TOPIC_ALTER -> alter(asked, asked.request().settings());
            case QUEUE_PAUSE -> alter(asked, Map.of(DestinationSetting.PAUSED.key(), "true"));
            case QUEUE_RESUME -> alter(asked, Map.of(DestinationSetting.PAUSED.key(), "false"));
            case QUEUE_DIAGNOSE ->
                answer(asked, tables.diagnosis(destination(asked, AdminArgument.NAME), journal.nowMs()));
            case CONNECTION_LIST -> answer(asked, clientTables.connections());
            case CONNECTION_CLOSE -> closeConnection(asked);
            case CONSUMER_LIST ->
                answer(asked, clientTables.consumers(asked.request(), pattern(asked), journal.nowMs()));
            case QUEUE_DELETE, TOPIC_DELETE -> delete(asked);
            case QUEUE_LIST, TOPIC_LIST -> listDestinations(asked);
            case QUEUE_STAT, TOPIC_STAT -> statDestination(asked);
            case TOPIC_LAYOUT -> answer(asked, layouts.rows(asked.request().text(AdminArgument.NAME)));
            case STREAM_OFFSETS, STREAM_LAG ->
                streams.respond(
                        asked.request(), destination(asked, AdminArgument.NAME), asked.link(), asked.requestId());
            case SUBSCRIPTION_LIST -> listSubscriptions(asked);
            case SUBSCRIPTION_CREATE -> createSubscription(asked);
            case SUBSCRIPTION_DELETE -> deleteSubscription(asked);
            case SUBSCRIPTION_STAT -> statSubscription(asked);
            case MESSAGE_PURGE -> chores.add(purge(asked, count -> answerAffected(asked, count)));
            case MESSAGE_MOVE -> chores.add(move(asked, AdminArgument.FROM, AdminArgument.TO));
            case QUEUE_REWIND, QUEUE_FORK ->
                replays.replay(
                        asked.request(),
                        destination(asked, AdminArgument.NAME).subscriptions().get(0),
                        response(asked));
            case SUBSCRIPTION_REWIND -> replays.replay(asked.request(), subscription(asked), response(asked));
            case MESSAGE_TRACE -> replays.trace(asked.request(), response(asked));
            case MESSAGE_RETRY -> chores.add(retry(asked));
            case TRANSACTION_LIST -> answer(asked, transactions.rows(limit(asked), journal.nowMs()));
            case TRANSACTION_COMMIT, TRANSACTION_ROLLBACK -> decide(asked);
            case TRANSACTION_FORGET -> forget(asked);
            case NODE_STAT -> answer(asked, List.of(tables.partition(asked.verb())));
            case GROUP_LIST, GROUP_DESCRIBE, GROUP_DELETE, GROUP_RESET ->
                throw new Refused(
                        ErrorCode.UNSUPPORTED_VERSION, "group commands require protocol version 2 and cluster level 2");
            case NODE_BACKUP -> backUp(asked);
            case ACL_STATUS,
                    ACL_LIST,
                    ACL_GRANT,
                    ACL_REVOKE,
                    ACL_ASSIGN,
                    ACL_UNASSIGN,
                    ACL_LIMIT,
                    ACL_ENABLE,
                    ACL_DISABLE -> policies.onRequest(asked.request(), asked.link(), asked.requestId());
            case CLUSTER_STATUS,
                    CLUSTER_PARTITIONS,
                    CLUSTER_DRAIN,
                    CLUSTER_MOVE,
                    CLUSTER_REBALANCE,
                    CLUSTER_JOIN,
                    CLUSTER_LEAVE,
                    CLUSTER_UPGRADE,
                    CLUSTER_SETTINGS,
                    CLUSTER_GROW,
                    CLUSTER_REPLICATION_FACTOR,
                    CLUSTER_MOVES ->
                throw new Refused(ErrorCode.INVALID_ARGUMENT, "cluster commands must be sent to partition 0");
        }
    }

    private Response response(Asked asked) {
        return new Response(
                asked.verb(),
                rows -> answer(asked, rows),
                (code, text) -> asked.link().failed(asked.requestId(), code, text));
    }

    private void answer(Asked asked, List<Map<String, String>> rows) {
        asked.link()
                .send(new ServerFrame.Rows(
                        partition, asked.requestId(), asked.filter().apply(rows)));
    }

    /** All partitions are asked, and copied at one moment: the first one answers for all. */
    private void backUp(Asked asked) {
        if (partition != 1) {
            answer(asked, List.of());
            return;
        }
        shell.backUp(asked.request().required(AdminArgument.LABEL), new Effects.BackupOutcome() {
            @Override
            public void done(String location, List<Long> endPositions) {
                List<Map<String, String>> rows = new ArrayList<>();
                for (long end : endPositions) {
                    rows.add(Map.of(
                            AdminColumn.PARTITION.key(), String.valueOf(rows.size() + 1),
                            AdminColumn.END_POSITION.key(), String.valueOf(end),
                            AdminColumn.DIRECTORY.key(), location));
                }
                answer(asked, rows);
            }

            @Override
            public void failed(String why) {
                asked.link().failed(asked.requestId(), ErrorCode.RESOURCE_EXHAUSTED, why);
            }
        });
    }

    private void closeConnection(Asked asked) {
        List<AttachedClient> found = clientTables.selected(asked.request());
        List<Map<String, String>> rows =
                found.stream().map(clientTables::connection).toList();
        found.forEach(clients::evict);
        journal.whenApplied(() -> answer(asked, rows));
    }

    // Branches of global transactions

    private static BranchId branch(Asked asked) throws Refused {
        try {
            return BranchId.parse(asked.request().required(AdminArgument.BRANCH));
        } catch (InvalidArgumentException e) {
            throw new Refused(ErrorCode.INVALID_ARGUMENT, String.valueOf(e.getMessage()));
        }
    }

    private void decide(Asked asked) throws Refused {
        if (!branches.mayDecideByHand()) {
            throw new Refused(
                    ErrorCode.RESOURCE_EXHAUSTED,
                    "too many heuristic outcomes are stored; forget those whose transaction managers no longer exist");
        }
        boolean commit = asked.verb() == AdminVerb.TRANSACTION_COMMIT;
        BranchId branch = branch(asked);
        branches.decide(branch, commit, true, state -> {
            if (state != BranchState.UNKNOWN && state.isCommitted() != commit) {
                asked.link()
                        .failed(
                                asked.requestId(),
                                ErrorCode.INVALID_ARGUMENT,
                                branch + " is " + TransactionTable.word(state) + " already");
            } else {
                answer(asked, transactions.rows(asked.verb(), branch, state));
            }
        });
    }

    private void forget(Asked asked) throws Refused {
        BranchId branch = branch(asked);
        BranchState was = branches.forget(branch);
        journal.whenApplied(() -> answer(asked, transactions.rows(asked.verb(), branch, was)));
    }

    // Destinations

    private void createDestination(Asked asked, DestinationName.Kind kind) throws Refused, InvalidArgumentException {
        DestinationName name = new DestinationName(kind, asked.request().required(AdminArgument.NAME));
        if (state.destination(name) != null) {
            throw new Refused(ErrorCode.DESTINATION_CONFLICT, name + " exists already");
        }
        if (TopicPattern.isWildcardTopic(name)) {
            throw new Refused(ErrorCode.INVALID_ARGUMENT, WildcardTopics.RESERVED);
        }
        Map<String, String> settings = layouts.forCreation(
                name, asked.request().settings(), asked.link().protocolVersion());
        requireValid(name, settings);
        journal.createDestination(name, 0, forLevel(settings));
        journal.doneWhenApplied(asked.link(), asked.requestId());
    }

    private void requireValid(DestinationName name, Map<String, String> settings) throws Refused {
        if (name.isOutbox() || namesOutbox(settings)) {
            throw new Refused(ErrorCode.INVALID_ARGUMENT, Outboxes.RESERVED);
        }
        Optional<String> problem = StreamSettings.problemOf(name, settings);
        if (problem.isPresent()) {
            throw new Refused(ErrorCode.INVALID_ARGUMENT, problem.get());
        }
        boolean spread =
                !settings.getOrDefault(DestinationSetting.PARTITIONS.key(), "1").equals("1");
        boolean stream = Boolean.parseBoolean(settings.getOrDefault(
                DestinationSetting.STREAM.key(), String.valueOf(journal.configured(name).stream())));
        if (spread && name.kind() != DestinationName.Kind.QUEUE && !stream) {
            throw new Refused(
                    ErrorCode.INVALID_ARGUMENT,
                    name + " must have one partition: only queues and streams can be partitioned");
        }
        if (spread && name.kind().isQueue() && "true".equals(settings.get(DestinationSetting.EXCLUSIVE.key()))) {
            throw new Refused(
                    ErrorCode.INVALID_ARGUMENT,
                    name + " cannot be partitioned and exclusive: an exclusive consumer requires a single partition");
        }
    }

    private static boolean namesOutbox(Map<String, String> settings) {
        return settings.values().stream().anyMatch(value -> value.startsWith(DestinationName.OUTBOX_PREFIX));
    }

    /** The settings as the cluster level lets them be recorded. */
    private Map<String, String> forLevel(Map<String, String> settings) throws Refused {
        Map<String, String> recorded = new LinkedHashMap<>(settings);
        if (journal.level() < ClusterLevel.L2 && "true".equals(recorded.remove(DestinationSetting.PAUSED.key()))) {
            throw new Refused(ErrorCode.INVALID_ARGUMENT, ClusterLevel.required("pausing", ClusterLevel.L2));
        }
        if (journal.level() < ClusterLevel.L2 && "true".equals(recorded.remove(DestinationSetting.STREAM.key()))) {
            throw new Refused(ErrorCode.INVALID_ARGUMENT, ClusterLevel.required("a stream", ClusterLevel.L2));
        }
        if (journal.level() < ClusterLevel.L2) {
            ClusterLevel.removeNewerDefaults(recorded);
        }
        return recorded;
    }

    /** Messages and clients depend on a queue's partition count, so changing it replaces the queue. */
    private void alter(Asked asked, Map<String, String> changes) throws Refused, InvalidArgumentException {
        Destination destination = destination(asked, AdminArgument.NAME);
        Map<String, String> settings = destination.settings().toMap();
        String partitions = String.valueOf(destination.settings().partitions());
        Optional<String> problem = StreamSettings.problemOfChange(destination.name(), destination.settings(), changes);
        if (problem.isPresent()) {
            throw new Refused(ErrorCode.INVALID_ARGUMENT, problem.get());
        }
        settings.putAll(changes);
        requireValid(destination.name(), settings);
        boolean sameCount = partitions.equals(settings.get(DestinationSetting.PARTITIONS.key()))
                && destination.settings().layout().equals(ShareLayout.textIn(settings));
        if (asked.link().isInternal()
                && destination.isQueue()
                && changes.containsKey(DestinationSetting.PARTITIONS.key())
                && changes.size() == 1
                && (sameCount || !placement.isHere(destination.name()))) {
            announceRepartitioning(asked, destination);
        } else if (sameCount) {
            fence.cancelChanges(destination);
            journal.append(journal.write.destinationAltered(destination.id(), forLevel(changes)));
            if ("false".equals(changes.get(DestinationSetting.PAUSED.key()))) {
                journal.whenApplied(() -> destination
                        .subscriptions()
                        .forEach(each -> dispatcher.of(each).onResumed()));
            }
            journal.doneWhenApplied(asked.link(), asked.requestId());
        } else if (asked.address().given() && destination.settings().stream() && placement.isHome(destination.name())) {
            layouts.widen(destination, changes);
            journal.doneWhenApplied(asked.link(), asked.requestId());
        } else if (asked.link().isInternal() && destination.isQueue() && journal.level() >= ClusterLevel.L2) {
            deletions.replace(
                    destination,
                    layouts.forReplacement(destination, changes),
                    announcement(destination),
                    asked.link(),
                    asked.requestId());
        } else {
            throw new Refused(
                    ErrorCode.IN_USE,
                    destination.name() + " is partitioned across " + partitions
                            + " partitions for as long as it exists; delete and recreate it");
        }
    }

    private void announceRepartitioning(Asked asked, Destination queue) throws Refused {
        Optional<String> ids = fence.immovableIds(queue);
        if (ids.isPresent()) {
            throw new Refused(ErrorCode.IN_USE, queue.name() + " has " + ids.get());
        }
        fence.announce(asked.link().instance(), queue);
        asked.link().done(asked.requestId());
    }

    private void delete(Asked asked) throws Refused {
        DestinationName share = nameIn(asked, AdminArgument.NAME);
        if (asked.request().flag(AdminArgument.FORCE)) {
            fence.onForcedDeletion(share);
        } else if (fence.isOpening(share)) {
            throw new Refused(ErrorCode.IN_USE, share + " is being opened by a client; try again");
        }
        if (!fence.isOpening(share)) {
            deleteNow(asked);
            return;
        }
        journal.whenApplied(
                () -> { // the share's creation may be appended already
                    try {
                        deleteNow(asked);
                    } catch (Refused e) {
                        asked.link().failed(asked.requestId(), e.code, String.valueOf(e.getMessage()));
                    }
                });
    }

    private void deleteNow(Asked asked) throws Refused {
        Destination destination = destination(asked, AdminArgument.NAME);
        if (asked.request().flag(AdminArgument.FORCE)) {
            Optional<String> needed = state.replays().obstacleToDeleting(destination);
            if (needed.isPresent()) {
                throw new Refused(ErrorCode.IN_USE, destination.name() + " has " + needed.get());
            }
            journal.append(journal.write.destinationDeleted(destination.id()));
            journal.whenApplied(announcement(destination));
            journal.doneWhenApplied(asked.link(), asked.requestId());
        } else if (layouts.couldStrandSends(destination, asked.link().instance())) {
            throw new Refused(
                    ErrorCode.IN_USE,
                    destination.name()
                            + " is partitioned and connected clients may still send to it; stop them, or run \"corduroy cluster upgrade\" first");
        } else {
            deletions.delete(destination, announcement(destination), asked.link(), asked.requestId());
        }
    }

    private Runnable announcement(Destination deleted) {
        return () -> clients.announceDeleted(deleted.id(), deleted.name());
    }

    private static boolean isOfQueues(AdminVerb verb) {
        return switch (verb) {
            case TOPIC_CREATE, TOPIC_DELETE, TOPIC_ALTER, TOPIC_LIST, TOPIC_STAT, STREAM_OFFSETS, STREAM_LAG -> false;
            case SUBSCRIPTION_LIST, SUBSCRIPTION_CREATE, SUBSCRIPTION_DELETE, SUBSCRIPTION_STAT, SUBSCRIPTION_REWIND ->
                false;
            default -> true;
        };
    }

    private static DestinationName nameIn(Asked asked, AdminArgument argument) {
        return new DestinationName(
                isOfQueues(asked.verb()) ? DestinationName.Kind.QUEUE : DestinationName.Kind.TOPIC,
                asked.request().required(argument),
                isAddressed(asked, argument) ? asked.address().share() : 0);
    }

    private static boolean isAddressed(Asked asked, AdminArgument argument) {
        return asked.verb().destinationArgument().equals(Optional.of(argument));
    }

    /** The queue or topic that an argument names: the temporary one only if there is no other. */
    private Destination destination(Asked asked, AdminArgument argument) throws Refused {
        String name = asked.request().required(argument);
        boolean queue = isOfQueues(asked.verb());
        DestinationName lasting = nameIn(asked, argument);
        DestinationName temporary = new DestinationName(
                queue ? DestinationName.Kind.TEMPORARY_QUEUE : DestinationName.Kind.TEMPORARY_TOPIC, name);
        Destination found = state.destination(lasting);
        found = found == null ? state.destination(temporary) : found;
        if (found == null || (isAddressed(asked, argument) && !asked.address().matches(found))) {
            throw new Refused(ErrorCode.DESTINATION_UNKNOWN, lasting + " does not exist");
        }
        Optional<String> tooOld = Placement.versionProblem(found, asked.link().protocolVersion());
        if (tooOld.isPresent()) {
            throw new Refused(ErrorCode.INVALID_ARGUMENT, tooOld.get());
        }
        return found;
    }

    private void listDestinations(Asked asked) {
        boolean queues = isOfQueues(asked.verb());
        List<Destination> found = new ArrayList<>();
        Pattern pattern = pattern(asked);
        state.destinations().forEach(each -> {
            boolean hidden = each.name().isOutbox() && each.waitingCount() == 0;
            if (!hidden
                    && each.isQueue() == queues
                    && pattern.matcher(each.name().name()).matches()) {
                found.add(each);
            }
        });
        List<Map<String, String>> rows = found.stream()
                .sorted(Comparator.comparing(each -> each.name().name()))
                .takeWhile(withinLimit(asked, each -> each.name().withShare(0)))
                .map(each -> tables.destination(asked.verb(), each, OldestMessageSearch.NONE, journal.nowMs()))
                .toList();
        answer(asked, rows);
    }

    /** The shares of a destination or subscription count as one row. */
    private static <T> Predicate<T> withinLimit(Asked asked, Function<T, Object> identity) {
        Set<Object> seen = new HashSet<>();
        return each -> {
            seen.add(identity.apply(each));
            return seen.size() <= limit(asked);
        };
    }

    private static long limit(Asked asked) {
        return asked.request().count(AdminArgument.LIMIT).orElse(Long.MAX_VALUE);
    }

    private static Pattern pattern(Asked asked) {
        String glob = asked.request().text(AdminArgument.PATTERN).orElse("*");
        StringBuilder regex = new StringBuilder();
        for (String literal : glob.split("\\*", -1)) {
            regex.append(regex.isEmpty() ? "" : ".*").append(Pattern.quote(literal));
        }
        return Pattern.compile(regex.toString(), Pattern.DOTALL);
    }

    private void statDestination(Asked asked) throws Refused {
        Destination destination = destination(asked, AdminArgument.NAME);
        fence.onRead(asked.link().instance(), destination);
        List<Subscription> subscriptions = List.copyOf(destination.subscriptions());
        new OldestMessageSearch(
                        subscriptions,
                        port,
                        dispatcher,
                        oldest -> answer(
                                asked, List.of(tables.destination(asked.verb(), destination, oldest, journal.nowMs()))))
                .find();
    }

    // Subscriptions

    private void listSubscriptions(Asked asked) {
        Pattern pattern = pattern(asked);
        String topic = asked.request().text(AdminArgument.TOPIC).orElse("");
        List<Subscription> found = new ArrayList<>();
        state.subscriptions().forEach(each -> {
            boolean ofTopic = !each.destination().isQueue()
                    && (topic.isEmpty()
                            || topic.equals(each.destination().name().name()));
            // An unnamed subscription cannot be recognized across shares, so share 0 stands for it.
            boolean listed = asked.address().given()
                    ? asked.address().matches(each.destination())
                    : !each.spec().name().isEmpty() || each.destination().name().share() == 0;
            if (ofTopic && listed && pattern.matcher(each.spec().name()).matches()) {
                found.add(each);
            }
        });
        Comparator<Subscription> byTopic =
                Comparator.comparing(each -> each.destination().name().name());
        List<Map<String, String>> rows = found.stream()
                .sorted(byTopic.thenComparing(each -> each.spec().name()))
                .takeWhile(withinLimit(asked, each -> each.spec().name().isEmpty() ? each : each.spec()))
                .map(each -> asked.address().given() && asked.link().isInternal()
                        ? tables.subscriptionToCopy(each, journal.nowMs())
                        : tables.subscription(asked.verb(), each, OldestMessageSearch.NONE, journal.nowMs()))
                .toList();
        answer(asked, rows);
    }

    private static SubscriptionSpec spec(Asked asked) {
        AdminRequest request = asked.request();
        return new SubscriptionSpec(
                request.flag(AdminArgument.SHARED)
                        ? SubscriptionSpec.Kind.SHARED_DURABLE
                        : SubscriptionSpec.Kind.UNSHARED_DURABLE,
                request.text(AdminArgument.CLIENT_ID).orElse(""),
                request.required(AdminArgument.SUBSCRIPTION),
                request.flag(AdminArgument.NO_LOCAL));
    }

    private void createSubscription(Asked asked) throws Refused {
        Destination topic = destination(asked, AdminArgument.TOPIC);
        SubscriptionSpec spec = spec(asked);
        if (spec.name().isEmpty()) {
            throw new Refused(ErrorCode.INVALID_ARGUMENT, "a durable subscription requires a name");
        }
        String text = asked.request().text(AdminArgument.SELECTOR).orElse("");
        for (Subscription each : state.subscriptionsNamed(spec)) {
            boolean same = each.spec().equals(spec)
                    && each.selectorText().equals(text)
                    && each.destination().name().name().equals(topic.name().name());
            if (!same || !asked.address().given()) {
                throw new Refused(
                        ErrorCode.SUBSCRIPTION_CONFLICT, "subscription \"" + spec.name() + "\" exists already");
            }
            if (each.destination() == topic) {
                answer(
                        asked,
                        List.of(Map.of(AdminColumn.SUBSCRIPTION.key(), spec.name()))); // other shares may still lack it
                return;
            }
        }
        if (topic.name().kind().isTemporary()) {
            throw new Refused(ErrorCode.INVALID_ARGUMENT, topic.name() + " is temporary");
        }
        if (StreamSelectors.usesPosition(selector(asked), topic)) {
            throw new Refused(ErrorCode.INVALID_SELECTOR, StreamSelectors.NO_POSITION);
        }
        if (!DurableSelectors.fitsLevel(selector(asked), journal.level())) {
            throw new Refused(ErrorCode.INVALID_SELECTOR, DurableSelectors.LEVEL_TOO_LOW);
        }
        journal.append(journal.write.subscriptionCreated(topic.id(), spec, text));
        if (asked.link().isInternal() && !asked.address().owner().isEmpty()) {
            journal.append(journal.write.subscriptionOwner(
                    spec.clientId(), spec.name(), asked.address().owner()));
        }
        journal.doneWhenApplied(asked.link(), asked.requestId());
    }

    private static @Nullable Selector selector(Asked asked) throws Refused {
        String text = asked.request().text(AdminArgument.SELECTOR).orElse("");
        try {
            return text.isEmpty() ? null : Selector.parse(text);
        } catch (SelectorException e) {
            throw new Refused(ErrorCode.INVALID_SELECTOR, String.valueOf(e.getMessage()));
        }
    }

    private Subscription subscription(Asked asked) throws Refused {
        Destination topic = destination(asked, AdminArgument.TOPIC);
        SubscriptionSpec spec = spec(asked);
        Subscription found = state.subscription(spec, topic.name().share());
        if (found == null || found.destination() != topic || found.spec().kind() != spec.kind()) {
            String hint = found == null || found.destination() != topic
                    ? ""
                    : spec.kind().isShared() ? "; it is unshared: omit --shared" : "; it is shared: add --shared";
            throw new Refused(
                    ErrorCode.SUBSCRIPTION_UNKNOWN,
                    topic.name() + " has no " + (spec.kind().isShared() ? "shared" : "unshared")
                            + " durable subscription \"" + spec.name() + "\" of client \"" + spec.clientId() + '"'
                            + hint);
        }
        return found;
    }

    private void deleteSubscription(Asked asked) throws Refused {
        Subscription found = subscription(asked);
        int consumers = dispatcher.of(found).consumers().openCount();
        if (consumers > 0 && !asked.request().flag(AdminArgument.FORCE)) {
            throw new Refused(
                    ErrorCode.IN_USE, "subscription \"" + found.spec().name() + "\" has " + consumers + " consumers");
        }
        journal.append(journal.write.subscriptionDeleted(found.id()));
        journal.doneWhenApplied(asked.link(), asked.requestId());
    }

    private void statSubscription(Asked asked) throws Refused {
        Subscription found = subscription(asked);
        new OldestMessageSearch(
                        List.of(found),
                        port,
                        dispatcher,
                        oldest -> answer(
                                asked, List.of(tables.subscription(asked.verb(), found, oldest, journal.nowMs()))))
                .find();
    }

    // Messages

    /** One step of a retry: a count by origin, or the move to one queue. */
    private MessageRemoval retry(Asked asked) throws Refused {
        if (state.replays().isFork(destination(asked, AdminArgument.NAME))) {
            throw new Refused(
                    ErrorCode.INVALID_ARGUMENT,
                    "a fork holds copies, so a retry would duplicate messages; use \"corduroy message move\"");
        }
        Optional<String> only = asked.request()
                .text(AdminArgument.ONLY_TO)
                .map(name -> Origin.textOf(new DestinationName(DestinationName.Kind.QUEUE, name)));
        Predicate<Origin> wanted =
                origin -> only.map(origin.destination()::equals).orElse(true);
        if (asked.request().flag(AdminArgument.DRY_RUN)) {
            OriginCounts counts = new OriginCounts();
            return purge(asked, none -> answer(asked, counts.rows())).restrictTo(origin -> {
                if (wanted.test(origin)) {
                    counts.add(origin);
                }
                return false; // nothing is removed
            });
        }
        if (only.isEmpty()) {
            throw new Refused(ErrorCode.INVALID_ARGUMENT, "a retry on one partition requires dry-run or only-to");
        }
        return move(asked, AdminArgument.NAME, AdminArgument.ONLY_TO).restrictTo(wanted);
    }

    private MessageRemoval purge(Asked asked, MessageRemoval.Outcome outcome) throws Refused {
        return removal(asked, destination(asked, AdminArgument.NAME), outcome, new MessageRemoval.Removal() {
            @Override
            public void remove(Subscription subscription, List<LaneRange> ranges) {
                journal.append(journal.write.acknowledged(subscription.id(), 0, ranges));
            }

            @Override
            public void removeVolatile(Subscription subscription, List<LaneRange> ranges) {
                ranges.forEach(range -> state.volatileChanges().acknowledge(subscription, range));
            }
        });
    }

    private MessageRemoval move(Asked asked, AdminArgument source, AdminArgument goal) throws Refused {
        Destination from = destination(asked, source);
        DestinationName target =
                new DestinationName(DestinationName.Kind.QUEUE, asked.request().required(goal));
        if (target.isOutbox()) {
            throw new Refused(ErrorCode.INVALID_ARGUMENT, Outboxes.RESERVED);
        }
        DestinationName to = localQueue(asked, from, target, goal);
        if (from.name().equals(to)) {
            throw new Refused(ErrorCode.INVALID_ARGUMENT, "messages of " + to + " are there already");
        }
        if (dispatcher.of(from.subscriptions().get(0)).isWithholding()) {
            throw new Refused(
                    ErrorCode.IN_USE,
                    from.name()
                            + " is waiting for its consumers to reconnect, which may be processing these messages; retry after delivery.grace-period");
        }

        return removal(
                asked,
                from,
                count -> outboxes.whenForwarded(
                        to,
                        stuck -> stuck.ifPresentOrElse(
                                why -> asked.link().failed(asked.requestId(), ErrorCode.RESOURCE_EXHAUSTED, why),
                                () -> answerAffected(asked, count))),
                new MessageRemoval.Removal() {
                    @Override
                    public void remove(Subscription subscription, List<LaneRange> ranges) {
                        outboxes.move(MoveReason.COMMAND, subscription, ranges, List.of(), to);
                    }

                    @Override
                    public void removeVolatile(Subscription subscription, List<LaneRange> ranges) {
                        outboxes.move(MoveReason.COMMAND, subscription, List.of(), ranges, to);
                    }
                });
    }

    /** Only the administration service moves to other partitions: it has checked that the target exists. */
    private DestinationName localQueue(Asked asked, Destination from, DestinationName target, AdminArgument goal)
            throws Refused {
        boolean missingOrTemporary = placement.isHere(target) && state.destination(target) == null;
        // The records of a fork name its source, where a later retry would duplicate them.
        boolean leavesFork = state.replays().isFork(from)
                && outboxes.canForward()
                && !from.name().equals(target);
        if (asked.link().isInternal() && outboxes.canForward() && !missingOrTemporary) {
            if (leavesFork) {
                return outboxes.openFrom(from.name(), target);
            }
            return from.name().equals(target) ? outboxes.open(target) : outboxes.localQueueFor(from, target);
        }
        requireHere(target);
        Destination local = destination(asked, goal);
        if (local.hasLayout()) {
            throw new Refused(ErrorCode.INVALID_ARGUMENT, "a move to " + target + " must be sent to partition 0");
        }
        if (leavesFork && local.name().kind().isTemporary()) {
            throw new Refused(
                    ErrorCode.INVALID_ARGUMENT, "the messages of a fork cannot be moved to a temporary queue");
        }
        return leavesFork ? outboxes.openFrom(from.name(), target) : local.name();
    }

    private void answerAffected(Asked asked, long count) {
        answer(asked, List.of(tables.affected(asked.verb(), count)));
    }

    private void requireHere(DestinationName target) throws Refused {
        if (!placement.isHere(target) && state.destination(target) == null) { // else it has a share here
            throw new Refused(
                    ErrorCode.INVALID_ARGUMENT,
                    target + " lives on partition " + placement.partitionOf(target)
                            + ", the messages on partition " + partition
                            + ": they are moved within a partition only, unless client and cluster are upgraded (cluster level 2)");
        }
    }

    private MessageRemoval removal(
            Asked asked, Destination from, MessageRemoval.Outcome applied, MessageRemoval.Removal removal)
            throws Refused {
        MessageRemoval.Outcome outcome = count -> journal.whenApplied(() -> applied.onRemoved(count));
        return new MessageRemoval(
                from.subscriptions().get(0), selector(asked), limit(asked), port, dispatcher, chores, removal, outcome);
    }
}
