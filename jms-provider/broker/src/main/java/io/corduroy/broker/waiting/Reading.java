package io.corduroy.broker.waiting;

/** What all selections share of one lane. */
final class Reading {
    final ReadCursors cursors = new ReadCursors();
    final GroupLists groups;

    /** Available again behind the front cursor, and unread since. */
    final WaitingList returned;

    Reading(ListOwner owner, ListMemory memory, GroupLists.Listener listener) {
        groups = new GroupLists(owner, memory, cursors, listener);
        returned = new WaitingList(memory);
    }
}
