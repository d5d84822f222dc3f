package io.corduroy.client.send;

import io.corduroy.client.CorduroyDestination;
import io.corduroy.client.message.CorduroyMessage;
import io.corduroy.client.message.VendorProperties;
import io.corduroy.protocol.message.DuplicateDetection;
import io.corduroy.protocol.value.Times;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The scheduling properties of ActiveMQ Classic ({@code AMQ_SCHEDULED_DELAY}, {@code _PERIOD} and {@code _REPEAT}) and Artemis
 * ({@code _AMQ_SCHED_DELIVERY}), which predate the JMS delivery delay. Classic's are not sent and Artemis's is an
 * absolute time, so none delays a forwarded or copied message again.
 */
public final class ScheduleProperties {

    static final String REPEAT = VendorProperties.SCHEDULED_REPEAT;
    private static final String PERIOD_MS = VendorProperties.SCHEDULED_PERIOD;
    private static final String DELAY_MS = VendorProperties.SCHEDULED_DELAY;
    private static final String DELIVERY_TIME_MS = "_AMQ_SCHED_DELIVERY";
    private static final String CRON = "AMQ_SCHEDULED_CRON";

    private static final List<String> OF_DELAY = List.of(CRON, PERIOD_MS, DELAY_MS, DELIVERY_TIME_MS);
    private static final List<String> OF_REPEATS =
            List.of(REPEAT, PERIOD_MS, DELAY_MS, DuplicateDetection.PROPERTY, DuplicateDetection.ARTEMIS_PROPERTY);

    private ScheduleProperties() {}

    /**
     * Returns a message's delivery delay.
     *
     * @param delayMs the producer's delivery delay
     * @return the longer of that and the delay from the properties
     * @throws JMSException if a property is unsupported or not a number
     */
    public static long delayMs(Message message, long delayMs, long nowMs) throws JMSException {
        return maySchedule(message) ? delayMs(propertiesOf(message, OF_DELAY), delayMs, nowMs) : delayMs;
    }

    /** The same for a lookup that returns null for a missing property. */
    public static long delayMs(Function<String, @Nullable Object> properties, long delayMs, long nowMs)
            throws JMSException {
        if (properties.apply(CRON) != null) {
            throw invalid(CRON + " is not supported; send the message when it is due, by a timer of the application");
        }
        long wanted = Math.max(delayMs, classicDelayMs(properties));
        if (properties.apply(DELIVERY_TIME_MS) != null) {
            wanted = Math.max(wanted, Times.until(nowMs, number(properties.apply(DELIVERY_TIME_MS), DELIVERY_TIME_MS)));
        }
        return wanted;
    }

    /** The time to live from the send. With ActiveMQ Classic's properties it starts after their delay, as there. */
    public static long timeToLiveMs(CorduroyMessage message, long timeToLiveMs) throws JMSException {
        return timeToLiveMs > 0 && message.hasPropertiesSetHere()
                ? timeToLiveMs(propertiesOf(message, OF_DELAY), timeToLiveMs)
                : timeToLiveMs;
    }

    /** The same for a lookup that returns null for a missing property. */
    public static long timeToLiveMs(Function<String, @Nullable Object> properties, long timeToLiveMs)
            throws JMSException {
        return timeToLiveMs > 0 ? Times.plus(timeToLiveMs, classicDelayMs(properties)) : timeToLiveMs;
    }

    /**
     * Returns the deliveries that follow a message's first. As in ActiveMQ Classic, there are none without a delay or a period.
     *
     * @throws JMSException if they are too many or endless, or the message has a duplicate ID
     */
    public static ScheduledRepeats repeats(Message message) throws JMSException {
        return maySchedule(message) && message.propertyExists(REPEAT)
                ? repeats(propertiesOf(message, OF_REPEATS))
                : ScheduledRepeats.NONE;
    }

    /** The same for a lookup that returns null for a missing property. */
    public static ScheduledRepeats repeats(Function<String, @Nullable Object> properties) throws JMSException {
        long count = numberOrZero(properties, REPEAT);
        if (count < 0 || count > ScheduledRepeats.MAX_COUNT) {
            throw invalid(REPEAT + " is " + count + ", expected 0 to " + ScheduledRepeats.MAX_COUNT
                    + "; for more, send the message by a timer of the application");
        }
        if (count == 0 || (properties.apply(DELAY_MS) == null && properties.apply(PERIOD_MS) == null)) {
            return ScheduledRepeats.NONE;
        }
        if (properties.apply(DuplicateDetection.PROPERTY) != null
                || properties.apply(DuplicateDetection.ARTEMIS_PROPERTY) != null) {
            throw invalid(
                    "the repeats of " + REPEAT + " would be dropped for their duplicate ID; remove one of the two");
        }
        return new ScheduledRepeats((int) count, periodMs(properties));
    }

    /** Without a delay, Classic waits one period before the first delivery. */
    private static long classicDelayMs(Function<String, @Nullable Object> properties) throws JMSException {
        long delayMs = numberOrZero(properties, DELAY_MS);
        long periodMs = periodMs(properties);
        return delayMs > 0 ? delayMs : periodMs;
    }

    private static long periodMs(Function<String, @Nullable Object> properties) throws JMSException {
        long periodMs = numberOrZero(properties, PERIOD_MS);
        if (periodMs < 0) {
            throw invalid(PERIOD_MS + " is " + periodMs + ", expected 0 or more milliseconds");
        }
        return periodMs;
    }

    /** Classic sends a scheduled message anew when its delay ends, and starts the delay at the commit. Warns where that shows. */
    public static void warnOfDifferences(Message message, List<CorduroyDestination> targets, boolean inTransaction)
            throws JMSException {
        if (!maySchedule(message)
                || !(message.propertyExists(DELAY_MS) || message.propertyExists(PERIOD_MS))
                || classicDelayMs(propertiesOf(message, OF_DELAY)) == 0) {
            return;
        }
        if (targets.stream().anyMatch(target -> !target.destinationName().kind().isQueue())) {
            VendorProperties.warnOnce(
                    DELAY_MS
                            + " on a topic reaches only the subscriptions that exist at the send, while ActiveMQ Classic"
                            + " also delivers to those created during the delay; create subscriptions and consumer queues first");
        }
        if (inTransaction) {
            VendorProperties.warnOnce(
                    DELAY_MS
                            + " counts from the send, while ActiveMQ Classic counts it from the commit; send just before the commit");
        }
    }

    /** The properties of a received message do not schedule it again. */
    private static boolean maySchedule(Message message) {
        return !(message instanceof CorduroyMessage ours) || ours.hasPropertiesSetHere();
    }

    /** A property that is set to null is not missing. */
    private static Function<String, @Nullable Object> propertiesOf(Message message, List<String> names)
            throws JMSException {
        Map<String, Object> found = new HashMap<>();
        for (String name : names) {
            if (message.propertyExists(name)) {
                found.put(name, Objects.requireNonNullElse(message.getObjectProperty(name), "null"));
            }
        }
        return found::get;
    }

    private static long numberOrZero(Function<String, @Nullable Object> properties, String name) throws JMSException {
        Object value = properties.apply(name);
        return value == null ? 0 : number(value, name);
    }

    private static long number(@Nullable Object value, String name) throws JMSException {
        try {
            return value instanceof Number number ? number.longValue() : Long.parseLong(String.valueOf(value));
        } catch (NumberFormatException e) {
            throw invalid(
                    name + " is \"" + value + "\", expected " + (name.equals(REPEAT) ? "a count" : "milliseconds"));
        }
    }

    static JMSException invalid(String text) {
        return new JMSException(text, "INVALID_ARGUMENT");
    }
}
