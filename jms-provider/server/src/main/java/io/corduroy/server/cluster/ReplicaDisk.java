package io.corduroy.server.cluster;

import io.corduroy.log.PartitionLog;
import io.corduroy.log.ReadTask;
import io.corduroy.log.storage.DiskFullException;
import io.corduroy.log.storage.Storage;
import io.corduroy.replication.StoredVote;
import io.corduroy.server.partition.DiskThreads;
import io.corduroy.server.partition.LoopTasks;
import io.corduroy.server.partition.ReadMemory;
import io.corduroy.transport.loop.Loop;
import java.io.IOException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a replica's I/O on the disk threads and reports the results on the partition's loop. */
final class ReplicaDisk {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaDisk.class);
    /** The retry interval while the disk is full. */
    private static final int FULL_RETRY_MS = 1_000;

    private final int partition;
    private final VoteFile voteFile;
    private final DiskThreads disks;
    private final Loop loop;
    /** The latest vote to be saved. */
    private volatile @Nullable StoredVote newest;
    /** Whether that vote waits for disk space. Owned by the flush thread. */
    private boolean full;

    /**
     * @param newIdentity supplies the ID of a disk without a vote file
     */
    ReplicaDisk(int partition, Storage votes, LongSupplier newIdentity, DiskThreads disks, Loop loop) {
        this.partition = partition;
        this.voteFile = new VoteFile(votes, newIdentity);
        this.disks = disks;
        this.loop = loop;
    }

    /** Reads the saved vote. Blocks. */
    StoredVote readVote() throws IOException {
        return voteFile.read();
    }

    /**
     * Saves a vote, after the partition's earlier flushes. On a full disk it retries, and the replica stays silent meanwhile,
     * as if the node were offline.
     *
     * @param saved not called if a newer vote supersedes this one first
     */
    void save(StoredVote vote, Runnable saved, Consumer<IOException> failed) {
        newest = vote;
        disks.flush().forPartition(partition).submit(() -> trySave(vote, saved, failed));
    }

    /** Drops a vote that still waits for disk space: it must not overwrite the identity of a rebuilt replica. */
    void dropUnsaved() {
        newest = null;
    }

    private void trySave(StoredVote vote, Runnable saved, Consumer<IOException> failed) {
        if (!vote.equals(newest)) {
            return; // superseded; must not overwrite the newer vote
        }
        try {
            voteFile.save(vote);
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
            later(
                    FULL_RETRY_MS,
                    () -> disks.flush().forPartition(partition).submit(() -> trySave(vote, saved, failed)));
        } catch (IOException e) {
            onLoop(() -> failed.accept(e));
        }
    }

    /** Runs a read, then passes the caller an action that gives the result to the log. */
    void read(PartitionLog log, ReadTask task, Consumer<DamageLocation> damaged, Consumer<Runnable> then) {
        disks.read().submit(() -> {
            ReadMemory.Lease lease = disks.readMemory().leaseForReplication();
            try {
                ReadTask.Result result = task.run(lease::reserve);
                onLoop(() -> {
                    try {
                        then.accept(() -> log.reader().onRead(result));
                    } finally {
                        lease.release();
                    }
                });
            } catch (RuntimeException | Error e) {
                lease.release();
                throw e;
            } catch (IOException e) {
                lease.release();
                LOG.debug("partition {}: a read for a follower failed; the log may have been truncated", partition, e);
                onLoop(() -> then.accept(() -> {
                    log.reader().onReadFailed(task);
                    DamageLocation.of(e).ifPresent(damaged);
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
        disks.background().forPartition(partition).submit(() -> {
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

    /** Runs a task on the loop: directly if called there, and not at all if the loop has stopped. */
    void onLoop(Runnable task) {
        LoopTasks.run(loop, task);
    }

    /** Runs a task on the loop after a delay. */
    void later(int delayMs, Runnable task) {
        LoopTasks.schedule(loop, delayMs, task);
    }

    /** Runs a task on a disk thread, after all pending disk work. */
    void whenIdle(Runnable task) {
        disks.whenDone(partition, task);
    }
}
