package io.corduroy.broker.waiting;

import static io.corduroy.broker.waiting.WaitingList.NONE;

import io.corduroy.broker.collection.NumberMap;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.broker.waiting.GroupList.Shelf;
import io.corduroy.broker.waiting.ReadCursors.Cursor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The lists of one lane's message groups. A group moves to another consumer by filing its list there. The filing only narrows the
 * search: {@link WaitingConsumer#mayTry} decides.
 *
 * <p>A consumer has one cursor with which it searches for what all its lists are missing. Without memory it therefore passes each
 * message once, as it would without lists, and consumers whose cursors meet search together.
 */
final class GroupLists {
    /** Without its entries. */
    private static final int LIST_BYTES = 200;

    /** Hears of a list that is not for one consumer. */
    interface Listener {
        /** Any consumer may take a free list, and only those that follow its holders any other. */
        void onUnbound(boolean free);
    }

    /** The lists that only one consumer may take. */
    static final class Taker extends ReadCursors.Reader {
        private final WaitingConsumer waiter;
        private final Shelf shelf = new Shelf(null);

        /** How many groups rely on its cursor. Without any, that is the front cursor. */
        private int searchedGroups;

        private boolean hasLagged;

        private Taker(WaitingConsumer waiter, Cursor cursor) {
            super(cursor);
            this.waiter = waiter;
        }
    }

    private final ListOwner owner;
    private final ListMemory memory;
    private final ReadCursors cursors;
    private final Listener listener;

    private NumberMap<GroupList> byGroup = new NumberMap<>();

    /** The groups that need no list, because the cursor of their taker has yet to pass all their messages. */
    private NumberMap<Taker> omitted = new NumberMap<>();

    /** For look-ups only. */
    private final Map<WaitingConsumer, Taker> takers = new HashMap<>();

    private final Shelf free = new Shelf(null);

    /** The groups that a transaction or a closed consumer holds. No shelf is empty. */
    private final Map<GroupHolder, Shelf> held = new LinkedHashMap<>();

    /** Takes the groups that are not free, unless another open consumer holds them. */
    private @Nullable WaitingConsumer exclusive;

    GroupLists(ListOwner owner, ListMemory memory, ReadCursors cursors, Listener listener) {
        this.owner = owner;
        this.memory = memory;
        this.cursors = cursors;
        this.listener = listener;
    }

    // Finding

    boolean isEmpty() {
        return byGroup.isEmpty() && omitted.isEmpty();
    }

    /** Whether a group's messages belong in its list. */
    boolean isBound(long group) {
        GroupList list = byGroup.get(group);
        return (list == null ? omitted.get(group) != null : !isFree(list)) || !owner.isFree(group);
    }

    boolean isFree(GroupList list) {
        return list.filedIn == free;
    }

    boolean hasFree() {
        return !free.lists.isEmpty();
    }

    boolean hasHeld() {
        return !held.isEmpty();
    }

    /** The consumer's own cursor if that is behind another one, otherwise the other. */
    Cursor earlier(WaitingConsumer waiter, Cursor other) {
        Taker taker = isEmpty() ? null : takers.get(waiter);
        return taker != null && taker.cursor().position() < other.position() ? taker.cursor() : other;
    }

    /** The list with the lowest message below a sequence that a consumer may take; null if there is none. */
    @Nullable
    GroupList first(WaitingConsumer waiter, long below) {
        if (byGroup.isEmpty()) {
            return null;
        }
        Taker taker = takers.get(waiter);
        GroupList found = taker == null ? null : first(taker.shelf, waiter, below, null);
        found = first(free, waiter, below, found);
        for (Map.Entry<GroupHolder, Shelf> each : held.entrySet()) {
            if (each.getKey().mayBeFollowedBy(waiter)) {
                found = first(each.getValue(), waiter, below, found);
            }
        }
        return found;
    }

    private @Nullable GroupList first(Shelf shelf, WaitingConsumer waiter, long below, @Nullable GroupList soFar) {
        GroupList found = soFar;
        long lowest = found == null ? below : found.next(waiter);
        for (GroupList each : shelf.lists) {
            if (each.head >= lowest) {
                break;
            }
            owner.countVisit();
            if (each.next(waiter) < lowest && waiter.mayTry(each.group)) {
                found = each;
                lowest = each.next(waiter);
            }
        }
        return found;
    }

    // Adding

    /** Adds a message that comes from another list. */
    void add(long group, long sequence) {
        if (!omit(group, sequence, null)) {
            GroupList list = listOf(group);
            add(list, sequence);
            file(list);
        }
    }

    private void add(GroupList list, long sequence) {
        if (sequence < list.unlistedFrom && !list.tryAdd(sequence)) {
            endSearch(list);
            list.unlistedFrom = sequence;
        }
    }

    /**
     * Adds a message that a cursor has passed.
     *
     * @param from where the cursor was before
     * @param reader the consumer that has read for itself, if any
     * @param rejected whether its selector rejects the message
     */
    void onRead(
            long group, long sequence, long from, Cursor moved, @Nullable WaitingConsumer reader, boolean rejected) {
        if (omit(group, sequence, reader)) {
            return;
        }
        GroupList list = listOf(group);
        Taker taker = list.taker;
        if (sequence < list.unlistedFrom) {
            add(list, sequence);
        } else if (taker != null && taker.cursor() == moved) {
            if (from <= list.unlistedFrom) {
                beginSearch(list, taker);
            }
            if (list.searched && sequence >= list.passedTo(taker.waiter) && !list.tryAdd(sequence)) {
                if (taker.waiter != reader) {
                    stayBehind(taker, sequence);
                } else if (!rejected) { // it has to go on, for its other groups
                    endSearchAt(list, sequence);
                }
            }
        }
        if (rejected) {
            list.passTo(Objects.requireNonNull(reader), sequence + 1);
        }
        file(list);
    }

    /** A message of a group is available again. Call it before the message is added anywhere. */
    void onReturned(long group, long sequence) {
        GroupList list = byGroup.get(group);
        if (list != null) {
            endSearch(list);
            list.unpass(sequence);
            file(list);
        }
    }

    /** Leaves a message to the search of its group's taker, if that is going to pass it or there is no room for a list. */
    private boolean omit(long group, long sequence, @Nullable WaitingConsumer reader) {
        Taker taker = byGroup.get(group) == null ? takerOf(group) : null;
        if (taker == null || taker.waiter == reader) {
            return false;
        }
        boolean isOmitted = omitted.get(group) != null;
        boolean isPassed = taker.cursor().position() > sequence;
        boolean hasRoom =
                !memory.isFull() || taker.shelf.lists.size() < memory.tuning.get(Threshold.GUARANTEED_LIST_ENTRIES);
        if (hasRoom && (isPassed || !isOmitted)) {
            return false;
        }
        if (!isOmitted) {
            omitted.put(group, taker);
            taker.searchedGroups++;
        }
        if (isPassed) {
            stayBehind(taker, sequence);
        }
        return true;
    }

    /** Creates the list if necessary; then it has to be filed. */
    private GroupList listOf(long group) {
        GroupList list = byGroup.get(group);
        if (list != null) {
            return list;
        }
        list = new GroupList(group, memory);
        byGroup.put(group, list);
        memory.use(LIST_BYTES);
        Taker taker = omitted.remove(group);
        if (taker != null) {
            omitted = omitted.isEmpty() ? new NumberMap<>() : omitted;
            list.unlistedFrom = taker.cursor().position();
            list.searched = true;
            list.taker = taker;
            list.filedIn = taker.shelf;
        }
        return list;
    }

    // Searching for unlisted messages

    /** The taker of a list has reached a sequence from which on messages are missing. */
    void search(GroupList list, Taker taker, long from) {
        beginSearch(list, taker);
        if (from < taker.cursor().position()) {
            stayBehind(taker, from);
        }
        file(list);
    }

    private static void beginSearch(GroupList list, Taker taker) {
        taker.searchedGroups += list.searched ? 0 : 1;
        list.searched = true;
    }

    private void stayBehind(Taker taker, long from) {
        cursors.moveBack(taker, from);
        taker.hasLagged = true;
        taker.waiter.wakeIfIdle();
        owner.schedule();
    }

    private void endSearch(GroupList list) {
        if (list.searched) {
            endSearchAt(list, Objects.requireNonNull(list.taker).cursor().position());
        }
    }

    /** The list has all that the search has found below a sequence, unless the taker has rejected some of it. */
    private void endSearchAt(GroupList list, long sequence) {
        if (!list.isPassed()) {
            list.unlistedFrom = sequence >= cursors.end() ? NONE : Math.max(list.unlistedFrom, sequence);
        }
        list.searched = false;
        Taker taker = Objects.requireNonNull(list.taker);
        if (--taker.searchedGroups == 0) {
            cursors.moveBack(taker, cursors.end());
        }
    }

    /** A consumer has found nothing, so its search has ended. */
    void onIdle(WaitingConsumer waiter) {
        Taker taker = takers.get(waiter);
        if (taker != null && taker.hasLagged) {
            taker.hasLagged = false;
            cursors.moveToFront(taker.cursor());
            List.copyOf(taker.shelf.lists).forEach(this::file);
        }
    }

    // Filing

    /** Files a list by its present taker and head, or deletes it if it is empty. Call it after each change. */
    void file(GroupList list) {
        Taker taker = takerOf(list.group);
        Shelf shelf = taker != null ? taker.shelf : unboundShelfOf(list.group);
        if (shelf != list.filedIn) {
            endSearch(list);
            list.forgetPassed();
            list.taker = taker;
        }
        if (taker != null && list.unlistedFrom != NONE) {
            long position = taker.cursor().position();
            if (position <= Math.max(list.unlistedFrom, list.passedTo(taker.waiter))) {
                beginSearch(list, taker);
            }
            if (!list.isPassed() && position >= cursors.end()) {
                endSearch(list);
            }
        }
        if (taker != null && list.searched && !list.isPassed() && list.messages.next(0) == NONE) {
            omitted.put(list.group, taker);
            list.searched = false;
            list.unlistedFrom = NONE;
        }
        if (list.isEmpty()) {
            delete(list);
            return;
        }
        long head = list.next(taker == null ? null : taker.waiter);
        if (shelf != list.filedIn || head != list.head) {
            unfile(list);
            list.filedIn = shelf;
            list.head = head;
            if (shelf != null) {
                shelf.lists.add(list);
                if (shelf.holder != null) {
                    held.putIfAbsent(shelf.holder, shelf);
                }
            }
        }
        if (shelf != null && head != NONE) {
            if (taker == null) {
                listener.onUnbound(shelf == free);
            } else {
                taker.waiter.wakeIfIdle();
            }
            owner.schedule();
        }
    }

    private @Nullable Shelf unboundShelfOf(long group) {
        if (owner.isDelayed(group)) {
            return null;
        } else if (owner.isFree(group)) {
            return free;
        }
        GroupHolder holder = owner.holderOf(group);
        Shelf shelf = held.get(holder);
        return shelf == null ? new Shelf(holder) : shelf;
    }

    private @Nullable Taker takerOf(long group) {
        if (owner.isDelayed(group)) {
            return null;
        }
        WaitingConsumer only = owner.takerOf(group, exclusive != null);
        WaitingConsumer waiter = only == null && exclusive != null && !owner.isFree(group) ? exclusive : only;
        return waiter == null ? null : takers.computeIfAbsent(waiter, same -> new Taker(same, cursors.front()));
    }

    private void unfile(GroupList list) {
        Shelf shelf = list.filedIn;
        if (shelf != null && shelf.lists.remove(list) && shelf.lists.isEmpty() && shelf.holder != null) {
            held.remove(shelf.holder);
        }
    }

    /** A group's holders or its consumer have changed. */
    void onChanged(long group) {
        Taker searching = omitted.get(group);
        boolean endsSearch = searching != null
                && (searching != takerOf(group) || searching.cursor().position() >= cursors.end());
        if (endsSearch || byGroup.get(group) != null) {
            file(listOf(group));
        }
    }

    private void reviewOmitted() {
        for (long group : omitted.sortedKeys()) {
            onChanged(group);
        }
    }

    void onClosed(WaitingConsumer waiter) {
        Taker taker = takers.remove(waiter);
        if (taker != null) {
            List.copyOf(taker.shelf.lists).forEach(this::file);
            if (taker.searchedGroups > 0) {
                reviewOmitted();
            }
        }
    }

    void setExclusive(@Nullable WaitingConsumer waiter) {
        exclusive = waiter;
        fileAll();
    }

    void fileAll() {
        all().forEach(this::file);
        reviewOmitted();
    }

    /** Releases all memory. */
    void clear() {
        all().forEach(this::delete);
        for (long group : omitted.sortedKeys()) {
            delete(listOf(group));
        }
    }

    private List<GroupList> all() {
        List<GroupList> all = new ArrayList<>(byGroup.size());
        byGroup.forEach(all::add);
        return all;
    }

    private void delete(GroupList list) {
        endSearch(list);
        unfile(list);
        list.messages.clear();
        memory.use(-LIST_BYTES);
        byGroup.remove(list.group);
        byGroup = byGroup.isEmpty() ? new NumberMap<>() : byGroup; // it does not shrink by itself
    }
}
