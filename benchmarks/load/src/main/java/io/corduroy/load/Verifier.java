package io.corduroy.load;

import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/** Checks the received messages against the sent ones. */
final class Verifier {

    private final Workload workload;
    private final List<BitSet> expected; // by producer

    Verifier(Workload workload, List<BitSet> expected) {
        this.workload = workload;
        this.expected = List.copyOf(expected);
    }

    /** The expected number of arrivals over all consumers. */
    long arrivals() {
        long messages = expected.stream().mapToLong(BitSet::cardinality).sum();
        return messages * workload.copies();
    }

    /**
     * Counts losses, duplicates and reorderings.
     *
     * @param counted the measured messages over all consumers
     * @param seconds the time that they took
     */
    Result judge(List<Receiver> receivers, long counted, double seconds) {
        Histogram latencies = new Histogram(3);
        long duplicates = 0;
        long disordered = 0;
        long lost = 0;
        for (Receiver receiver : receivers) {
            latencies.add(receiver.latencies());
            duplicates += receiver.receipts().duplicates();
            disordered += workload.keepsOrder() ? receiver.receipts().disordered() : 0;
        }
        for (int copy = 0; copy < workload.copies(); copy++) {
            List<Receiver> sharing = IntStream.iterate(copy, at -> at < receivers.size(), at -> at + workload.copies())
                    .mapToObj(receivers::get)
                    .toList();
            for (int producer = 0; producer < expected.size(); producer++) {
                lost += lost(sharing, producer);
                duplicates += sharedByTwo(sharing, producer);
            }
        }
        return new Result(counted, seconds, lost, duplicates, disordered, latencies);
    }

    /** A message must reach one of the consumers that share a queue or a subscription. */
    private long lost(List<Receiver> receivers, int producer) {
        BitSet unreceived = (BitSet) expected.get(producer).clone();
        receivers.forEach(receiver -> unreceived.andNot(receiver.receipts().of(producer)));
        return unreceived.cardinality();
    }

    /** Counts the messages that two of them received without a redelivered flag. */
    private long sharedByTwo(List<Receiver> receivers, int producer) {

        BitSet seen = new BitSet();
        long twice = 0;
        for (Receiver receiver : receivers) {
            BitSet of = receiver.receipts().unmarkedOf(producer);
            BitSet both = (BitSet) of.clone();
            both.and(seen);
            twice += both.cardinality();
            seen.or(of);
        }
        return twice;
    }
}
