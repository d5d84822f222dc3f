package io.corduroy.broker;

import io.corduroy.broker.port.Forwarder;
import io.corduroy.broker.port.LogKind;
import io.corduroy.broker.port.PartitionEffects;
import io.corduroy.broker.state.transaction.TransactionName;
import io.corduroy.log.CheckpointTask;
import io.corduroy.log.FlushTask;
import io.corduroy.log.MaintenanceTask;
import io.corduroy.log.ReadTask;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.KafkaBatchDecoder;
import io.corduroy.protocol.value.ClientInstanceId;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Passes a partition's effects to its shell, in the shell's public types. */
record ShellEffects(int partition, PartitionShell shell) implements PartitionEffects {

    @Override
    public void submitFlush(LogKind log, FlushTask task) {
        shell.submitFlush(LogName.of(log), task);
    }

    @Override
    public void submitRead(LogKind log, ReadTask task) {
        shell.submitRead(LogName.of(log), task);
    }

    @Override
    public void submitCheckpoint(CheckpointTask task) {
        shell.submitCheckpoint(task);
    }

    @Override
    public void submitMaintenance(LogKind log, MaintenanceTask task) {
        shell.submitMaintenance(LogName.of(log), task);
    }

    @Override
    public void send(ClientInstanceId client, ServerFrame frame) {
        shell.send(client, frame);
    }

    @Override
    public int partitionOf(DestinationName destination) {
        return shell.partitionOf(destination);
    }

    @Override
    public long monotonicMs(long wallClockMs) {
        return shell.monotonicMs(wallClockMs);
    }

    @Override
    public long servingSinceMs() {
        return shell.servingSinceMs();
    }

    @Override
    public boolean isOutOfSpace() {
        return shell.isOutOfSpace();
    }

    @Override
    public Map<AdminColumn, String> busyTimes() {
        return shell.busyTimes();
    }

    @Override
    public boolean isSpaceScarce() {
        return shell.isSpaceScarce();
    }

    @Override
    public long mirrorKeepBytes() {
        return shell.mirrorKeepBytes();
    }

    @Override
    public int partitionCount() {
        return shell.partitionCount();
    }

    @Override
    public int hashModulus() {
        return shell.hashModulus();
    }

    @Override
    public int createdPartitionCount() {
        return shell.createdPartitionCount();
    }

    @Override
    public Optional<Forwarder> forwarder() {
        return shell.forwarder();
    }

    @Override
    public KafkaBatchDecoder kafkaDecoder() {
        return shell.kafkaDecoder().orElse(batch -> {
            throw missingKafkaDecoder(partition);
        });
    }

    static IOException missingKafkaDecoder(int partition) {
        return new IOException("partition " + partition + " has stored record batches of Kafka producers;"
                + " add io.corduroy:corduroy-kafka to the class path to read them");
    }

    @Override
    public boolean isWritable(ClientInstanceId client) {
        return shell.isWritable(client);
    }

    @Override
    public boolean hasRoomFor(ClientInstanceId client, int bytes, boolean chunk) {
        return shell.hasRoomFor(client, bytes, chunk);
    }

    @Override
    public void continueSoon() {
        shell.continueSoon();
    }

    @Override
    public void pauseCommands(ClientInstanceId client, boolean paused) {
        shell.pauseCommands(client, paused);
    }

    @Override
    public void askOutcome(int to, TransactionName transaction) {
        shell.toPartition(to, new PartitionMessage.AskOutcome(partition, transaction));
    }

    @Override
    public void tellOutcome(int to, TransactionName transaction, boolean committed) {
        shell.toPartition(to, new PartitionMessage.TellOutcome(partition, transaction, committed));
    }

    @Override
    public void confirmOutcome(int to, TransactionName transaction) {
        shell.toPartition(to, new PartitionMessage.ConfirmOutcome(partition, transaction));
    }

    @Override
    public void sendPolicy(int to, long version, String text) {
        shell.toPartition(to, new PartitionMessage.Policy(partition, version, text));
    }

    @Override
    public void backUp(String label, BackupOutcome outcome) {
        shell.backUp(label, new PartitionShell.BackupOutcome() {
            @Override
            public void done(String location, List<Long> endPositions) {
                outcome.done(location, endPositions);
            }

            @Override
            public void failed(String why) {
                outcome.failed(why);
            }
        });
    }
}
