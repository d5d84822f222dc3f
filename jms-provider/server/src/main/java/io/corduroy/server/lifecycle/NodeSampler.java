package io.corduroy.server.lifecycle;

import io.corduroy.server.admin.AdminService;
import io.corduroy.server.admin.GroupLagSampler;
import io.corduroy.server.config.Settings;
import io.corduroy.server.health.IsolationNotice;
import io.corduroy.server.link.ClientAcceptor;
import io.corduroy.server.metrics.Availability;
import io.corduroy.server.metrics.NodeSnapshot;
import io.corduroy.server.metrics.PartitionSnapshot;
import io.corduroy.server.metrics.Stalls;
import io.corduroy.server.port.ListenerProtocol;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Takes the snapshots from which a node's metrics are read. */
public final class NodeSampler {
    private final long startedNs = System.nanoTime();
    private final NodePartitions host;
    private final NodeMode mode;
    private final ClientAcceptor acceptor;
    private final AdminService administration;
    private final LongSupplier diskFreeBytes;
    private final NodeListeners listeners;
    private final GroupLagSampler groupLags;

    public NodeSampler(
            NodePartitions host,
            NodeMode mode,
            ClientAcceptor acceptor,
            AdminService administration,
            LongSupplier diskFreeBytes,
            NodeListeners listeners,
            GroupLagSampler groupLags) {
        this.host = host;
        this.mode = mode;
        this.acceptor = acceptor;
        this.administration = administration;
        this.diskFreeBytes = diskFreeBytes;
        this.listeners = listeners;
        this.groupLags = groupLags;
    }

    /** The first sample of the groups' lag loads many classes on an event loop, which would delay clients later. */
    public void warmUp() {
        if (servesKafka()) {
            groupLags.sample(0);
        }
    }

    private boolean servesKafka() {
        return listeners.address(ListenerProtocol.KAFKA).isPresent();
    }

    public CompletableFuture<NodeSnapshot> snapshot(Map<String, Instant> certificates) {
        Stalls stalls = host.router().stalls();
        stalls.watchCollections(); // not at the start, which would then load more classes
        int maxDestinations = host.config().get(Settings.METRICS_MAX_DESTINATIONS);
        long staleMs = administration.isolation().map(IsolationNotice::ageMs).orElse(0L);
        return partitionSnapshots()
                .thenApply(own -> new NodeSnapshot(
                        acceptor.connections(),
                        acceptor.counters().accepted(),
                        acceptor.counters().refused(),
                        acceptor.counters().lost(),
                        diskFreeBytes.getAsLong(),
                        TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedNs),
                        own,
                        mode.health()
                                .map(cluster -> cluster.availability().withStaleMs(staleMs))
                                .orElseGet(() -> Availability.ofStandalone(own)),
                        servesKafka() ? groupLags.sample(maxDestinations) : List.of(),
                        certificates,
                        List.of(),
                        acceptor.connectionsByProtocol(),
                        stalls.snapshot(System.nanoTime())));
    }

    /** A partition without a local replica has no snapshot. Nor has one that lacks the quorum to apply its log. */
    public CompletableFuture<List<PartitionSnapshot>> partitionSnapshots() {
        int maxDestinations = host.config().get(Settings.METRICS_MAX_DESTINATIONS);
        boolean isolated = administration.isolation().isPresent();
        List<CompletableFuture<Optional<PartitionSnapshot>>> looking = host.runners().stream()
                .map(partition -> partition
                        .snapshot(maxDestinations)
                        .handle((taken, failure) -> Optional.ofNullable(taken)
                                .filter(each -> !isolated || each.failed() || !partition.isOfCheckpoint(each))))
                .toList();
        return CompletableFuture.allOf(looking.toArray(CompletableFuture<?>[]::new))
                .thenApply(all ->
                        looking.stream().flatMap(taken -> taken.join().stream()).toList());
    }
}
