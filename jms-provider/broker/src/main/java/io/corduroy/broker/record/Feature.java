package io.corduroy.broker.record;

import java.util.function.Function;

/** What each {@link ClusterLevel} enables. Code asks for a feature instead of comparing levels. */
public enum Feature {
    STREAMS(2, "a stream"),
    WILDCARDS(2, "a wildcard subscription"),
    REPLAY(2, "a rewind"),
    ADMIN_SERVICE(2, "the administration service"),
    DISPATCH_HISTORY(2, "a record of each subscription's consumers"),
    LARGE_BACKLOGS(2, "a higher limit for uncommitted, unconfirmed or delayed messages"),
    GATHERING(3, "gathering a topic"),
    KAFKA_CONFIGS(3, "a Kafka topic's configuration"),
    KAFKA_TRANSACTIONS(3, "a Kafka transaction"),
    RELEASING_SESSIONS(3, "the session of a release"),
    PARTLY_PREPARED_BRANCHES(3, "a partly prepared branch"),
    FAN_OUT(3, "shared state for a topic's subscriptions"),
    LOG_IDS(3, "the log's ID in client numbers"),
    MIRRORS(3, "a mirror"),
    FOREIGN_IDS(4, "a sender's own JMSMessageID"),
    CORRELATION_BYTES(4, "selecting by correlation bytes"),
    OWN_USER_IDS(4, "a sender's own JMSXUserID"),
    PACKED_KAFKA_STATE(4, "compact state of Kafka clients"),
    GATEWAY(4, "a client of the gateway"),
    PROMISED_NUMBERS(4, "opening without waiting for the disk"),
    CONSUMER_PROTOCOL(5, "group.protocol=consumer"),
    RESENDS_BY_USER(6, "keeping the resend IDs of users apart"),
    DELAYED_BYTES(7, "the size of delayed messages in a checkpoint"),
    FORWARDED_STREAM_ORDER(7, "keeping the order of a stream's messages in a queue on another log partition"),
    SELECTOR_LOOKUP(7, "ruling out subscriptions by the values that their selectors require"),
    BYTE_TOTALS(8, "the size of a backlog in a checkpoint"),
    AUDITED_CHECKPOINTS(8, "trusting that release 0.7.0 has not read a checkpoint"),
    RECORDED_FLAGS(9, "recording redelivery flags that have no count"),
    LOG_HISTORY(9, "earlier epochs and the names of deleted destinations in a checkpoint"),
    CORE_MESSAGE_IDS(9, "selecting by the message ID that Artemis' client shows");

    private final int since;
    private final String description;

    Feature(int since, String description) {
        this.since = since;
        this.description = description;
    }

    public boolean isAt(int level) {
        return level >= since;
    }

    /** Throws unless the level has this feature. */
    public <E extends Exception> void require(int level, Function<String, E> error) throws E {
        if (!isAt(level)) {
            throw error.apply(required());
        }
    }

    /** The error text for a cluster without this feature. */
    public String required() {
        return required(description);
    }

    /** The error text for one particular use of this feature. */
    public String required(String use) {
        return ClusterLevel.required(use, since);
    }
}
