package io.corduroy.broker.state.destination;

import io.corduroy.broker.record.Varints;
import io.corduroy.broker.state.checkpoint.ItemType;
import io.corduroy.broker.state.checkpoint.ItemWriter;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.broker.tuning.Tuning;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The time index of a stream partition: blocks of consecutive offsets, each with an upper bound of its timestamps.
 * Timestamps come from producers and need not rise. A block takes 16 bytes and covers 4,096 messages or 1 MiB.
 */
public final class StreamIndex {

    /** Shorter records count as this long, which limits a block to 4,096 messages. */
    private static final int MIN_RECORD_BYTES = 256;

    private final Tuning tuning;
    private long[] firstOffsets = {};
    private long[] highestMs = {};
    private int count;
    private long lastBlockBytes;
    private long blockBytes;

    /** The bound for transacted and delayed messages, whose records are not in memory when they get their offsets. */
    private long highestDeferredMs;

    private @Nullable Runnable watcher;

    /** Offsets from {@code first} up to, but not including, {@code end}. */
    public record Range(long first, long end) {}

    StreamIndex(Tuning tuning) {
        this.tuning = tuning;
        blockBytes = tuning.get(Threshold.TIME_BLOCK_BYTES);
    }

    /** Runs a task once, when the next message is appended or the stream is deleted. Replaces the previous task. */
    public void watch(Runnable task) {
        watcher = task;
    }

    public void signal() {
        Runnable task = watcher;
        if (task != null) {
            watcher = null;
            task.run();
        }
    }

    /** A message was stored that gets its offset later. */
    public void onDeferred(long timestampMs) {
        highestDeferredMs = Math.max(highestDeferredMs, timestampMs);
    }

    public long highestDeferredMs() {
        return highestDeferredMs;
    }

    public void onAppended(long offset, long timestampBoundMs, int recordBytes, long startOffset) {
        if (count == 0 || lastBlockBytes >= blockBytes) {
            dropBefore(startOffset);
            if (count == 2 * tuning.get(Threshold.TIME_BLOCK_PAIRS)) {
                mergePairs();
            }
            add(offset, timestampBoundMs);
            lastBlockBytes = 0;
        }
        highestMs[count - 1] = Math.max(highestMs[count - 1], timestampBoundMs);
        lastBlockBytes += Math.max(MIN_RECORD_BYTES, recordBytes);
        signal();
    }

    /** The same for consecutive messages of one length. */
    public void onAppended(long firstOffset, int messages, long timestampBoundMs, int recordBytes, long startOffset) {
        int each = Math.max(MIN_RECORD_BYTES, recordBytes);
        long done = 0;
        while (done < messages) {
            onAppended(firstOffset + done++, timestampBoundMs, recordBytes, startOffset);
            long inSameBlock = Math.min(messages - done, (blockBytes - lastBlockBytes + each - 1) / each);
            if (inSameBlock > 0) {
                lastBlockBytes += inSameBlock * each;
                done += inSameBlock;
            }
        }
    }

    /** The first offsets of a range that may have a timestamp of at least the given one. */
    public Optional<Range> candidates(long timestampMs, long fromOffset, long endOffset) {
        for (int i = blockOf(fromOffset); i < count; i++) {
            if (highestMs[i] >= timestampMs) {
                long first = Math.max(fromOffset, firstOffsets[i]);
                long end = i + 1 < count ? Math.min(endOffset, firstOffsets[i + 1]) : endOffset;
                return first < end ? Optional.of(new Range(first, end)) : Optional.empty();
            }
        }
        return Optional.empty();
    }

    /** An upper bound of the timestamps in a range of offsets; {@link Long#MIN_VALUE} if it has no block. */
    public long highestMs(long fromOffset, long endOffset) {
        long highest = Long.MIN_VALUE;
        for (int i = blockOf(fromOffset); i < count && firstOffsets[i] < endOffset; i++) {
            highest = Math.max(highest, highestMs[i]);
        }
        return highest;
    }

    int blockCount() {
        return count;
    }

    private int blockOf(long offset) {
        int found = Arrays.binarySearch(firstOffsets, 0, count, offset);
        return found >= 0 ? found : Math.max(0, -found - 2);
    }

    private void add(long firstOffset, long boundMs) {
        if (count == firstOffsets.length) {
            firstOffsets = Arrays.copyOf(firstOffsets, Math.max(2, 2 * count));
            highestMs = Arrays.copyOf(highestMs, firstOffsets.length);
        }
        firstOffsets[count] = firstOffset;
        highestMs[count++] = boundMs;
    }

    private void dropBefore(long startOffset) {
        int dropped = blockOf(startOffset);
        if (dropped > 0) {
            count -= dropped;
            System.arraycopy(firstOffsets, dropped, firstOffsets, 0, count);
            System.arraycopy(highestMs, dropped, highestMs, 0, count);
        }
        if (count < tuning.get(Threshold.TIME_BLOCK_PAIRS) / 2) {
            blockBytes = tuning.get(Threshold.TIME_BLOCK_BYTES);
        }
    }

    private void mergePairs() {
        count /= 2;
        for (int i = 0; i < count; i++) {
            firstOffsets[i] = firstOffsets[2 * i];
            highestMs[i] = Math.max(highestMs[2 * i], highestMs[2 * i + 1]);
        }
        blockBytes *= 2;
    }

    public void write(ItemWriter writer, int destination) {
        int i = 0;
        do {
            int blocks = Math.min(writer.elementsPerItem(), count - i);
            writer.begin(ItemType.STREAM_INDEX, 2 * Varints.MAX_BYTES * blocks);
            Varints.put(writer.out, destination);
            Varints.put(writer.out, highestDeferredMs);
            Varints.put(writer.out, blockBytes);
            Varints.put(writer.out, lastBlockBytes);
            Varints.put(writer.out, blocks);
            for (int end = i + blocks; i < end; i++) {
                Varints.put(writer.out, firstOffsets[i] - (i == 0 ? 0 : firstOffsets[i - 1]));
                Varints.putZigzag(writer.out, highestMs[i] - (i == 0 ? 0 : highestMs[i - 1]));
            }
        } while (i < count);
    }

    public void read(ByteBuffer in) {
        highestDeferredMs = Varints.get(in);
        blockBytes = Varints.get(in);
        lastBlockBytes = Varints.get(in);
        for (int left = Varints.getInt(in); left > 0; left--) {
            add(
                    Varints.get(in) + (count == 0 ? 0 : firstOffsets[count - 1]),
                    Varints.getZigzag(in) + (count == 0 ? 0 : highestMs[count - 1]));
        }
    }
}
