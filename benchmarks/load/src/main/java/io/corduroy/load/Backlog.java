package io.corduroy.load;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Fills queues with no consumers attached, then times the drain.
 *
 * <p>The time runs from before the consumers connect to the last message. Latencies are the gaps between arrivals, so
 * the largest shows a stall. With {@code shares}, consumers select a fraction of the messages, and every scanned
 * message counts.
 */
record Backlog(Provider provider, Workload workload, BenchCallbacks bench) {

    private static final int REHEARSALS = 3;
    private static final int REHEARSED = 50_000;

    Result run() throws Exception {
        if (workload.warmupMs() > 0) {
            warmUp();
            for (int i = 0; i < REHEARSALS; i++) {
                rehearse();
            }
        }
        return drain(workload, fill(workload), bench);
    }

    /** Runs a steady load, which leaves no messages behind. */
    private void warmUp() throws Exception {
        Workload steady = workload.with("shape=STEADY", "shares=0", "warmup-ms=0", "measure-ms=" + workload.warmupMs());
        requireRight(new SteadyLoad(provider, steady, BenchCallbacks.NONE).run());
    }

    /** Fills and drains a smaller backlog, so that the JIT has compiled the drain path before the measurement. */
    private void rehearse() throws Exception {
        Workload smaller = workload.with("messages=" + Math.min(workload.messages(), REHEARSED));
        List<BitSet> sent = fill(smaller);
        requireRight(drain(smaller, sent, BenchCallbacks.NONE));

        long left = count(sent) - count(drained(smaller, sent));
        Consumers others = new Consumers(provider, smaller.with("shares=0"));
        try (others) {
            others.start(Receiver.GAPS);
            others.await(left);
        }
    }

    private static void requireRight(Result result) {
        if (!result.isRight()) {
            throw new IllegalStateException("messages were lost, duplicated or reordered during the warm-up");
        }
    }

    private static long count(List<BitSet> messages) {
        return messages.stream().mapToLong(BitSet::cardinality).sum();
    }

    private List<BitSet> fill(Workload with) throws InterruptedException {
        return new Producers(
                        provider,
                        with,
                        SendPeriod.endless(),
                        with.messages() / with.producers(),
                        new Outstanding(with.with("outstanding=0")))
                .awaitConfirmed();
    }

    private Result drain(Workload what, List<BitSet> sent, BenchCallbacks told) throws Exception {
        Verifier judge = new Verifier(what, drained(what, sent));
        told.ask(BenchCallbacks.Request.BEGIN);
        long fromNs = System.nanoTime();
        Consumers inlets = new Consumers(provider, what);
        try (inlets) {
            inlets.start(Receiver.GAPS);
            inlets.await(judge.arrivals());
            told.ask(BenchCallbacks.Request.END);
        }
        long arrived = inlets.receivers().stream().mapToLong(Receiver::count).sum();
        return judge.judge(inlets.receivers(), arrived * Math.max(1, what.shares()), (inlets.lastNs() - fromNs) / 1e9);
    }

    /** The sent messages that are in a drained destination and match the selector. */
    private static List<BitSet> drained(Workload what, List<BitSet> sent) {
        Set<Integer> destinations = new HashSet<>();
        for (int i = 0; i < what.consumers(); i++) {
            destinations.addAll(what.destinationsOfConsumer(i));
        }
        List<BitSet> drained = new ArrayList<>();
        for (int producer = 0; producer < sent.size(); producer++) {
            BitSet of = sent.get(producer);
            BitSet wanted = new BitSet();
            for (int number = of.nextSetBit(0); number >= 0; number = of.nextSetBit(number + 1)) {
                wanted.set(
                        number,
                        destinations.contains(what.destinationOf(producer, number))
                                && (what.shares() == 0 || number % what.shares() == JmsProvider.WANTED));
            }
            drained.add(wanted);
        }
        return drained;
    }
}
