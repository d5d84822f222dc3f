package io.corduroy.load;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Words of the form {@code key=value}. A later word overrides an earlier one, unless the key takes a list. */
public final class Options {
    private final List<String> words;
    private final Set<String> known = new TreeSet<>();

    /** Wraps the words. */
    public Options(List<String> words) {
        this.words = List.copyOf(words);
    }

    List<String> words() {
        return words;
    }

    /** All values of a key, in order. */
    public List<String> list(String key) {
        known.add(key);
        return words.stream()
                .filter(word -> word.startsWith(key + "="))
                .map(word -> word.substring(key.length() + 1))
                .toList();
    }

    /** The last value of a key. */
    public String text(String key, String byDefault) {
        List<String> values = list(key);
        return values.isEmpty() ? byDefault : values.get(values.size() - 1);
    }

    /** The last value of a key, which must be a whole number that is not negative. */
    public int number(String key, int byDefault) {
        return Integer.parseInt(matching(key, byDefault, "\\d{1,9}", "a number from 0 to 999999999"));
    }

    /** The last value of a key, which must be {@code true} or {@code false}. */
    public boolean flag(String key, boolean byDefault) {
        return Boolean.parseBoolean(matching(key, byDefault, "true|false", "true or false"));
    }

    /** The last value of a key, which must name a constant of the default's type. */
    public <E extends Enum<E>> E choice(String key, E byDefault) {
        List<String> names = Stream.of(byDefault.getDeclaringClass().getEnumConstants())
                .map(Enum::name)
                .toList();
        return Enum.valueOf(
                byDefault.getDeclaringClass(), matching(key, byDefault, String.join("|", names), "one of " + names));
    }

    private String matching(String key, Object byDefault, String pattern, String expected) {
        String value = text(key, byDefault.toString());
        if (!value.matches(pattern)) {
            throw new IllegalArgumentException(key + " must be " + expected + ", not " + value);
        }
        return value;
    }

    /** Fails if a word has a key that no call has asked for. */
    public void requireAllKnown() {
        for (String word : words) {
            if (known.stream().noneMatch(key -> word.startsWith(key + "="))) {
                throw new IllegalArgumentException(
                        "unknown option " + word + "; expected KEY=VALUE with one of " + known);
            }
        }
    }
}
