package io.corduroy.broker.waiting;

/** What all selections share of one lane. */
final class LaneReadState {
    final ReadCursors cursors = new ReadCursors();
    final GroupLists groups;

    /** Available again behind the front cursor, and unread since. */
    final WaitingList returned;

    LaneReadState(ListOwner owner, ListMemory memory, GroupLists.Listener listener) {
        groups = new GroupLists(owner, memory, cursors, listener);
        returned = new WaitingList(memory);
    }
}
