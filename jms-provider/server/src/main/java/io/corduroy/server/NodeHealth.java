package io.corduroy.server;

import io.corduroy.log.storage.DiskFullException;
import io.corduroy.metadata.DiskCondition;
import io.corduroy.server.admin.RuleUpdates;
import io.corduroy.server.cluster.PeerSecurity;
import io.corduroy.server.disk.DiskWatch;
import io.corduroy.server.health.FileCondition;
import io.corduroy.server.health.FreeSpace;
import io.corduroy.server.health.NodeCondition;
import io.corduroy.server.health.Problem;
import io.corduroy.server.health.ProblemKind;
import io.corduroy.server.health.ProblemLog;
import io.corduroy.server.lifecycle.LoopWatchdog;
import io.corduroy.server.lifecycle.NodeListeners;
import io.corduroy.server.lifecycle.NodeMode;
import io.corduroy.server.lifecycle.NodePartitions;
import io.corduroy.server.lifecycle.StoredUsersGuard;
import io.corduroy.server.mirror.StoredSource;
import io.corduroy.server.partition.PartitionRunner;
import io.corduroy.transport.loop.SharedThread;
import io.corduroy.transport.loop.TaskGuard;
import io.corduroy.transport.tls.Validity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the problems of a node and its cluster. A reader waits for no disk, event loop or other node; a thread logs the
 * node's own problems and sends them to its peers. Any thread.
 */
final class NodeHealth implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeHealth.class);
    private static final long INTERVAL_MS = 500;

    private final NodePartitions host;
    private final NodeMode mode;
    private final LoopWatchdog watchdog;
    private final NodeListeners listeners;
    private final StoredUsersGuard guard;
    private final Optional<Problem> openPeerPort;
    private final ProblemLog log = new ProblemLog(LOG::warn, LOG::info); // guarded by this
    private final CountDownLatch closed = new CountDownLatch(1);
    private final AtomicBoolean measuring = new AtomicBoolean();
    private volatile FreeSpace space = FreeSpace.NONE;
    private volatile FileCondition files = FileCondition.UNKNOWN;
    private volatile Supplier<Map<String, Validity>> certificates = Map::of;
    private volatile Supplier<Optional<Problem>> rules = Optional::empty;
    private volatile Runnable review = () -> {};

    NodeHealth(
            NodePartitions host,
            NodeMode mode,
            LoopWatchdog watchdog,
            NodeListeners listeners,
            StoredUsersGuard guard,
            boolean authenticatesClients) {
        this.openPeerPort = PeerSecurity.openPort(host.config(), host.node())
                .filter(any -> authenticatesClients)
                .map(any -> new Problem(
                        host.node(),
                        ProblemKind.PEER_PORT_OPEN,
                        "clients must log in, but the peer ports have no authentication"));
        this.host = host;
        this.mode = mode;
        this.watchdog = watchdog;
        this.listeners = listeners;
        this.guard = guard;
    }

    void atEachPoll(Runnable task) {
        review = task;
    }

    void start() {
        readFiles();
        SharedThread.of(this::run, "corduroy-health").start();
    }

    void watch(NodeCertificates own) {
        certificates = own::validity;
    }

    void watch(RuleUpdates updates) {
        rules = updates::problem;
    }

    /** Of all nodes, by node and kind. */
    List<Problem> problems() {
        return Stream.concat(observed().stream(), mode.problems().stream())
                .sorted(Comparator.comparingInt(Problem::node).thenComparing(Problem::kind))
                .toList();
    }

    /** Why the readiness probe fails; empty if the node is ready. */
    Optional<String> notReady() {
        return observed().stream()
                .filter(problem -> problem.kind().failsReadiness())
                .map(Problem::detail)
                .findFirst()
                .or(guard::objection)
                .or(mode::notReady);
    }

    long diskFreeBytes() {
        return space.freeBytes();
    }

    private List<Problem> observed() {
        List<Integer> stopped = host.runners().stream()
                .filter(runner -> runner.failure().isPresent())
                .map(PartitionRunner::number)
                .toList();
        List<Problem> running = new NodeCondition(
                        disk(),
                        space,
                        watchdog.stall(),
                        stopped,
                        listeners.isOutOfSockets(),
                        host.router().fence().rejection(),
                        host.runners().get(0).mirrors())
                .problems(host.node());
        return Stream.of(
                        running.stream(),
                        files.problems(host.node(), Instant.now()).stream(),
                        openPeerPort.stream(),
                        repairs().stream(),
                        rules.get().stream())
                .flatMap(each -> each)
                .toList();
    }

    private Optional<Problem> repairs() {
        List<Integer> repaired = host.runners().stream()
                .filter(PartitionRunner::hasRepairedState)
                .map(PartitionRunner::number)
                .toList();
        return repaired.isEmpty()
                ? Optional.empty()
                : Optional.of(new Problem(
                        host.node(),
                        ProblemKind.STATE_REPAIRED,
                        "the stored state of partitions " + repaired + " needed a repair"));
    }

    /** One failed write stops a partition, and the server may exit before the watch has seen the errors last. */
    private DiskCondition disk() {
        DiskWatch watch = host.router().disk();
        boolean stoppedByDisk = !watch.lastError().isEmpty()
                && host.firstFailed().flatMap(PartitionRunner::failure).stream()
                        .flatMap(failure -> Stream.iterate(failure, Objects::nonNull, Throwable::getCause))
                        .anyMatch(cause -> cause instanceof IOException && !(cause instanceof DiskFullException));
        return stoppedByDisk ? new DiskCondition(DiskCondition.State.FAILING, 0) : watch.condition();
    }

    private void run() {
        try {
            Runnable poll = this::poll;
            while (!closed.await(INTERVAL_MS, TimeUnit.MILLISECONDS)) {
                TaskGuard.run(LOG, "a health report", poll);
            }
        } catch (InterruptedException e) {
            LOG.debug("the health thread was interrupted and ends", e);
        }
    }

    private void poll() {
        try {
            listeners.followDrain();
            review.run();
            publish();
            if (measuring.compareAndSet(false, true)) {
                host.disks.read().submit(this::readFiles);
            }
        } catch (RejectedExecutionException e) {
            LOG.debug("the node's threads have ended", e);
        } catch (OutOfMemoryError e) {
            measuring.set(false); // the next poll tries again
            throw e;
        }
    }

    private void readFiles() {
        try {
            Optional<Path> directory = host.config().dataDirectory();
            space = directory.map(path -> FreeSpace.measure(path, host.storage)).orElse(FreeSpace.NONE);
            host.router().disk().setSpaceScarce(space.isScarce());
            files = new FileCondition(
                    certificates.get(),
                    directory
                            .filter(path -> Files.exists(path.resolve(StoredSource.TO_FENCE)))
                            .isPresent());
        } finally {
            measuring.set(false);
        }
    }

    /** Peers first: the log file may be on the disk that hangs. */
    private synchronized void publish() {
        mode.onHealthPoll(observed());
        log.update(
                problems().stream().filter(each -> each.node() == host.node()).toList(), System.nanoTime());
    }

    /** A server exits when all its partitions have failed, so it tells its peers why. */
    @Override
    public void close() {
        closed.countDown();
        if (host.firstFailed().isPresent()) {
            publish();
        }
    }
}
