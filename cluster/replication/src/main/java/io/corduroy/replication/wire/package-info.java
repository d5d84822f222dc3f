/**
 * What nodes say to each other over a link, as bytes.
 *
 * <p>A frame is a type byte and fields. {@code v} is an unsigned varint, {@code z} a zigzag varint, {@code s} a string ({@code v} length in bytes, UTF-8).
 *
 * <pre>
 *  1 HELLO           protocol: oldest:v newest:v  levels: oldest:v newest:v  level:v  product:s
 *                    cluster:s  node:v  partitions:v  incarnation:8  address:s  clusterId:8
 *                    the first frame in each direction
 *  2 VOTE_REQUEST    partition:v  epoch:v  flags:1 (1 pre-vote)  lastEpoch:v  endPosition:v  released:v  disk:8
 *  3 VOTE_ANSWER     partition:v  epoch:v  flags:1 (1 pre-vote, 2 granted)  asked:v  lastEpoch:v  endPosition:v  disk:8
 *                    candidate:8
 *  4 APPEND_REQUEST  partition:v  epoch:v  position:v  previousEpoch:v  commitPosition:v  forcedPosition:v  sent:z
 *                    count:v { length:v  batch as it stands in the log }
 *  5 APPEND_ANSWER   partition:v  epoch:v  flags:1 (1 matches)  matchPosition:v  forcedPosition:v  tryEpoch:v  tryPosition:v
 *                    sent:z  disk:8
 *  6 TAKE_OVER       partition:v  epoch:v
 *  7 NOTE            subject:v  text: length:v and bytes
 *  8 COPY_OFFER      partition:v  epoch:v  copy:v  endPosition:v  count:v { name:s  length:v }
 *  9 COPY_REQUEST    partition:v  epoch:v  copy:v  file:v  offset:v  length:v
 * 10 COPY_PIECE      partition:v  epoch:v  copy:v  file:v  offset:v  length:v  bytes of the file
 * 11 REFUSED         why:s
 * 12 TAIL_REPORT     partition:v  epoch:v  probe:8  lastEpoch:v  endPosition:v  flags:1 (1 complete)  count:v { voter:v }
 *                    only in response to a VOTE_REQUEST for epoch 0, which a node sends only if it reads this frame
 * </pre>
 *
 * <p><b>HELLO and REFUSED are for ever.</b> Whoever sends a HELLO does not know yet what the other one understands. So these fields stay as they are in all versions to come; what is added
 * stands behind them, and who does not know it skips it. Names have at most 255 bytes, {@code why} 2,000, and the whole frame 16 KiB, since nobody takes more from a stranger. Golden files
 * hold both.
 *
 * <p>All other frames are of the newest version that both ends have named in their HELLO. A number never gets a second layout: what has to look otherwise in a later version gets a new
 * number, which is sent only on links of that version. So frames of all versions are read by one reader. A note may be passed on to a third node: what stands in it depends on the cluster's
 * level, not on a link.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.replication.wire;

import org.jspecify.annotations.NullMarked;
