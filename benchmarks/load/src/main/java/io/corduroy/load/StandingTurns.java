package io.corduroy.load;

import jakarta.jms.JMSException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Measures turns of a {@link StandingLoad}, which it keeps until a workload needs another. */
final class StandingTurns implements AutoCloseable {

    private static final int WARM_UP_PASS_MS = 1_000;
    /** A warm-up pass takes at most one part in this many of a backlog. That is more than its consumers prefetch. */
    private static final int WARM_UP_PARTS = 10;

    private static final int MEASURED_PARTS = 4;

    private List<Object> identity = List.of();
    private @Nullable StandingLoad load;

    /** Sets up the load of a workload. */
    static StandingLoad open(JmsProvider provider, Workload workload) throws Exception {
        return workload.shape().sharesBacklog()
                ? new SharedBacklog(provider.factory(), workload)
                : new SelectiveSubscriptions(provider, workload);
    }

    Result turn(JmsProvider provider, Workload workload, BenchCallbacks bench) throws Exception {
        List<Object> wanted = List.of(workload.shape(), workload.consumers(), workload.shares(), workload.messages());
        if (load == null || !wanted.equals(identity)) {
            close();
            load = open(provider, workload);
            identity = wanted;
        }
        for (int i = 0; i < Math.max(1, workload.warmupMs() / WARM_UP_PASS_MS); i++) {
            load.topUp();
            load.pass(Math.min(WARM_UP_PASS_MS, workload.warmupMs()), limit(workload, WARM_UP_PARTS));
        }
        bench.ask(BenchCallbacks.Request.BEGIN);
        Result result = load.pass(workload.measureMs(), limit(workload, MEASURED_PARTS));
        bench.ask(BenchCallbacks.Request.END);
        return result;
    }

    private static int limit(Workload workload, int parts) {
        return workload.shape().sharesBacklog() ? Math.max(1, workload.messages() / parts) : Integer.MAX_VALUE;
    }

    @Override
    public void close() throws JMSException {
        if (load != null) {
            load.close();
        }
    }
}
