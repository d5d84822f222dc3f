/**
 * The wire format of frames. {@code FrameLayout} derives a frame's encoding from its record, and {@code FrameLayouts}
 * lists the signed, optional and otherwise special fields. {@code HotPathCodec} and {@code IrregularFrameCodec} encode
 * the remaining frames by hand.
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
 *  list of numbers         count, numbers
 *  origin                  (1 if moved) + (2 if forwarded), [logId:8 producer sequence], [destination reason]
 *  payload                 always the last field: to the end of the frame, without a length
 *  optional field          omitted if it and all later fields have their default values
 *
 *  Hello                   begins with the four bytes "CDRY"
 *  Welcome                 may end before the user, or before the time
 *  Welcome, Image          end with the hash modulus if partitions were added
 *  Send                    one byte holds priority * 2 + (1 if persistent) + (32 if repeated) + (64 if an origin
 *                          precedes the message) + (128 if fire-and-forget)
 *  SendRun                 a Send whose message has a length; then for each further send, to the end of the frame:
 *                          the zigzag distance from that timestamp, a length and the message
 *  Deliver                 the lane field is lane + 64 * (sentLane + 1) + (32 if from a stream) + (2048 if presumed);
 *                          the delivery time is written as its zigzag distance from the timestamp
 *  Append                  a transactional batch has -2 - producerId in place of the producer ID
 * </pre>
 *
 * <p>The reader is strict: an unknown type, an ordinal or number out of its range, a count or length that
 * the rest of the frame cannot hold, and bytes left over are errors that name the frame and the field.
 * {@code decisions/0001-frames.md} gives the reasons, and says how a later version extends the format.
 *
 * <p>Internal; not a supported API.
 */
@NullMarked
package io.corduroy.protocol.codec;

import org.jspecify.annotations.NullMarked;
