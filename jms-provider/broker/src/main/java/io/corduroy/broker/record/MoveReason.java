package io.corduroy.broker.record;

/** Why a message is moved to another queue. */
public enum MoveReason {
    /** An administrator or a virtual topic moved it. */
    COMMAND(0),
    /** It reached the destination's delivery limit. */
    DELIVERIES_USED_UP(1),
    /** It expired. */
    EXPIRED(2),
    /** The overflow policy {@code drop-oldest} discarded it. Cluster level 3. */
    OVERFLOW(3);

    private static final MoveReason[] ALL = values();
    private final int number;

    MoveReason(int number) {
        this.number = number;
    }

    /** The value stored in the log. */
    public int number() {
        return number;
    }

    /**
     * Decodes a stored value.
     *
     * @throws MalformedRecordException if the value is unknown
     */
    public static MoveReason of(int number) {
        for (MoveReason each : ALL) {
            if (each.number == number) {
                return each;
            }
        }
        throw new MalformedRecordException("reason " + number + " of a move");
    }
}
