package io.corduroy.broker.schedule;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the messages of runs by the address of their record, for relocation. An index of all of them would not fit in
 * memory; relocation works through one segment at a time, so this indexes windows of the log on demand and caches the
 * most recently used.
 */
final class AddressIndex {
    // A key holds, from its high bits down: offset in the window, number of the run, index in the run.
    private static final int INDEX_BITS = 16;
    private static final int OFFSET_SHIFT = 40;

    /** The overhead of a window, in keys. */
    private static final int WINDOW_WEIGHT = 16;

    private final Collection<ScheduleRun> runs;
    private final long windowBytes;
    private final long maxWeight;
    private final Map<Long, Window> windows = new LinkedHashMap<>(16, 0.75f, true);
    private final @Nullable CachedPage[] pages = new CachedPage[Schedule.MAX_PAGES_PER_RUN];
    private long weight;

    record Found(ScheduleRun run, int index, DelayedMessage message) {}

    private record CachedPage(ScheduleRun run, int number, SchedulePage page) {}

    private static final class Window {
        final List<ScheduleRun> runs = new ArrayList<>();
        long[] keys = {};
    }

    AddressIndex(Collection<ScheduleRun> runs, int runSize) {
        this.runs = runs;
        this.windowBytes = 128L * runSize;
        this.maxWeight = 16L * runSize;
    }

    /** The message with the lowest address in a range; null if there is none. */
    @Nullable
    Found first(long fromAddress, long endAddress) {
        for (long base = fromAddress - fromAddress % windowBytes;
                base < endAddress && !runs.isEmpty();
                base += windowBytes) {
            Window window = window(base);
            int at = Arrays.binarySearch(window.keys, Math.max(0, fromAddress - base) << OFFSET_SHIFT);
            for (at = at < 0 ? -at - 1 : at; at < window.keys.length; at++) {
                long key = window.keys[at];
                if (base + (key >>> OFFSET_SHIFT) >= endAddress) {
                    return null;
                }
                ScheduleRun run = window.runs.get((int) ((key & ((1L << OFFSET_SHIFT) - 1)) >>> INDEX_BITS));
                int index = (int) (key & ((1 << INDEX_BITS) - 1));
                if (run.contains(index)) {
                    return new Found(run, index, run.get(page(run, run.pageOf(index)), index));
                }
            }
        }
        return null;
    }

    private SchedulePage page(ScheduleRun run, int number) {
        CachedPage cached = pages[number % pages.length];
        if (cached == null || cached.run != run || cached.number != number) {
            cached = new CachedPage(run, number, run.page(number));
            pages[number % pages.length] = cached;
        }
        return cached.page;
    }

    private Window window(long base) {
        Window window = windows.get(base);
        if (window == null) {
            for (Iterator<Window> oldest = windows.values().iterator(); weight > maxWeight; oldest.remove()) {
                weight -= WINDOW_WEIGHT + oldest.next().keys.length;
            }
            window = build(base);
            windows.put(base, window);
            weight += WINDOW_WEIGHT + window.keys.length;
        }
        return window;
    }

    private Window build(long base) {
        Window window = new Window();
        LongStream.Builder keys = LongStream.builder();
        for (ScheduleRun run : runs) {
            if (overlaps(run, base)) {
                long number = window.runs.size();
                window.runs.add(run);
                run.forEach((message, index) -> {
                    long offset = message.address() - base;
                    if (offset >= 0 && offset < windowBytes) {
                        keys.add((offset << OFFSET_SHIFT) | (number << INDEX_BITS) | index);
                    }
                });
            }
        }
        window.keys = keys.build().sorted().toArray();
        return window;
    }

    private boolean overlaps(ScheduleRun run, long base) {
        return run.summary().lowestAddress() < base + windowBytes
                && run.summary().highestAddress() >= base;
    }

    /** Drops the windows that a new or exhausted run overlaps. */
    void invalidate(ScheduleRun run) {
        windows.keySet().removeIf(base -> overlaps(run, base));
        weight = windows.values().stream()
                .mapToLong(window -> WINDOW_WEIGHT + (long) window.keys.length)
                .sum();
        Arrays.fill(pages, null);
    }
}
