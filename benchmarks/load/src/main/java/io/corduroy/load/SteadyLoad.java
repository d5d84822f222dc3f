package io.corduroy.load;

import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/** Sends and receives concurrently, and measures the messages due after the warm-up. */
record SteadyLoad(Provider provider, Workload workload, BenchCallbacks bench) {

    /** The time to connect, for each producer. */
    private static final long LEAD_NS = TimeUnit.MILLISECONDS.toNanos(15);

    Result run() throws Exception {
        Consumers inlets = new Consumers(provider, workload);
        SendPeriod span;
        Verifier judge;
        Histogram sends;
        try (inlets) {
            span = SendPeriod.of(workload, System.nanoTime() + LEAD_NS * workload.producers());
            inlets.start(span.fromNs());
            Producers outlets = new Producers(provider, workload, span, Long.MAX_VALUE, inlets.outstanding);
            SendSchedule.awaitNs(span.fromNs());
            bench.ask(BenchCallbacks.Request.BEGIN);
            judge = new Verifier(workload, outlets.awaitConfirmed());
            sends = outlets.sends();
            if (workload.consumers() == 0) {
                double seconds = (System.nanoTime() - span.fromNs()) / 1e9;
                bench.ask(BenchCallbacks.Request.END);
                return new Result(sends.getTotalCount(), seconds, 0, 0, 0, sends).withSends(sends);
            }
            inlets.await(judge.arrivals());
            bench.ask(BenchCallbacks.Request.END);
        }
        for (Receiver receiver : inlets.receivers()) { // into the log that the servers write to
            receiver.delays()
                    .forEach(each -> System.err.println(
                            each.arrival() + " a message was delayed: ms=" + each.latencyNs() / 1_000_000));
        }
        long counted = inlets.receivers().stream()
                .mapToLong(receiver -> receiver.latencies().getTotalCount())
                .sum();
        return judge.judge(inlets.receivers(), counted, Math.max(0, inlets.lastNs() - span.fromNs()) / 1e9)
                .withSends(sends);
    }
}
