package io.corduroy.client.send;

import io.corduroy.client.CorduroyDestination;
import io.corduroy.client.message.CorduroyMessage;
import io.corduroy.client.message.VendorProperties;
import io.corduroy.protocol.Times;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.List;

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

    private ScheduleProperties() {}

    /**
     * Returns a message's delivery delay.
     *
     * @param delayMs the producer's delivery delay
     * @return the longer of that and the delay from the properties
     * @throws JMSException if a property is unsupported or not a number
     */
    public static long delayMs(CorduroyMessage message, long delayMs, long nowMs) throws JMSException {
        if (!message.hasPropertiesSetHere()) {
            return delayMs;
        }
        for (String name : REPEATING) {
            if (message.propertyExists(name)) {
                throw new JMSException(
                        name
                                + " asks for a delivery that repeats; send the message again when it is due, by a timer of the"
                                + " application",
                        "INVALID_ARGUMENT");
            }
        }
        long wanted = delayMs;
        if (message.propertyExists(DELAY_MS)) {
            wanted = Math.max(wanted, number(message, DELAY_MS));
        }
        if (message.propertyExists(DELIVERY_TIME_MS)) {
            wanted = Math.max(wanted, Times.until(nowMs, number(message, DELIVERY_TIME_MS)));
        }
        return wanted;
    }

    /** The time to live from the send. With {@code AMQ_SCHEDULED_DELAY} it starts after the delay, as in ActiveMQ Classic. */
    public static long timeToLiveMs(CorduroyMessage message, long timeToLiveMs) throws JMSException {
        boolean scheduled = timeToLiveMs > 0 && message.hasPropertiesSetHere() && message.propertyExists(DELAY_MS);
        return scheduled ? Times.plus(timeToLiveMs, Math.max(0, number(message, DELAY_MS))) : timeToLiveMs;
    }

    /** Classic sends a scheduled message anew when its delay ends, and starts the delay at the commit. Warns where that shows. */
    public static void warnOfDifferences(Message message, List<CorduroyDestination> targets, boolean inTransaction)
            throws JMSException {
        if ((message instanceof CorduroyMessage ours && !ours.hasPropertiesSetHere())
                || !message.propertyExists(DELAY_MS)
                || number(message, DELAY_MS) <= 0) {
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

    private static long number(Message message, String name) throws JMSException {
        Object value = message.getObjectProperty(name);
        try {
            return value instanceof Number number ? number.longValue() : Long.parseLong(String.valueOf(value));
        } catch (NumberFormatException e) {
            throw new JMSException(name + " is \"" + value + "\", expected milliseconds", "INVALID_ARGUMENT");
        }
    }
}
