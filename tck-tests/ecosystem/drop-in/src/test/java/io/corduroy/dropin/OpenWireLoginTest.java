package io.corduroy.dropin;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.Delay;
import io.corduroy.harness.Servers;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Classic's client always has a client ID, which a partition's leader checks. Without {@code failover:} it logs in only once. */
@Tag("full")
class OpenWireLoginTest {
    private static final int OUTAGE_MS = 4_500;

    @Test
    void aLoginWaitsForALeader(@TempDir Path directory) throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        try (Servers cluster = new ClusterBuilder(directory, 3)
                .set("node.partitions=3")
                .listeners("openwire")
                .processes()
                .startTogether()) {
            List<String> ids = Target.numbers(6);
            String url = "tcp://" + cluster.layout().address("openwire", 1);
            for (String id : ids) {
                logIn(url, id);
            }

            signalOthers(cluster, "STOP");
            List<Future<String>> logins =
                    ids.stream().map(id -> threads.submit(() -> logIn(url, id))).toList();
            Delay.forMs(OUTAGE_MS);
            signalOthers(cluster, "CONT");

            for (int i = 0; i < ids.size(); i++) {
                assertThat(logins.get(i).get()).isEqualTo(ids.get(i));
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private static void signalOthers(Servers cluster, String signal) throws IOException {
        cluster.node(2).signal(signal);
        cluster.node(3).signal(signal);
    }

    private static String logIn(String url, String id) throws JMSException {
        try (Connection connection = new ActiveMQConnectionFactory(url).createConnection()) {
            connection.setClientID(id);
            return connection.getClientID();
        }
    }
}
