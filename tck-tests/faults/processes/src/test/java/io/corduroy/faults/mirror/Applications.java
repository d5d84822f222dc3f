package io.corduroy.faults.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.faults.QueuesByPartition;
import io.corduroy.faults.Transfers;
import io.corduroy.faults.Workers;
import io.corduroy.faults.mirror.Flow.Receiving;
import io.corduroy.faults.mirror.Flow.Sending;
import io.corduroy.harness.Await;
import io.corduroy.harness.DeliveryHistory;
import io.corduroy.harness.Sizes;
import jakarta.jms.JMSException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import javax.transaction.xa.XAException;

/** Applications of every kind, with default settings, that must notice nothing of a planned switch but a pause. */
final class Applications implements AutoCloseable {
    private static final long DRAIN_MS = 240_000;

    /** Beyond a consumer's first window, its prefetch, and a session's send window. */
    private static final List<Integer> OPEN_COUNTS = Sizes.areFull() ? List.of(40, 300, 8_300) : List.of(300);

    private final String prefix;
    private final String url;
    private final int partitions;
    private final Workers workers = new Workers();
    private final List<Flow> flows = new ArrayList<>();
    private final Chains chains;
    private int switches;

    /** A planned switch, or something else that clients must get through. */
    interface Change {
        void make() throws Exception;
    }

    /** Starts them, on destinations whose names begin with the prefix. */
    Applications(String prefix, String url, int partitions) {
        this.prefix = prefix;
        this.url = url;
        this.partitions = partitions;
        chains = new Chains(prefix, url, partitions, Long.getLong("seed", 1));
        startFlow("auto", Sending.BLOCKING, Receiving.AUTO_ACKNOWLEDGE, 40);
        startFlow("client", Sending.BLOCKING, Receiving.CLIENT_ACKNOWLEDGE, 300);
        startFlow("listener", Sending.BLOCKING, Receiving.LISTENER, 0);
        startFlow("asynchronous", Sending.ASYNCHRONOUS, Receiving.AUTO_ACKNOWLEDGE, 8_300);
        startFlow("durable", Sending.BLOCKING, Receiving.DURABLE_SUBSCRIPTION, 300);
    }

    private void startFlow(String name, Sending sending, Receiving receiving, int backlog) {
        flows.add(new Flow(prefix + "." + name, url, sending, receiving, backlog, workers));
    }

    /** Makes a change while they work and while sessions have {@link OpenWork}, and waits until all go on. */
    void continueThrough(Change change) throws Exception {
        String round = prefix + "." + ++switches;
        CountDownLatch begun = new CountDownLatch(OpenWork.Stage.values().length * OPEN_COUNTS.size());
        CountDownLatch changed = new CountDownLatch(1);
        try (Workers sessions = new Workers()) {
            for (OpenWork.Stage stage : OpenWork.Stage.values()) {
                for (int count : OPEN_COUNTS) {
                    String name = round + "." + stage + "." + count;
                    sessions.start(name, () -> {
                        try (OpenWork work = new OpenWork(name, url, partitions, stage, count)) {
                            begun.countDown();
                            changed.await();
                            work.complete();
                        }
                    });
                }
            }
            sessions.await("the sessions have open work", () -> begun.getCount() == 0);
            awaitProgress();
            flows.forEach(Flow::burstAtTheNextStall);

            if (Sizes.areFull()) {
                forwardDuring(change, round);
            } else {
                change.make();
            }

            changed.countDown();
            sessions.finish();
        }
        awaitProgress();
    }

    /** Adds transactions that depend on those of other sessions. */
    private void forwardDuring(Change change, String round) throws Exception {
        DeliveryHistory history = new DeliveryHistory();
        List<String> in = new QueuesByPartition(partitions).onEach(round + ".in");
        try (Transfers transfers = new Transfers(new CorduroyConnectionFactory(url), history)) {
            transfers.startProducer("producer", in);
            for (String queue : in) {
                transfers.startForwarder("forwarder of " + queue, queue, List.of(queue + ".out"));
                transfers.startCollector("collector of " + queue, queue + ".out");
            }
            Await.until("the transfers have begun", () -> history.deliveries() > 0);

            change.make();

            transfers.stopProducing();
            Await.atMost(DRAIN_MS, () -> history.outstanding() == 0);
        }
        assertThat(history.violations()).isEmpty();
    }

    void awaitProgress() {
        chains.awaitProgress();
        Flow.awaitProgress(flows);
    }

    /** Lets them finish, and requires that nothing was lost, repeated or reordered. */
    void finish() throws JMSException, XAException {
        chains.finish();
        workers.finish();
        for (Flow flow : flows) {
            workers.start("a last consumer", flow::requireNothingLeft);
        }
        chains.requirePrefixAt(url, Long.MAX_VALUE);
        workers.finish();
    }

    @Override
    public void close() {
        workers.close();
        chains.close();
    }
}
