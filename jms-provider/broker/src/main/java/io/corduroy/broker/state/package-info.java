/**
 * The state derived from a partition's log: clients, producers, destinations, subscriptions and transactions. Applying
 * a record is deterministic and cannot reject it. Only the partition's thread uses these classes, except for snapshots
 * and their writers, which run on the checkpoint thread.
 *
 * <p>{@link io.corduroy.broker.state.PartitionState} is the entry point, and {@code RecordRouter} passes each record to
 * the class that applies it. This package has those classes, the tables of clients and destinations, and the reader and
 * writer of checkpoints. The subpackages have the objects in the tables. Code outside may read those objects, but
 * changes them only by appending a record, or through {@code TransientChanges}.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.broker.state;

import org.jspecify.annotations.NullMarked;
