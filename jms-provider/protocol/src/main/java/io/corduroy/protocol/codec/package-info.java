/**
 * The wire format of frames.
 *
 * <pre>
 *  +------+----------------------------------------------+
 *  | type | the fields in the order of the frame's record |
 *  | byte |                                              |
 *  +------+----------------------------------------------+
 *
 *  number, count, length   varint (unsigned LEB128), 0 or more
 *  time, node number       zigzag varint: may be negative
 *  64 random bits          8 bytes, big-endian (client instance, log id)
 *  boolean                 byte, 0 or 1
 *  enum                    byte: ordinal;  error code: varint
 *  string                  length in bytes, text as in io.corduroy.protocol.message.TextEncoding
 *  destination             kind, name
 *  subscription            kind, client identifier, name, noLocal
 *  lane ranges             count, then for each: lane (byte), first sequence, last - first
 *  arguments               count, then for each: name, value
 *  rows                    count of columns, their names, count of rows, then for each cell: 0 if absent, or
 *                          1 + length in bytes, text
 *  partitions              count, numbers; the last field, omitted if empty
 *  payload                 always the last field: to the end of the frame, without a length
 *
 *  Hello                   begins with the four bytes "CDRY"
 *  Send                    persistent, priority and repeated share a byte: priority * 2 + (1 if persistent) + (32 if repeated)
 *  Welcome                 ends before the user if there is none
 *  Deliver                 the delivery time is written as its zigzag distance from the timestamp
 *  Send                    + 64 in that byte if forwarded: an origin precedes the message
 *  origin                  (1 if moved) + (2 if forwarded), [logId:8 producer sequence], [destination reason]
 *  Welcome                 may end with the time
 *  Append                  a transactional batch has -2 - producerId in place of the producer ID
 *  Read, FindOffset        end with true if they are uncommitted
 *  SendRun                 a Send whose message has a length; then for each further send, to the end of the frame:
 *                          the zigzag distance from that timestamp, a length and the message
 *  Deliver                 + 2048 in the lane field if the count is presumed
 * </pre>
 *
 * <p>The reader is strict: an unknown type, an ordinal or number out of its range, a count or length that
 * the rest of the frame cannot hold, and bytes left over are errors that name the frame and the field. Why, and how a
 * later version adds to it: {@code decisions/0001-frames.md}.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.protocol.codec;

import org.jspecify.annotations.NullMarked;
