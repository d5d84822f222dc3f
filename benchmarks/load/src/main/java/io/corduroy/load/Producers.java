package io.corduroy.load;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.HdrHistogram.Histogram;

/** The producers of a workload, each on its own thread. */
final class Producers {

    private final List<Sender> senders = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();

    /**
     * Starts them.
     *
     * @param messages how many each sends at most
     */
    Producers(Provider provider, Workload workload, SendPeriod span, long messages, Outstanding outstanding) {
        for (int i = 0; i < workload.producers(); i++) {
            Sender sender = new Sender(provider, workload, i, span, messages, outstanding);
            senders.add(sender);
            threads.add(new Thread(sender, "producer-" + i));
        }
        threads.forEach(Thread::start);
    }

    /** The send times of all producers, once all have ended. */
    Histogram sends() {
        Histogram all = new Histogram(3);
        senders.forEach(sender -> all.add(sender.sends()));
        return all;
    }

    /** Waits for all producers and returns the confirmed message numbers of each. */
    List<BitSet> awaitConfirmed() throws InterruptedException {
        for (Thread thread : threads) {
            thread.join();
        }
        List<BitSet> confirmed = new ArrayList<>();
        for (Sender sender : senders) {
            BitSet numbers = new BitSet();
            numbers.set(0, Math.toIntExact(sender.confirmed()));
            confirmed.add(numbers);
        }
        return confirmed;
    }
}
