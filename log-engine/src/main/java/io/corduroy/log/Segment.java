package io.corduroy.log;

/** The state of one segment, used on the owner's thread. */
final class Segment {
    final long base;
    final long sizeBytes;
    final SegmentFile file;
    /** The spare file that the flush renames; empty if it must create the file. */
    final String spareName;

    long end;
    long live;
    long total;
    boolean sealed;
    /** Whether the file has its final name; only then can it be read, listed in a checkpoint or deleted. */
    boolean placed;
    /** Whether it has unsynced writes. */
    boolean dirty;
    /** Whether the flush may create a {@link SparseSegment} for it. */
    boolean mayBeSparse;

    int pendingReads;

    Segment(long base, long sizeBytes, SegmentFile file, String spareName) {
        this.base = base;
        this.sizeBytes = sizeBytes;
        this.file = file;
        this.spareName = spareName;
        this.end = base;
    }

    long remaining() {
        return base + sizeBytes - end;
    }

    /** Whether it is sealed, fully applied and without live records. */
    boolean isDead(long appliedPosition) {
        return sealed && live == 0 && end <= appliedPosition;
    }

    SegmentInfo info() {
        return new SegmentInfo(base, end, sizeBytes, live, total, sealed);
    }
}
