/**
 * The state derived from a partition's log: clients, producers, destinations, subscriptions and transactions. Applying
 * a record is deterministic and cannot reject it. Only the partition's thread uses these classes, except for snapshots
 * and their writers, which run on the checkpoint thread.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.broker.state;

import org.jspecify.annotations.NullMarked;
