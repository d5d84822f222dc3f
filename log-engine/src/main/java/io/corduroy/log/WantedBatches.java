package io.corduroy.log;

/**
 * Some batches of a log for one read. Their lengths are estimates, and wrong ones cost only time. Immutable.
 */
public final class WantedBatches {
    private final long[] positions;
    private final int averageBytes;
    private final int shortBytes;

    /**
     * @param positions ascending, at least one
     * @param averageBytes their average length; 0 if unknown
     * @param shortBytes a length that few of them are below; 0 if unknown
     */
    public WantedBatches(long[] positions, int averageBytes, int shortBytes) {
        this.positions = positions.clone();
        this.averageBytes = averageBytes;
        this.shortBytes = shortBytes;
    }

    public int count() {
        return positions.length;
    }

    public long position(int index) {
        return positions[index];
    }

    /** Whether it pays to read a part of a log whole: two thirds of it are wanted. */
    public static boolean isDense(long wantedBytes, long spanBytes) {
        return 3 * wantedBytes >= 2 * spanBytes;
    }

    /** The last batch that shares a system call with the given one. */
    int lastOfRun(int first, long endPosition) {
        int last = first;
        while (last + 1 < positions.length
                && positions[last + 1] < endPosition
                && isDense((last + 1L - first) * averageBytes, positions[last + 1] - positions[first])) {
            last++;
        }
        return last;
    }

    /** Where the system call for a run ends. If its last batch is longer, a second call reads the rest. */
    long endOfRun(int last) {
        long end = positions[last] + shortBytes + shortBytes / 8;
        return last + 1 < positions.length ? Math.min(end, positions[last + 1]) : end;
    }
}
