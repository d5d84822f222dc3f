package io.corduroy.micro;

import io.corduroy.broker.BrokerConfig;
import io.corduroy.broker.PartitionEngine;
import io.corduroy.broker.PartitionMessage;
import io.corduroy.broker.PartitionShell;
import io.corduroy.broker.access.Subject;
import io.corduroy.broker.port.ClientIdentity;
import io.corduroy.broker.port.LogKind;
import io.corduroy.log.CheckpointTask;
import io.corduroy.log.FlushTask;
import io.corduroy.log.LogConfig;
import io.corduroy.log.MaintenanceTask;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.ReadTask;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ProtocolVersion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.function.Consumer;

/** Runs a partition with one client on the calling thread, on a {@link VoidStorage}. */
final class InlinePartition implements PartitionShell {

    private static final ClientInstanceId CLIENT = new ClientInstanceId(7, 1);

    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private final PartitionEngine engine;
    private final Consumer<ServerFrame> said;
    private long nowMs = Samples.NOW_MS;
    private boolean again;

    /** @param said receives the frames sent to the client */
    InlinePartition(Consumer<ServerFrame> said) {
        this.said = said;
        VoidStorage disk = new VoidStorage();
        try {
            OpenedLog opened = PartitionLog.open(disk.directory("log"), LogConfig.durable());
            OpenedLog transientLog = PartitionLog.open(disk.directory("transient"), LogConfig.transientLog());
            transientLog.replay(batch -> {});
            engine = new PartitionEngine(1, BrokerConfig.defaults(), opened.log(), transientLog.log(), this);
            engine.recover(opened, 0xC0FFEE, nowMs);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        settle();
        engine.onConnected(
                CLIENT,
                new ClientIdentity(true, "", "", false, ProtocolVersion.NEWEST, new Subject("", Set.of(), false)));
    }

    /** Submits a command without running the resulting tasks. */
    void submit(ClientFrame.Command command) {
        engine.onCommand(CLIENT, command, nowMs);
    }

    /** Ends the turn, and runs tasks and turns until nothing is left to do. */
    void settle() {
        turn();
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
            turn();
        }
    }

    /** Advances the clock by a millisecond and runs the timers. */
    void tick() {
        nowMs++;
        engine.onTimer(nowMs);
    }

    private void turn() {
        do {
            again = false;
            engine.onTurnEnd(nowMs);
        } while (again);
    }

    @Override
    public void submitFlush(LogKind name, FlushTask task) {
        tasks.add(() -> {
            try {
                engine.onFlushed(name, task.run(), nowMs);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    @Override
    public void submitRead(LogKind name, ReadTask task) {
        throw new IllegalStateException("all batches should be in the tail cache, but " + name + " is read");
    }

    @Override
    public void submitCheckpoint(CheckpointTask task) {
        tasks.add(() -> engine.onCheckpointed(task.run()));
    }

    @Override
    public void submitMaintenance(LogKind name, MaintenanceTask task) {
        tasks.add(() -> engine.onMaintained(name, task.run()));
    }

    @Override
    public void send(ClientInstanceId client, ServerFrame frame) {
        said.accept(frame);
    }

    @Override
    public void toPartition(int partition, PartitionMessage message) {
        throw new IllegalStateException("there is no partition " + partition);
    }

    @Override
    public int partitionOf(DestinationName destination) {
        return 1;
    }

    @Override
    public boolean isWritable(ClientInstanceId client) {
        return true;
    }

    @Override
    public void wakeAt(long timeMs) {}

    @Override
    public void continueSoon() {
        again = true;
    }

    @Override
    public void pauseCommands(boolean paused) {}

    @Override
    public void failed(Throwable why) {
        throw new IllegalStateException("the partition failed", why);
    }
}
