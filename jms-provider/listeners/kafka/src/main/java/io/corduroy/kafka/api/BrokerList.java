package io.corduroy.kafka.api;

import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.server.cluster.Topology;
import io.corduroy.server.config.ListenAddress;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The live nodes that have a Kafka listener. Any thread. */
public record BrokerList(Supplier<Map<Integer, ListenAddress>> advertised) {

    /** The cluster's ID as Kafka clients know it. */
    public static String clusterId(Topology topology) {
        return HexFormat.of().toHexDigits(topology.clusterId());
    }

    public List<Broker> all() {
        return advertised.get().entrySet().stream()
                .map(node -> new Broker(
                        node.getKey(), node.getValue().host(), node.getValue().port()))
                .toList();
    }

    /** The leader of a log partition; empty if there is none, or if it has no Kafka listener. */
    public Optional<Broker> leaderOf(MetadataImage image, int partition) {
        if (partition < 1 || partition > image.partitions().size()) {
            return Optional.empty();
        }
        int leader = image.partitions().get(partition - 1).leaderNode();
        return all().stream().filter(broker -> broker.id() == leader).findFirst();
    }
}
