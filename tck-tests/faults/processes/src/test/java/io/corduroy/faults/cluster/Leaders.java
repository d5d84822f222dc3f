package io.corduroy.faults.cluster;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Servers;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminColumn;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks nodes who leads what: any that hears the others knows. */
public final class Leaders {
    private static final Logger log = LoggerFactory.getLogger(Leaders.class);
    /** A node that is stopped or cut off does not keep us for long. */
    private static final String IMPATIENT = "connectTimeoutMs=1000&heartbeatMs=500";

    private Leaders() {}

    /** The numbers of those that lead anything, ascending. */
    static List<Integer> among(List<String> urls) {
        return byPartition(urls).values().stream().distinct().sorted().toList();
    }

    /** A random node that leads a partition, or any node if there is no leader. */
    public static int any(Servers servers, Random random) {
        List<Integer> leaders = among(servers.urls());
        return leaders.isEmpty()
                ? 1 + random.nextInt(servers.layout().size())
                : leaders.get(random.nextInt(leaders.size()));
    }

    /** The leader of each partition that has one; empty if no node responds. */
    public static NavigableMap<Integer, Integer> byPartition(List<String> urls) {
        NavigableMap<Integer, Integer> leaders = new TreeMap<>();
        for (Map<String, String> row : ask(urls, AdminVerb.CLUSTER_PARTITIONS)) {
            String leader = row.getOrDefault(AdminColumn.LEADER.key(), "");
            if (!leader.isEmpty()) {
                leaders.put(
                        Integer.valueOf(row.getOrDefault(AdminColumn.PARTITION.key(), "")), Integer.valueOf(leader));
            }
        }
        return leaders;
    }

    /** The rows from the first node that responds; empty if none does. */
    public static List<Map<String, String>> ask(List<String> urls, AdminVerb verb) {
        for (String url : urls) {
            try (Connection connection = new CorduroyConnectionFactory(
                            url + (url.contains("?") ? "&" : "?") + IMPATIENT)
                    .createConnection()) {
                return ((AdminConnection) connection).administer(verb, Map.of());
            } catch (JMSException e) {
                log.debug("{} does not know: {}", url, e.getMessage());
            }
        }
        return List.of();
    }
}
