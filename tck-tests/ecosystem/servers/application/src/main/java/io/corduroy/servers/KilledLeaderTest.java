package io.corduroy.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.AdminConnection;
import io.corduroy.harness.Servers;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminColumn;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import java.util.List;
import java.util.Map;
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
        String url = System.getProperty("broker.url");
        try (Servers cluster = Brokers.cluster(3).processes(List.of());
                ServerProcess server = new ServerProcess()) {
            cluster.start();
            server.start();
            try (Orders orders = new Orders(url)) {
                orders.awaitAnswers(100);
                orders.forgetPauses();
                for (int kill = 1; kill <= KILLS; kill++) {
                    int leader = leader(url);
                    cluster.kill(leader);
                    cluster.start(leader);
                    orders.awaitAnswers(100);
                    log.info("kill {}: the longest pause was {} ms", kill, orders.longestPauseMs());
                }
                assertThat(orders.longestPauseMs()).isLessThan(PATIENCE * LONGEST_PAUSE_MS);
                orders.finish();
            }
        }
    }

    /** The node that leads where the queues are. */
    private static int leader(String url) throws JMSException {
        try (Connection connection = Brokers.clients(url).createConnection()) {
            List<Map<String, String>> partitions =
                    ((AdminConnection) connection).administer(AdminVerb.CLUSTER_PARTITIONS, Map.of());
            Map<String, String> last = partitions.get(partitions.size() - 1); // the first has the cluster's own affairs
            return Integer.parseInt(last.getOrDefault(AdminColumn.LEADER.key(), ""));
        }
    }
}
