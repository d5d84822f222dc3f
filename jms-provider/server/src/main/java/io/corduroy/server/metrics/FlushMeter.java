package io.corduroy.server.metrics;

import io.corduroy.log.FlushTask;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.SynchronizedHistogram;

/**
 * Flush counters and latencies of a partition. Written by the thread that ran the flush, one at a time; readable from any thread.
 */
public final class FlushMeter {

    private static final int SIGNIFICANT_DIGITS = 2;

    private final AtomicLong flushes = new AtomicLong();
    private final AtomicLong fsyncs = new AtomicLong();
    private final AtomicLong bytesWritten = new AtomicLong();
    private final AtomicLong batches = new AtomicLong();
    private final AtomicLong records = new AtomicLong();
    private final AtomicLong totalNs = new AtomicLong();
    final LatencyHistogram fsyncLatency = new LatencyHistogram();
    private final Histogram latenciesMicros = new SynchronizedHistogram(SIGNIFICANT_DIGITS);

    /** Counts one flush. On the thread that has run it; a log's flushes follow each other. */
    public void record(FlushTask task, long durationNs) {
        flushes.setRelease(flushes.getPlain() + 1);
        if (task.fsyncs()) {
            fsyncs.setRelease(fsyncs.getPlain() + 1);
            fsyncLatency.record(durationNs);
        }
        bytesWritten.setRelease(bytesWritten.getPlain() + task.lengthBytes());
        batches.setRelease(batches.getPlain() + task.batchCount());
        records.setRelease(records.getPlain() + task.recordCount());
        totalNs.setRelease(totalNs.getPlain() + durationNs);
        latenciesMicros.recordValue(Math.max(1, (durationNs + 999) / 1_000));
    }

    /** Flushes so far. */
    public long flushes() {
        return flushes.get();
    }

    /** Fsyncs so far. */
    public long fsyncs() {
        return fsyncs.get();
    }

    /** Bytes handed to the disk so far. */
    public long bytesWritten() {
        return bytesWritten.get();
    }

    /** Batches written so far. */
    public long batches() {
        return batches.get();
    }

    /** Records in these batches. */
    public long records() {
        return records.get();
    }

    /** Time spent in flushes so far. */
    public long totalNs() {
        return totalNs.get();
    }

    /**
     * A quantile of the latency of all flushes so far, accurate to one percent.
     *
     * @param share such as 0.99
     * @return microseconds; 0 if there was no flush
     */
    public long latencyMicros(double share) {
        return latenciesMicros.getValueAtPercentile(share * 100);
    }
}
