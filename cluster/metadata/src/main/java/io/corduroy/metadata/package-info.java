/**
 * Cluster metadata: the nodes, and the replicas and leader of each partition. It is stored as records in partition 0,
 * which is replicated like any other, and every node applies them to build the same image. Mutable classes run on
 * partition 0's thread.
 *
 * <p>Numbers are big-endian. A text is its length in bytes (2) and UTF-8.
 *
 * <pre>
 * record             fields
 *  1 NODE_CAME       as 7, of earlier versions, without peerAddress
 *  2 NODE_WENT       node:4
 *  3 NOMINATED       count:4 { partition:4  epoch:8  node:4 }
 *  4 LEADS           partition:4  epoch:8  node:4  logId:8
 *  5 DRAINING        node:4  draining:1
 *  6 FOUNDED         id:8
 *  7 NODE_CAME       node:4  incarnation:8  clientAddress:text  peerAddress:text
 *  8 LEAVING         node:4  leaving:1
 *  9 NODE_LEFT       node:4
 * 10 PLACED          partition:4  replicas: count:4 { node:4 }
 * 11 HELD            as 14, of earlier versions, without behind
 * 12 REBALANCING     rebalancing:1
 * 13 RECOVERED       id:8
 * 14 HELD            partition:4  copies
 * 20 RUNS            node:4  release
 * 21 UPGRADED        level:4
 * 22 LISTENS         node:4  listeners                          from level 2
 * 23 GROWN           hashModulus:4  active:4  created:4         from level 2
 * 24 REPLICATION_FACTOR  factor:4                               from level 2
 * 25 NODE_ZONE       node:4  zone:text                          from level 3
 * 26 LEADER_ZONE     zone:text                                  from level 3
 *
 * listeners          count:4 { name:text  address:text }
 *
 * copies             position:8  voters: count:4 { node:4 }  learners: count:4 { node:4 }  percent:1  behind: count:4 { node:4 }
 *
 * release            product:text  protocol: oldest:4 newest:4  levels: oldest:4 newest:4
 *
 * report of a node   node:4  incarnation:8  leaving:1  clientAddress:text  peerAddress:text
 *                    count:4 { partition:4  votedEpoch:8  leadingEpoch:8 (0 if it does not lead)  logId:8  better:4 (-1 if none)  copies }  release
 *                    listeners  zone:text  disk  notReady:1 (from level 5)
 *                    (trailing ones are absent if they are empty or all zero)
 *
 * disk               state:1 (0 ok, 1 probation, 2 slow, 3 stalled, 4 full, 5 failing)  slowestCallMs:4          from level 4
 * </pre>
 *
 * <p>Records and fields of a higher level are written only once the cluster is at that level (decisions/0003). Reports
 * are sent before the peer's level is known, so they only grow at the end, and older readers skip the additions.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.metadata;

import org.jspecify.annotations.NullMarked;
