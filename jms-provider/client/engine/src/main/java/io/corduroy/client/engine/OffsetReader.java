package io.corduroy.client.engine;

import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.stream.StreamStart;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.LaneRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A consumer that reads a stream by offset. Its position is kept only in the client, so it needs no acknowledgments and
 * continues exactly where it was after any reconnection or failover.
 */
final class OffsetReader {
    private static final int WAIT_MS = 5_000;
    private static final int MAX_READ_BYTES = 1 << 20;

    final ConsumerSpec spec;

    private final ResourceRegistry registry;
    private final ResourceOpener opener;
    private final EngineOutbox outbox;
    private final ReceiveWindow window;
    private final List<ReadPosition> positions = new ArrayList<>();
    private final List<Completion<Nothing>> drains = new ArrayList<>();

    /** How many partitions are read or being opened; unlimited if the reader is restricted to one. */
    private int knownQueuePartitions;

    private int turn;
    private long reads;
    private boolean suspended;
    private boolean closed;

    OffsetReader(
            ConsumerSpec spec,
            List<ReadPosition> first,
            ResourceRegistry registry,
            ResourceOpener opener,
            EngineOutbox outbox) {
        this.spec = spec;
        this.registry = registry;
        this.opener = opener;
        this.outbox = outbox;
        window = new ReceiveWindow(spec.prefetch(), spec.prefetchBytes(), 1, registry.tuning);
        positions.addAll(first);
        knownQueuePartitions = spec.options().streamPartition().isPresent() ? Integer.MAX_VALUE : first.size();
    }

    void pull() {
        window.onPull();
        pump();
    }

    void endPull() {
        window.onPullEnded();
    }

    /** While it is suspended, it neither delivers nor reads. */
    void setSuspended(boolean value) {
        suspended = value;
    }

    void taken(int count) {
        window.onTaken(count);
        pump();
    }

    /** Done when a message was delivered, or every partition has confirmed that it has none. */
    void drain(Completion<Nothing> completion) {
        drains.add(completion);
        for (ReadPosition position : positions) {
            position.probing = true;
            position.pendingRead = 0;
        }
        pump();
    }

    void release(boolean seen, List<LaneRange> ranges) {
        Map<Integer, List<LaneRange>> byQueuePartition = PartitionedSequence.byQueuePartition(ranges);
        for (ReadPosition position : positions) {
            List<LaneRange> released = byQueuePartition.get(position.queuePartition);
            if (released != null) {
                List<LaneRange> prefetched =
                        outbox.drop(spec.consumerId(), each -> each.streamPartition() == position.queuePartition);
                window.onDropped(prefetched.stream().mapToLong(LaneRange::count).sum());
                position.rewind(released, seen, PartitionedSequence.inLanes(prefetched));
            }
        }
        pump();
    }

    /** Pending reads end at the broker by their timeout. */
    void close() {
        closed = true;
        positions.clear();
        endDrains();
    }

    /** Delivers as much as the window allows, and issues further reads. */
    void pump() {
        if (closed || suspended || !registry.isFlowing()) {
            endDrains();
            return;
        }
        boolean delivered;
        try {
            delivered = deliver();
        } catch (IllegalArgumentException e) {
            fail(Failure.refused(ErrorCode.PROTOCOL, "cannot read " + spec.destination() + ": " + e.getMessage()));
            return;
        }
        if (!drains.isEmpty()
                && (delivered
                        || window.dueTo(0, true) == 0
                        || positions.stream().noneMatch(each -> each.probing))) {
            endDrains();
        }
        for (int i = 0; i < positions.size(); i++) {
            if (positions.get(i).needsRead()) {
                read(positions.get(i));
            }
        }
    }

    private boolean deliver() {
        List<Delivery> batch = new ArrayList<>();
        long room = window.dueTo(0, true);
        for (int i = 0; i < positions.size() && room > 0; i++) {
            turn = (turn + 1) % positions.size();
            ReadPosition position = positions.get(turn);
            long logId = registry.logIdOf(position.partition);
            while (room > 0) {
                Delivery next = position.next(spec.consumerId(), logId);
                if (next == null) {
                    break;
                }
                window.onDelivered(next.sizeBytes(), room == 1);
                batch.add(next);
                room = window.dueTo(0, true);
            }
        }
        if (!batch.isEmpty()) {
            outbox.deliverAll(batch);
        }
        return !batch.isEmpty();
    }

    private void read(ReadPosition position) {
        long number = ++reads;
        long offset = position.nextOffset;
        int bytes = position.nextReadBytes(
                registry.tuning.firstReadBytes(),
                Math.min(MAX_READ_BYTES, spec.prefetchBytes() / 2 / positions.size()));
        int waitMs = position.probing ? 0 : WAIT_MS;
        position.pendingRead = number;
        opener.submit(new PendingRequest(
                position.partition,
                PendingRequest.Repetition.REPEATED,
                id -> position.read(id, spec, offset, bytes, waitMs),
                response -> {
                    if (!closed && position.pendingRead == number) {
                        onResponse(position, response);
                    }
                },
                this::fail));
    }

    private void onResponse(ReadPosition position, ServerFrame response) {
        position.pendingRead = 0;
        if (!(response instanceof ServerFrame.Fetched fetched)) {
            fail(PendingRequests.unexpected(response));
            return;
        }
        if (!fetched.isOutOfRange()) {
            position.onFetched(fetched);
        } else if (fetched.offset() < fetched.startOffset()) {
            String cause =
                    "retention or a trim removed the offsets " + fetched.offset() + " to " + (fetched.startOffset() - 1)
                            + " of partition " + position.queuePartition + " before they were read";
            outbox.onGapAhead(spec.consumerId());
            outbox.onGap(new Gap(List.of(spec), List.of(), cause));
            position.skipTo(fetched.startOffset());
        } else {
            fail(Failure.invalid(StreamStart.outOfRange(
                    spec.destination().name(),
                    position.queuePartition,
                    fetched.offset(),
                    fetched.startOffset(),
                    fetched.endOffset())));
            return;
        }
        position.probing &= position.nextOffset < fetched.endOffset();
        pump();
    }

    /** A partition that is added to the stream is read from its beginning. */
    void onWidened(DestinationState home) {
        while (!closed
                && home.name.equals(spec.destination())
                && knownQueuePartitions < opener.layoutOf(home).size()) {
            int queuePartition = knownQueuePartitions++;
            DestinationState added = opener.queuePartition(home, queuePartition);
            opener.whenOpen(
                    added,
                    Completion.of(
                            partition -> {
                                positions.add(new ReadPosition(queuePartition, partition, added.id, 0));
                                pump();
                            },
                            this::fail));
        }
    }

    private void endDrains() {
        List<Completion<Nothing>> ended = List.copyOf(drains);
        drains.clear();
        positions.forEach(each -> each.probing = false);
        ended.forEach(each -> each.onDone(Nothing.NOTHING));
    }

    private void fail(Failure failure) {
        if (!closed && failure.kind() == Failure.Kind.REFUSED) { // the end of the connection is reported elsewhere
            outbox.onConsumerClosed(spec.consumerId(), failure.naming(spec.destination()));
        }
        close();
    }
}
