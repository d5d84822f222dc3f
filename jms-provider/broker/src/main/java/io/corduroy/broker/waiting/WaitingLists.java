package io.corduroy.broker.waiting;

import static io.corduroy.broker.waiting.WaitingList.NONE;

import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.state.selector.SelectorBudget;
import io.corduroy.broker.state.selector.SelectorView;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.broker.waiting.ReadCursors.Cursor;
import io.corduroy.broker.waiting.Selection.InLane;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.selector.Selector;
import io.corduroy.selector.SelectorTable;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Proposes each consumer's next message; dispatch checks it, and then calls {@link #onTaken} or {@link #pass}, or neither to get it
 * again. Only a message that is passed enters a list. Every available message that a selection may accept is unread for it, in its
 * list, or covered by the list of its group. The lists are a cache on the leader.
 */
public final class WaitingLists {
    /** Stands for the group of a message that has none. */
    public static final long NO_GROUP = 0;

    /** What to do next for a consumer. */
    public enum Next {
        /** Look at {@link #sequence}. */
        LOOK,
        /** Entries were outdated; ask again. */
        RETRY,
        NOTHING
    }

    /** Where a proposed message comes from. */
    private enum Source {
        CURSOR,
        /** A cursor of other consumers. */
        HELPED_CURSOR,
        RETURNED,
        SELECTION,
        GROUP
    }

    private final ListOwner owner;
    private final ListMemory memory;
    private final SelectorBudget budget;
    private final SelectorIndex index;
    private final SelectionTable selections;
    private final WakeUps wakeUps;
    private final @Nullable LaneReadState[] lanes = new LaneReadState[LaneRange.LANES];

    private @Nullable WaitingConsumer exclusive;
    private boolean servesAll;

    // The result of find
    private long sequence;
    private Source source = Source.CURSOR;
    private @Nullable GroupList foundList;
    private @Nullable Cursor foundCursor;

    private int evaluations;

    /** For how many more selections the message being passed may be listed. */
    private int listingsLeft;

    public WaitingLists(ListOwner owner, ListMemory memory, ListMemory indexMemory, SelectorBudget budget) {
        this.owner = owner;
        this.memory = memory;
        this.budget = budget;
        this.index = new SelectorIndex(indexMemory);
        this.selections = new SelectionTable(memory, index);
        this.wakeUps = new WakeUps(owner, selections, this::reading);
    }

    // Consumers

    /** Whether consumers without a selector use lists. They begin to when any consumer has to pass a message of another's group. */
    public boolean servesAll() {
        return servesAll;
    }

    /** From now on, a consumer finds its messages here. */
    public void attach(WaitingConsumer waiter) {
        selections.attach(waiter);
        servesAll |= waiter.selector() == null;
    }

    /** Also for a consumer that is not attached. */
    public void onClosed(WaitingConsumer waiter) {
        if (waiter == exclusive) {
            setExclusive(null);
        }
        forEachLane(groups -> groups.onClosed(waiter));
        selections.detach(waiter, owner.nowMs());
    }

    /** Drops the unused selections that are due. Returns when the next one is. */
    public long dropUnused() {
        return selections.dropUnused(owner.nowMs(), this::drop);
    }

    private void drop(Selection selection) {
        selections.remove(selection);
        wakeUps.onDropped(selection);
        if (selections.all().isEmpty()) {
            servesAll = false;
            forEachLane(GroupLists::clear);
        }
        for (int lane = 0; lane < LaneRange.LANES; lane++) {
            InLane place = selection.lanes[lane];
            LaneReadState reading = lanes[lane];
            if (place != null && reading != null) {
                place.accepted.clear();
                reading.cursors.leave(place.cursor());
            }
            forgetIfUnused(lane);
        }
    }

    private void forgetIfUnused(int lane) {
        if (selections.all().isEmpty() && !index.has(lane)) {
            forget(lane);
        }
    }

    /** Makes all messages of a lane unread. */
    private void forget(int lane) {
        LaneReadState reading = lanes[lane];
        if (reading == null) {
            return;
        }
        reading.returned.clear();
        reading.groups.clear();
        lanes[lane] = null;
        index.drop(lane);
        for (Selection each : selections.all()) {
            InLane place = each.lanes[lane];
            if (place != null) {
                place.accepted.clear();
                each.lanes[lane] = null;
            }
        }
    }

    /** Releases all memory. */
    public void clear() {
        for (int lane = 0; lane < LaneRange.LANES; lane++) {
            forget(lane);
        }
        List.copyOf(selections.all()).forEach(this::drop);
    }

    // Groups

    /** A group's holders or its consumer have changed. */
    public void onGroupChanged(long group) {
        for (LaneReadState each : lanes) {
            if (each != null) {
                each.groups.onChanged(group);
            }
        }
    }

    /** Any group's consumer may have changed. */
    public void onGroupsChanged() {
        forEachLane(GroupLists::fileAll);
    }

    /** Names the active exclusive consumer; null if there is none. */
    public void setExclusive(@Nullable WaitingConsumer waiter) {
        if (exclusive != waiter) {
            exclusive = waiter;
            forEachLane(groups -> groups.setExclusive(waiter));
        }
    }

    /** Whether messages wait in the list of a group. */
    public boolean hasWaitingGroups() {
        for (LaneReadState each : lanes) {
            if (each != null && !each.groups.isEmpty()) {
                return true;
            }
        }
        return false;
    }

    private void forEachLane(Consumer<GroupLists> action) {
        for (LaneReadState each : lanes) {
            if (each != null) {
                action.accept(each.groups);
            }
        }
    }

    // Idle consumers

    /** A consumer has found nothing. From now on it shares the front cursors, so that any consumer reads for it. */
    public void onIdle(WaitingConsumer waiter) {
        for (int lane = 0; lane < LaneRange.LANES; lane++) {
            LaneReadState reading = lanes[lane];
            if (reading != null) {
                reading.cursors.moveToFront(place(waiter, lane).cursor());
                reading.groups.onIdle(waiter);
            }
        }
    }

    /** Whether a lane has a message that one of the idle consumers has to look at, for all of them. */
    public boolean hasUnread(int lane, LaneProgress progress) {
        LaneReadState reading = reading(lane, progress);
        return reading.returned.next(0) < reading.cursors.end()
                || reading.groups.hasFree()
                || progress.nextAvailable(reading.cursors.end()) >= 0;
    }

    /** Wakes the consumers that have got messages, unless those are taken already. */
    public void wakeConsumers() {
        wakeUps.run();
    }

    // Finding

    private LaneReadState reading(int lane) {
        LaneReadState reading = lanes[lane];
        if (reading == null) {
            reading = new LaneReadState(owner, memory, wakeUps);
            reading.groups.setExclusive(exclusive);
            lanes[lane] = reading;
            for (Selection each : selections.all()) { // their idle consumers rely on the others' reading
                each.lanes[lane] = new InLane(each, reading.cursors.front(), memory);
            }
        }
        return reading;
    }

    /** Starts anew after a rewind. */
    private LaneReadState reading(int lane, LaneProgress progress) {
        long rewound = progress.takeLowestRewound();
        if (rewound < reading(lane).cursors.end()) {
            forget(lane);
            owner.onRewound(lane, rewound);
        }
        return reading(lane);
    }

    private InLane place(WaitingConsumer waiter, int lane) {
        LaneReadState reading = reading(lane);
        Selection selection = Objects.requireNonNull(waiter.selection);
        InLane place = selection.lanes[lane];
        if (place == null) {
            place = new InLane(selection, reading.cursors.open(0), memory);
            selection.lanes[lane] = place;
        }
        return place;
    }

    /**
     * Finds the lowest message of a lane that is unread for a consumer or waits in one of its lists.
     *
     * @param mayHelp whether it may be told to read for other consumers
     */
    public Next find(WaitingConsumer waiter, int lane, LaneProgress progress, boolean mayHelp) {
        LaneReadState reading = reading(lane, progress);
        InLane place = place(waiter, lane);
        Cursor cursor = reading.groups.earlier(waiter, skipAhead(place, lane));
        place.accepted.expect(place.cursor().position());
        reading.returned.expect(reading.cursors.end());

        long returned = reading.returned.next(0);
        sequence = Math.min(returned, place.accepted.next(waiter.scannedTo(lane)));
        source = sequence == returned ? Source.RETURNED : Source.SELECTION;
        GroupList list = reading.groups.first(waiter, Math.min(sequence, cursor.position()));
        foundList = list;
        if (list != null) {
            sequence = list.next(waiter);
            source = Source.GROUP;
            if (list.isUnlisted(sequence) && beginSearch(list, lane)) {
                return Next.RETRY;
            } else if (list.isUnlisted(sequence)) {
                wakeUps.onScanning(place.selection);
            }
        } else if (sequence >= cursor.position()) { // whatever is listed from here on comes by the cursor too
            return findUnread(reading.cursors, cursor, progress, mayHelp && !memory.isFull());
        }
        long available = progress.nextUntaken(sequence);
        if (available == sequence) {
            return Next.LOOK;
        }
        remove(waiter, lane, available < 0 ? progress.lane().nextSequence() : available);
        return Next.RETRY;
    }

    /** Moves cursors back to what a group's list is missing. False for a held group, whose list proposes every message instead. */
    private boolean beginSearch(GroupList list, int lane) {
        GroupLists groups = reading(lane).groups;
        if (list.taker != null) {
            groups.search(list, list.taker, sequence);
            return true;
        } else if (!groups.isFree(list)) {
            return false;
        }
        for (Selection each : selections.all()) {
            InLane place = each.lanes[lane];
            if (place != null && place.cursor().position() > sequence) {
                stayBehind(place, lane);
            }
        }
        list.unlistedFrom = NONE;
        groups.file(list);
        return true;
    }

    private Next findUnread(ReadCursors cursors, Cursor own, LaneProgress progress, boolean mayHelp) {
        sequence = progress.nextAvailable(own.position());
        if (sequence < 0) {
            return Next.NOTHING;
        }
        Cursor moving = mayHelp ? cursors.toMove(own) : own;
        long next = moving == own ? sequence : progress.nextAvailable(moving.position());
        source = next == sequence ? Source.CURSOR : Source.HELPED_CURSOR;
        foundCursor = moving;
        sequence = next;
        return Next.LOOK;
    }

    /** A new selection skips what the index rules out, and then reads along with the others. */
    private Cursor skipAhead(InLane place, int lane) {
        Cursor cursor = place.cursor();
        if (cursor.isShared()) {
            return cursor;
        }
        ReadCursors cursors = reading(lane).cursors;
        long end = index.end(place.selection.selector, lane);
        if (cursor.position() < end) {
            cursors.move(cursor, index.nextCandidate(place.selection.selector, lane, cursor.position()));
        }
        return cursor.position() < end ? cursor : cursors.share(cursor);
    }

    /** The message that {@link #find} has proposed. */
    public long sequence() {
        return sequence;
    }

    /** Whether that message, which has this group, is the consumer's next one if its selector accepts it. */
    public boolean isCandidate(WaitingConsumer waiter, long group) {
        if (foundList != null) {
            return group == foundList.group;
        }
        return source != Source.HELPED_CURSOR && (group == NO_GROUP || waiter.mayTry(group));
    }

    // The fate of the proposed message

    /** The consumer is about to get the message in view. */
    public void onTaken(WaitingConsumer waiter, int lane, LaneProgress progress, SelectorView view) {
        if (source == Source.CURSOR) {
            moveCursor(lane, progress, view);
        } else {
            remove(waiter, lane, sequence + 1);
        }
    }

    /**
     * The consumer leaves the message in view to others.
     *
     * @param rejected whether its selector is known to reject it
     */
    public void pass(
            WaitingConsumer waiter, int lane, LaneProgress progress, long group, SelectorView view, boolean rejected) {
        LaneReadState reading = reading(lane);
        GroupLists groups = reading.groups;
        boolean bound = group != NO_GROUP && groups.isBound(group);
        servesAll |= bound;
        if (source != Source.SELECTION && source != Source.GROUP) {
            wakeUps.onPassed();
        }
        switch (source) {
            case CURSOR, HELPED_CURSOR -> {
                long from = Objects.requireNonNull(foundCursor).position();
                Cursor moved = moveCursor(lane, progress, view);
                if (bound) {
                    groups.onRead(group, sequence, from, moved, source == Source.CURSOR ? waiter : null, rejected);
                } else {
                    offer(waiter, lane, moved, group, view, rejected);
                }
                if (rejected) {
                    reading.cursors.onRejected();
                }
            }
            case RETURNED -> {
                remove(waiter, lane, sequence + 1);
                index.onReturned(lane, sequence, view);
                groups.onReturned(group, sequence);
                if (bound) {
                    groups.add(group, sequence);
                } else {
                    offer(waiter, lane, null, group, view, rejected);
                }
            }
            case SELECTION -> { // a message that is reserved for another consumer stays
                if (rejected || bound) {
                    remove(waiter, lane, sequence + 1);
                }
                if (!rejected && bound) {
                    groups.add(group, sequence);
                }
            }
            case GROUP -> {
                GroupList list = Objects.requireNonNull(foundList);
                if (groups.isFree(list)) {
                    remove(waiter, lane, sequence + 1);
                    offer(waiter, lane, null, group, view, rejected);
                } else if (rejected || group != list.group) {
                    list.passTo(waiter, sequence + 1);
                    groups.file(list);
                }
            }
        }
    }

    private Cursor moveCursor(int lane, LaneProgress progress, SelectorView view) {
        Cursor cursor = Objects.requireNonNull(foundCursor);
        index.onRead(lane, progress, cursor.position(), sequence, view);
        return reading(lane).cursors.move(cursor, sequence + 1);
    }

    /** Removes the sequences from the proposed one to before another from the list that has proposed it. */
    private void remove(WaitingConsumer waiter, int lane, long after) {
        LaneReadState reading = reading(lane);
        GroupList list = foundList;
        if (list != null) {
            if (list.isUnlisted(sequence)) {
                list.passTo(waiter, Math.min(after, reading.cursors.end()));
            }
            list.messages.remove(sequence, after);
            reading.groups.file(list);
        } else if (source == Source.RETURNED) {
            reading.returned.remove(sequence, after);
        } else if (!place(waiter, lane).accepted.remove(sequence, after)) {
            waiter.scanFrom(lane, after);
        }
    }

    /**
     * Adds the message to the lists of the selections that may accept it.
     *
     * @param moved the cursor of those that have just read it; null for all that are past it
     */
    private void offer(
            WaitingConsumer reader, int lane, @Nullable Cursor moved, long group, SelectorView view, boolean rejected) {
        if (memory.isFull()) {
            dropUnused();
        }
        budget.charge(view.headerBytes());
        boolean evaluated = rejected || source == Source.HELPED_CURSOR;
        listingsLeft = evaluated ? memory.tuning.get(Threshold.LISTS_PER_MESSAGE) : Integer.MAX_VALUE;
        SelectorTable<Selection> table = selections.table;
        offer(table.unindexed(), reader, lane, moved, group, view, rejected);
        List<Selection> indexed = table.lookUp(view.reading(table.identifiers(), memory.tuning));
        offer(indexed, reader, lane, moved, group, view, rejected);
    }

    private void offer(
            List<Selection> candidates,
            WaitingConsumer reader,
            int lane,
            @Nullable Cursor moved,
            long group,
            SelectorView view,
            boolean rejected) {
        long workLeft = budget.perStep(); // for the cheap selectors together
        for (int i = 0; i < candidates.size(); i++) {
            Selection each = candidates.get(i);
            InLane place = each.lanes[lane];
            boolean isOwn = each == reader.selection;
            if (place == null
                    || (isOwn && rejected)
                    || (moved == null ? place.cursor().position() <= sequence : place.cursor() != moved)) {
                continue;
            }
            owner.countVisit();
            Selector selector = each.selector;
            boolean fits = place.accepted.hasRoom();
            // A costly selector is left to its own consumers' turns.
            if (selector != null && workLeft > 0 && budget.isCheap(selector.cost(view.headerBytes()))) {
                long cost = selector.cost(view.headerBytes());
                workLeft -= cost;
                budget.charge(cost);
                evaluations++;
                if (!selector.matches(view)) {
                    continue;
                }
                fits &= listingsLeft-- > 0;
            }
            if (fits || isOwn || moved == null) {
                list(place, lane, group);
            } else {
                stayBehind(place, lane);
            }
        }
    }

    private void list(InLane place, int lane, long group) {
        place.accepted.add(sequence);
        if (!place.accepted.isExact()) {
            wakeUps.onScanning(place.selection);
        }
        wakeUps.onChanged(place.selection);
        if (group != NO_GROUP && owner.isScannedPast(lane, sequence)) { // it has waited in the list of its group
            for (WaitingConsumer each : place.selection.waiters) {
                if (each.scannedTo(lane) > sequence) {
                    each.scanFrom(lane, sequence);
                }
            }
        }
    }

    /** Leaves the messages from the proposed one on unread for a selection, until one of its own consumers reads on. */
    private void stayBehind(InLane place, int lane) {
        reading(lane).cursors.moveBack(place, sequence);
        wakeUps.onChanged(place.selection);
        owner.schedule();
    }

    /** How many selectors {@link #pass} has evaluated since the last call. */
    public int takeEvaluations() {
        int count = evaluations;
        evaluations = 0;
        return count;
    }

    // Changes of the lane

    /** A message is gone. */
    public void onSettled(int lane) {
        index.onSettled(lane);
        forgetIfUnused(lane);
    }

    /** A message is available again. */
    public void onReturned(int lane, long returned) {
        forgetIfUnused(lane);
        LaneReadState reading = lanes[lane];
        if (reading != null && returned < reading.cursors.end()) {
            reading.returned.add(returned);
        }
    }
}
