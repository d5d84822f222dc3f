package io.corduroy.broker.admin;

import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * The items of one kind of list, for a {@link ListQuery}. Rows are sorted by group, rank and name, and otherwise stay in the order of
 * the items.
 *
 * @param <T> what a row is about
 */
final class ListSource<T> {
    final Consumer<Consumer<T>> items;
    final Function<T, String> name;
    final Function<T, Optional<Map<String, String>>> row;
    Function<T, String> group = item -> "";
    ToIntFunction<T> rank = item -> 0;
    Function<T, Object> identity = item -> item;
    ToIntFunction<T> parts = item -> 0;

    /**
     * @param items offers the candidates. This cannot be interrupted, so it must do little for each
     * @param name what the request's pattern applies to
     * @param row returns nothing if the item is gone
     */
    ListSource(Consumer<Consumer<T>> items, Function<T, String> name, Function<T, Optional<Map<String, String>>> row) {
        this.items = items;
        this.name = name;
        this.row = row;
    }

    ListSource<T> groupedBy(Function<T, String> groupOf) {
        group = groupOf;
        return this;
    }

    ListSource<T> rankedBy(ToIntFunction<T> rankOf) {
        rank = rankOf;
        return this;
    }

    /** Items with equal identities count as one toward the limit. */
    ListSource<T> countedBy(Function<T, Object> identityOf) {
        identity = identityOf;
        return this;
    }

    /** For a list whose limit applies only after the rows of all partitions are merged. */
    ListSource<T> unlimited() {
        return countedBy(item -> "");
    }

    /** Says how many subscriptions or consumers the row of an item visits, which counts toward the work of a step. */
    ListSource<T> visiting(ToIntFunction<T> partsOf) {
        parts = partsOf;
        return this;
    }
}
