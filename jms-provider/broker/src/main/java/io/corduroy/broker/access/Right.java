package io.corduroy.broker.access;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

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
    ADMIN;

    private final String key = name().toLowerCase(Locale.ROOT);

    /** The name in commands and in the log. */
    public String key() {
        return key;
    }

    /** Whether it is granted without a destination pattern. */
    public boolean isClusterWide() {
        return this == MONITOR || this == RECOVER || this == ADMIN;
    }

    static Optional<Right> named(String key) {
        return Arrays.stream(values()).filter(right -> right.key().equals(key)).findFirst();
    }
}
