package io.corduroy.broker.command;

import io.corduroy.broker.admin.AdminRequestHandler;
import io.corduroy.broker.admin.IdleDestinations;
import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.connection.AttachedClients;
import io.corduroy.broker.consume.ConsumerHandler;
import io.corduroy.broker.consume.SettlementHandler;
import io.corduroy.broker.delivery.Consumer;
import io.corduroy.broker.destination.RelayMigration;
import io.corduroy.broker.destination.TopicMoves;
import io.corduroy.broker.group.GroupCoordinator;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.journal.PartitionContext;
import io.corduroy.broker.kafka.KafkaTransactions;
import io.corduroy.broker.send.SendHandler;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.stream.StreamReads;
import io.corduroy.broker.transaction.TransactionHandler;
import io.corduroy.broker.transaction.XABranches;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.log.LogFullException;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.FrameType;
import io.corduroy.protocol.frame.KeptCommand;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ErrorCode;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Routes each client command to its handler. */
public final class CommandRouter {
    /** Commands that may follow an Attach before its response. */
    private static final int MAX_DEFERRED = 8;

    private final int partition;
    private final Journal journal;
    private final AttachedClients clients;
    private final SendHandler sends;
    private final GroupCoordinator groups;
    private final KafkaTransactions kafka;
    private final StreamReads streams;
    private final RequestLimits limits;
    private final TransactionHandler transactions;
    private final XABranches branches;
    private final SettlementHandler deliveries;
    private final ConsumerHandler subscriptions;
    private final AdminRequestHandler administration;
    private final DestinationOpener opener;
    private final FrameRules rules;
    private final TopicMoves moves;
    private final IdleDestinations idle;
    private final RelayMigration relays;
    private final StepWaits waits;

    public CommandRouter(
            PartitionContext context,
            AttachedClients clients,
            SendHandler sends,
            GroupCoordinator groups,
            KafkaTransactions kafka,
            StreamReads streams,
            RequestLimits limits,
            TransactionHandler transactions,
            XABranches branches,
            SettlementHandler deliveries,
            AdminRequestHandler administration,
            DestinationOpener opener,
            RelayMigration relays,
            IdleDestinations idle,
            FrameRules rules) {
        this.idle = idle;
        this.partition = context.partition();
        this.journal = context.journal();
        this.clients = clients;
        this.sends = sends;
        this.groups = groups;
        this.kafka = kafka;
        this.streams = streams;
        this.limits = limits;
        this.transactions = transactions;
        this.branches = branches;
        this.deliveries = deliveries;
        this.subscriptions = new ConsumerHandler(context.state(), journal, deliveries);
        this.administration = administration;
        this.opener = opener;
        this.moves = opener.moves();
        this.relays = relays;
        this.rules = rules;
        this.waits = new StepWaits(context.state(), journal, administration.operations(), moves, idle);
    }

    public void route(AttachedClient client, ClientFrame.Command command) {
        if (!client.attached && !(command instanceof ClientFrame.Attach)) {
            if (client.attaching
                    && client.deferred.size() < MAX_DEFERRED
                    && !(command instanceof ClientFrame.Send)
                    && !(command instanceof ClientFrame.SendChunk)) {
                client.deferred.add(KeptCommand.copyOf(command)); // pipelined behind Attach
            } else {
                refuse(client, command, ErrorCode.PROTOCOL, "attach to partition " + partition + " first");
            }
            return;
        }
        if (!waits.keep(client, command)) {
            execute(client, command);
        }
    }

    /** Continues a run whose first send was just routed; see {@link SendHandler#onRestOfRun}. */
    public int routeRest(AttachedClient client, ClientFrame.SendRun run, long recordsBefore) {
        int appended = sends.onRestOfRun(client, run.sends(), recordsBefore);
        if (appended > 0 && client.link.early) {
            EarlyResponses.onExecuted(client, run, recordsBefore, journal);
        }
        return appended;
    }

    /** Continues the operations that span partitions, and the commands that have waited for them. Called on every turn. */
    public void runOperations(BooleanSupplier hasRoom) {
        administration.operations().run();
        waits.release(hasRoom, (client, command) -> {
            try {
                execute(client, command);
            } catch (LogFullException e) {
                refuse(client, command, ErrorCode.RESOURCE_EXHAUSTED, String.valueOf(e.getMessage()));
            }
        });
    }

    /** When {@link #runOperations} is next due. */
    public long nextDueMs() {
        return Math.min(administration.operations().nextDueMs(), waits.nextDueMs());
    }

    private void execute(AttachedClient client, ClientFrame.Command command) {
        client.work.finish(); // work remains only if this command waited for an attachment or an operation
        if (command instanceof ClientFrame.OpenConsumer open && !open.held().isEmpty()) {
            client.refusedClaims++; // until SettlementHandler accepts them
        }
        Optional<String> denial = rules.denial(client, command);
        if (denial.isPresent()) {
            client.access.auditDenial(command.getClass().getSimpleName(), denial.get(), journal.nowMs());
            refuse(client, command, ErrorCode.NOT_AUTHORIZED, denial.get());
            return;
        }
        if (relays.handle(client.link, command)) {
            return;
        }
        if (idle.delays(command)) { // too much is waiting for its client's later commands to wait as well
            AttachedClient.LinkSide link = client.link;
            journal.whenApplied(() -> {
                if (link.isOpen()) {
                    execute(client, command);
                }
            });
            return;
        }
        String refusal = moves.delays(command) ? "topics are being gathered; try again" : limits.admit(client, command);
        if (refusal != null) {
            refuse(client, command, ErrorCode.RESOURCE_EXHAUSTED, refusal);
            return;
        }
        long before = journal.appendedRecords();
        dispatch(client, command);
        if (client.link.early) {
            EarlyResponses.onExecuted(client, command, before, journal);
        }
    }

    private void dispatch(AttachedClient client, ClientFrame.Command command) {
        switch (FrameType.of(command)) {
            case ATTACH -> onAttach(client, (ClientFrame.Attach) command);
            case RESUMED -> clients.onResumed(client, (ClientFrame.Resumed) command);
            case CLOSE_SESSION -> clients.onCloseSession(client, (ClientFrame.CloseSession) command);
            case OPEN_DESTINATION -> opener.onOpen(client, (ClientFrame.OpenDestination) command);
            case GATHER_TOPICS -> moves.onGather(client.link, (ClientFrame.GatherTopics) command);
            case ROUTES_FORGOTTEN -> onRoutesForgotten(client, (ClientFrame.RoutesForgotten) command);
            case OPEN_PRODUCER -> sends.onOpenProducer(client, (ClientFrame.OpenProducer) command);
            case SEND -> sends.onSend(client, (ClientFrame.Send) command);
            case SEND_CHUNK -> sends.onSendChunk(client, (ClientFrame.SendChunk) command);
            case AWAIT_ROOM -> sends.onAwaitRoom(client, (ClientFrame.AwaitRoom) command);
            case EXCEED_LIMIT -> sends.onExceedLimit(client, (ClientFrame.ExceedLimit) command);
            case CHECK_ROOM -> sends.onCheckRoom(client, (ClientFrame.CheckRoom) command);
            case OPEN_CONSUMER -> onOpenConsumer(client, (ClientFrame.OpenConsumer) command);
            case CREDIT -> onCredit(client, (ClientFrame.Credit) command);
            case SUSPEND -> onSuspend(client, (ClientFrame.Suspend) command);
            case PROCESSING -> onProcessing(client, (ClientFrame.Processing) command);
            case DRAIN -> onDrain(client, (ClientFrame.Drain) command);
            case FETCH_CHUNK -> deliveries.onFetchChunk(client, (ClientFrame.FetchChunk) command);
            case RECEIPT -> deliveries.receipts.onReceipt(client, (ClientFrame.Receipt) command);
            case ACKNOWLEDGE -> deliveries.onAcknowledge(client, (ClientFrame.Acknowledge) command);
            case RELEASE -> deliveries.onRelease(client, (ClientFrame.Release) command);
            case CLOSE_CONSUMER -> subscriptions.onCloseConsumer(client, (ClientFrame.CloseConsumer) command);
            case UNSUBSCRIBE -> onUnsubscribe(client, (ClientFrame.Unsubscribe) command);
            case COMMIT -> onCommit(client, (ClientFrame.Commit) command);
            case ROLLBACK -> onRollback(client, (ClientFrame.Rollback) command);
            case PREPARE -> onPrepare(client, (ClientFrame.Prepare) command);
            case PREPARE_BRANCH -> onPrepareBranch(client, (ClientFrame.PrepareBranch) command);
            case DECIDE_BRANCH -> branches.onDecide(client, (ClientFrame.DecideBranch) command);
            case RECOVER_BRANCHES -> branches.onRecover(client, (ClientFrame.RecoverBranches) command);
            case FORGET_BRANCH -> branches.onForget(client, (ClientFrame.ForgetBranch) command);
            case APPEND -> onAppend(client, (ClientFrame.Append) command);
            case READ -> streams.onRead(client, (ClientFrame.Read) command);
            case FIND_OFFSET -> streams.onFindOffset(client, (ClientFrame.FindOffset) command);
            case GROUP_CALL -> groups.onCall(client, (ClientFrame.GroupCall) command);
            case TRANSACTION_CALL -> kafka.onCall(client, (ClientFrame.TransactionCall) command);
            case ADMIN -> onAdmin(client, (ClientFrame.Admin) command);
            default -> throw new IllegalStateException("no handler for " + FrameType.of(command));
        }
    }

    /** Rejects a command of any type. */
    public void refuse(AttachedClient client, ClientFrame.Command command, ErrorCode code, String text) {
        if (command instanceof ClientFrame.Send send) {
            client.link.send(new ServerFrame.SendRejected(partition, send.producer(), send.sequence(), code, text));
        } else if (command instanceof ClientFrame.SendChunk chunk) {
            client.link.send(new ServerFrame.SendRejected(partition, chunk.producer(), chunk.sequence(), code, text));
        } else if (command.requestId() != 0) {
            client.link.failed(command.requestId(), code, text);
        }
    }

    private void onAttach(AttachedClient client, ClientFrame.Attach command) {
        clients.onAttach(client, command, () -> {
            while (!client.deferred.isEmpty()) {
                route(client, client.deferred.remove());
            }
        });
    }

    private void onRoutesForgotten(AttachedClient client, ClientFrame.RoutesForgotten command) {
        moves.onRoutesForgotten(client, command.round());
        idle.onForgotten(client, command.round());
    }

    private void onOpenConsumer(AttachedClient client, ClientFrame.OpenConsumer command) {
        subscriptions.onOpenConsumer(client, command, new ConsumerHandler.Replacement() {
            @Override
            public boolean start(Subscription replaced, Runnable deleteHere, Runnable onFailed) {
                return administration
                        .operations()
                        .onReplace(client, command.requestId(), replaced, deleteHere, onFailed);
            }

            @Override
            public void repeat() {
                route(client, command);
            }
        });
    }

    private void onCredit(AttachedClient client, ClientFrame.Credit command) {
        Consumer consumer = client.consumers.get(command.consumerId());
        if (consumer == null || consumer.isClosed()) {
            return;
        }
        if (command.byteLimit() == 0) {
            consumer.addCredit(command.add());
        } else {
            consumer.adjustCredit((long) command.add() - command.withdrawn());
            consumer.limitBytes(command.byteLimit());
        }
    }

    private void onSuspend(AttachedClient client, ClientFrame.Suspend command) {
        Consumer consumer = client.consumers.get(command.consumerId());
        if (consumer != null && !consumer.isClosed()) {
            consumer.suspend(command.partition());
        }
    }

    private void onProcessing(AttachedClient client, ClientFrame.Processing command) {
        Consumer consumer = client.consumers.get(command.consumerId());
        if (consumer != null) {
            consumer.onProcessing(command.ranges());
        }
    }

    private void onDrain(AttachedClient client, ClientFrame.Drain command) {
        Consumer consumer = client.consumers.get(command.consumerId());
        if (consumer == null || consumer.isClosed()) { // another thread may have closed its session
            client.link.send(new ServerFrame.Drained(partition, command.requestId(), command.consumerId()));
        } else if (command.lentBytes() > 0) {
            consumer.borrow(partition, command.requestId(), command.lentBytes());
        } else {
            consumer.drain(partition, command.requestId());
        }
    }

    private void onCommit(AttachedClient client, ClientFrame.Commit command) {
        if (!awaitsBlockedSends(client, command.requestId(), command.sessionId(), command.transaction())) {
            transactions.onCommit(client, command);
        }
    }

    /** Tells the client to ask again after the sends of the transaction that were blocked, if there are any. */
    private boolean awaitsBlockedSends(AttachedClient client, long requestId, int session, long transaction) {
        boolean blocked = sends.hasBlocked(client, session, transaction);
        if (blocked) {
            client.link.failed(requestId, ErrorCode.SEND_BLOCKED, "a send of the transaction is blocked");
        }
        return blocked;
    }

    private void onRollback(AttachedClient client, ClientFrame.Rollback command) {
        transactions.onRollback(client, command);
        sends.onRollback(client, command.sessionId());
    }

    private void onPrepare(AttachedClient client, ClientFrame.Prepare command) {
        if (!awaitsBlockedSends(client, command.requestId(), command.sessionId(), command.transaction())) {
            transactions.onPrepare(client, command);
        }
    }

    private void onPrepareBranch(AttachedClient client, ClientFrame.PrepareBranch command) {
        if (!awaitsBlockedSends(client, command.requestId(), command.sessionId(), command.transaction())) {
            branches.onPrepare(client, command);
        }
    }

    private void onUnsubscribe(AttachedClient client, ClientFrame.Unsubscribe command) {
        administration.operations().onUnsubscribe(client, command, () -> subscriptions.onUnsubscribe(client, command));
    }

    private void onAdmin(AttachedClient client, ClientFrame.Admin command) {
        EarlyResponses.whenVisible(client, command, journal, () -> administration.onAdmin(client, command));
    }

    private void onAppend(AttachedClient client, ClientFrame.Append command) {
        long before = journal.appendedRecords();
        sends.onAppend(client, command);
        long messages = journal.appendedRecords() - before - 1; // one record heads the batch
        if (messages > (long) journal.tuning().get(Threshold.PIPELINED_SLICES) * client.work.sliceSize()) {
            client.work.yieldUntilApplied();
            client.work.then(client.work::yieldUntilApplied); // and for what others have appended meanwhile
        }
    }
}
