package io.corduroy.broker;

import io.corduroy.broker.admin.AdminRequestHandler;
import io.corduroy.broker.admin.AdminTables;
import io.corduroy.broker.admin.DestinationParts;
import io.corduroy.broker.admin.IdleSweep;
import io.corduroy.broker.admin.IncrementalTasks;
import io.corduroy.broker.admin.OldestMessages;
import io.corduroy.broker.admin.PolicyReplication;
import io.corduroy.broker.admin.RuleDifferences;
import io.corduroy.broker.admin.TransactionTable;
import io.corduroy.broker.attachment.WorkScheduler;
import io.corduroy.broker.command.AccessRevoker;
import io.corduroy.broker.command.CommandRouter;
import io.corduroy.broker.command.DeferredCommands;
import io.corduroy.broker.command.DestinationOpener;
import io.corduroy.broker.command.FrameRules;
import io.corduroy.broker.command.RequestLimits;
import io.corduroy.broker.command.SessionCleanup;
import io.corduroy.broker.compaction.Compactor;
import io.corduroy.broker.connection.AttachedClients;
import io.corduroy.broker.connection.AwaitedClients;
import io.corduroy.broker.consume.PartitionDeliveryPort;
import io.corduroy.broker.consume.SettlementHandler;
import io.corduroy.broker.delivery.Dispatcher;
import io.corduroy.broker.destination.AdmissionControl;
import io.corduroy.broker.destination.BoundQueueDepths;
import io.corduroy.broker.destination.DeadLetterCopies;
import io.corduroy.broker.destination.DeadLetterRouter;
import io.corduroy.broker.destination.DestinationDeleter;
import io.corduroy.broker.destination.DestinationPlacement;
import io.corduroy.broker.destination.LayoutFence;
import io.corduroy.broker.destination.OutboxMover;
import io.corduroy.broker.destination.RelayMigration;
import io.corduroy.broker.destination.TopicMoves;
import io.corduroy.broker.destination.VirtualTopics;
import io.corduroy.broker.destination.WildcardReplication;
import io.corduroy.broker.destination.WildcardTopics;
import io.corduroy.broker.group.DeletedTopics;
import io.corduroy.broker.group.GroupCoordinator;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.journal.PartitionContext;
import io.corduroy.broker.kafka.KafkaTransactions;
import io.corduroy.broker.lane.LaneMemory;
import io.corduroy.broker.port.LeaderTask;
import io.corduroy.broker.port.PartitionLogs;
import io.corduroy.broker.replay.ReplayService;
import io.corduroy.broker.send.SendHandler;
import io.corduroy.broker.settings.SettingWarnings;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.storage.EarlyDiscards;
import io.corduroy.broker.storage.FlushScheduler;
import io.corduroy.broker.storage.FollowerApplier;
import io.corduroy.broker.storage.LogLiveness;
import io.corduroy.broker.storage.LogMaintenance;
import io.corduroy.broker.stream.FailedDecodings;
import io.corduroy.broker.stream.StreamReads;
import io.corduroy.broker.timer.DropOldest;
import io.corduroy.broker.timer.DueMessages;
import io.corduroy.broker.timer.ExpiryScanner;
import io.corduroy.broker.timer.LengthScanner;
import io.corduroy.broker.timer.PartitionTimers;
import io.corduroy.broker.timer.RedeliveryHandler;
import io.corduroy.broker.timer.RetentionSweep;
import io.corduroy.broker.timer.SelectorSweep;
import io.corduroy.broker.transaction.InDoubtTransactions;
import io.corduroy.broker.transaction.TransactionCoordinator;
import io.corduroy.broker.transaction.TransactionHandler;
import io.corduroy.broker.transaction.XABranches;
import io.corduroy.log.Durability;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.SegmentInfo;
import java.util.List;

/**
 * Creates the components of one log partition and connects them. {@link PartitionEngine} passes events to them and
 * {@link TurnRunner} runs them. Only the partition's thread uses it.
 */
final class PartitionComponents {
    final PartitionState state;
    final Journal journal;
    final Dispatcher dispatcher;
    final AttachedClients clients;
    final AwaitedClients awaited;
    final TransactionHandler transactions;
    final OutcomeResolver outcomes;
    final SendHandler sends;
    final GroupCoordinator groups;
    final DeletedTopics deletedTopics;
    final KafkaTransactions kafka;
    final StreamReads streams;
    final FailedDecodings undecodable;
    final RequestLimits limits;
    final SettlementHandler deliveries;
    final AdminRequestHandler administration;
    final CommandRouter router;
    final DeferredCommands heldBack;
    final WorkScheduler slices;
    final IncrementalTasks tasks;
    final Compactor compactor;
    final AdminTables tables;
    final RuleDifferences rules;
    final PartitionTimers timers;
    final WildcardReplication wildcardCopies;
    final PolicyReplication policies;
    final RedeliveryHandler redelivery;
    final OldestMessages oldest;
    final FlushScheduler flushes;
    final LogMaintenance maintenance;
    final FollowerApplier followerApplier;

    /** In the order in which they run. Dispatch is last, so that it sees what the others have made available. */
    final List<LeaderTask> leaderTasks;

    PartitionComponents(
            int partition,
            BrokerConfig config,
            PartitionLogs logs,
            PartitionShell shell,
            ReplicationStatus replication,
            boolean replicated) {
        PartitionLog log = logs.durable();
        tasks = new IncrementalTasks(config.tuning());
        LaneMemory lanes =
                new LaneMemory(config.laneMemoryBytes(), config.entriesPerChunk(), config.tuning(), log::read);
        state = new PartitionState(new LogLiveness(log), new LogLiveness(logs.transientLog()), lanes);
        state.readTransientFrom(logs.transientLog().reader()::peek);
        state.deletedSources().watch(() -> firstPositionOf(log), () -> firstPositionOf(logs.transientLog()));
        journal = new Journal(log, logs.transientLog(), state, config, replication, shell);
        PartitionContext context = new PartitionContext(partition, config, state, journal, shell);
        heldBack = new DeferredCommands(log, logs.transientLog(), state, journal, config.maxPendingBytes());
        heldBack.resize(config.memoryBytes());
        slices = new WorkScheduler(
                shell.messagesPerSlice(), config.memoryBytes(), journal::whenApplied, config.tuning());
        PartitionDeliveryPort port = new PartitionDeliveryPort(context, logs);
        dispatcher = new Dispatcher(port, config.memoryBytes());
        awaited = new AwaitedClients(state, journal, dispatcher);
        oldest = new OldestMessages(state, port, dispatcher);
        DestinationPlacement placement = new DestinationPlacement(partition, shell);
        LayoutFence fence = new LayoutFence(state, journal, placement, shell);
        DestinationDeleter deletions = new DestinationDeleter(state, journal, dispatcher, fence);
        OutboxMover outboxes = new OutboxMover(context, placement, deletions);
        BoundQueueDepths depths = new BoundQueueDepths(state, journal, outboxes, shell);

        WildcardTopics wildcards = new WildcardTopics(partition, state, journal);
        wildcardCopies = new WildcardReplication(
                context,
                (to, version, copy) -> shell.toPartition(to, new PartitionMessage.Wildcard(partition, version, copy)));
        DeadLetterCopies copies = new DeadLetterCopies(logs, state, journal, dispatcher, outboxes);
        DeadLetterRouter removals = new DeadLetterRouter(state, journal, placement, outboxes, copies);
        redelivery = new RedeliveryHandler(state, journal, removals, dispatcher, config.memoryBytes());
        InDoubtTransactions inDoubt = new InDoubtTransactions(context, dispatcher);
        TransactionCoordinator coordinator = new TransactionCoordinator(context);
        transactions = new TransactionHandler(context, inDoubt, coordinator, redelivery);
        clients = new AttachedClients(context, awaited, slices);
        RelayMigration relays = new RelayMigration(context, placement);
        TopicMoves moves = new TopicMoves(context, clients);
        IdleSweep idle = new IdleSweep(context, clients, deletions, moves);
        XABranches branches = new XABranches(context, clients, transactions, inDoubt, coordinator);
        outcomes = new OutcomeResolver(context, clients, transactions, inDoubt, coordinator);
        limits = new RequestLimits(context, clients);
        SelectorSweep selectors = new SelectorSweep(state, journal, port, dispatcher);
        dispatcher.replayWaits.use(selectors::pendingFor);
        AdmissionControl quotas = new AdmissionControl(state, journal, depths, selectors::unsweptCount);
        sends = new SendHandler(context, deletions, placement, quotas, transactions, clients, limits.memory);
        VirtualTopics virtualTopics = new VirtualTopics(state, journal, outboxes, depths, selectors::sweptBelow);
        ExpiryScanner expiry = new ExpiryScanner(context, dispatcher, removals, selectors);
        port.use(expiry);
        deliveries = new SettlementHandler(state, journal, dispatcher, transactions, redelivery, clients);
        EarlyDiscards earlyDiscards = new EarlyDiscards(partition, state);
        RetentionSweep retention = new RetentionSweep(state, journal, earlyDiscards);
        LengthScanner measure = new LengthScanner(state, journal, port, dispatcher);
        DropOldest dropOldest = new DropOldest(state, journal, dispatcher, removals, selectors);
        timers = new PartitionTimers(
                state,
                journal,
                new DueMessages(state, journal, port, dispatcher),
                redelivery,
                selectors,
                expiry,
                dropOldest,
                retention,
                measure);
        ReplayService replays = new ReplayService(state, journal, dispatcher, port, log);
        compactor = new Compactor(context, logs, dispatcher, shell.messagesPerSlice());
        SettingWarnings warnings = new SettingWarnings(config, replicated && config.durability() == Durability.FSYNCED);
        rules = new RuleDifferences(context, placement, warnings);
        tables = new AdminTables(partition, state, dispatcher, log, rules);
        TransactionTable transactionTable = new TransactionTable(partition, state, inDoubt);
        FrameRules frameRules = new FrameRules(config, state, placement, branches);
        undecodable = new FailedDecodings(partition);
        streams = new StreamReads(context, log, dispatcher, undecodable, frameRules::denialToRead);
        AccessRevoker revocations = new AccessRevoker(partition, journal, clients, deliveries, frameRules);
        policies = new PolicyReplication(context, revocations::onPolicyApplied);
        deletedTopics = new DeletedTopics(
                state,
                placement,
                shell::hashModulus,
                (to, notice) -> shell.toPartition(to, new PartitionMessage.Topics(partition, notice)));
        groups = new GroupCoordinator(context, placement, deletedTopics, replication::mayDispatch);
        kafka = new KafkaTransactions(
                context,
                groups,
                limits.memory,
                (to, step) -> shell.toPartition(to, new PartitionMessage.Kafka(partition, step)),
                replication::mayDispatch);
        administration = new AdminRequestHandler(
                context,
                clients,
                tasks,
                new DestinationParts(dispatcher, port, tables, placement, deletions, fence, outboxes, quotas, rules),
                transactionTable,
                branches,
                kafka,
                policies,
                streams,
                replays);
        router = new CommandRouter(
                context,
                clients,
                sends,
                groups,
                kafka,
                streams,
                limits,
                transactions,
                branches,
                deliveries,
                administration,
                new DestinationOpener(context, placement, fence, wildcards, moves),
                relays,
                idle.destinations(),
                frameRules);
        clients.use(new SessionCleanup(sends, transactions, inDoubt, deliveries));
        flushes = new FlushScheduler(
                logs, journal, shell, replicated, replicated && config.durability() == Durability.FSYNCED);
        maintenance = new LogMaintenance(context, logs, replication, earlyDiscards);
        followerApplier = new FollowerApplier(log, state, replication, maintenance, shell);
        leaderTasks = List.of(
                deliveries.receipts,
                outcomes,
                policies,
                wildcardCopies,
                outboxes,
                fence,
                groups,
                kafka,
                wildcards,
                moves,
                idle,
                timers,
                virtualTopics,
                relays,
                sends,
                tasks,
                replays,
                compactor,
                copies,
                dispatcher);
    }

    void resizeMemory(BrokerConfig fitted) {
        limits.memory.resize(fitted.memoryBytes());
        dispatcher.resize(fitted.memoryBytes());
        redelivery.resize(fitted.memoryBytes());
        maintenance.resize(fitted.memoryBytes());
        compactor.resize(fitted.memoryBytes());
        streams.resize(fitted.memoryBytes());
        heldBack.resize(fitted.memoryBytes());
        slices.resize(fitted.memoryBytes());
        administration.resize(fitted.memoryBytes());
        state.laneMemory().setAllowedBytes(fitted.laneMemoryBytes());
    }

    private static long firstPositionOf(PartitionLog log) {
        List<SegmentInfo> segments = log.segments();
        return segments.isEmpty() ? 0 : segments.get(0).basePosition();
    }
}
