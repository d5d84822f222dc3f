package io.corduroy.log;

import io.corduroy.log.storage.Storage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Sealed batches waiting to be written, the single flush in flight, and the written and fsynced positions. */
final class FlushQueue {
    private final Deque<Entry> waiting = new ArrayDeque<>();
    private final List<Entry> inFlight = new ArrayList<>();
    private final List<Segment> dirty = new ArrayList<>();
    private final SegmentWriter writer;
    private final SegmentSpace space;
    /** The sparse file as of the last completed flush. */
    private @Nullable SegmentFile sparse;

    private @Nullable FlushTask flushing;
    private @Nullable Erasure erasure;
    private boolean erasing;
    private long waitingBytes;
    private long writtenPosition;
    private long fsyncedPosition;

    private record Entry(RecordBatch batch, Segment segment) {}

    /** A pending on-disk truncation. It must complete before anything else is written. */
    private record Erasure(long position, Segment last, long writtenEnd, List<Segment> behind) {

        Erasure and(Erasure later) {
            Erasure lower = later.position < position ? later : this;
            List<Segment> all = new ArrayList<>(behind);
            all.addAll(later.behind);
            return new Erasure(lower.position, lower.last, Math.max(writtenEnd, later.writtenEnd), all);
        }
    }

    FlushQueue(Storage storage, SegmentSpace space, long durablePosition) {
        this.space = space;
        writer = new SegmentWriter(storage);
        writtenPosition = durablePosition;
        fsyncedPosition = durablePosition;
    }

    void add(RecordBatch batch, Segment segment) {
        waiting.add(new Entry(batch, segment));
        waitingBytes += batch.lengthBytes();
    }

    boolean isFlushing() {
        return flushing != null;
    }

    /** Bytes sealed and not known to be written. */
    long unwrittenBytes() {
        return waitingBytes;
    }

    long writtenPosition() {
        return writtenPosition;
    }

    long fsyncedPosition() {
        return fsyncedPosition;
    }

    /** Builds the next flush of up to {@code maxBytes}. Returns null if there is no work or it must wait. */
    @Nullable
    FlushTask take(Storage storage, int maxBytes, boolean mayFsync, boolean fsyncAnyway) {
        Erasure first = erasure;
        if (first != null && first.behind.stream().anyMatch(segment -> segment.pendingReads > 0)) {
            return null; // a read has the file open
        }
        int lengthBytes = 0;
        int recordCount = 0;
        // The batch's fsynced position must hold locally before it is written, or a power loss would look like
        // corruption.
        boolean isFsyncFirst =
                !waiting.isEmpty() && waiting.getFirst().batch.fsyncedPosition() > fsyncedPosition && !dirty.isEmpty();
        boolean fsync = fsyncAnyway || isFsyncFirst;
        while (!isFsyncFirst
                && !waiting.isEmpty()
                && (inFlight.isEmpty() || mayJoin(waiting.getFirst().batch, maxBytes - lengthBytes))) {
            Entry entry = waiting.removeFirst();
            inFlight.add(entry);
            lengthBytes += entry.batch.lengthBytes();
            recordCount += entry.batch.recordCount();
            fsync |= entry.batch.fsynced();
        }
        if (inFlight.isEmpty() && first == null && !(fsync && !dirty.isEmpty())) {
            return null;
        }
        List<FlushTask.Part> parts = parts();
        List<SegmentFile> fsyncs = fsync && mayFsync ? files(dirty) : List.of();
        long end = inFlight.isEmpty()
                ? writtenPosition
                : inFlight.get(inFlight.size() - 1).batch.endPosition();
        Truncation truncation = first == null
                ? null
                : new Truncation(storage, first.position, first.last, first.writtenEnd, first.behind);
        erasing = first != null;
        erasure = null;
        flushing = new FlushTask(writer, truncation, parts, fsyncs, end, lengthBytes, inFlight.size(), recordCount);
        return flushing;
    }

    /**
     * A replicated batch may declare data fsynced that this flush is only writing. It waits for a later flush, or a
     * torn write would look like corruption.
     */
    private boolean mayJoin(RecordBatch batch, int bytesLeft) {
        return batch.lengthBytes() <= bytesLeft && batch.fsyncedPosition() <= fsyncedPosition;
    }

    private static List<SegmentFile> files(List<Segment> segments) {
        List<SegmentFile> files = new ArrayList<>(segments.size());
        for (Segment segment : segments) {
            files.add(segment.file);
        }
        return files;
    }

    private List<FlushTask.Part> parts() {
        List<FlushTask.Part> parts = new ArrayList<>(1);
        int from = 0;
        while (from < inFlight.size()) {
            Segment segment = inFlight.get(from).segment;
            List<RecordBatch> batches = new ArrayList<>(inFlight.size() - from);
            int to = from;
            for (; to < inFlight.size() && inFlight.get(to).segment == segment; to++) {
                batches.add(inFlight.get(to).batch);
            }
            if (!segment.dirty) {
                segment.dirty = true;
                dirty.add(segment);
            }
            long offset = batches.get(0).position() - segment.base;
            parts.add(new FlushTask.Part(
                    segment.file, segment.spareName, segment.mayBeSparse, offset, segment.sizeBytes, batches));
            from = to;
        }
        return parts;
    }

    /** @param onCreated gets each segment whose file the flush has created, unless it was truncated meanwhile */
    void onFlushed(FlushTask.Result result, Consumer<Segment> onCreated) {
        if (flushing == null || flushing.endPosition() != result.endPosition()) {
            throw new IllegalStateException("no flush up to " + result.endPosition() + " is in flight");
        }
        flushing = null;
        erasing = false;
        sparse = writer.sparseFile();
        writer.returnSpares(space);
        for (Entry entry : inFlight) {
            if (!entry.segment.placed && (erasure == null || !erasure.behind.contains(entry.segment))) {
                onCreated.accept(entry.segment);
            }
            entry.segment.placed = true;
            waitingBytes -= entry.batch.lengthBytes();
        }
        inFlight.clear();
        writtenPosition = erasure == null ? result.endPosition() : Math.min(result.endPosition(), erasure.position);
        if (result.fsynced()) {
            fsyncedPosition = writtenPosition;
            dirty.forEach(segment -> segment.dirty = false);
            dirty.clear();
        }
    }

    /** Requeues the batches of a failed flush. Only for failed writes: retrying an fsync proves nothing. */
    void requeue() {
        flushing = null;
        for (int i = inFlight.size() - 1; i >= 0; i--) {
            waiting.addFirst(inFlight.get(i));
        }
        inFlight.clear();
    }

    /** Drops the oldest waiting batches while their segment is dead. They need not be written. */
    void skipDead(Predicate<Segment> dead) {
        while (flushing == null && !waiting.isEmpty() && dead.test(waiting.getFirst().segment)) {
            RecordBatch batch = waiting.removeFirst().batch;
            waitingBytes -= batch.lengthBytes();
            writtenPosition = batch.endPosition();
        }
    }

    /** Whether a flush is fsyncing the segment or has yet to complete it. Its file must then remain open. */
    boolean needs(Segment segment) {
        FlushTask task = flushing;
        return segment.file == sparse || (task != null && task.fsyncs(segment.file));
    }

    /** Whether a spare stands by until the next segment's file is created. */
    boolean holdsSpare() {
        return sparse != null;
    }

    /** Whether the segment's file exists or the flush in flight creates it. */
    boolean hasReached(Segment segment) {
        return segment.placed || inFlight.stream().anyMatch(entry -> entry.segment == segment);
    }

    /**
     * Drops the batches from a position on and schedules the on-disk truncation.
     *
     * @param last the new last segment
     * @param behind later segments whose files exist or are being created
     */
    void truncate(long position, Segment last, List<Segment> behind) {
        while (!waiting.isEmpty() && waiting.getLast().batch.position() >= position) {
            waitingBytes -= waiting.removeLast().batch.lengthBytes();
        }
        long writtenEnd = flushing == null ? writtenPosition : Math.max(writtenPosition, flushing.endPosition());
        if (writtenEnd > position) {
            Erasure more = new Erasure(position, last, writtenEnd, behind);
            erasure = erasure == null ? more : erasure.and(more);
        }
        dirty.removeAll(behind);
        writtenPosition = Math.min(writtenPosition, position);
        fsyncedPosition = Math.min(fsyncedPosition, position);
    }

    /** Whether the disk may still hold truncated batches. */
    boolean isTruncationPending() {
        return erasing || erasure != null;
    }

    /** Files with unsynced writes below the position. */
    List<SegmentFile> dirtyBelow(long position) {
        return dirty.stream().filter(s -> s.base < position).map(s -> s.file).toList();
    }

    /** Records that a checkpoint has fsynced everything below a position. */
    void onFsynced(long position) {
        fsyncedPosition = Math.max(fsyncedPosition, position);
        for (Iterator<Segment> i = dirty.iterator(); i.hasNext(); ) {
            Segment segment = i.next();
            if (segment.sealed && segment.end <= position) {
                segment.dirty = false;
                i.remove();
            }
        }
    }
}
