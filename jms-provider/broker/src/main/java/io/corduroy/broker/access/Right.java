package io.corduroy.broker.access;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** What a policy can grant. */
public enum Right {
    /** Send messages to a destination. */
    SEND,
    /** Receive messages from a destination, and subscribe to a topic. */
    CONSUME,
    /** Read messages without consuming them. */
    BROWSE,
    /** Create a destination. */
    CREATE,
    /** Alter, purge and delete a destination and its subscriptions; includes {@link #CREATE}. */
    MANAGE,
    /** Read all lists and statistics. */
    MONITOR,
    /** List and decide the XA branches of all users. */
    RECOVER,
    /** Administer the cluster and the policy; includes every other right. */
    ADMIN,
    /** See a destination, its statistics and its offsets, as every other right on it permits too. */
    DESCRIBE,
    /** Join a consumer group and commit for it. The grant reserves the name. */
    USE_GROUP,
    /** See a consumer group. */
    DESCRIBE_GROUP,
    /** Delete a consumer group or its offsets. */
    DELETE_GROUP,
    /** Produce with a transactional ID. The grant reserves the name. */
    USE_TRANSACTIONAL_ID,
    /** See a transactional ID. */
    DESCRIBE_TRANSACTIONAL_ID,
    /** Kafka's ACL of that name. It permits nothing, since {@link #SEND} includes idempotence. */
    IDEMPOTENT_WRITE;

    private static final Map<String, Right> BY_KEY =
            Arrays.stream(values()).collect(Collectors.toMap(Right::key, right -> right));

    private final String key = name().toLowerCase(Locale.ROOT).replace('_', '-');

    /** The name in commands and in the log. */
    public String key() {
        return key;
    }

    /** Whether it is granted without a pattern. */
    public boolean isClusterWide() {
        return this == MONITOR || this == RECOVER || this == ADMIN || this == IDEMPOTENT_WRITE;
    }

    /** Whether its pattern is one of groups or transactional IDs. */
    boolean isOnKafkaNames() {
        return switch (this) {
            case USE_GROUP, DESCRIBE_GROUP, DELETE_GROUP, USE_TRANSACTIONAL_ID, DESCRIBE_TRANSACTIONAL_ID -> true;
            default -> false;
        };
    }

    static Optional<Right> named(String key) {
        return Optional.ofNullable(BY_KEY.get(key));
    }
}
