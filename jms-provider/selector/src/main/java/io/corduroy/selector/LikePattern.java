package io.corduroy.selector;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A compiled pattern of LIKE. One character is one Unicode code point, so that {@code _} stands for an emoji too.
 *
 * <p>The {@code %} signs cut it into segments. The first and last are compared in place. Each inner one is matched at its
 * earliest position, in one pass over the text: by Knuth-Morris-Pratt, or by Shift-And if it contains {@code _}. The
 * latter takes a step per character and 64 symbols of the segment.
 */
final class LikePattern {
    /** Any sequence of characters: the pattern's {@code %}. */
    private static final int ANY_SEQUENCE = -1;
    /** Any single character: the pattern's {@code _}. */
    private static final int ANY_CHARACTER = -2;

    private static final int SEARCH_COST = 2;
    private static final int MASKED_SEARCH_COST = 8;

    private final int[] symbols;

    /** Where the first and the last {@code %} are; the length if there is none. */
    private final int firstGap;

    private final int lastGap;
    private final int minLength;
    private final int costPerCharacter;

    /** For each symbol of an inner segment, the longest proper prefix of that segment that ends there. */
    private final int[] borders;

    /** Null if no inner segment contains {@code _}. */
    private final @Nullable SymbolMasks masks;

    /** How far the search in one text has come. */
    static final class Search {
        /** Where the current segment starts in the pattern; 0 before the search. */
        private int segment;

        private int at;
        private int end;
        private int matched;
        private long[] bits = {};

        void reset() {
            segment = 0;
            at = 0;
        }

        int position() {
            return at;
        }

        private void enter(int nextSegment) {
            segment = nextSegment;
            matched = 0;
        }
    }

    private LikePattern(int[] written) {
        symbols = withoutRepeatedGaps(written);
        firstGap = gapFrom(0);
        int last = symbols.length;
        int gaps = 0;
        for (int i = firstGap; i < symbols.length; i = gapFrom(i + 1)) {
            last = i;
            gaps++;
        }
        lastGap = last;
        minLength = symbols.length - gaps;
        borders = new int[firstGap < lastGap ? lastGap : 0];
        int longestMasked = 0;
        for (int start = firstGap + 1; start < lastGap; start = gapFrom(start) + 1) {
            int end = gapFrom(start);
            for (int i = start + 1; i < end; i++) {
                borders[i] = extend(start, borders[i - 1], symbols[i]);
            }
            longestMasked = Math.max(longestMasked, isMasked(start, end) ? end - start : 0);
        }
        masks = longestMasked == 0 ? null : new SymbolMasks(symbols, ANY_CHARACTER);
        int searchCost = longestMasked == 0 ? SEARCH_COST : MASKED_SEARCH_COST + longestMasked / Long.SIZE;
        costPerCharacter = firstGap < lastGap ? searchCost : 0;
    }

    /** A selector can have thousands of patterns and is parsed on an event loop, where streams cost too much before they are compiled. */
    private static int[] withoutRepeatedGaps(int[] written) {
        int[] kept = new int[written.length];
        int count = 0;
        for (int symbol : written) {
            if (count == 0 || symbol != ANY_SEQUENCE || kept[count - 1] != ANY_SEQUENCE) {
                kept[count++] = symbol;
            }
        }
        return Arrays.copyOf(kept, count);
    }

    static LikePattern withoutEscape(String pattern) {
        int[] symbols = new int[pattern.codePointCount(0, pattern.length())];
        int at = 0;
        for (int i = 0; i < symbols.length; i++) {
            int character = pattern.codePointAt(at);
            symbols[i] = symbol(character);
            at += Character.charCount(character);
        }
        return new LikePattern(symbols);
    }

    /**
     * Compiles a pattern in which an escape character takes away the meaning of the wildcard after it.
     * Before anything but a wildcard or itself, it is an ordinary part of the pattern.
     */
    static LikePattern withEscape(String pattern, int escape) {
        int[] characters = pattern.codePoints().toArray();
        int[] symbols = new int[characters.length];
        int count = 0;
        for (int i = 0; i < characters.length; i++) {
            if (characters[i] == escape && i + 1 < characters.length && isEscapable(characters[i + 1], escape)) {
                symbols[count++] = characters[++i];
            } else {
                symbols[count++] = symbol(characters[i]);
            }
        }
        return new LikePattern(Arrays.copyOf(symbols, count));
    }

    private static boolean isEscapable(int character, int escape) {
        return character == '%' || character == '_' || character == escape;
    }

    private static int symbol(int character) {
        if (character == '%') {
            return ANY_SEQUENCE;
        }
        return character == '_' ? ANY_CHARACTER : character;
    }

    /** Whether it has an inner segment. Otherwise {@link #matchesEnds} decides. */
    boolean searches() {
        return costPerCharacter > 0;
    }

    /** What {@link #search} costs for each character of the text, in the units of {@link Selector#cost}. */
    int costPerCharacter() {
        return costPerCharacter;
    }

    /** Whether the text starts with the first segment and ends with the last. */
    boolean matchesEnds(CharSequence text) {
        int at = endOfPrefix(text);
        return firstGap == symbols.length ? at == text.length() : (at >= 0 && startOfSuffix(text) >= at);
    }

    /** Continues a search over about so many characters; unknown if it needs more. */
    Truth search(CharSequence text, Search search, long characters) {
        if (search.segment == 0) {
            if (text.length() < minLength || !matchesEnds(text)) {
                return Truth.FALSE;
            }
            search.at = endOfPrefix(text);
            search.end = startOfSuffix(text);
            search.enter(firstGap + 1);
        }
        int end = Math.min(search.end, text.length());
        int limit = search.at + (int) Math.min(characters, end - search.at);
        while (search.segment < lastGap) {
            int gap = gapFrom(search.segment);
            boolean found = (masks != null && isMasked(search.segment, gap))
                    ? findMasked(masks, text, search, gap, limit)
                    : findLiteral(text, search, gap, limit);
            if (!found) {
                return search.at >= end ? Truth.FALSE : Truth.UNKNOWN;
            }
            search.enter(gap + 1);
        }
        return Truth.TRUE;
    }

    private int endOfPrefix(CharSequence text) {
        int at = 0;
        for (int i = 0; i < firstGap; i++) {
            if (at == text.length() || !accepts(i, Character.codePointAt(text, at))) {
                return -1;
            }
            at += Character.charCount(Character.codePointAt(text, at));
        }
        return at;
    }

    private int startOfSuffix(CharSequence text) {
        int at = text.length();
        for (int i = symbols.length - 1; i > lastGap; i--) {
            if (at == 0 || !accepts(i, Character.codePointBefore(text, at))) {
                return -1;
            }
            at -= Character.charCount(Character.codePointBefore(text, at));
        }
        return at;
    }

    private boolean accepts(int index, int character) {
        return symbols[index] == character || symbols[index] == ANY_CHARACTER;
    }

    private boolean findLiteral(CharSequence text, Search search, int gap, int limit) {
        int length = gap - search.segment;
        int at = search.at;
        int matched = search.matched;
        while (at < limit && matched < length) {
            int character = Character.codePointAt(text, at);
            at += Character.charCount(character);
            matched = extend(search.segment, matched, character);
        }
        search.at = at;
        search.matched = matched;
        return matched == length;
    }

    private int extend(int segment, int matched, int character) {
        int length = matched;
        while (length > 0 && symbols[segment + length] != character) {
            length = borders[segment + length - 1];
        }
        return symbols[segment + length] == character ? length + 1 : 0;
    }

    private static boolean findMasked(SymbolMasks masks, CharSequence text, Search search, int gap, int limit) {
        if (search.matched == 0) {
            search.matched = 1; // the bits now belong to this segment
            search.bits = masks.cleared(search.bits, search.segment, gap);
        }
        while (search.at < limit) {
            int character = Character.codePointAt(text, search.at);
            search.at += Character.charCount(character);
            if (masks.shift(search.bits, search.segment, gap, character)) {
                return true;
            }
        }
        return false;
    }

    private int gapFrom(int start) {
        int index = start;
        while (index < symbols.length && symbols[index] != ANY_SEQUENCE) {
            index++;
        }
        return index;
    }

    private boolean isMasked(int start, int end) {
        for (int i = start; i < end; i++) {
            if (symbols[i] == ANY_CHARACTER) {
                return true;
            }
        }
        return false;
    }
}
