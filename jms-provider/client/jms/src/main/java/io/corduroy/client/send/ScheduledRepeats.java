package io.corduroy.client.send;

import io.corduroy.protocol.value.Times;
import jakarta.jms.JMSException;

/**
 * The further deliveries that a message's schedule asks for. Each is stored as a delayed message, in one transaction with the first.
 *
 * @param count 0 to 100
 * @param periodMs the time from one delivery to the next, 0 or more
 */
public record ScheduledRepeats(int count, long periodMs) {
    /** Those of a message that is delivered once. */
    public static final ScheduledRepeats NONE = new ScheduledRepeats(0, 0);

    /** It bounds the transaction that one send causes. */
    static final int MAX_COUNT = 100;

    /**
     * Shifts the first message's delay or time to live to that of a repeat.
     *
     * @param repeat 1 to {@link #count}, or 0 for the first message
     */
    public long shiftMs(long firstMs, int repeat) {
        boolean overflows = repeat > 0 && periodMs > Long.MAX_VALUE / repeat;
        return Times.plus(firstMs, overflows ? Long.MAX_VALUE : periodMs * repeat);
    }

    /**
     * Checks a send to a composite destination, each of whose members stores every repeat.
     *
     * @throws JMSException if those are too many
     */
    public void requireFitFor(int members) throws JMSException {
        if ((long) count * members > MAX_COUNT) {
            throw ScheduleProperties.invalid(ScheduleProperties.REPEAT + " is " + count + " for each of " + members
                    + " destinations, but a send stores at most " + MAX_COUNT + " repeats; send to each separately");
        }
    }
}
