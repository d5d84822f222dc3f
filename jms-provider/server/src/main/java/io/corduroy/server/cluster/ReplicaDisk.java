package io.corduroy.server.cluster;

import io.corduroy.log.PartitionLog;
import io.corduroy.log.ReadTask;
import io.corduroy.log.storage.DiskFullException;
import io.corduroy.log.storage.Storage;
import io.corduroy.replication.Promise;
import io.corduroy.server.partition.DiskThreads;
import io.corduroy.transport.Loop;
import java.io.IOException;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What replicas want of the disk, done by its threads and answered on the partition's loop. */
final class ReplicaDisk {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaDisk.class);
    /** How long a full disk is left alone. */
    private static final int FULL_RETRY_MS = 1_000;

    private final int partition;
    private final PromiseFile promises;
    private final DiskThreads disks;
    private final Loop loop;
    /** That was to be saved. */
    private volatile @Nullable Promise newest;
    /** Whether that waits for room. Owned by the flush thread. */
    private boolean full;

    /** @param newIdentity names a disk that has no promise yet */
    ReplicaDisk(int partition, Storage promises, LongSupplier newIdentity, DiskThreads disks, Loop loop) {
        this.partition = partition;
        this.promises = new PromiseFile(promises, newIdentity);
        this.disks = disks;
        this.loop = loop;
    }

    /** The promise that was saved last. Blocks. */
    Promise promise() throws IOException {
        return promises.read();
    }

    /**
     * Saves a promise, after all that was asked for before. If the disk is full, that is done when there is room; until then the replica keeps silent, as if this node were away.
     *
     * @param saved is not told if a newer promise was to be saved meanwhile: that stands for both
     */
    void save(Promise promise, Runnable saved, Consumer<IOException> failed) {
        newest = promise;
        disks.flush().submit(() -> trySave(promise, saved, failed));
    }

    /** Drops a vote that still waits for disk space: it must not overwrite the identity of a rebuilt replica. */
    void dropUnsaved() {
        newest = null;
    }

    private void trySave(Promise promise, Runnable saved, Consumer<IOException> failed) {
        if (!promise.equals(newest)) {
            return; // nothing may take the place of a newer one
        }
        try {
            promises.save(promise);
            full = false;
            onLoop(saved);
        } catch (DiskFullException e) {
            if (!full) {
                LOG.warn(
                        "the disk is full, cannot store the vote for partition {}: this replica is inactive"
                                + " until space is free ({})",
                        partition,
                        e.getMessage());
            }
            full = true;
            later(FULL_RETRY_MS, () -> disks.flush().submit(() -> trySave(promise, saved, failed)));
        } catch (IOException e) {
            onLoop(() -> failed.accept(e));
        }
    }

    /** Runs a read and tells the log, then whoever wanted it. */
    void read(PartitionLog log, ReadTask task, Consumer<Damage> damaged, Consumer<Runnable> then) {
        disks.read().submit(() -> {
            try {
                ReadTask.Result result = task.run();
                onLoop(() -> then.accept(() -> log.onRead(result)));
            } catch (IOException e) {
                LOG.debug("partition {}: a read for a follower failed; the log may have been truncated", partition, e);
                onLoop(() -> then.accept(() -> {
                    log.onReadFailed(task);
                    Damage.of(e).ifPresent(damaged);
                }));
            }
        });
    }

    /** Work that blocks on the disk. */
    interface Work<T> {
        T run() throws IOException;
    }

    /** Runs work on the thread that also deletes, recycles and reopens the log's files; reports on the loop. */
    <T> void inBackground(Work<T> work, Consumer<T> done, Consumer<IOException> failed) {
        disks.background().submit(() -> {
            try {
                T result = work.run();
                onLoop(() -> done.accept(result));
            } catch (IOException e) {
                onLoop(() -> failed.accept(e));
            }
        });
    }

    long nowNs() {
        return loop.nowNs();
    }

    /** Runs a task on the loop: at once if this is it, never if it has stopped. */
    void onLoop(Runnable task) {
        if (loop.inLoop()) {
            task.run();
            return;
        }
        try {
            loop.execute(task);
        } catch (RejectedExecutionException e) {
            LOG.debug("partition {}: the loop has stopped", partition, e);
        }
    }

    /** Runs a task on the loop after a while. */
    void later(int delayMs, Runnable task) {
        try {
            loop.schedule(delayMs, task);
        } catch (RejectedExecutionException e) {
            LOG.debug("partition {}: the loop has stopped", partition, e);
        }
    }
}
