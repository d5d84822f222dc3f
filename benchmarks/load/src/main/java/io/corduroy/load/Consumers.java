package io.corduroy.load;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The consumers of a workload. */
final class Consumers implements AutoCloseable {

    private static final long NO_PROGRESS_NS = TimeUnit.SECONDS.toNanos(20);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final List<Receiver> receivers = new ArrayList<>();
    private final List<Provider.LoadConsumer> inlets = new ArrayList<>();

    final Outstanding outstanding;

    Consumers(Provider provider, Workload workload) throws Exception {
        outstanding = new Outstanding(workload);
        for (int i = 0; i < workload.consumers(); i++) {
            Receiver receiver = new Receiver(workload, outstanding);
            receivers.add(receiver);
            inlets.add(provider.inlet(workload, i, receiver));
        }
    }

    List<Receiver> receivers() {
        return receivers;
    }

    /** @param fromNs messages due earlier are not counted */
    void start(long fromNs) throws Exception {
        receivers.forEach(receiver -> receiver.countFrom(fromNs));
        for (Provider.LoadConsumer inlet : inlets) {
            inlet.start();
        }
    }

    /** Waits until this many messages have arrived or progress stops. */
    void await(long arrivals) {
        long progressNs = System.nanoTime();
        long before = -1;
        while (System.nanoTime() - progressNs < NO_PROGRESS_NS) {
            long now = receivers.stream().mapToLong(Receiver::count).sum();
            if (now >= arrivals) {
                return;
            }
            if (now > before) {
                before = now;
                progressNs = System.nanoTime();
            }
            LockSupport.parkNanos(POLL_NS);
        }
    }

    /** Arrival time of the last message. */
    long lastNs() {
        return receivers.stream().mapToLong(Receiver::lastNs).max().orElseThrow();
    }

    @Override
    public void close() throws IOException {
        inlets.forEach(Provider.LoadConsumer::stop);
        for (Provider.LoadConsumer inlet : inlets) {
            inlet.close();
        }
    }
}
