package io.corduroy.broker.compaction;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Groups superseded offsets by range. A merge finds them in hash order, and discarding them in that order would rewrite
 * every index page of the stream many times, on every replica.
 */
final class OffsetRangeSorter {
    private final CompactionWorkspace workspace;
    private final long messagesPerRange;
    private final long[] firstOffsets;
    private final @Nullable ByteBuffer[] buffers;
    private final SpillBuckets spill;
    private int ranges;
    private long scanned;
    /** The range whose buffer must be spilled before the next {@link #add}, or −1. */
    private int full = -1;

    // Read cursor
    private int range;
    private int nextBlock;
    private ByteBuffer block = ByteBuffer.allocate(0);

    /** @param messages an upper bound of the number of messages */
    OffsetRangeSorter(CompactionWorkspace workspace, long messages) {
        this.workspace = workspace;
        int most = (int) Math.min(workspace.offsetBuckets(), messages / workspace.maxSorted() + 1);
        messagesPerRange = messages / most + 1;
        firstOffsets = new long[most];
        buffers = new ByteBuffer[most];
        spill = new SpillBuckets(workspace, most);
    }

    /** Sees every offset in order, and so divides them into ranges of equal size. */
    void onScanned(long offset) {
        if (scanned++ == ranges * messagesPerRange) {
            firstOffsets[ranges++] = offset;
        }
    }

    /** Whether an offset can be added; spills a full buffer first. */
    boolean makeRoom() {
        ByteBuffer buffer = full < 0 ? null : buffers[full];
        if (buffer != null && spill.isReady()) {
            spill.write(full, buffer.flip());
            buffer.clear();
            full = -1;
        }
        return full < 0;
    }

    void add(long offset) {
        int found = Arrays.binarySearch(firstOffsets, 0, ranges, offset);
        int index = found >= 0 ? found : -found - 2;
        ByteBuffer buffer = buffers[index];
        if (buffer == null) {
            buffer = ByteBuffer.allocate(workspace.offsetsPerBlock() * Long.BYTES);
            buffers[index] = buffer;
        }
        full = buffer.putLong(offset).hasRemaining() ? -1 : index;
    }

    /** Passes some offsets on, range by range, after the last {@link #add}. */
    StepResult moveTo(RemovalWriter removals) {
        if (block.hasRemaining()) {
            while (block.hasRemaining() && !removals.isFull()) {
                removals.add(block.getLong());
            }
        } else if (range == ranges) {
            return StepResult.DONE;
        } else if (nextBlock < spill.blocks(range)) {
            ByteBuffer read = spill.read(range, nextBlock);
            if (read == null) {
                return StepResult.WAITING;
            }
            block = read;
            nextBlock++;
        } else {
            ByteBuffer rest = buffers[range];
            block = rest == null ? block : rest.flip();
            spill.release(range++);
            nextBlock = 0;
        }
        return StepResult.MORE;
    }

    boolean isLost() {
        return spill.isLost();
    }

    void release() {
        spill.release();
    }
}
