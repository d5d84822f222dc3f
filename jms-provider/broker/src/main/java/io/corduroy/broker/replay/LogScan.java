package io.corduroy.broker.replay;

import io.corduroy.broker.index.BatchSpan;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.log.RecordBatch;
import io.corduroy.log.SegmentInfo;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/** Reads spans of the applied log in order, up to a byte limit, and skips deleted segments. */
final class LogScan implements Runnable {
    static final long MAX_BYTES = 1L << 30;

    private final LogWork work;
    private final ArrayDeque<BatchSpan> spans;
    private final Visitor visitor;
    private final Consumer<Boolean> whenDone;
    private long position;
    private long bytes;

    @FunctionalInterface
    interface Visitor {
        void visit(RecordBatch batch, int index, int type);
    }

    /** @param whenDone receives whether the scan finished within the limit */
    LogScan(LogWork work, List<BatchSpan> spans, Visitor visitor, Consumer<Boolean> whenDone) {
        this.work = work;
        this.spans = new ArrayDeque<>(spans.stream()
                .sorted(Comparator.comparingLong(BatchSpan::firstPosition))
                .toList());
        this.visitor = visitor;
        this.whenDone = whenDone;
    }

    @Override
    public void run() {
        ArrayDeque<SegmentInfo> segments = new ArrayDeque<>(work.log.segments());
        long stepEnd = bytes + work.state.tuning().get(Threshold.LOG_BYTES_PER_STEP);
        while (seek(segments)) {
            if (bytes >= MAX_BYTES) {
                whenDone.accept(false);
                return;
            }
            if (bytes >= stepEnd) {
                work.later(this);
                return;
            }
            RecordBatch batch = work.batchAt(position, this);
            if (batch == null) {
                return;
            }
            for (int i = 0; i < batch.recordCount(); i++) {
                if (batch.recordLength(i) > 0) {
                    visitor.visit(batch, i, batch.array()[batch.recordOffset(i)]);
                }
            }
            position = batch.endPosition();
            bytes += batch.lengthBytes();
        }
        whenDone.accept(true);
    }

    /** Moves to the next batch that lies in both a span and a segment; false if there is none. */
    private boolean seek(ArrayDeque<SegmentInfo> segments) {
        while (!spans.isEmpty() && !segments.isEmpty()) {
            position = Math.max(
                    position,
                    Math.max(spans.element().firstPosition(), segments.element().basePosition()));
            if (position > spans.element().lastPosition()) {
                spans.remove();
            } else if (position >= segments.element().endPosition()) {
                segments.remove();
            } else {
                return position < work.log.appliedPosition();
            }
        }
        return false;
    }
}
