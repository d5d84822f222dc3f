package io.corduroy.server.lifecycle;

import io.corduroy.log.storage.Storage;
import io.corduroy.metadata.PartitionCounts;
import io.corduroy.server.cluster.OfflineReplicas;
import io.corduroy.server.cluster.PartitionHost;
import io.corduroy.server.config.MirrorSettings;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import io.corduroy.server.directory.NodeIdentity;
import io.corduroy.server.directory.NodeLogs;
import io.corduroy.server.directory.PowerLossMarker;
import io.corduroy.server.heap.PartitionHeap;
import io.corduroy.server.partition.DiskThreads;
import io.corduroy.server.partition.PartitionRouter;
import io.corduroy.server.partition.PartitionRunner;
import io.corduroy.transport.loop.Loop;
import io.corduroy.transport.loop.Loops;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The runners of a node's partitions, and their count in the {@code node} file. Any thread. */
public final class NodePartitions implements PartitionHost {

    private static final Logger LOG = LoggerFactory.getLogger(NodePartitions.class);

    public final Storage storage;

    /** For backups; 0 without a cluster. */
    public volatile LongSupplier clusterId = () -> 0;

    final Loops loops;
    public final DiskThreads disks;
    public final LongSupplier clockMs;

    private final NodeConfig given;
    private final PartitionRouter router;
    private final List<PartitionRunner> runners = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Throwable> anyFailed = new CompletableFuture<>();
    private final CompletableFuture<Throwable> allFailed = new CompletableFuture<>();

    private volatile NodeIdentity identity;
    private volatile NodeConfig config;
    private int fittedCount;
    private boolean serving; // guarded by runners

    /** Creates a runner for each partition that the directory has. */
    public NodePartitions(
            NodeConfig given,
            NodeIdentity identity,
            Storage storage,
            Loops loops,
            DiskThreads disks,
            LongSupplier clockMs) {
        this.given = given;
        this.identity = identity;
        this.loops = loops;
        this.disks = disks;
        this.clockMs = clockMs;
        fittedCount = identity.counts().created();
        config = PartitionHeap.fit(given, fittedCount);
        router = new PartitionRouter(
                identity.counts().hashModulus(),
                NodeLogs.backups(config, storage, identity, () -> clusterId.getAsLong()));
        // A standalone node has no other leader to send its clients to, so its loops may as well wait.
        this.storage = given.isStandalone()
                ? router.disk().observe(storage)
                : router.disk().observe(storage, () -> loops.all().stream().anyMatch(Loop::inLoop));
        if (given.dataDirectory().isPresent()) {
            router.disk()
                    .start(
                            loops.all().get(0),
                            this.storage,
                            disks.read()::submit,
                            !given.isStandalone(),
                            this::fitsASegment);
        }
        router.grow(identity.counts());
        router.mirrorBudget().allow(config.get(MirrorSettings.KEEP));
        long segmentBytes = NodeLogs.durableLog(config).segmentBytes();
        // Room for the next segments of every log, until what was kept for mirrors is deleted.
        router.mirrorBudget().watch(() -> this.storage.freeBytes() < (4 + 2L * runners.size()) * segmentBytes);
        for (int number = 1; number <= identity.counts().created(); number++) {
            add(number);
        }
    }

    @Override
    public PartitionRunner add(int partition) {
        Loop loop = loops.all().get((partition - 1) % loops.all().size());
        PartitionRunner runner = new PartitionRunner(partition, loop, disks, router, clockMs);
        synchronized (runners) {
            runner.setServing(serving);
            runners.add(runner);
        }
        loops.setHome(partition == 1 ? loop : null);
        CompletableFuture<Void> unused = runner.whenFailed().thenAccept(this::onFailed);
        return runner;
    }

    /** Says whether clients can reach the node. Their grace periods begin anew when they can. */
    public void setServing(boolean reachable) {
        synchronized (runners) {
            serving = reachable;
            runners.forEach(runner -> runner.setServing(reachable));
        }
    }

    private void onFailed(Throwable cause) {
        anyFailed.complete(cause);
        if (runners.stream()
                .limit(router.counts().created())
                .allMatch(runner -> runner.failure().isPresent())) {
            allFailed.complete(runners.get(0).failure().orElse(cause));
        }
    }

    @Override
    public synchronized void store(PartitionCounts counts) throws IOException {
        fitHeapTo(counts.created());
        NodeIdentity newer = identity.with(identity.counts().merge(counts));
        if (!newer.equals(identity)) {
            newer.write(storage);
            identity = newer;
        }
    }

    /** Divides the heap anew, also for the partitions that are open. */
    public synchronized void fitHeapTo(int count) {
        if (count <= fittedCount) {
            return;
        }
        fittedCount = count;
        config = PartitionHeap.fit(given, count);
        runners.forEach(runner -> runner.resizeMemory(NodeLogs.broker(config)));
    }

    /** The configuration, with limits that fit the heap. */
    public NodeConfig config() {
        return config;
    }

    public int node() {
        return identity.node();
    }

    PowerLossMarker powerMark() {
        return new PowerLossMarker(
                storage, new OfflineReplicas(storage, node(), router::counts, NodeLogs.durableLog(config)));
    }

    public Optional<PartitionRunner> firstFailed() {
        return runners.stream().filter(runner -> runner.failure().isPresent()).findFirst();
    }

    public PartitionRouter router() {
        return router;
    }

    /** A view that also shows partitions added later. */
    public List<PartitionRunner> runners() {
        return Collections.unmodifiableList(runners);
    }

    /** Flushes and checkpoints every partition, for at most {@code node.shutdown-timeout}. */
    public void stop() {
        long timeoutMs = config.get(Settings.NODE_SHUTDOWN_TIMEOUT);
        CompletableFuture<?>[] stopped =
                runners.stream().map(PartitionRunner::stop).toArray(CompletableFuture<?>[]::new);
        try {
            PartitionStart.await(CompletableFuture.allOf(stopped), timeoutMs);
        } catch (IOException e) {
            LOG.error(
                    "shutdown could not flush all data within {} ms; the next start recovers from the log",
                    timeoutMs,
                    e);
        }
    }

    CompletableFuture<Throwable> whenAnyFailed() {
        return anyFailed.copy();
    }

    public CompletableFuture<Throwable> whenAllFailed() {
        return allFailed.copy();
    }

    private boolean fitsASegment() {
        return storage.freeBytes() >= given.get(Settings.LOG_SEGMENT_SIZE);
    }
}
