package io.corduroy.broker.record;

import io.corduroy.protocol.destination.DestinationSettings;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Which records and destination settings a log may contain. A replica stops at a record that it cannot read, so a partition
 * writes nothing above the level that its log records, and records a level only when every node can read it.
 */
public final class ClusterLevel {
    /** The level of a log without a {@link RecordType#LEVEL_RAISED} record. */
    public static final int L1 = 1;

    /** Adds the record types from {@link RecordType#LEVEL_RAISED} on, and checkpoint state version 2. */
    public static final int L2 = 2;

    /** Adds the records of restores, mirrors, atomic operations, compaction and Kafka transactions, and checkpoint state version 3. */
    public static final int L3 = 3;

    /** Adds the owners of Kafka groups, the limit of duplicate IDs, and checkpoint state version 4. */
    public static final int L4 = 4;

    /** Adds stored users, bindings, idle times, the members of Kafka groups, and checkpoint state version 5. */
    public static final int L5 = 5;

    /** Adds changes to delayed messages, split logs, resend IDs by user, and checkpoint state version 6. */
    public static final int L6 = 6;

    /** Adds changes to selectors, large Kafka batches, the sources of settings, and checkpoint state version 7. */
    public static final int L7 = 7;

    /** The level of 0.8.0. Has checkpoint state version 8, with byte totals. */
    public static final int L8 = 8;

    /** Not yet released: new record types and settings go here. Has checkpoint state version 9, with earlier epochs and deleted sources. */
    public static final int L9 = 9;

    /** The highest level that this build reads and writes. */
    public static final int NEWEST = L9;

    private ClusterLevel() {}

    /** The level that introduced a record type. An unlisted type is above every level, so it cannot be written. */
    public static int ofRecord(int type) {
        return switch (type) {
            case 34, 35, 40, 41, 42, 43, 60, 61, 62, 70, 71, 72, 73, 74, 80, 81, 82 -> L2;
            case 90, 96, 97, 98, 100, 101, 102, 103, 104, 106, 107, 108, 109, 110 -> L3;
            case 113, 114, 117, 118, 119, 120, 121, 122, 123, 125, 126 -> L3;
            case RecordType.GROUP_OWNER, RecordType.DUPLICATE_ID_LIMIT -> L4;
            case RecordType.GROUP_MEMBERS -> L5;
            case RecordType.DELAYED_CHANGED, RecordType.SPLIT -> L6;
            case RecordType.SELECTOR_CHANGED -> L7;
            case RecordType.HEADER_COPIED -> L8;
            case RecordType.REDELIVERY_MARK_RAISED -> L9;
            default -> type < RecordType.LEVEL_RAISED ? L1 : NEWEST + 1;
        };
    }

    /** The level that introduced a destination setting. An unlisted key belongs to the newest. */
    public static int ofSetting(String key) {
        return switch (key) {
            case "max-deliveries", "redelivery-delay", "redelivery-backoff", "redelivery-max-delay" -> L1;
            case "dead-letter-queue", "expiry-queue", "exclusive", "durability", "max-messages", "max-bytes" -> L1;
            case "retention-time", "retention-size", "duplicate-ids", "partitions" -> L1;
            case "paused", "layout", "stream" -> L2;
            case "redelivery-blocking", "overflow", "subscription-limits", "kafka-configs" -> L3;
            case "compact", "compaction-lag", "tombstone-retention" -> L3;
            case "discard-when-full" -> L4;
            case "dead-letter-non-persistent", "delete-after-idle", "subscription-idle-time", "bound" -> L5;
            case SettingOrigins.KEY -> L7;
            default -> NEWEST;
        };
    }

    /** Removes the settings that the level does not know, if they have their default values. */
    public static void removeNewerDefaults(Map<String, String> settings, int level) {
        DestinationSettings.DEFAULTS.toMap().forEach((key, value) -> {
            if (ofSetting(key) > level) {
                settings.remove(key, value);
            }
        });
    }

    /** The error text for the first setting that the level does not know, unless it has its default value. */
    public static Optional<String> problemOf(Map<String, String> settings, int level) {
        Map<String, String> rest = new TreeMap<>(settings);
        removeNewerDefaults(rest, level);
        return rest.keySet().stream()
                .filter(key -> ofSetting(key) > level)
                .findFirst()
                .map(key -> required("setting " + key, ofSetting(key)));
    }

    /** The error text for a request that needs a higher level than the cluster has. */
    public static String required(String feature, int level) {
        return feature + " requires cluster level " + level
                + "; upgrade all nodes, then run \"corduroy cluster upgrade\"";
    }
}
