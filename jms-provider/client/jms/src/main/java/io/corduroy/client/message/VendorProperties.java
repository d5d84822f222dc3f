package io.corduroy.client.message;

import io.corduroy.client.engine.routing.ForeignSelector;
import io.corduroy.transport.loop.Log;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Warns once per name about properties that have a meaning in ActiveMQ Classic or Artemis and are plain properties here:
 * those that control the broker when they are set, and those that the broker sets when they are read.
 */
public final class VendorProperties {
    /** Classic removes it when the delay has passed, so that copying all properties does not delay the next message. */
    public static final String SCHEDULED_DELAY = "AMQ_SCHEDULED_DELAY";

    /** The time from one delivery of a repeating schedule to the next. */
    public static final String SCHEDULED_PERIOD = "AMQ_SCHEDULED_PERIOD";

    /** The number of deliveries that follow the first. */
    public static final String SCHEDULED_REPEAT = "AMQ_SCHEDULED_REPEAT";

    /** A send turns these properties into delivery delays, and does not store them. */
    public static final Set<String> SCHEDULE = Set.of(SCHEDULED_DELAY, SCHEDULED_PERIOD, SCHEDULED_REPEAT);

    private static final Log LOG = Log.of(VendorProperties.class);

    static final VendorProperties PROCESS =
            new VendorProperties(text -> LOG.warn("{}; see docs/migration.md", text.replaceAll("\\p{Cc}", "?")));

    /** Bounds the memory and the log if an application generates names. */
    static final int MAX_WARNINGS = 100;

    private static final List<String> PREFIXES =
            List.of("_AMQ_", "AMQ_", "JMS_AMQ_", "JMS_ACTIVEMQ", "_HQ_", "JMS_HQ_");

    /** The send either honors or rejects these. */
    private static final Set<String> HANDLED = Set.of(
            "_AMQ_DUPL_ID",
            PropertyNames.ARTEMIS_GROUP_ID,
            "_AMQ_SCHED_DELIVERY",
            SCHEDULED_DELAY,
            "AMQ_SCHEDULED_CRON",
            SCHEDULED_REPEAT,
            SCHEDULED_PERIOD);

    /** Classic also treats these header fields as properties. */
    private static final Pattern HEADERS = Pattern.compile(
            "JMS(?:DeliveryMode|DeliveryTime|Destination|Expiration|MessageID|Priority|Redelivered|ReplyTo|Timestamp)");

    private static final String USE_HEADER = "use the header field's own getter or setter";

    private final Set<String> reported = ConcurrentHashMap.newKeySet();
    private final Consumer<String> warning;

    VendorProperties(Consumer<String> warning) {
        this.warning = warning;
    }

    /** Logs a difference from the other brokers once per process. */
    public static void warnOnce(String text) {
        PROCESS.warn(text);
    }

    void onSet(String name) {
        if (isHeader(name)) {
            warn("property " + name + " does not set the header field; " + USE_HEADER);
        }
        for (String prefix : PREFIXES) {
            if (name.startsWith(prefix) && !HANDLED.contains(name)) {
                warn("property " + name + " has no effect in Corduroy and is sent as a plain property");
            }
        }
    }

    /** The application asked a received message for a property that it does not have. */
    void onMissing(String name) {
        String advice = isHeader(name)
                ? USE_HEADER
                : ForeignSelector.alternativeTo(name).orElse(null);
        if (advice != null) {
            warn("Corduroy does not set the property " + name + "; " + advice);
        }
    }

    private static boolean isHeader(String name) {
        return name.startsWith("JMS")
                && !name.startsWith("JMSX")
                && HEADERS.matcher(name).matches();
    }

    private void warn(String text) {
        if (reported.size() < MAX_WARNINGS && reported.add(text)) {
            warning.accept(text);
        }
    }
}
