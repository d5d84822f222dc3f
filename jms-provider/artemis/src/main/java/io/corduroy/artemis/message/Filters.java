package io.corduroy.artemis.message;

import io.corduroy.protocol.Origin;
import io.corduroy.protocol.SubscriptionSpec;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Converts between Core's filters and selectors, reversibly: a client deletes a durable subscription whose filter differs from
 * its own text.
 *
 * <p>A JMS session rewrites the names of the headers, and the resource adapter and the Core API do not. If one of those two
 * uses Core's names, the stored selector ends with a form feed, which selectors treat as white space.
 */
public final class Filters {
    private static final String TRANSLATED = "\f";

    private static final Map<String, String> TO_CORE = Map.of(
            "JMSDeliveryMode", "AMQDurable",
            "JMSPriority", "AMQPriority",
            "JMSTimestamp", "AMQTimestamp",
            "JMSMessageID", "AMQUserID",
            "JMSExpiration", "AMQExpiration",
            "JMSXGroupID", "AMQGroupID");
    private static final Map<String, String> TO_JMS =
            TO_CORE.entrySet().stream().collect(Collectors.toMap(Map.Entry::getValue, Map.Entry::getKey));

    /** A part of a string literal, or an identifier. */
    private static final Pattern WORD = Pattern.compile("'[^']*+'|\\p{javaJavaIdentifierPart}++");

    private static final String APART = "(?<!\\p{javaJavaIdentifierPart})%s(?!\\p{javaJavaIdentifierPart})";
    private static final Pattern JMS_MODE = Pattern.compile(APART.formatted("'(NON_)?PERSISTENT'"));
    private static final Pattern CORE_MODE = Pattern.compile(APART.formatted("'(NON_)?DURABLE'"));

    /** What comes before a value that is compared with the delivery mode, and what may come after it instead. */
    private static final Pattern BEFORE_MODE =
            Pattern.compile("(?i)JMSDeliveryMode\\s*+(=|<>|(NOT\\s++)?IN\\s*+\\((\\s*+'\\w++'\\s*+,)?)\\s*+$");

    private static final Pattern AFTER_MODE = Pattern.compile("\\s*+(=|<>)\\s*+JMSDeliveryMode");
    private static final int MODE_CONTEXT_CHARS = 100;

    /** The client's noLocal is a test of a property, which the messages of other protocols lack. */
    private static final String NO_LOCAL = "__AMQ_CID<>'";

    private static final String NO_LOCAL_OR_FOREIGN = "(__AMQ_CID IS NULL OR ";

    /** A string literal, which is skipped, or a name that has a value only in Artemis' selectors. */
    private static final Pattern OF_BROKER = Pattern.compile(
            "'[^']*+'|"
                    + APART.formatted(
                            "(AMQSize|AMQAddress|_AMQ_(?:GROUP_ID|GROUP_SEQUENCE|ROUTING_TYPE|ORIG_(?:ADDRESS|QUEUE|MESSAGE_ID|ROUTING_TYPE)))"));

    private static final Pattern TRANSLATABLE = Pattern.compile(
            "'[^']*+'|" + APART.formatted("(?:(_AMQ_GROUP_ID)|_AMQ_ORIG_(ADDRESS|QUEUE)\\s*+=\\s*+'([^']*+)'(?!'))"));

    private Filters() {}

    /** Translates a group's name and tests of a dead letter's origin. This is not reversible, so it is not for subscriptions. */
    public static String withStoredNames(String filter) {
        return TRANSLATABLE.matcher(filter).replaceAll(found -> {
            if (found.group(2) == null) {
                return found.group(1) == null ? "$0" : "JMSXGroupID";
            }
            String kinds = found.group(2).equals("ADDRESS") ? "'queue://$3', 'topic://$3'" : "'queue://$3'";
            // A message that was not moved may have the property from its sender.
            return "(" + Origin.DESTINATION_PROPERTY + " IN (" + kinds + ") OR (_AMQ_ORIG_$2 IS NOT NULL AND $0))";
        });
    }

    /** The first name in a filter that the broker gives no value, apart from what {@link #withStoredNames} translates for a queue. */
    public static Optional<String> nameWithoutValue(String filter, boolean ofQueue) {
        return OF_BROKER
                .matcher(ofQueue ? TRANSLATABLE.matcher(filter).replaceAll(" ") : filter)
                .results()
                .map(found -> found.group(1))
                .filter(Objects::nonNull)
                .findFirst();
    }

    /** The selector to store for a filter. */
    public static String toSelector(String filter, boolean ofJms) {
        if (filter.isBlank()) {
            return "";
        }
        String selector = withJmsModes(renamed(filter, TO_JMS));
        int local = selector.lastIndexOf(NO_LOCAL);
        if (local >= 0 && selector.indexOf('\'', local + NO_LOCAL.length()) == selector.length() - 1) {
            selector = selector.substring(0, local) + NO_LOCAL_OR_FOREIGN + selector.substring(local) + ")";
        }
        return ofJms || selector.equals(filter) ? selector : selector + TRANSLATED;
    }

    /** The filter that a client has for a stored subscription. */
    public static String toFilter(String selector, SubscriptionSpec subscription, boolean ofJms) {
        if (!ofJms && !selector.endsWith(TRANSLATED)) {
            return selector;
        }
        String filter = selector.endsWith(TRANSLATED) ? selector.substring(0, selector.length() - 1) : selector;
        int local = filter.lastIndexOf(NO_LOCAL_OR_FOREIGN + NO_LOCAL);
        if (local >= 0 && filter.endsWith("')")) {
            filter = filter.substring(0, local)
                    + filter.substring(local + NO_LOCAL_OR_FOREIGN.length(), filter.length() - 1);
        } else if (subscription.noLocal()) { // another protocol has created it
            filter += (filter.isEmpty() ? "" : " AND ") + NO_LOCAL + subscription.clientId() + "'";
        }
        return JMS_MODE.matcher(renamed(filter, TO_CORE)).replaceAll("'$1DURABLE'");
    }

    private static String renamed(String text, Map<String, String> names) {
        return WORD.matcher(text)
                .replaceAll(word -> Matcher.quoteReplacement(names.getOrDefault(word.group(), word.group())));
    }

    /** The client rewrites these values wherever they stand, but an application's own property may have them too. */
    private static String withJmsModes(String text) {
        return CORE_MODE.matcher(text).replaceAll(mode -> {
            boolean ofHeader = BEFORE_MODE
                            .matcher(text)
                            .region(Math.max(0, mode.start() - MODE_CONTEXT_CHARS), mode.start())
                            .find()
                    || AFTER_MODE
                            .matcher(text)
                            .region(mode.end(), text.length())
                            .lookingAt();
            return ofHeader ? "'$1PERSISTENT'" : "$0";
        });
    }
}
