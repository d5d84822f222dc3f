package io.corduroy.broker.compaction;

import java.nio.ByteBuffer;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the offsets that a newer one of the same key supersedes, in bounded memory. The hash assigns each key to a
 * bucket, which has a small table. A full table is spilled and replaced. At the end, the spilled tables of each bucket
 * are merged in one large table. A bucket that is too large for it takes several rounds, each for a part of its keys.
 */
final class NewestOffsets {
    private final Workspace workspace;
    private final int keysPerTable;
    private final @Nullable KeyTable[] tables;
    private final Spill spill;
    /** The bucket whose table must be spilled before the next {@link #add}, or −1. */
    private int full = -1;

    private int flushed;

    // Merge cursor
    private int bucket;
    private int rounds;
    private int round;
    private int nextBlock;
    private ByteBuffer block = ByteBuffer.allocate(0);
    private @Nullable KeyTable merged;

    /** @param messages an upper bound of the number of messages */
    NewestOffsets(Workspace workspace, long messages) {
        this.workspace = workspace;
        keysPerTable = (int) Math.min(workspace.keysPerBlock(), messages + 1);
        tables = new KeyTable[(int) Math.min(workspace.keyBuckets(), 2 * messages / keysPerTable + 1)];
        spill = new Spill(workspace, tables.length);
    }

    /** Whether a message can be added; spills a full table first. */
    boolean makeRoom() {
        if (full >= 0 && spill.isReady()) {
            spillTable(full);
            full = -1;
        }
        return full < 0;
    }

    /** Returns a {@linkplain KeyTable#version version} that is now known to be superseded, or {@link KeyTable#NONE}. */
    long add(long high, long low, long version) {
        int index = (int) (((high >>> 32) * tables.length) >>> 32);
        KeyTable table = tables[index];
        if (table == null) {
            table = new KeyTable(keysPerTable);
            tables[index] = table;
        }
        long superseded = table.put(high, low, version);
        full = table.isFull() ? index : -1;
        return superseded;
    }

    private void spillTable(int index) {
        KeyTable table = tables[index];
        if (table != null) {
            spill.write(
                    index,
                    table.writeTo(ByteBuffer.allocate(table.size() * KeyTable.ENTRY_BYTES))
                            .flip());
            tables[index] = null;
        }
    }

    /** Whether {@link #add} may miss superseded messages. {@link #merge} finds them unless the spill is lost. */
    boolean hasSpilled() {
        return spill.isUsed();
    }

    boolean isLost() {
        return spill.isLost();
    }

    /**
     * Does a step of the merge, after the last {@link #add}. It may report a version more than once.
     *
     * @param hasRoom whether {@code superseded} accepts a version
     */
    Progress merge(BooleanSupplier hasRoom, LongConsumer superseded) {
        if (flushed < tables.length) {
            if (!spill.isReady()) {
                return Progress.WAITING;
            }
            spillTable(flushed++);
            return Progress.MORE;
        }
        if (bucket == tables.length || spill.isLost()) {
            return Progress.DONE;
        }
        KeyTable table = merged == null ? beginRound() : merged;
        if (!block.hasRemaining()) {
            return nextBlock();
        }
        for (int i = 0; i < workspace.perStep() && block.hasRemaining(); i++) {
            if (!hasRoom.getAsBoolean()) {
                return Progress.WAITING;
            }
            long high = block.getLong();
            long low = block.getLong();
            long version = block.getLong();
            long older = Integer.remainderUnsigned((int) high, rounds) == round
                    ? table.put(high, low, version)
                    : KeyTable.NONE;
            if (older != KeyTable.NONE) {
                superseded.accept(older);
            } else if (table.isFull()) {
                rounds *= 2; // the keys are spread unevenly
                round = 0;
                beginRound();
                break;
            }
        }
        return Progress.MORE;
    }

    private KeyTable beginRound() {
        long entries = spill.bytes(bucket) / KeyTable.ENTRY_BYTES;
        if (rounds == 0) {
            rounds = (int) ((entries + entries / 16) / workspace.maxKeys() + 1);
        }
        nextBlock = 0;
        block = ByteBuffer.allocate(0);
        merged = null; // so that the heap need not hold both tables
        merged = new KeyTable((int) Math.min(workspace.maxKeys(), entries + 1));
        return merged;
    }

    private Progress nextBlock() {
        if (nextBlock < spill.blocks(bucket)) {
            ByteBuffer read = spill.read(bucket, nextBlock);
            if (read == null) {
                return Progress.WAITING;
            }
            block = read;
            nextBlock++;
            return Progress.MORE;
        }
        merged = null;
        if (++round == rounds) {
            spill.release(bucket++);
            round = 0;
            rounds = 0;
        }
        return Progress.MORE;
    }

    void release() {
        spill.release();
    }
}
