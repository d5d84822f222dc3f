package io.corduroy.broker.lane;

import io.corduroy.broker.tuning.Threshold;

/** Scans over a lane that use the summaries of pages to avoid reading them; {@link Lane} documents the results. */
final class LaneSearch {

    private LaneSearch() {}

    static long nextLive(Lane lane, long from) {
        return nextOutside(lane, from, Lane.NONE);
    }

    static int runLength(LaneChunk chunk, long sequence) {
        int first = chunk.indexOf(sequence);
        int i = chunk.references(first) > 0 ? chunk.runEnd(first) : first + 1;
        while (i < chunk.count
                && chunk.references(i) > 0
                && chunk.sequenceAt(i) == sequence + i - first
                && chunk.recordIndex(i) == chunk.recordIndex(i - 1) + 1
                && chunk.position(i) == chunk.position(first)) {
            i++;
        }
        return i - first;
    }

    static long nextOutside(Lane lane, long from, long position) {
        ChunkTable chunks = lane.chunks;
        for (ChunkSummary each = chunks.ceiling(from); each != null; each = chunks.ceiling(each.endSequence)) {
            LaneChunk chunk = chunks.load(each);
            int i = chunk.ceilingIndex(from);
            while (i < chunk.count) {
                if (chunk.references(i) == 0) {
                    i++;
                } else if (chunk.position(i) == position) {
                    i = chunk.batchEnd(i, chunk.count);
                } else {
                    return chunk.sequenceAt(i);
                }
            }
        }
        return -1;
    }

    static long nextExpired(Lane lane, long from, long nowMs) {
        ChunkTable chunks = lane.chunks;
        for (ChunkSummary each = chunks.ceiling(from); each != null; each = chunks.ceiling(each.endSequence)) {
            if (each.lowestExpirationMs <= nowMs) {
                LaneChunk chunk = chunks.load(each);
                int i = chunk.nextExpired(chunk.ceilingIndex(from), nowMs, lane.retainedFrom());
                if (i >= 0) {
                    return chunk.sequenceAt(i);
                }
            }
        }
        return -1;
    }

    static long visitBetween(
            Lane lane, long fromSequence, long lowPosition, long highPosition, Lane.EntryVisitor visitor) {
        ChunkTable chunks = lane.chunks;
        int passed = 0;
        for (ChunkSummary each = chunks.ceiling(fromSequence); each != null; each = chunks.ceiling(each.endSequence)) {
            if (passed++ == lane.tuning().get(Threshold.PASSED_CHUNKS)) {
                return each.firstSequence;
            }
            if (!each.isOutside(lowPosition, highPosition)) {
                LaneChunk chunk = chunks.load(each);
                chunk.tightenBounds();
                for (int i = chunk.ceilingIndex(fromSequence); i < chunk.count; i++) {
                    long position = chunk.position(i);
                    if (chunk.references(i) > 0 && position >= lowPosition && position < highPosition) {
                        visitor.visit(chunk.sequenceAt(i), position, chunk.recordIndex(i));
                    }
                }
                return chunk.endSequence;
            }
        }
        return -1;
    }

    static long visitLengths(Lane lane, long fromSequence, long untouchedFrom, Lane.LengthVisitor visitor) {
        ChunkSummary next = lane.chunks.ceiling(fromSequence);
        for (int passed = 0;
                next != null
                        && next.firstSequence >= untouchedFrom
                        && next.live == next.endSequence - next.firstSequence;
                passed++) {
            if (passed == lane.tuning().get(Threshold.PASSED_CHUNKS)) {
                return next.firstSequence;
            }
            next = lane.chunks.ceiling(next.endSequence);
        }
        if (next == null) {
            return -1;
        }
        LaneChunk chunk = lane.chunks.peek(next);
        for (int i = chunk.ceilingIndex(fromSequence); i < chunk.count; i++) {
            if (chunk.references(i) > 0 && chunk.lengthBytes(i) > 0) {
                visitor.visit(chunk.position(i), chunk.lengthBytes(i));
            }
        }
        return chunk.endSequence;
    }

    static void visitNeeds(ChunkTable chunks, Lane.NeedVisitor visitor) {
        chunks.forEach(each -> {
            if (each.live == 0 || visitor.visit(each.lowestPosition, each.highestPosition, each.live)) {
                return;
            }
            LaneChunk chunk = chunks.peek(each);
            for (int i = 0; i < chunk.count; i++) {
                if (chunk.references(i) > 0) {
                    visitor.visit(chunk.position(i), chunk.position(i), 1);
                }
            }
        });
    }
}
