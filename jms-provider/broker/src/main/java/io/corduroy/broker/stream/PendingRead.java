package io.corduroy.broker.stream;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.selector.SelectorProgress;
import io.corduroy.log.RecordBatch;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.selector.Selector;
import org.jspecify.annotations.Nullable;

/** A read that has no response yet. */
final class PendingRead {
    final AttachedClient client;
    final AttachedClient.LinkSide link;
    final ClientFrame.Read command;
    final Destination stream;
    final long deadlineMs;

    /** Orders reads that are due at the same time. */
    final long number;

    /** While it is parked: when it runs again at the latest. */
    long dueMs;

    @Nullable
    Selector selector;

    final SelectorProgress evaluation = new SelectorProgress();

    /** A read tries at most one. */
    @Nullable
    KafkaTransfer transfer;

    boolean prefetched;

    /** The awaited batch, from its arrival to the next step: the loads of other readers may evict it meanwhile. */
    @Nullable
    RecordBatch loaded;

    boolean ended;

    /** Identifies the reader. */
    record Key(ClientInstanceId client, int destination, int reader) {}

    PendingRead(AttachedClient client, ClientFrame.Read command, Destination stream, long deadlineMs, long number) {
        this.client = client;
        this.link = client.link;
        this.command = command;
        this.stream = stream;
        this.deadlineMs = deadlineMs;
        this.number = number;
    }

    /** The end of what it may get. A read that starts beyond the stable offset is not out of range, and waits there. */
    long endOffset() {
        return command.uncommitted()
                ? stream.endOffset()
                : Math.max(stream.stableOffset(), Math.min(command.offset(), stream.endOffset()));
    }

    Key key() {
        return new Key(client.instance, command.destinationId(), command.readerId());
    }
}
