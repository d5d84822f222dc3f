package io.corduroy.protocol.routing;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The matcher behind every pattern for names: of listings, access rules, destination rules and wildcard topics. It never
 * backtracks, because clients choose both patterns and names. Immutable.
 *
 * <p>The wildcards for any sequence cut a pattern into segments. The first and last are compared in place. Each of the
 * others is matched at its earliest position, which leaves the most room for those after it.
 */
public final class NamePattern {
    private static final int NO_WILDCARD = -1;

    private final String[] segments;
    private final int anyCharacter;
    private final int minLength;

    private NamePattern(List<String> all, int anyCharacter) {
        this.segments = IntStream.range(0, all.size())
                .filter(i -> i == 0 || i == all.size() - 1 || !all.get(i).isEmpty())
                .mapToObj(all::get)
                .toArray(String[]::new);
        this.anyCharacter = anyCharacter;
        this.minLength = all.stream().mapToInt(String::length).sum();
    }

    /** A pattern in which {@code *} matches any characters. Matching takes time linear in the name's length. */
    public static NamePattern of(String glob) {
        return new NamePattern(List.of(glob.split("\\*", -1)), NO_WILDCARD);
    }

    /** A pattern for the names that contain a text, in which no character is special. */
    public static NamePattern containing(String text) {
        return new NamePattern(List.of("", text, ""), NO_WILDCARD);
    }

    /** A pattern in which {@code *} matches any characters and another character matches any one. */
    static NamePattern of(String glob, char anyCharacter) {
        return new NamePattern(List.of(glob.split("\\*", -1)), anyCharacter);
    }

    /** Whether the whole name matches. */
    public boolean matches(String name) {
        int last = segments.length - 1;
        if (name.length() < minLength || !isAt(segments[0], name, 0)) {
            return false;
        }
        if (last == 0) {
            return name.length() == minLength;
        }
        int end = name.length() - segments[last].length();
        int at = isAt(segments[last], name, end) ? segments[0].length() : -1;
        for (int i = 1; i < last && at >= 0; i++) {
            at = anyCharacter != NO_WILDCARD && segments[i].indexOf(anyCharacter) >= 0
                    ? endOfMasked(segments[i], name, at, end)
                    : endOfLiteral(segments[i], name, at, end);
        }
        return at >= 0;
    }

    private boolean isAt(String segment, String name, int at) {
        for (int i = 0; i < segment.length(); i++) {
            if (segment.charAt(i) != name.charAt(at + i) && segment.charAt(i) != anyCharacter) {
                return false;
            }
        }
        return true;
    }

    /** Where the first occurrence ends, or -1 (Knuth, Morris and Pratt). */
    private static int endOfLiteral(String segment, String name, int from, int end) {
        int first = name.indexOf(segment.charAt(0), from); // much faster than the loop below
        if (first < 0) {
            return -1;
        }
        int[] borders = new int[segment.length()];
        for (int i = 1; i < borders.length; i++) {
            borders[i] = extend(segment, borders, borders[i - 1], segment.charAt(i));
        }
        int matched = 0;
        for (int at = first; at < end; at++) {
            matched = extend(segment, borders, matched, name.charAt(at));
            if (matched == segment.length()) {
                return at + 1;
            }
        }
        return -1;
    }

    private static int extend(String segment, int[] borders, int matched, char next) {
        int length = matched;
        while (length > 0 && segment.charAt(length) != next) {
            length = borders[length - 1];
        }
        return segment.charAt(length) == next ? length + 1 : 0;
    }

    /** The same for a segment with single-character wildcards. It tests 64 start positions at once. */
    private int endOfMasked(String segment, String name, int from, int end) {
        Map<Character, BitSet> positions = new HashMap<>();
        for (int at = from; at < end; at++) {
            positions.computeIfAbsent(name.charAt(at), any -> new BitSet()).set(at - from);
        }
        int startCount = Math.max(0, end - from - segment.length() + 1);
        BitSet starts = new BitSet();
        starts.set(0, startCount);
        for (int i = 0; i < segment.length() && !starts.isEmpty(); i++) {
            if (segment.charAt(i) != anyCharacter) {
                starts.and(
                        positions.getOrDefault(segment.charAt(i), new BitSet(0)).get(i, i + startCount));
            }
        }
        return starts.isEmpty() ? -1 : from + starts.nextSetBit(0) + segment.length();
    }
}
