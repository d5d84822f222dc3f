package io.corduroy.server.offline;

import io.corduroy.broker.BrokerConfig;
import io.corduroy.broker.state.offline.OfflineLog;
import io.corduroy.broker.storage.RestoredLog;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.server.cluster.OfflineReplicas;
import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.directory.NodeLogs;
import io.corduroy.server.heap.PartitionHeap;
import io.corduroy.server.lifecycle.CloseableStack;
import io.corduroy.server.partition.PartitionRunner;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.LoggerFactory;

/** The logs of a stopped server, or the best replica of each in the directories of a stopped cluster. Blocks on the disk. */
public final class OfflineSite implements AutoCloseable {
    private final CloseableStack resources = new CloseableStack();
    private final List<OfflineLog> logs = new ArrayList<>();

    /**
     * Reads the logs.
     *
     * @throws ConfigException if the directories do not belong together, or none has some partition
     */
    public OfflineSite(List<OfflineNode> nodes) throws IOException {
        if (nodes.size() > 1) {
            nodes.get(0).requireOfCluster(nodes.subList(1, nodes.size()));
        }
        Map<Integer, Replica> best = new TreeMap<>();
        for (OfflineNode node : nodes) {
            for (OfflineReplicas.Copy copy : node.look()) {
                best.merge(
                        copy.partition(),
                        new Replica(node, copy),
                        (one, other) ->
                                OfflineReplicas.Copy.BY_CONTENT.compare(one.copy, other.copy) >= 0 ? one : other);
            }
        }
        try {
            for (Replica replica : best.values()) {
                warnOfMissingReplicas(replica.copy, nodes);
                read(replica, best.size());
            }
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private record Replica(OfflineNode node, OfflineReplicas.Copy copy) {}

    private static void warnOfMissingReplicas(OfflineReplicas.Copy copy, List<OfflineNode> nodes) {
        if (2
                        * nodes.stream()
                                .filter(node -> copy.voters().contains(node.node()))
                                .count()
                < copy.voters().size()) {
            LoggerFactory.getLogger(OfflineSite.class)
                    .warn(
                            "confirmed messages may be only on other nodes; add their directories with --also: partition={} replicas={}",
                            copy.partition(),
                            copy.voters());
        }
    }

    private void read(Replica replica, int partitions) throws IOException {
        int partition = replica.copy.partition();
        if (replica.copy.endPosition() == 0) {
            throw new ConfigException(
                    "no directory has partition " + partition + "; add those of other nodes with --also");
        }
        NodeConfig fitted = PartitionHeap.fit(replica.node.config, partitions);
        BrokerConfig broker = NodeLogs.broker(fitted);
        OpenedLog opened =
                PartitionLog.open(NodeLogs.durable(replica.node.storage, partition), NodeLogs.durableLog(fitted));
        resources.onClose("partition " + partition, opened.log()::close);
        logs.add(new OfflineLog(
                RestoredLog.read(partition, opened, broker.laneMemoryBytes(), broker.entriesPerChunk()),
                opened.log(),
                PartitionRunner.installedKafkaDecoder()));
    }

    /** Partition 1 first. */
    public List<OfflineLog> logs() {
        return List.copyOf(logs);
    }

    @Override
    public void close() {
        resources.close();
    }
}
