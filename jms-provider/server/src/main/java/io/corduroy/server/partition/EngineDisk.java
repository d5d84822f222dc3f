package io.corduroy.server.partition;

import io.corduroy.broker.PartitionEngine;
import io.corduroy.broker.port.LogKind;
import io.corduroy.log.CheckpointTask;
import io.corduroy.log.FlushTask;
import io.corduroy.log.MaintenanceTask;
import io.corduroy.log.ReadTask;
import io.corduroy.server.metrics.FlushMeter;
import io.corduroy.server.metrics.StallStage;
import io.corduroy.server.partition.EngineTurns.Step;
import io.corduroy.transport.loop.Loop;
import java.io.IOException;
import java.util.function.Supplier;

/**
 * Runs an engine's disk tasks and delivers their results in a turn of the partition. An exception from a result stops
 * the partition. Owned by the partition's loop.
 */
final class EngineDisk {
    private final Loop loop;
    private final DiskThreads threads;
    private final DiskTasks flusher;
    private final DiskTasks background;
    private final EngineTurns turns;
    private final FlushMeter durableFlushes;
    private final MirrorBudget mirrors;
    private Runnable whenCheckpointed = () -> {};

    EngineDisk(int partition, DiskThreads threads, EngineTurns turns, FlushMeter durableFlushes, MirrorBudget mirrors) {
        this.mirrors = mirrors;
        this.loop = turns.loop;
        this.threads = threads;
        this.flusher = threads.flush().forPartition(partition);
        this.background = threads.background().forPartition(partition);
        this.turns = turns;
        this.durableFlushes = durableFlushes;
    }

    // Flushing

    void flush(LogKind name, FlushTask task) {
        PartitionEngine asking = turns.engine;
        turns.role.beforeFlush();
        flusher.submit(() -> turns.queueFor(asking, outcome(name, task)));
    }

    private Step outcome(LogKind name, FlushTask task) {
        long startNs = loop.nowNs();
        long mark = turns.stalls.mark(startNs);
        StallStage before = turns.stalls.diskStage();
        try {
            FlushTask.Result result = task.run();
            long endNs = loop.nowNs();
            if (name == LogKind.DURABLE) {
                durableFlushes.record(task, endNs - startNs);
            }
            turns.stalls.record(before == StallStage.FSYNC ? turns.stalls.diskStage() : before, startNs, endNs, mark);
            return running -> {
                turns.stalls.record(StallStage.EVENT_LOOP, endNs, loop.nowNs(), mark);
                running.onFlushed(name, result, turns.clock.wallClockMs());
                if (name == LogKind.DURABLE) {
                    turns.onFsynced(running, result.endPosition());
                    turns.role.onFlushed(running);
                }
            };
        } catch (IOException e) {
            return running -> running.onFlushFailed(name, e);
        } catch (RuntimeException | Error e) {
            return running -> {
                throw e;
            };
        }
    }

    // Reading

    void read(LogKind name, ReadTask task) {
        PartitionEngine asking = turns.engine;
        threads.read().submit(() -> {
            ReadMemory.Lease lease = threads.readMemory().lease();
            Step outcome = outcome(name, task, lease);
            LoopTasks.queue(loop, () -> {
                try {
                    turns.runFor(asking, outcome);
                } finally {
                    lease.release();
                }
            });
        });
    }

    private static Step outcome(LogKind name, ReadTask task, ReadMemory.Lease lease) {
        try {
            ReadTask.Result result = task.run(lease::reserve);
            return running -> running.onRead(name, result);
        } catch (IOException e) {
            return running -> running.onReadFailed(name, task, e);
        } catch (RuntimeException | Error e) {
            return running -> {
                throw e;
            };
        }
    }

    // Background tasks

    void maintain(LogKind name, MaintenanceTask task) {
        inBackground(StallStage.SEGMENT_PREPARATION, () -> {
            MaintenanceTask.Result result = task.run(() -> DiskThreads.isWanted(background));
            mirrors.onMaintained(result.diskFull(), turns.clock.monotonicMs());
            return running -> running.onMaintained(name, result);
        });
    }

    void checkpoint(CheckpointTask task) {
        inBackground(StallStage.CHECKPOINT, () -> {
            CheckpointTask.Result result = task.run();
            return running -> {
                running.onCheckpointed(result);
                endCheckpoint();
            };
        });
    }

    private void inBackground(StallStage stage, Supplier<Step> task) {
        PartitionEngine asking = turns.engine;
        background.submit(() -> {
            Step outcome;
            turns.stalls.setDiskStage(stage);
            try {
                outcome = task.get();
            } catch (RuntimeException | Error e) {
                outcome = running -> {
                    throw e;
                };
            }
            turns.stalls.setDiskStage(StallStage.FSYNC);
            turns.queueFor(asking, outcome);
        });
    }

    /** Ends the checkpoint in progress: it has completed, or its engine was dropped. */
    void endCheckpoint() {
        Runnable next = whenCheckpointed;
        whenCheckpointed = () -> {};
        next.run();
    }

    /**
     * Checkpoints everything applied so far.
     *
     * @param begin starts a checkpoint, if there is an engine
     */
    void checkpointAll(Runnable begin, Runnable then) {
        if (isCheckpointing()) {
            whenCheckpointed = () -> checkpointAll(begin, then); // the running one has older state
            return;
        }
        begin.run();
        if (isCheckpointing()) {
            whenCheckpointed = then;
        } else {
            then.run();
        }
    }

    private boolean isCheckpointing() {
        return turns.log != null && turns.log.isCheckpointing();
    }
}
