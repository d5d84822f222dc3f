package io.corduroy.broker.state.kafka;

import io.corduroy.broker.record.Varints;
import io.corduroy.broker.state.checkpoint.ItemType;
import io.corduroy.broker.state.checkpoint.ItemWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The {@link RecentBatches} of one producer in all partitions of one stream. Immutable, so a checkpoint needs no copy.
 * Each stream partition has an entry, whose time counts from the row's first use:
 *
 * <pre>
 * partition:1 length:1 destination epoch time:z firstSequence { count, base offset delta:z }
 * </pre>
 */
public final class ProducerRow {
    /** With its places in the maps of {@link PackedProducers}. Replicas evict by it, so it is part of the format. */
    static final int FIXED_BYTES = 200;

    private static final int HEAD_BYTES = 2;
    private static final int MAX_ENTRY_BYTES = HEAD_BYTES + Byte.MAX_VALUE;

    /** {@code stream} is a hash of the stream's name. */
    record Key(long producerId, long stream) implements Comparable<Key> {
        /** Keeps look-ups fast if a client chooses IDs with equal hash codes. */
        @Override
        public int compareTo(Key other) {
            int byProducer = Long.compare(producerId, other.producerId);
            return byProducer != 0 ? byProducer : Long.compare(stream, other.stream);
        }
    }

    final Key key;
    final long owner;
    final long usedMs;
    private final long firstMs;
    private final byte[] entries;

    private ProducerRow(Key key, long owner, long usedMs, long firstMs, byte[] entries) {
        this.key = key;
        this.owner = owner;
        this.usedMs = usedMs;
        this.firstMs = firstMs;
        this.entries = entries;
    }

    static ProducerRow empty(Key key, long owner, long timeMs) {
        return new ProducerRow(key, owner, timeMs, timeMs, new byte[0]);
    }

    int heapBytes() {
        return FIXED_BYTES + entries.length;
    }

    @Nullable
    RecentBatches get(int share) {
        int at = find(share);
        if (at == entries.length) {
            return null;
        }
        ByteBuffer in = ByteBuffer.wrap(entries, at + HEAD_BYTES, entries[at + 1]);
        int destination = Varints.getInt(in);
        int epoch = Varints.getInt(in);
        long timeMs = firstMs + Varints.getZigzag(in);
        List<RecentBatches.Stored> batches = new ArrayList<>(RecentBatches.KEPT);
        RecentBatches.Stored last = new RecentBatches.Stored(Varints.getInt(in), 0, 0);
        while (in.hasRemaining()) {
            last = new RecentBatches.Stored(
                    last.nextSequence(), Varints.getInt(in), last.baseOffset() + Varints.getZigzag(in));
            batches.add(last);
        }
        return new RecentBatches(destination, epoch, timeMs, batches);
    }

    ProducerRow with(int share, RecentBatches state) {
        ByteBuffer entry = ByteBuffer.allocate(MAX_ENTRY_BYTES).position(HEAD_BYTES);
        Varints.put(entry, state.destination());
        Varints.put(entry, state.epoch());
        Varints.putZigzag(entry, state.usedMs() - firstMs);
        Varints.put(entry, state.batches().get(0).baseSequence());
        long lastOffset = 0;
        for (RecentBatches.Stored each : state.batches()) {
            Varints.put(entry, each.count());
            Varints.putZigzag(entry, each.baseOffset() - lastOffset);
            lastOffset = each.baseOffset();
        }
        entry.flip().put(0, (byte) share).put(1, (byte) (entry.limit() - HEAD_BYTES));
        int at = find(share);
        int end = at == entries.length ? at : next(at);
        byte[] changed = new byte[entries.length - (end - at) + entry.limit()];
        ByteBuffer.wrap(changed).put(entries, 0, at).put(entry).put(entries, end, entries.length - end);
        return new ProducerRow(key, owner, state.usedMs(), firstMs, changed);
    }

    /** This row without the entries of some stream partitions; null if none is left. */
    @Nullable
    ProducerRow without(Set<Integer> quotas) {
        ByteBuffer left = ByteBuffer.allocate(entries.length);
        for (int at = 0; at < entries.length; at = next(at)) {
            if (!quotas.contains(Byte.toUnsignedInt(entries[at]))) {
                left.put(entries, at, next(at) - at);
            }
        }
        return left.position() == 0
                ? null
                : new ProducerRow(key, owner, usedMs, firstMs, Arrays.copyOf(left.array(), left.position()));
    }

    ProducerRow usedAt(long timeMs) {
        return new ProducerRow(key, owner, timeMs, firstMs, entries);
    }

    /** Where a stream partition's entry begins; the end if it has none. */
    private int find(int share) {
        int at = 0;
        while (at < entries.length && Byte.toUnsignedInt(entries[at]) != share) {
            at = next(at);
        }
        return at;
    }

    private int next(int at) {
        return at + HEAD_BYTES + entries[at + 1];
    }

    public void write(ItemWriter items) {
        items.begin(ItemType.PRODUCER_ROW, entries.length);
        items.out.putLong(key.producerId).putLong(key.stream).putLong(owner);
        Varints.put(items.out, usedMs);
        Varints.put(items.out, firstMs);
        Varints.putBytes(items.out, entries);
    }

    static ProducerRow read(ByteBuffer in) {
        Key key = new Key(in.getLong(), in.getLong());
        return new ProducerRow(key, in.getLong(), Varints.get(in), Varints.get(in), Varints.getBytes(in));
    }
}
