package io.corduroy.broker.waiting;

import io.corduroy.protocol.value.LaneRange;
import io.corduroy.selector.Selector;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The consumers of a subscription that have the same selector, or none. */
final class Selection {
    final @Nullable Selector selector;
    final long number;
    final @Nullable InLane[] lanes = new InLane[LaneRange.LANES];

    final List<WaitingConsumer> waiters = new ArrayList<>(1);
    long unusedSinceMs;

    Selection(@Nullable Selector selector, long number) {
        this.selector = selector;
        this.number = number;
    }

    /** What it has read of one lane. */
    static final class InLane extends ReadCursors.Reader {
        final Selection selection;

        /** The messages that it may accept, and that any consumer could have taken when they were read. */
        final WaitingList accepted;

        InLane(Selection selection, ReadCursors.Cursor cursor, ListMemory memory) {
            super(cursor);
            this.selection = selection;
            this.accepted = new WaitingList(memory);
        }
    }
}
