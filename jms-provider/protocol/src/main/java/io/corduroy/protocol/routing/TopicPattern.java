package io.corduroy.protocol.routing;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Comma-separated alternatives of dot-separated words. {@code *} matches one word; {@code #}, and {@code >} at the
 * end, match any number of words, including none.
 *
 * <p>Subscriptions to a pattern belong to its <em>wildcard topic</em>. That topic has a reserved name and exists on
 * every partition, where it receives the messages of the matching topics.
 */
public final class TopicPattern {
    /** Prefix of the names of wildcard topics. */
    public static final String PREFIX = "corduroy.wildcard:";

    /** Each one doubles the number of {@link #representatives()}. */
    private static final int MAX_MULTI_WORD = 4;

    /** A Unicode noncharacter, which grants do not contain. */
    private static final String ANY_TEXT = "\uFFFF";

    private static final char ANY_WORD = '?';
    private static final char OTHER_WORD = '@';
    private static final char FIRST_SYMBOL = 'A';

    private final String text;
    private final List<List<String>> alternatives;

    /** Each literal word stands for one character of the {@link #matchers}. For look-ups only. */
    private final Map<String, Character> symbols = new HashMap<>();

    private final List<NamePattern> matchers;

    private TopicPattern(String text) {
        this.text = text;
        this.alternatives =
                Arrays.stream(text.split(",", -1)).map(TopicPattern::words).toList();
        this.matchers = alternatives.stream().map(this::matcherOf).toList();
    }

    private NamePattern matcherOf(List<String> words) {
        StringBuilder glob = new StringBuilder();
        for (String word : words) {
            if (isMultiWord(word)) {
                glob.append('*');
            } else if (word.equals("*")) {
                glob.append(ANY_WORD);
            } else {
                glob.append(symbols.computeIfAbsent(word, any -> (char) (FIRST_SYMBOL + symbols.size()))
                        .charValue());
            }
        }
        return NamePattern.of(glob.toString(), ANY_WORD);
    }

    /**
     * Reads a pattern.
     *
     * @throws InvalidArgumentException if it is malformed or too long
     */
    public static TopicPattern parse(String text) throws InvalidArgumentException {
        int maxLength = DestinationName.MAX_NAME_LENGTH - PREFIX.length();
        if (text.isEmpty() || text.length() > maxLength) {
            throw new InvalidArgumentException("a pattern has 1 to " + maxLength + " characters, not " + text.length());
        }
        TopicPattern pattern = new TopicPattern(text);
        for (List<String> words : pattern.alternatives) {
            if (words.subList(0, words.size() - 1).contains(">")) {
                throw new InvalidArgumentException("> must be the last word of a pattern; use # elsewhere");
            }
            if (words.stream().filter(TopicPattern::isMultiWord).count() > MAX_MULTI_WORD) {
                throw new InvalidArgumentException("a pattern has at most " + MAX_MULTI_WORD + " of # and >");
            }
        }
        return pattern;
    }

    /** The pattern of a wildcard topic; empty for other destinations and for a malformed name. */
    public static Optional<TopicPattern> of(DestinationName name) {
        try {
            return isWildcardTopic(name)
                    ? Optional.of(parse(name.name().substring(PREFIX.length())))
                    : Optional.empty();
        } catch (InvalidArgumentException e) {
            return Optional.empty();
        }
    }

    /** Whether a name is reserved for a wildcard topic. */
    public static boolean isWildcardTopic(DestinationName name) {
        return name.kind() == DestinationName.Kind.TOPIC && name.name().startsWith(PREFIX);
    }

    /**
     * The stream partitions of a wildcard topic: its home first, then all other partitions, so added ones extend the
     * list.
     */
    public static QueueLayout layout(int home, List<Integer> partitions) {
        List<Integer> all =
                Stream.concat(Stream.of(home), partitions.stream()).distinct().toList();
        return new QueueLayout(all, all.size(), "");
    }

    /** Whether a whole word of a name is a wildcard. */
    public static boolean hasWildcard(String name) {
        return words(name).stream().anyMatch(word -> word.equals("*") || isMultiWord(word));
    }

    /** The wildcard topic of this pattern. */
    public DestinationName topic() {
        return new DestinationName(DestinationName.Kind.TOPIC, PREFIX + text);
    }

    /** Whether a topic's name matches. */
    public boolean matches(String name) {
        StringBuilder encoded = new StringBuilder();
        words(name)
                .forEach(word ->
                        encoded.append(symbols.getOrDefault(word, OTHER_WORD).charValue()));
        String asSymbols = encoded.toString();
        return matchers.stream().anyMatch(matcher -> matcher.matches(asSymbols));
    }

    /**
     * Names that stand for all matching topics. They have a placeholder for each wildcard that only the {@code *} of a
     * grant matches, so grants that match them all match every topic of the pattern.
     */
    public List<DestinationName> representatives() {
        List<DestinationName> names = new ArrayList<>();
        alternatives.forEach(words -> expand(words, "", names));
        return names;
    }

    private static void expand(List<String> rest, String dottedPrefix, List<DestinationName> names) {
        StringBuilder name = new StringBuilder(dottedPrefix);
        for (int i = 0; i < rest.size(); i++) {
            String word = rest.get(i);
            if (isMultiWord(word)) {
                expand(rest.subList(i + 1, rest.size()), name.toString(), names);
            }
            name.append('.').append(isMultiWord(word) || word.equals("*") ? ANY_TEXT : word);
        }
        if (!name.isEmpty()) {
            names.add(new DestinationName(DestinationName.Kind.TOPIC, name.substring(1)));
        }
    }

    /** The grants that cover the pattern, for error messages. */
    public String coveringGrants() {
        return representatives().stream()
                .map(name -> "topic:" + name.name().replace(ANY_TEXT, "*"))
                .distinct()
                .limit(1 << MAX_MULTI_WORD)
                .collect(Collectors.joining(" and "));
    }

    private static List<String> words(String name) {
        return List.of(name.split("\\.", -1));
    }

    private static boolean isMultiWord(String word) {
        return word.equals("#") || word.equals(">");
    }

    @Override
    public String toString() {
        return text;
    }
}
