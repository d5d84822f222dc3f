package io.corduroy.broker;

import io.corduroy.broker.port.PartitionSettings;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.log.Durability;
import io.corduroy.log.LogConfig;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSettings;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The settings of a partition.
 *
 * @param durability what the confirmation of a persistent send waits for
 * @param autoCreate whether destinations are created when a client opens them
 * @param maxMessageBytes maximum size of a message or chunk in one frame
 * @param maxBodyBytes maximum body size, including large messages
 * @param maxPendingBytes appended and not yet committed bytes beyond which sends wait
 * @param graceMs how long a resumable client may take to reconnect after a lost link or a restart
 * @param readAheadBytes size of a sequential backlog read
 * @param checkpointBytes minimum log growth between checkpoints, which a restart has to replay
 * @param relocationBytesPerSecond read rate limit for relocating the live records of old segments; 0 disables it
 * @param laneMemoryBytes heap for the index of waiting messages, at least 8 bytes each; beyond it, the middle of a
 *     backlog's index is paged to disk
 * @param entriesPerChunk index entries that are paged together; a power of two up to 4,096
 * @param newDestinations the initial settings of a destination; they are logged, so that all replicas and restarts
 *     agree
 * @param memoryBytes the partition's heap budget, from which all limits on client-driven memory derive
 * @param exemptFromDefaultRetention the topics for which no retention time is a choice, and holds for a new stream too
 * @param settingSources by key, the part of the configuration that gives a destination a setting: "defaults", or "rule" and its pattern
 * @param tuning the thresholds, which only tests change
 */
public record BrokerConfig(
        Durability durability,
        boolean autoCreate,
        int maxMessageBytes,
        long maxBodyBytes,
        long maxPendingBytes,
        long graceMs,
        int readAheadBytes,
        long checkpointBytes,
        long relocationBytesPerSecond,
        long laneMemoryBytes,
        int entriesPerChunk,
        Function<DestinationName, DestinationSettings> newDestinations,
        long memoryBytes,
        Predicate<DestinationName> exemptFromDefaultRetention,
        Function<DestinationName, Map<String, String>> settingSources,
        Tuning tuning)
        implements PartitionSettings {

    /** The default settings, which match {@link LogConfig#durable()}. */
    public static BrokerConfig defaults() {
        return new BrokerConfig(
                Durability.FSYNCED,
                true,
                (4 << 20) - (64 << 10),
                4L << 30,
                64L << 20,
                10_000,
                256 << 10,
                64L << 20,
                32L << 20,
                32L << 20,
                4_096,
                name -> DestinationSettings.DEFAULTS,
                1L << 30,
                name -> false,
                name -> Map.of(),
                Tuning.DEFAULTS);
    }

    /**
     * Checks that the largest allowed message fits into a log record.
     *
     * @throws IllegalArgumentException if {@code maxMessageBytes} plus the record header, original or relocated, does
     *     not fit
     */
    void requireFit(LogConfig log) {
        if (maxMessageBytes + RECORD_HEAD_BYTES > log.maxRecordBytes()) {
            throw new IllegalArgumentException("maxMessageBytes is " + maxMessageBytes
                    + ", but a record of the log has " + log.maxRecordBytes() + " bytes (maxRecordBytes) of which "
                    + RECORD_HEAD_BYTES + " are for its head: allow shorter messages or longer records");
        }
    }

    /** Returns a builder with the {@linkplain #defaults() defaults}. */
    public static Builder builder() {
        return defaults().toBuilder();
    }

    /** Returns a builder with these settings. */
    public Builder toBuilder() {
        return new Builder(this);
    }

    /** A builder; each method sets the component of the same name. */
    public static final class Builder {
        private Durability durability;
        private boolean autoCreate;
        private int maxMessageBytes;
        private long maxBodyBytes;
        private long maxPendingBytes;
        private long graceMs;
        private int readAheadBytes;
        private long checkpointBytes;
        private long relocationBytesPerSecond;
        private long laneMemoryBytes;
        private int entriesPerChunk;
        private long memoryBytes;
        private Function<DestinationName, DestinationSettings> newDestinations;
        private Predicate<DestinationName> exemptFromDefaultRetention;
        private Function<DestinationName, Map<String, String>> settingSources;
        private Tuning tuning;

        private Builder(BrokerConfig from) {
            durability = from.durability;
            autoCreate = from.autoCreate;
            maxMessageBytes = from.maxMessageBytes;
            maxBodyBytes = from.maxBodyBytes;
            maxPendingBytes = from.maxPendingBytes;
            graceMs = from.graceMs;
            readAheadBytes = from.readAheadBytes;
            checkpointBytes = from.checkpointBytes;
            relocationBytesPerSecond = from.relocationBytesPerSecond;
            laneMemoryBytes = from.laneMemoryBytes;
            entriesPerChunk = from.entriesPerChunk;
            memoryBytes = from.memoryBytes;
            newDestinations = from.newDestinations;
            exemptFromDefaultRetention = from.exemptFromDefaultRetention;
            settingSources = from.settingSources();
            tuning = from.tuning();
        }

        public Builder durability(Durability value) {
            durability = value;
            return this;
        }

        public Builder autoCreate(boolean value) {
            autoCreate = value;
            return this;
        }

        public Builder maxMessageBytes(int value) {
            maxMessageBytes = value;
            return this;
        }

        public Builder maxBodyBytes(long value) {
            maxBodyBytes = value;
            return this;
        }

        public Builder maxPendingBytes(long value) {
            maxPendingBytes = value;
            return this;
        }

        public Builder graceMs(long value) {
            graceMs = value;
            return this;
        }

        public Builder readAheadBytes(int value) {
            readAheadBytes = value;
            return this;
        }

        public Builder checkpointBytes(long value) {
            checkpointBytes = value;
            return this;
        }

        public Builder relocationBytesPerSecond(long value) {
            relocationBytesPerSecond = value;
            return this;
        }

        public Builder laneMemoryBytes(long value) {
            laneMemoryBytes = value;
            return this;
        }

        public Builder entriesPerChunk(int value) {
            entriesPerChunk = value;
            return this;
        }

        public Builder newDestinations(Function<DestinationName, DestinationSettings> value) {
            newDestinations = value;
            return this;
        }

        public Builder memoryBytes(long value) {
            memoryBytes = value;
            return this;
        }

        public Builder exemptFromDefaultRetention(Predicate<DestinationName> value) {
            exemptFromDefaultRetention = value;
            return this;
        }

        public Builder settingSources(Function<DestinationName, Map<String, String>> value) {
            settingSources = value;
            return this;
        }

        public Builder tuning(Tuning value) {
            tuning = value;
            return this;
        }

        /** Builds the configuration. */
        public BrokerConfig build() {
            return new BrokerConfig(
                    durability,
                    autoCreate,
                    maxMessageBytes,
                    maxBodyBytes,
                    maxPendingBytes,
                    graceMs,
                    readAheadBytes,
                    checkpointBytes,
                    relocationBytesPerSecond,
                    laneMemoryBytes,
                    entriesPerChunk,
                    newDestinations,
                    memoryBytes,
                    exemptFromDefaultRetention,
                    settingSources,
                    tuning);
        }
    }
}
