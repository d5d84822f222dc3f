package io.corduroy.broker.lane;

import io.corduroy.log.CheckpointState.Sink;
import io.corduroy.log.KeptEntry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a lane for a checkpoint that pages its full chunks. Unchanged chunks refer to earlier checkpoints, so a
 * deep backlog is written only once.
 *
 * <p>Created on the partition's thread, written on the checkpoint thread, and settled on the partition's thread.
 */
public final class LaneImage {
    /** Generous estimate for a regular backlog on a page. */
    private static final int BYTES_PER_ENTRY = 4;

    /** The same for a run of like entries, such as those of a Kafka batch. */
    private static final int BYTES_PER_RUN = 16;

    private final Lane lane;
    private final List<LaneProgress> transientNeeds;
    private final int slotCount;
    /** In order: a page for each chunk in an older checkpoint, a frozen copy for the others. */
    private final List<ChunkSummary> chunks;

    private final List<UnpagedChunk> fresh = new ArrayList<>();
    private final long nextSequence;
    private final long retainedFrom;
    private final long retainedCount;
    private final long retainedBytes;
    private final long unmeasuredCount;
    private final long countedEnd;
    private final long waitingBytes;

    // Results of writeTo
    /** New locations of the pages copied from older checkpoints, by index in {@link #chunks}. */
    private @Nullable KeptEntry[] newPlaces = {};

    private long onlyRetainedCount;
    private long onlyRetainedBytes;
    private long onlyTransientBytes;

    /** A chunk that has no up-to-date page. */
    private static final class UnpagedChunk {
        final LaneChunk original;
        final int changes;
        final boolean full;

        @Nullable
        LanePage page;

        UnpagedChunk(LaneChunk original, boolean full) {
            this.original = original;
            this.changes = original.changes();
            this.full = full;
        }
    }

    /** Receives checkpoint items. */
    public interface Items {
        /** Begins an item, and returns a buffer with room for it; {@code onPage} is for {@link Lane#restore}. */
        ByteBuffer begin(boolean onPage, int atMostBytes);

        /** An empty buffer of at least the given size, valid until the next call. */
        ByteBuffer scratch(int bytes);
    }

    LaneImage(Lane lane, List<LaneProgress> transientNeeds, int slotCount, int chunks) {
        this.slotCount = slotCount;
        this.lane = lane;
        this.transientNeeds = transientNeeds;
        this.chunks = new ArrayList<>(chunks);
        nextSequence = lane.nextSequence();
        retainedFrom = lane.retainedFrom();
        retainedCount = lane.retainedCount();
        retainedBytes = lane.retainedBytes();
        unmeasuredCount = lane.unmeasuredCount();
        LaneBytes bytes = lane.bytes();
        countedEnd = bytes == null ? 0 : bytes.end();
        waitingBytes = bytes == null ? 0 : bytes.waiting();
    }

    void add(LanePage page) {
        chunks.add(page);
    }

    void add(LaneChunk chunk, boolean full) {
        LanePage page = chunk.page();
        if (page != null) {
            chunks.add(page);
        } else {
            chunks.add(chunk.frozen());
            fresh.add(new UnpagedChunk(chunk, full));
        }
    }

    /** Adds the bytes that this lane references in each older checkpoint. */
    public void countKept(Map<Long, Long> bytesByGeneration) {
        for (ChunkSummary each : chunks) {
            if (each instanceof LanePage page) {
                bytesByGeneration.merge(page.place.generation(), (long) page.place.lengthBytes(), Long::sum);
            }
        }
    }

    /** Estimated size of the new pages. */
    public long freshBytes() {
        long bytes = 0;
        for (UnpagedChunk each : fresh) {
            int count = each.original.count;
            int sampledRun = each.original.runEnd(count / 2) - count / 2;
            bytes += Math.min(BYTES_PER_ENTRY * count, BYTES_PER_RUN * count / sampledRun);
        }
        return bytes;
    }

    /**
     * Chooses the older checkpoints to merge into this one: smallest first, while each is no larger than the total
     * written so far. The number of checkpoints and the rewrites of each page are thus logarithmic in the size, and
     * mostly dead checkpoints are freed.
     *
     * @param keptBytes the result of {@link #countKept} for all lanes
     * @param freshBytes the sum of {@link #freshBytes} for all lanes
     */
    public static Set<Long> toEmpty(Map<Long, Long> keptBytes, long freshBytes) {
        List<Map.Entry<Long, Long>> smallestFirst = new ArrayList<>(keptBytes.entrySet());
        smallestFirst.sort(Map.Entry.comparingByValue());
        Set<Long> emptied = new TreeSet<>();
        long bytes = freshBytes;
        for (Map.Entry<Long, Long> each : smallestFirst) {
            if (each.getValue() > bytes) {
                break;
            }
            bytes += each.getValue();
            emptied.add(each.getKey());
        }
        return emptied;
    }

    /**
     * Writes the chunks for {@link Lane#restore}, without the references of non-durable subscriptions.
     *
     * @param emptied generations whose pages move to this checkpoint
     */
    public void writeTo(Sink sink, Items items, Set<Long> emptied) throws IOException {
        newPlaces = new KeptEntry[emptied.isEmpty() ? 0 : chunks.size()];
        onlyRetainedCount = 0;
        onlyRetainedBytes = 0;
        onlyTransientBytes = 0;
        Iterator<UnpagedChunk> nextFresh = fresh.iterator();
        for (int i = 0; i < chunks.size(); i++) {
            ChunkSummary each = chunks.get(i);
            if (each instanceof LanePage page) {
                KeptEntry place = page.place;
                if (emptied.contains(place.generation())) {
                    place = sink.keep(place);
                    newPlaces[i] = place;
                }
                page.put(items.begin(true, LanePage.MAX_BYTES), place);
            } else {
                write((LaneChunk) each, nextFresh.next(), sink, items);
            }
        }
    }

    private void write(LaneChunk frozen, UnpagedChunk of, Sink sink, Items items) throws IOException {
        of.page = null;
        LaneChunk chunk = frozen.frozen();
        boolean changed = dropTransientNeeds(chunk);
        if (chunk.live == 0) {
            return;
        }
        MisreadChunks.prevent(chunk, slotCount);
        if (!of.full || changed) {
            ChunkCodec.put(items.begin(false, ChunkCodec.maxBytes(chunk)), chunk);
            return;
        }
        chunk.tightenBounds();
        chunk.tightenExpiration(retainedFrom);
        ByteBuffer bytes = items.scratch(ChunkCodec.maxBytes(chunk));
        ChunkCodec.put(bytes, chunk);
        of.page = new LanePage(chunk, sink.keep(bytes.flip()));
        of.page.put(items.begin(true, LanePage.MAX_BYTES), of.page.place);
    }

    /** Returns whether the chunk changed. */
    private boolean dropTransientNeeds(LaneChunk chunk) {
        boolean any = false;
        for (LaneProgress progress : transientNeeds) {
            int from = chunk.ceilingIndex(progress.startSequence());
            for (int i = chunk.next(progress.slot(), from, false);
                    i < chunk.count;
                    i = chunk.next(progress.slot(), i + 1, false)) {
                any = true;
                chunk.release(i);
                boolean onlyRetained = chunk.sequenceAt(i) >= retainedFrom && chunk.references(i) == 1;
                if ((onlyRetained || chunk.references(i) == 0) && chunk.sequenceAt(i) < countedEnd) {
                    onlyTransientBytes += chunk.lengthBytes(i);
                }
                if (onlyRetained) {
                    onlyRetainedCount++;
                    onlyRetainedBytes += chunk.lengthBytes(i);
                }
            }
        }
        return any;
    }

    /** The sequence that the next message will get. */
    public long nextSequence() {
        return nextSequence;
    }

    /** The start of retention; {@link Lane#NEVER} without retention. */
    public long retainedFrom() {
        return retainedFrom;
    }

    /** For {@link Lane#restoreRetained}, once the chunks are written. */
    public long retainedCount() {
        return retainedCount + onlyRetainedCount;
    }

    /** See {@link #retainedCount}. */
    public long retainedBytes() {
        return retainedBytes + onlyRetainedBytes;
    }

    /** See {@link #retainedCount}. */
    public long unmeasuredCount() {
        return unmeasuredCount;
    }

    /** For {@link LaneBytes#restore(long, long)}. */
    public long countedEnd() {
        return countedEnd;
    }

    /** The same, once the chunks are written. */
    public long waitingBytes() {
        return waitingBytes - onlyTransientBytes;
    }

    /** Makes unchanged chunks evictable after the checkpoint has succeeded. */
    public void settle() {
        for (int i = 0; i < newPlaces.length; i++) {
            KeptEntry place = newPlaces[i];
            if (place != null) {
                ((LanePage) chunks.get(i)).place = place;
            }
        }
        for (int i = fresh.size() - 1; i >= 0; i--) { // the oldest is consumed next: evict it last
            UnpagedChunk each = fresh.get(i);
            if (each.page != null) {
                lane.chunks.onPageStored(each.original, each.page, each.changes);
            }
        }
    }
}
