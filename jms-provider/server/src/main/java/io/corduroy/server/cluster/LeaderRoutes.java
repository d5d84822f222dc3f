package io.corduroy.server.cluster;

import io.corduroy.metadata.ClusterImage;
import io.corduroy.metadata.ClusterImage.Partition;
import io.corduroy.metadata.PartitionCounts;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.destination.MetadataImage.PartitionInfo;
import io.corduroy.server.partition.PartitionRouter;
import io.corduroy.server.partition.PartitionRunner;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Knows each partition's leader, for clients and for messages to partitions. */
final class LeaderRoutes {
    private final int node;
    private final PartitionRouter router;
    private final List<PartitionRunner> runners;
    final MissedLeaders missedLeaders = new MissedLeaders();
    volatile Consumer<MetadataImage> whenChanged = changed -> {};

    /** The metadata, with the leaders that it has missed. */
    private volatile ClusterImage routes = ClusterImage.EMPTY;

    LeaderRoutes(int node, PartitionRouter router, List<PartitionRunner> runners) {
        this.node = node;
        this.router = router;
        this.runners = runners;
    }

    @Nullable
    Partition of(int partition) {
        return routes.partitions().get(partition);
    }

    void update(ClusterImage image) {
        routes = missedLeaders.addTo(image);
        for (PartitionRunner runner : runners) {
            Partition partition = routes.partitions().get(runner.number());
            runner.onLeader(partition != null && partition.leader() >= 0 && partition.leader() != node);
        }
    }

    void tellClientsIfChanged(MetadataImage reported) {
        MetadataImage now = forClients();
        if (!now.partitions().equals(reported.partitions())) {
            whenChanged.accept(now);
        }
    }

    /** Lists all active partitions, even those that the metadata does not describe yet. */
    MetadataImage forClients() {
        ClusterImage from = routes;
        PartitionCounts counts = router.counts();
        List<PartitionInfo> infos = new ArrayList<>();
        for (int number = 1; number <= counts.active(); number++) {
            Partition partition = from.partitions().get(number);
            ClusterImage.Node leader = partition == null ? null : from.nodes().get(partition.leader());
            infos.add(
                    partition == null
                            ? new PartitionInfo(number, ClusterImage.NOBODY, "", 0, 0)
                            : new PartitionInfo(
                                    partition.number(),
                                    partition.leader(),
                                    leader == null ? "" : leader.clientAddress(),
                                    partition.epoch(),
                                    partition.logId()));
        }
        return new MetadataImage(from.position(), infos, counts.hashModulus());
    }
}
