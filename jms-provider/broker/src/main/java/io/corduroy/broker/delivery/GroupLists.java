package io.corduroy.broker.delivery;

import io.corduroy.broker.delivery.Selection.GroupList;
import io.corduroy.broker.delivery.Selection.InLane;
import io.corduroy.broker.state.NumberMap;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The waiting lists of a subscription's message groups. A group moves to another consumer by filing its lists there. The filing only
 * narrows the search: {@link Groups#mayTake} decides.
 */
final class GroupLists {
    /** Without its entries. */
    private static final int LIST_BYTES = 200;

    private final Holdings holdings;
    private final ListMemory memory;

    private final Listener listener;

    /** Hears who may be able to take a group. */
    interface Listener {
        /** A list was filed; without a taker, any consumer of the selection may take it. */
        void onFiled(Selection selection, @Nullable Consumer taker);

        /** A group with {@linkplain #omit omitted} messages may have left its consumer. */
        void onOmittedMoved();
    }

    /** The first of each group's lists. */
    private NumberMap<GroupList> byGroup = new NumberMap<>();

    /** The consumer of each group with omitted messages. */
    private NumberMap<Consumer> omitted = new NumberMap<>();

    private final Set<Consumer> takersOfOmitted = new HashSet<>();

    /** Whether an exclusive consumer overrides the consumers that the groups stick to. */
    private boolean exclusive;

    GroupLists(Holdings holdings, ListMemory memory, Listener listener) {
        this.listener = listener;
        this.holdings = holdings;
        this.memory = memory;
    }

    @Nullable
    GroupList find(InLane place, long group) {
        GroupList list = byGroup.get(group);
        while (list != null && list.place != place) {
            list = list.sibling;
        }
        return list;
    }

    void add(InLane place, long group, long sequence) {
        GroupList list = find(place, group);
        if (list == null) {
            list = new GroupList(place, group, memory);
            list.sibling = byGroup.get(group);
            byGroup.put(group, list);
            place.selection.groupLists++;
            memory.use(LIST_BYTES);
        }
        list.messages.add(sequence);
        file(list);
    }

    /**
     * Saves a list if the group belongs to a consumer with another selector. The selection reads the message again when that changes.
     *
     * @return whether the message was omitted
     */
    boolean omit(InLane place, long group, long sequence) {
        Consumer taker = holdings.takerOf(group, exclusive);
        if (taker == null || Objects.equals(taker.selector(), place.selection.selector)) {
            return false;
        }
        omitted.put(group, taker);
        takersOfOmitted.add(taker);
        place.omittedFrom = Math.min(place.omittedFrom, sequence);
        return true;
    }

    private void restoreOmitted() {
        if (!omitted.isEmpty()) {
            omitted = new NumberMap<>();
            takersOfOmitted.clear();
            listener.onOmittedMoved();
        }
    }

    /** The list with the lowest head below a sequence that a consumer may take; null if there is none. */
    @Nullable
    GroupList first(InLane place, Consumer consumer, long below, LongPredicate mayTake) {
        if (place.selection.groupLists == 0) {
            return null;
        }
        GroupList own = first(consumer.groupLists.get(place), below, mayTake);
        GroupList free = first(place.unbound, own == null ? below : own.head(), mayTake);
        return free == null ? own : free;
    }

    private static @Nullable GroupList first(@Nullable SortedSet<GroupList> lists, long below, LongPredicate mayTake) {
        if (lists != null) {
            for (GroupList each : lists) {
                if (each.head() >= below) {
                    break;
                } else if (mayTake.test(each.group)) {
                    return each;
                }
            }
        }
        return null;
    }

    /** Call it after a list has lost messages. */
    void onShortened(GroupList list) {
        if (list.messages.next(0) == WaitingList.NONE) {
            delete(list);
        } else {
            file(list);
        }
    }

    private void file(GroupList list) {
        if (holdings.isDelayed(list.group)) {
            list.unfile();
        } else {
            Consumer taker = holdings.takerOf(list.group, exclusive);
            list.file(taker);
            listener.onFiled(list.place.selection, taker);
        }
    }

    /** A group's holders or its consumer have changed.  */
    void onChanged(long group) {
        Consumer taker = omitted.get(group);
        if (taker != null && taker != holdings.takerOf(group, exclusive)) {
            restoreOmitted();
        }
        for (GroupList list = byGroup.get(group); list != null; list = list.sibling) {
            file(list);
        }
    }

    void onClosed(Consumer consumer) {
        if (takersOfOmitted.contains(consumer)) {
            restoreOmitted();
        }
        consumer.groupLists.values().stream().flatMap(TreeSet::stream).toList().forEach(this::file);
    }

    void setExclusive(boolean value) {
        if (exclusive != value) {
            exclusive = value;
            fileAll();
        }
    }

    void fileAll() {
        restoreOmitted();
        byGroup.forEach(first -> onChanged(first.group));
    }

    void deleteIf(Predicate<InLane> which) {
        List<GroupList> doomed = new ArrayList<>();
        byGroup.forEach(first -> {
            for (GroupList list = first; list != null; list = list.sibling) {
                if (which.test(list.place)) {
                    doomed.add(list);
                }
            }
        });
        doomed.forEach(this::delete);
    }

    private void delete(GroupList list) {
        list.unfile();
        list.messages.clear();
        list.place.selection.groupLists--;
        memory.use(-LIST_BYTES);
        GroupList before = byGroup.get(list.group);
        GroupList after = list.sibling;
        if (before != list) {
            while (before != null && before.sibling != list) {
                before = before.sibling;
            }
            Objects.requireNonNull(before).sibling = after;
        } else if (after != null) {
            byGroup.put(list.group, after);
        } else {
            byGroup.remove(list.group);
            byGroup = byGroup.isEmpty() ? new NumberMap<>() : byGroup; // it does not shrink by itself
        }
    }
}
