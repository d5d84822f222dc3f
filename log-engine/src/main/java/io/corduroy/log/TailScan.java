package io.corduroy.log;

import java.io.IOException;

/** Scans the bytes after the last readable batch for partial writes and for evidence that more was fsynced. */
final class TailScan {
    private final long endPosition;
    private boolean found;
    private boolean endIsMarked;
    private long lastPosition;
    /** Whether the last item found is an end mark, after which nothing was written. */
    private boolean bounded;

    private int completeBatches;
    private long fsyncedPosition;
    private String witness = "";

    /** @param endPosition end of the last readable batch */
    TailScan(long endPosition) {
        this.endPosition = endPosition;
        lastPosition = endPosition;
    }

    /**
     * Scans a segment from a position to the end of its file. Checks every offset, because a torn batch does not show
     * where the next one begins.
     *
     * @return the end of the last batch header or end mark that names its own position, or the start if there is none
     */
    long search(SegmentScanner scanner, Segment segment, long fromPosition) throws IOException {
        long lastEnd = fromPosition;
        bounded = false;
        for (long at = scanner.nextHeader(fromPosition); at >= 0; at = scanner.nextHeader(at + 1)) {
            bounded = scanner.isEndMark(at);
            if (bounded && at == endPosition) {
                endIsMarked = true;
                continue;
            }
            found = true;
            lastPosition = Math.max(lastPosition, bounded ? at - 1 : at);
            lastEnd = Math.max(lastEnd, at + Math.max(BatchFormat.HEADER_BYTES, scanner.claimedLength(at)));
            examine(scanner, segment, at);
        }
        return lastEnd;
    }

    private void examine(SegmentScanner scanner, Segment segment, long position) throws IOException {
        RecordBatch batch;
        try {
            batch = scanner.batchAt(position, 0);
        } catch (BadBatch e) {
            e.throwIfNewerFormat(segment.file.name(), position);
            return; // torn: no evidence, but it will be overwritten
        }
        completeBatches++;
        if (batch.fsyncedPosition() > fsyncedPosition) {
            fsyncedPosition = batch.fsyncedPosition();
            witness = "the batch at position " + position + " in " + segment.file.name();
        }
    }

    /** Takes the checkpoint's fsynced position as evidence. */
    void addCheckpointEvidence(CheckpointHeader checkpoint) {
        if (checkpoint.fsyncedPosition() > fsyncedPosition) {
            fsyncedPosition = checkpoint.fsyncedPosition();
            witness = FileNames.checkpoint(checkpoint.generation());
        }
    }

    /** Whether there is a trace of a write after the end. */
    boolean found() {
        return found;
    }

    int completeBatches() {
        return completeBatches;
    }

    /** The highest fsynced position that a batch or checkpoint records. */
    long fsyncedPosition() {
        return fsyncedPosition;
    }

    /** Describes the batch or checkpoint that records {@link #fsyncedPosition}. */
    String witness() {
        return witness;
    }

    /** Whether the mark of the last readable write is intact, so that no later write was completed. */
    boolean isEndMarked() {
        return endIsMarked;
    }

    /** A position in the last batch that may have been fsynced, or {@link CutMarker#UNKNOWN}. */
    long lastPosition() {
        return bounded || endIsMarked ? lastPosition : CutMarker.UNKNOWN;
    }
}
