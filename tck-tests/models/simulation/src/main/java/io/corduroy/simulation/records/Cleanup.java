package io.corduroy.simulation.records;

/**
 * What a stream may remove, by Kafka's topic configs.
 *
 * @param lagUs {@code min.compaction.lag.ms}
 * @param tombstoneUs {@code delete.retention.ms}
 * @param retentionUs {@code retention.ms}; {@link #NEVER} also with {@code cleanup.policy=compact}
 */
public record Cleanup(boolean compacts, long lagUs, long tombstoneUs, long retentionUs) {

    /** Longer than any run. */
    public static final long NEVER = 86_400_000_000L;

    /** The lag that the manual promises whatever the setting says. */
    public static final long LEAST_LAG_US = 5_000_000;

    public static final Cleanup NONE = new Cleanup(false, 0, NEVER, NEVER);
}
