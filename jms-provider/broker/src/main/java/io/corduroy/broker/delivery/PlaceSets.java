package io.corduroy.broker.delivery;

import java.util.Arrays;

/** A few numbered sets of small numbers in one array, since a partition has one such object for each of many subscriptions. */
final class PlaceSets {
    private static final long[] NONE = {};

    private final int sets;

    /** A word holds two to this power places, which is 64 in production. */
    private final int wordBits;

    /** The words of all sets for the first places, then those for the next. */
    private long[] words = NONE;

    PlaceSets(int sets, int wordBits) {
        this.sets = sets;
        this.wordBits = wordBits;
    }

    private long bitOf(int place) {
        return 1L << (place & ((1 << wordBits) - 1));
    }

    /** Empties all sets, and makes room for so many places. */
    void reset(int places) {
        int length = lengthFor(places);
        if (length == words.length) {
            Arrays.fill(words, 0);
        } else {
            words = new long[length];
        }
    }

    private int lengthFor(int places) {
        return (((places - 1) >> wordBits) + 1) * sets;
    }

    /** Makes room for so many places. */
    void grow(int places) {
        words = lengthFor(places) > words.length ? Arrays.copyOf(words, lengthFor(places)) : words;
    }

    /** Removes a place from all sets, and moves the later ones down by one. */
    void removePlace(int place) {
        int first = indexOf(0, place);
        for (int at = first; at < words.length; at++) {
            long staying = at < first + sets ? bitOf(place) - 1 : 0;
            long carried = at + sets < words.length ? (words[at + sets] & 1) << ((1 << wordBits) - 1) : 0;
            words[at] = (words[at] & staying) | (words[at] >>> 1 & ~staying) | carried;
        }
    }

    private int indexOf(int set, int place) {
        return (place >> wordBits) * sets + set;
    }

    boolean contains(int set, int place) {
        return indexOf(set, place) < words.length && (words[indexOf(set, place)] & bitOf(place)) != 0;
    }

    void put(int set, int place, boolean member) {
        int index = indexOf(set, place);
        words[index] = member ? words[index] | bitOf(place) : words[index] & ~bitOf(place);
    }

    /** The lowest member of either set from a place on; -1 if there is none. */
    int next(int set, int other, int from) {
        long mask = -bitOf(from);
        for (int word = from >> wordBits; word * sets < words.length; word++, mask = -1L) {
            long members = (words[word * sets + set] | words[word * sets + other]) & mask;
            if (members != 0) {
                return (word << wordBits) + Long.numberOfTrailingZeros(members);
            }
        }
        return -1;
    }

    boolean isEmpty(int set) {
        return !intersects(set, set);
    }

    boolean intersects(int set, int other) {
        for (int at = 0; at < words.length; at += sets) {
            if ((words[at + set] & words[at + other]) != 0) {
                return true;
            }
        }
        return false;
    }

    void addAll(int set, int other) {
        for (int at = 0; at < words.length; at += sets) {
            words[at + set] |= words[at + other];
        }
    }

    void clear(int set) {
        removeAll(set, set);
    }

    void removeAll(int set, int other) {
        for (int at = 0; at < words.length; at += sets) {
            words[at + set] &= ~words[at + other];
        }
    }
}
