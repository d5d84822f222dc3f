package io.corduroy.log;

/**
 * Immutable settings of one log. Start from {@link #durable()} or {@link #transientLog()}.
 *
 * @param segmentBytes size of a segment file
 * @param firstSegmentBytes size of a new log's first segment, smaller so that startup need not zero a large file
 * @param maxBatchBytes batch size limit; a longer record gets a separate batch. Reading a record reads its whole batch,
 *     so small batches make interleaved lanes cheap to read. A flush takes many batches, so large ones save no fsync
 * @param maxRecordBytes longest record
 * @param alignmentBytes batches end at multiples of this: 1 wastes nothing, 4096 suits a device that may corrupt a
 *     block while rewriting it
 * @param tailCacheBytes cache for recently appended batches; unflushed or unapplied ones may exceed it
 * @param readCacheBytes cache for recently read batches
 * @param maxUnwrittenBytes unwritten bytes above which {@link PartitionLog#admission()} is {@link Admission#BUSY}
 * @param maxFlushBytes size limit of a flush, which takes at least one batch
 * @param writeBehindBytes a flush is offered only when more than this waits; 0 unless the log is transient
 * @param spareSegments segments prepared ahead of use
 * @param maxSpareSegments deleted segments kept for reuse
 * @param reserveBytes space for a full disk: the reserve segments hold at least this much, and below this much other
 *     prepared space {@link PartitionLog#admission()} is no longer {@link Admission#OPEN}
 * @param relocateBelowShare sealed segments with a smaller share of live records are candidates for relocation
 * @param diskFullRetryMs pause between attempts to prepare a segment on a full disk
 * @param isTransient nothing is fsynced or checkpointed, and opening empties the directory
 * @param tuning the thresholds, which only tests change
 */
public record LogConfig(
        long segmentBytes,
        long firstSegmentBytes,
        int maxBatchBytes,
        int maxRecordBytes,
        int alignmentBytes,
        long tailCacheBytes,
        long readCacheBytes,
        long maxUnwrittenBytes,
        int maxFlushBytes,
        long writeBehindBytes,
        int spareSegments,
        int maxSpareSegments,
        long reserveBytes,
        double relocateBelowShare,
        long diskFullRetryMs,
        boolean isTransient,
        LogTuning tuning) {

    private static final long MIB = 1 << 20;
    private static final int MAX_RESERVE_SEGMENTS = 4;

    /** @throws IllegalArgumentException if a setting is out of range or conflicts with another */
    public LogConfig {
        require(
                maxRecordBytes >= 1 && maxRecordBytes <= 16 * MIB,
                "maxRecordBytes must be from 1 to 16 MiB: " + maxRecordBytes);
        require(
                maxBatchBytes >= 64 && maxBatchBytes <= 16 * MIB,
                "maxBatchBytes must be from 64 to 16 MiB: " + maxBatchBytes);
        require(
                alignmentBytes >= 1 && alignmentBytes <= 65_536 && Integer.bitCount(alignmentBytes) == 1,
                "alignmentBytes must be a power of two up to 65536: " + alignmentBytes);
        long longest = longestBatchBytes(maxRecordBytes, alignmentBytes);
        require(
                firstSegmentBytes >= longest && segmentBytes >= longest && segmentBytes <= 1024 * MIB,
                "segmentBytes (" + segmentBytes + ") and firstSegmentBytes (" + firstSegmentBytes + ") must be from "
                        + longest + ", for one record of maxRecordBytes, to 1 GiB");
        require(
                firstSegmentBytes <= segmentBytes
                        && firstSegmentBytes % alignmentBytes == 0
                        && segmentBytes % alignmentBytes == 0,
                "firstSegmentBytes must be at most segmentBytes, both multiples of alignmentBytes");
        require(tailCacheBytes >= 0 && readCacheBytes >= 0, "cache sizes must not be negative");
        require(
                maxUnwrittenBytes > writeBehindBytes && writeBehindBytes >= 0,
                "maxUnwrittenBytes must exceed writeBehindBytes, which must not be negative");
        require(maxFlushBytes > 0, "maxFlushBytes must be positive: " + maxFlushBytes);
        require(
                spareSegments >= 1 && maxSpareSegments >= spareSegments,
                "spareSegments must be from 1 to maxSpareSegments");
        require(
                reserveBytes >= 0 && reserveBytes < segmentBytes,
                "reserveBytes must be from 0 to less than segmentBytes: " + reserveBytes);
        require(
                relocateBelowShare >= 0 && relocateBelowShare <= 1,
                "relocateBelowShare must be from 0 to 1: " + relocateBelowShare);
        require(diskFullRetryMs >= 0, "diskFullRetryMs must not be negative: " + diskFullRetryMs);
    }

    /** Defaults for a durable log. */
    public static LogConfig durable() {
        return new LogConfig(
                64 * MIB,
                8 * MIB,
                16 << 10,
                (int) (4 * MIB),
                1,
                32 * MIB,
                32 * MIB,
                32 * MIB,
                (int) (8 * MIB),
                0,
                1,
                4,
                16 * MIB,
                0.2,
                1_000,
                false,
                LogTuning.DEFAULTS);
    }

    /** Defaults for a log that is empty after a restart. It never fsyncs and does not write short-lived records. */
    public static LogConfig transientLog() {
        return new LogConfig(
                8 * MIB,
                8 * MIB,
                16 << 10,
                (int) (4 * MIB),
                1,
                32 * MIB,
                32 * MIB,
                48 * MIB,
                (int) (8 * MIB),
                16 * MIB,
                1,
                1,
                0,
                0.2,
                1_000,
                true,
                LogTuning.DEFAULTS);
    }

    public LogConfig withSegmentBytes(long segment, long first) {
        Builder builder = new Builder();
        builder.segmentBytes = segment;
        builder.firstSegmentBytes = first;
        builder.reserveBytes = Math.min(reserveBytes, segment / 4);
        return builder.build();
    }

    public LogConfig withMaxBatchBytes(int batch, int record) {
        Builder builder = new Builder();
        builder.maxBatchBytes = batch;
        builder.maxRecordBytes = record;
        return builder.build();
    }

    public LogConfig withAlignmentBytes(int alignment) {
        Builder builder = new Builder();
        builder.alignmentBytes = alignment;
        return builder.build();
    }

    public LogConfig withCacheBytes(long tail, long read) {
        Builder builder = new Builder();
        builder.tailCacheBytes = tail;
        builder.readCacheBytes = read;
        return builder.build();
    }

    public LogConfig withFlush(long maxUnwritten, int maxFlush, long writeBehind) {
        Builder builder = new Builder();
        builder.maxUnwrittenBytes = maxUnwritten;
        builder.maxFlushBytes = maxFlush;
        builder.writeBehindBytes = writeBehind;
        return builder.build();
    }

    public LogConfig withSpares(int prepared, int kept, long reserve) {
        Builder builder = new Builder();
        builder.spareSegments = prepared;
        builder.maxSpareSegments = kept;
        builder.reserveBytes = reserve;
        return builder.build();
    }

    public LogConfig withRelocateBelowShare(double share) {
        Builder builder = new Builder();
        builder.relocateBelowShare = share;
        return builder.build();
    }

    public LogConfig withTuning(LogTuning thresholds) {
        Builder builder = new Builder();
        builder.tuning = thresholds;
        return builder.build();
    }

    /** A mutable copy of the settings that the {@code with…} methods can change. */
    private final class Builder {
        long segmentBytes = segmentBytes();
        long firstSegmentBytes = firstSegmentBytes();
        int maxBatchBytes = maxBatchBytes();
        int maxRecordBytes = maxRecordBytes();
        int alignmentBytes = alignmentBytes();
        long tailCacheBytes = tailCacheBytes();
        long readCacheBytes = readCacheBytes();
        long maxUnwrittenBytes = maxUnwrittenBytes();
        int maxFlushBytes = maxFlushBytes();
        long writeBehindBytes = writeBehindBytes();
        int spareSegments = spareSegments();
        int maxSpareSegments = maxSpareSegments();
        long reserveBytes = reserveBytes();
        double relocateBelowShare = relocateBelowShare();
        LogTuning tuning = tuning();

        LogConfig build() {
            return new LogConfig(
                    segmentBytes,
                    firstSegmentBytes,
                    maxBatchBytes,
                    maxRecordBytes,
                    alignmentBytes,
                    tailCacheBytes,
                    readCacheBytes,
                    maxUnwrittenBytes,
                    maxFlushBytes,
                    writeBehindBytes,
                    spareSegments,
                    maxSpareSegments,
                    reserveBytes,
                    relocateBelowShare,
                    diskFullRetryMs,
                    isTransient,
                    tuning);
        }
    }

    /** Room that a batch with one record needs in a segment. */
    static long longestBatchBytes(int recordBytes, int alignmentBytes) {
        long bytes = BatchFormat.HEADER_BYTES + BatchFormat.varintBytes(recordBytes) + (long) recordBytes;
        return (bytes + alignmentBytes - 1) / alignmentBytes * alignmentBytes;
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    /** The limit for the results of a {@link BatchDecoder}, in addition to the read cache. */
    public long decodedCacheBytes() {
        return readCacheBytes / 2;
    }

    /** Size of a reserve segment, which any record fits into. */
    public long reserveSegmentBytes() {
        return longestBatchBytes((int) Math.max(maxRecordBytes, reserveBytes / MAX_RESERVE_SEGMENTS), alignmentBytes);
    }

    /**
     * How many reserve segments are kept ready. It takes two to recycle one while the other is written. There are none
     * if their size would not tell them from other segments.
     */
    public int reserveSegments() {
        long each = reserveSegmentBytes();
        if (isTransient || reserveBytes == 0 || each >= segmentBytes || each == firstSegmentBytes) {
            return 0;
        }
        return (int) Math.max(2, (reserveBytes + each - 1) / each);
    }

    /** The least space that is set aside for checkpoints on a full disk. */
    public long checkpointReserveBytes() {
        return Math.max(reserveBytes / 4, Math.min(64 << 10, segmentBytes / 4));
    }
}
