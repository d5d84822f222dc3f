package io.corduroy.broker.record;

/** What a replay does with the messages that it selects. */
public enum ReplayKind {
    /** Returns retained messages to a subscription, flagged as redelivered. */
    REWIND(0),
    /** Gives retained messages to a new subscription. */
    START(1),
    /** Adds a queue's unacknowledged messages to another queue. */
    FORK_PENDING(2),
    /** Adds a queue's unacknowledged and retained messages to another queue. */
    FORK_RETAINED(3);

    private final int number;

    ReplayKind(int number) {
        this.number = number;
    }

    /** The value stored in the log. */
    public int number() {
        return number;
    }

    public boolean isFork() {
        return this == FORK_PENDING || this == FORK_RETAINED;
    }

    /**
     * Decodes a stored value.
     *
     * @throws MalformedRecordException if the value is unknown
     */
    public static ReplayKind of(long number) {
        for (ReplayKind each : values()) {
            if (each.number == number) {
                return each;
            }
        }
        throw new MalformedRecordException("replay kind " + number);
    }
}
