package io.corduroy.protocol.value;

/**
 * Consecutive messages of one lane, by sequence: the unit in which deliveries are acknowledged, released and claimed.
 *
 * @param lane 0–9: the priority of persistent messages; 10–19: 10 + the priority of non-persistent ones, which are
 *     numbered separately because a restart loses them; 20–29: 20 + the priority of persistent messages without a
 *     durable subscription, which a restart also loses
 * @param firstSequence first message, inclusive
 * @param lastSequence last message, inclusive; not before the first
 */
public record LaneRange(int lane, long firstSequence, long lastSequence) {

    /** Lanes per destination: ten priorities for each of the three kinds of message. */
    public static final int LANES = 30;

    /** The first lane that does not survive a restart. */
    public static final int FIRST_TRANSIENT = 10;

    /** The first lane for persistent messages without a durable subscription. */
    public static final int FIRST_PERSISTENT_FOR_NOBODY = 20;

    /** Checks order and range. */
    public LaneRange {
        if (lane < 0 || lane >= LANES || firstSequence < 0 || lastSequence < firstSequence) {
            throw new IllegalArgumentException(
                    "lane " + lane + ", sequences " + firstSequence + " to " + lastSequence + " are not a valid range");
        }
    }

    /**
     * The number of messages.
     *
     * @return 1 or more
     */
    public long count() {
        return lastSequence - firstSequence + 1;
    }
}
