package io.corduroy.protocol.group;

/** The outcome of a group request, named as in Kafka. The ordinals are part of the protocol. */
public enum GroupError {
    NONE,
    NOT_COORDINATOR,
    COORDINATOR_NOT_AVAILABLE,
    GROUP_AUTHORIZATION_FAILED,
    INVALID_GROUP_ID,
    INVALID_SESSION_TIMEOUT,
    INCONSISTENT_GROUP_PROTOCOL,
    MEMBER_ID_REQUIRED,
    UNKNOWN_MEMBER_ID,
    FENCED_INSTANCE_ID,
    ILLEGAL_GENERATION,
    REBALANCE_IN_PROGRESS,
    GROUP_MAX_SIZE_REACHED,
    INVALID_COMMIT_OFFSET_SIZE,
    GROUP_ID_NOT_FOUND,
    NON_EMPTY_GROUP,
    GROUP_SUBSCRIBED_TO_TOPIC,
    FENCED_MEMBER_EPOCH,
    STALE_MEMBER_EPOCH,
    UNRELEASED_INSTANCE_ID,
    TOPIC_AUTHORIZATION_FAILED,
    INVALID_REQUEST,
    /** Members of the other protocol are in the group. */
    COORDINATOR_LOAD_IN_PROGRESS,
    /** Not Kafka's: the caller looks up the subscription of the response's member, and repeats its heartbeat with the topics. */
    TOPICS_REQUIRED
}
