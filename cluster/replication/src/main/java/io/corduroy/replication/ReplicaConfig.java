package io.corduroy.replication;

/**
 * The settings of a replica, equal on all nodes.
 *
 * @param leaseNs how long a leader may serve after sending a request that a quorum responded to; a voter grants no vote
 *     for slightly longer after hearing from a leader
 * @param heartbeatNs heartbeat interval, well below the lease
 * @param windowBytes limit on unacknowledged bytes per follower; one that rejects requests gets less for a while
 * @param maxAppendBytes size limit of an append request, which holds at least one batch
 * @param keepBytes how much of the log is retained for a lagging replica; one that lags more gets a full copy
 * @param copyBytesPerSecond rate limit for full copies, shared by the replicas of one node
 * @param acknowledgesWritten whether the replica acknowledges batches before fsync; this may differ between nodes. Such a
 *     replica must take a new disk ID after a power loss
 * @param tuning the thresholds, which only tests change
 */
public record ReplicaConfig(
        long leaseNs,
        long heartbeatNs,
        int windowBytes,
        int maxAppendBytes,
        long keepBytes,
        long copyBytesPerSecond,
        boolean acknowledgesWritten,
        ReplicaTuning tuning) {

    /** @throws IllegalArgumentException if two settings conflict */
    public ReplicaConfig {
        if (heartbeatNs <= 0 || leaseNs < 3 * heartbeatNs) {
            throw new IllegalArgumentException(
                    "leaseNs (" + leaseNs + ") must be at least three times heartbeatNs (" + heartbeatNs + ")");
        }
        if (maxAppendBytes <= 0 || windowBytes < maxAppendBytes) {
            throw new IllegalArgumentException(
                    "windowBytes (" + windowBytes + ") must be at least maxAppendBytes (" + maxAppendBytes + ")");
        }
    }

    /**
     * The defaults: lease 800 ms, heartbeat 100 ms, window 16 MiB, requests of 1 MiB, 256 MiB retained, and full copies
     * at 64 MiB/s.
     */
    public static ReplicaConfig standard() {
        return new ReplicaConfig(
                800_000_000L, 100_000_000L, 16 << 20, 1 << 20, 256 << 20, 64 << 20, false, ReplicaTuning.DEFAULTS);
    }

    /** These settings with another retention and copy rate for lagging replicas. */
    public ReplicaConfig withCopying(long keep, long bytesPerSecond) {
        return new ReplicaConfig(
                leaseNs, heartbeatNs, windowBytes, maxAppendBytes, keep, bytesPerSecond, acknowledgesWritten, tuning);
    }

    /** These settings for a replica that acknowledges before fsync. */
    public ReplicaConfig vouchingForWritten() {
        return new ReplicaConfig(
                leaseNs, heartbeatNs, windowBytes, maxAppendBytes, keepBytes, copyBytesPerSecond, true, tuning);
    }

    /** Resend interval for copy offers and chunk requests. */
    long repeatCopyNs() {
        return 3 * leaseNs;
    }

    /** Delay after a failed copy, which may have filled the disk. */
    long retryCopyNs() {
        return 40 * leaseNs;
    }

    /** Timeout of an idle copy offer. It is long because a follower is silent while it opens the copied log. */
    long copyTimeoutNs() {
        return 150 * leaseNs;
    }

    /** The rest of a longer gap between a leader's ticks or requests is a pause of its process. */
    long longestGapNs() {
        return 2 * heartbeatNs;
    }

    /** How long a voter honors a lease. Its clock may run an eighth faster than the leader's. */
    long boundNs() {
        return leaseNs + leaseNs / 8;
    }
}
