package io.corduroy.broker.delivery;

import io.corduroy.broker.delivery.ReadCursors.Cursor;
import io.corduroy.broker.delivery.Selection.GroupList;
import io.corduroy.broker.delivery.Selection.InLane;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.state.Footprint;
import io.corduroy.broker.state.SelectorView;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.protocol.LaneRange;
import io.corduroy.selector.Selector;
import io.corduroy.selector.SelectorTable;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Remembers whom a subscription's messages are for, so that each is read once however many consumers pass it. Every available
 * message that a selection may accept is unread for it, or in one of its lists. The lists are a cache on the leader, and only propose
 * messages: {@link DispatchStep} checks each. See {@code dispatch.md} in this module.
 */
final class WaitingLists implements GroupLists.Listener {
    /** How long a selection outlives its last consumer, for containers that reopen theirs, and how many may. */
    private static final long UNUSED_MS = 10_000;

    private static final int SELECTION_BYTES = 800;

    /** What to do next for a consumer. */
    enum Next {
        /** {@link #sequence} is unread; pass it to {@link #onRead}. */
        READ,
        /** {@link #sequence} is the first that the consumer may be able to take. */
        TAKE,
        /** Entries were outdated; ask again. */
        RETRY,
        NOTHING
    }

    final GroupLists groups;

    private final Dispatcher dispatcher;
    private final Holdings holdings;
    private final Consumers consumers;
    private final ListMemory memory;
    private final SelectorIndex index;
    private final Runnable schedule;

    private final Map<@Nullable Selector, Selection> selections = new LinkedHashMap<>();
    private final SelectorTable<Selection> table =
            new SelectorTable<>(each -> each.selector, Comparator.comparingLong(each -> each.number));

    /** The longest unused first. */
    private final Set<Selection> unused = new LinkedHashSet<>();

    /** The selections whose idle consumers may have work. */
    private final Set<Selection> changed = new LinkedHashSet<>();

    private final @Nullable Reading[] lanes = new Reading[LaneRange.LANES];
    private long created;

    /** The result of {@link #find}. */
    long sequence;

    private @Nullable GroupList foundList;
    /** The cursor that is at {@link #sequence}; null if that has returned. */
    private @Nullable Cursor foundCursor;

    private int evaluations;

    private final class Reading {
        final ReadCursors cursors = new ReadCursors();
        /** Available again behind the front cursor, and unread since. */
        final WaitingList returned = new WaitingList(memory);
    }

    /** @param schedule asks for a dispatch turn */
    WaitingLists(Dispatcher dispatcher, Holdings holdings, Consumers consumers, Runnable schedule) {
        this.schedule = schedule;
        this.dispatcher = dispatcher;
        this.holdings = holdings;
        this.consumers = consumers;
        this.memory = dispatcher.listMemory;
        this.index = new SelectorIndex(dispatcher.indexMemory);
        this.groups = new GroupLists(holdings, memory, this);
    }

    // Consumers

    /** Whether consumers without a selector use lists. They begin to when one has to pass a message of another's group. */
    boolean servesAll() {
        return selections.containsKey(null);
    }

    void attach(Consumer consumer) {
        Selection selection = selections.get(consumer.selector());
        if (selection == null) {
            selection = new Selection(consumer.selector(), created++);
            selections.put(selection.selector, selection);
            table.add(selection);
            memory.use(bytesOf(selection));
            index.onSelector(selection.selector);
        }
        unused.remove(selection);
        selection.consumers.add(consumer);
        consumer.selection = selection;
    }

    private static long bytesOf(Selection selection) {
        return SELECTION_BYTES + (selection.selector == null ? 0 : Footprint.selectorBytes(selection.selector.text()));
    }

    void onClosed(Consumer consumer) {
        groups.onClosed(consumer);
        Selection selection = consumer.selection;
        consumer.selection = null;
        if (selection != null && selection.consumers.remove(consumer) && selection.consumers.isEmpty()) {
            selection.unusedSinceMs = dispatcher.port.nowMs();
            unused.add(selection);
        }
    }

    /** Drops the unused selections that are due. Returns when the next one is. */
    long dropUnused() {
        while (!unused.isEmpty()) {
            Selection oldest = unused.iterator().next();
            long dueMs = oldest.unusedSinceMs + UNUSED_MS;
            if (dueMs > dispatcher.port.nowMs()
                    && unused.size() <= dispatcher.port.tuning().get(Threshold.MAX_UNUSED_LISTS)
                    && !memory.isFull()) {
                return dueMs;
            }
            drop(oldest);
        }
        return Long.MAX_VALUE;
    }

    private void drop(Selection selection) {
        unused.remove(selection);
        selections.remove(selection.selector);
        table.remove(selection);
        changed.remove(selection);
        memory.use(-bytesOf(selection));
        if (selection.groupLists > 0) {
            groups.deleteIf(place -> place.selection == selection);
        }
        for (int lane = 0; lane < LaneRange.LANES; lane++) {
            InLane place = selection.lanes[lane];
            Reading reading = lanes[lane];
            if (place != null && reading != null) {
                place.ungrouped.clear();
                reading.cursors.leave(place.cursor());
            }
            forgetIfUnused(lane);
        }
    }

    private void forgetIfUnused(int lane) {
        if (selections.isEmpty() && !index.has(lane)) {
            forget(lane);
        }
    }

    /** Makes all messages of a lane unread. */
    private void forget(int lane) {
        Reading reading = lanes[lane];
        if (reading == null) {
            return;
        }
        reading.returned.clear();
        lanes[lane] = null;
        index.drop(lane);
        groups.deleteIf(place -> place.selection.lanes[lane] == place);
        for (Selection each : selections.values()) {
            InLane place = each.lanes[lane];
            if (place != null) {
                place.ungrouped.clear();
                each.lanes[lane] = null;
            }
        }
    }

    /** Releases all memory. */
    void clear() {
        for (int lane = 0; lane < LaneRange.LANES; lane++) {
            forget(lane);
        }
        List.copyOf(selections.values()).forEach(this::drop);
    }

    // Idle consumers

    /** A consumer has found nothing. From now on its selection shares the front cursors, so that any consumer reads for it. */
    void onIdle(Consumer consumer) {
        for (int lane = 0; lane < LaneRange.LANES; lane++) {
            Reading reading = lanes[lane];
            if (reading != null) {
                reading.cursors.moveToFront(place(consumer, lane).cursor());
            }
        }
    }

    /** Whether a lane has a message that is unread for the idle consumers. */
    boolean hasUnread(int lane, LaneProgress progress) {
        Reading reading = reading(lane, progress);
        return reading.returned.next(0) < reading.cursors.end() || progress.nextAvailable(reading.cursors.end()) >= 0;
    }

    @Override
    public void onFiled(Selection selection, @Nullable Consumer taker) {
        if (taker == null) {
            changed.add(selection);
        } else if (taker.selection == selection) {
            consumers.turns.wakeIfIdle(taker);
        }
        schedule.run();
    }

    @Override
    public void onOmittedMoved() {
        for (Selection each : selections.values()) {
            for (int lane = 0; lane < LaneRange.LANES; lane++) {
                InLane place = each.lanes[lane];
                if (place != null && place.omittedFrom != WaitingList.NONE) {
                    stayBehind(
                            place,
                            lane,
                            Math.min(place.omittedFrom, place.cursor().position()));
                    place.omittedFrom = WaitingList.NONE;
                }
            }
        }
        schedule.run();
    }

    /** Wakes the consumers of the selections that have got messages, unless those are taken already. */
    void wakeConsumers() {
        if (!changed.isEmpty()) {
            for (Selection each : changed) {
                if (mayHaveWork(each)) {
                    each.consumers.forEach(consumers.turns::wakeIfIdle);
                }
            }
            changed.clear();
        }
    }

    private boolean mayHaveWork(Selection selection) {
        for (int lane = 0; lane < LaneRange.LANES; lane++) {
            InLane place = selection.lanes[lane];
            if (place != null
                    && (place.ungrouped.next(0) != WaitingList.NONE
                            || !place.unbound.isEmpty()
                            || place.cursor().position() < reading(lane).cursors.end())) {
                return true;
            }
        }
        return false;
    }

    // Finding

    private Reading reading(int lane) {
        Reading reading = lanes[lane];
        if (reading == null) {
            reading = new Reading();
            lanes[lane] = reading;
            for (Selection each : selections.values()) { // their idle consumers rely on the others' reading
                each.lanes[lane] = new InLane(each, reading.cursors.share(reading.cursors.open(0)), memory);
            }
        }
        return reading;
    }

    /** Starts anew after a rewind. */
    private Reading reading(int lane, LaneProgress progress) {
        long rewound = progress.takeLowestRewound();
        if (rewound < reading(lane).cursors.end()) {
            forget(lane);
            consumers.onReturned(lane, rewound);
        }
        return reading(lane);
    }

    private InLane place(Selection selection, int lane) {
        Reading reading = reading(lane);
        InLane place = selection.lanes[lane];
        if (place == null) {
            place = new InLane(selection, reading.cursors.open(0), memory);
            selection.lanes[lane] = place;
        }
        return place;
    }

    private InLane place(Consumer consumer, int lane) {
        return place(Objects.requireNonNull(consumer.selection), lane);
    }

    /**
     * Finds the lowest message of a lane that is unread for a consumer or waits in one of its lists.
     *
     * @param mayHelp whether it may be told to read for other consumers
     */
    Next find(Consumer consumer, int lane, LaneProgress progress, boolean mayHelp) {
        Reading reading = reading(lane, progress);
        InLane place = place(consumer, lane);
        Cursor cursor = skipAhead(place, lane);
        place.ungrouped.expect(cursor.position());
        reading.returned.expect(reading.cursors.end());

        long returned = reading.returned.next(0);
        long listed = place.ungrouped.next(consumer.scannedTo(lane));
        foundList = groups.first(place, consumer, Math.min(listed, returned), group -> mayTry(consumer, group));
        if (foundList != null && foundList.messages.expect(cursor.position())) { // its selection has stayed behind
            groups.onShortened(foundList);
            return Next.RETRY;
        }
        listed = foundList == null ? listed : foundList.head();
        sequence = Math.min(listed, returned);
        if (sequence >= cursor.position()) {
            // Whatever is listed from here on comes by the cursor too.
            return findUnread(reading.cursors, cursor, progress, mayHelp && !memory.isFull());
        }
        foundCursor = null;
        long available = progress.nextUntaken(sequence);
        if (available == sequence) {
            return returned == sequence ? Next.READ : Next.TAKE;
        }
        long after = available < 0 ? progress.lane().nextSequence() : available;
        if (returned == sequence) {
            reading.returned.remove(sequence, after);
        } else {
            remove(consumer, lane, after);
        }
        return Next.RETRY;
    }

    private Next findUnread(ReadCursors cursors, Cursor own, LaneProgress progress, boolean mayHelp) {
        sequence = progress.nextAvailable(own.position());
        if (sequence < 0) {
            return Next.NOTHING;
        }
        Cursor moving = mayHelp ? cursors.toMove(own) : own;
        sequence = moving == own ? sequence : progress.nextAvailable(moving.position());
        foundCursor = moving;
        return Next.READ;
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

    /** An only consumer waits for a group that is being rolled back, so that it sees all groups in send order. */
    private boolean mayTry(Consumer consumer, long group) {
        return holdings.mayTake(consumer, group) || (holdings.isReturning(group) && consumers.isOnlyOpen(consumer));
    }

    /** Whether the message to take is of the list that proposed it. A list that is short of memory proposes all. */
    boolean isListedFor(long group) {
        return group == (foundList == null ? Groups.NONE : foundList.group);
    }

    /** The message to take was delivered, or is not for the list that proposed it. */
    void pass(Consumer consumer, int lane) {
        remove(consumer, lane, sequence + 1);
    }

    private void remove(Consumer consumer, int lane, long after) {
        InLane place = place(consumer, lane);
        GroupList list = foundList;
        if (list != null) {
            list.messages.remove(sequence, after);
            list.messages.expect(place.cursor().position());
            groups.onShortened(list);
        } else if (!place.ungrouped.remove(sequence, after)) {
            consumer.scanned(lane, after - 1);
        }
    }

    // Reading

    /**
     * Adds the message to read to the lists of the selections that had yet to read it.
     *
     * @return whether it is for this consumer
     */
    boolean onRead(Consumer consumer, int lane, LaneProgress progress, long group, SelectorView view) {
        Cursor moved = foundCursor;
        if (moved == null) {
            reading(lane).returned.remove(sequence, sequence + 1);
            index.onReturned(lane, sequence, view);
        } else {
            index.onRead(lane, progress, moved.position(), sequence, view);
            moved = reading(lane).cursors.move(moved, sequence + 1);
        }
        if (memory.isFull()) {
            dropUnused();
        }
        dispatcher.selectorBudget.charge(view.headerBytes());
        boolean isFor = offer(table.unindexed(), consumer, lane, moved, group, view);
        isFor |= offer(
                table.lookUp(view.reading(table.identifiers(), memory.tuning)), consumer, lane, moved, group, view);
        return isFor && (group == Groups.NONE || holdings.mayTake(consumer, group));
    }

    private boolean offer(
            List<Selection> candidates,
            Consumer reader,
            int lane,
            @Nullable Cursor moved,
            long group,
            SelectorView view) {
        boolean isFor = false;
        long workLeft = dispatcher.selectorBudget.perStep(); // for the cheap selectors together
        for (int i = 0; i < candidates.size(); i++) {
            Selection each = candidates.get(i);
            InLane place = each.lanes[lane];
            if (place == null || (moved == null ? place.cursor().position() <= sequence : place.cursor() != moved)) {
                continue;
            }
            dispatcher.countVisit();
            Selector selector = each.selector;
            // A costly selector is left to its own consumers' turns.
            if (selector != null
                    && workLeft > 0
                    && dispatcher.selectorBudget.isCheap(selector.cost(view.headerBytes()))) {
                long cost = selector.cost(view.headerBytes());
                workLeft -= cost;
                dispatcher.selectorBudget.charge(cost);
                evaluations++;
                if (!selector.matches(view)) {
                    continue;
                }
            }
            add(place, lane, group, each == reader.selection);
            isFor |= each == reader.selection;
        }
        return isFor;
    }

    private void add(InLane place, int lane, long group, boolean isReader) {
        if (group == Groups.NONE) {
            place.ungrouped.add(sequence);
            changed.add(place.selection);
        } else if (!memory.isFull() || groups.find(place, group) != null) {
            groups.add(place, group, sequence);
        } else if (!groups.omit(place, group, sequence)) {
            if (isReader) {
                groups.add(place, group, sequence);
            } else {
                stayBehind(place, lane, sequence);
            }
        }
    }

    /** Leaves the messages from a sequence on unread for a selection, until one of its own consumers reads on. */
    private void stayBehind(InLane place, int lane, long from) {
        ReadCursors cursors = reading(lane).cursors;
        cursors.leave(place.cursor());
        place.setCursor(cursors.share(cursors.open(from)));
        changed.add(place.selection);
    }

    /** How many selectors {@link #onRead} has evaluated since the last call. */
    int takeEvaluations() {
        int count = evaluations;
        evaluations = 0;
        return count;
    }

    void onSettled(int lane) {
        index.onSettled(lane);
        forgetIfUnused(lane);
    }

    /** A message is available again. */
    void onReturned(int lane, long returned) {
        forgetIfUnused(lane);
        Reading reading = lanes[lane];
        if (reading != null && returned < reading.cursors.end()) {
            reading.returned.add(returned);
        }
    }
}
