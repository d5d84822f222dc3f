package io.corduroy.broker.schedule;

import io.corduroy.broker.lane.LaneMemory;
import io.corduroy.broker.record.Varints;
import io.corduroy.log.CheckpointState.Sink;
import io.corduroy.log.KeptEntry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A schedule snapshot: created and settled on the partition's thread, written on the checkpoint thread. */
public final class ScheduleImage {
    private final Schedule schedule;
    private final List<FrozenRun> runs = new ArrayList<>();
    private final List<DelayedMessage> buffer;
    private final int pageSize;
    private final LaneMemory.Reader reader;

    private static final class FrozenRun {
        final ScheduleRun original;
        final ScheduleRun copy;

        @Nullable
        KeptEntry[] written = {};

        FrozenRun(ScheduleRun original) {
            this.original = original;
            this.copy = original.copy();
        }
    }

    /** Receives checkpoint items. */
    @FunctionalInterface
    public interface Items {
        /** Begins an item, and returns a buffer with room for it; {@code onPage} is for {@link Schedule#restore}. */
        ByteBuffer begin(boolean onPage, int atMostBytes) throws IOException;
    }

    /** Receives messages in delivery order. */
    @FunctionalInterface
    public interface Visitor {
        void visit(DelayedMessage message) throws IOException;
    }

    ScheduleImage(
            Schedule schedule,
            List<ScheduleRun> runs,
            List<DelayedMessage> buffer,
            int pageSize,
            LaneMemory.Reader reader) {
        this.schedule = schedule;
        runs.forEach(run -> this.runs.add(new FrozenRun(run)));
        this.buffer = buffer;
        this.pageSize = pageSize;
        this.reader = reader;
    }

    /** Visits all messages in delivery order. If any are paged out, call it on the partition's thread only. */
    public void forEach(Visitor visitor) throws IOException {
        PriorityQueue<ScheduleRun> merge = new PriorityQueue<>(ScheduleRun.BY_HEAD);
        runs.forEach(each -> merge.add(each.copy.copy()));
        if (!buffer.isEmpty()) {
            merge.add(ScheduleRun.of(buffer, pageSize, reader));
        }
        for (ScheduleRun run = merge.poll(); run != null; run = merge.poll()) {
            visitor.visit(run.head());
            run.remove(run.headIndex());
            if (!run.isEmpty()) {
                merge.add(run);
            }
        }
    }

    /** Adds the bytes that this schedule references in each older checkpoint. */
    public void countKept(Map<Long, Long> bytesByGeneration) {
        for (FrozenRun each : runs) {
            ScheduleRun run = each.copy;
            for (int number = run.firstPage();
                    run.isKept() && number < run.summary().pageCount();
                    number++) {
                KeptEntry place = run.place(number);
                bytesByGeneration.merge(place.generation(), (long) place.lengthBytes(), Long::sum);
            }
        }
    }

    /** Estimated size of the new pages. */
    public long freshBytes() {
        return runs.stream().mapToLong(each -> each.copy.unkeptBytes()).sum();
    }

    /**
     * Stores the pages of the runs, and writes one item for each run and for each page of the buffer.
     *
     * @param emptied generations whose pages move to this checkpoint
     */
    public void writeTo(Sink sink, Items items, Set<Long> emptied) throws IOException {
        for (FrozenRun each : runs) {
            ScheduleRun run = each.copy;
            each.written = new KeptEntry[run.summary().pageCount()];
            for (int number = run.firstPage(); number < each.written.length; number++) {
                KeptEntry place = run.isKept()
                        ? run.place(number)
                        : sink.keep(run.page(number).encoded());
                each.written[number] = emptied.contains(place.generation()) ? sink.keep(place) : place;
            }
            run.put(items.begin(true, run.maxItemBytes()), each.written);
        }
        for (int from = 0; from < buffer.size(); from += pageSize) {
            ByteBuffer page = SchedulePage.of(buffer.subList(from, Math.min(buffer.size(), from + pageSize)))
                    .encoded();
            ByteBuffer out = items.begin(false, Varints.MAX_BYTES + page.remaining());
            Varints.put(out, page.remaining());
            out.put(page);
        }
    }

    /** The checkpoint of the last {@link #writeTo} has succeeded: the pages leave the heap. */
    public void settle() {
        runs.forEach(each -> each.original.onKept(each.written));
        schedule.onKept();
    }
}
