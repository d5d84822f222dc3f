package io.corduroy.server.mirror;

import io.corduroy.broker.PartitionEngine;
import io.corduroy.broker.PartitionMessage;
import io.corduroy.broker.PartitionShell;
import io.corduroy.broker.port.LogKind;
import io.corduroy.log.CheckpointTask;
import io.corduroy.log.FlushTask;
import io.corduroy.log.MaintenanceTask;
import io.corduroy.log.ReadTask;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.KafkaBatchDecoder;
import io.corduroy.protocol.value.ClientInstanceId;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** Runs the turns and disk tasks of an engine that only ever follows, on the calling thread. */
final class FollowerShell implements PartitionShell {

    private interface Task {
        void run(PartitionEngine engine, long nowMs) throws IOException;
    }

    private final Optional<KafkaBatchDecoder> kafkaDecoder;
    private final Queue<Task> tasks = new ArrayDeque<>();
    private @Nullable Throwable failure;

    FollowerShell(Optional<KafkaBatchDecoder> kafkaDecoder) {
        this.kafkaDecoder = kafkaDecoder;
    }

    /** Returns when the engine has nothing left to do. After an exception it is unusable. */
    void runUntilIdle(PartitionEngine engine, long nowMs) throws IOException {
        engine.onTurnEnd(nowMs);
        while (!tasks.isEmpty() && failure == null) {
            tasks.remove().run(engine, nowMs);
            engine.onTurnEnd(nowMs);
        }
        if (failure != null) {
            throw new IOException(failure.getMessage(), failure);
        }
    }

    @Override
    public void submitFlush(LogKind log, FlushTask task) {
        tasks.add((engine, nowMs) -> engine.onFlushed(log, task.run(), nowMs));
    }

    @Override
    public void submitRead(LogKind log, ReadTask task) {
        tasks.add((engine, nowMs) -> engine.onRead(log, task.run()));
    }

    @Override
    public void submitCheckpoint(CheckpointTask task) {
        tasks.add((engine, nowMs) -> engine.onCheckpointed(task.run()));
    }

    @Override
    public void submitMaintenance(LogKind log, MaintenanceTask task) {
        tasks.add((engine, nowMs) -> engine.onMaintained(log, task.run()));
    }

    @Override
    public void continueSoon() {
        if (tasks.isEmpty()) {
            tasks.add((engine, nowMs) -> {}); // every task is followed by a turn
        }
    }

    @Override
    public void wakeAt(long timeMs) {
        // The mirror runs every engine at least once a second, which is all that maintenance needs.
    }

    @Override
    public Optional<KafkaBatchDecoder> kafkaDecoder() {
        return kafkaDecoder;
    }

    @Override
    public void failed(Throwable why) {
        failure = why;
    }

    @Override
    public void send(ClientInstanceId client, ServerFrame frame) {
        throw onlyForLeaders();
    }

    @Override
    public void toPartition(int partition, PartitionMessage message) {
        throw onlyForLeaders();
    }

    @Override
    public int partitionOf(DestinationName destination) {
        throw onlyForLeaders();
    }

    @Override
    public boolean isWritable(ClientInstanceId client) {
        throw onlyForLeaders();
    }

    @Override
    public void pauseCommands(boolean paused) {
        throw onlyForLeaders();
    }

    private static IllegalStateException onlyForLeaders() {
        return new IllegalStateException("a mirror's partition has acted as a leader");
    }
}
