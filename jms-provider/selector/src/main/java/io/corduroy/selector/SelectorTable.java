package io.corduroy.selector;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds the selectors that may match a message, without visiting those that their {@link RequiredValues} rule out. The result
 * depends only on the members, not on the order in which they were added. Not thread-safe.
 *
 * @param <T> the type of the members; the selector of one must not change while it is in the table
 */
public final class SelectorTable<T> {
    private final Function<T, @Nullable Selector> selectorOf;
    private final Comparator<T> order;

    /** The members that no value rules out, in order. */
    private final List<T> unindexed = new ArrayList<>(1);

    private final Map<String, Column<T>> columns = new TreeMap<>();
    private final List<T> found = new ArrayList<>(0);

    /** One identifier. A member is listed under one of its terms. */
    private static final class Column<T> {
        final Map<Integer, List<T>> byHash = new HashMap<>();
        /** How many terms name it. */
        int terms;
        /** That of the current message's value. */
        int hash;

        /** For each index, how many lists reach it. Its size is therefore that of the longest list. */
        final List<Integer> reaching = new ArrayList<>(1);

        List<T> listed(int withHash) {
            return byHash.getOrDefault(withHash, List.of());
        }

        void add(int withHash, T member) {
            List<T> listed = byHash.computeIfAbsent(withHash, any -> new ArrayList<>(1));
            if (listed.size() == reaching.size()) {
                reaching.add(0);
            }
            reaching.set(listed.size(), reaching.get(listed.size()) + 1);
            listed.add(member);
        }

        void remove(int withHash, T member) {
            List<T> listed = byHash.get(withHash);
            if (listed == null || !listed.remove(member)) {
                return;
            }
            int freed = listed.size();
            reaching.set(freed, reaching.get(freed) - 1);
            if (reaching.get(freed) == 0) {
                reaching.remove(freed);
            }
            if (listed.isEmpty()) {
                byHash.remove(withHash);
            }
        }
    }

    /** @param order a total order of the members */
    public SelectorTable(Function<T, @Nullable Selector> selectorOf, Comparator<T> order) {
        this.selectorOf = selectorOf;
        this.order = order;
    }

    private List<RequiredValues> termsOf(T member) {
        Selector selector = selectorOf.apply(member);
        return selector == null ? List.of() : selector.requiredValues();
    }

    private Column<T> column(RequiredValues term) {
        return columns.computeIfAbsent(term.identifier(), any -> new Column<>());
    }

    /** Lists a member under the term that it shares with the fewest others. */
    public void add(T member) {
        List<RequiredValues> terms = termsOf(member);
        if (terms.isEmpty()) {
            unindexed.add(-1 - Collections.binarySearch(unindexed, member, order), member);
            return;
        }
        terms.forEach(term -> column(term).terms++);
        RequiredValues rarest = Collections.min(
                terms,
                Comparator.comparingInt(
                        term -> column(term).listed(term.hash(0)).size()));
        for (int i = 0; i < rarest.count(); i++) {
            column(rarest).add(rarest.hash(i), member);
        }
    }

    /** Removes a member. */
    public void remove(T member) {
        List<RequiredValues> terms = termsOf(member);
        if (terms.isEmpty()) {
            unindexed.remove(Collections.binarySearch(unindexed, member, order));
        }
        for (RequiredValues term : terms) {
            Column<T> column = column(term);
            for (int i = 0; i < term.count(); i++) {
                column.remove(term.hash(i), member);
            }
            if (--column.terms == 0) {
                columns.remove(term.identifier());
            }
        }
    }

    /** The identifiers whose values {@link #lookUp} reads. */
    public Set<String> identifiers() {
        return Collections.unmodifiableSet(columns.keySet());
    }

    /** The members without a selector, or with one that has no required values, in order. */
    public List<T> unindexed() {
        return unindexed;
    }

    /** The most members that one message makes a caller visit, unless one of its values has the hash {@link RequiredValues#ANY}. */
    public int mostVisited() {
        int count = unindexed.size();
        for (Column<T> column : columns.values()) {
            count += column.reaching.size();
        }
        return count;
    }

    /** The other members whose required values the message may have, in order. The list is valid until the next call. */
    public List<T> lookUp(MessageView message) {
        found.clear();
        if (columns.isEmpty()) {
            return found;
        }
        columns.forEach((identifier, column) -> column.hash = RequiredValues.hashOf(message.value(identifier)));
        boolean mayRepeat = false;
        for (Column<T> column : columns.values()) {
            if (column.hash == RequiredValues.ANY) {
                column.byHash.values().forEach(this::addAdmitted);
                mayRepeat = true;
            } else {
                addAdmitted(column.listed(column.hash));
            }
        }
        found.sort(order);
        return mayRepeat ? found.stream().distinct().toList() : found;
    }

    private void addAdmitted(List<T> members) {
        for (T member : members) {
            boolean admitted = true;
            for (RequiredValues term : termsOf(member)) {
                admitted &= term.admits(column(term).hash);
            }
            if (admitted) {
                found.add(member);
            }
        }
    }
}
