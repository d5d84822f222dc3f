package io.corduroy.broker.lane;

import io.corduroy.broker.record.MalformedRecordException;
import io.corduroy.broker.record.Varints;
import java.nio.ByteBuffer;

/** Reads a column of {@link ChunkCodec} without expanding its runs. The requested indexes must not decrease. */
final class ColumnCursor {

    private final ByteBuffer runs;
    private long value;
    private int runEnd;
    /** The sum of the cells below {@link #runEnd}. */
    private long sum;

    /** Checks a column and moves the buffer past it. A column that is not stored has only zeros. */
    ColumnCursor(ByteBuffer in, int count, boolean stored) {
        runs = in.duplicate();
        runEnd = stored ? 0 : count;
        int left = count - runEnd;
        while (left > 0) {
            Varints.getZigzag(in);
            int length = Varints.getInt(in);
            if (length == 0 || length > left) {
                throw new MalformedRecordException("a run of " + length + " cells where " + left + " are left");
            }
            left -= length;
        }
    }

    long at(int i) {
        while (i >= runEnd) {
            value = Varints.getZigzag(runs);
            int length = Varints.getInt(runs);
            runEnd += length;
            sum += value * length;
        }
        return value;
    }

    /** The sum of the cells up to and including an index. */
    long sumAt(int i) {
        long cell = at(i);
        return sum - cell * (runEnd - 1 - i);
    }

    /** The index after the run that was read last. */
    int runEnd() {
        return runEnd;
    }
}
