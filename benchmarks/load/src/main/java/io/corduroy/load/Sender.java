package io.corduroy.load;

import java.util.concurrent.atomic.AtomicReference;
import org.HdrHistogram.Histogram;

/** One producer's thread. It sends until its time or message limit and counts the confirmed messages. */
final class Sender implements Runnable {

    private final Provider provider;
    private final Workload workload;
    private final int number;
    private final SendPeriod span;
    private final long messages;
    private final Outstanding outstanding;
    private final AtomicReference<Exception> failure = new AtomicReference<>();
    private final Histogram sends = new Histogram(3);
    private volatile long confirmed;

    /** @param messages how many it sends at most */
    Sender(Provider provider, Workload workload, int number, SendPeriod span, long messages, Outstanding outstanding) {
        this.outstanding = outstanding;
        this.provider = provider;
        this.workload = workload;
        this.number = number;
        this.span = span;
        this.messages = messages;
    }

    /** Messages numbered from 0 that the provider has confirmed; once the thread has ended. */
    long confirmed() {
        Exception why = failure.get();
        if (why != null) {
            throw new IllegalStateException("producer " + number + " has failed: " + why, why);
        }
        return confirmed;
    }

    /** How long the sends after the warm-up took, in ns; once the thread has ended. */
    Histogram sends() {
        return sends;
    }

    @Override
    public void run() {
        try (Provider.LoadProducer outlet = provider.outlet(workload, number)) {
            long startNs = workload.saturate() ? span.fromNs() : span.startNs();
            SendSchedule pace = new SendSchedule(startNs, workload.ratePerSecond(), number, workload.producers());
            long first = workload.saturate() ? saturate(outlet) : 0;
            long next = first;
            outstanding.beforeSend(next);
            long lastNs = SendPeriod.NONE;
            for (long dueNs = pace.await(0);
                    next < messages && !span.isOver(dueNs, lastNs);
                    dueNs = pace.await(next - first)) {
                outlet.send(new Letter(number, next, dueNs));
                if (dueNs >= span.fromNs()) {
                    sends.recordValue(Math.max(0, System.nanoTime() - dueNs));
                }
                lastNs = dueNs;
                outstanding.beforeSend(++next);
            }
            outlet.finish();
            confirmed = next;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            failure.compareAndSet(null, e);
        } catch (Exception e) {
            failure.compareAndSet(null, e);
        }
    }

    /** Sends without pause until the warm-up ends, and returns the number of messages. */
    private long saturate(Provider.LoadProducer outlet) throws Exception {
        long count = 0;
        for (long nowNs = System.nanoTime(); nowNs < span.fromNs(); nowNs = System.nanoTime()) {
            outlet.send(new Letter(number, count++, nowNs));
        }
        return count;
    }
}
