package io.corduroy.server.lifecycle;

import io.corduroy.broker.PartitionEngine;
import io.corduroy.broker.ReplicationStatus;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.storage.Storage;
import io.corduroy.server.cluster.Cluster;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.directory.NodeLogs;
import io.corduroy.server.partition.PartitionRunner;
import io.corduroy.server.partition.PartitionRunner.PartitionIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the logs of a partition and starts its engine. Blocks on the disk. */
public final class PartitionStart {
    public static final long START_TIMEOUT_MS = 60_000;

    private static final Logger LOG = LoggerFactory.getLogger(PartitionStart.class);

    private PartitionStart() {}

    public static CompletableFuture<PartitionIdentity> recover(
            NodeConfig config, Storage storage, PartitionRunner runner, LongSupplier clockMs) throws IOException {
        int number = runner.number();
        long startNs = System.nanoTime();
        OpenedLog opened = open(config, storage, number);
        OpenedLog transients = PartitionLog.open(NodeLogs.transients(storage, number), NodeLogs.transientLog(config));
        transients.replay(batch -> {});
        PartitionEngine engine =
                new PartitionEngine(number, NodeLogs.broker(config), opened.log(), transients.log(), runner);
        engine.recover(opened, newLogId(), clockMs.getAsLong());
        long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
        runner.onRecovered(tookMs);
        LOG.info(
                "partition recovered: partition={} directory={} endPosition={} ms={}",
                number,
                storage.location(),
                opened.log().endPosition(),
                tookMs);
        return runner.start(engine, opened.log());
    }

    /** A partition starts by writing a batch, which may have to wait for disk space. */
    static PartitionIdentity awaitStart(NodeConfig config, int number, CompletableFuture<PartitionIdentity> starting)
            throws IOException {
        try {
            return await(starting, START_TIMEOUT_MS);
        } catch (IOException e) {
            if (!(e.getCause() instanceof TimeoutException)
                    || config.dataDirectory().isEmpty()) {
                throw e;
            }
            Path directory = config.dataDirectory().get();
            throw new IOException(
                    "partition " + number + " could not write its first batch within " + START_TIMEOUT_MS / 1_000
                            + " s. The disk of " + directory + " has "
                            + directory.toFile().getUsableSpace()
                            + " bytes left: if it is full, free some space and start"
                            + " again; nothing is lost",
                    e);
        }
    }

    static Cluster.Opened openReplica(
            NodeConfig config, Storage storage, PartitionRunner runner, ReplicationStatus replication)
            throws IOException {
        int number = runner.number();
        OpenedLog opened = open(config, storage, number);
        OpenedLog transients = PartitionLog.open(NodeLogs.transients(storage, number), NodeLogs.transientLog(config));
        transients.replay(batch -> {});
        return new Cluster.Opened(
                opened,
                new PartitionEngine(
                        number, NodeLogs.broker(config), opened.log(), transients.log(), runner, replication));
    }

    private static OpenedLog open(NodeConfig config, Storage storage, int number) throws IOException {
        OpenedLog opened = config.isStandalone()
                ? PartitionLog.open(NodeLogs.durable(storage, number), NodeLogs.durableLog(config))
                : PartitionLog.openReplica(NodeLogs.durable(storage, number), NodeLogs.durableLog(config));
        opened.cut()
                .ifPresent(cut -> LOG.warn(
                        "truncated the torn tail of partition {}: file={} position={} found={} completeBatchesBehind={};"
                                + " the write was interrupted by a crash or power loss",
                        number,
                        cut.file(),
                        cut.position(),
                        cut.found(),
                        cut.completeBatches()));
        return opened;
    }

    public static <T> T await(CompletableFuture<T> done, long timeoutMs) throws IOException {
        try {
            return done.get(timeoutMs, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("a partition is not responding: " + e, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /** A random log ID other than 0, which means none. */
    public static long newLogId() {
        SecureRandom random = new SecureRandom();
        long id = random.nextLong();
        while (id == 0) {
            id = random.nextLong();
        }
        return id;
    }
}
