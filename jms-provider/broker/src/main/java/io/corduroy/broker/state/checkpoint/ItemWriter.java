package io.corduroy.broker.state.checkpoint;

import io.corduroy.broker.record.Varints;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.log.CheckpointState.Sink;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.BiConsumer;

/** Packs items into entries of a checkpoint. */
public abstract class ItemWriter {

    private List<ByteBuffer> entries = new ArrayList<>();
    /** The buffer for the current item. */
    public ByteBuffer out = ByteBuffer.allocate(1_024);

    /** The state version being written. */
    protected final int version;

    public final Tuning tuning;

    protected ItemWriter(int version, Tuning tuning) {
        this.version = version;
        this.tuning = tuning;
    }

    /** A longer list continues in further items. */
    public final int elementsPerItem() {
        return tuning.get(Threshold.ELEMENTS_PER_ITEM);
    }

    /** A part that writes immutable values as items, on the checkpoint thread. */
    public final <T> SnapshotPart later(Collection<T> values, BiConsumer<T, ItemWriter> writing) {
        List<T> frozen = List.copyOf(values);
        return (sink, emptied) -> {
            ItemWriter items = new ItemWriter(version, tuning) {};
            for (T each : frozen) {
                writing.accept(each, items);
                write(items.takeFullEntries(), sink);
            }
            write(items.takeEntries(), sink);
        };
    }

    /** State version 1 has no items above PAGED_PROGRESS: it cannot continue a list, or page a schedule. */
    protected final boolean isVersion1() {
        return version < 2;
    }

    /** How many elements of a list go into its first item. */
    protected final int firstItemCount(int count) {
        return isVersion1() ? count : Math.min(count, elementsPerItem());
    }

    /** Begins an item of up to {@code atMostBytes}, not counting its type and a few numbers. */
    public final void begin(int type, int atMostBytes) {
        if (type > ItemType.PAGED_PROGRESS && isVersion1()) {
            throw new IllegalStateException("checkpoint item " + type + " does not exist in state version " + version);
        }
        int needed = 256 + atMostBytes;
        if (out.position() > 0 && out.position() + needed > tuning.get(Threshold.CHECKPOINT_ENTRY_BYTES)) {
            entries.add(trimmed(out.flip()));
            out = ByteBuffer.allocate(Math.max(tuning.get(Threshold.CHECKPOINT_ENTRY_BYTES), needed));
        } else if (out.remaining() < needed) {
            ByteBuffer larger = ByteBuffer.allocate(Math.max(2 * out.capacity(), out.position() + needed));
            out = larger.put(out.flip());
        }
        Varints.put(out, type);
    }

    /** Writes an item that consists of a few unsigned numbers. */
    public final void item(int type, long... numbers) {
        begin(type, 0);
        for (long number : numbers) {
            Varints.put(out, number);
        }
    }

    /** An item reserves three bytes per character, so one with a long text can leave most of its entry empty. */
    private static ByteBuffer trimmed(ByteBuffer entry) {
        return entry.limit() > entry.capacity() / 4 * 3
                ? entry
                : ByteBuffer.allocate(entry.limit()).put(entry).flip();
    }

    /** Begins an item, and passes the entry before it to a sink if that is full. */
    protected final void stream(Sink sink, int type, int atMostBytes) throws IOException {
        begin(type, atMostBytes);
        if (!entries.isEmpty()) {
            write(takeFullEntries(), sink);
        }
    }

    protected static void write(List<ByteBuffer> entries, Sink sink) throws IOException {
        for (ByteBuffer entry : entries) {
            sink.write(entry);
        }
    }

    /** Removes and returns the full entries. */
    final List<ByteBuffer> takeFullEntries() {
        List<ByteBuffer> full = entries;
        entries = new ArrayList<>();
        return full;
    }

    /** Removes and returns all entries, including the partly filled one. */
    public final List<ByteBuffer> takeEntries() {
        if (out.position() > 0) {
            entries.add(out.flip());
            out = ByteBuffer.allocate(1_024);
        }
        return takeFullEntries();
    }
}
