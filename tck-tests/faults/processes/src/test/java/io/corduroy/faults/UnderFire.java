package io.corduroy.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.harness.Delay;
import io.corduroy.harness.DeliveryHistory;
import jakarta.jms.Session;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * Runs eight producers and four consumers on two queues, one of them transacted, while servers are killed repeatedly.
 */
final class UnderFire {

    private static final long STANDSTILL_MS = 60_000;
    private static final long WORK_MS = 10_000;

    private final Victims victims;
    private final long seed;
    private final Random random;
    private final DeliveryHistory singly = new DeliveryHistory();
    private final DeliveryHistory transacted = new DeliveryHistory();

    /** The servers to kill and restart. */
    interface Victims {
        /** Where clients connect to. */
        String url();

        void start() throws Exception;

        /**
         * Kills with −9 and starts again.
         *
         * @return after how many milliseconds it was ready
         */
        long killAndStart(Random random) throws Exception;
    }

    UnderFire(Victims victims, long seed) {
        this.victims = victims;
        this.seed = seed;
        this.random = new Random(seed);
    }

    /**
     * Runs the kills, prints a summary and checks the delivery history.
     *
     * @param kills the number of kills, not counting those during recovery
     */
    void run(int kills, Path directory) throws Exception {
        long exceptions;
        victims.start();
        CorduroyConnectionFactory factory = new CorduroyConnectionFactory(victims.url());
        try (Workload one = new Workload(factory, "singly", singly, TimeUnit.MILLISECONDS.toNanos(2));
                Workload two = new Workload(factory, "transacted", transacted, TimeUnit.MILLISECONDS.toNanos(5))) {
            for (int i = 1; i <= 4; i++) {
                one.startProducer("p" + i);
                two.startTransactedProducer("t" + i);
            }
            one.startConsumer("auto", Session.AUTO_ACKNOWLEDGE);
            one.startConsumer("client", Session.CLIENT_ACKNOWLEDGE);
            two.startConsumer("transacted-1", Session.SESSION_TRANSACTED);
            two.startConsumer("transacted-2", Session.SESSION_TRANSACTED);

            for (int kill = 1; kill <= kills; kill++) {
                awaitWork();
                Delay.forMs(random.nextInt(2_000)); // the moment of the kill
                long readyMs = victims.killAndStart(random);
                System.out.printf(
                        "kill %d of %d: ready again after %d ms; %s%n", kill, kills, readyMs, singly.summary());
            }
            one.stopProducing();
            two.stopProducing();
            drain(singly);
            drain(transacted);
            exceptions = one.exceptions() + two.exceptions();
        }

        System.out.println("singly:     " + singly.summary());
        System.out.println("transacted: " + transacted.summary());
        System.out.println("calls that threw: " + exceptions + "; seed " + seed);
        String replay = "server log and data in " + directory + ", seed " + seed;
        assertThat(singly.violations()).as(replay).isEmpty();
        assertThat(transacted.violations()).as(replay).isEmpty();
    }

    /** Waits until both queues deliver again, because a kill without traffic proves nothing. */
    private void awaitWork() {
        long ofSingly = singly.deliveries();
        long ofTransacted = transacted.deliveries();
        Await.atMost(WORK_MS, () -> singly.deliveries() != ofSingly && transacted.deliveries() != ofTransacted);
    }

    /** Waits until all messages are delivered or delivery stalls. A slow disk may need a long time for the backlog. */
    static void drain(DeliveryHistory history) {
        for (boolean moving = true; moving && history.outstanding() > 0; ) {
            long before = history.deliveries();
            moving = Await.atMost(STANDSTILL_MS, () -> history.deliveries() != before || history.outstanding() == 0);
        }
        // What was in flight may come a second time: give a duplicate the chance to show itself.
        Delay.forMs(2_000);
    }
}
