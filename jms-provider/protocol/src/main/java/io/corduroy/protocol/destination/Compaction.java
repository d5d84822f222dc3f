package io.corduroy.protocol.destination;

import java.util.Arrays;
import java.util.Optional;

/**
 * The compaction settings of a stream.
 *
 * @param policy whether the stream is compacted
 * @param lagMs how long after its arrival a message takes no part in compaction
 * @param tombstoneRetentionMs how long a tombstone stays after the older values of its key were removed
 */
public record Compaction(Policy policy, long lagMs, long tombstoneRetentionMs) {

    /** No compaction, with the default times. */
    public static final Compaction DEFAULTS = new Compaction(Policy.OFF, 0, 86_400_000);

    /** What removes messages from a stream. */
    public enum Policy {
        /** Only the retention limits. */
        OFF("false"),
        /** Only compaction; the retention limits have no effect. */
        ON("true"),
        /** Both. The retention limits also remove the newest value of a key. */
        WITH_RETENTION("with-retention");

        private final String key;

        Policy(String key) {
            this.key = key;
        }

        /** The value of the setting {@code compact}. */
        public String key() {
            return key;
        }

        static Optional<Policy> named(String key) {
            return Arrays.stream(values()).filter(each -> each.key.equals(key)).findFirst();
        }
    }

    /** Whether superseded messages are removed. */
    public boolean isOn() {
        return policy != Policy.OFF;
    }
}
