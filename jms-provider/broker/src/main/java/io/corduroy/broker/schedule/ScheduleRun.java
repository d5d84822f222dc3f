package io.corduroy.broker.schedule;

import io.corduroy.broker.lane.LaneMemory;
import io.corduroy.broker.record.Varints;
import io.corduroy.log.KeptEntry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Consecutively added delayed messages, sorted by due time and split into immutable pages. A cursor advances over the
 * messages that became due, and a bitmap marks those removed ahead of it. Once a checkpoint stores the pages, only the
 * page under the cursor stays in memory.
 */
final class ScheduleRun {
    static final Comparator<ScheduleRun> BY_HEAD =
            Comparator.comparing(ScheduleRun::head, DelayedMessage.DELIVERY_ORDER);

    private final Summary summary;
    private final LaneMemory.Reader reader;
    private final boolean restored;
    private final BitSet removed;
    /** Empty once a checkpoint stores them. */
    private SchedulePage[] pages;
    /** Page locations; empty until a checkpoint stores the pages. */
    private @Nullable KeptEntry[] places;

    private int next;
    private @Nullable SchedulePage headPage;
    private @Nullable DelayedMessage head;

    /** The page that a search or a {@link ScheduleCursor} has used last. */
    private @Nullable SchedulePage searchPage;

    private int searchPageNumber;

    /** Runs that are added later have higher numbers. */
    long serial;

    /**
     * What is known without reading a page.
     *
     * @param destinations bit {@code id % 64} is set for each destination with a message in the run
     */
    record Summary(
            int size, int pageSize, long lowestAddress, long highestAddress, long highestOrdinal, long destinations) {
        int pageCount() {
            return (size + pageSize - 1) / pageSize;
        }
    }

    private ScheduleRun(
            Summary summary,
            LaneMemory.Reader reader,
            boolean restored,
            BitSet removed,
            SchedulePage[] pages,
            @Nullable KeptEntry[] places) {
        this.summary = summary;
        this.reader = reader;
        this.restored = restored;
        this.removed = removed;
        this.pages = pages;
        this.places = places;
    }

    static ScheduleRun of(List<DelayedMessage> sorted, int pageSize, LaneMemory.Reader reader) {
        long lowest = Long.MAX_VALUE;
        long highest = 0;
        long ordinal = 0;
        long destinations = 0;
        for (DelayedMessage each : sorted) {
            lowest = Math.min(lowest, each.address());
            highest = Math.max(highest, each.address());
            ordinal = Math.max(ordinal, each.ordinal());
            destinations |= 1L << each.destination();
        }
        Summary summary = new Summary(sorted.size(), pageSize, lowest, highest, ordinal, destinations);
        SchedulePage[] pages = new SchedulePage[summary.pageCount()];
        for (int i = 0; i < pages.length; i++) {
            pages[i] = SchedulePage.of(sorted.subList(i * pageSize, Math.min(sorted.size(), (i + 1) * pageSize)));
        }
        return new ScheduleRun(summary, reader, false, new BitSet(), pages, new KeptEntry[0]);
    }

    /** A copy with an independent cursor; it shares the pages. */
    ScheduleRun copy() {
        ScheduleRun copy = new ScheduleRun(summary, reader, restored, (BitSet) removed.clone(), pages, places);
        copy.next = next;
        return copy;
    }

    Summary summary() {
        return summary;
    }

    boolean isEmpty() {
        return next == summary.size;
    }

    boolean contains(int index) {
        return index >= next && !removed.get(index);
    }

    int count() {
        return summary.size - next - removed.get(next, summary.size).cardinality();
    }

    /** The message that is due first; the run must not be empty. */
    DelayedMessage head() {
        if (head == null) {
            if (headPage == null) {
                headPage = page(firstPage());
            }
            head = get(headPage, next);
        }
        return head;
    }

    int headIndex() {
        return next;
    }

    void remove(int index) {
        if (index != next) {
            removed.set(index);
            return;
        }
        int pageBefore = firstPage();
        next = removed.nextClearBit(next + 1);
        head = null;
        if (firstPage() != pageBefore) {
            headPage = null;
        }
    }

    /** Visits the remaining messages with their indexes, one page in memory at a time; the visitor may remove them. */
    void forEach(ObjIntConsumer<DelayedMessage> visitor) {
        int index = next;
        while (index < summary.size) {
            int number = pageOf(index);
            SchedulePage page = page(number);
            for (; index < summary.size && pageOf(index) == number; index = removed.nextClearBit(index + 1)) {
                visitor.accept(get(page, index), index);
            }
        }
    }

    /** The index of the first remaining message from an index on; the size if there is none. */
    int remainingFrom(int index) {
        return removed.nextClearBit(Math.max(next, index));
    }

    /** The message at an index that the cursor has not passed. */
    DelayedMessage at(int index) {
        if (searchPage == null || searchPageNumber != pageOf(index)) {
            searchPage = page(pageOf(index));
            searchPageNumber = pageOf(index);
        }
        return get(searchPage, index);
    }

    /** The index of the first remaining message after a place in the delivery order; the size if there is none. */
    int indexAfter(long dueMs, long ordinal) {
        if (head().isAfter(dueMs, ordinal)) {
            return next;
        }
        int low = next + 1;
        int high = summary.size;
        // Successive searches are close together, so the ends of the cached page are tried first.
        int first = Math.max(low, searchPageNumber * summary.pageSize);
        int last = Math.min(high, (searchPageNumber + 1) * summary.pageSize) - 1;
        for (int probes = first <= last ? 0 : 2; low < high; probes++) {
            int probe =
                    probes == 0 ? first : probes == 1 ? Math.min(high - 1, Math.max(low, last)) : (low + high) >>> 1;
            if (at(probe).isAfter(dueMs, ordinal)) {
                high = probe;
            } else {
                low = probe + 1;
            }
        }
        return remainingFrom(low);
    }

    // Pages

    int pageOf(int index) {
        return index / summary.pageSize;
    }

    /** The first page that is still needed. */
    int firstPage() {
        return pageOf(next);
    }

    DelayedMessage get(SchedulePage page, int index) {
        return page.get(index % summary.pageSize, restored);
    }

    SchedulePage page(int number) {
        try {
            return isKept() ? new SchedulePage(reader.read(place(number))) : pages[number];
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean isKept() {
        return places.length > 0;
    }

    KeptEntry place(int number) {
        return Objects.requireNonNull(places[number]);
    }

    void onKept(@Nullable KeptEntry[] newPlaces) {
        places = newPlaces;
        searchPage = null;
        pages = new SchedulePage[0];
    }

    /** Heap that a checkpoint would free. */
    long unkeptBytes() {
        long bytes = 0;
        for (SchedulePage page : pages) {
            bytes += page.footprintBytes();
        }
        return bytes;
    }

    /** Heap that stays after a checkpoint. */
    long residentBytes() {
        return 300
                + 44L * places.length
                + removed.size() / Byte.SIZE
                + (searchPage == null ? 0 : searchPage.footprintBytes())
                + (headPage == null ? 0 : headPage.footprintBytes());
    }

    // The checkpoint item

    int maxItemBytes() {
        return Varints.MAX_BYTES * (8 + 4 * summary.pageCount()) + removed.size() / Byte.SIZE;
    }

    /**
     * Writes the item.
     *
     * <pre>
     * size pageSize lowestAddress highestAddress highestOrdinal destinations:8 next removed { byte }
     * for each page from that of next on: generation offset length crc:4
     * </pre>
     */
    void put(ByteBuffer out, @Nullable KeptEntry[] where) {
        Varints.put(out, summary.size);
        Varints.put(out, summary.pageSize);
        Varints.put(out, summary.lowestAddress);
        Varints.put(out, summary.highestAddress);
        Varints.put(out, summary.highestOrdinal);
        out.putLong(summary.destinations);
        Varints.put(out, next);
        byte[] bitmap = removed.toByteArray();
        Varints.put(out, bitmap.length);
        out.put(bitmap);
        for (int number = firstPage(); number < where.length; number++) {
            KeptEntry place = Objects.requireNonNull(where[number]);
            Varints.put(out, place.generation());
            Varints.put(out, place.offset());
            Varints.put(out, place.lengthBytes());
            out.putInt(place.crc());
        }
    }

    static ScheduleRun read(ByteBuffer in, LaneMemory.Reader reader) {
        Summary summary = new Summary(
                Varints.getInt(in),
                Varints.getInt(in),
                Varints.get(in),
                Varints.get(in),
                Varints.get(in),
                in.getLong());
        int next = Varints.getInt(in);
        byte[] bitmap = new byte[Varints.getInt(in)];
        in.get(bitmap);
        @Nullable KeptEntry[] places = new KeptEntry[summary.pageCount()];
        for (int number = next / summary.pageSize; number < places.length; number++) {
            places[number] = new KeptEntry(Varints.get(in), Varints.get(in), Varints.getInt(in), in.getInt());
        }
        ScheduleRun run = new ScheduleRun(summary, reader, true, BitSet.valueOf(bitmap), new SchedulePage[0], places);
        run.next = next;
        return run;
    }
}
