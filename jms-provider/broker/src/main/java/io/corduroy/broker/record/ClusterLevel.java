package io.corduroy.broker.record;

import io.corduroy.protocol.DestinationSettings;
import java.util.Map;
import java.util.Set;

/**
 * Which records and destination settings a log may contain. A replica stops at a record that it cannot read, so a partition
 * writes nothing above the level that its log records, and records a level only when every node can read it.
 */
public final class ClusterLevel {
    /** The level of a log without a {@link RecordType#LEVEL_RAISED} record. */
    public static final int L1 = 1;

    /** Adds the record types from {@link RecordType#LEVEL_RAISED} on, and checkpoint state version 2. */
    public static final int L2 = 2;

    /** The highest level that this build reads and writes. */
    public static final int NEWEST = L2;

    private static final Set<String> LEVEL_1_SETTINGS = Set.of(
            "max-deliveries",
            "redelivery-delay",
            "redelivery-backoff",
            "redelivery-max-delay",
            "dead-letter-queue",
            "expiry-queue",
            "exclusive",
            "durability",
            "max-messages",
            "max-bytes",
            "retention-time",
            "retention-size",
            "duplicate-ids",
            "partitions");

    private ClusterLevel() {}

    /** The level that introduced a record type. */
    public static int ofRecord(int type) {
        return type < RecordType.LEVEL_RAISED ? L1 : L2;
    }

    /** The level that introduced a destination setting. */
    public static int ofSetting(String key) {
        return LEVEL_1_SETTINGS.contains(key) ? L1 : L2;
    }

    /** Removes the settings that level 1 does not know, as far as they have their default values. */
    public static void removeNewerDefaults(Map<String, String> settings) {
        DestinationSettings.DEFAULTS.toMap().forEach((key, value) -> {
            if (ofSetting(key) > L1) {
                settings.remove(key, value);
            }
        });
    }

    /** The error text for a request that needs a higher level than the cluster has. */
    public static String required(String feature, int level) {
        return feature + " requires cluster level " + level
                + "; upgrade all nodes, then run \"corduroy cluster upgrade\"";
    }
}
