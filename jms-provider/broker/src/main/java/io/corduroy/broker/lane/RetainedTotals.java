package io.corduroy.broker.lane;

/** Running totals of the entries that a lane keeps only for retention, and of those whose length is not known. */
final class RetainedTotals {
    long retainedCount;
    long retainedBytes;
    long unmeasuredCount;
    /** No retained entry below is unmeasured. */
    private long unmeasuredFrom;

    void onAppended(long lengthBytes, int needers, int count) {
        unmeasuredCount += lengthBytes == 0 ? count : 0;
        if (needers == 0) {
            retainedCount += count;
            retainedBytes += count * lengthBytes;
        }
    }

    void onDiscarded(long lengthBytes, int references) {
        if (references == 1) {
            retainedCount--;
            retainedBytes -= lengthBytes;
        }
        unmeasuredCount -= lengthBytes == 0 ? 1 : 0;
    }

    void onRetained(long lengthBytes) {
        retainedCount++;
        retainedBytes += lengthBytes;
    }

    long nextUnmeasured(Lane lane, long from) {
        if (unmeasuredCount == 0) {
            return -1;
        }
        long lowest = Math.max(lane.retainedFrom(), unmeasuredFrom);
        long sequence = lane.nextRetained(Math.max(from, lowest));
        while (sequence >= 0 && lane.lengthOf(sequence) > 0) {
            sequence = lane.nextRetained(sequence + 1);
        }
        if (from <= lowest) {
            unmeasuredFrom = sequence < 0 ? lane.nextSequence() : sequence;
        }
        return sequence;
    }

    void measure(Lane lane, long sequence, long lengthBytes) {
        LaneChunk chunk = lane.isRetained(sequence) ? lane.chunkWith(sequence) : null;
        if (chunk == null) {
            return;
        }
        int i = chunk.indexOf(sequence);
        if (chunk.lengthBytes(i) == 0 && lengthBytes > 0) {
            chunk.setLength(i, lengthBytes);
            unmeasuredCount--;
            retainedBytes += chunk.references(i) == 1 ? chunk.lengthBytes(i) : 0;
        }
    }

    void assertInvariants(Lane lane) {
        long count = 0;
        long bytes = 0;
        long unmeasured = 0;
        for (long s = lane.nextRetained(0); s >= 0; s = lane.nextRetained(s + 1)) {
            unmeasured += lane.lengthOf(s) == 0 ? 1 : 0;
            if (lane.referencesOf(s) == 1) {
                count++;
                bytes += lane.lengthOf(s);
            }
        }
        if (count != retainedCount || bytes != retainedBytes || unmeasured != unmeasuredCount) {
            throw new IllegalStateException("counted " + count + " entries of " + bytes + " bytes retained from "
                    + lane.retainedFrom() + ", expected " + retainedCount + " of " + retainedBytes);
        }
    }
}
