package io.corduroy.broker.lane;

import io.corduroy.broker.tuning.Tuning;
import io.corduroy.log.CheckpointState.Sink;
import io.corduroy.log.KeptEntry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/** A fake checkpoint store for lanes: holds pages and the items that restore a lane. */
final class KeptChunks implements Sink, LaneImage.Items {
    private record Item(boolean onPage, ByteBuffer bytes) {}

    private final TreeMap<Long, ByteBuffer> kept = new TreeMap<>();
    private List<Item> items = new ArrayList<>();
    long generation = 1;
    int reads;

    LaneMemory memory(long allowedBytes, int entriesPerChunk) {
        return new LaneMemory(allowedBytes, entriesPerChunk, Tuning.DEFAULTS, this::read);
    }

    private ByteBuffer read(KeptEntry entry) throws IOException {
        ByteBuffer bytes = kept.get(entry.offset());
        if (bytes == null || bytes.remaining() != entry.lengthBytes()) {
            throw new IOException("nothing like it was kept: " + entry);
        }
        reads++;
        return bytes.duplicate();
    }

    /** Writes an image, as another thread would. */
    void write(LaneImage image, Set<Long> emptied) {
        generation++;
        items = new ArrayList<>();
        try {
            image.writeTo(this, this, emptied);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    /** A lane as it was when the last image was made. */
    Lane restored(LaneImage image, LaneMemory memory) {
        Lane lane = new Lane(memory);
        if (image.retainedFrom() != Lane.NEVER) {
            lane.restoreRetainedFrom(image.retainedFrom());
        }
        for (Item item : items) {
            lane.restore(item.onPage, item.bytes.flip());
        }
        lane.restoreRetained(image.retainedCount(), image.retainedBytes(), image.unmeasuredCount());
        lane.skipTo(image.nextSequence(), 0);
        return lane;
    }

    long keptBytes() {
        return kept.values().stream().mapToLong(ByteBuffer::remaining).sum();
    }

    @Override
    public ByteBuffer begin(boolean onPage, int atMostBytes) {
        Item item = new Item(onPage, ByteBuffer.allocate(atMostBytes));
        items.add(item);
        return item.bytes;
    }

    @Override
    public ByteBuffer scratch(int bytes) {
        return ByteBuffer.allocate(bytes);
    }

    @Override
    public void write(ByteBuffer entry) {
        throw new IllegalStateException("a lane writes items, and keeps pages");
    }

    @Override
    public KeptEntry keep(ByteBuffer entry) {
        ByteBuffer copy = ByteBuffer.allocate(entry.remaining()).put(entry.duplicate());
        long offset = kept.size();
        kept.put(offset, copy.flip());
        return new KeptEntry(generation, offset, entry.remaining(), 0);
    }

    @Override
    public KeptEntry keep(KeptEntry older) throws IOException {
        return keep(read(older));
    }
}
