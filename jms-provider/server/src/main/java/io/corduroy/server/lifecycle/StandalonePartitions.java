package io.corduroy.server.lifecycle;

import io.corduroy.metadata.PartitionCounts;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.destination.MetadataImage.PartitionInfo;
import io.corduroy.protocol.frame.Row;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.server.admin.InternalClients;
import io.corduroy.server.cluster.GrowthRequests;
import io.corduroy.server.cluster.Topology;
import io.corduroy.server.config.DurabilityMode;
import io.corduroy.server.config.Settings;
import io.corduroy.server.directory.PowerLossMarker;
import io.corduroy.server.heap.Heap;
import io.corduroy.server.heap.PartitionHeap;
import io.corduroy.server.link.ClientAcceptor;
import io.corduroy.server.link.LinkContext.ClusterAcceptor;
import io.corduroy.server.partition.PartitionActivation;
import io.corduroy.server.partition.PartitionRunner;
import io.corduroy.server.partition.PartitionRunner.PartitionIdentity;
import io.corduroy.transport.loop.Loop;
import io.corduroy.transport.loop.SharedThread;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts the partitions of a standalone node, and adds more while it runs. Any thread. */
public final class StandalonePartitions implements NodeMode, ClusterAcceptor {
    private static final Logger LOG = LoggerFactory.getLogger(StandalonePartitions.class);
    private static final long ACTIVATION_TIMEOUT_MS = 15_000;
    private static final int POLL_MS = 10;

    private final int node;
    private final NodePartitions partitions;
    private final Topology topology;
    private final AtomicInteger prepared = new AtomicInteger();
    private final PartitionActivation activation;
    /** Not a disk thread: a starting partition waits for those. */
    private final ExecutorService worker = new ThreadPoolExecutor(
            0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), task -> SharedThread.of(task, "corduroy-grow"));

    // Owned by the worker after the constructor.
    private final List<CompletableFuture<PartitionIdentity>> starts = new ArrayList<>();
    private final List<PartitionInfo> started = new ArrayList<>();

    private volatile MetadataImage image;
    private volatile Consumer<MetadataImage> whenChanged = changed -> {};

    /**
     * Recovers all partitions. Blocks.
     *
     * @param afterLastWrite closed once the disk threads have stopped
     */
    public StandalonePartitions(NodePartitions partitions, CloseableStack afterLastWrite) throws IOException {
        this.node = partitions.node();
        this.partitions = partitions;
        activation = new PartitionActivation(partitions.runners().get(0), partitions.router(), prepared::set);
        startUpTo(counts().created());
        image = currentImage();
        topology = new Topology(node, partitions.config().get(Settings.NODE_ZONE), this::image, Optional.empty());
        PowerLossMarker power = partitions.powerMark();
        boolean countsOnPower = partitions.config().get(Settings.LOG_DURABILITY) != DurabilityMode.FSYNC
                && partitions.config().dataDirectory().isPresent()
                && PowerLossMarker.isSupported();
        power.begin(countsOnPower);
        if (countsOnPower) {
            afterLastWrite.onClose(
                    "the power-loss marker",
                    () -> power.end(partitions.firstFailed().isPresent()));
        }
    }

    @Override
    public MetadataImage image() {
        return image;
    }

    @Override
    public Topology topology() {
        return topology;
    }

    @Override
    public ClusterAcceptor administration() {
        return this;
    }

    @Override
    public InternalClients connect(ClientAcceptor acceptor, Loop loop) {
        whenChanged = acceptor::tell;
        return new InternalClients(node, loop, acceptor, PartitionStart::newLogId);
    }

    @Override
    public Optional<String> notReady() {
        return partitions.firstFailed().map(partition -> "partition " + partition.number() + " has failed");
    }

    /** Activates partitions whose addition was interrupted. */
    @Override
    public void open(CloseableStack resources) {
        resources.onClose("the addition of partitions", this::close);
        try {
            activate();
        } catch (IOException e) {
            LOG.warn("added partitions are not active; run \"corduroy cluster grow {}\" again", counts().created(), e);
        }
    }

    @Override
    public CompletionStage<List<Map<String, String>>> administer(AdminRequest request) throws InvalidArgumentException {
        return switch (request.verb()) {
            case CLUSTER_GROW -> grow(GrowthRequests.grown(request, counts()).created());
            case CLUSTER_STATUS -> CompletableFuture.completedFuture(List.of(status()));
            case CLUSTER_SETTINGS -> CompletableFuture.completedFuture(GrowthRequests.settings(counts(), 1));
            case CLUSTER_MOVES -> CompletableFuture.completedFuture(GrowthRequests.moves(counts()));
            default -> ClusterAcceptor.NONE.administer(request);
        };
    }

    /** As a cluster of one. */
    private Map<String, String> status() {
        Row row = new Row(AdminVerb.CLUSTER_STATUS);
        row.set(AdminColumn.NODE, node);
        row.set(AdminColumn.PRESENCE, "here");
        row.set(AdminColumn.LEVEL, level());
        row.set(AdminColumn.NEWEST_LEVEL, level());
        for (PartitionRunner runner : partitions.runners()) {
            AdminColumn column = runner.failure().isEmpty() ? AdminColumn.LEADS : AdminColumn.OFFLINE;
            row.set(column, (column.textIn(row) + " " + runner.number()).strip());
        }
        return row;
    }

    private synchronized CompletionStage<List<Map<String, String>>> grow(int total) throws InvalidArgumentException {
        long fitting = PartitionHeap.maxPartitions(Heap.of(partitions.config()));
        if (total > counts().created() && total > fitting) {
            throw new InvalidArgumentException(
                    "the heap has room for " + fitting + " partitions, not " + total + "; raise -Xmx first");
        }
        if (worker.isShutdown()) {
            return CompletableFuture.failedFuture(new IOException("the server is shutting down"));
        }
        CompletableFuture<List<Map<String, String>>> done = new CompletableFuture<>();
        worker.execute(() -> {
            try {
                requireOpen();
                partitions.fitHeapTo(total);
                startUpTo(total); // first: if the disk is too small, the node must still start with the old count
                store(counts().withCreated(total));
                activate();
                done.complete(List.of());
            } catch (IOException | RuntimeException e) {
                LOG.warn("cannot add partitions: total={}", total, e);
                done.completeExceptionally(new IOException(
                        "cannot add partitions: " + e.getMessage() + "; the command can be repeated", e));
            }
        });
        return done;
    }

    private void startUpTo(int total) throws IOException {
        for (int number = started.size() + 1; number <= total; number++) {
            requireOpen();
            if (starts.size() < number) {
                PartitionRunner runner = number <= partitions.runners().size()
                        ? partitions.runners().get(number - 1)
                        : partitions.add(number);
                starts.add(PartitionStart.recover(partitions.config(), partitions.storage, runner, partitions.clockMs));
            }
            PartitionIdentity ready = PartitionStart.awaitStart(partitions.config(), number, starts.get(number - 1));
            started.add(new PartitionInfo(number, node, "", ready.epoch(), ready.logId()));
        }
    }

    private void activate() throws IOException {
        PartitionCounts counts = counts();
        if (counts.active() == counts.created()) {
            return;
        }
        prepared.set(0);
        activation.start();
        for (long waitedMs = 0; prepared.get() < counts.created(); waitedMs += POLL_MS) {
            requireOpen();
            if (waitedMs >= ACTIVATION_TIMEOUT_MS) {
                throw new IOException(
                        "partition 1 did not copy its shared state to the added partitions within " + waitedMs + " ms");
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MS));
        }
        store(counts.withActive(counts.created()));
        image = currentImage();
        whenChanged.accept(image);
        LOG.info("partition count changed: active={}", counts.created());
    }

    private void store(PartitionCounts counts) throws IOException {
        partitions.store(counts);
        partitions.router().grow(counts);
    }

    private PartitionCounts counts() {
        return partitions.router().counts();
    }

    private MetadataImage currentImage() {
        PartitionCounts counts = counts();
        return new MetadataImage(
                1L + counts.active() - counts.hashModulus(), started.subList(0, counts.active()), counts.hashModulus());
    }

    private void requireOpen() throws IOException {
        if (worker.isShutdown()) {
            throw new IOException("the server is shutting down");
        }
    }

    /** Adds no more partitions, and waits for the one that is starting. */
    private void close() {
        synchronized (this) {
            worker.shutdown();
        }
        try {
            if (!worker.awaitTermination(
                    partitions.config().get(Settings.NODE_SHUTDOWN_TIMEOUT), TimeUnit.MILLISECONDS)) {
                LOG.warn("an added partition is still starting at shutdown");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
