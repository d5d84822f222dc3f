package io.corduroy.artemis.message;

import io.corduroy.client.engine.routing.ForeignSelector;
import io.corduroy.protocol.destination.SubscriptionSpec;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Converts between Core's filters and selectors, reversibly: a client deletes a durable subscription whose filter differs from
 * its own text.
 *
 * <p>A JMS session rewrites the names of the headers, and the resource adapter and the Core API do not. If one of those two
 * uses Core's names, the stored selector ends with a form feed, which selectors treat as white space.
 */
public final class FilterConverter {
    private static final String TRANSLATED = "\f";

    /** The client's noLocal is a test of a property, which the messages of other protocols lack. */
    private static final String NO_LOCAL = "__AMQ_CID<>'";

    private static final String NO_LOCAL_OR_FOREIGN = "(__AMQ_CID IS NULL OR ";

    /** A string literal, which is skipped, or a name whose translation {@link #toFilter} could not undo. */
    private static final Pattern IRREVERSIBLE = Pattern.compile(
            "'[^']*+'|(?<!\\p{javaJavaIdentifierPart})(_AMQ_(?:GROUP_ID|ORIG_(?:ADDRESS|QUEUE)))(?!\\p{javaJavaIdentifierPart})");

    private FilterConverter() {}

    /** The first name in a filter that works only on a queue. */
    public static Optional<String> nameOnlyForQueues(String filter) {
        return IRREVERSIBLE
                .matcher(filter)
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
        String selector = ForeignSelector.withJmsHeaders(filter);
        int local = selector.lastIndexOf(NO_LOCAL);
        if (local >= 0 && selector.indexOf('\'', local + NO_LOCAL.length()) == selector.length() - 1) {
            selector = selector.substring(0, local) + NO_LOCAL_OR_FOREIGN + selector.substring(local) + ")";
        }
        return ofJms || selector.equals(filter) ? selector : selector + TRANSLATED;
    }

    /** Whether two filters differ at most in the names of headers. A reconnecting client says only later that it rewrites them. */
    public static boolean areSame(String one, String other) {
        return toSelector(one, true).equals(toSelector(other, true));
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
        return ForeignSelector.withCoreHeaders(filter);
    }
}
