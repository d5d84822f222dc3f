package io.corduroy.broker.waiting;

import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * How far the readers of one lane have got. Most share the front cursor. One that is new or has stayed behind has its own until it
 * meets another, so that they read each message once from there on.
 */
final class ReadCursors {
    private final Cursor front = new Cursor(0);

    /** By position; all are behind the front. */
    private final TreeMap<Long, Cursor> lagging = new TreeMap<>();

    private boolean owesHelp;

    /** A selection, or a consumer that searches for its groups. */
    static class Reader {
        private Cursor cursor;

        Reader(Cursor cursor) {
            this.cursor = cursor;
        }

        final Cursor cursor() {
            cursor = cursor.current();
            return cursor;
        }
    }

    /** Its readers have read everything below its position. */
    static final class Cursor {
        private long position;
        /** Not maintained for the front cursor. */
        private int readers;

        private boolean shared;
        private @Nullable Cursor mergedInto;

        private Cursor(long position) {
            this.position = position;
        }

        /** Itself, or the one that it has merged into. */
        Cursor current() {
            Cursor last = this;
            while (last.mergedInto != null) {
                last = last.mergedInto;
            }
            return last;
        }

        long position() {
            return position;
        }

        /** Whether others can merge with it. Otherwise it may skip what only its one selection rejects. */
        boolean isShared() {
            return shared;
        }
    }

    ReadCursors() {
        front.shared = true;
    }

    /** No reader has read from here on. */
    long end() {
        return front.position;
    }

    Cursor front() {
        return front;
    }

    /** Takes a reader from its cursor, so that it reads from a position on. */
    void moveBack(Reader reader, long position) {
        leave(reader.cursor());
        reader.cursor = share(open(position));
    }

    /** A cursor for one selection, which is not shared yet. */
    Cursor open(long position) {
        Cursor cursor = new Cursor(position);
        cursor.readers = 1;
        return cursor;
    }

    /** A reader leaves a current cursor. */
    void leave(Cursor cursor) {
        if (--cursor.readers == 0) {
            lagging.remove(cursor.position, cursor);
        }
    }

    /** Makes a cursor shared; returns the current one. */
    Cursor share(Cursor cursor) {
        cursor.shared = true;
        return move(cursor, cursor.position);
    }

    /** Moves a current cursor over nothing that waits unread. It merges with those that it reaches; returns the current one. */
    Cursor move(Cursor cursor, long position) {
        long from = cursor.position;
        cursor.position = position;
        if (!cursor.shared || cursor == front) {
            return cursor;
        }
        lagging.remove(from, cursor);
        for (Map.Entry<Long, Cursor> met = lagging.ceilingEntry(from);
                met != null && met.getKey() <= position;
                met = lagging.ceilingEntry(from)) {
            lagging.remove(met.getKey());
            merge(cursor, met.getValue());
            cursor = met.getValue();
            cursor.position = position;
        }
        if (position < front.position) {
            lagging.put(position, cursor);
            return cursor;
        }
        merge(cursor, front);
        front.position = position;
        return front;
    }

    /** For a current cursor that has nothing left to read. */
    void moveToFront(Cursor cursor) {
        if (cursor != front) {
            lagging.remove(cursor.position, cursor);
            merge(cursor, front);
        }
    }

    private static void merge(Cursor cursor, Cursor into) {
        into.readers += cursor.readers;
        cursor.mergedInto = into;
    }

    /** A consumer has read a message that its selector rejects. */
    void onRejected() {
        owesHelp = true;
    }

    /**
     * The cursor to move for a consumer. After a rejected message, one that lags gives a step to the last one, so that many new
     * selectors soon read together, and none waits for another.
     */
    Cursor toMove(Cursor own) {
        boolean helps = owesHelp;
        owesHelp = false;
        return helps && own.shared && own != front ? lagging.firstEntry().getValue() : own;
    }
}
