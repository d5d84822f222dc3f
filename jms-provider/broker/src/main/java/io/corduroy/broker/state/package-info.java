/**
 * The state derived from a partition's log: clients, producers, destinations, subscriptions and transactions. Applying
 * a record is deterministic and cannot reject it. Only the partition's thread uses these classes, except for snapshots
 * and their writers, which run on the checkpoint thread.
 *
 * <p>{@link io.corduroy.broker.state.PartitionState} is the entry point. The other types, by job:
 *
 * <ul>
 *   <li>Clients: ClientTable, Client, Producer, Promises, DispatchHistory, AccessState.
 *   <li>Destinations and routing: Destinations, Destination, SubscriptionTable, Subscription, TopicRoutes,
 *       TopicHistory, Traffic.
 *   <li>Storing messages: MessageApplier, Enqueuer, Lanes, Schedules, LargeMessages, DuplicateDetector and its
 *       DuplicateWindow.
 *   <li>Consuming them: SettlementApplier, Moves, Origins, VolatileChanges.
 *   <li>Selectors: SelectorView, SelectorProgress, SelectorBudget, FanOutBudget, UnfilteredWatcher, Recipients.
 *   <li>Transactions: OpenTransactions, Transaction, Preparations, Decision, Branches.
 *   <li>Streams: AppendedBatches, StreamIndex, StableOffsets.
 *   <li>Kafka clients: StoredGroups, TransactionalIds and JoinedProducers, which released methods of PartitionState
 *       return. Producers' sequences and groups' offsets are in {@link io.corduroy.broker.state.kafka}.
 *   <li>Retention and replay: Retention, RetentionHorizons, Replays, Forks, TraceIndex.
 *   <li>Administrative operations: OperationState.
 *   <li>Disk and heap use: Liveness, RecordReferences, Holders, Footprint.
 *   <li>Checkpoints: StateReader, StateSnapshot, and the writers that need this package's fields. The format and the
 *       other writers are in {@link io.corduroy.broker.state.checkpoint}.
 *   <li>Primitive maps: LongKeyTable, NumberMap, CountMap.
 * </ul>
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.broker.state;

import org.jspecify.annotations.NullMarked;
