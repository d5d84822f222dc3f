package io.corduroy.server.metrics;

import java.math.BigDecimal;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;

/** Durations in fixed buckets from 0.1 ms to 10 s, which can be summed across nodes. Any thread. */
public final class LatencyHistogram {
    private static final long[] BOUNDS_MICROS = {
        100,
        250,
        500,
        1_000,
        2_500,
        5_000,
        10_000,
        25_000,
        50_000,
        100_000,
        250_000,
        500_000,
        1_000_000,
        2_500_000,
        10_000_000
    };

    private final AtomicLongArray buckets = new AtomicLongArray(BOUNDS_MICROS.length + 1);
    private final AtomicLong totalNs = new AtomicLong();

    /** Counts one duration. */
    public void record(long durationNs) {
        int bucket = 0;
        while (bucket < BOUNDS_MICROS.length && durationNs > BOUNDS_MICROS[bucket] * 1_000) {
            bucket++;
        }
        buckets.incrementAndGet(bucket);
        totalNs.addAndGet(durationNs);
    }

    /** How many durations were recorded. */
    public long count() {
        return IntStream.range(0, buckets.length()).mapToLong(buckets::get).sum();
    }

    /** Their sum. */
    public long totalNs() {
        return totalNs.get();
    }

    /** Appends the samples in the Prometheus text format; Micrometer has no meter for buckets that are counted elsewhere. */
    void appendTo(StringBuilder text, String name, int partition) {
        String label = "{partition=\"" + partition + "\"";
        long count = 0;
        for (int bucket = 0; bucket < buckets.length(); bucket++) {
            count += buckets.get(bucket);
            String bound = bucket < BOUNDS_MICROS.length ? seconds(BOUNDS_MICROS[bucket] * 1_000) : "+Inf";
            text.append(name + "_bucket" + label + ",le=\"" + bound + "\"} " + count + "\n");
        }
        text.append(name + "_count" + label + "} " + count + "\n");
        text.append(name + "_sum" + label + "} " + seconds(totalNs()) + "\n");
    }

    private static String seconds(long ns) {
        return BigDecimal.valueOf(ns, 9).stripTrailingZeros().toPlainString();
    }
}
