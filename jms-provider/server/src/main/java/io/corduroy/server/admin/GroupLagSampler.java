package io.corduroy.server.admin;

import io.corduroy.client.engine.Completion;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.group.GroupView;
import io.corduroy.server.metrics.GroupSnapshot;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures the lag of the groups that this node coordinates. It needs other nodes, so metrics never wait for it. Any thread. */
public final class GroupLagSampler {
    private static final Logger LOG = LoggerFactory.getLogger(GroupLagSampler.class);

    /** The pause after a measurement grows with its cost. */
    private static final long PAUSE_PER_OFFSET_NS = 100_000;

    private final int node;
    private final InternalClients clients;
    private final Supplier<MetadataImage> image;
    private final AtomicBoolean running = new AtomicBoolean();
    private final AtomicLong measuredOffsets = new AtomicLong();
    private volatile long nextStartNs = System.nanoTime();
    private volatile List<GroupSnapshot> latest = List.of();

    /** A sampler that has measured nothing yet. */
    public GroupLagSampler(int node, InternalClients clients, Supplier<MetadataImage> image) {
        this.node = node;
        this.clients = clients;
        this.image = image;
    }

    /** Starts a measurement, and returns the largest lags of the last one; none if that failed. */
    public List<GroupSnapshot> sample(int limit) {
        List<Integer> led = image.get().partitions().stream()
                .filter(each -> each.leaderNode() == node)
                .map(MetadataImage.PartitionInfo::partition)
                .toList();
        if (!led.isEmpty()
                && clients.isAvailable()
                && System.nanoTime() - nextStartNs >= 0
                && running.compareAndSet(false, true)) {
            GroupQueries.run(
                    clients,
                    queries -> queries.eachGroup(led, group -> measure(queries, group)),
                    Completion.<List<GroupSnapshot>>of(this::finish, failure -> {
                        LOG.debug("consumer group lag is unavailable: {}", failure.text());
                        finish(List.of());
                    }));
        }
        return latest.stream()
                .filter(each -> led.contains(each.partition()))
                .sorted(Comparator.comparingLong(GroupSnapshot::lag).reversed())
                .limit(limit)
                .toList();
    }

    private CompletableFuture<List<GroupSnapshot>> measure(GroupQueries queries, GroupView group) {
        measuredOffsets.addAndGet(group.offsets().size());
        int home = queries.homeOf(group.name());
        return queries.progress(group)
                .thenApply(progress -> progress.lagByTopic().entrySet().stream()
                        .map(lag -> new GroupSnapshot(
                                home,
                                group.name(),
                                lag.getKey(),
                                lag.getValue(),
                                group.members().size()))
                        .toList());
    }

    private void finish(List<GroupSnapshot> measured) {
        latest = measured;
        nextStartNs = System.nanoTime() + PAUSE_PER_OFFSET_NS * measuredOffsets.getAndSet(0);
        running.set(false);
    }
}
