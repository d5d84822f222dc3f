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
import io.corduroy.protocol.ErrorCode;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.KeptCommand;
import io.corduroy.protocol.frame.ServerFrame;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Routes each client command to its handler. */
public final class CommandRouter implements ClientFrame.CommandHandler {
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
    private @Nullable AttachedClient current;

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
            client.refusedClaims++; // until Deliveries accepts them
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
        current = client;
        long before = journal.appendedRecords();
        command.dispatch(this);
        if (client.link.early) {
            EarlyResponses.onExecuted(client, command, before, journal);
        }
    }

    private AttachedClient client() {
        AttachedClient client = current;
        if (client == null) {
            throw new IllegalStateException("no command is being executed");
        }
        return client;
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

    @Override
    public void onAttach(ClientFrame.Attach command) {
        AttachedClient client = client();
        clients.onAttach(client, command, () -> {
            while (!client.deferred.isEmpty()) {
                route(client, client.deferred.remove());
            }
        });
    }

    @Override
    public void onResumed(ClientFrame.Resumed command) {
        clients.onResumed(client(), command);
    }

    @Override
    public void onOpenDestination(ClientFrame.OpenDestination command) {
        opener.onOpen(client(), command);
    }

    @Override
    public void onGatherTopics(ClientFrame.GatherTopics command) {
        moves.onGather(client().link, command);
    }

    @Override
    public void onRoutesForgotten(ClientFrame.RoutesForgotten command) {
        moves.onRoutesForgotten(client(), command.round());
        idle.onForgotten(client(), command.round());
    }

    @Override
    public void onOpenProducer(ClientFrame.OpenProducer command) {
        sends.onOpenProducer(client(), command);
    }

    @Override
    public void onSend(ClientFrame.Send command) {
        sends.onSend(client(), command);
    }

    @Override
    public void onSendChunk(ClientFrame.SendChunk command) {
        sends.onSendChunk(client(), command);
    }

    @Override
    public void onOpenConsumer(ClientFrame.OpenConsumer command) {
        AttachedClient client = client();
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

    @Override
    public void onCredit(ClientFrame.Credit command) {
        Consumer consumer = client().consumers.get(command.consumerId());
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

    @Override
    public void onSuspend(ClientFrame.Suspend command) {
        Consumer consumer = client().consumers.get(command.consumerId());
        if (consumer != null && !consumer.isClosed()) {
            consumer.suspend(command.partition());
        }
    }

    @Override
    public void onProcessing(ClientFrame.Processing command) {
        Consumer consumer = client().consumers.get(command.consumerId());
        if (consumer != null) {
            consumer.onProcessing(command.ranges());
        }
    }

    @Override
    public void onRead(ClientFrame.Read command) {
        streams.onRead(client(), command);
    }

    @Override
    public void onFindOffset(ClientFrame.FindOffset command) {
        streams.onFindOffset(client(), command);
    }

    @Override
    public void onDrain(ClientFrame.Drain command) {
        Consumer consumer = client().consumers.get(command.consumerId());
        if (consumer == null || consumer.isClosed()) { // another thread may have closed its session
            client().link.send(new ServerFrame.Drained(partition, command.requestId(), command.consumerId()));
        } else if (command.lentBytes() > 0) {
            consumer.borrow(partition, command.requestId(), command.lentBytes());
        } else {
            consumer.drain(partition, command.requestId());
        }
    }

    @Override
    public void onCloseConsumer(ClientFrame.CloseConsumer command) {
        subscriptions.onCloseConsumer(client(), command);
    }

    @Override
    public void onCloseSession(ClientFrame.CloseSession command) {
        clients.onCloseSession(client(), command);
    }

    @Override
    public void onReceipt(ClientFrame.Receipt command) {
        deliveries.receipts.onReceipt(client(), command);
    }

    @Override
    public void onAcknowledge(ClientFrame.Acknowledge command) {
        deliveries.onAcknowledge(client(), command);
    }

    @Override
    public void onRelease(ClientFrame.Release command) {
        deliveries.onRelease(client(), command);
    }

    @Override
    public void onFetchChunk(ClientFrame.FetchChunk command) {
        deliveries.onFetchChunk(client(), command);
    }

    @Override
    public void onCommit(ClientFrame.Commit command) {
        if (!awaitsBlockedSends(command.requestId(), command.sessionId(), command.transaction())) {
            transactions.onCommit(client(), command);
        }
    }

    /** Tells the client to ask again after the sends of the transaction that were blocked, if there are any. */
    private boolean awaitsBlockedSends(long requestId, int session, long transaction) {
        boolean blocked = sends.hasBlocked(client(), session, transaction);
        if (blocked) {
            client().link.failed(requestId, ErrorCode.SEND_BLOCKED, "a send of the transaction is blocked");
        }
        return blocked;
    }

    @Override
    public void onAwaitRoom(ClientFrame.AwaitRoom command) {
        sends.onAwaitRoom(client(), command);
    }

    @Override
    public void onExceedLimit(ClientFrame.ExceedLimit command) {
        sends.onExceedLimit(client(), command);
    }

    @Override
    public void onCheckRoom(ClientFrame.CheckRoom command) {
        sends.onCheckRoom(client(), command);
    }

    @Override
    public void onRollback(ClientFrame.Rollback command) {
        transactions.onRollback(client(), command);
        sends.onRollback(client(), command.sessionId());
    }

    @Override
    public void onPrepare(ClientFrame.Prepare command) {
        if (!awaitsBlockedSends(command.requestId(), command.sessionId(), command.transaction())) {
            transactions.onPrepare(client(), command);
        }
    }

    @Override
    public void onPrepareBranch(ClientFrame.PrepareBranch command) {
        if (!awaitsBlockedSends(command.requestId(), command.sessionId(), command.transaction())) {
            branches.onPrepare(client(), command);
        }
    }

    @Override
    public void onDecideBranch(ClientFrame.DecideBranch command) {
        branches.onDecide(client(), command);
    }

    @Override
    public void onRecoverBranches(ClientFrame.RecoverBranches command) {
        branches.onRecover(client(), command);
    }

    @Override
    public void onForgetBranch(ClientFrame.ForgetBranch command) {
        branches.onForget(client(), command);
    }

    @Override
    public void onUnsubscribe(ClientFrame.Unsubscribe command) {
        AttachedClient client = client();
        administration.operations().onUnsubscribe(client, command, () -> subscriptions.onUnsubscribe(client, command));
    }

    @Override
    public void onAdmin(ClientFrame.Admin command) {
        AttachedClient client = client();
        EarlyResponses.whenVisible(client, command, journal, () -> administration.onAdmin(client, command));
    }

    @Override
    public void onAppend(ClientFrame.Append command) {
        AttachedClient client = client();
        long before = journal.appendedRecords();
        sends.onAppend(client, command);
        long messages = journal.appendedRecords() - before - 1; // one record heads the batch
        if (messages > (long) journal.tuning().get(Threshold.PIPELINED_SLICES) * client.work.sliceSize()) {
            client.work.yieldUntilApplied();
            client.work.then(client.work::yieldUntilApplied); // and for what others have appended meanwhile
        }
    }

    @Override
    public void onGroupCall(ClientFrame.GroupCall command) {
        groups.onCall(client(), command);
    }

    @Override
    public void onTransactionCall(ClientFrame.TransactionCall command) {
        kafka.onCall(client(), command);
    }
}
