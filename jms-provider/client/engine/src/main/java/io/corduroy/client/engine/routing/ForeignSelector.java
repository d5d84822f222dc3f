package io.corduroy.client.engine.routing;

import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The names that have a value in the selectors of Classic or Artemis. Here they would be NULL, so each is translated or refused.
 * In double quotes, a name that would be refused is a plain property.
 */
public final class ForeignSelector {
    private static final Map<String, String> TO_CORE = Map.of(
            "JMSDeliveryMode", "AMQDurable",
            "JMSPriority", "AMQPriority",
            "JMSTimestamp", "AMQTimestamp",
            "JMSMessageID", "AMQUserID",
            "JMSExpiration", "AMQExpiration",
            "JMSXGroupID", "AMQGroupID");
    private static final Map<String, String> TO_JMS =
            TO_CORE.entrySet().stream().collect(Collectors.toMap(Map.Entry::getValue, Map.Entry::getKey));

    /** A part of a string literal, or a quoted name. */
    private static final String QUOTED = "'[^']*+'|\"[^\"']*+\"";

    private static final Pattern WORD = Pattern.compile(QUOTED + "|\\p{javaJavaIdentifierPart}++");

    /** Artemis' client renames the header fields also in double quotes. */
    private static final Pattern CORE_WORD = Pattern.compile("'[^']*+'|\\p{javaJavaIdentifierPart}++");

    private static final String APART = "(?<!\\p{javaJavaIdentifierPart})%s(?!\\p{javaJavaIdentifierPart})";
    private static final Pattern JMS_MODE = Pattern.compile(APART.formatted("'(NON_)?PERSISTENT'"));
    private static final Pattern CORE_MODE = Pattern.compile(APART.formatted("'(NON_)?DURABLE'"));

    /** What comes before a value that is compared with the delivery mode, and what may come after it instead. */
    private static final Pattern BEFORE_MODE =
            Pattern.compile("(?i)JMSDeliveryMode\\s*+(=|<>|(NOT\\s++)?IN\\s*+\\((\\s*+'\\w++'\\s*+,)?)\\s*+$");

    private static final Pattern AFTER_MODE = Pattern.compile("\\s*+(=|<>)\\s*+JMSDeliveryMode");
    private static final int MODE_CONTEXT_CHARS = 100;

    /** Artemis' properties that are stored in another form: a group's name, and a test of a dead letter's origin. */
    private static final Pattern STORED = Pattern.compile(
            QUOTED + "|" + APART.formatted("(?:(_AMQ_GROUP_ID)|_AMQ_ORIG_(ADDRESS|QUEUE)\\s*+=\\s*+'([^']*+)'(?!'))"));

    /** Any other name may be that of an application's own property. */
    private static final List<String> RESERVED = List.of("AMQ", "_AMQ", "JMS", "dlq");

    private static final String DELIVERY_COUNT = "JMSXDeliveryCount";

    /** How Artemis' selectors name a message annotation. */
    private static final String ANNOTATION = "\"m.x-";

    /** What to do instead, by the name of a value that only the other broker sets. */
    private static final Map<String, String> NEVER_SET = new HashMap<>();

    static {
        instead(
                "use JMS_CORDUROY_OriginalDestination",
                "_AMQ_ORIG_ADDRESS",
                "_AMQ_ORIG_QUEUE",
                "_AMQ_ORIG_ROUTING_TYPE",
                "AMQAddress");
        instead("use JMS_CORDUROY_MoveReason", "dlqDeliveryFailureCause", "originalExpiration", "_AMQ_ACTUAL_EXPIRY");
        instead("use JMSMessageID", "_AMQ_ORIG_MESSAGE_ID", "scheduledJobId");
        instead("use JMSDeliveryMode", "originalDeliveryMode");
        instead("use JMSTimestamp", "JMSActiveMQBrokerInTime", "JMSActiveMQBrokerOutTime");
        instead("use JMSXGroupID", "_AMQ_GROUP_ID");
        instead("use JMSXGroupSeq", "_AMQ_GROUP_SEQUENCE");
        instead("use JMSXUserID", "_AMQ_VALIDATED_USER");
        instead(
                "let the sender set a property",
                "_AMQ_LARGE_SIZE",
                "_AMQ_ROUTING_TYPE",
                "AMQSize",
                "JMSActiveMQBrokerPath",
                "JMSDeliveryTime");
        instead("let the consumer remember which groups it has seen", "JMSXGroupFirstForConsumer");
        TO_JMS.forEach((core, jms) -> instead("use " + jms, core));
    }

    private ForeignSelector() {}

    private static void instead(String advice, String... names) {
        for (String name : names) {
            NEVER_SET.put(name, advice);
        }
    }

    /** What to use in place of a property that only Classic or Artemis sets. */
    public static Optional<String> alternativeTo(String name) {
        return Optional.ofNullable(NEVER_SET.get(name));
    }

    /** Replaces Core's names of the header fields, and of the delivery modes. {@link #withCoreHeaders} undoes it. */
    public static String withJmsHeaders(String filter) {
        return withJmsModes(renamed(filter, TO_JMS));
    }

    /** Rewrites a selector as Artemis' JMS client does. */
    public static String withCoreHeaders(String selector) {
        return JMS_MODE.matcher(renamed(selector, TO_CORE)).replaceAll("'$1DURABLE'");
    }

    /** The selector with Corduroy's names for all that has one. */
    public static String translated(String selector) {
        if (!selector.contains("AMQ")) {
            return selector;
        }
        return STORED.matcher(withJmsHeaders(selector)).replaceAll(found -> {
            if (found.group(2) == null) {
                return found.group(1) == null ? "$0" : "JMSXGroupID";
            }
            String kinds = found.group(2).equals("ADDRESS") ? "'queue://$3', 'topic://$3'" : "'queue://$3'";
            // A message that was not moved may have the property from its sender.
            return "(" + Origin.DESTINATION_PROPERTY + " IN (" + kinds + ") OR (_AMQ_ORIG_$2 IS NOT NULL AND $0))";
        });
    }

    /** Why a selector is refused, if it has a name that {@link #translated} leaves without a value. */
    public static Optional<String> problemOf(String selector) {
        if (!selector.contains(ANNOTATION) && RESERVED.stream().noneMatch(selector::contains)) {
            return Optional.empty();
        }
        return WORD.matcher(STORED.matcher(selector)
                        .replaceAll(found -> found.group().startsWith("_") ? " " : "$0"))
                .results()
                .map(MatchResult::group)
                .flatMap(word -> problemOfWord(word).stream())
                .findFirst();
    }

    /**
     * An administrative request whose selector means what it means for a consumer.
     *
     * @throws InvalidArgumentException if a consumer would be refused
     */
    public static AdminRequest inCommand(AdminRequest request) throws InvalidArgumentException {
        Optional<String> problem = request.text(AdminArgument.SELECTOR).flatMap(ForeignSelector::problemOf);
        if (problem.isPresent()) {
            throw new InvalidArgumentException(problem.get());
        }
        Map<String, String> arguments = new LinkedHashMap<>(request.arguments());
        arguments.computeIfPresent(AdminArgument.SELECTOR.key(), (key, selector) -> translated(selector));
        return new AdminRequest(request.verb(), arguments);
    }

    private static Optional<String> problemOfWord(String word) {
        if (word.equals(DELIVERY_COUNT) || word.equals('"' + DELIVERY_COUNT + '"')) {
            return Optional.of("a selector cannot use " + DELIVERY_COUNT
                    + "; read it from the received message, or set the destination's max-deliveries");
        } else if (word.startsWith(ANNOTATION)) {
            return Optional.of("a selector cannot use an AMQP annotation; use an application property");
        }
        return alternativeTo(word)
                .filter(advice -> !TO_JMS.containsKey(word) && RESERVED.stream().anyMatch(word::startsWith))
                .map(advice -> "Corduroy gives " + word + " no value in a selector; " + advice + ", or write \"" + word
                        + "\" in double quotes for a property that the sender has set");
    }

    private static String renamed(String text, Map<String, String> names) {
        return CORE_WORD
                .matcher(text)
                .replaceAll(word -> Matcher.quoteReplacement(names.getOrDefault(word.group(), word.group())));
    }

    /** Artemis' client rewrites these values wherever they stand, but an application's own property may have them too. */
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
