package io.corduroy.broker.record;

/** What each {@link ClusterLevel} enables. Code asks for a feature instead of comparing levels. */
public enum Feature {
    /** A stream. */
    STREAMS(2),
    /** A wildcard subscription. */
    WILDCARDS(2),
    /** A rewind. */
    REPLAY(2),
    /** A record of each subscription's consumers. */
    DISPATCH_HISTORY(2),
    /** A higher limit for uncommitted, unconfirmed or delayed messages. */
    LARGE_BACKLOGS(2),
    /** Gathering a topic. */
    GATHERING(3),
    /** The session of a release. */
    RELEASING_SESSIONS(3),
    /** A partly prepared branch. */
    PARTLY_PREPARED_BRANCHES(3),
    /** Shared state for a topic's subscriptions. */
    FAN_OUT(3),
    /** The log's ID in client numbers. */
    LOG_IDS(3),
    /** A sender's own JMSMessageID. */
    FOREIGN_IDS(4),
    /** Selecting by correlation bytes. */
    CORRELATION_BYTES(4),
    /** Compact state of Kafka clients. */
    PACKED_KAFKA_STATE(4),
    /** Opening without waiting for the disk. */
    EARLY_NUMBERS(4),
    /** Keeping the resend IDs of users apart. */
    RESENDS_BY_USER(6),
    /** The size of delayed messages in a checkpoint. */
    DELAYED_BYTES(7),
    /** Keeping the order of a stream's messages in a queue on another log partition. */
    FORWARDED_STREAM_ORDER(7),
    /** Ruling out subscriptions by the values that their selectors require. */
    SELECTOR_LOOKUP(7),
    /** The size of a backlog in a checkpoint. */
    BYTE_TOTALS(8),
    /** Trusting that release 0.7.0 has not read a checkpoint. */
    AUDITED_CHECKPOINTS(8),
    /** Recording redelivery flags that have no count. */
    RECORDED_FLAGS(9),
    /** Earlier epochs and the names of deleted destinations in a checkpoint. */
    LOG_HISTORY(9),
    /** Selecting by the message ID that Artemis' client shows. */
    CORE_MESSAGE_IDS(9),
    /** Pausing a subscription, delivering to it alone, changing its delayed messages, and naming it in dead letters. */
    SUBSCRIPTION_VERBS(9);

    private final int since;

    Feature(int since) {
        this.since = since;
    }

    public boolean isAt(int level) {
        return level >= since;
    }
}
