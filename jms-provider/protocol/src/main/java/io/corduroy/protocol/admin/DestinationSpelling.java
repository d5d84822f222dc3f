package io.corduroy.protocol.admin;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.destination.QueueTemplates;
import io.corduroy.protocol.destination.SubscriptionAddress;
import io.corduroy.protocol.value.NearestName;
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
    /** Unlike {@link #KIND}, these spellings only draw warnings: access rules accept them. */
    private static final Pattern OTHER_KIND = Pattern.compile("(?i)(q|t|temp[-_]?(?:queue|topic))\\s*:");

    private static final Pattern PATH = Pattern.compile("(?i)/?((?:temp-)?(?:queue|topic))/");
    /** The slashes of a URL, whole or mistyped. One slash before a path such as {@code /a/b} belongs to the name. */
    private static final Pattern SLASHES = Pattern.compile("^(?://+|/(?=[^/]+$))");

    private static final Pattern NO_QUEUE = Pattern.compile("(?i)none|no|off|false|null|disabled?|discard|drop|-+");

    /** A text split into its kind, which is empty or one of {@link #KINDS}, and the name without spaces around it. */
    private record Parts(String kind, String name) {

        static Parts of(String typed) {
            String text = typed.strip();
            return Stream.of(KIND.matcher(text), OTHER_KIND.matcher(text), PATH.matcher(text))
                    .filter(Matcher::lookingAt)
                    .findFirst()
                    .map(prefix -> after(prefix.group(1), text.substring(prefix.end())))
                    .or(() -> nearestKind(text).map(kind -> after(kind, text.substring(text.indexOf(':') + 1))))
                    .orElseGet(() -> new Parts("", text));
        }

        static Parts after(String kind, String rest) {
            String word = kind.toLowerCase(Locale.ROOT);
            return new Parts(
                    word.startsWith("temp") ? "temporary" : word.startsWith("q") ? "queue" : "topic",
                    SLASHES.matcher(rest.strip()).replaceFirst("").strip());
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

    /** Warns about a text where {@code queue:NAME}, {@code topic:NAME} or {@code NAME} is expected. */
    public static Optional<String> ofDestination(String key, String text) {
        if (text.startsWith(SubscriptionAddress.PREFIX)) {
            return ofSubscription(key, text);
        }
        return Parts.of(text).kind().equals("temporary") ? ofName(key, text) : warning(key, text, withKind(text));
    }

    /** Warns about a name for the client, which understands its own kind as a URL, composites and {@code address::queue}. */
    public static Optional<String> ofClientName(String key, String text, boolean isQueue) {
        boolean works = text.startsWith(isQueue ? "queue://" : "topic://") || text.contains(",") || text.contains("::");
        return works ? Optional.empty() : ofName(key, text);
    }

    /** Warns about a client's dead-letter queue, which unlike a destination's cannot ask to discard messages. */
    public static Optional<String> ofDeadLetterOption(String key, String text) {
        return ofTarget(key, text, "remove it and set the destination's dead-letter-queue to an empty text");
    }

    /** Warns about the value of a destination setting, if that setting names a queue. */
    public static Optional<String> ofSetting(String key, String text) {
        return QueueTemplates.KEYS.contains(key) ? ofTarget(key, text, "leave it empty") : Optional.empty();
    }

    /** Warns about an argument of a verb, if that argument names destinations. */
    public static Optional<String> ofArgument(AdminVerb verb, String key, String text) {
        if (verb == AdminVerb.ACL_GRANT && key.equals(AdminArgument.ON.key())) {
            return warning(key, text, Parts.of(text).kind().equals("temporary") ? "temporary:*" : withKind(text));
        }
        boolean isName = Stream.concat(VerbSpec.of(verb).required().stream(), VerbSpec.of(verb).optional().stream())
                .filter(argument -> argument.key().equals(key))
                .anyMatch(argument -> argument.isDestination()
                        || argument == AdminArgument.PATTERN
                        || argument == AdminArgument.MATCHING);
        if (isName && VerbSpec.of(verb).takesSubscription() && text.startsWith(SubscriptionAddress.PREFIX)) {
            return ofSubscription(key, text);
        }
        return isName ? ofName(key, text) : ofSetting(key, text);
    }

    private static Optional<String> ofSubscription(String key, String text) {
        return SubscriptionAddress.parse(text).isPresent()
                ? Optional.empty()
                : Optional.of(literal(key, text) + " as the name of a queue; a subscription is "
                        + SubscriptionAddress.FORM + ", also if its client ID is empty");
    }

    private static Optional<String> ofTarget(String key, String text, String howToDiscard) {
        return NO_QUEUE.matcher(text.strip()).matches()
                ? Optional.of(literal(key, text) + " as the name of a queue; to discard such messages, " + howToDiscard)
                : ofName(key, text);
    }

    private static String literal(String key, String text) {
        return key + " is \"" + text + "\", which is taken literally";
    }
}
