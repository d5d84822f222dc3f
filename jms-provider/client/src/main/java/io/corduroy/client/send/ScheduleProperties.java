package io.corduroy.client.send;

import io.corduroy.client.CorduroyDestination;
import io.corduroy.client.message.CorduroyMessage;
import io.corduroy.client.message.VendorProperties;
import io.corduroy.protocol.Times;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The scheduling properties of ActiveMQ Classic ({@code AMQ_SCHEDULED_DELAY}) and Artemis
 * ({@code _AMQ_SCHED_DELIVERY}), which predate the JMS delivery delay. The first is not sent and the second is an
 * absolute time, so neither delays a forwarded or copied message again.
 */
public final class ScheduleProperties {

    private static final String DELAY_MS = VendorProperties.SCHEDULED_DELAY;
    private static final String DELIVERY_TIME_MS = "_AMQ_SCHED_DELIVERY";
    /** Repeating schedules, which are not supported. */
    private static final List<String> REPEATING =
            List.of("AMQ_SCHEDULED_CRON", "AMQ_SCHEDULED_REPEAT", "AMQ_SCHEDULED_PERIOD");

    private static final List<String> ALL = Stream.concat(REPEATING.stream(), Stream.of(DELAY_MS, DELIVERY_TIME_MS))
            .toList();

    private ScheduleProperties() {}

    /**
     * Returns a message's delivery delay.
     *
     * @param delayMs the producer's delivery delay
     * @return the longer of that and the delay from the properties
     * @throws JMSException if a property is unsupported or not a number
     */
    public static long delayMs(CorduroyMessage message, long delayMs, long nowMs) throws JMSException {
        return message.hasPropertiesSetHere() ? delayMs(propertiesOf(message), delayMs, nowMs) : delayMs;
    }

    /** The same for a lookup that returns null for a missing property. */
    public static long delayMs(Function<String, @Nullable Object> properties, long delayMs, long nowMs)
            throws JMSException {
        for (String name : REPEATING) {
            if (properties.apply(name) != null) {
                throw new JMSException(
                        name
                                + " asks for a delivery that repeats; send the message again when it is due, by a timer of the"
                                + " application",
                        "INVALID_ARGUMENT");
            }
        }
        long wanted = delayMs;
        if (properties.apply(DELAY_MS) != null) {
            wanted = Math.max(wanted, number(properties.apply(DELAY_MS), DELAY_MS));
        }
        if (properties.apply(DELIVERY_TIME_MS) != null) {
            wanted = Math.max(wanted, Times.until(nowMs, number(properties.apply(DELIVERY_TIME_MS), DELIVERY_TIME_MS)));
        }
        return wanted;
    }

    /** The time to live from the send. With {@code AMQ_SCHEDULED_DELAY} it starts after the delay, as in ActiveMQ Classic. */
    public static long timeToLiveMs(CorduroyMessage message, long timeToLiveMs) throws JMSException {
        return timeToLiveMs > 0 && message.hasPropertiesSetHere()
                ? timeToLiveMs(propertiesOf(message), timeToLiveMs)
                : timeToLiveMs;
    }

    /** The same for a lookup that returns null for a missing property. */
    public static long timeToLiveMs(Function<String, @Nullable Object> properties, long timeToLiveMs)
            throws JMSException {
        boolean scheduled = timeToLiveMs > 0 && properties.apply(DELAY_MS) != null;
        return scheduled
                ? Times.plus(timeToLiveMs, Math.max(0, number(properties.apply(DELAY_MS), DELAY_MS)))
                : timeToLiveMs;
    }

    /** Classic sends a scheduled message anew when its delay ends, and starts the delay at the commit. Warns where that shows. */
    public static void warnOfDifferences(Message message, List<CorduroyDestination> targets, boolean inTransaction)
            throws JMSException {
        if ((message instanceof CorduroyMessage ours && !ours.hasPropertiesSetHere())
                || !message.propertyExists(DELAY_MS)
                || number(message.getObjectProperty(DELAY_MS), DELAY_MS) <= 0) {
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

    /** A property that is set to null is not missing. */
    private static Function<String, @Nullable Object> propertiesOf(CorduroyMessage message) throws JMSException {
        Map<String, Object> found = new HashMap<>();
        for (String name : ALL) {
            if (message.propertyExists(name)) {
                found.put(name, Objects.requireNonNullElse(message.getObjectProperty(name), "null"));
            }
        }
        return found::get;
    }

    private static long number(@Nullable Object value, String name) throws JMSException {
        try {
            return value instanceof Number number ? number.longValue() : Long.parseLong(String.valueOf(value));
        } catch (NumberFormatException e) {
            throw new JMSException(name + " is \"" + value + "\", expected milliseconds", "INVALID_ARGUMENT");
        }
    }
}
