package io.corduroy.broker.delivery;

import io.corduroy.protocol.LaneRange;
import io.corduroy.selector.Selector;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The waiting lists of the consumers of a subscription that have the same selector, or none. */
final class Selection {
    private static final Comparator<GroupList> BY_HEAD =
            Comparator.<GroupList>comparingLong(list -> list.head).thenComparingLong(list -> list.group);

    final @Nullable Selector selector;
    final long number;
    final @Nullable InLane[] lanes = new InLane[LaneRange.LANES];

    final List<Consumer> consumers = new ArrayList<>(1);
    long unusedSinceMs;
    int groupLists;

    Selection(@Nullable Selector selector, long number) {
        this.selector = selector;
        this.number = number;
    }

    /** What it has read of one lane. */
    static final class InLane {
        final Selection selection;
        final WaitingList ungrouped;

        /** The groups that any of its consumers may be able to take. */
        final TreeSet<GroupList> unbound = new TreeSet<>(BY_HEAD);

        /** The first message that was {@linkplain GroupLists#omit omitted}. */
        long omittedFrom = WaitingList.NONE;

        private ReadCursors.Cursor cursor;

        InLane(Selection selection, ReadCursors.Cursor cursor, ListMemory memory) {
            this.selection = selection;
            this.cursor = cursor;
            this.ungrouped = new WaitingList(memory);
        }

        ReadCursors.Cursor cursor() {
            cursor = cursor.current();
            return cursor;
        }

        void setCursor(ReadCursors.Cursor own) {
            cursor = own;
        }
    }

    /** The waiting messages of one group. The list is filed under the consumer that can take them. */
    static final class GroupList {
        final InLane place;
        final long group;
        final WaitingList messages;

        /** The list of the same group in another lane or selection. */
        @Nullable
        GroupList sibling;

        private long head;
        private @Nullable Consumer taker;
        private boolean filed;

        GroupList(InLane place, long group, ListMemory memory) {
            this.place = place;
            this.group = group;
            this.messages = new WaitingList(memory);
        }

        /** Its first sequence when it was last filed. */
        long head() {
            return head;
        }

        /**
         * Files it by its present head.
         *
         * @param newTaker null if it is unbound
         */
        void file(@Nullable Consumer newTaker) {
            if (!filed || taker != newTaker || head != messages.next(0)) {
                unfile();
                head = messages.next(0);
                taker = newTaker;
                filed = true;
                (taker == null ? place.unbound : taker.groupLists.computeIfAbsent(place, any -> new TreeSet<>(BY_HEAD)))
                        .add(this);
            }
        }

        void unfile() {
            if (filed && taker == null) {
                place.unbound.remove(this);
            } else if (filed && taker != null) {
                taker.groupLists.computeIfPresent(
                        place, (any, lists) -> lists.remove(this) && lists.isEmpty() ? null : lists);
            }
            filed = false;
        }
    }
}
