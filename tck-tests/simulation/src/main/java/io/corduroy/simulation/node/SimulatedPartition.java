package io.corduroy.simulation.node;

import io.corduroy.broker.ClientInfo;
import io.corduroy.broker.LogName;
import io.corduroy.broker.PartitionEngine;
import io.corduroy.broker.PartitionMessage;
import io.corduroy.broker.PartitionShell;
import io.corduroy.broker.port.Forwarder;
import io.corduroy.log.Admission;
import io.corduroy.log.CheckpointTask;
import io.corduroy.log.FlushTask;
import io.corduroy.log.MaintenanceTask;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.ReadTask;
import io.corduroy.log.SegmentInfo;
import io.corduroy.log.storage.Storage;
import io.corduroy.protocol.ClientInstanceId;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.MetadataImage;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.KafkaBatchDecoder;
import io.corduroy.simulation.script.Stage;
import io.corduroy.simulation.world.ScheduledEvent;
import io.corduroy.simulation.world.Sizes;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A partition's engine in a shell of simulated threads, whose tasks and turns take random times. */
public final class SimulatedPartition {

    private static final int TURNS_PER_CHECK = 32;
    private static final int TURNS_PER_COMPARISON = 500;
    private static final int LOST_MESSAGES = 10;
    private static final long LATE_FLUSH_US = 20_000;
    private static final int[] SLICE_SIZES = {2_048, 3, 2_048, 8, 20};

    private final NodeProcess process;
    private final int number;
    /** Known before the first record of a new log is applied: a real node accepts no client until then. */
    private long logId;

    private final DispatchChecker watch;

    private final PassFaults passes;
    private final CopyCounter copies;
    private final InPlaceReads fetches;
    private @Nullable PartitionEngine engine;
    private @Nullable PartitionLog log;
    private @Nullable ScheduledEvent alarm;
    private long alarmMs = Long.MAX_VALUE;
    private boolean turnScheduled;

    SimulatedPartition(NodeProcess process, int number, DispatchChecker watch) {
        this.process = process;
        this.number = number;
        this.watch = watch;
        passes = new PassFaults(process.world, process.totals);
        copies = new CopyCounter(process.totals);
        fetches = new InPlaceReads(process.totals);
    }

    void start(Storage storage, long logId) throws IOException {
        OpenedLog opened = PartitionLog.open(storage.directory("partition-" + number), process.settings.log());
        OpenedLog openedTransient =
                PartitionLog.open(storage.directory("transient-" + number), process.settings.transientLog());
        openedTransient.replay(batch -> {
            throw new IllegalStateException("the transient log is not empty after a restart");
        });
        opened.cut().ifPresent(cut -> process.totals.count("torn tails"));
        log = opened.log();
        PartitionEngine starting = new PartitionEngine(
                number, process.settings.broker(), opened.log(), openedTransient.log(), new Shell());
        engine = starting;
        starting.recover(opened, logId, process.world.nowMs());
        this.logId = starting.state().logId() == 0 ? logId : starting.state().logId();
        endTurnSoon();
    }

    /** Whether no segment was ever deleted: they follow each other from position 0 on. */
    boolean isWhole() {
        long end = 0;
        for (SegmentInfo segment : log().segments()) {
            if (segment.basePosition() != end) {
                return false;
            }
            end = segment.endPosition();
        }
        return true;
    }

    /** This partition, for the final checks. */
    PartitionFinalCheck atRest() {
        return new PartitionFinalCheck(
                process.world, process.totals, number, engine(), log(), client -> process.link(client) != null);
    }

    private PartitionLog log() {
        PartitionLog opened = log;
        if (opened == null) {
            throw new IllegalStateException("partition " + number + " has not started");
        }
        return opened;
    }

    public int number() {
        return number;
    }

    public PartitionEngine engine() {
        PartitionEngine running = engine;
        if (running == null) {
            throw new IllegalStateException("partition " + number + " has not started");
        }
        return running;
    }

    long epoch() {
        return engine().state().epoch();
    }

    long logId() {
        return logId;
    }

    // Calls from links

    void onConnected(ClientInstanceId client, ClientInfo info) {
        engine().onConnected(client, info);
        watch.onConnected(client, info.resumable());
        watch.onIdentified(client, info.clientId());
        endTurnSoon();
    }

    void onCommand(ClientInstanceId client, ClientFrame.Command command) {
        watch.onCommand(client, command);
        if (command instanceof ClientFrame.Send send && send.isForwarded()) {
            process.totals.count("forwarded messages");
        }
        if (command instanceof ClientFrame.Prepare) {
            process.totals.count("parts to prepare");
        }
        process.mutant.onCommand(
                command,
                heard -> engine().onCommand(
                                client,
                                fetches.onCommand(client, StoredBatches.attachTo(heard)),
                                process.world.nowMs()),
                response -> say(client, response));
        endTurnSoon();
    }

    private void say(ClientInstanceId client, ServerFrame frame) {
        ClientLink link = process.link(client);
        if (link != null) {
            if (!Stage.isRevocable(client, frame)) {
                watch.onSend(client, frame);
            }
            link.side().send(frame);
        }
    }

    void onDisconnected(ClientInstanceId client, boolean orderly) {
        watch.onDisconnected(client, orderly);
        if (process.mutant.hearsOfLostLinks()) {
            engine().onDisconnected(client, orderly, process.world.nowMs());
        }
        endTurnSoon();
    }

    void prepareStop() {
        engine().prepareStop();
        endTurnSoon();
    }

    void onWritable(ClientInstanceId client) {
        engine().onWritable(client);
        endTurnSoon();
    }

    private void onPartitionMessage(PartitionMessage message) {
        if (message instanceof PartitionMessage.TellOutcome told) {
            watch.onOutcome(told.transaction());
        }
        engine().onPartitionMessage(message, process.world.nowMs());
        endTurnSoon();
    }

    void endTurnSoon() {
        if (!turnScheduled) {
            turnScheduled = true;
            process.after(process.chance.delayUs(process.settings.usualTurnUs()), () -> {
                turnScheduled = false;
                long reads = engine().state().laneMemory().reads();
                engine().onTurnEnd(process.world.nowMs());
                if (engine().state().laneMemory().reads() > reads) {
                    process.totals.count("turns that read pages");
                }
                countFullness();
                passes.look(engine().state());
                copies.look(log());
                if (process.chance.oneIn(TURNS_PER_CHECK)) {
                    engine().assertInvariants();
                    countBacklogs();
                }
                if (!engine().isFailed()) {
                    process.roundTrips.onStep("partition " + number, engine().state());
                }
                if (process.chance.oneIn(TURNS_PER_COMPARISON)) {
                    process.compareWithReplay();
                }
            });
        }
    }

    private void countBacklogs() {
        engine().state().subscriptions().forEach(each -> {
            if (each.depth() > Sizes.FIRST_WINDOW) {
                process.totals.count("backlogs " + Sizes.band(each.depth()));
            }
        });
    }

    private void countFullness() {
        if (log().admission() == Admission.RESERVE_ONLY) {
            process.totals.count(
                    log().roomBytes() < log().config().reserveBytes() / 2
                            ? "turns on a low reserve"
                            : "turns on the reserve");
        }
    }

    /** Three seeds in five use tiny slices, so that faults and other clients get between the slices of ordinary requests. */
    public static int sliceSizeFor(long seed) {
        return SLICE_SIZES[Math.floorMod(seed, SLICE_SIZES.length)];
    }

    /** The effects of the engine. */
    private final class Shell implements PartitionShell {
        @Override
        public int messagesPerSlice() {
            return sliceSizeFor(process.world.seed());
        }

        @Override
        public int standaloneLevel() {
            return process.world.clusterLevel();
        }

        @Override
        public int partitionCount() {
            return process.settings.partitions();
        }

        @Override
        public Optional<Forwarder> forwarder() {
            return Optional.of(process.clients);
        }

        @Override
        public void submitFlush(LogName name, FlushTask task) {
            if (process.mutant.confirmsBeforeFlush()) {
                confirmAndFlush(name, task);
                return;
            }
            process.after(takes(), () -> {
                try {
                    FlushTask.Result result = task.run();
                    process.after(takes(), () -> {
                        engine().onFlushed(name, result, process.world.nowMs());
                        endTurnSoon();
                    });
                } catch (IOException e) {
                    process.after(takes(), () -> {
                        engine().onFlushFailed(name, e);
                        endTurnSoon();
                    });
                }
            });
        }

        private void confirmAndFlush(LogName name, FlushTask task) {
            FlushTask.Result claimed = new FlushTask.Result(task.endPosition(), task.forces());
            process.after(1, () -> {
                engine().onFlushed(name, claimed, process.world.nowMs());
                endTurnSoon();
            });
            process.after(LATE_FLUSH_US, () -> {
                try {
                    task.run();
                } catch (IOException e) {
                    process.world.note("a late flush failed", e, 0);
                }
            });
        }

        @Override
        public Optional<KafkaBatchDecoder> kafkaDecoder() {
            return StoredBatches.DECODER;
        }

        @Override
        public void submitRead(LogName name, ReadTask task) {
            process.totals.count(task.decodes() ? "Kafka batches decoded" : "reads");
            process.after(takes(), () -> {
                try {
                    ReadTask.Result result = task.run();
                    process.after(takes(), () -> {
                        engine().onRead(name, result);
                        endTurnSoon();
                    });
                } catch (IOException e) {
                    process.after(takes(), () -> {
                        engine().onReadFailed(name, task, e);
                        endTurnSoon();
                    });
                }
            });
        }

        @Override
        public void submitCheckpoint(CheckpointTask task) {
            process.totals.count("checkpoints");
            process.after(takes(), () -> {
                CheckpointTask.Result result = task.run();
                process.after(takes(), () -> {
                    engine().onCheckpointed(result);
                    endTurnSoon();
                });
            });
        }

        @Override
        public void submitMaintenance(LogName name, MaintenanceTask task) {
            process.totals.count("maintenance");
            process.after(takes(), () -> {
                MaintenanceTask.Result result = task.run();
                process.after(takes(), () -> {
                    engine().onMaintained(name, result);
                    endTurnSoon();
                });
            });
        }

        private long takes() {
            return process.chance.delayUs(process.settings.usualFlushUs());
        }

        @Override
        public void send(ClientInstanceId client, ServerFrame frame) {
            process.mutant.onFrame(fetches.onResponse(client, frame), heard -> say(client, heard));
        }

        /** Sometimes drops or duplicates the message, as can happen between nodes. */
        @Override
        public void toPartition(int partition, PartitionMessage message) {
            process.totals.count("messages between partitions");
            int times = process.chance.oneIn(LOST_MESSAGES) ? 0 : process.chance.oneIn(LOST_MESSAGES) ? 2 : 1;
            for (int i = 0; i < times; i++) {
                process.after(
                        takes(),
                        () -> process.partition(partition).onPartitionMessage(process.mutant.between(message)));
            }
        }

        @Override
        public int partitionOf(DestinationName destination) {
            return MetadataImage.partitionOf(destination, process.settings.partitions());
        }

        @Override
        public boolean isWritable(ClientInstanceId client) {
            ClientLink link = process.link(client);
            return link != null && link.side().isWritable();
        }

        @Override
        public void wakeAt(long timeMs) {
            if (timeMs < alarmMs) {
                if (alarm != null) {
                    alarm.cancel();
                }
                alarmMs = timeMs;
                long lateUs = process.chance.delayUs(process.settings.usualTurnUs());
                alarm = process.world.after(
                        process.world.untilUs(timeMs) + lateUs,
                        () -> process.guarded(() -> {
                            alarmMs = Long.MAX_VALUE;
                            engine().onTimer(process.world.nowMs());
                            endTurnSoon();
                        }));
            }
        }

        @Override
        public void continueSoon() {
            endTurnSoon();
        }

        @Override
        public void pauseCommands(boolean paused) {
            process.totals.count("pauses of reading");
            process.pauseReading(paused);
        }

        @Override
        public void failed(Throwable why) {
            process.onPartitionFailed(number, why);
        }
    }
}
