package io.corduroy.protocol;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognizes the ways in which people write a kind before a destination's name, and words the warnings about them.
 *
 * <p>Almost any text is a valid name, so such a spelling is taken literally. Reading it as it was meant would redirect the
 * messages of an existing installation, or apply limits to them that have never applied.
 */
public final class DestinationSpelling {
    private static final List<String> KINDS = List.of("queue", "topic", "temporary");
    private static final Pattern KIND = Pattern.compile("(?i)(queue|topic|stream|temporary)s?\\s*:");
    private static final Pattern PATH = Pattern.compile("(?i)/(queue|topic)/");
    private static final Pattern NO_QUEUE = Pattern.compile("(?i)none|no|off|false|null|disabled?|discard|drop");

    /** A text split into its kind, which is empty or one of {@link #KINDS}, and the name without spaces around it. */
    private record Parts(String kind, String name) {

        static Parts of(String typed) {
            String text = typed.strip();
            return Stream.of(KIND.matcher(text), PATH.matcher(text))
                    .filter(Matcher::lookingAt)
                    .findFirst()
                    .map(prefix -> after(prefix.group(1), text.substring(prefix.end())))
                    .orElseGet(() -> new Parts("", text));
        }

        static Parts after(String kind, String rest) {
            return new Parts(
                    kind.toLowerCase(Locale.ROOT).replace("stream", "topic"),
                    rest.strip().replaceFirst("^//", "").strip());
        }
    }

    private DestinationSpelling() {}

    /** The kind and colon with which a text begins, as they were typed; empty if there are none. */
    public static String prefixOf(String text) {
        Matcher kind = KIND.matcher(text);
        return kind.lookingAt() ? kind.group() : "";
    }

    /** The kind that the word before the first colon resembles. */
    public static Optional<String> nearestKind(String text) {
        int colon = text.indexOf(':');
        return colon < 0
                ? Optional.empty()
                : NearestName.find(text.substring(0, colon).strip(), KINDS);
    }

    /** What was probably meant where {@code queue:NAME}, {@code topic:NAME} or {@code NAME} is expected; a correct text itself. */
    public static String withKind(String text) {
        Parts parts = Parts.of(text);
        if (parts.kind().isEmpty()) {
            parts = nearestKind(text)
                    .map(kind -> Parts.after(kind, text.substring(text.indexOf(':') + 1)))
                    .orElse(parts);
        }
        return parts.kind().isEmpty() ? parts.name() : parts.kind() + ":" + parts.name();
    }

    /** Warns if a text differs from what was probably meant. */
    public static Optional<String> warning(String key, String text, String meant) {
        return text.equals(meant)
                ? Optional.empty()
                : Optional.of(literal(key, text) + "; did you mean \"" + meant + "\"?");
    }

    /** Warns about a text where only a name is expected, without a kind. */
    public static Optional<String> ofName(String key, String text) {
        return warning(key, text, Parts.of(text).name());
    }

    /** Warns about the value of a destination setting, if that setting names a queue. */
    public static Optional<String> ofSetting(String key, String text) {
        if (!QueueTemplates.KEYS.contains(key)) {
            return Optional.empty();
        }
        return NO_QUEUE.matcher(text.strip()).matches()
                ? Optional.of(literal(key, text) + " as the name of a queue; to discard such messages, leave it empty")
                : ofName(key, text);
    }

    /** Warns about an argument of a verb, if that argument names destinations. */
    public static Optional<String> ofArgument(AdminVerb verb, String key, String text) {
        boolean isName = Stream.concat(verb.required().stream(), verb.optional().stream())
                .filter(argument -> argument.key().equals(key))
                .anyMatch(argument -> argument.isDestination()
                        || argument == AdminArgument.PATTERN
                        || argument == AdminArgument.MATCHING);
        return isName ? ofName(key, text) : ofSetting(key, text);
    }

    private static String literal(String key, String text) {
        return key + " is \"" + text + "\", which is taken literally";
    }
}
