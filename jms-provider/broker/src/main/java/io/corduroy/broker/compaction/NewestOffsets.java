package io.corduroy.broker.compaction;

import java.nio.ByteBuffer;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the offsets that a newer one of the same key supersedes, in bounded memory. The hash assigns each key to a
 * bucket, which has a small table. A full table is spilled and replaced. At the end, the spilled tables of each bucket
 * are merged by a nested instance. That has one large table if the bucket fits in memory, and divides it again otherwise.
 */
final class NewestOffsets {
    /** Multiplying by an odd number keeps different hashes different, and spreads those of one bucket again. */
    private static final long REMIX = 0x9E3779B97F4A7C15L;

    private final CompactionWorkspace workspace;
    private final int keysPerTable;
    private final @Nullable KeyTable[] tables;
    private final SpillBuckets spill;
    /** The bucket whose table must be spilled before the next {@link #add}, or −1. */
    private int full = -1;

    private int flushed;

    // Merge cursor
    private int bucket;
    private int nextBlock;
    private ByteBuffer block = ByteBuffer.allocate(0);
    private @Nullable NewestOffsets nested;

    /** @param messages an upper bound of the number of messages */
    NewestOffsets(CompactionWorkspace workspace, long messages) {
        this(workspace, Math.min(workspace.keysPerBlock(), messages + 1), 2 * messages / workspace.keysPerBlock() + 1);
    }

    private NewestOffsets(CompactionWorkspace workspace, long keysPerTable, long buckets) {
        this.workspace = workspace;
        this.keysPerTable = (int) keysPerTable;
        tables = new KeyTable[(int) Math.min(workspace.keyBuckets(), buckets)];
        spill = new SpillBuckets(workspace, tables.length);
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
        return spill.isLost() || (nested != null && nested.isLost());
    }

    /**
     * Does a step of the merge, after the last {@link #add}.
     *
     * @param hasRoom whether {@code superseded} accepts a version
     */
    StepResult merge(BooleanSupplier hasRoom, LongConsumer superseded) {
        if (!hasSpilled() || isLost() || bucket == tables.length) {
            return StepResult.DONE;
        }
        if (flushed < tables.length) {
            if (!spill.isReady()) {
                return StepResult.WAITING;
            }
            spillTable(flushed++);
            return StepResult.MORE;
        }
        NewestOffsets inner = nested == null ? beginBucket() : nested;
        if (block.hasRemaining()) {
            return passOn(inner, hasRoom, superseded);
        }
        if (nextBlock < spill.blocks(bucket)) {
            return readBlock();
        }
        StepResult progress = inner.merge(hasRoom, superseded);
        if (progress != StepResult.DONE || inner.isLost()) {
            return progress;
        }
        nested = null;
        spill.release(bucket++);
        return StepResult.MORE;
    }

    private NewestOffsets beginBucket() {
        long entries = spill.bytes(bucket) / KeyTable.ENTRY_BYTES;
        nextBlock = 0;
        nested = entries < workspace.maxKeys()
                ? new NewestOffsets(workspace, entries + 1, 1)
                : new NewestOffsets(workspace, workspace.keysPerBlock(), 2 * entries / workspace.maxKeys() + 1);
        return nested;
    }

    private StepResult passOn(NewestOffsets inner, BooleanSupplier hasRoom, LongConsumer superseded) {
        for (int i = 0; i < workspace.perStep() && block.hasRemaining(); i++) {
            if (!hasRoom.getAsBoolean() || !inner.makeRoom()) {
                return StepResult.WAITING;
            }
            long older = inner.add(REMIX * block.getLong(), REMIX * block.getLong(), block.getLong());
            if (older != KeyTable.NONE) {
                superseded.accept(older);
            }
        }
        return StepResult.MORE;
    }

    private StepResult readBlock() {
        ByteBuffer read = spill.read(bucket, nextBlock);
        if (read == null) {
            return StepResult.WAITING;
        }
        block = read;
        nextBlock++;
        return StepResult.MORE;
    }

    void release() {
        spill.release();
        if (nested != null) {
            nested.release();
        }
    }
}
