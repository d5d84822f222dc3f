package io.corduroy.protocol.destination;

import java.util.Arrays;
import java.util.Optional;

/** What happens to a send when a destination or subscription is at its limit. */
public enum OverflowPolicy {
    /** The send fails. */
    REJECT("reject"),
    /** The producer waits until there is room. */
    BLOCK("block"),
    /** The send succeeds, and the oldest message that no consumer holds is discarded. */
    DROP_OLDEST("drop-oldest");

    private final String key;

    OverflowPolicy(String key) {
        this.key = key;
    }

    /** The name in settings. */
    public String key() {
        return key;
    }

    static Optional<OverflowPolicy> named(String key) {
        return Arrays.stream(values()).filter(each -> each.key.equals(key)).findFirst();
    }
}
