package io.corduroy.faults.cluster;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.harness.Delay;
import io.corduroy.protocol.AdminVerb;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats administrative requests until the cluster accepts them. */
record Operator(String url) {
    private static final Logger log = LoggerFactory.getLogger(Operator.class);
    private static final long RETRY_MS = 200;

    List<Map<String, String>> run(AdminVerb verb, Map<String, String> arguments) {
        for (boolean repeated = false; ; repeated = true) {
            try (Connection connection = new CorduroyConnectionFactory(url).createConnection()) {
                return ((AdminConnection) connection).administer(verb, arguments);
            } catch (JMSException e) {
                if (repeated && verb == AdminVerb.QUEUE_CREATE && e.toString().contains("exists already")) {
                    return List.of(); // an earlier attempt took effect and lost its response
                }
                log.info("retrying {} {}: {}", verb.key(), arguments, e.toString());
                Delay.forMs(RETRY_MS);
            }
        }
    }

    /** Returns when so many partitions are active. */
    void grow(int total) {
        run(AdminVerb.CLUSTER_GROW, Map.of("partition-count", "" + total));
        Await.until(
                total + " partitions are active",
                () -> run(AdminVerb.CLUSTER_SETTINGS, Map.of())
                        .get(0)
                        .getOrDefault("partition-count", "")
                        .equals("" + total));
    }
}
