package io.corduroy.broker.record;

import java.nio.ByteBuffer;

/**
 * The header of a RELOCATED record: the holder that references the record after it, and the base for its timestamps. An
 * instance is reused.
 */
public final class RelocatedRecord {
    /** An entry of a lane: destination, lane, sequence. */
    public static final int ENTRY = 0;
    /** A send of an undecided transaction: transaction, 0, index among its sends. */
    public static final int PENDING_SEND = 1;
    /** A chunk of a large message: producer, chunk, sequence of the send. */
    public static final int CHUNK = 2;
    /** A delayed message: destination, lane, previous {@link #address}. */
    public static final int SCHEDULED = 3;

    /** Only in the transient log, a dead letter copied from the partition's log: destination, lane, {@link MoveReason}. */
    public static final int COPY = 4;

    /** Only in the transient log, a chunk of the next {@link #COPY}: its length, its number, 0. */
    public static final int COPIED_CHUNK = 5;

    /** Maximum header length. */
    public static final int MAX_HEAD_BYTES = 1 + 5 * Varints.MAX_BYTES;

    private int holder;
    private long owner;
    private int part;
    private long item;
    private long baseShiftMs;

    public RelocatedRecord() {}

    /**
     * Reads a header.
     *
     * @param record its position is left at the relocated record
     * @throws MalformedRecordException if it is not a RELOCATED record
     */
    public void readHead(ByteBuffer record) {
        if (!record.hasRemaining() || record.get() != RecordType.RELOCATED) {
            throw new MalformedRecordException("a record that was not relocated");
        }
        holder = Varints.getInt(record);
        owner = Varints.get(record);
        part = Varints.getInt(record);
        item = Varints.get(record);
        baseShiftMs = Varints.getZigzag(record);
    }

    /**
     * Skips the relocation header, if there is one.
     *
     * @param record positioned at its start
     * @return the record's base timestamp minus that of its batch
     */
    public static long skipHead(ByteBuffer record) {
        if (!record.hasRemaining() || record.get(record.position()) != RecordType.RELOCATED) {
            return 0;
        }
        RelocatedRecord head = new RelocatedRecord();
        head.readHead(record);
        return head.baseShiftMs;
    }

    static void putHead(ByteBuffer out, int holder, long owner, int part, long item, long baseShiftMs) {
        out.put((byte) RecordType.RELOCATED);
        Varints.put(out, holder);
        Varints.put(out, owner);
        Varints.put(out, part);
        Varints.put(out, item);
        Varints.putZigzag(out, baseShiftMs);
    }

    /** Combines a batch position and a record index. The sum is unique because each record takes at least one byte. */
    public static long address(long position, int recordIndex) {
        return position + recordIndex;
    }

    /** The holder kind, such as {@link #ENTRY}. */
    public int holder() {
        return holder;
    }

    /** ID of the destination, transaction or producer. */
    public long owner() {
        return owner;
    }

    /** The lane or the chunk index. */
    public int part() {
        return part;
    }

    /** The sequence, send index or address, depending on the holder kind. */
    public long item() {
        return item;
    }
}
