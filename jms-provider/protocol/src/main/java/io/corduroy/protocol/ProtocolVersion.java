package io.corduroy.protocol;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;

/** The protocol versions that this build supports; {@code decisions/0001-frames.md} says when to add one. */
public final class ProtocolVersion {

    /** Version 1. */
    public static final int V1 = 1;

    /** Version 2. */
    public static final int V2 = 2;

    /** Version 3. */
    public static final int V3 = 3;

    /** Version 4. */
    public static final int V4 = 4;

    /** Version 5. */
    public static final int V5 = 5;

    /** Version 6. */
    public static final int V6 = 6;

    /** Version 7. */
    public static final int V7 = 7;

    /** Version 8. */
    public static final int V8 = 8;

    /** Version 9, not yet released: new frames, fields and settings go here. */
    public static final int V9 = 9;

    /** The oldest supported version, that of the previous release. */
    public static final int OLDEST = V8;

    /** The newest supported version. */
    public static final int NEWEST = V9;

    private static final Set<String> V1_SETTINGS = Set.of(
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
    private static final Set<String> V2_SETTINGS = Set.of("paused", "layout", "stream");
    private static final Set<String> V3_SETTINGS = Set.of(
            "redelivery-blocking",
            "overflow",
            "subscription-limits",
            "compact",
            "compaction-lag",
            "tombstone-retention",
            "kafka-configs");
    private static final Set<String> V4_SETTINGS = Set.of("discard-when-full");
    private static final Set<String> V5_SETTINGS =
            Set.of("dead-letter-non-persistent", "delete-after-idle", "subscription-idle-time", "bound");
    private static final Set<String> V6_SETTINGS = Set.of();
    private static final Set<String> V7_SETTINGS = Set.of();
    private static final Set<String> V8_SETTINGS = Set.of();
    private static final Set<String> V9_SETTINGS = Set.of();

    /** The keys of the destination settings that each version added, oldest version first. */
    static final List<Set<String>> ADDED_SETTINGS = List.of(
            V1_SETTINGS,
            V2_SETTINGS,
            V3_SETTINGS,
            V4_SETTINGS,
            V5_SETTINGS,
            V6_SETTINGS,
            V7_SETTINGS,
            V8_SETTINGS,
            V9_SETTINGS);

    private ProtocolVersion() {}

    /**
     * Negotiates the newest version that both sides support.
     *
     * @param peerOldest the peer's oldest version
     * @param peerNewest the peer's newest version
     * @return empty if there is none in common
     */
    public static OptionalInt choose(int peerOldest, int peerNewest) {
        return choose(OLDEST, NEWEST, peerOldest, peerNewest);
    }

    /** Negotiates between any two version ranges. */
    static OptionalInt choose(int ownOldest, int ownNewest, int peerOldest, int peerNewest) {
        int newest = Math.min(ownNewest, peerNewest);
        return newest >= Math.max(ownOldest, peerOldest) ? OptionalInt.of(newest) : OptionalInt.empty();
    }

    /** The version that introduced a {@link DestinationSetting}. Keys that no earlier version knows belong to the newest. */
    public static int ofSetting(String key) {
        int version = V1;
        while (version < NEWEST && !ADDED_SETTINGS.get(version - V1).contains(key)) {
            version++;
        }
        return version;
    }

    /** Removes the destination settings that are newer than the version and have their default values. */
    public static void removeNewerDefaults(Map<String, String> settings, int version) {
        DestinationSettings.DEFAULTS.toMap().forEach((key, value) -> {
            if (ofSetting(key) > version) {
                settings.remove(key, value);
            }
        });
    }
}
