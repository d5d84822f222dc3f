/**
 * The wire format of the frames between nodes.
 *
 * <p>A frame is a type byte and fields. {@code v} is an unsigned varint, {@code z} a zigzag varint, {@code s} a string
 * ({@code v} length in bytes, UTF-8).
 *
 * <pre>
 *  1 HELLO           protocol: oldest:v newest:v  levels: oldest:v newest:v  level:v  product:s
 *                    cluster:s  node:v  partitions:v  incarnation:8  address:s  clusterId:8
 *                    the first frame in each direction
 *  2 VOTE_REQUEST    partition:v  epoch:v  flags:1 (1 pre-vote)  lastEpoch:v  endPosition:v  released:v  disk:8
 *  3 VOTE_RESPONSE   partition:v  epoch:v  flags:1 (1 pre-vote, 2 granted)  asked:v  lastEpoch:v  endPosition:v  disk:8
 *                    candidate:8
 *  4 APPEND_REQUEST  partition:v  epoch:v  position:v  previousEpoch:v  commitPosition:v  fsyncedPosition:v  sent:z
 *                    count:v { length:v  batch as it stands in the log }
 *  5 APPEND_RESPONSE partition:v  epoch:v  flags:1 (1 matches)  matchPosition:v  fsyncedPosition:v  tryEpoch:v  tryPosition:v
 *                    sent:z  disk:8
 *  6 TAKE_OVER       partition:v  epoch:v
 *  7 NOTE            subject:v  text: length:v and bytes
 *  8 COPY_OFFER      partition:v  epoch:v  copy:v  endPosition:v  count:v { name:s  length:v }
 *  9 COPY_REQUEST    partition:v  epoch:v  copy:v  file:v  offset:v  length:v
 * 10 COPY_CHUNK      partition:v  epoch:v  copy:v  file:v  offset:v  length:v  bytes of the file
 * 11 REFUSED         why:s
 * 12 TAIL_REPORT     partition:v  epoch:v  probe:8  lastEpoch:v  endPosition:v  flags:1 (1 complete)  count:v { voter:v }
 *                    only in response to a VOTE_REQUEST for epoch 0, which a node sends only if it reads this frame
 * </pre>
 *
 * <p><b>HELLO and REFUSED never change</b>, because their sender does not yet know the peer's version. New fields are
 * appended, and older readers skip them. Names have at most 255 bytes, {@code why} 2,000, and the whole frame 16 KiB,
 * the limit for an unauthenticated peer. Golden files cover both frames.
 *
 * <p>All other frames use the newest version that both HELLOs name. A type number never gets a second layout: a changed
 * frame gets a new number, sent only on links of that version, so one reader handles all versions. A note may be
 * forwarded to a third node, so its content depends on the cluster level and not on the link.
 *
 * <p>From cluster level 4, a socket whose first byte is 0xc7 carries the client protocol instead, for a gateway.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.replication.wire;

import org.jspecify.annotations.NullMarked;
