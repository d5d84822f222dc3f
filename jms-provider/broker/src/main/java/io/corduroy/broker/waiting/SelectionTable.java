package io.corduroy.broker.waiting;

import io.corduroy.broker.state.HeapFootprint;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.selector.Selector;
import io.corduroy.selector.SelectorTable;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The selections of one subscription. Each outlives its last consumer for a while, for containers that reopen theirs. */
final class SelectionTable {
    private static final long UNUSED_MS = 10_000;

    private static final int SELECTION_BYTES = 800;

    final SelectorTable<Selection> table =
            new SelectorTable<>(each -> each.selector, Comparator.comparingLong(each -> each.number));

    private final ListMemory memory;
    private final SelectorIndex index;
    private final Map<@Nullable Selector, Selection> bySelector = new LinkedHashMap<>();

    /** The longest unused first. */
    private final Set<Selection> unused = new LinkedHashSet<>();

    private long created;

    SelectionTable(ListMemory memory, SelectorIndex index) {
        this.memory = memory;
        this.index = index;
    }

    Collection<Selection> all() {
        return bySelector.values();
    }

    void attach(WaitingConsumer waiter) {
        Selection selection = bySelector.get(waiter.selector());
        if (selection == null) {
            selection = new Selection(waiter.selector(), created++);
            bySelector.put(selection.selector, selection);
            table.add(selection);
            memory.use(bytesOf(selection));
            index.onSelector(selection.selector);
        }
        unused.remove(selection);
        selection.waiters.add(waiter);
        waiter.selection = selection;
    }

    void detach(WaitingConsumer waiter, long nowMs) {
        Selection selection = waiter.selection;
        waiter.selection = null;
        if (selection != null && selection.waiters.remove(waiter) && selection.waiters.isEmpty()) {
            selection.unusedSinceMs = nowMs;
            unused.add(selection);
        }
    }

    /**
     * Passes on the unused selections that are due, and returns when the next one is.
     *
     * @param drop has to call {@link #remove}
     */
    long dropUnused(long nowMs, Consumer<Selection> drop) {
        while (!unused.isEmpty()) {
            Selection oldest = unused.iterator().next();
            long dueMs = oldest.unusedSinceMs + UNUSED_MS;
            if (dueMs > nowMs && unused.size() <= memory.tuning.get(Threshold.MAX_UNUSED_LISTS) && !memory.isFull()) {
                return dueMs;
            }
            drop.accept(oldest);
        }
        return Long.MAX_VALUE;
    }

    void remove(Selection selection) {
        unused.remove(selection);
        bySelector.remove(selection.selector);
        table.remove(selection);
        memory.use(-bytesOf(selection));
    }

    private static long bytesOf(Selection selection) {
        return SELECTION_BYTES
                + (selection.selector == null ? 0 : HeapFootprint.selectorBytes(selection.selector.text()));
    }
}
