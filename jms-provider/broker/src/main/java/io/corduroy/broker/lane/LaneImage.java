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
 * A lane at the moment of a checkpoint that keeps its full chunks. What has not changed since an earlier one is only
 * referred to, so that a deep backlog is written once and not with every checkpoint.
 *
 * <p>Made on the partition's thread, written on another one, and settled on the first when the checkpoint has succeeded.
 */
public final class LaneImage {
    /** What one of a regular backlog takes on a page, generously. */
    private static final int BYTES_PER_ENTRY = 4;

    private final Lane lane;
    private final List<LaneProgress> volatileNeeds;
    /** In order: a page for what an older checkpoint keeps, a copy of everything else. */
    private final List<ChunkSummary> chunks;

    private final List<Fresh> fresh = new ArrayList<>();
    private final long nextSequence;
    private final long retainedFrom;
    private final long retainedCount;
    private final long retainedBytes;
    private final long unmeasuredCount;

    // What writing found out.
    /** Where pages are now that were taken over, by their place in the list. */
    private @Nullable KeptEntry[] newPlaces = {};

    private long onlyRetainedCount;
    private long onlyRetainedBytes;

    /** A chunk that no checkpoint keeps as it is. */
    private static final class Fresh {
        final Chunk original;
        final int changes;
        final boolean full;

        @Nullable
        Page page;

        Fresh(Chunk original, boolean full) {
            this.original = original;
            this.changes = original.changes();
            this.full = full;
        }
    }

    /** Where the items of a checkpoint are written. */
    public interface Items {
        /**
         * Begins an item.
         *
         * @param onPage what {@link Lane#restore} is to be told of it
         * @return with room for so many bytes
         */
        ByteBuffer begin(boolean onPage, int atMostBytes);

        /** An empty buffer of so many bytes at least, until it is asked for again. */
        ByteBuffer scratch(int bytes);
    }

    LaneImage(Lane lane, List<LaneProgress> volatileNeeds, int chunks) {
        this.lane = lane;
        this.volatileNeeds = volatileNeeds;
        this.chunks = new ArrayList<>(chunks);
        nextSequence = lane.nextSequence();
        retainedFrom = lane.retainedFrom();
        retainedCount = lane.retainedCount();
        retainedBytes = lane.retainedBytes();
        unmeasuredCount = lane.unmeasuredCount();
    }

    void add(Page page) {
        chunks.add(page);
    }

    void add(Chunk chunk, boolean full) {
        Page page = chunk.page();
        if (page != null) {
            chunks.add(page);
        } else {
            chunks.add(chunk.frozen());
            fresh.add(new Fresh(chunk, full));
        }
    }

    /** Adds up how many bytes of it each older checkpoint keeps. */
    public void countKept(Map<Long, Long> bytesByGeneration) {
        for (ChunkSummary each : chunks) {
            if (each instanceof Page page) {
                bytesByGeneration.merge(page.place.generation(), (long) page.place.lengthBytes(), Long::sum);
            }
        }
    }

    /** About how many bytes it will keep anew. */
    public long freshBytes() {
        long count = 0;
        for (Fresh each : fresh) {
            count += each.original.count;
        }
        return BYTES_PER_ENTRY * count;
    }

    /**
     * Chooses older checkpoints to take everything over from: the smallest first, as long as each keeps no more than all
     * that is written then. So there are never more of them than their size has binary digits, nothing is copied more often than
     * that, and what is hardly needed any more goes.
     *
     * @param keptBytes as {@link #countKept} added up for all lanes
     * @param freshBytes the same of {@link #freshBytes}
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
     * Writes the chunks for {@link Lane#restore}, without what only volatile subscriptions need.
     *
     * @param emptied generations from which everything is taken over
     */
    public void writeTo(Sink sink, Items items, Set<Long> emptied) throws IOException {
        newPlaces = new KeptEntry[emptied.isEmpty() ? 0 : chunks.size()];
        onlyRetainedCount = 0;
        onlyRetainedBytes = 0;
        Iterator<Fresh> nextFresh = fresh.iterator();
        for (int i = 0; i < chunks.size(); i++) {
            ChunkSummary each = chunks.get(i);
            if (each instanceof Page page) {
                KeptEntry place = page.place;
                if (emptied.contains(place.generation())) {
                    place = sink.keep(place);
                    newPlaces[i] = place;
                }
                page.put(items.begin(true, Page.MAX_BYTES), place);
            } else {
                write((Chunk) each, nextFresh.next(), sink, items);
            }
        }
    }

    private void write(Chunk frozen, Fresh of, Sink sink, Items items) throws IOException {
        of.page = null;
        Chunk chunk = frozen.frozen();
        boolean changed = dropVolatileNeeds(chunk);
        if (chunk.live == 0) {
            return;
        }
        if (!of.full || changed) {
            ChunkCodec.put(items.begin(false, ChunkCodec.maxBytes(chunk)), chunk);
            return;
        }
        chunk.tightenBounds();
        chunk.tightenExpiration(retainedFrom);
        ByteBuffer bytes = items.scratch(ChunkCodec.maxBytes(chunk));
        ChunkCodec.put(bytes, chunk);
        of.page = new Page(chunk, sink.keep(bytes.flip()));
        of.page.put(items.begin(true, Page.MAX_BYTES), of.page.place);
    }

    /** Returns whether there were any. */
    private boolean dropVolatileNeeds(Chunk chunk) {
        boolean any = false;
        for (LaneProgress progress : volatileNeeds) {
            int from = (int) Math.min(chunk.count, Math.max(0, progress.startSequence() - chunk.firstSequence));
            for (int i = chunk.nextPending(progress.slot(), from);
                    i < chunk.count;
                    i = chunk.nextPending(progress.slot(), i + 1)) {
                any = true;
                chunk.release(i);
                if (chunk.firstSequence + i >= retainedFrom && chunk.references(i) == 1) {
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

    /** Where retention begins, {@link Lane#NEVER} without. */
    public long retainedFrom() {
        return retainedFrom;
    }

    /** For {@link Lane#restoreRetained}, once the chunks are written. */
    public long retainedCount() {
        return retainedCount + onlyRetainedCount;
    }

    /** The same. */
    public long retainedBytes() {
        return retainedBytes + onlyRetainedBytes;
    }

    /** The same. */
    public long unmeasuredCount() {
        return unmeasuredCount;
    }

    /** The checkpoint has succeeded: the lane's chunks may leave the memory as far as they have not changed since. */
    public void settle() {
        for (int i = 0; i < newPlaces.length; i++) {
            KeptEntry place = newPlaces[i];
            if (place != null) {
                ((Page) chunks.get(i)).place = place;
            }
        }
        for (int i = fresh.size() - 1; i >= 0; i--) { // what is consumed next stays longest
            Fresh each = fresh.get(i);
            if (each.page != null) {
                lane.chunks.onKept(each.original, each.page, each.changes);
            }
        }
    }
}
