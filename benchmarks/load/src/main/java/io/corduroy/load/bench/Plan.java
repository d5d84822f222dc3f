package io.corduroy.load.bench;

import io.corduroy.load.CallPattern;
import io.corduroy.load.Neighbour;
import io.corduroy.load.Options;
import io.corduroy.load.Workload;
import io.corduroy.load.bare.BareProvider;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;

/**
 * What the options of a contender and a scenario ask for together.
 *
 * @param fresh whether each turn has new processes and its own warm-up
 * @param settleMs how long a load with a fixed rate warms up at that rate, after its warm-up at full speed
 * @param leadInMs the start of each turn that does not count
 */
record Plan(Setup setup, Workload workload, boolean fresh, int settleMs, int leadInMs) {

    /** A window needs some round trips to open. */
    private static final int LEAD_IN_ROUND_TRIPS = 12;

    /** Each turn opens and closes its connections, so that code is warmed up too. */
    private static final int WARM_UP_PASSES = 3;

    /** Fails on an unknown option or an invalid value. */
    static Plan of(List<String> words) {
        Options options = new Options(words);
        Setup setup = Setup.of(options);
        Workload workload = Workload.of(options);
        Plan plan = new Plan(
                setup,
                setup.broker() == Broker.CORDUROY ? workload : workload.with("peer=true"),
                options.flag("fresh", false),
                options.number("settle-ms", workload.warmupMs()),
                Math.max(
                        options.number("lead-in-ms", 500),
                        LEAD_IN_ROUND_TRIPS * setup.delays().roundTripMs()));
        options.requireAllKnown();
        return plan;
    }

    /** Whether the contender can run the workload. */
    boolean isSupported() {
        boolean ours = setup.broker() == Broker.CORDUROY;
        if (setup.delays().diskBudget() || !setup.queues().isEmpty()) {
            return ours && setup.client() == Client.CORDUROY;
        }
        boolean jms = setup.client() != Client.KAFKA && setup.client() != Client.BARE;
        return switch (workload.shape()) {
            case STEADY, BACKLOG -> jms || supportsWithoutJms();
            case PATTERN -> jms && !(setup.client() == Client.QPID && workload.pattern() == CallPattern.XA_FORWARD);
            case FLOW ->
                jms && ours && (setup.client() == Client.CORDUROY || workload.sharing() != Workload.Sharing.FACTORY);
            case GRID -> jms && setup.broker() != Broker.RUNNING;
            case KAFKA_PRODUCE, KAFKA_CONSUME -> setup.client() == Client.KAFKA;
            default -> jms;
        };
    }

    private boolean supportsWithoutJms() {
        boolean plain = workload.neighbour() == Neighbour.NONE
                && workload.persistent()
                && workload.shares() == 0
                && !workload.headers()
                && workload.commitEvery() == 0
                && !setup.tls()
                && workload.acknowledgeEvery() == 0;
        return plain
                && (setup.broker() == Broker.KAFKA
                        || (setup.broker() == Broker.BARE
                                && setup.fsync()
                                && setup.drivers() == 1
                                && BareProvider.supports(workload)));
    }

    /** Whether it follows another scenario in the same processes also without {@code --reuse}, as an application mixes such loads. */
    boolean continues(Plan previous) {
        return workload.shape() == previous.workload.shape()
                && EnumSet.of(Workload.Shape.PATTERN, Workload.Shape.FLOW, Workload.Shape.GRID)
                        .contains(workload.shape());
    }

    /**
     * The turns before the first round. They begin unthrottled, because at 1,000 messages per second JIT compilation takes a minute.
     * A fixed rate takes other code paths, whose late compilation would show in the p99.
     */
    List<Workload> warmUps() {
        if (fresh) {
            return List.of();
        }
        int passes = workload.shape() == Workload.Shape.STEADY ? WARM_UP_PASSES : 1;
        Workload unthrottled = workload.with("measure-ms=500", "rate=0", "warmup-ms=" + workload.warmupMs() / passes);
        List<Workload> turns = new ArrayList<>(Collections.nCopies(passes, unthrottled));
        if (workload.ratePerSecond() > 0) {
            turns.add(workload.with("measure-ms=500", "warmup-ms=" + settleMs));
        }
        return turns;
    }

    /** The turn of each round. */
    Workload turn() {
        return fresh ? workload : workload.with("warmup-ms=" + leadInMs);
    }
}
