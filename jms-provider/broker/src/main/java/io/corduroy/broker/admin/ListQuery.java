package io.corduroy.broker.admin;

import io.corduroy.broker.tuning.Threshold;
import io.corduroy.protocol.frame.RowPages;
import io.corduroy.protocol.routing.NamePattern;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Predicate;

/**
 * Filters, sorts and formats the rows of a list in steps. It lists the items that existed at its start, except those that
 * are gone before their row is made.
 *
 * @param <T> what a row is about
 */
final class ListQuery<T> implements IncrementalTasks.SteppedTask {
    private static final int ITEM_WORK = 64;
    private static final int COMPARISON_WORK = 64;
    private static final int ROW_WORK = 1_024;

    /** A row with this many {@link ListSource#parts} ends its step. */
    static final int PARTS_PER_STEP = Threshold.LIST_WORK_PER_STEP.standard() / ITEM_WORK;

    private final int stepWork;
    private final AdminCall call;
    private final ListSource<T> source;
    private final NamePattern pattern;
    private final Predicate<T> withinLimit;
    private final List<T> items = new ArrayList<>();
    private final PriorityQueue<Match> matches = new PriorityQueue<>(this::compare);
    private final RowPages.Table table;
    private int next;
    private long work;

    private record Match(String group, int rank, String name, int index) {}

    ListQuery(AdminCall call, ListSource<T> source, int stepWork) {
        this.stepWork = stepWork;
        this.call = call;
        this.source = source;
        this.pattern = call.pattern();
        this.withinLimit = call.withinLimit(source.identity);
        this.table = call.pages().newTable();
        source.items.accept(items::add);
    }

    /** Returns whether more steps are needed; otherwise the response is sent. */
    @Override
    public boolean step() {
        work = 0;
        for (; next < items.size() && work < stepWork; next++) {
            T item = items.get(next);
            String name = source.name.apply(item);
            work += ITEM_WORK + 2L * name.length();
            if (pattern.matches(name)) {
                matches.add(new Match(source.group.apply(item), source.rank.applyAsInt(item), name, next));
            }
        }
        while (!matches.isEmpty() && work < stepWork) {
            addRow(items.get(matches.remove().index));
        }
        if (next < items.size() || !matches.isEmpty()) {
            return true;
        }
        call.respond(table);
        return false;
    }

    private int compare(Match one, Match other) {
        work += COMPARISON_WORK + (one.group.length() + one.name.length()) / 8; // strings are compared by words
        int order = one.group.equals(other.group)
                ? Integer.compare(one.rank, other.rank)
                : one.group.compareTo(other.group);
        order = order != 0 ? order : one.name.compareTo(other.name);
        return order != 0 ? order : Integer.compare(one.index, other.index);
    }

    private void addRow(T item) {
        work += ROW_WORK
                + (long) ITEM_WORK * source.parts.applyAsInt(item)
                + (long) ITEM_WORK * call.viewer().patternsToSee();
        Optional<Map<String, String>> row = source.row.apply(item).filter(call::isVisible);
        if (row.isEmpty()) {
            return;
        }
        if (withinLimit.test(item)) {
            long bytes = table.add(row.get());
            work += bytes;
        } else {
            matches.clear();
        }
    }
}
