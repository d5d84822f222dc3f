package io.corduroy.cli.brokerconfig;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A pattern of either broker. There, {@code *} is one word; in a grant it also matches dots, so only some translate.
 *
 * @param words literals or {@code *}
 * @param open whether any number of words may follow
 * @param understood false for a form whose meaning differs between releases: it covers nothing, and overlaps whatever starts with its words
 */
record Wildcard(List<String> words, boolean open, boolean understood) {
    /** Artemis's order: names, then patterns with single words, then the longest of the others. It leaves ties undefined. */
    static final Comparator<Wildcard> SPECIFIC_FIRST = Comparator.comparing(Wildcard::understood)
            .thenComparing(Wildcard::open)
            .thenComparingInt(pattern -> pattern.open ? -pattern.name().length() : 0)
            .thenComparing(pattern -> pattern.open
                    ? ""
                    : pattern.words.stream()
                            .map(word -> word.equals("*") ? "1" : "0")
                            .collect(Collectors.joining()));

    static final Wildcard EVERYTHING = new Wildcard(List.of(), true, true);

    private static final Pattern PLAIN = Pattern.compile("[^*#>,?+|^\\\\()\\[\\]{}]+");

    /** Reads a pattern whose wildcard for any number of words is given. */
    static Wildcard of(String text, String anyWords) {
        List<String> all = List.of(text.split("\\.", -1));
        boolean open = all.get(all.size() - 1).equals(anyWords);
        List<String> words = all.subList(0, all.size() - (open ? 1 : 0));
        List<String> plain = words.stream()
                .takeWhile(word -> word.equals("*")
                        || (PLAIN.matcher(word).matches() && !word.contains("://") && word.equals(word.strip())))
                .toList();
        // Some releases of Artemis use the text as a regular expression, whose operators reach back over the first
        // words.
        return plain.equals(words)
                ? new Wildcard(words, open, true)
                : new Wildcard(text.matches("(?s).*[|?{].*") ? List.of() : plain, true, false);
    }

    static Wildcard literal(String name) {
        return new Wildcard(List.of(name.split("\\.", -1)), false, true);
    }

    String name() {
        return String.join(".", words);
    }

    boolean isName() {
        return !open && !words.contains("*");
    }

    boolean isEverything() {
        return understood && open && words.isEmpty();
    }

    /** Whether it is for the other brokers' own destinations, which Corduroy does not have. */
    boolean isInternal() {
        return name().matches("(activemq\\.(management|notifications)|ActiveMQ\\.Advisory)(\\..*)?");
    }

    /** Patterns that together match the same names, and each of which is the same as its {@link #glob}; empty if there are none. */
    List<Wildcard> parts() {
        if (!understood) {
            return List.of();
        }
        if (words.contains("*")) {
            return open && words.stream().skip(words.indexOf("*")).allMatch("*"::equals) ? List.of(this) : List.of();
        }
        return !open || words.isEmpty()
                ? List.of(this)
                : List.of(
                        literal(name()),
                        new Wildcard(
                                Stream.concat(words.stream(), Stream.of("*")).toList(), true, true));
    }

    /** The closest pattern of Corduroy, which may match more. */
    String glob() {
        return words.isEmpty() ? "*" : name() + (open && !name().endsWith("*") ? ".*" : "");
    }

    /** The match of a destination rule for exactly these names. */
    String match(String kind) {
        return isName() || isEverything() ? kind + ":" + glob() : "words:" + kind + ":" + name() + (open ? ".#" : "");
    }

    /** The names that this pattern shares with one that it overlaps. */
    Wildcard intersection(Wildcard other) {
        return new Wildcard(
                IntStream.range(0, Math.max(words.size(), other.words.size()))
                        .mapToObj(i -> word(i).equals("*") ? other.word(i) : word(i))
                        .toList(),
                open && other.open,
                true);
    }

    private String word(int index) {
        return index < words.size() ? words.get(index) : "*";
    }

    List<Wildcard> among(Collection<String> names) {
        return names.stream().map(Wildcard::literal).filter(this::covers).toList();
    }

    boolean covers(Wildcard other) {
        return understood
                && (open ? other.words.size() >= words.size() : !other.open && other.words.size() == words.size())
                && IntStream.range(0, words.size()).allMatch(i -> accepts(i, other));
    }

    boolean overlaps(Wildcard other) {
        return (open || words.size() >= other.words.size())
                && (other.open || other.words.size() >= words.size())
                && IntStream.range(0, Math.min(words.size(), other.words.size()))
                        .allMatch(i -> accepts(i, other) || other.accepts(i, this));
    }

    private boolean accepts(int index, Wildcard other) {
        return words.get(index).equals("*") || words.get(index).equals(other.words.get(index));
    }
}
