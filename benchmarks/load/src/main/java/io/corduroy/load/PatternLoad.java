package io.corduroy.load;

import jakarta.jms.Connection;

/**
 * Measures a {@link CallPattern}. A pass has a fixed number of operations, so that it can prepare its backlog and leave
 * its queues empty. The warm-up passes find the number that fills the measured time.
 */
record PatternLoad(JmsProvider provider, CallPattern pattern, Workload workload, BenchCallbacks bench) {
    private static final int MIN_OPERATIONS = 20;
    private static final int MAX_OPERATIONS = 20_000;
    private static final int MAX_GROWTH = 10;

    Result run() throws Exception {
        int operations = MIN_OPERATIONS;
        double leftMs = workload.warmupMs();
        while (true) {
            Result warmUp = pass(operations, BenchCallbacks.NONE);
            if (!warmUp.isRight()) {
                return warmUp;
            }
            leftMs -= warmUp.seconds() * 1_000;
            if (leftMs <= workload.warmupMs() / 4.0 || operations == MAX_OPERATIONS) {
                return pass(operationsIn(workload.measureMs(), warmUp), bench);
            }
            operations = Math.min(operations * MAX_GROWTH, operationsIn(leftMs, warmUp));
        }
    }

    private static int operationsIn(double ms, Result earlier) {
        return (int) Math.max(MIN_OPERATIONS, Math.min(MAX_OPERATIONS, earlier.perSecond() * ms / 1_000));
    }

    private Result pass(int operations, BenchCallbacks callbacks) throws Exception {
        PatternPass pass = new PatternPass(provider.factory(), workload, operations, callbacks);
        if (pattern == CallPattern.CONNECTION_PER_SEND) {
            PatternCalls.connectionPerSend(provider.factory(), pass); // an open connection would lend its socket
        } else {
            try (Connection connection = pattern == CallPattern.XA_FORWARD
                    ? provider.xaFactory().createXAConnection()
                    : provider.factory().createConnection()) {
                connection.start();
                new PatternCalls(connection, pass, pattern.scenario()).run(pattern);
            }
        }
        return pass.result();
    }
}
