package io.corduroy.broker.admin;

import io.corduroy.protocol.routing.NamePattern;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Filters, sorts and formats the rows of a list in steps. It lists the items that existed at its start, except those that
 * are gone before their row is made.
 *
 * @param <T> what a row is about
 */
final class Listing<T> {
    /** The work of a step, in characters examined. */
    private static final int STEP_WORK = 1 << 19;

    private static final int ITEM_WORK = 256;
    private static final int ROW_WORK = 1_024;

    private final Asked asked;
    private final Source<T> source;
    private final NamePattern pattern;
    private final Predicate<T> withinLimit;
    private final List<T> items = new ArrayList<>();
    private final PriorityQueue<Integer> matches;
    private final List<Map<String, String>> rows = new ArrayList<>();
    private int next;

    /** The items of one kind of list. */
    interface Source<T> {
        /** Offers the candidates. This cannot be interrupted, so it does little for each. */
        void forEach(Consumer<T> action);

        /** What the pattern applies to. */
        String name(T item);

        Comparator<T> order();

        /** Items with equal identities count as one toward the limit. */
        Object identity(T item);

        /** Empty if the item is gone. */
        Optional<Map<String, String>> row(T item);
    }

    Listing(Asked asked, Source<T> source) {
        this.asked = asked;
        this.source = source;
        this.pattern = asked.pattern();
        this.withinLimit = asked.withinLimit(source::identity);
        this.matches = new PriorityQueue<>(
                Comparator.<Integer, T>comparing(items::get, source.order()).thenComparing(index -> index));
        source.forEach(items::add);
    }

    /** Returns whether more steps are needed; otherwise the request is answered. */
    boolean step() {
        int work = 0;
        for (; next < items.size() && work < STEP_WORK; next++) {
            String name = source.name(items.get(next));
            work += ITEM_WORK + name.length();
            if (pattern.matches(name)) {
                matches.add(next);
            }
        }
        while (!matches.isEmpty() && work < STEP_WORK) {
            T item = items.get(matches.remove());
            work += ROW_WORK + source.name(item).length();
            Optional<Map<String, String>> row = source.row(item);
            if (row.isPresent() && !withinLimit.test(item)) {
                matches.clear();
            } else {
                row.ifPresent(rows::add);
            }
        }
        if (next < items.size() || !matches.isEmpty()) {
            return true;
        }
        asked.answer(rows);
        return false;
    }
}
