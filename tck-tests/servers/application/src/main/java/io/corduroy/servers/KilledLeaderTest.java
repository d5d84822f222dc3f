package io.corduroy.servers;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** As {@link KilledBrokerTest} with a cluster, whose other nodes go on at once. */
class KilledLeaderTest {

    private static final Logger log = LoggerFactory.getLogger(KilledLeaderTest.class);

    private static final int KILLS = Integer.getInteger("kills");
    /** On a machine that does nothing else 1 will do. */
    private static final int PATIENCE = Integer.getInteger("patience", 4);

    private static final long LONGEST_PAUSE_MS = 5_000;

    @Test
    void eachOrderIsDoneOnceAndSoonThoughTheLeaderIsKilled() throws Exception {
        Database.start();
        try (Cluster cluster = new Cluster();
                ServerProcess server = new ServerProcess()) {
            cluster.start();
            server.start();
            try (Orders orders = new Orders(cluster.url())) {
                orders.awaitAnswers(100);
                orders.forgetPauses();
                for (int kill = 1; kill <= KILLS; kill++) {
                    cluster.killLeader();
                    orders.awaitAnswers(100);
                    log.info("kill {}: the longest pause was {} ms", kill, orders.longestPauseMs());
                }
                assertThat(orders.longestPauseMs()).isLessThan(PATIENCE * LONGEST_PAUSE_MS);
                orders.finish();
            }
        }
    }
}
