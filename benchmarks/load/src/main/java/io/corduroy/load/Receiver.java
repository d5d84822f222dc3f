package io.corduroy.load;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.HdrHistogram.Histogram;

/** Records one consumer's arrivals and their latencies. */
final class Receiver implements Provider.Arrivals {

    /** Passed as the start time to record the gaps between arrivals as latencies. */
    static final long GAPS = Long.MIN_VALUE;

    private static final long DELAY_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /** The first of the messages that one pause held back. */
    record Delay(Instant arrival, long latencyNs) {}

    private final List<Delay> delays = new ArrayList<>();
    private final boolean logsDelays;
    private final Histogram latencies = new Histogram(3); // ns
    private final Receipts receipts;
    private final Outstanding outstanding;
    private final AtomicReference<Exception> failure = new AtomicReference<>();
    private volatile long fromNs = Long.MAX_VALUE;
    private volatile long count;
    private volatile long lastNs;
    private long delayEndNs = Long.MIN_VALUE;

    Receiver(Workload workload, Outstanding outstanding) {
        this.outstanding = outstanding;
        this.receipts = new Receipts(workload.destinationsPerProducer());
        this.logsDelays = workload.ratePerSecond() > 0;
    }

    /** Excludes the messages due earlier, as warm-up, from the latencies. */
    void countFrom(long ns) {
        fromNs = ns;
    }

    @Override
    public void arrived(Letter letter, boolean redelivered) {
        long nowNs = System.nanoTime();
        receipts.add(letter, redelivered);
        if (fromNs == GAPS) {
            latencies.recordValue(lastNs == 0 ? 0 : Math.max(0, nowNs - lastNs));
        } else if (letter.dueNs() >= fromNs) {
            latencies.recordValue(Math.max(0, nowNs - letter.dueNs()));
            if (logsDelays && nowNs - letter.dueNs() > DELAY_NS && letter.dueNs() > delayEndNs) {
                delayEndNs = nowNs;
                delays.add(new Delay(Instant.now(), nowNs - letter.dueNs()));
            }
        }
        lastNs = nowNs;
        count = receipts.count();
        outstanding.onArrival();
    }

    @Override
    public void failed(Exception why) {
        failure.compareAndSet(null, why);
    }

    /** The number of distinct messages received. Thread-safe. */
    long count() {
        return count;
    }

    /** Arrival time of the last message. Thread-safe. */
    long lastNs() {
        return lastNs;
    }

    // Once its inlet is closed

    Histogram latencies() {
        return latencies;
    }

    /** The delays above 10 ms at a fixed rate. */
    List<Delay> delays() {
        return delays;
    }

    Receipts receipts() {
        Exception why = failure.get();
        if (why != null) {
            throw new IllegalStateException("a consumer has failed: " + why, why);
        }
        return receipts;
    }
}
