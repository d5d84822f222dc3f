package io.corduroy.broker.collection;

/** Identifies a message of a subscription by one {@code long}, so that maps of messages need no objects. */
public final class MessageKey {

    private MessageKey() {}

    /** Packs a lane and a sequence into one number. */
    public static long of(int lane, long sequence) {
        return sequence << 5 | lane;
    }

    /** The lane of a key. */
    public static int laneOf(long key) {
        return (int) (key & 31);
    }

    /** The sequence of a key. */
    public static long sequenceOf(long key) {
        return key >>> 5;
    }
}
