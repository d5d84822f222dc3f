package io.corduroy.broker.record;

import java.util.function.Function;

/** What each {@link ClusterLevel} enables. Code asks for a feature instead of comparing levels. */
public enum Feature {
    PAUSING(2, "pausing"),
    STREAMS(2, "a stream"),
    LAYOUTS(2, "a layout"),
    AUTHORIZATION(2, "authorization"),
    FORWARDING(2, "forwarding"),
    VIRTUAL_TOPICS(2, "a virtual topic"),
    WILDCARDS(2, "a wildcard subscription"),
    CONSUMER_GROUPS(2, "a consumer group"),
    REPLAY(2, "a rewind"),
    ADMIN_SERVICE(2, "the administration service"),
    DISPATCH_HISTORY(2, "a record of each subscription's consumers"),
    LARGE_BACKLOGS(2, "a higher limit for uncommitted, unconfirmed or delayed messages"),
    SELECTOR_EXTENSIONS(2, "JMSExpiration or -- in the selector of a durable subscription"),
    GATHERING(3, "gathering a topic"),
    WIDE_STREAMS(3, "a stream with more partitions than a queue can have"),
    STREAM_IDS(3, "a stream's ID in its layout"),
    TRIMMING(3, "trimming a stream"),
    COMPACTION(3, "compaction"),
    KAFKA_CONFIGS(3, "a Kafka topic's configuration"),
    KAFKA_BATCHES(3, "storing a Kafka batch whole"),
    KAFKA_TRANSACTIONS(3, "a Kafka transaction"),
    ATOMIC_OPERATIONS(3, "an atomic operation"),
    SHARED_MESSAGE_IDS(3, "a shared JMSMessageID"),
    RELEASING_SESSIONS(3, "the session of a release"),
    HANDOVER_COUNTS(3, "keeping delivery counts across a planned leader change"),
    OFFSET_EPOCHS(3, "the leader epoch of an offset"),
    PARTLY_PREPARED_BRANCHES(3, "a partly prepared branch"),
    FAN_OUT(3, "shared state for a topic's subscriptions"),
    LOG_IDS(3, "the log's ID in client numbers"),
    MIRRORS(3, "a mirror"),
    VENDOR_SELECTORS(
            4,
            "a stored selector with syntax beyond the specification, such as %, a comment, joined strings or JMSReplyTo,"),
    FOREIGN_IDS(4, "a sender's own JMSMessageID"),
    CORRELATION_BYTES(4, "selecting by correlation bytes"),
    OWN_USER_IDS(4, "a sender's own JMSXUserID"),
    PACKED_KAFKA_STATE(4, "compact state of Kafka clients"),
    GATEWAY(4, "a client of the gateway"),
    OFFSET_REMOVAL(4, "removing a deleted stream's offsets"),
    DUPLICATE_ID_LIMIT(4, "displacing older duplicate IDs"),
    PROMISED_NUMBERS(4, "opening without waiting for the disk"),
    PEER_PROBLEMS(4, "listing other nodes' problems"),
    REPORTED_READINESS(5, "keeping leadership from a node that is not ready"),
    BINDINGS(5, "binding a queue to a topic"),
    CONSUMER_PROTOCOL(5, "group.protocol=consumer"),
    STORED_LOGINS(5, "storing users in the cluster"),
    BRANCHES_BY_USER(5, "keeping the gateway's open XA branches apart by user"),
    QUOTED_SELECTOR_NAMES(5, "a stored selector with quoted names or a prefix such as hyphenated_props:"),
    CLOCK_COMPARISON(6, "comparing the clocks of the nodes"),
    RESENDS_BY_USER(6, "keeping the resend IDs of users apart"),
    DELAYED_CHANGES(6, "deleting, moving or delivering delayed messages"),
    DELAYED_BYTES(7, "the size of delayed messages in a checkpoint"),
    FORWARDED_STREAM_ORDER(7, "keeping the order of a stream's messages in a queue on another log partition"),
    SELECTOR_LOOKUP(7, "ruling out subscriptions by the values that their selectors require"),
    SELECTOR_CHANGES(7, "changing the selector of a binding"),
    LARGE_KAFKA_BATCHES(7, "storing a Kafka batch compressed that expands to more than 2 MiB"),
    SETTING_SOURCES(7, "unsetting a setting, or applying changed rules,"),
    BYTE_TOTALS(8, "the size of a backlog in a checkpoint"),
    HEADER_COPIES(8, "copying only a message's header for selectors"),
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
