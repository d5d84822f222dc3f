package io.corduroy.server.partition;

import io.corduroy.broker.port.Forwarder;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.operation.OperationCall;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** Brings the callbacks of the node's forwarder back to a partition's loop. */
record PartitionForwarder(CompletionStage<Forwarder> node, BackupHold hold, Consumer<Runnable> onPartition)
        implements Forwarder {
    @Override
    public void forward(
            DestinationName outbox, DestinationName target, String subscription, Consumer<Optional<String>> whenEnded) {
        request(started -> started.forward(
                outbox, target, subscription, failure -> onPartition.accept(() -> whenEnded.accept(failure))));
    }

    @Override
    public void checkQueuePartition(DestinationName queue, int partition, Consumer<Optional<String>> whenEnded) {
        request(started -> started.checkQueuePartition(
                queue, partition, failure -> onPartition.accept(() -> whenEnded.accept(failure))));
    }

    @Override
    public void confirmLayout(
            DestinationName name, int partition, boolean create, Consumer<Optional<Map<String, String>>> whenEnded) {
        request(started -> started.confirmLayout(
                name, partition, create, layout -> onPartition.accept(() -> whenEnded.accept(layout))));
    }

    @Override
    public void call(int partition, OperationCall call, Map<String, String> arguments, Consumer<Reply> whenEnded) {
        request(started ->
                started.call(partition, call, arguments, reply -> onPartition.accept(() -> whenEnded.accept(reply))));
    }

    @Override
    public void unsubscribe(AdminRequest deletion, int partition, String ticket, Consumer<Reply> whenEnded) {
        request(started -> started.unsubscribe(
                deletion, partition, ticket, reply -> onPartition.accept(() -> whenEnded.accept(reply))));
    }

    @Override
    public void openQueuePartitions(DestinationName name, Consumer<Reply> whenEnded) {
        request(started ->
                started.openQueuePartitions(name, reply -> onPartition.accept(() -> whenEnded.accept(reply))));
    }

    @Override
    public void readFullestQueuePartition(DestinationName queue, Consumer<Optional<Map<String, String>>> whenEnded) {
        request(started ->
                started.readFullestQueuePartition(queue, row -> onPartition.accept(() -> whenEnded.accept(row))));
    }

    /** A request acts on another partition, so it is output. */
    private void request(Consumer<Forwarder> action) {
        hold.emit(() -> node.thenAccept(action));
    }
}
