package io.corduroy.broker.admin;

import io.corduroy.broker.access.LoginTable;
import io.corduroy.broker.access.Permissions;
import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.attachment.RequestRefused;
import io.corduroy.broker.connection.AttachedClients;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.journal.PartitionContext;
import io.corduroy.broker.kafka.KafkaTransactions;
import io.corduroy.broker.port.PartitionEffects;
import io.corduroy.broker.record.DelayedChange;
import io.corduroy.broker.replay.ReplayService;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.storage.MirrorContacts;
import io.corduroy.broker.stream.StreamReads;
import io.corduroy.broker.transaction.XABranches;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Row;
import io.corduroy.protocol.frame.RowPages;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Authorizes and dispatches administrative requests on one partition. */
public final class AdminRequestHandler {

    /** No link has a lower limit. */
    private static final int MIN_FRAME_BYTES = 64 << 10;

    private final int partition;
    private final int maxFrameBytes;
    private final AdminBudget budget;
    private final ListQueryQueue listings;
    private final PartitionState state;
    private final Journal journal;
    private final AttachedClients clients;
    private final IncrementalTasks chores;
    private final AdminTables tables;
    private final ClientTables clientTables;
    private final TrafficTables traffic;
    private final IdleRules idle;
    private final TransactionTable transactions;
    private final StreamTables streams;
    private final StreamTrims trims;
    private final LayoutChanges layouts;
    private final PolicyReplication policies;
    private final ReplayService replays;
    private final PartitionEffects shell;
    private final DestinationVerbs destinations;
    private final SubscriptionVerbs subscriptions;
    private final MessageVerbs messages;
    private final BranchVerbs branchVerbs;
    private final MirrorVerbs mirrors;
    private final OperationHandler operations;
    private final RuleDifferences rules;

    public AdminRequestHandler(
            PartitionContext context,
            AttachedClients clients,
            IncrementalTasks chores,
            DestinationParts parts,
            TransactionTable transactions,
            XABranches branches,
            KafkaTransactions kafka,
            PolicyReplication policies,
            StreamReads reads,
            ReplayService replays) {
        this.partition = context.partition();
        this.maxFrameBytes = Math.max(MIN_FRAME_BYTES, context.config().maxMessageBytes());
        this.budget = new AdminBudget(context.config().memoryBytes());
        this.listings = new ListQueryQueue(chores, context.state().tuning().get(Threshold.LIST_WORK_PER_STEP));
        this.state = context.state();
        this.journal = context.journal();
        this.clients = clients;
        this.chores = chores;
        this.tables = parts.tables();
        this.clientTables = new ClientTables(partition, clients, journal::nowMs);
        this.traffic = new TrafficTables(state, journal, clients, clientTables);
        this.idle = new IdleRules(state, clients, parts.deletions());
        this.transactions = transactions;
        this.streams = new StreamTables(reads);
        this.trims = new StreamTrims(state, journal, reads);
        this.layouts = new LayoutChanges(state, journal, clients, parts.placement(), context.shell());
        this.policies = policies;
        this.replays = replays;
        this.shell = context.shell();
        this.destinations = new DestinationVerbs(context, clients, parts, layouts);
        this.subscriptions = new SubscriptionVerbs(context, parts, destinations, chores);
        this.rules = parts.rules();
        this.messages = new MessageVerbs(context, parts, chores, destinations);
        this.mirrors = new MirrorVerbs(partition, journal, new MirrorContacts(state.mirrors(), journal));
        this.branchVerbs = new BranchVerbs(journal, transactions, branches, kafka);
        this.operations = new OperationHandler(
                partition,
                state,
                journal,
                shell,
                new StepVerbs(
                        state,
                        journal,
                        shell,
                        chores,
                        destinations,
                        subscriptions,
                        messages,
                        idle,
                        call -> execute("", call)));
    }

    /** Fits the memory of pending requests to the partition's heap budget. */
    public void resize(long memoryBytes) {
        budget.resize(memoryBytes);
    }

    public MirrorContacts mirrorContacts() {
        return mirrors.contacts();
    }

    /** The operations that span partitions. */
    public OperationHandler operations() {
        return operations;
    }

    public void onAdmin(AttachedClient client, ClientFrame.Admin command) {
        if (operations.handle(client.link, command)) {
            return;
        }
        Runnable release = () -> {};
        try {
            if (client.instance.isInternal() && command.verb().equals(LoginTable.VERB)) {
                policies.onChange(LoginTable.Change.of(command.arguments()), client.link, command.requestId());
                return;
            }
            Map<String, String> arguments = new LinkedHashMap<>(command.arguments());
            QueuePartitionAddress address = QueuePartitionAddress.takeFrom(arguments);
            AdminRequest request = AdminRequest.parse(command.verb(), arguments);
            if (address.ownTemporary() && !client.access.owns(AdminAccess.temporaryDeletedBy(state, request))) {
                throw new RequestRefused(
                        ErrorCode.DESTINATION_UNKNOWN, "this connection has no such temporary destination");
            }
            Optional<String> denial = address.ownTemporary()
                    ? Optional.empty()
                    : AdminAccess.denial(state, client, request, journal.nowMs());
            if (denial.isPresent()) {
                throw new RequestRefused(ErrorCode.NOT_AUTHORIZED, denial.get());
            }
            if (request.text(AdminArgument.IF_IDLE).isPresent()
                    || (request.spec().deletesIdle() && !client.instance.isInternal())) {
                throw RequestRefused.invalid("a deletion by idle time needs the administration service");
            }
            Permissions user = client.access.permissions(state);
            if (request.spec().isCharged()
                    && !client.instance.isInternal()) { // the node has already charged internal requests
                if (!budget.admit(client.info.user(), request)) {
                    throw new RequestRefused(ErrorCode.RESOURCE_EXHAUSTED, AdminBudget.EXHAUSTED);
                }
                release = () -> budget.release(client.info.user(), request);
            }
            execute(
                    client.info.user(),
                    new AdminCall(
                            partition,
                            client.link,
                            command.requestId(),
                            request,
                            address,
                            user,
                            new RowPages(partition, command.requestId(), maxFrameBytes),
                            release));
        } catch (InvalidArgumentException e) {
            release.run();
            client.link.failed(command.requestId(), ErrorCode.INVALID_ARGUMENT, String.valueOf(e.getMessage()));
        } catch (RequestRefused e) {
            release.run();
            client.link.failed(command.requestId(), e.code, String.valueOf(e.getMessage()));
        }
    }

    private void execute(String user, AdminCall call) throws RequestRefused, InvalidArgumentException {
        switch (call.verb()) {
            case QUEUE_CREATE -> destinations.createDestination(call, DestinationName.Kind.QUEUE);
            case TOPIC_CREATE -> destinations.createDestination(call, DestinationName.Kind.TOPIC);
            case QUEUE_ALTER, TOPIC_ALTER -> destinations.alter(call, destinations.changesOf(call));
            case QUEUE_PAUSE, QUEUE_RESUME -> {
                Map<String, String> change =
                        Map.of(DestinationSetting.PAUSED.key(), String.valueOf(call.verb() == AdminVerb.QUEUE_PAUSE));
                if (call.request().subscription().isPresent()) {
                    subscriptions.alterInbox(call, change);
                } else {
                    destinations.alter(call, change);
                }
            }
            case QUEUE_DIAGNOSE -> call.respond(tables.diagnosis(destinations.source(call), journal.nowMs()));
            case CONNECTION_LIST -> listings.add(user, call, clientTables.connections());
            case CONNECTION_CLOSE -> closeConnection(call);
            case CONSUMER_LIST -> listings.add(user, call, clientTables.consumers(call.request()));
            case PRODUCER_LIST -> listings.add(user, call, traffic.producers(call.request()));
            case CONNECTION_RATES -> listings.add(user, call, traffic.users(call.request()));
            // The administration service deletes what these list.
            case QUEUE_DELETE_IDLE, TOPIC_DELETE_IDLE, SUBSCRIPTION_DELETE_IDLE ->
                listings.add(user, call, new IdleCandidates(idle, call.request()).list());
            case DESTINATION_APPLY_RULES -> {
                if (!call.link().isInternal()) {
                    throw misdirected(call.request());
                }
                listings.add(user, call, rules.list()); // the service alters what this lists
            }
            case QUEUE_DELETE, TOPIC_DELETE -> destinations.delete(call);
            case QUEUE_LIST, TOPIC_LIST -> listings.add(user, call, destinations.list(call));
            case QUEUE_STAT, TOPIC_STAT -> destinations.statDestination(user, call, listings);
            case TOPIC_LAYOUT -> {
                boolean held = call.request().flag(AdminArgument.HELD);
                call.request()
                        .text(AdminArgument.NAME)
                        .ifPresentOrElse(
                                name -> call.respond(layouts.of(name, held)),
                                () -> listings.add(user, call, layouts.all(held)));
            }
            case STREAM_LAG ->
                listings.add(user, call, streams.lags(destinations.destination(call, AdminArgument.NAME)));
            case STREAM_OFFSETS -> streams.respond(call, destinations.destination(call, AdminArgument.NAME));
            case STREAM_TRIM -> trims.trim(call, destinations.destination(call, AdminArgument.NAME));
            case SUBSCRIPTION_LIST -> listings.add(user, call, subscriptions.list(call));
            case TOPIC_BINDINGS -> listings.add(user, call, subscriptions.bindings(call.request()));
            case SUBSCRIPTION_CREATE -> subscriptions.createSubscription(call);
            case SUBSCRIPTION_DELETE -> subscriptions.deleteSubscription(call);
            case SUBSCRIPTION_STAT -> subscriptions.statSubscription(call);
            case MESSAGE_PURGE -> chores.add(messages.purge(call));
            case MESSAGE_MOVE -> chores.add(messages.move(call));
            case MESSAGE_DELIVER -> chores.add(messages.changeDelayed(call, DelayedChange.Action.DELIVER));
            case QUEUE_REWIND, QUEUE_FORK ->
                replays.replay(
                        call.request(),
                        destinations
                                .destination(call, AdminArgument.NAME)
                                .subscriptions()
                                .get(0),
                        call.response());
            case SUBSCRIPTION_REWIND ->
                replays.replay(call.request(), subscriptions.subscription(call), call.response());
            case MESSAGE_TRACE -> replays.trace(call.request(), call.response());
            case MESSAGE_RETRY -> chores.add(messages.retry(call, true));
            case TRANSACTION_LIST -> listings.add(user, call, transactions.all(journal::wallClockMs));
            case TRANSACTION_COMMIT, TRANSACTION_ROLLBACK -> branchVerbs.decide(call);
            case TRANSACTION_FORGET -> branchVerbs.forget(call);
            case NODE_STAT -> call.respond(List.of(tables.partition(call.verb(), shell.busyTimes())));

            case MIRROR_LIST -> mirrors.list(call);
            case MIRROR_FORGET -> mirrors.forget(call);
            case NODE_BACKUP -> backUp(call);
            default -> {
                if (!call.request().spec().isOfAccessRules()) {
                    throw misdirected(call.request());
                }
                policies.onRequest(call.request(), call.link(), call.requestId());
            }
        }
    }

    /** The refusal of a verb that only the node's administration service can run. */
    private static RequestRefused misdirected(AdminRequest request) {
        if (request.spec().isOfGroups()) {
            return new RequestRefused(ErrorCode.UNSUPPORTED_VERSION, "group commands need the administration service");
        }
        return RequestRefused.invalid(
                request.spec().isOfCluster()
                        ? "cluster commands must be sent to partition 0"
                        : request.verb().key() + " must be sent to the administration service");
    }

    /** Every partition gets the request. Partition 1 backs up all of them at one moment and responds for all. */
    private void backUp(AdminCall call) {
        if (partition != 1) {
            call.respond(List.of());
            return;
        }
        shell.backUp(call.request().required(AdminArgument.LABEL), new PartitionEffects.BackupOutcome() {
            @Override
            public void done(String location, List<Long> endPositions) {
                List<Map<String, String>> rows = new ArrayList<>();
                for (long end : endPositions) {
                    rows.add(new Row(call.verb())
                            .set(AdminColumn.PARTITION, rows.size() + 1L)
                            .set(AdminColumn.END_POSITION, end)
                            .set(AdminColumn.DIRECTORY, location));
                }
                call.respond(rows);
            }

            @Override
            public void failed(String why) {
                call.link().failed(call.requestId(), ErrorCode.RESOURCE_EXHAUSTED, why);
            }
        });
    }

    private void closeConnection(AdminCall call) {
        List<AttachedClient> found = clientTables.selected(call.request());
        List<Map<String, String>> rows =
                found.stream().map(clientTables::connection).toList();
        found.forEach(clients::evict);
        journal.whenApplied(() -> call.respond(rows));
    }
}
