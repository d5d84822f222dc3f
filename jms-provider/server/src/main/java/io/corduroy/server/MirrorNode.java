package io.corduroy.server;

import io.corduroy.broker.storage.PromotionKind;
import io.corduroy.log.storage.FileStorage;
import io.corduroy.log.storage.Storage;
import io.corduroy.metadata.PartitionCounts;
import io.corduroy.protocol.mirror.Cut;
import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.MirrorSettings;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import io.corduroy.server.directory.NodeIdentity;
import io.corduroy.server.directory.NodeIdentity.Kind;
import io.corduroy.server.directory.NodeLogs;
import io.corduroy.server.heap.PartitionHeap;
import io.corduroy.server.lifecycle.CloseableStack;
import io.corduroy.server.lifecycle.PartitionStart;
import io.corduroy.server.lifecycle.StoredUsersGuard;
import io.corduroy.server.login.Authenticator;
import io.corduroy.server.login.Authenticators;
import io.corduroy.server.metrics.MirrorMetrics;
import io.corduroy.server.mirror.LogSettings;
import io.corduroy.server.mirror.MirrorControl;
import io.corduroy.server.mirror.MirrorProgress;
import io.corduroy.server.mirror.MirrorRunner;
import io.corduroy.server.mirror.MirrorSource;
import io.corduroy.server.mirror.MirrorStore;
import io.corduroy.server.mirror.StoredCut;
import io.corduroy.server.mirror.StoredSource;
import io.corduroy.server.partition.PartitionRunner;
import io.corduroy.transport.loop.Loops;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A mirror's locked data directory, until it is closed or has become a server's. Methods block; only {@link #stop} may be
 * called from another thread.
 */
public final class MirrorNode implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(MirrorNode.class);

    private final NodeConfig config;
    private final Storage storage;
    private final MirrorControl control;
    private final MirrorStore store;
    private final int node;
    private volatile @Nullable MirrorRunner runner;
    private volatile boolean stopping;
    private boolean handedOver;
    private boolean sourceIsStored;

    private MirrorNode(NodeConfig config, Path directory, Storage storage, int node) throws IOException {
        this.config = config;
        this.storage = storage;
        this.node = node;
        control = new MirrorControl(directory);
        control.clear();
        rename(StoredSource.TO_FENCE, StoredSource.CURRENT); // left by an interrupted promotion
        store = MirrorStore.open(storage, this::settingsFor, () -> PartitionStart.newLogId() >>> 1 | 1);
    }

    /**
     * Opens and locks a mirror's directory, or makes an empty one a mirror's.
     *
     * @param config also that of the server which the mirror may become
     * @throws ConfigException if the directory has other data, or the configuration is not a standalone server's
     * @throws io.corduroy.log.storage.DirectoryLockedException if it is in use
     */
    public static MirrorNode open(NodeConfig config) throws IOException {
        Path directory = config.dataDirectory().orElseThrow(() -> new ConfigException("--data DIR is missing"));
        if (!config.isStandalone()) {
            throw new ConfigException("a mirror is a single node, also of a cluster: remove cluster.nodes");
        }
        NodeLogs.durableLog(config); // validates the configuration before touching the disk
        config.requireUnmasked();
        Storage storage = FileStorage.open(directory);
        try {
            return new MirrorNode(config, directory, storage, claim(config, directory, storage));
        } catch (IOException | RuntimeException e) {
            storage.close();
            throw e;
        }
    }

    private static int claim(NodeConfig config, Path directory, Storage storage) throws IOException {
        boolean isNew = !storage.list().contains(NodeIdentity.FILE);
        if (isNew ? Files.exists(directory.resolve("partition-1")) : !isMirror(storage)) {
            throw new ConfigException(directory + " has a server's data, which a mirror would replace. Start it with"
                    + " \"corduroy server start\", or give the mirror an empty directory");
        }
        if (isNew) { // the partition counts are the source's, and are written at the promotion
            new NodeIdentity(config.get(Settings.NODE_ID), PartitionCounts.of(1), Kind.MIRROR).write(storage);
        }
        return config.isSet(Settings.NODE_ID)
                ? config.get(Settings.NODE_ID)
                : NodeIdentity.read(storage).node();
    }

    /** Whether a data directory is a mirror's that has not been promoted. Needs no lock. */
    public static boolean isMirror(Storage directory) throws IOException {
        return NodeIdentity.read(directory).kind() == Kind.MIRROR;
    }

    private LogSettings settingsFor(int partitions) {
        NodeConfig fitted = PartitionHeap.fit(config, partitions);
        return new LogSettings(
                NodeLogs.durableLog(fitted),
                NodeLogs.transientLog(fitted),
                NodeLogs.broker(fitted),
                PartitionRunner.installedKafkaDecoder());
    }

    /**
     * Mirrors a source until {@link #stop}, a promotion or a switch.
     *
     * @param whenRunning called once the logs are open and the metrics are served
     * @return the server, if the mirror has become one; it now owns the directory
     * @throws io.corduroy.server.mirror.HistoriesDifferException if the source is not the one that was mirrored so far
     * @throws io.corduroy.server.mirror.SourceRefusedException if it refuses the first login or request
     */
    public Optional<Takeover> run(MirrorSource source, Runnable whenRunning) throws IOException, InterruptedException {
        return run(source, whenRunning, System::currentTimeMillis);
    }

    /** The same with another wall clock, by which the cuts are dated. */
    public Optional<Takeover> run(MirrorSource source, Runnable whenRunning, LongSupplier wallClockMs)
            throws IOException, InterruptedException {
        ServerPreflight.requireUsable(config);
        Authenticator authenticator = Authenticators.of(config);
        StoredUsersGuard guard = new StoredUsersGuard(config, authenticator, store::policy);
        ServerPreflight.obstacle(config)
                .ifPresent(why -> LOG.warn("the mirror could not become a server now: {}", why));
        if (!source.user().isEmpty() && !Authenticators.isEnabled(config)) {
            LOG.warn(
                    "the mirror logs in to its source, but has no login settings: as a server, it would treat every client as anonymous,"
                            + " or refuse to start if the source stores users");
        }
        StoredCut before = store.stored();
        if (!before.exists() || !storage.list().contains(StoredSource.CURRENT)) {
            tryToStore(source);
        }
        Runnable afterEvent = () -> {
            requireSamePartitions();
            if (!sourceIsStored && !store.stored().equals(before)) { // a wrong URL must not replace the right one
                tryToStore(source);
            }
        };
        MirrorRunner.Outcome outcome;
        try (CloseableStack resources = new CloseableStack()) {
            Loops loops = resources.own("the event loop", Loops.start("corduroy-mirror", 1));
            MirrorRunner running = new MirrorRunner(
                    source,
                    loops.next(),
                    store,
                    control,
                    config.get(MirrorSettings.INTERVAL),
                    config.get(Settings.CLUSTER_COPY_RATE),
                    wallClockMs);
            runner = running;
            serveMetrics(running, wallClockMs, resources);
            whenRunning.run();
            outcome = stopping
                    ? MirrorRunner.Outcome.STOPPED
                    : running.run(
                            afterEvent, () -> ServerPreflight.obstacle(config).or(guard::objection));
        }
        if (outcome == MirrorRunner.Outcome.STOPPED) {
            return Optional.empty();
        }
        promote(outcome == MirrorRunner.Outcome.SWITCHED ? PromotionKind.SWITCH : PromotionKind.DISASTER);
        handedOver = true;
        try {
            return Optional.of(serve(authenticator));
        } catch (IOException | ConfigException e) {
            String why = "the directory is now a server's, but that has failed to start: " + e.getMessage()
                    + ". Correct this and run \"corduroy server start\"";
            control.fail(why);
            throw new IOException(why, e);
        }
    }

    private void tryToStore(MirrorSource source) {
        try {
            source.stored().write(control.directory().resolve(StoredSource.CURRENT));
            storage.fsyncDirectory();
            sourceIsStored = true;
        } catch (IOException e) {
            LOG.debug("cannot store the source's URL", e); // a full disk, which the transfer reports
        }
    }

    private void rename(String from, String to) throws IOException {
        if (storage.list().contains(from)) {
            storage.rename(from, to);
        }
    }

    /** The server that a mirror has become, which listens at a URL. */
    public record Takeover(Node node, String url) {}

    private Takeover serve(Authenticator authenticator) throws IOException {
        Node server = Node.start(config, authenticator, storage);
        try {
            String url = server.listen();
            control.clear(); // ends the wait of the command
            return new Takeover(server, url);
        } catch (IOException | RuntimeException e) {
            server.close();
            throw e;
        }
    }

    /** Otherwise the server would refuse to start, when the source is already fenced. */
    private void requireSamePartitions() {
        int modulus = store.stored().cut().hashModulus();
        if (modulus > 0 && config.isSet(Settings.NODE_PARTITIONS) && config.get(Settings.NODE_PARTITIONS) != modulus) {
            throw new ConfigException("node.partitions is " + config.get(Settings.NODE_PARTITIONS)
                    + ", but the source was created with " + modulus + "; remove the setting");
        }
    }

    private void serveMetrics(MirrorRunner running, LongSupplier wallClockMs, CloseableStack resources)
            throws IOException {
        long startMs = running.nowMs();
        Supplier<MirrorMetrics.Snapshot> sample = () -> {
            MirrorProgress now = running.progress();
            return new MirrorMetrics.Snapshot(
                    now.cutTimeMs() == 0
                            ? running.nowMs() - startMs
                            : Math.max(0, wallClockMs.getAsLong() - now.cutTimeMs()),
                    now.cutTimeMs() != 0,
                    now.state() != MirrorProgress.State.CONNECTING,
                    now.remainingBytes(),
                    now.copies());
        };
        int port = config.get(Settings.METRICS_HTTP_PORT);
        if (port > 0) {
            InetSocketAddress loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
            resources.onClose("the metrics", new MirrorMetrics(Settings.METRICS_HTTP_PORT.key(), loopback, sample));
        }
        var address = config.get(MirrorSettings.METRICS_ADDRESS);
        if (address.isPresent()) {
            InetSocketAddress socket =
                    new InetSocketAddress(address.get().host(), address.get().port());
            resources.onClose("the metrics", new MirrorMetrics(MirrorSettings.METRICS_ADDRESS.key(), socket, sample));
        }
    }

    /** Makes {@link #run} return, unless the mirror is already becoming a server. */
    public void stop() {
        stopping = true;
        MirrorRunner running = runner;
        if (running != null) {
            running.stop();
        }
    }

    /**
     * Makes the directory a standalone server's, with the data of the stored cut.
     *
     * @throws ConfigException if there is no cut yet
     */
    public void promote(PromotionKind kind) throws IOException {
        if (!store.stored().exists()) {
            throw new ConfigException("the mirror has no recovery point yet: its first copy is not complete");
        }
        StoredCut stored = store.stored();
        Cut cut = stored.cut();
        control.releaseReserve();
        store.promote(kind, System.currentTimeMillis());
        if (kind == PromotionKind.DISASTER) {
            rename(StoredSource.CURRENT, StoredSource.TO_FENCE);
        } else {
            storage.delete(StoredSource.CURRENT);
        }
        storage.fsyncDirectory();
        new NodeIdentity(node, new PartitionCounts(cut.hashModulus(), cut.active(), cut.created()), Kind.STANDALONE)
                .write(storage);
        storage.delete(StoredCut.FILE);
        if (kind == PromotionKind.SWITCH) {
            LOG.info("switch complete: the source is fenced for good, and its clients can resume here");
        } else {
            LOG.warn(
                    "mirror promoted: what the source confirmed after {} may be missing, and its connections cannot resume",
                    Instant.ofEpochMilli(stored.timeMs()));
        }
    }

    /** Unlocks the directory, unless a server has taken it over. */
    @Override
    public void close() throws IOException {
        if (!handedOver) {
            handedOver = true;
            try (storage) {
                store.close();
                control.clear();
            }
        }
    }
}
