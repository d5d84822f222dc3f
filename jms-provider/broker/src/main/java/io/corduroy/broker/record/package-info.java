/**
 * The records of a partition's log and their encoding.
 *
 * <p>A record is a type byte and fields. {@code v} is an unsigned varint (7 bits per byte, lowest first), {@code z} a
 * zigzag varint, {@code s} a string ({@code v} length in bytes, UTF-8), {@code 8} eight bytes, big-endian.
 *
 * <pre>
 *  1 MESSAGE               flags:1  destination:v  producer:v  sequence:v  timestamp:z (minus the batch's)
 *                          [transaction:v] [extras:v [timeToLive:v] [deliveryDelay:v] [group:s] [chunks:v]]
 *                          message bytes to the end
 *                          flags: bits 0-3 priority, 4 persistent, 5 has transaction, 6 has extras,
 *                                 7 may have been delivered in an earlier epoch that did not store it
 *                          extras: bit 0 time to live, 1 delivery delay, 2 group, 3 chunk count, 4 has a duplicate ID
 *  2 CHUNK                 producer:v  sequence:v (of the MESSAGE that follows)  chunk:v (0, 1, 2 …)  bytes to the end
 *  3 PARTITION_CREATED     logId:8
 *  4 EPOCH_STARTED         epoch:v
 *  5 CLIENT_ATTACHED       instance:8 8  resumable:v  clientId:s
 *  6 CLIENT_DETACHED       client:v
 *  7 PRODUCER_OPENED       client:v  session:v  [previous:v, from level 4]
 *  8 SESSION_CLOSED        client:v  session:v
 *  9 DESTINATION_CREATED   kind:v  name:s  owner:v (client number, 0 none)  [settings]
 * 10 DESTINATION_ALTERED   destination:v  settings (those that change)
 * 11 DESTINATION_DELETED   destination:v
 * 12 SUBSCRIPTION_CREATED  destination:v  kind:v  clientId:s  name:s  noLocal:v  selector:s
 * 13 SUBSCRIPTION_DELETED  subscription:v
 * 14 DISPATCH_MARK         subscription:v  lane:v  sequence:v
 * 15 ACKNOWLEDGED          subscription:v  transaction:v (0 none)  ranges
 * 16 RELEASED              subscription:v  dueTime:v (0 at once)  ranges  [releaser:8 (level 3; a hash of the session)]
 * 17 DUE                   time:v  atMost:v
 * 18 MOVED                 reason:v (0 command, 1 delivery limit, 2 expired, 3 overflow)  subscription:v  kind:v  name:s  ranges
 *                          (from level 9, a move from an inbox to itself delivers to its subscription; see Inboxes)
 * 19 REMOVED               subscription:v  reason:v  ranges
 * 20 TRANSACTION_BEGUN     transaction:v  client:v  session:v  number:v
 * 21 TRANSACTION_PREPARED  transaction:v  coordinator:v (0 this partition)  others:v { partition:v } (if it coordinates)
 * 22 TRANSACTION_COMMITTED transaction:v
 * 23 TRANSACTION_ABORTED   transaction:v
 * 24 RELOCATED             holder:v  owner:v  part:v  item:v  baseShift:z (ms, added to the batch's base timestamp)
 *                          a MESSAGE or CHUNK record to the end, unchanged
 *                          holder: 0 entry (destination, lane, sequence), 1 pending send (transaction, 0, index),
 *                          2 chunk (producer, index, sequence),
 *                          3 delayed (destination, lane, previous position + record index)
 * 25 TRANSACTIONS_FORGOTTEN count:v { transaction:v } (commits that all participants have acknowledged)
 * 26 TRANSACTION_DENIED    instance:8 8  session:v  number:v (never to be committed here)
 * 27 CHUNKS_DROPPED        producer:v  sequence:v
 * 28 RETENTION_ADVANCED    destination:v  count:v { lane:v  sequence:v } (retention now starts there)
 * 29 MEASURED              destination:v  count:v { lane:v  sequence:v  length:v } (lengths of retained entries)
 * 30 BRANCH_PREPARED       transaction:v  time:v (ms since 1970)  others:v { partition:v }  branch
 *                          [1 (level 3; another transaction of the branch follows)]
 * 31 BRANCH_DECIDED        state:v (2 committed, 3 rolled back, 4 and 5 the same by an operator)
 *                          transaction:v (that of a one-phase commit, otherwise 0)  branch
 * 32 BRANCH_FORGOTTEN      branch
 * 33 RESTED                subscription:v  time:v (ms since 1970; ends redelivery delays due by then)  ranges
 *
 * From cluster level 2:
 * 34 LEVEL_RAISED          level:v (precedes every record of that level; 3 before any client sets the first client number)
 * 35 DESTINATION_REPLACED  destination:v, then as DESTINATION_CREATED (deletes and creates in one step)
 *  1 MESSAGE               extras bit 5, forwarded: destination:s  reason:s  logId:8  producer:v  sequence:v (last in the head)
 * 40 CONSUMER_REGISTERED   subscription:v  client:v (precedes the first delivery to that client)
 * 41 DISPATCH_MARK_LOWERED subscription:v  lane:v  sequence:v (nothing is in flight from there on)
 * 42 REDELIVERY_MARK_LOWERED subscription:v  lane:v  sequence:v (deliveries from there on are accounted for)
 * 43 EPOCH_ENDING          - (the leader shuts down or transfers leadership)
 * 44 REDELIVERY_MARK_RAISED subscription:v  lane:v  sequence:v (messages below it may have been delivered; level 9)
 * 50 DELAYED_CHANGED       queue:v  action:v  [kind:v name:s]  count:v  { lane:v  dueDelta:z  itemDelta:z } (level 6; see DelayedChange)
 *                          [subscription:v (level 9; then "queue" is its topic)]
 * 51 SELECTOR_CHANGED      subscription:v  selector:s (level 7)
 * 52 HEADER_COPIED         address:v  baseTimestamp:z  a MESSAGE record without the message's body (level 8)
 * 60 ACCESS_POLICY         version:v  text:s (replaces the whole policy)
 * 61 CLIENT_OWNER          instance:8 8  user:s
 * 62 SUBSCRIPTION_OWNER    clientId:s  name:s  user:s (of a durable subscription, unless it has one)
 * 70 BATCH_APPENDED        see BatchRecord; its MESSAGE records follow in the same batch, with a producer number that no session has
 * 71 GROUP_GENERATION, 72 GROUP_OFFSETS, 73 GROUP_OFFSETS_DELETED, 74 GROUP_DELETED  see GroupRecord
 * 75 GROUP_OWNER           group:s  owner:8 (level 4, as is the next; see UserQuotas)
 * 76 DUPLICATE_ID_LIMIT    count:v
 * 79 GROUP_MEMBERS         see GroupRecord and ConsumerMember (level 5)
 * 80 REPLAY_STARTED        subscription:v  kind:v (0 rewind, 2 and 3 fork)  target:v  selector:s  count:v { lane:v  from:v }
 * 81 REPLAY_ADVANCED       subscription:v  kind:v  ranges  lane:v  next:v (the replay ends when every lane is at its end)
 * 82 SUBSCRIPTION_CREATED_AT lane:v  from:v, then as SUBSCRIPTION_CREATED (starts a replay of kind 1)
 *  1 MESSAGE               extras bit 5 with an empty reason: a copy of a composite send, which was not forwarded (level 3)
 * 90 RESTORED              time:v (level 3; ends all clients and group members, and raises client and producer numbers)
 * 91 SPLIT                 partition:v  count:v  position:v (level 6; follows RESTORED, and drops what belongs elsewhere; see SplitRecord)
 * 96 MIRROR_POSITION       mirror:v  position:v (level 3, as are the next two)
 * 97 FENCE_CHANGED         expected:v  next:v (see Fence)
 * 98 PROMOTED              -
 * 100 MOVABLE_TOPIC_CREATED as DESTINATION_CREATED (level 3, as are the next two; see MovableTopics)
 * 101 TOPIC_FIXED          destination:v
 * 102 TOPIC_GATHERED       destination:v
 * 103 CONSUMER_UNREGISTERED subscription:v  client:v (level 3)
 * 104 DELIVERY_COUNTED     subscription:v  transaction:v  ranges (level 3; once per message and transaction)
 * 106 OPERATION_DECIDED    id:s  lock:s  plan:s (level 3, as are the next three; see DecidedOperation)
 * 107 OPERATION_ENDED      id:s (an empty ID changes nothing)
 * 108 STEP_PREPARED        operation:s  step:v  home:v  kind:v name:s [queuePartition:v]  destination:v  verb:s  settings (its arguments)
 * 109 STEP_RELEASED        operation:s  step:v
 * 110 DISCARDED            destination:v  ranges (level 3; removes entries from retention and from every subscription)
 * 113 COMPACTED            destination:v  compactedTo:v  bytes:v  time:v  tombstonesBelow:v  tombstonesSince:v (level 3; see CompactionMark)
 * 114 SPILLED              bytes to the end (only in the transient log; applying it does nothing)
 * 117 TRANSACTIONAL_ID     a TransactionView (level 3, as are the next six)
 * 118 TRANSACTIONAL_ID_FORGOTTEN id:s
 * 119 ABORT_PRESUMED       -
 * 120 PRODUCER_JOINED      producerId:v  epoch:v  transaction:v  coordinator:v
 * 121 PRODUCER_OFFSETS     producerId:v, then as GROUP_OFFSETS (pending until the transaction ends)
 * 122 PRODUCER_ENDED       producerId:v  epoch:v  transaction:v  committed:v
 * 123 RANGES_SETTLED       -
 * 125 KAFKA_BATCH          see KafkaBatchRecord (level 3); follows BATCH_APPENDED instead of the MESSAGE records
 * 126 KAFKA_BATCH_RELOCATED firstOffset:v (level 3; a copy of a KAFKA_BATCH follows, and its stream's entries move there)
 *
 *  ranges                  count:v  { lane:v  first:v  length:v }
 *  settings                count:v  { key:s  value:s }
 *  branch                  format:z  length:v  global transaction  length:v  branch qualifier (X/Open XID)
 * </pre>
 *
 * <p>Numbers of clients, producers, destinations and subscriptions are assigned when the state machine applies the
 * record that creates them: 1, 2, 3 …, never reused. RESTORED skips client and producer numbers.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.broker.record;

import org.jspecify.annotations.NullMarked;
